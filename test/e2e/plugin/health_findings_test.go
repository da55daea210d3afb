// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package plugin_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// awaitHealth waits until the output of health has the text, or lacks it.
func awaitHealth(t *testing.T, has bool, text string) {
	t.Helper()
	harness.Eventually(t, time.Minute, fmt.Sprintf("health says %q: %t", text, has), func(context.Context) error {
		if got := run(t, "health"); strings.Contains(got.Out, text) != has || got.Err != "" {
			return fmt.Errorf("it says %s", got.both())
		}
		return nil
	})
}

// withStatus creates a Cinder on the hub and writes its status. No operator may run.
func withStatus(t *testing.T, cinder *v1alpha1.Cinder, status v1alpha1.CinderStatus) {
	t.Helper()
	lab.Hub.Create(t, cinder)
	t.Cleanup(func() { lab.Remove(t, cinder) })
	cinder.Status = status
	if err := lab.Hub.Client.Status().Update(t.Context(), cinder); err != nil {
		t.Fatal(err)
	}
}

func TestHealth_SharedConnections(t *testing.T) {
	ns := lab.Namespace(t, "health-sharing")
	for name, connections := range map[string][]string{
		"a": {"database-1", "vhost-1", "vhost-2", "export-1"},
		"b": {"database-1", "vhost-1", "vhost-2", "export-2"},
		"c": {"database-2", "vhost-3", "export-2"},
	} {
		withStatus(t, harness.Cinder(ns, name, ""), v1alpha1.CinderStatus{Connections: connections})
	}
	got := run(t, "health")
	for _, want := range []string{
		"Critical: Cinders health-sharing/a and health-sharing/b share a database",
		"Critical: Cinders health-sharing/a and health-sharing/b share a virtual host",
		"Warning: Cinders health-sharing/b and health-sharing/c share an NFS export",
	} {
		if strings.Count(got.Out, want) != 1 {
			t.Errorf("want %q once in:\n%s", want, got.both())
		}
	}
}

func TestHealth_UpgradeIsAFindingUnlessItsProgressIsSeen(t *testing.T) {
	ns := lab.Namespace(t, "health-upgrade")
	for name, reason := range map[string]string{"runs": v1alpha1.ReasonExpandInProgress, "unread": v1alpha1.ReasonExpandInProgress, "failed": v1alpha1.ReasonExpandFailed} {
		status := v1alpha1.CinderStatus{Reason: reason, InstalledRelease: "2025.2", TargetRelease: "2026.1", UpgradePhase: v1alpha1.UpgradePhaseExpanding}
		for _, typ := range []string{v1alpha1.ConditionReady, v1alpha1.ConditionDatabaseReady} {
			status.Conditions = append(status.Conditions, metav1.Condition{Type: typ, Status: metav1.ConditionFalse, Reason: reason, LastTransitionTime: metav1.Now()})
		}
		withStatus(t, harness.Cinder(ns, name, map[string]string{"unread": "not-registered"}[name]), status)
	}
	if got := run(t, "health"); strings.Contains(got.Out, ns+"/runs") || !strings.Contains(got.Out, ns+"/unread is not ready") || !strings.Contains(got.Out, ns+"/failed is not ready") {
		t.Error(got.both())
	}
}

func TestHealth_UnreachableWebhooks(t *testing.T) {
	const finding = "Critical: the hub cannot call the admission webhooks"
	lab.Hub.Apply(t, "config", "webhook", "role.yaml")
	lab.Hub.Apply(t, "config", "webhook", "manifests.yaml")
	t.Cleanup(func() {
		name := metav1.ObjectMeta{Name: harness.WebhookName}
		lab.Remove(t, &admissionv1.MutatingWebhookConfiguration{ObjectMeta: name})
		lab.Remove(t, &admissionv1.ValidatingWebhookConfiguration{ObjectMeta: name})
	})
	awaitHealth(t, true, finding)
	awaitHealth(t, true, "Next: kubectl describe service -n c5c3-system cinder-operator-webhook")

	lab.StartWithWebhooks(t)
	lab.WebhooksAnswer(t, time.Minute)
	awaitHealth(t, false, finding)
	awaitHealth(t, false, "Admission webhooks:")
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package inspect

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func cinder(reason string, ready metav1.Condition) *v1alpha1.Cinder {
	ready.Type = v1alpha1.ConditionReady
	return &v1alpha1.Cinder{
		Namespace: "openstack", Name: "cinder", Generation: 2,
		Spec: v1alpha1.CinderSpec{
			TargetClusterRef: &v1alpha1.TargetClusterRefSpec{Name: "edge-1"},
			Database:         v1alpha1.DatabaseSpec{SecretRef: v1alpha1.SecretRefSpec{Name: "cinder-db"}},
		},
		Status: v1alpha1.CinderStatus{Reason: reason, Conditions: []metav1.Condition{ready}},
	}
}

func deleted(c *v1alpha1.Cinder) *v1alpha1.Cinder {
	c.DeletionTimestamp = &metav1.Time{Time: time.Unix(1, 0)}
	c.Status.Conditions = append(c.Status.Conditions, metav1.Condition{Type: v1alpha1.ConditionSecretsReady, Reason: v1alpha1.ReasonTargetClusterUnavailable})
	return c
}

// because adds a condition with the reason of the status, and its cause.
func because(condition string, cause v1alpha1.Cause, c *v1alpha1.Cinder) *v1alpha1.Cinder {
	c.Status.Conditions = append(c.Status.Conditions, metav1.Condition{Type: condition, Status: metav1.ConditionFalse, Reason: c.Status.Reason})
	c.Status.Causes = []v1alpha1.ConditionCause{{Condition: condition, Cause: cause}}
	return c
}

func paused(c *v1alpha1.Cinder) *v1alpha1.Cinder {
	c.Annotations = map[string]string{v1alpha1.AnnotationPaused: "true"}
	return c
}

func TestCauseOf(t *testing.T) {
	const secrets = v1alpha1.ConditionSecretsReady
	notReady := func(message string) metav1.Condition {
		return metav1.Condition{Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonNotAllReady, Message: message, ObservedGeneration: 2}
	}
	for _, c := range []struct {
		name              string
		cinder            *v1alpha1.Cinder
		message, next, on string
	}{
		{"no status yet", &v1alpha1.Cinder{}, "the operator has not reconciled it yet", "kubectl cinder health", ""},
		{"ready for an earlier spec", cinder("", metav1.Condition{Status: metav1.ConditionTrue, ObservedGeneration: 1}),
			"the operator has not reconciled the latest change of its spec yet", "kubectl cinder health", ""},
		{"a cluster that is away", cinder(v1alpha1.ReasonTargetClusterUnavailable, notReady("away")), "away", "kubectl cinder clusters check edge-1", ""},
		{"a Secret that is missing", because(secrets, v1alpha1.CauseSecretMissing, cinder(v1alpha1.ReasonWaitingForDBCredentials, notReady("why"))),
			"why", "kubectl create secret generic -n openstack cinder-db --from-env-file=FILE", "edge-1"},
		{"a Secret without a cause", cinder(v1alpha1.ReasonWaitingForDBCredentials, notReady("its key does not exist")),
			"its key does not exist", "kubectl describe secret -n openstack cinder-db", "edge-1"},
		{"a failed migration", cinder(v1alpha1.ReasonDBSyncFailed, notReady("failed")), "failed", "kubectl logs -n openstack job/cinder-db-sync", "edge-1"},
		{"a deletion that waits for its cluster", deleted(cinder(v1alpha1.StatusReasonDeleting, notReady("waits"))), "waits", "kubectl cinder clusters check edge-1", ""},
		{"a namespace that is missing", because(secrets, v1alpha1.CauseNamespaceMissing, cinder(v1alpha1.ReasonTargetClusterUnavailable, notReady("why"))),
			"why", "kubectl create namespace openstack", "edge-1"},
		{"a namespace that is being deleted", because(secrets, v1alpha1.CauseNamespaceTerminating, cinder(v1alpha1.ReasonTargetClusterUnavailable, notReady("why"))),
			"why", "kubectl wait --for=delete namespace/openstack --timeout=5m && kubectl create namespace openstack", "edge-1"},
		{"a pause, and a child that is missing",
			paused(because(v1alpha1.ConditionSchedulerReady, v1alpha1.CauseChildMissing, cinder(v1alpha1.ReasonWaitingForScheduler, notReady("why")))),
			"why", "kubectl cinder resume cinder -n openstack", ""},
		{"a pause, and a Secret that is missing", paused(because(secrets, v1alpha1.CauseSecretMissing, cinder(v1alpha1.ReasonWaitingForDBCredentials, notReady("why")))),
			"why", "kubectl create secret generic -n openstack cinder-db --from-env-file=FILE", "edge-1"},
		{"a pause, and pods that fail", paused(cinder(v1alpha1.ReasonWaitingForScheduler, notReady("crashes"))),
			"crashes", "kubectl describe pods -n openstack -l app.kubernetes.io/instance=cinder,app.kubernetes.io/component=scheduler", "edge-1"},
		{"any other reason", cinder("Other", notReady("why")), "why", "kubectl describe cinder -n openstack cinder", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			got := CauseOf(c.cinder)
			if got == nil || got.Message != c.message || got.Next != c.next || got.On != c.on {
				t.Errorf("got %+v", got)
			}
		})
	}
}

func TestCauseOf_AReadyCinderHasNone(t *testing.T) {
	c := cinder("", metav1.Condition{Status: metav1.ConditionTrue, ObservedGeneration: 2})
	if got := CauseOf(c); got != nil {
		t.Errorf("got %+v", got)
	}
	c.DeletionTimestamp = &metav1.Time{Time: time.Unix(1, 0)}
	if CauseOf(c) == nil {
		t.Error("a Cinder that is being deleted counts as ready")
	}
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

func TestCinder_BecomesReadyWithChildrenOnlyOnItsTarget(t *testing.T) {
	const ns = "ready"
	lab.Register(t, "edge-2", lab.Targets["edge-2"])
	createNamespace(t, ns, lab.Targets["edge-2"])
	f := deploy(t, ns)
	cinder := f.cinder

	for _, typ := range v1alpha1.CinderSubConditions() {
		c := meta.FindStatusCondition(cinder.Status.Conditions, typ)
		if c == nil || c.Status != metav1.ConditionTrue || c.ObservedGeneration != cinder.Generation {
			t.Errorf("condition %s is %+v", typ, c)
		}
	}
	if got, want := cinder.Status.TargetCluster, f.edge.UID(t); got == nil || got.Name != "edge-1" || got.UID != string(want) {
		t.Errorf("status.targetCluster is %+v, want edge-1 with UID %s", got, want)
	}
	if got := cinder.Status.InstalledRelease; got != "2026.1" {
		t.Errorf("status.installedRelease is %q", got)
	}
	if got, want := cinder.Status.Endpoint, "http://cinder.ready.svc.cluster.local:8776"; got != want {
		t.Errorf("status.endpoint is %q, want %q", got, want)
	}
	if want := []v1alpha1.VolumeServiceStatus{{Backend: "cinder-nfs", Host: "cinder@cinder-nfs"}}; !slices.Equal(cinder.Status.VolumeServices, want) {
		t.Errorf("status.volumeServices is %+v, want %+v", cinder.Status.VolumeServices, want)
	}

	have, err := f.edge.Children(t.Context(), cinder)
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{
		"Deployment/cinder", "Deployment/cinder-scheduler", "Deployment/cinder-volume-cinder-nfs", "Deployment/cinder-backup",
		"Service/cinder", "PodDisruptionBudget/cinder", "CronJob/cinder-db-purge", "Job/cinder-db-sync",
		"Secret/cinder-db-connection", "Secret/cinder-transport-url", "Secret/cinder-api-keys", "Secret/cinder-applied", "ConfigMap/cinder-release-state",
		"Deployment/cinder-reporter", "Service/cinder-reporter", "ConfigMap/cinder-script-files",
	} {
		if !slices.Contains(have, want) {
			t.Errorf("edge-1 lacks %s; it has %v", want, have)
		}
	}
	for _, prefix := range []string{"ConfigMap/cinder-config-", "Secret/cinder-backend-cinder-nfs-", "Secret/cinder-backup-cinder-backups-"} {
		if n := len(slices.DeleteFunc(slices.Clone(have), func(s string) bool { return !strings.HasPrefix(s, prefix) })); n != 1 {
			t.Errorf("edge-1 has %d objects %s*, want one", n, prefix)
		}
	}
	for _, elsewhere := range []*harness.Cluster{lab.Hub, lab.Targets["edge-2"]} {
		if have, err := elsewhere.Children(t.Context(), cinder); err != nil || len(have) > 0 {
			t.Errorf("%s has %v (%v), want nothing", elsewhere.Name, have, err)
		}
	}
	if m := f.operator.Metrics(t); !strings.Contains(m, `cinder_operator_target_cluster_up{cluster="edge-1",source="Secret"} 1`) {
		t.Errorf("/metrics does not report edge-1 as up")
	}

	metrics := f.operator.Scrape(t)
	if err := errors.Join(metrics.JobsEnded(cinder, "db_sync", 1, 0), metrics.MatchConditions(cinder)); err != nil {
		t.Error(err)
	}

	t.Run("a steady Cinder is neither read nor written", func(t *testing.T) {
		hub, edge := lab.Hub.Mark(t), f.edge.Mark(t)
		// The operator promises to leave a Ready Cinder alone for a minute.
		<-time.After(60 * time.Second)
		for _, r := range hub.Writes(t) {
			t.Errorf("hub: %s %s", r.Verb, r.RequestURI)
		}
		for _, r := range edge.Requests(t) {
			if !steady(r) {
				t.Errorf("edge-1: %s %s", r.Verb, r.RequestURI)
			}
		}
		for _, r := range hub.Requests(t) {
			if r.ObjectRef.Resource != "leases" && !steady(r) {
				t.Errorf("hub: %s %s", r.Verb, r.RequestURI)
			}
		}
	})

	t.Run("a backup pod starts after the end of the former one", func(t *testing.T) {
		replaceBackupPod(t, f)
	})

	t.Run("deletion leaves nothing on the target", func(t *testing.T) {
		f.in(t).deleteEverything()
		f.edge.Get(t, f.key("cinder-db"), &corev1.Secret{}) // This Secret belongs to the user.
	})
}

// steady reports whether the operator also sends the request while nothing changes. Such requests
// probe the cluster, its identity, the kinds that it serves, the permissions of the account and the
// health of a Cinder, fetch its report, or renew a watch.
func steady(r harness.Request) bool {
	identity := r.Verb == "get" && r.ObjectRef.Resource == "namespaces" && r.ObjectRef.Name == metav1.NamespaceSystem
	return identity || r.Verb == "watch" || r.ObjectRef.Subresource == "proxy" || strings.HasPrefix(r.ObjectRef.Resource, "selfsubject") ||
		r.ObjectRef.Resource == "" // /readyz, /version, /api, /apis: no objects
}

// replaceBackupPod deletes the backup pod as a drain of its node does. Until the pod has ended, no
// second one may run, because it would set the backups of the first one to error.
func replaceBackupPod(t *testing.T, f *fixture) {
	first, err := f.pods(t.Context(), "backup")
	if err != nil || len(first) != 1 {
		t.Fatalf("there are %d backup pods (%v)", len(first), err)
	}
	old := &first[0]
	harness.Change(t, f.edge, old, func(p *corev1.Pod) { p.Annotations[lingerAnnotation] = "true" })
	if err := f.edge.Client.Delete(t.Context(), old); err != nil {
		t.Fatal(err)
	}
	harness.Eventually(t, harness.ReadyTimeout, "a second pod that cannot be scheduled", func(ctx context.Context) error {
		now, err := f.pods(ctx, "backup")
		if err != nil || len(now) != 2 {
			return fmt.Errorf("there are %d backup pods (%w)", len(now), err)
		}
		for _, c := range now[1].Status.Conditions {
			if c.Type == corev1.PodScheduled && c.Reason == corev1.PodReasonUnschedulable && strings.Contains(c.Message, "anti-affinity") {
				return nil
			}
		}
		return fmt.Errorf("the second one is %+v", now[1].Status)
	})
	harness.Change(t, f.edge, old, func(p *corev1.Pod) { delete(p.Annotations, lingerAnnotation) })
	harness.Eventually(t, harness.ReadyTimeout, "only the second pod, and it runs", func(ctx context.Context) error {
		now, err := f.pods(ctx, "backup")
		if err != nil || len(now) != 1 || now[0].Status.Phase != corev1.PodRunning {
			return fmt.Errorf("there are %d backup pods (%w)", len(now), err)
		}
		return nil
	})
}

// deleteEverything deletes the Cinder with its backends and waits until nothing of them is left.
func (f *fixture) deleteEverything() {
	f.Helper()
	all := []client.Object{f.backend, f.backup, f.cinder}
	for _, obj := range all {
		lab.Hub.Delete(f, obj)
	}
	for _, obj := range all {
		lab.Hub.WaitGone(f, harness.ReadyTimeout, obj)
	}
	f.edge.WaitNoChildren(f, harness.ReadyTimeout, f.cinder)
	harness.Eventually(f, harness.ReadyTimeout, "no pods on the target", func(ctx context.Context) error {
		pods := &corev1.PodList{}
		if err := f.edge.Client.List(ctx, pods, client.InNamespace(f.cinder.Namespace)); err != nil {
			return err
		}
		if len(pods.Items) > 0 {
			return fmt.Errorf("there are %d, the first is %s", len(pods.Items), pods.Items[0].Name)
		}
		return nil
	})
	f.expectNoMetrics()
}

func TestACinderWithoutATargetLivesOnTheHub(t *testing.T) {
	const ns = "local"
	createNamespace(t, ns)
	harness.CredentialSecrets(t, lab.Hub, ns)
	lab.StartOperator(t)
	cinder := harness.Cinder(ns, "cinder", "")
	lab.Deploy(t, cinder)
	lab.WaitReady(t, harness.ReadyTimeout, cinder)

	api := &appsv1.Deployment{}
	lab.Hub.Get(t, client.ObjectKeyFromObject(cinder), api)
	if owner := metav1.GetControllerOf(api); owner == nil || owner.UID != cinder.UID {
		t.Errorf("the API Deployment's controller is %+v, want the Cinder", owner)
	}
	if got := api.Labels["openstack.c5c3.io/owner-hub"]; got != string(lab.Hub.UID(t)) {
		t.Errorf("owner-hub is %q", got)
	}
	if cinder.Status.TargetCluster != nil {
		t.Errorf("status.targetCluster is %+v on the hub", cinder.Status.TargetCluster)
	}
	if slices.Contains(cinder.Finalizers, v1alpha1.FinalizerRemoteChildren) {
		t.Error("a Cinder on the hub has the finalizer for remote children")
	}
	lab.Hub.Delete(t, cinder)
	lab.Hub.WaitGone(t, harness.ReadyTimeout, cinder)
	lab.Hub.WaitNoChildren(t, harness.ReadyTimeout, cinder)
}

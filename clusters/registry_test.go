// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/multicluster-runtime/pkg/multicluster"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/servertest"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

func TestRegistry_ConnectsClustersRegisteredBeforeOrAfterTheStart(t *testing.T) {
	f := idleFleet(t)
	f.register("before", kubeconfig(t, targetConfig, ""))
	f.start()
	f.register("after", kubeconfig(t, targetConfig, ""))

	system := &corev1.Namespace{}
	if err := targetAdmin.Get(t.Context(), client.ObjectKey{Name: "kube-system"}, system); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"before", "after"} {
		target := f.connected(name)
		if target.UID() != system.UID || target.Name() != name || target.IsHub() || target.String() != name {
			t.Errorf("%s: got %s, UID %s, hub %t; its UID is %s", name, target, target.UID(), target.IsHub(), system.UID)
		}
		tc := f.shows(name, v1alpha1.ConditionReady, v1alpha1.ReasonAllReady)
		if tc.Status.Source != v1alpha1.TargetClusterSourceSecret || tc.Status.Server != strings.TrimSuffix(targetConfig.Host, "/") || !strings.HasPrefix(tc.Status.KubernetesVersion, "v1.") {
			t.Errorf("%s shows %+v", name, tc.Status)
		}
		if len(tc.OwnerReferences) != 1 || tc.OwnerReferences[0].Kind != "Secret" || tc.OwnerReferences[0].Name != name {
			t.Errorf("%s is owned by %+v", name, tc.OwnerReferences)
		}
		if f.changed(name) == 0 {
			t.Errorf("controllers were not notified that %s connected", name)
		}
		if got := f.awaitRecorded("Secret/" + name + " Normal ClusterConnected"); len(got) != 1 {
			t.Errorf("events: %v", f.recorded(""))
		}
	}
	if _, err := f.Get(t.Context(), "before"); err != nil {
		t.Errorf("multicluster-runtime's Get: %v", err)
	}
	if _, err := f.Get(t.Context(), "nobody"); !errors.Is(err, multicluster.ErrClusterNotFound) {
		t.Errorf("multicluster-runtime's Get of an unregistered cluster: %v", err)
	}
}

func TestRegistry_DeregistersByLabelOrDeletion(t *testing.T) {
	for _, tt := range []struct {
		name  string
		leave func(t *testing.T, s *corev1.Secret)
	}{
		{"the label is taken off", func(t *testing.T, s *corev1.Secret) {
			delete(s.Labels, v1alpha1.LabelKubeconfig)
			if err := hubAdmin.Update(t.Context(), s); err != nil {
				t.Fatal(err)
			}
		}},
		{"the label says something else", func(t *testing.T, s *corev1.Secret) {
			s.Labels[v1alpha1.LabelKubeconfig] = "yes"
			if err := hubAdmin.Update(t.Context(), s); err != nil {
				t.Fatal(err)
			}
		}},
		{"the Secret is deleted", func(t *testing.T, s *corev1.Secret) {
			if err := hubAdmin.Delete(t.Context(), s); err != nil {
				t.Fatal(err)
			}
		}},
	} {
		t.Run(tt.name, func(t *testing.T) {
			f := newFleet(t)
			r := newRelay(t, targetConfig)
			secret := f.register("edge", kubeconfig(t, targetConfig, r.url()))
			target := f.connected("edge")
			f.shows("edge", v1alpha1.ConditionReady, v1alpha1.ReasonAllReady)
			notified := f.changed("edge")

			tt.leave(t, secret)
			message := f.unavailable("edge", CauseNotRegistered)
			if want := fmt.Sprintf("target cluster %q is not registered in namespace %q", "edge", f.namespace); !strings.HasPrefix(message, want) {
				t.Errorf("message %q", message)
			}
			testenv.Within(t, soon, "the TargetCluster and its connections to be gone", func(ctx context.Context) error {
				if _, err := f.targetCluster("edge"); !apierrors.IsNotFound(err) {
					return fmt.Errorf("the TargetCluster is still there: %w", errNotYet)
				}
				if conns, _ := r.open(); conns != 0 {
					return fmt.Errorf("%d connections are open", conns)
				}
				if n := f.series("edge"); n != 0 {
					return fmt.Errorf("%d series are left", n)
				}
				return nil
			})
			f.awaitChanged("edge", notified)
			if len(f.awaitRecorded("ClusterDisconnected")) != 1 {
				t.Errorf("events: %v", f.recorded(""))
			}
			err := target.APIReader().Get(t.Context(), client.ObjectKey{Name: "kube-system"}, &corev1.Namespace{})
			if _, ok := AsUnavailable(err); !ok {
				t.Errorf("a call over the old Target: %v", err)
			}
		})
	}
}

func TestRegistry_ReportsADisconnectOnlyAfterAConnection(t *testing.T) {
	f := newFleet(t)
	for name, config := range map[string][]byte{"refused": []byte("{}"), "hole": kubeconfig(t, targetConfig, servertest.BlackHole(t, true))} {
		secret := f.register(name, config)
		testenv.Within(t, soon, "the TargetCluster "+name+" to exist", func(ctx context.Context) error {
			_, err := f.targetCluster(name)
			return err
		})
		if err := hubAdmin.Delete(t.Context(), secret); err != nil {
			t.Fatal(err)
		}
		f.unavailable(name, CauseNotRegistered)
	}
	if events := f.recorded("ClusterDisconnected"); len(events) != 0 {
		t.Errorf("events: %v", events)
	}
}

func (f *fleet) series(cluster string) int {
	f.t.Helper()
	families, err := f.metrics.Gather()
	if err != nil {
		f.t.Fatal(err)
	}
	n := 0
	for _, family := range families {
		for _, m := range family.GetMetric() {
			for _, l := range m.GetLabel() {
				if l.GetName() == "cluster" && l.GetValue() == cluster {
					n++
				}
			}
		}
	}
	return n
}

// upBySource returns the metric that reports whether a cluster is connected, by the source of its
// registration.
func (f *fleet) upBySource(cluster string) map[string]float64 {
	f.t.Helper()
	families, err := f.metrics.Gather()
	if err != nil {
		f.t.Fatal(err)
	}
	out := map[string]float64{}
	for _, family := range families {
		if family.GetName() != "cinder_operator_target_cluster_up" {
			continue
		}
		for _, m := range family.GetMetric() {
			labels := map[string]string{}
			for _, l := range m.GetLabel() {
				labels[l.GetName()] = l.GetValue()
			}
			if labels["cluster"] == cluster {
				out[labels["source"]] = m.GetGauge().GetValue()
			}
		}
	}
	return out
}

// awaitUp waits until the metric has only this series for a cluster. It changes shortly after the status.
func (f *fleet) awaitUp(cluster string, source v1alpha1.TargetClusterSource, want float64) {
	f.t.Helper()
	testenv.Within(f.t, soon, "the metric up of the cluster "+cluster, func(context.Context) error {
		if up := f.upBySource(cluster); !maps.Equal(up, map[string]float64{string(source): want}) {
			return fmt.Errorf("up is %v, want %v from %s", up, want, source)
		}
		return nil
	})
}

func TestRegistry_RefusalHidesTheValueAndEndsWithACorrection(t *testing.T) {
	f := newFleet(t)
	bad := kubeconfig(t, targetConfig, "", func(_, user fields) {
		user["exec"] = fields{"command": secretValue}
	})
	f.register("edge", bad)
	message := f.unavailable("edge", CauseRefused)
	if !strings.HasPrefix(message, `target cluster "edge" is refused: CredentialPluginRefused`) {
		t.Errorf("message %q", message)
	}
	tc := f.shows("edge", v1alpha1.ConditionAccepted, v1alpha1.ReasonCredentialPluginRefused)
	ready := meta.FindStatusCondition(tc.Status.Conditions, v1alpha1.ConditionReady)
	if ready.Status != metav1.ConditionFalse || ready.Reason != v1alpha1.ReasonCredentialPluginRefused {
		t.Errorf("Ready is %+v", ready)
	}
	events := f.awaitRecorded("Secret/edge Warning ClusterRefused")
	if len(events) != 1 || !strings.Contains(events[0], "users[0].user.exec") {
		t.Errorf("events: %v", f.recorded(""))
	}
	for _, text := range append(f.recorded(""), message, fmt.Sprint(tc.Status.Conditions)) {
		if strings.Contains(text, secretValue) {
			t.Errorf("a value is shown: %s", text)
		}
	}

	f.register("edge", kubeconfig(t, targetConfig, ""))
	f.connected("edge")
	f.shows("edge", v1alpha1.ConditionAccepted, v1alpha1.ReasonAccepted)

	t.Run("and a connected cluster whose registration turns bad serves no longer, and is not deregistered", func(t *testing.T) {
		f.register("edge", nil)
		f.unavailable("edge", CauseRefused)
		f.shows("edge", v1alpha1.ConditionAccepted, v1alpha1.ReasonKubeconfigMissing)
		if _, err := f.ResolveForDeletion(t.Context(), &v1alpha1.TargetClusterRefSpec{Name: "edge"}, "default"); err == nil {
			t.Error("it resolves for a deletion")
		}
		f.awaitUp("edge", v1alpha1.TargetClusterSourceSecret, 0)
	})
}

func TestResolve_ChecksAllowedNamespacesExceptForDeletion(t *testing.T) {
	f := newFleet(t)
	f.register("edge", kubeconfig(t, targetConfig, ""), map[string]string{"allowedNamespaces": "default,team"})
	f.connected("edge")
	_, err := f.resolve("edge", "other")
	u, ok := AsUnavailable(err)
	if !ok || u.Cause != CauseNamespaceNotAllowed || !strings.HasPrefix(u.Message, `target cluster "edge" does not admit Cinders of namespace "other"`) {
		t.Errorf("got %v", err)
	}
	if _, err := f.ResolveForDeletion(t.Context(), &v1alpha1.TargetClusterRefSpec{Name: "edge"}, "other"); err != nil {
		t.Errorf("for a deletion: %v", err)
	}
	tc := f.shows("edge", v1alpha1.ConditionReady, v1alpha1.ReasonAllReady)
	if got := strings.Join(tc.Status.AllowedNamespaces, ","); got != "default,team" || tc.Status.Admits != got {
		t.Errorf("the TargetCluster shows %q and %q", got, tc.Status.Admits)
	}

	notified := f.changed("edge")
	before := f.connected("edge")
	f.register("edge", kubeconfig(t, targetConfig, ""), map[string]string{"allowedNamespaces": "*"})
	testenv.Within(t, soon, "the namespace other to be allowed", func(context.Context) error {
		_, err := f.resolve("edge", "other")
		return err
	})
	testenv.Within(t, soon, "a notification of the controllers", func(context.Context) error {
		if f.changed("edge") == notified {
			return errNotYet
		}
		return nil
	})
	if f.connected("edge") != before {
		t.Error("a change of allowedNamespaces made a new connection")
	}
}

func TestResolve_DeniesAllWithoutARequiredNamespaceList(t *testing.T) {
	f := newFleet(t, func(o *Options) { o.RequireAllowedNamespaces = true })
	f.register("edge", kubeconfig(t, targetConfig, ""))
	tc := f.shows("edge", v1alpha1.ConditionReady, v1alpha1.ReasonAllReady)
	if tc.Status.Admits != v1alpha1.AdmitsNone {
		t.Errorf("the TargetCluster shows %q", tc.Status.Admits)
	}
	f.unavailable("edge", CauseNamespaceNotAllowed)
}

func TestRegistration_NamesTheKeysThatItIgnores(t *testing.T) {
	f := newFleet(t)
	f.register("edge", kubeconfig(t, targetConfig, ""), map[string]string{"allowedNamespace": "openstack"})
	tc := f.shows("edge", v1alpha1.ConditionAccepted, v1alpha1.ReasonAccepted)
	if c := meta.FindStatusCondition(tc.Status.Conditions, v1alpha1.ConditionAccepted); !strings.Contains(c.Message, "ignores them: allowedNamespace; correct or remove them, because") {
		t.Errorf("the condition says %q", c.Message)
	}
}

func TestResolve_ServesOnlyTheNamespacesOfTheRegistration(t *testing.T) {
	f := newFleet(t)
	inside, outside := newNamespace(t, targetAdmin), newNamespace(t, targetAdmin)
	f.register("edge", kubeconfig(t, targetConfig, ""), map[string]string{"namespaces": inside})
	var target Target
	testenv.Within(t, soon, "the cluster to resolve for its listed namespace", func(context.Context) error {
		var err error
		target, err = f.resolve("edge", inside)
		return err
	})
	_, resolving := f.resolve("edge", outside)
	_, deleting := f.ResolveForDeletion(t.Context(), &v1alpha1.TargetClusterRefSpec{Name: "edge"}, outside)
	for _, err := range []error{resolving, deleting} {
		u, ok := AsUnavailable(err)
		if !ok || u.Cause != CauseNamespaceNotServed || !strings.Contains(u.Message, fmt.Sprintf("%q", outside)) || strings.Contains(u.Message, inside) {
			t.Errorf("got %v, want a message that names %s and not %s", err, outside, inside)
		}
	}
	child(t, outside, "beyond")
	child(t, inside, "within")
	testenv.Within(t, soon, "the child in the listed namespace to be cached", func(ctx context.Context) error {
		return target.Client().Get(ctx, client.ObjectKey{Namespace: inside, Name: "within"}, &corev1.ConfigMap{})
	})
	var list corev1.ConfigMapList
	if err := target.Client().List(t.Context(), &list, client.InNamespace(inside)); err != nil || len(list.Items) != 1 {
		t.Errorf("a list: %d, %v", len(list.Items), err)
	}
	if n := f.saw("edge", "beyond", false) + f.saw("edge", "beyond", true); n != 0 {
		t.Errorf("%d events from a namespace that is not listed", n)
	}
	tc := f.shows("edge", v1alpha1.ConditionReady, v1alpha1.ReasonAllReady)
	if len(tc.Status.Namespaces) != 1 || tc.Status.Namespaces[0] != inside {
		t.Errorf("the TargetCluster shows %v", tc.Status.Namespaces)
	}
}

func TestRegistry_IsEmptyWithoutAClustersNamespace(t *testing.T) {
	f := newFleet(t, func(o *Options) { o.ClustersNamespace = "" })
	_, err := f.resolve("edge", "default")
	u, ok := AsUnavailable(err)
	if !ok || u.Cause != CauseNotRegistered || !strings.Contains(u.Message, "--clusters-namespace") {
		t.Errorf("got %v", err)
	}
	testenv.Within(t, soon, "the hub to resolve", func(ctx context.Context) error {
		_, err := f.Resolve(ctx, &v1alpha1.Cinder{Namespace: "default"})
		return err
	})
}

func TestResolve_ReportsStartingUntilRegistrationsAreRead(t *testing.T) {
	f := idleFleet(t)
	_, err := f.resolve("nobody", "default")
	if u, ok := AsUnavailable(err); !ok || u.Cause != CauseNotKnownYet {
		t.Fatalf("before the start: %v", err)
	}
	f.start()
	f.unavailable("nobody", CauseNotRegistered)
	testenv.Within(t, soon, "a notification that the registrations are read", func(context.Context) error {
		if f.changed("nobody") == 0 {
			return fmt.Errorf("waiting controllers were not notified: %w", errNotYet)
		}
		return nil
	})
}

func TestRegistry_SendsNoEventsWhileNothingChanges(t *testing.T) {
	f := newFleet(t, longTimeouts)
	f.register("edge", kubeconfig(t, targetConfig, ""))
	f.waitForProbes(f.connected("edge"))
	before := f.shows("edge", v1alpha1.ConditionReady, v1alpha1.ReasonAllReady)
	changes, probes := f.changed("edge"), f.probes("edge")
	testenv.Within(t, soon, "ten more probes", func(context.Context) error {
		if f.probes("edge") < probes+10 {
			return errNotYet
		}
		return nil
	})
	if after := f.shows("edge", v1alpha1.ConditionReady, v1alpha1.ReasonAllReady); !equality.Semantic.DeepEqual(before, after) {
		t.Errorf("the TargetCluster changed: %+v, then %+v", before.Status, after.Status)
	}
	if n := f.changed("edge"); n != changes {
		t.Errorf("%d events came", n-changes)
	}
}

func (f *fleet) probes(cluster string) uint64 {
	f.t.Helper()
	families, err := f.metrics.Gather()
	if err != nil {
		f.t.Fatal(err)
	}
	for _, family := range families {
		if family.GetName() != "cinder_operator_target_cluster_probe_duration_seconds" {
			continue
		}
		for _, m := range family.GetMetric() {
			if m.GetLabel()[0].GetValue() == cluster {
				return m.GetHistogram().GetSampleCount()
			}
		}
	}
	return 0
}

func TestDescribe_NamesAnotherRegistrationOfTheSameCluster(t *testing.T) {
	// A new duplicate is named at once, also during the grace period.
	f := newFleet(t, func(o *Options) { o.ConnectGrace = time.Hour })
	f.register("edge", kubeconfig(t, targetConfig, ""))
	f.shows("edge", v1alpha1.ConditionReady, v1alpha1.ReasonAllReady)
	f.register("edge-again", kubeconfig(t, targetConfig, ""))
	f.register("hub-by-mistake", kubeconfig(t, hubConfig, ""))
	for name, want := range map[string]string{
		"edge": `the same cluster as "edge-again"`, "edge-again": `the same cluster as "edge"`, "hub-by-mistake": "the same cluster as the hub",
	} {
		f.connected(name)
		testenv.Within(t, soon, "the message of Connected of "+name, func(context.Context) error {
			tc, err := f.targetCluster(name)
			if err != nil {
				return err
			}
			if c := meta.FindStatusCondition(tc.Status.Conditions, v1alpha1.ConditionConnected); c == nil || !strings.Contains(c.Message, want) {
				return fmt.Errorf("Connected of %s is %+v, want %q in its message", name, c, want)
			}
			return nil
		})
	}
}

func TestDeregister_NotifiesTheControllersOfItsDuplicate(t *testing.T) {
	f := idleFleet(t, longTimeouts, func(o *Options) { o.ProbeInterval = time.Hour })
	var notified atomic.Bool
	f.onClusterChange = func(name string) {
		if removed := f.status("twin") == nil && len(f.recorded("twin")) > 0; removed && name == "edge" {
			notified.Store(true)
		}
	}
	f.start()
	f.register("edge", kubeconfig(t, targetConfig, ""))
	f.awaitRecorded("edge")
	before := f.changed("edge")
	twin := f.register("twin", kubeconfig(t, targetConfig, ""))
	f.awaitRecorded("twin")
	f.awaitChanged("edge", before)
	if err := hubAdmin.Delete(t.Context(), twin); err != nil {
		t.Fatal(err)
	}
	testenv.Within(t, soon, "a notification about the remaining cluster", func(context.Context) error {
		if !notified.Load() {
			return fmt.Errorf("the controllers were not notified of the remaining cluster: %w", errNotYet)
		}
		return nil
	})
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package satellite

import (
	"context"
	"fmt"
	"testing"
	"time"

	"go.uber.org/goleak"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	mcmanager "sigs.k8s.io/multicluster-runtime/pkg/manager"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/controllers/pipeline"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

const (
	// never is a polling interval longer than any test, so that only events trigger a pass.
	never = time.Hour
)

// startControllers runs both controllers in a manager, with the indexes that the
// Cinder's controller registers in the operator. It returns a client that reads the manager's cache.
func startControllers(t *testing.T, f *fixture) client.Client {
	t.Helper()
	// The connections of the test's own client remain open.
	before := goleak.IgnoreCurrent()
	mgr, err := mcmanager.New(config, nil, mcmanager.Options{
		Scheme: scheme, Metrics: metricsserver.Options{BindAddress: "0"},
		Cache: cache.Options{DefaultTransform: func(obj any) (any, error) {
			f.cacheGate.Lock()
			defer f.cacheGate.Unlock()
			return obj, nil
		}},
	})
	must(t, err)
	local := mgr.GetLocalManager()
	for _, index := range []struct {
		obj     client.Object
		field   string
		extract client.IndexerFunc
	}{
		{&v1alpha1.Cinder{}, indexTargetClusterRef, func(o client.Object) []string {
			c, _ := o.(*v1alpha1.Cinder)
			return []string{c.TargetClusterName()}
		}},
		{&v1alpha1.CinderBackend{}, indexCinderRef, func(o client.Object) []string { return []string{satelliteOf(o).cinder} }},
		{&v1alpha1.CinderBackupBackend{}, indexCinderRef, func(o client.Object) []string { return []string{satelliteOf(o).cinder} }},
		{&v1alpha1.CinderBackend{}, indexSecretRefs, func(o client.Object) []string { return keySecret(satelliteOf(o)) }},
		{&v1alpha1.CinderBackupBackend{}, indexSecretRefs, func(o client.Object) []string { return keySecret(satelliteOf(o)) }},
	} {
		must(t, local.GetFieldIndexer().IndexField(f.ctx, index.obj, index.field, index.extract))
	}
	must(t, pipeline.IndexTargetNamespaces(f.ctx, local.GetFieldIndexer()))
	options := f.options
	options.Poll = never
	options.Client, options.APIReader, options.SkipNameValidation = local.GetClient(), local.GetAPIReader(), true
	must(t, SetupWithManager(mgr, options))

	ctx, stop := context.WithCancel(context.WithoutCancel(f.ctx))
	ended := make(chan error, 1)
	go func() { ended <- mgr.Start(ctx) }()
	t.Cleanup(func() {
		stop()
		select {
		case err := <-ended:
			if err != nil {
				t.Errorf("the manager ended with %v", err)
			}
		case <-time.After(20 * time.Second):
			t.Error("the manager does not end")
		}
		local.GetHTTPClient().CloseIdleConnections()
		if err := goleak.Find(before); err != nil {
			t.Error(err)
		}
	})
	return options.Client
}

func keySecret(s satellite) (names []string) {
	for _, ref := range s.driver.Secrets() {
		if ref.Name != "" {
			names = append(names, ref.Name)
		}
	}
	return names
}

// awaitCondition waits for "Status/Reason" of a condition.
func (f *fixture) awaitCondition(obj client.Object, condition, want string) {
	f.t.Helper()
	testenv.Eventually(f.t, condition+" of "+obj.GetName(), func(ctx context.Context) error {
		must(f.t, api.Get(ctx, client.ObjectKeyFromObject(obj), obj))
		c := meta.FindStatusCondition(*satelliteOf(obj).conditions, condition)
		if c == nil || string(c.Status)+"/"+c.Reason != want {
			return fmt.Errorf("it is %+v, want %s", c, want)
		}
		return nil
	})
}

// The cluster is lost and returns while the cached satellite is still Ready. A pass that reads only
// the cache would not correct the status.
func TestStatus_IsCorrectedWhileTheCacheIsBehind(t *testing.T) {
	both(t, func(t *testing.T, f *fixture, obj client.Object) {
		f.project(obj)
		f.mustPass(obj)
		f.expect(obj, v1alpha1.ConditionReady, "True/"+v1alpha1.ReasonAllReady)
		startControllers(t, f)
		// The status of a second satellite shows that the controller of this kind has started.
		other, _ := obj.DeepCopyObject().(client.Object)
		other.SetName("other")
		other.SetResourceVersion("")
		must(t, api.Create(f.ctx, other))
		f.awaitCondition(other, v1alpha1.ConditionCredentialsReady, "True/"+v1alpha1.ReasonCredentialsNotRequired)
		f.cacheGate.Lock()
		defer f.cacheGate.Unlock()

		f.registry.answer(&clusters.UnavailableError{Cluster: "edge-1", Cause: clusters.CauseUnreachable, Message: "unreachable"})
		f.registry.changed("edge-1")
		f.awaitCondition(obj, v1alpha1.ConditionCredentialsReady, "False/"+v1alpha1.ReasonTargetClusterUnavailable)
		f.registry.answer(nil)
		f.registry.changed("edge-1")
		f.awaitCondition(obj, v1alpha1.ConditionReady, "True/"+v1alpha1.ReasonAllReady)
	})
}

func TestSatellites_AreReconciledByEventsAlone(t *testing.T) {
	f := newFixture(t)
	startControllers(t, f)
	backend, backup, rbd := nfsBackend(f.namespace), nfsBackup(f.namespace), rbdBackend(f.namespace)
	all := []client.Object{backend, backup}
	for _, obj := range append(all, rbd) {
		must(t, api.Create(f.ctx, obj))
	}
	for _, obj := range all {
		f.awaitCondition(obj, v1alpha1.ConditionConfigProjected, "False/"+v1alpha1.ReasonWaitingForProjection)
	}
	f.awaitCondition(rbd, v1alpha1.ConditionCredentialsReady, "False/"+v1alpha1.ReasonWaitingForCredentials)

	t.Log("a Deployment that takes the projection")
	for _, obj := range all {
		f.project(obj)
		d := &appsv1.Deployment{}
		must(t, api.Get(f.ctx, client.ObjectKey{Namespace: f.namespace, Name: satelliteOf(obj).service.Name()}, d))
		f.registry.happened(clusters.Event{Cluster: "edge-1", Object: d})
		f.awaitCondition(obj, v1alpha1.ConditionReady, "True/"+v1alpha1.ReasonAllReady)
	}

	t.Log("a key Secret that appears")
	must(t, api.Create(f.ctx, cephSecret(f.namespace)))
	input := &metav1.PartialObjectMetadata{Namespace: f.namespace, Name: "ceph"}
	input.APIVersion, input.Kind = "v1", "Secret"
	f.registry.happened(clusters.Event{Cluster: "edge-1", Object: input})
	f.awaitCondition(rbd, v1alpha1.ConditionCredentialsReady, "True/"+v1alpha1.ReasonCredentialsAvailable)

	t.Log("a cluster that is lost, and comes back")
	f.registry.answer(&clusters.UnavailableError{Cluster: "edge-1", Cause: clusters.CauseUnreachable, Message: "unreachable"})
	f.registry.changed("edge-1")
	for _, obj := range all {
		f.awaitCondition(obj, v1alpha1.ConditionCredentialsReady, "False/"+v1alpha1.ReasonTargetClusterUnavailable)
	}
	f.registry.answer(nil)
	f.registry.changed("edge-1")
	for _, obj := range all {
		f.awaitCondition(obj, v1alpha1.ConditionReady, "True/"+v1alpha1.ReasonAllReady)
	}

	t.Log("a Cinder whose status alone changes")
	for _, step := range []struct {
		holds *v1alpha1.TargetClusterStatusRef
		want  string
	}{
		{&v1alpha1.TargetClusterStatusRef{Name: "edge-1", UID: "another"}, "False/" + v1alpha1.ReasonTargetClusterUnavailable},
		{nil, "True/" + v1alpha1.ReasonCredentialsNotRequired},
	} {
		must(t, api.Get(f.ctx, client.ObjectKeyFromObject(f.cinder), f.cinder))
		f.cinder.Status.TargetCluster = step.holds
		must(t, api.Status().Update(f.ctx, f.cinder))
		for _, obj := range all {
			f.awaitCondition(obj, v1alpha1.ConditionCredentialsReady, step.want)
		}
	}

	t.Log("a Cinder that goes, and comes back")
	must(t, api.Delete(f.ctx, f.cinder))
	for _, obj := range all {
		f.awaitCondition(obj, v1alpha1.ConditionCredentialsReady, "False/"+v1alpha1.ReasonWaitingForParent)
	}
	f.cinder = newCinder(f.namespace)
	must(t, api.Create(f.ctx, f.cinder))
	for _, obj := range all {
		f.awaitCondition(obj, v1alpha1.ConditionCredentialsReady, "True/"+v1alpha1.ReasonCredentialsNotRequired)
	}
}

func TestBackend_IsReconciledWhenItsConfigurationMayHaveChanged(t *testing.T) {
	f := newFixture(t)
	r := &reconciler{Options: f.options, kind: backends()}
	r.Client = startControllers(t, f)
	backend := nfsBackend(f.namespace)
	must(t, api.Create(f.ctx, backend))
	f.awaitCondition(backend, v1alpha1.ConditionConfigProjected, "False/"+v1alpha1.ReasonWaitingForProjection)

	scope, err := f.options.Projector.Scope(f.target, f.cinder)
	must(t, err)
	service := deployment(f.namespace, satelliteOf(backend).service.Name(), "s")
	service.Labels = scope.Labels()
	changed, podsChanged := service.DeepCopy(), service.DeepCopy()
	changed.Generation++
	podsChanged.Status.Replicas++
	configuration := &corev1.Secret{Namespace: f.namespace, Name: r.kind.revisionBase(cinderName, backend.Name) + "-1234567890", Labels: service.Labels}
	other := configuration.DeepCopy()
	other.Name = "cinder-db-connection"
	for name, c := range map[string]struct {
		event clusters.Event
		want  int
	}{
		"a new Deployment":                  {clusters.Event{Object: service}, 1},
		"another pod template":              {clusters.Event{Old: service, Object: changed}, 1},
		"another status of the Deployment":  {clusters.Event{Old: service, Object: podsChanged}, 0},
		"a Secret with its configuration":   {clusters.Event{Object: configuration}, 1},
		"a Secret of another configuration": {clusters.Event{Object: other}, 0},
	} {
		c.event.Cluster = "edge-1"
		if got := r.requestsForEvent(f.ctx, c.event); len(got) != c.want {
			t.Errorf("%s: %d passes start, want %d", name, len(got), c.want)
		}
	}
}

func TestSatellites_IgnoreEventsOfOtherClusters(t *testing.T) {
	f := newFixture(t)
	r := &reconciler{Options: f.options, kind: backends()}
	d := deployment(f.namespace, "cinder-volume-nfs-a", "s")
	scope, err := f.options.Projector.Scope(f.target, f.cinder)
	must(t, err)
	d.Labels = scope.Labels()
	if !r.cinderRunsBeside(f.ctx, f.namespace, cinderName, clusters.Event{Cluster: "edge-1", Object: d}) {
		t.Error("the Cinder is not found on the cluster it names")
	}
	for _, cluster := range []string{"", "edge-2"} {
		if got := r.requestsForEvent(f.ctx, clusters.Event{Cluster: cluster, Object: d}); len(got) > 0 {
			t.Errorf("an event of cluster %q wakes %v", cluster, got)
		}
	}
}

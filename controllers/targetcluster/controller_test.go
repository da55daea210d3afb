// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package targetcluster_test

import (
	"context"
	"maps"
	"net/http"
	"path"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus/promhttp"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	mcmanager "sigs.k8s.io/multicluster-runtime/pkg/manager"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/controllers/targetcluster"
	"c5c3.io/cinder-operator/internal/hubcache"
	"c5c3.io/cinder-operator/test/testutil/harness"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

const (
	namespace = "c5c3-clusters"
	refresh   = 200 * time.Millisecond
	cinders   = 7
)

// The API server of this package is both the hub and the target cluster.
var (
	environment = testenv.Hub()
	scheme      = testenv.Scheme
	api         client.Client
)

func TestMain(m *testing.M) {
	testenv.Main(m, func(suite *testenv.Suite) error {
		if err := suite.Start(environment); err != nil {
			return err
		}
		api = environment.Client
		return api.Create(context.Background(), &corev1.Namespace{Name: namespace})
	})
}

// startOperator runs the controller with a registry of clusters until the end of the test.
func startOperator(t *testing.T, change ...func(*targetcluster.Options)) *clusters.Registry {
	t.Helper()
	selector := labels.SelectorFromSet(labels.Set{"owner": "cinder"})
	local, err := manager.New(environment.Config, manager.Options{Scheme: scheme, NewCache: hubcache.New, Metrics: metricsserver.Options{BindAddress: "0"}})
	if err != nil {
		t.Fatal(err)
	}
	registry, err := clusters.New(clusters.Options{
		Hub: local, Recorder: local.GetEventRecorder("cinder-operator"),
		Scheme: scheme, AllowLocal: true, ChildSelector: selector, ProbeInterval: refresh, RetryMin: refresh, RetryMax: refresh,
		ClustersNamespace: namespace,
	})
	if err != nil {
		t.Fatal(err)
	}
	mgr, err := mcmanager.WithMultiCluster(local, registry)
	if err != nil {
		t.Fatal(err)
	}
	opts := targetcluster.Options{
		Client: mgr.GetLocalManager().GetClient(), Registry: registry, Namespace: namespace, Refresh: refresh, SkipNameValidation: true,
		CountCinders: func(context.Context, string) (int, error) { return cinders, nil },
	}
	for _, c := range change {
		c(&opts)
	}
	if err := targetcluster.SetupWithManager(mgr, opts); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- mgr.Start(ctx) }()
	t.Cleanup(func() {
		cancel()
		if err := <-ended; err != nil {
			t.Errorf("the manager ended with %v", err)
		}
	})
	return registry
}

// await reads the TargetCluster until check returns true.
func await(t *testing.T, name string, check func(tc *v1alpha1.TargetCluster, err error) bool) *v1alpha1.TargetCluster {
	t.Helper()
	tc := &v1alpha1.TargetCluster{}
	err := wait.PollUntilContextTimeout(t.Context(), 20*time.Millisecond, 20*time.Second, true, func(ctx context.Context) (bool, error) {
		*tc = v1alpha1.TargetCluster{}
		err := api.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, tc)
		return check(tc, err), nil
	})
	if err != nil {
		t.Fatalf("TargetCluster %s: %v; it is %+v", name, err, tc)
	}
	return tc
}

func ready(tc *v1alpha1.TargetCluster, err error) bool {
	return err == nil && meta.IsStatusConditionTrue(tc.Status.Conditions, v1alpha1.ConditionReady)
}

func gone(_ *v1alpha1.TargetCluster, err error) bool { return apierrors.IsNotFound(err) }

func TestTargetCluster_FollowsTheRegistration(t *testing.T) {
	registry := startOperator(t)
	user, err := environment.AddUser(envtest.User{Name: "operator", Groups: []string{"system:masters"}}, nil)
	if err != nil {
		t.Fatal(err)
	}
	kubeconfig, err := user.KubeConfig()
	if err != nil {
		t.Fatal(err)
	}
	secret := &corev1.Secret{
		Namespace: namespace, Name: "edge", Labels: map[string]string{
			v1alpha1.LabelKubeconfig: "true", "stage": "canary", "example.org/region": "eu",
			"kustomize.toolkit.fluxcd.io/name": "fleet", "app.kubernetes.io/instance": "fleet", "app.kubernetes.io/managed-by": "Helm",
		},
		Data: map[string][]byte{v1alpha1.RegistrationKeyKubeconfig: kubeconfig},
	}
	if err := api.Create(t.Context(), secret); err != nil {
		t.Fatal(err)
	}
	created := await(t, "edge", func(_ *v1alpha1.TargetCluster, err error) bool { return err == nil })
	if want := map[string]string{"stage": "canary", "example.org/region": "eu"}; !maps.Equal(created.Labels, want) {
		t.Errorf("the new TargetCluster has the labels %v, want %v", created.Labels, want)
	}
	first := await(t, "edge", ready)
	if len(first.OwnerReferences) != 1 || first.OwnerReferences[0].UID != secret.UID || first.Status.Cinders != cinders || first.Status.KubernetesVersion == "" {
		t.Errorf("the TargetCluster is %+v", first)
	}

	// Without a change the controller writes nothing.
	passed := time.NewTimer(10 * refresh)
	defer passed.Stop()
	<-passed.C
	if now := await(t, "edge", ready); now.ResourceVersion != first.ResourceVersion {
		t.Errorf("the TargetCluster was written without a change: %+v, then %+v", first.Status, now.Status)
	}

	before, err := registry.Get(t.Context(), "edge")
	if err != nil {
		t.Fatal(err)
	}
	if err := api.Patch(t.Context(), first.DeepCopy(), client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"labels":{"own":"kept"}}}`))); err != nil {
		t.Fatal(err)
	}
	secret.Labels = map[string]string{v1alpha1.LabelKubeconfig: "true", "stage": "production"}
	if err := api.Update(t.Context(), secret); err != nil {
		t.Fatal(err)
	}
	edited := await(t, "edge", func(tc *v1alpha1.TargetCluster, _ error) bool {
		return maps.Equal(tc.Labels, map[string]string{"stage": "production", "own": "kept"})
	})
	if after, err := registry.Get(t.Context(), "edge"); err != nil || after != before {
		t.Errorf("new labels replaced the connection (%v)", err)
	}

	edited.Status.Cinders, edited.Status.Server = 0, "https://elsewhere.example.org"
	if err := api.Status().Update(t.Context(), edited); err != nil {
		t.Fatal(err)
	}
	await(t, "edge", func(tc *v1alpha1.TargetCluster, err error) bool {
		return ready(tc, err) && tc.Status.Cinders == cinders && tc.Status.Server == first.Status.Server
	})
	if err := api.Delete(t.Context(), first); err != nil {
		t.Fatal(err)
	}
	await(t, "edge", func(tc *v1alpha1.TargetCluster, err error) bool { return ready(tc, err) && tc.UID != first.UID })

	forged := &v1alpha1.TargetCluster{Namespace: namespace, Name: "forged"}
	if err := api.Create(t.Context(), forged); err != nil {
		t.Fatal(err)
	}
	await(t, "forged", gone)
	if err := api.Delete(t.Context(), secret); err != nil {
		t.Fatal(err)
	}
	await(t, "edge", gone)
}

func TestTargetCluster_CountsItsCindersWithoutARefresh(t *testing.T) {
	startOperator(t, func(o *targetcluster.Options) {
		o.Refresh = time.Hour
		o.CountCinders = func(ctx context.Context, _ string) (int, error) {
			list := &v1alpha1.CinderList{}
			err := o.Client.List(ctx, list)
			return len(list.Items), err
		}
	})
	secret := &corev1.Secret{Namespace: namespace, Name: "counted", Labels: map[string]string{v1alpha1.LabelKubeconfig: "true"}}
	if err := api.Create(t.Context(), secret); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = api.Delete(context.Background(), secret) })
	has := func(n int32) {
		t.Helper()
		await(t, secret.Name, func(tc *v1alpha1.TargetCluster, _ error) bool {
			return len(tc.Status.Conditions) > 0 && tc.Status.Cinders == n
		})
	}
	has(0)
	cinder := harness.Cinder("default", "cinder", secret.Name)
	if err := api.Create(t.Context(), cinder); err != nil {
		t.Fatal(err)
	}
	has(1)
	if err := api.Delete(t.Context(), cinder); err != nil {
		t.Fatal(err)
	}
	has(0)
}

func TestStored_WaitsForTheCache(t *testing.T) {
	tc := &v1alpha1.TargetCluster{Namespace: "default", Name: "stored"}
	if err := api.Create(t.Context(), tc); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = api.Delete(context.Background(), tc) })
	// The informer pauses after each refused list, so its cache stays empty for several seconds.
	var refusedLists atomic.Int32
	cfg := rest.CopyConfig(environment.Config)
	cfg.Wrap(func(next http.RoundTripper) http.RoundTripper {
		return promhttp.RoundTripperFunc(func(req *http.Request) (*http.Response, error) {
			if path.Base(req.URL.Path) != "targetclusters" || refusedLists.Load() == 3 {
				return next.RoundTrip(req)
			}
			if !req.URL.Query().Has("watch") {
				refusedLists.Add(1)
			}
			return &http.Response{StatusCode: http.StatusForbidden, Body: http.NoBody}, nil
		})
	})
	hub, err := hubcache.New(cfg, cache.Options{Scheme: scheme})
	if err != nil {
		t.Fatal(err)
	}
	var running sync.WaitGroup
	t.Cleanup(running.Wait)
	running.Go(func() { _ = hub.Start(t.Context()) })
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	hub.WaitForCacheSync(ctx)

	stored := targetcluster.Stored(hub, tc.Namespace)
	if got := stored(ctx, tc.Name); got == nil || got.UID != tc.UID {
		t.Errorf("after a failed read, the stored TargetCluster is %v", got)
	}
	if got := stored(ctx, "absent"); got != nil || ctx.Err() != nil {
		t.Errorf("a TargetCluster that does not exist is %v (%v)", got, ctx.Err())
	}
}

// Helm does not update CRDs, so the API server may drop a field of the status.
func TestTargetCluster_GetsItsLabelsWithAnOlderCRD(t *testing.T) {
	const path = "/spec/versions/0/schema/openAPIV3Schema/properties/status/properties/"
	rename := func(from, to string) {
		crd := &apiextensionsv1.CustomResourceDefinition{Name: "targetclusters." + v1alpha1.GroupName}
		patch := `[{"op":"move","from":"` + path + from + `","path":"` + path + to + `"}]`
		if err := api.Patch(context.WithoutCancel(t.Context()), crd, client.RawPatch(types.JSONPatchType, []byte(patch))); err != nil {
			t.Fatal(err)
		}
	}
	rename("cinders", "unused")
	t.Cleanup(func() { rename("unused", "cinders") })
	startOperator(t)
	secret := &corev1.Secret{Namespace: namespace, Name: "older", Labels: map[string]string{v1alpha1.LabelKubeconfig: "true"}}
	if err := api.Create(t.Context(), secret); err != nil {
		t.Fatal(err)
	}
	await(t, secret.Name, func(tc *v1alpha1.TargetCluster, _ error) bool {
		return len(tc.Status.Conditions) > 0 && tc.Status.Cinders == 0
	})
	secret.Labels["stage"] = "canary"
	if err := api.Update(t.Context(), secret); err != nil {
		t.Fatal(err)
	}
	await(t, secret.Name, func(tc *v1alpha1.TargetCluster, _ error) bool { return tc.Labels["stage"] == "canary" })
	if err := api.Delete(t.Context(), secret); err != nil {
		t.Fatal(err)
	}
	await(t, secret.Name, gone)
}

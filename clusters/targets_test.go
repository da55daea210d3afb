// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"

	"c5c3.io/cinder-operator/test/testutil/testenv"
)

// widgetCRD installs the CRD of the optional kind. The returned function removes it.
func widgetCRD(t *testing.T, on *rest.Config) (remove func()) {
	t.Helper()
	crd := &apiextensionsv1.CustomResourceDefinition{
		Name: "widgets." + widget.Group,
		Spec: apiextensionsv1.CustomResourceDefinitionSpec{
			Group: widget.Group, Scope: apiextensionsv1.NamespaceScoped,
			Names: apiextensionsv1.CustomResourceDefinitionNames{Plural: "widgets", Singular: "widget", Kind: widget.Kind, ListKind: "WidgetList"},
			Versions: []apiextensionsv1.CustomResourceDefinitionVersion{{
				Name: widget.Version, Served: true, Storage: true,
				Schema: &apiextensionsv1.CustomResourceValidation{OpenAPIV3Schema: &apiextensionsv1.JSONSchemaProps{
					Type: "object", XPreserveUnknownFields: new(true),
				}},
			}},
		},
	}
	crds := []*apiextensionsv1.CustomResourceDefinition{crd}
	if _, err := envtest.InstallCRDs(on, envtest.CRDInstallOptions{CRDs: crds}); err != nil {
		t.Fatal(err)
	}
	return func() {
		if err := envtest.UninstallCRDs(on, envtest.CRDInstallOptions{CRDs: crds}); err != nil {
			t.Error(err)
		}
	}
}

func newWidget(namespace, name string) *unstructured.Unstructured {
	w := &unstructured.Unstructured{}
	w.SetGroupVersionKind(widget)
	w.SetNamespace(namespace)
	w.SetName(name)
	w.SetLabels(ours)
	return w
}

func TestDiscovery_WatchesANewKindWithoutReconnecting(t *testing.T) {
	f := newFleet(t, longTimeouts)
	f.register("edge", kubeconfig(t, targetConfig, ""))
	target := f.connected("edge")
	ns := newNamespace(t, targetAdmin)
	if ok, err := target.Serves(widget); ok || err != nil {
		t.Fatalf("before the CRD: %t, %v", ok, err)
	}
	key := client.ObjectKey{Namespace: ns, Name: "first"}
	err := target.Client().Get(t.Context(), key, newWidget("", ""))
	_, uncached := errors.AsType[*cache.ErrResourceNotCached](err)
	if !uncached || !strings.Contains(err.Error(), `Widget is not cached on edge`) {
		t.Errorf("a cached read of a kind that is not served: %v", err)
	}

	before := f.changed("edge")
	remove := widgetCRD(t, targetConfig)
	defer remove()
	testenv.Within(t, soon, "the new kind to be served", func(context.Context) error {
		if ok, err := target.Serves(widget); !ok {
			return fmt.Errorf("not served (%w)", errors.Join(err, errNotYet))
		}
		return nil
	})
	if err := targetAdmin.Create(t.Context(), newWidget(ns, "first")); err != nil {
		t.Fatal(err)
	}
	testenv.Within(t, soon, "an event of the new kind", func(ctx context.Context) error {
		if f.saw("edge", "first", false) == 0 {
			return errNotYet
		}
		return target.Client().Get(ctx, key, newWidget("", ""))
	})
	if f.changed("edge") == before {
		t.Error("controllers were not notified of the new kind")
	}

	remove()
	testenv.Within(t, soon, "the removed kind to be neither served nor cached", func(ctx context.Context) error {
		if ok, err := target.Serves(widget); ok || err != nil {
			return fmt.Errorf("still served (%w)", errors.Join(err, errNotYet))
		}
		err := target.Client().Get(ctx, key, newWidget("", ""))
		if _, uncached := errors.AsType[*cache.ErrResourceNotCached](err); !uncached {
			return fmt.Errorf("still cached: %w", errors.Join(err, errNotYet))
		}
		return nil
	})
	f.waitForProbes(target)
	if f.connected("edge") != target {
		t.Error("a kind that came and went made a new connection")
	}
}

func TestCache_HoldsOnlyOwnObjects(t *testing.T) {
	f := newFleet(t, longTimeouts)
	ns := newNamespace(t, targetAdmin)
	mine := child(t, ns, "mine")
	foreign := &corev1.ConfigMap{Namespace: ns, Name: "foreign", Labels: map[string]string{"a": "b"}}
	if err := targetAdmin.Create(t.Context(), foreign); err != nil {
		t.Fatal(err)
	}
	f.register("edge", kubeconfig(t, targetConfig, ""))
	target := f.connected("edge")
	got := &corev1.ConfigMap{}
	if err := target.Client().Get(t.Context(), client.ObjectKeyFromObject(mine), got); err != nil {
		t.Fatal(err)
	}
	if len(got.ManagedFields) != 0 {
		t.Error("managedFields are cached")
	}
	if err := target.Client().Get(t.Context(), client.ObjectKeyFromObject(foreign), got); !apierrors.IsNotFound(err) {
		t.Errorf("a foreign object is cached: %v", err)
	}
	// The first read in a namespace starts its watch.
	if _, err := target.Inputs().ConfigMap(t.Context(), client.ObjectKeyFromObject(foreign)); err != nil {
		t.Fatal(err)
	}
	var seen client.Object // the cached copy
	testenv.Within(t, soon, "an event of the foreign object", func(context.Context) error {
		f.mu.Lock()
		defer f.mu.Unlock()
		for _, ev := range f.objects {
			if ev.Cluster == "edge" && ev.Object.GetName() == foreign.Name {
				seen = ev.Object
				return nil
			}
		}
		return errNotYet
	})
	if len(seen.GetLabels())+len(seen.GetAnnotations())+len(seen.GetManagedFields()) != 0 || seen.GetResourceVersion() == "" {
		t.Errorf("of a foreign object is kept %+v", seen)
	}
	if err := target.Client().Get(t.Context(), client.ObjectKeyFromObject(mine), &corev1.Pod{}); err == nil {
		t.Error("a read of an unwatched kind started an informer")
	}

	t.Run("losing the label is reported as a deletion", func(t *testing.T) {
		mine.Labels = nil
		if err := targetAdmin.Update(t.Context(), mine); err != nil {
			t.Fatal(err)
		}
		testenv.Within(t, soon, "the deletion event of the child", func(context.Context) error {
			f.mu.Lock()
			defer f.mu.Unlock()
			for _, ev := range f.objects {
				if ev.Deleted && ev.Object.GetName() == "mine" && ev.Object.GetLabels()["openstack.c5c3.io/owner-kind"] == "Cinder" {
					return nil
				}
			}
			return errNotYet
		})
	})
}

func TestInputs_AreReadAgainOnlyAfterAChange(t *testing.T) {
	f := newFleet(t, longTimeouts)
	f.register("edge", kubeconfig(t, targetConfig, ""))
	target := f.connected("edge")
	ns := newNamespace(t, targetAdmin)
	key := types.NamespacedName{Namespace: ns, Name: "password"}
	for _, on := range []struct {
		Target
		admin client.Client
		ns    string
	}{{target, targetAdmin, ns}, {f.hubTarget(), hubAdmin, newNamespace(t, hubAdmin)}} {
		t.Run(on.String(), func(t *testing.T) {
			key.Namespace = on.ns
			if _, err := on.Inputs().Secret(t.Context(), key); !apierrors.IsNotFound(err) {
				t.Fatalf("before it exists: %v", err)
			}
			secret := &corev1.Secret{Namespace: on.ns, Name: "password", StringData: map[string]string{"v": "one"}}
			if err := on.admin.Create(t.Context(), secret); err != nil {
				t.Fatal(err)
			}
			if on.Target == target {
				awaitWatched(t, inputsOf(t, target), on.ns)
			}
			f.reads(t, on.Target, key, "one")
			before := f.requests("edge", "200")
			got := f.reads(t, on.Target, key, "one")
			got.Data["v"][0] = 'X' // the caller's copy
			const reads = 50
			for range reads {
				f.reads(t, on.Target, key, "one")
			}
			if n := f.requests("edge", "200") - before; on.Target == target && n > reads/2 {
				t.Errorf("%v requests for %d reads of an object that did not move; probes aside there are to be none", n, reads)
			}
			secret.StringData = map[string]string{"v": "two"}
			if err := on.admin.Update(t.Context(), secret); err != nil {
				t.Fatal(err)
			}
			f.reads(t, on.Target, key, "two")
			testenv.Within(t, soon, "an event of the Secret", func(context.Context) error {
				if f.saw(on.Name(), "password", true) == 0 {
					return errNotYet
				}
				return nil
			})
			if err := on.admin.Delete(t.Context(), secret); err != nil {
				t.Fatal(err)
			}
			testenv.Within(t, soon, "the deleted Secret to leave the cache", func(ctx context.Context) error {
				if _, err := on.Inputs().Secret(ctx, key); !apierrors.IsNotFound(err) {
					return fmt.Errorf("%w: %w", errNotYet, err)
				}
				if contentsOf(inputsOf(t, on.Target)) != 0 {
					return errors.New("the content of a deleted Secret is kept")
				}
				return nil
			})
		})
	}
}

func (f *fleet) reads(t *testing.T, from Target, key types.NamespacedName, want string) *corev1.Secret {
	t.Helper()
	var got *corev1.Secret
	testenv.Within(t, soon, "the expected value of Secret "+key.String(), func(ctx context.Context) error {
		var err error
		if got, err = from.Inputs().Secret(ctx, key); err != nil {
			return err
		}
		if string(got.Data["v"]) != want {
			return fmt.Errorf("got %q: %w", got.Data["v"], errNotYet)
		}
		return nil
	})
	return got
}

func TestCache_ForbiddenKindDoesNotBlockOthers(t *testing.T) {
	f := newFleet(t, longTimeouts)
	ns := newNamespace(t, targetAdmin)
	role := &rbacv1.ClusterRole{Name: "limited-" + ns, Rules: []rbacv1.PolicyRule{
		{APIGroups: []string{""}, Resources: []string{"configmaps", "secrets"}, Verbs: []string{"get", "list", "watch", "create", "patch", "delete"}},
	}}
	sa := &corev1.ServiceAccount{Namespace: ns, Name: "limited"}
	binding := &rbacv1.ClusterRoleBinding{
		Name:     role.Name,
		RoleRef:  rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: role.Name},
		Subjects: []rbacv1.Subject{{Kind: "ServiceAccount", Namespace: ns, Name: sa.Name}},
	}
	for _, obj := range []client.Object{role, sa, binding} {
		if err := targetAdmin.Create(t.Context(), obj); err != nil {
			t.Fatal(err)
		}
	}
	f.register("edge", kubeconfig(t, targetConfig, "", withToken(tokenOf(t, sa))))
	target := f.connected("edge")
	if !strings.HasPrefix(string(target.UID()), "sha256-") {
		t.Errorf("identity of a cluster whose kube-system may not be read: %s", target.UID())
	}
	testenv.Until(t, "the identity of the hub is known", f.Registry.hub.Synced)
	if err := f.checkPodsOnHub(target, f.namespace); err == nil {
		t.Error("a cluster that may be the hub can run pods beside the registrations")
	}
	child(t, ns, "seen")
	testenv.Within(t, soon, "the child of the allowed kind to be cached", func(ctx context.Context) error {
		return target.Client().Get(ctx, client.ObjectKey{Namespace: ns, Name: "seen"}, &corev1.ConfigMap{})
	})
	err := target.Client().Get(t.Context(), client.ObjectKey{Namespace: ns, Name: "seen"}, &appsv1.Deployment{})
	if err == nil || !apierrors.IsForbidden(err) {
		t.Errorf("a read of the forbidden kind: %v", err)
	}

	role.Rules = append(role.Rules, rbacv1.PolicyRule{APIGroups: []string{"apps"}, Resources: []string{"deployments"}, Verbs: []string{"list", "watch"}})
	if err := targetAdmin.Update(t.Context(), role); err != nil {
		t.Fatal(err)
	}
	testenv.Within(t, soon, "the granted permission to take effect", func(ctx context.Context) error {
		err := target.Client().Get(ctx, client.ObjectKey{Namespace: ns, Name: "seen"}, &appsv1.Deployment{})
		if !apierrors.IsNotFound(err) {
			return fmt.Errorf("the right that was given is not noticed: %w", err)
		}
		return nil
	})
}

func TestClient_ReportsAMissingNamespace(t *testing.T) {
	f := newFleet(t, longTimeouts)
	f.register("edge", kubeconfig(t, targetConfig, ""))
	target := f.connected("edge")
	cm := &corev1.ConfigMap{Namespace: "nowhere", Name: "a", Labels: ours}
	err := target.Client().Create(t.Context(), cm)
	u, ok := AsUnavailable(err)
	if !ok || u.Cause != CauseNamespaceAbsent || u.Message != `namespace "nowhere" does not exist on target cluster "edge": create it there` {
		t.Errorf("a create: %v", err)
	}
	apply := client.RawPatch(types.ApplyPatchType, []byte(`{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a"}}`))
	err = target.Client().Patch(t.Context(), cm, apply, client.FieldOwner("test"))
	if u, ok := AsUnavailable(err); !ok || u.Cause != CauseNamespaceAbsent {
		t.Errorf("an apply: %v", err)
	}
	err = target.APIReader().Get(t.Context(), client.ObjectKey{Namespace: "nowhere", Name: "a"}, cm)
	if _, ok := AsUnavailable(err); ok || !apierrors.IsNotFound(err) {
		t.Errorf("a read: %v", err)
	}
}

func TestCheckSpace_RefusesAFullNamespace(t *testing.T) {
	f := newFleet(t, longTimeouts, func(o *Options) { o.Limits.Objects = 2048 })
	f.register("edge", kubeconfig(t, targetConfig, ""))
	target := f.connected("edge")
	full, other := newNamespace(t, targetAdmin), newNamespace(t, targetAdmin)
	var children []*corev1.ConfigMap
	for i := range 5 {
		large := child(t, full, fmt.Sprintf("large-%d", i))
		large.Data = map[string]string{"x": strings.Repeat("x", 900<<10)}
		if err := targetAdmin.Update(t.Context(), large); err != nil {
			t.Fatal(err)
		}
		children = append(children, large)
	}
	// With the race detector, each of these events takes seconds on a busy machine.
	testenv.Eventually(t, "the namespace to be full", func(context.Context) error {
		if u, ok := AsUnavailable(target.CheckSpace(full)); !ok || u.Cause != CauseNamespaceFull {
			return errors.New("the namespace has space")
		}
		return nil
	})
	if err := target.CheckSpace(other); err != nil {
		t.Errorf("another namespace: %v", err)
	}
	for _, large := range children[:2] {
		if err := targetAdmin.Delete(t.Context(), large); err != nil {
			t.Fatal(err)
		}
	}
	testenv.Eventually(t, "the namespace to have space again", func(context.Context) error { return target.CheckSpace(full) })
}

// Each Cinder has the same scripts. Together, the copies here are larger than the limit.
func TestCheckSpace_CountsEqualScriptsOnce(t *testing.T) {
	scripts := map[string]string{}
	for i := range 100 {
		name := fmt.Sprintf("script-%02d", i)
		scripts[name] = strings.Repeat(name, 400)
	}
	connect := func() Target {
		f := newFleet(t, longTimeouts, func(o *Options) { o.Limits.Objects = 2048 })
		f.register("edge", kubeconfig(t, targetConfig, ""))
		return f.connected("edge")
	}
	watching := connect()
	ns := newNamespace(t, targetAdmin)
	for i := range 30 {
		files := child(t, ns, fmt.Sprintf("scripts-%d", i))
		files.Data = scripts
		if err := targetAdmin.Update(t.Context(), files); err != nil {
			t.Fatal(err)
		}
	}
	last := client.ObjectKeyFromObject(child(t, ns, "last"))
	for source, target := range map[string]Target{"a watch": watching, "a list": connect()} {
		testenv.Within(t, time.Minute, "the last child to be cached from "+source, func(ctx context.Context) error {
			return target.Client().Get(ctx, last, &corev1.ConfigMap{})
		})
		if err := target.CheckSpace(ns); err != nil {
			t.Errorf("objects from %s: %v", source, err)
		}
	}
}

func TestHub_IsATargetLikeAnyOther(t *testing.T) {
	f := newFleet(t)
	target := f.hubTarget()
	if !target.IsHub() || target.Name() != "" || target.String() != "the hub" || target.UID() == "" {
		t.Errorf("%s: name %q, hub %t, UID %q", target, target.Name(), target.IsHub(), target.UID())
	}
	if ok, err := target.Serves(appsv1.SchemeGroupVersion.WithKind("Deployment")); !ok || err != nil {
		t.Errorf("it serves Deployments: %t, %v", ok, err)
	}
	if ok, err := target.Serves(widget); ok || err != nil {
		t.Errorf("it serves widgets: %t, %v", ok, err)
	}
	ns := newNamespace(t, hubAdmin)
	cm := &corev1.ConfigMap{Namespace: ns, Name: "local", Labels: ours}
	if err := target.Client().Create(t.Context(), cm); err != nil {
		t.Fatal(err)
	}
	if _, err := target.Inputs().ConfigMap(t.Context(), client.ObjectKeyFromObject(cm)); err != nil {
		t.Fatal(err)
	}
	testenv.Within(t, soon, "both events on the hub", func(ctx context.Context) error {
		if f.saw("", "local", false) == 0 || f.saw("", "local", true) == 0 {
			return errNotYet
		}
		return target.Client().Get(ctx, client.ObjectKeyFromObject(cm), &corev1.ConfigMap{})
	})
	f.awaitChanged("", 0)
	before := f.changed("")
	defer widgetCRD(t, hubConfig)()
	testenv.Within(t, soon, "the new kind on the hub and its notification", func(context.Context) error {
		if ok, err := target.Serves(widget); !ok || f.changed("") == before {
			return fmt.Errorf("a CRD that appeared on the hub is not noticed: %w", errors.Join(errNotYet, err))
		}
		return nil
	})
}

func TestServiceProxy_DistinguishesAPIServerFromService(t *testing.T) {
	f := newFleet(t, longTimeouts)
	f.register("edge", kubeconfig(t, targetConfig, ""))
	target := f.connected("edge")
	ns := newNamespace(t, targetAdmin)
	request := ServiceRequest{Namespace: ns, Name: "cinder-api", Port: "8776", Path: "/healthcheck"}
	resp, err := target.ServiceProxy(t.Context(), request)
	if err != nil || resp.StatusCode != http.StatusNotFound || !resp.FromProxy {
		t.Errorf("of a Service that does not exist: %d, from the API server %t, %v", resp.StatusCode, resp.FromProxy, err)
	}
	svc := &corev1.Service{Namespace: ns, Name: "cinder-api"}
	svc.Spec.Ports = []corev1.ServicePort{{Port: 8776}}
	// No controller manager runs here, so the test creates the endpoints.
	endpoints := &unstructured.Unstructured{}
	endpoints.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Endpoints"))
	endpoints.SetNamespace(ns)
	endpoints.SetName(svc.Name)
	for _, obj := range []client.Object{svc, endpoints} {
		if err := targetAdmin.Create(t.Context(), obj); err != nil {
			t.Fatal(err)
		}
	}
	testenv.Within(t, soon, "the API server's answer for a Service without endpoints", func(ctx context.Context) error {
		resp, err := target.ServiceProxy(ctx, request)
		if err != nil || resp.StatusCode != http.StatusServiceUnavailable || !resp.FromProxy || !strings.Contains(string(resp.Body), "no endpoints available") {
			return fmt.Errorf("of a Service without endpoints: %d, from the API server %t, %s, %w", resp.StatusCode, resp.FromProxy, resp.Body, err)
		}
		return nil
	})
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"maps"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/cluster"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"
	"sigs.k8s.io/yaml"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

const secretValue = "hunter2"

// fields is a part of a kubeconfig.
type fields = map[string]any

func encode(s []byte) string { return base64.StdEncoding.EncodeToString(s) }

// widget is an optional kind. The tests install and remove its CRD.
var widget = schema.GroupVersionKind{Group: "widgets.example.org", Version: "v1", Kind: "Widget"}

var ours = labels.Set{"openstack.c5c3.io/owner-kind": "Cinder"}

func childKinds() []ChildKind {
	w := &unstructured.Unstructured{}
	w.SetGroupVersionKind(widget)
	return []ChildKind{{Object: &corev1.Secret{}}, {Object: &corev1.ConfigMap{}}, {Object: &appsv1.Deployment{}}, {Object: w, Optional: true}}
}

// quick returns a timing in which every state change takes a second or two.
func quick() Timing {
	return Timing{
		ConnectGrace: 3 * time.Second, ProbeInterval: 200 * time.Millisecond, ProbeTimeout: 500 * time.Millisecond, ProbeFailures: 3,
		DiscoverEvery: 3, CallTimeout: time.Second, WatchTimeout: 2 * time.Second, SyncTimeout: 5 * time.Second,
		RetryMin: 100 * time.Millisecond, RetryMax: 500 * time.Millisecond,
	}
}

// longTimeouts is for tests in which no call may time out, even on a busy machine.
func longTimeouts(o *Options) {
	const long = time.Minute
	o.ProbeTimeout, o.CallTimeout, o.UnresponsiveAfter, o.WatchTimeout, o.SyncTimeout = long, long, long, long, long
}

// fleet is a registry on the hub that records its events.
type fleet struct {
	*Registry
	t         *testing.T
	namespace string
	metrics   *prometheus.Registry
	stop      func()
	// onClusterChange, if set, runs after each change of a cluster, as a controller does.
	onClusterChange func(name string)

	mu        sync.Mutex
	described map[string]*v1alpha1.TargetCluster
	changes   map[string]int
	objects   []Event
	events    []string
}

// Eventf records an event of the registry.
func (f *fleet) Eventf(regarding, _ runtime.Object, kind, reason, _, note string, args ...any) {
	ref, ok := regarding.(*corev1.ObjectReference)
	if !ok {
		f.t.Errorf("an event on a %T", regarding)
		return
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	f.events = append(f.events, fmt.Sprintf("%s/%s %s %s %s", ref.Kind, ref.Name, kind, reason, fmt.Sprintf(note, args...)))
}

func newFleet(t *testing.T, change ...func(*Options)) *fleet {
	t.Helper()
	f := idleFleet(t, change...)
	f.start()
	return f
}

// idleFleet creates a registry with its own clusters namespace and does not start it.
func idleFleet(t *testing.T, change ...func(*Options)) *fleet {
	t.Helper()
	f := &fleet{t: t, namespace: newNamespace(t, hubAdmin), metrics: prometheus.NewRegistry(), changes: map[string]int{}, described: map[string]*v1alpha1.TargetCluster{}}
	opts := Options{
		Hub: hubCluster(t, hubConfig), Recorder: f,
		Scheme:            testScheme,
		AllowLocal:        true,
		Timing:            quick(),
		Children:          childKinds(),
		ChildSelector:     labels.SelectorFromSet(ours),
		ClustersNamespace: f.namespace,
		Metrics:           f.metrics,
	}
	for _, c := range change {
		c(&opts)
	}
	var err error
	if f.Registry, err = New(opts); err != nil {
		t.Fatal(err)
	}
	return f
}

// hubCluster returns the hub as cfg sees it.
func hubCluster(t *testing.T, cfg *rest.Config) cluster.Cluster {
	t.Helper()
	hub, err := cluster.New(cfg, func(o *cluster.Options) { o.Scheme = testScheme })
	if err != nil {
		t.Fatal(err)
	}
	return hub
}

// start runs the registry. It ends with stop or with the test.
func (f *fleet) start() {
	f.t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	f.listen(ctx)
	var wg sync.WaitGroup
	wg.Go(func() {
		if err := f.Start(ctx, nil); err != nil {
			f.t.Error(err)
		}
	})
	f.stop = sync.OnceFunc(func() {
		cancel()
		wg.Wait()
	})
	f.t.Cleanup(f.stop)
}

// listen subscribes to the sources, as a controller does.
func (f *fleet) listen(ctx context.Context) {
	q := workqueue.NewTypedRateLimitingQueue(workqueue.DefaultTypedControllerRateLimiter[mcreconcile.Request]())
	f.t.Cleanup(q.ShutDown)
	changes := f.ClusterSource(func(_ context.Context, name string) []reconcile.Request {
		f.mu.Lock()
		f.changes[name]++
		f.mu.Unlock()
		if f.onClusterChange != nil {
			f.onClusterChange(name)
		}
		return nil
	})
	objects := f.ObjectSource(func(_ context.Context, ev Event) []reconcile.Request {
		f.mu.Lock()
		defer f.mu.Unlock()
		f.objects = append(f.objects, ev)
		return nil
	})
	for _, src := range []interface {
		Start(context.Context, workqueue.TypedRateLimitingInterface[mcreconcile.Request]) error
	}{changes, objects} {
		if err := src.Start(ctx, q); err != nil {
			f.t.Fatal(err)
		}
	}
}

// awaitChanged waits for a further notification about a cluster. It comes shortly after the new status.
func (f *fleet) awaitChanged(name string, before int) {
	f.t.Helper()
	testenv.Within(f.t, soon, "a notification about the cluster "+name, func(context.Context) error {
		if f.changed(name) == before {
			return fmt.Errorf("the controllers were not notified of a change of %q", name)
		}
		return nil
	})
}

func (f *fleet) changed(name string) int {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.changes[name]
}

// saw returns the number of events for an object since the last call of forget.
func (f *fleet) saw(cluster, name string, metadata bool) int {
	f.mu.Lock()
	defer f.mu.Unlock()
	n := 0
	for _, ev := range f.objects {
		_, isMeta := ev.Object.(*metav1.PartialObjectMetadata)
		if ev.Cluster == cluster && ev.Object.GetName() == name && isMeta == metadata {
			n++
		}
	}
	return n
}

func (f *fleet) forget() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.objects = nil
}

// awaitRecorded returns the events with a text. It waits for the first one, because the registry
// records an event just after the status has changed.
func (f *fleet) awaitRecorded(part string) []string {
	f.t.Helper()
	testenv.Within(f.t, soon, "an event with "+part, func(context.Context) error {
		if len(f.recorded(part)) == 0 {
			return fmt.Errorf("no event says %q, there are %v: %w", part, f.recorded(""), errNotYet)
		}
		return nil
	})
	return f.recorded(part)
}

func (f *fleet) recorded(part string) []string {
	f.mu.Lock()
	defer f.mu.Unlock()
	var out []string
	for _, e := range f.events {
		if strings.Contains(e, part) {
			out = append(out, e)
		}
	}
	return out
}

func newNamespace(t *testing.T, c client.Client) string {
	t.Helper()
	ns := &corev1.Namespace{GenerateName: "test-"}
	if err := c.Create(t.Context(), ns); err != nil {
		t.Fatal(err)
	}
	return ns.Name
}

// kubeconfig returns an administrator's kubeconfig for an API server. If server is set, it replaces
// the address.
func kubeconfig(t *testing.T, cfg *rest.Config, server string, change ...func(cluster, user fields)) []byte {
	t.Helper()
	if server == "" {
		server = cfg.Host
	}
	c := fields{"server": server, "certificate-authority-data": encode(cfg.CAData)}
	u := fields{"client-certificate-data": encode(cfg.CertData), "client-key-data": encode(cfg.KeyData)}
	for _, f := range change {
		f(c, u)
	}
	doc, err := yaml.Marshal(fields{
		"current-context": "main",
		"contexts":        []any{fields{"name": "main", "context": fields{"cluster": "c", "user": "u"}}},
		"clusters":        []any{fields{"name": "c", "cluster": c}},
		"users":           []any{fields{"name": "u", "user": u}},
	})
	if err != nil {
		t.Fatal(err)
	}
	return doc
}

func withToken(token string) func(cluster, user fields) {
	return func(_, user fields) {
		clear(user)
		user["token"] = token
	}
}

// register creates or replaces a registration.
func (f *fleet) register(name string, kubeconfig []byte, more ...map[string]string) *corev1.Secret {
	f.t.Helper()
	s := &corev1.Secret{}
	s.Namespace, s.Name = f.namespace, name
	s.Labels = map[string]string{v1alpha1.LabelKubeconfig: "true"}
	s.Data = map[string][]byte{v1alpha1.RegistrationKeyKubeconfig: kubeconfig}
	for _, m := range more {
		for k, v := range m {
			s.Data[k] = []byte(v)
		}
	}
	want := s.DeepCopy()
	err := hubAdmin.Get(f.t.Context(), client.ObjectKeyFromObject(s), s)
	switch {
	case client.IgnoreNotFound(err) != nil:
		f.t.Fatal(err)
	case err != nil:
		if err := hubAdmin.Create(f.t.Context(), want); err != nil {
			f.t.Fatal(err)
		}
		return want
	}
	s.Labels, s.Data = want.Labels, want.Data
	if err := hubAdmin.Update(f.t.Context(), s); err != nil {
		f.t.Fatal(err)
	}
	return s
}

func (f *fleet) resolve(name, namespace string) (Target, error) {
	return f.Resolve(f.t.Context(), cinderOn(name, namespace, ""))
}

// connected waits until the cluster resolves.
func (f *fleet) connected(name string) Target {
	f.t.Helper()
	var got Target
	testenv.Eventually(f.t, "connect", func(context.Context) error {
		var err error
		got, err = f.resolve(name, "default")
		return err
	})
	return got
}

// hubTarget waits until the hub resolves.
func (f *fleet) hubTarget() (hub Target) {
	f.t.Helper()
	testenv.Within(f.t, soon, "the hub to resolve", func(ctx context.Context) (err error) {
		hub, err = f.Resolve(ctx, &v1alpha1.Cinder{Namespace: "default"})
		return err
	})
	return hub
}

// unavailable waits until Resolve returns an error with the cause, and returns its message.
func (f *fleet) unavailable(name string, cause UnavailableCause) string {
	f.t.Helper()
	message := ""
	testenv.Within(f.t, soon, fmt.Sprintf("the cluster %s to be unavailable with the cause %s", name, cause), func(context.Context) error {
		_, err := f.resolve(name, "default")
		u, ok := AsUnavailable(err)
		if !ok || u.Cause != cause {
			return fmt.Errorf("got %w, want %s", err, cause)
		}
		message = u.Message
		return nil
	})
	return message
}

// targetCluster returns the TargetCluster that the operator would write now, on top of the last
// one. The error is an apierrors NotFound if the cluster is not registered.
func (f *fleet) targetCluster(name string) (*v1alpha1.TargetCluster, error) {
	f.mu.Lock()
	tc := f.described[name].DeepCopy()
	f.mu.Unlock()
	if tc == nil {
		tc = &v1alpha1.TargetCluster{Namespace: f.namespace, Name: name}
	}
	registered, err := f.Describe(tc)
	switch {
	case errors.Is(err, ErrNotKnownYet) && len(tc.Status.Conditions) > 0:
		return tc, nil
	case err != nil:
		return nil, err
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	if !registered {
		delete(f.described, name)
		return nil, apierrors.NewNotFound(schema.GroupResource{Resource: "targetclusters"}, name)
	}
	f.described[name] = tc
	return tc, nil
}

// shows waits until the TargetCluster has a condition with the reason.
func (f *fleet) shows(name, condition, reason string) *v1alpha1.TargetCluster {
	f.t.Helper()
	var tc *v1alpha1.TargetCluster
	testenv.Eventually(f.t, "show the condition", func(context.Context) error {
		var err error
		if tc, err = f.targetCluster(name); err != nil {
			return err
		}
		c := meta.FindStatusCondition(tc.Status.Conditions, condition)
		if c == nil || c.Reason != reason {
			return fmt.Errorf("%s is %+v, want %s", condition, c, reason)
		}
		return nil
	})
	return tc
}

// child creates a ConfigMap with the operator's labels on the target. It is deleted after the test, because each
// later connection would list it.
func child(t *testing.T, namespace, name string) *corev1.ConfigMap {
	t.Helper()
	cm := &corev1.ConfigMap{}
	cm.Namespace, cm.Name, cm.Labels = namespace, name, maps.Clone(ours)
	if err := targetAdmin.Create(t.Context(), cm); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = targetAdmin.Delete(context.WithoutCancel(t.Context()), cm) })
	return cm
}

var errNotYet = errors.New("not yet")

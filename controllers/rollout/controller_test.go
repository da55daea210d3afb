// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"errors"
	"io"
	"net/http"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/testutil"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/yaml"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/events"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/hubcache"
	"c5c3.io/cinder-operator/internal/placement"
	"c5c3.io/cinder-operator/test/testutil/harness"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

const (
	hubNamespace = "c5c3-clusters"
	crdPrefix    = "../../config/crd/cinder.openstack.c5c3.io_"
)

// hub is a real API server. The test writes the statuses of the Cinders, in place of their controller.
type hub struct {
	*testing.T
	admin    client.Client
	operator *rest.Config

	gate    Gate
	queue   cinderQueue
	events  *events.FakeRecorder
	metrics *prometheus.Registry
	stop    func()
}

func (h *hub) must(err error) {
	h.Helper()
	if err != nil {
		h.Fatal(err)
	}
}

// start runs a new controller with the shipped roles, as a new leader does.
func (h *hub) start() {
	mgr, err := manager.New(h.operator, manager.Options{Scheme: testenv.Scheme, NewCache: hubcache.New, Metrics: metricsserver.Options{BindAddress: "0"}})
	h.must(err)
	h.events, h.metrics = events.NewFakeRecorder(100), prometheus.NewRegistry()
	h.gate, err = SetupWithManager(mgr, Options{Namespace: hubNamespace, Recorder: h.events, Registerer: h.metrics, Retry: 50 * time.Millisecond})
	h.must(err)
	queue := workqueue.NewTypedRateLimitingQueue(workqueue.DefaultTypedControllerRateLimiter[mcreconcile.Request]())
	ctx, cancel := context.WithCancel(context.Background())
	h.must(h.gate.Source().Start(ctx, queue))
	ended := make(chan error, 1)
	go func() { ended <- mgr.Start(ctx) }()
	h.queue, h.stop = queue, sync.OnceFunc(func() {
		cancel()
		queue.ShutDown()
		h.must(<-ended)
	})
	h.Cleanup(h.stop)
}

func (h *hub) bind(role string) {
	h.must(h.admin.Create(h.Context(), &rbacv1.ClusterRoleBinding{
		Name:    role,
		RoleRef: rbacv1.RoleRef{Kind: "ClusterRole", Name: role}, Subjects: []rbacv1.Subject{{Kind: "User", Name: "operator"}},
	}))
}

func (h *hub) rollout(name string, phase v1alpha1.RolloutPhase) *v1alpha1.CinderRollout {
	h.Helper()
	r := &v1alpha1.CinderRollout{}
	testenv.Until(h, name+" is "+string(phase), func() bool {
		return h.admin.Get(h.Context(), types.NamespacedName{Namespace: hubNamespace, Name: name}, r) == nil && r.Status.Phase == phase
	})
	return r
}

func (h *hub) annotate(r *v1alpha1.CinderRollout, key, value string) {
	patch := client.MergeFrom(r.DeepCopy())
	metav1.SetMetaDataAnnotation(&r.ObjectMeta, key, value)
	h.must(h.admin.Patch(h.Context(), r, patch))
}

func (h *hub) drain() (names string) {
	for h.queue.Len() > 0 {
		req, _ := h.queue.Get()
		h.queue.Done(req)
		names += req.Name
	}
	return names
}

func newHub(t *testing.T) (*hub, *testenv.Server) {
	h := &hub{T: t}
	env := testenv.Start(t, &testenv.Server{CRDDirectoryPaths: []string{crdPrefix + "cinders.yaml"}})
	h.admin = env.Client
	user, err := env.AddUser(envtest.User{Name: "operator"}, nil)
	h.must(err)
	h.operator = user.Config()
	h.must(h.admin.Create(t.Context(), &corev1.Namespace{Name: hubNamespace}))
	roles, err := os.Open("../../config/rbac/role.yaml")
	h.must(err)
	defer roles.Close()
	for documents := yaml.NewYAMLToJSONDecoder(roles); ; {
		role := &unstructured.Unstructured{}
		err := documents.Decode(&role.Object)
		if errors.Is(err, io.EOF) {
			break
		}
		if h.must(err); role.Object != nil {
			h.must(h.admin.Create(t.Context(), role))
		}
	}
	h.bind("cinder-operator")
	return h, env
}

type roundTripper func(*http.Request) (*http.Response, error)

func (f roundTripper) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

// loseKind sends the second to the fourth read of rollouts to a path that the API server does not know, as if
// it had just started. The result receives while the fourth read waits.
func (h *hub) loseKind() <-chan struct{} {
	var reads atomic.Int32
	lost := make(chan struct{})
	h.operator.Wrap(func(next http.RoundTripper) http.RoundTripper {
		return roundTripper(func(r *http.Request) (*http.Response, error) {
			if r.Method != http.MethodGet || !strings.HasSuffix(r.URL.Path, "/cinderrollouts") {
				return next.RoundTrip(r)
			}
			n := reads.Add(1)
			if n >= 2 && n <= 4 {
				r = r.Clone(r.Context())
				r.URL.Path = strings.Replace(r.URL.Path, "/v1alpha1/", "/v0/", 1)
			}
			if n == 4 {
				select {
				case lost <- struct{}{}:
				case <-h.Context().Done():
				}
			}
			return next.RoundTrip(r)
		})
	})
	return lost
}

func TestController(t *testing.T) {
	h, env := newHub(t)
	ctx := t.Context()
	a, b := harness.Cinder("default", "a", ""), harness.Cinder("default", "b", "")
	report := func(c *v1alpha1.Cinder, change, update v1alpha1.ChangeState) {
		c.Status.Change = &v1alpha1.ChangeStatus{ID: "change", State: change, Since: c.CreationTimestamp}
		c.Status.OperatorUpdate = nil
		if update != "" {
			c.Status.OperatorUpdate = &v1alpha1.ChangeStatus{ID: "update", State: update, Since: c.CreationTimestamp}
		}
		setHealth(c, metav1.ConditionTrue, metav1.ConditionTrue, time.Now())
		h.must(h.admin.Status().Update(ctx, c))
	}
	h.must(errors.Join(h.admin.Create(ctx, a), h.admin.Create(ctx, b)))
	h.start()

	t.Log("without the kind or the role, a spec acts at once, and an update of the operator says what to do")
	if v := h.gate.Change(ctx, a, "change"); !v.Released || v.Unknown {
		t.Errorf("the verdict without the CRD is %+v", v)
	}
	if v := h.gate.OperatorUpdate(ctx, a, "update"); v.Released || !strings.Contains(v.Message, "apply the CRDs") {
		t.Errorf("the verdict for an update without the CRD is %+v", v)
	}
	_, err := envtest.InstallCRDs(env.Config, envtest.CRDInstallOptions{Paths: []string{crdPrefix + "cinderrollouts.yaml"}})
	h.must(err)
	testenv.Until(h, "the missing role is noticed", func() bool { return h.gate.Change(ctx, a, "change").Unknown })
	if v := h.gate.OperatorUpdate(ctx, a, "update"); v.Released || !strings.Contains(v.Message, "apply the roles") {
		t.Errorf("the verdict for an update without the role is %+v", v)
	}
	h.bind("cinder-operator-rollouts")
	h.rollout(v1alpha1.OperatorUpdateRollout, v1alpha1.RolloutIdle)

	t.Log("an approval releases one Cinder, and enqueues it")
	h.must(h.admin.Create(ctx, &v1alpha1.CinderRollout{
		Namespace: hubNamespace, Name: "production",
		Spec: v1alpha1.CinderRolloutSpec{
			Namespaces: []string{"default"}, SettleTime: "0s", Waves: []v1alpha1.RolloutWave{{Name: "all", Approval: v1alpha1.ApprovalRequired}},
		},
	}))
	report(a, v1alpha1.ChangeWaitingForWave, "")
	report(b, v1alpha1.ChangeWaitingForWave, "")
	testenv.Until(h, "both need an approval", func() bool {
		const want = v1alpha1.WaitForApproval
		return h.gate.Change(ctx, a, "change").Reason == want && h.gate.Change(ctx, b, "change").Reason == want
	})
	h.drain()
	r := h.rollout("production", v1alpha1.RolloutWaitingForApproval)
	h.annotate(r, v1alpha1.AnnotationApprove, r.Status.ApprovalID)
	testenv.Until(h, "a is released", func() bool { return h.gate.Change(ctx, a, "change").Released })
	testenv.Until(h, "a is enqueued", func() bool { return strings.Contains(h.drain(), "a") })
	h.must(testutil.GatherAndCompare(h.metrics, strings.NewReader(`
# HELP cinder_operator_rollout_phase The current phase and wave of each CinderRollout; always 1.
# TYPE cinder_operator_rollout_phase gauge
cinder_operator_rollout_phase{phase="Idle",rollout="operator-update",wave=""} 1
cinder_operator_rollout_phase{phase="Progressing",rollout="production",wave="all"} 1
`), "cinder_operator_rollout_phase"))

	t.Log("the next leader finds the same release, also while the API server does not find the kind")
	h.stop()
	lost := h.loseKind()
	h.start()
	<-lost
	if !h.gate.Change(ctx, a, "change").Released || h.gate.Change(ctx, b, "change").Released || h.gate.Change(ctx, a, "another").Released {
		t.Error("after a restart, the released change is not the only one")
	}
	report(a, v1alpha1.ChangeApplied, "")
	testenv.Until(h, "b is released", func() bool { return h.gate.Change(ctx, b, "change").Released })
	report(b, v1alpha1.ChangeApplied, "")
	if r := h.rollout("production", v1alpha1.RolloutIdle); r.Status.Updated != 2 {
		t.Errorf("the counts are %+v", r.Status.RolloutCounts)
	}

	t.Log("a deleted operator-update comes back, and releases nothing")
	h.annotate(h.rollout(v1alpha1.OperatorUpdateRollout, v1alpha1.RolloutIdle), v1alpha1.AnnotationSuspended, "true")
	report(a, v1alpha1.ChangeApplied, v1alpha1.ChangeWaitingForWave)
	testenv.Until(h, "the update waits", func() bool { return strings.Contains(h.gate.OperatorUpdate(ctx, a, "update").Message, "suspended") })
	h.must(h.admin.Delete(ctx, h.rollout(v1alpha1.OperatorUpdateRollout, v1alpha1.RolloutSuspended)))
	if r := h.rollout(v1alpha1.OperatorUpdateRollout, v1alpha1.RolloutStopped); !placement.IsSuspended(r) || h.gate.OperatorUpdate(ctx, a, "update").Released {
		t.Errorf("the new rollout has lost the suspension, or has released the update: %+v", r)
	}
	testenv.Until(h, "the stop has an event", func() bool {
		select {
		case event := <-h.events.Events:
			return strings.HasPrefix(event, "Warning RolloutStopped ")
		default:
			return false
		}
	})
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters/internal/remote"
	"c5c3.io/cinder-operator/clusters/internal/transport"
	"c5c3.io/cinder-operator/test/testutil/servertest"
	"c5c3.io/cinder-operator/test/testutil/soak"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

func TestOutage_KeepsItsTimeAndMessage(t *testing.T) {
	for name, strike := range map[string]func(*relay){
		"a server that is silent": func(r *relay) { r.setHanging(true) },
		"a server that is gone":   func(r *relay) { r.stop() },
	} {
		t.Run(name, func(t *testing.T) {
			// The outage must last longer than a second, because the time in the message has whole
			// seconds. A busy machine may need a second to find out that the server is gone.
			f := newFleet(t, func(o *Options) { o.ProbeInterval, o.CallTimeout = 3*time.Second, 3*time.Second })
			r := newRelay(t, targetConfig)
			f.register("edge", kubeconfig(t, targetConfig, r.url()))
			target := f.connected("edge")
			f.shows("edge", v1alpha1.ConditionReady, v1alpha1.ReasonAllReady)
			strike(r)
			err := target.APIReader().Get(t.Context(), client.ObjectKey{Name: "default"}, &corev1.Namespace{})
			first, ok := AsUnavailable(err)
			if !ok || first.Cause != CauseUnreachable {
				t.Fatalf("the first call: %v", err)
			}
			f.shows("edge", v1alpha1.ConditionReady, v1alpha1.ReasonUnreachable)
			if message := f.unavailable("edge", CauseUnreachable); message != first.Message {
				t.Errorf("given up: %q, at first %q", message, first.Message)
			}
			before := f.requests("edge", "error")
			testenv.Within(t, soon, "two more failed requests", func(context.Context) error {
				if f.requests("edge", "error") < before+2 {
					return errNotYet
				}
				return nil
			})
			if message := f.unavailable("edge", CauseUnreachable); message != first.Message {
				t.Errorf("after further attempts: %q, at first %q", message, first.Message)
			}
		})
	}
}

func TestOutage_ReachesCustomResourceAndTargetClusterTogether(t *testing.T) {
	const interval = 6 * time.Second
	// Probes alone would take hours to find the cluster unreachable.
	f := newFleet(t, func(o *Options) { o.ProbeInterval, o.ProbeFailures = interval, 10_000 })
	r := newRelay(t, targetConfig)
	f.register("edge", kubeconfig(t, targetConfig, r.url()))
	target := f.connected("edge")
	f.shows("edge", v1alpha1.ConditionReady, v1alpha1.ReasonAllReady)
	notified := f.changed("edge")
	r.stop()
	err := target.APIReader().Get(t.Context(), client.ObjectKey{Name: "default"}, &corev1.Namespace{})
	if u, ok := AsUnavailable(err); !ok || u.Cause != CauseUnreachable {
		t.Fatalf("a call for a custom resource: %v", err)
	}
	testenv.Within(t, interval, "the TargetCluster to lose Ready", func(ctx context.Context) error {
		tc, err := f.targetCluster("edge")
		if err != nil {
			return err
		}
		if c := meta.FindStatusCondition(tc.Status.Conditions, v1alpha1.ConditionReady); c.Status == metav1.ConditionTrue {
			return fmt.Errorf("the TargetCluster says %+v: %w", c, errNotYet)
		}
		return nil
	})
	// Custom resources that made no call are reconciled and get the same error.
	f.unavailable("edge", CauseUnreachable)
	testenv.Within(t, interval, "a notification of the outage", func(context.Context) error {
		if f.changed("edge") == notified {
			return fmt.Errorf("the other custom resources were not notified: %w", errNotYet)
		}
		return nil
	})
	r.start()
	f.connected("edge")
	f.shows("edge", v1alpha1.ConditionReady, v1alpha1.ReasonAllReady)
}

// blind returns a configuration for an account that cannot read Secrets on the hub. The function
// grant adds this permission.
func blind(t *testing.T) (cfg *rest.Config, grant func()) {
	t.Helper()
	name := newNamespace(t, hubAdmin)
	all := []string{"*"}
	role := &rbacv1.ClusterRole{Name: name, Rules: []rbacv1.PolicyRule{
		{APIGroups: []string{""}, Resources: []string{"configmaps", "namespaces"}, Verbs: all},
		{APIGroups: []string{"apps", "apiextensions.k8s.io", "cluster.x-k8s.io", v1alpha1.GroupVersion.Group}, Resources: all, Verbs: all},
	}}
	binding := &rbacv1.ClusterRoleBinding{
		Name:     name,
		RoleRef:  rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: name},
		Subjects: []rbacv1.Subject{{Kind: "User", Name: name, APIGroup: rbacv1.GroupName}},
	}
	for _, obj := range []client.Object{role, binding} {
		if err := hubAdmin.Create(t.Context(), obj); err != nil {
			t.Fatal(err)
		}
	}
	cfg = rest.CopyConfig(hubConfig)
	cfg.Impersonate = rest.ImpersonationConfig{UserName: name}
	return cfg, func() {
		role.Rules = append(role.Rules, rbacv1.PolicyRule{APIGroups: []string{""}, Resources: []string{"secrets"}, Verbs: all})
		if err := hubAdmin.Update(t.Context(), role); err != nil {
			t.Fatal(err)
		}
	}
}

func TestResolve_ReportsUnreadableRegistrationsAfterTheGracePeriod(t *testing.T) {
	cfg, grant := blind(t)
	f := newFleet(t, func(o *Options) { o.ConnectGrace, o.Hub = 3*time.Second, hubCluster(t, cfg) })
	_, err := f.resolve("nobody", "default")
	if u, ok := AsUnavailable(err); !ok || u.Cause != CauseNotKnownYet {
		t.Fatalf("at the start: %v", err)
	}
	message := f.unavailable("nobody", CauseConnecting)
	if !strings.HasPrefix(message, `target cluster "nobody" is connecting: the registrations are being read`) {
		t.Errorf("message %q", message)
	}
	testenv.Within(t, soon, "a notification of the end of the grace period", func(context.Context) error {
		if f.changed("nobody") == 0 {
			return fmt.Errorf("waiting controllers were not notified of the end of the grace period: %w", errNotYet)
		}
		return nil
	})
	if again := f.unavailable("nobody", CauseConnecting); again != message {
		t.Errorf("message %q, then %q", message, again)
	}
	notified := f.changed("nobody")
	grant()
	testenv.Within(t, soon, "the cause NotRegistered and its notification", func(context.Context) error {
		_, err := f.resolve("nobody", "default")
		if u, ok := AsUnavailable(err); !ok || u.Cause != CauseNotRegistered || f.changed("nobody") == notified {
			return fmt.Errorf("%d notifications: %w", f.changed("nobody")-notified, err)
		}
		return nil
	})
}

func TestOnDeregistered_RunsAfterTheConnectionEnded(t *testing.T) {
	forgotten := make(chan string, 1)
	f := newFleet(t, func(o *Options) { o.OnDeregistered = func(name string) { forgotten <- name } })
	secret := f.register("edge", kubeconfig(t, targetConfig, ""))
	conn := f.connected("edge").(*remote.Connection)
	if err := hubAdmin.Delete(t.Context(), secret); err != nil {
		t.Fatal(err)
	}
	select {
	case name := <-forgotten:
		if name != "edge" || f.cachedObjects("edge", "ConfigMap") != -1 {
			t.Errorf("OnDeregistered got %q, or the cluster still has metrics", name)
		}
		select {
		case <-conn.Done():
		default:
			t.Error("OnDeregistered ran before the connection had ended")
		}
	case <-time.After(20 * time.Second):
		t.Fatal("OnDeregistered did not run")
	}
}

func TestShutdown_IsNotReportedAsAnOutage(t *testing.T) {
	f := newFleet(t)
	f.register("edge", kubeconfig(t, targetConfig, ""))
	target := f.connected("edge")
	f.stop()
	err := target.APIReader().Get(t.Context(), client.ObjectKey{Name: "default"}, &corev1.Namespace{})
	u, ok := AsUnavailable(err)
	if !ok || u.Cause != CauseNotKnownYet {
		t.Errorf("a call that outlived the operator answers %v, want cause %s, which nobody writes down", err, CauseNotKnownYet)
	}
}

func TestOutage_IsNoticedAndEndsWhenTheServerReturns(t *testing.T) {
	f := newFleet(t, longTimeouts)
	r := newRelay(t, targetConfig)
	ns := newNamespace(t, targetAdmin)
	child(t, ns, "there")
	f.register("edge", kubeconfig(t, targetConfig, r.url()))
	old := f.connected("edge")
	f.shows("edge", v1alpha1.ConditionReady, v1alpha1.ReasonAllReady)
	key := client.ObjectKey{Namespace: ns, Name: "there"}
	if err := old.Client().Get(t.Context(), key, &corev1.ConfigMap{}); err != nil {
		t.Fatal(err)
	}

	r.stop()
	// Until the connection is closed, the cache still has the last state. A live call returns the
	// error.
	if err := old.Client().Get(t.Context(), key, &corev1.ConfigMap{}); err != nil {
		if _, ok := AsUnavailable(err); !ok {
			t.Errorf("a cached read: %v", err)
		}
	}
	err := old.APIReader().Get(t.Context(), key, &corev1.ConfigMap{})
	if u, ok := AsUnavailable(err); !ok || !strings.HasPrefix(u.Message, `target cluster "edge" is unreachable since 2`) {
		t.Errorf("a live read: %v", err)
	}
	message := f.unavailable("edge", CauseUnreachable)
	tc := f.shows("edge", v1alpha1.ConditionReady, v1alpha1.ReasonUnreachable)
	if tc.Status.KubernetesVersion == "" || tc.Status.Capabilities == nil {
		t.Errorf("what was known is gone: %+v", tc.Status)
	}
	if got := f.awaitRecorded("ClusterUnreachable"); len(got) != 1 {
		t.Errorf("events: %v", got)
	}
	attempts := f.requests("edge", "error")
	testenv.Within(t, soon, "three more failed requests", func(context.Context) error {
		if f.requests("edge", "error") < attempts+3 {
			return errNotYet
		}
		return nil
	})
	if again := f.unavailable("edge", CauseUnreachable); again != message {
		t.Errorf("the message moves while nothing does: %q, then %q", message, again)
	}
	if again, err := f.targetCluster("edge"); err != nil || again.ResourceVersion != tc.ResourceVersion {
		t.Errorf("the TargetCluster was written again while nothing changed (%v)", err)
	}

	child(t, ns, "made-meanwhile")
	f.forget()
	r.start()
	again := f.connected("edge")
	testenv.Within(t, soon, "the child from the outage to be cached", func(ctx context.Context) error {
		return again.Client().Get(ctx, client.ObjectKey{Namespace: ns, Name: "made-meanwhile"}, &corev1.ConfigMap{})
	})
	child(t, ns, "made-afterwards")
	testenv.Within(t, soon, "an event for each child", func(context.Context) error {
		for _, name := range []string{"there", "made-meanwhile", "made-afterwards"} {
			if f.saw("edge", name, false) == 0 {
				return fmt.Errorf("no event of %s", name)
			}
		}
		return nil
	})
}

func (f *fleet) requests(cluster, code string) float64 {
	f.t.Helper()
	families, err := f.metrics.Gather()
	if err != nil {
		f.t.Fatal(err)
	}
	sum := 0.0
	for _, family := range families {
		if family.GetName() != "cinder_operator_target_cluster_requests_total" {
			continue
		}
		for _, m := range family.GetMetric() {
			labels := map[string]string{}
			for _, l := range m.GetLabel() {
				labels[l.GetName()] = l.GetValue()
			}
			if labels["cluster"] == cluster && (code == "" || labels["code"] == code) {
				sum += m.GetCounter().GetValue()
			}
		}
	}
	return sum
}

func TestOutage_FreshCachesServeARestoredConnection(t *testing.T) {
	f := newFleet(t, func(o *Options) { o.ProbeFailures = 1000 })
	r := newRelay(t, targetConfig)
	ns := newNamespace(t, targetAdmin)
	f.register("edge", kubeconfig(t, targetConfig, r.url()))
	f.connected("edge")
	r.stop()
	// By then the reflectors wait several seconds between retries.
	testenv.Within(t, soon, "40 failed requests", func(context.Context) error {
		if f.requests("edge", "error") < 40 {
			return errNotYet
		}
		return nil
	})
	child(t, ns, "made-meanwhile")
	r.start()
	returned := time.Now()
	testenv.Within(t, 5*time.Second, "fresh caches serve before the old ones retry", func(ctx context.Context) error {
		target, err := f.resolve("edge", "default")
		if err != nil {
			return err
		}
		return target.Client().Get(ctx, client.ObjectKey{Namespace: ns, Name: "made-meanwhile"}, &corev1.ConfigMap{})
	})
	t.Logf("served %s after its return", time.Since(returned).Round(time.Millisecond))
}

func TestUnresponsiveCluster_BlocksOnlyTheFirstCall(t *testing.T) {
	f := newFleet(t, func(o *Options) {
		o.ProbeInterval, o.ProbeTimeout, o.ProbeFailures = 2*time.Second, time.Second, 1000
	})
	r := newRelay(t, targetConfig)
	f.register("edge", kubeconfig(t, targetConfig, r.url()))
	target := f.connected("edge")
	notified := f.changed("edge")
	r.setHanging(true)

	began := time.Now()
	err := target.APIReader().Get(t.Context(), client.ObjectKey{Name: "kube-system"}, &corev1.Namespace{})
	if u, ok := AsUnavailable(err); !ok || u.Cause != CauseUnreachable || !strings.Contains(u.Message, transport.ErrDeadline.Error()) {
		t.Fatalf("the first call: %v", err)
	}
	soak.AtMost(t, "the first call", time.Since(began), 3*time.Second)
	began = time.Now()
	for range 20 {
		if _, err := f.resolve("edge", "default"); err == nil {
			t.Fatal("it resolves although a call has just run into its deadline")
		}
		if err := target.Client().Get(t.Context(), client.ObjectKey{Namespace: "default", Name: "x"}, &corev1.ConfigMap{}); err == nil {
			t.Fatal("a call went through")
		}
	}
	soak.AtMost(t, "20 further passes", time.Since(began), 200*time.Millisecond)
	r.setHanging(false)
	r.cut()
	f.connected("edge")
	testenv.Within(t, soon, "a notification of the recovery", func(context.Context) error {
		if f.changed("edge") == notified {
			return fmt.Errorf("controllers were not notified of the recovery: %w", errNotYet)
		}
		return nil
	})
}

// On a busy hub, the circuit breaker can cancel a call whose response has arrived. The code that reads the
// response then returns the error of the context, without its cause.
func TestUnresponsiveCluster_ACancelledCallIsNoFailure(t *testing.T) {
	f := newFleet(t, longTimeouts, func(o *Options) { o.ProbeInterval, o.UnresponsiveAfter = time.Hour, 200*time.Millisecond })
	f.register("edge", kubeconfig(t, targetConfig, ""))
	conn := f.connected("edge").(*remote.Connection)
	err := conn.Call(t.Context(), "", func(ctx context.Context) error { // the oldest call is not cancelled
		return conn.Call(ctx, "", func(ctx context.Context) error {
			<-ctx.Done()
			return ctx.Err()
		})
	})
	if u, ok := AsUnavailable(err); !ok || u.Cause != CauseNotKnownYet {
		t.Errorf("the cancelled call: %v", err)
	}
}

func TestUnresponsiveCluster_DelaysNoOtherCluster(t *testing.T) {
	for _, afterTLS := range []bool{false, true} {
		t.Run(fmt.Sprintf("after TLS %t", afterTLS), func(t *testing.T) {
			f := newFleet(t)
			hole := servertest.BlackHole(t, afterTLS)
			for i := range 10 {
				f.register(fmt.Sprintf("hole-%d", i), kubeconfig(t, targetConfig, hole, func(c, _ fields) {
					c["certificate-authority-data"] = encode(servertest.CA(t).CertPEM)
				}))
			}
			testenv.Within(t, soon, "the registration of hole-9 to be read", func(context.Context) error {
				_, err := f.resolve("hole-9", "default")
				if u, ok := AsUnavailable(err); !ok || u.Cause == CauseNotRegistered {
					return fmt.Errorf("got %w", err)
				}
				return nil
			})
			f.register("edge", kubeconfig(t, targetConfig, ""))
			began := time.Now()
			target := f.connected("edge")
			soak.AtMost(t, "connecting beside 10 black holes", time.Since(began), 5*time.Second)
			f.unavailable("hole-9", CauseUnreachable)
			ns := newNamespace(t, targetAdmin)
			child(t, ns, "quick")
			testenv.Within(t, soon, "the child on the healthy cluster to be cached", func(ctx context.Context) error {
				return target.Client().Get(ctx, client.ObjectKey{Namespace: ns, Name: "quick"}, &corev1.ConfigMap{})
			})
			began = time.Now()
			f.stop()
			soak.AtMost(t, "stopping", time.Since(began), 3*time.Second)
		})
	}
}

func TestResolve_ReportsStartingDuringTheGracePeriod(t *testing.T) {
	f := newFleet(t, func(o *Options) {
		o.ConnectGrace, o.ProbeTimeout, o.CallTimeout = 2*time.Second, 5*time.Second, 5*time.Second
	})
	f.register("edge", kubeconfig(t, targetConfig, servertest.BlackHole(t, false)))
	f.unavailable("edge", CauseNotKnownYet)
	if message := f.unavailable("edge", CauseConnecting); !strings.HasPrefix(message, `target cluster "edge" is connecting`) {
		t.Errorf("message %q", message)
	}
	f.shows("edge", v1alpha1.ConditionConnected, v1alpha1.ReasonConnecting)
	f.unavailable("edge", CauseUnreachable)
}

// waitForProbes waits until the connection has served for a few probes.
func (f *fleet) waitForProbes(target Target) {
	f.t.Helper()
	n := f.probes(target.Name())
	testenv.Within(f.t, soon, "three more probes", func(context.Context) error {
		if f.probes(target.Name()) < n+3 {
			return errNotYet
		}
		return nil
	})
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters/internal/remote"
	"c5c3.io/cinder-operator/test/testutil/servertest"
	"c5c3.io/cinder-operator/test/testutil/soak"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

// saToken is a token of a service account that has all permissions on the target.
type saToken struct {
	token, user string
	holder      *corev1.Secret
}

func account(t *testing.T) saToken {
	t.Helper()
	ns := newNamespace(t, targetAdmin)
	sa := &corev1.ServiceAccount{Namespace: ns, Name: "operator"}
	binding := &rbacv1.ClusterRoleBinding{
		Name:     ns,
		RoleRef:  rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: "cluster-admin"},
		Subjects: []rbacv1.Subject{{Kind: "ServiceAccount", Namespace: ns, Name: sa.Name}},
	}
	holder := &corev1.Secret{Namespace: ns, Name: "token"}
	for _, obj := range []client.Object{sa, binding, holder} {
		if err := targetAdmin.Create(t.Context(), obj); err != nil {
			t.Fatal(err)
		}
	}
	request := &authenticationv1.TokenRequest{Spec: authenticationv1.TokenRequestSpec{
		BoundObjectRef: &authenticationv1.BoundObjectReference{Kind: "Secret", APIVersion: "v1", Name: holder.Name, UID: holder.UID},
	}}
	if err := targetAdmin.SubResource("token").Create(t.Context(), sa, request); err != nil {
		t.Fatal(err)
	}
	return saToken{request.Status.Token, "system:serviceaccount:" + ns + ":operator", holder}
}

// revoke deletes the Secret of the token, and waits until the API server rejects the token.
func (a saToken) revoke(t *testing.T) {
	t.Helper()
	if err := targetAdmin.Delete(t.Context(), a.holder); err != nil {
		t.Fatal(err)
	}
	cfg := rest.AnonymousClientConfig(targetConfig)
	cfg.CAData, cfg.BearerToken = targetConfig.CAData, a.token
	c, err := client.New(cfg, client.Options{Scheme: testScheme})
	if err != nil {
		t.Fatal(err)
	}
	testenv.Within(t, soon, "the API server to refuse the old token", func(ctx context.Context) error {
		if err := c.Get(ctx, client.ObjectKey{Name: "default"}, &corev1.Namespace{}); !apierrors.IsUnauthorized(err) {
			return fmt.Errorf("the old token still serves: %w", errors.Join(errNotYet, err))
		}
		return nil
	})
}

func tokenOf(t *testing.T, sa *corev1.ServiceAccount) string {
	t.Helper()
	request := &authenticationv1.TokenRequest{}
	if err := targetAdmin.SubResource("token").Create(t.Context(), sa, request); err != nil {
		t.Fatal(err)
	}
	return request.Status.Token
}

// awaitAccount waits until the connection uses the account.
func awaitAccount(t *testing.T, target Target, account saToken) {
	t.Helper()
	testenv.Within(t, soon, "the connection to use the account "+account.user, func(ctx context.Context) error {
		review := &authenticationv1.SelfSubjectReview{}
		if err := target.Client().Create(ctx, review); err != nil {
			return err
		}
		if user := review.Status.UserInfo.Username; user != account.user {
			return fmt.Errorf("the connection uses the account %s: %w", user, errNotYet)
		}
		return nil
	})
}

func TestTokenRotation_KeepsRunningWatches(t *testing.T) {
	f := newFleet(t, longTimeouts)
	first, second := account(t), account(t)
	ns := newNamespace(t, targetAdmin)
	edited := child(t, ns, "edited")
	secret := &corev1.Secret{Namespace: ns, Name: "password", StringData: map[string]string{"v": "one"}}
	if err := targetAdmin.Create(t.Context(), secret); err != nil {
		t.Fatal(err)
	}
	f.register("edge", kubeconfig(t, targetConfig, "", withToken(first.token)))
	target := f.connected("edge")
	f.reads(t, target, client.ObjectKeyFromObject(secret), "one")
	testenv.Within(t, soon, "an event of the Secret", func(context.Context) error {
		if f.saw("edge", "password", true) == 0 {
			return errNotYet
		}
		return nil
	})
	f.waitForProbes(target)
	begun := len(watchesOf(t, first.user))
	if begun < 5 {
		t.Fatalf("%d watches begun, which are not all", begun)
	}

	f.register("edge", kubeconfig(t, targetConfig, "", withToken(second.token)))
	awaitAccount(t, target, second)
	first.revoke(t)
	f.forget()
	edited.Data = map[string]string{"a": "b"}
	secret.StringData = map[string]string{"v": "two"}
	for _, obj := range []client.Object{edited, secret} {
		if err := targetAdmin.Update(t.Context(), obj); err != nil {
			t.Fatal(err)
		}
	}
	testenv.Within(t, soon, "one event of each object", func(context.Context) error {
		if f.saw("edge", "edited", false) != 1 || f.saw("edge", "password", true) != 1 {
			return errNotYet
		}
		return nil
	})
	f.reads(t, target, client.ObjectKeyFromObject(secret), "two")
	f.waitForProbes(target)
	if f.connected("edge") != target {
		t.Error("a new token made a new connection")
	}
	if n, more := len(watchesOf(t, first.user)), watchesOf(t, second.user); n != begun || len(more) != 0 {
		t.Errorf("%d watches were begun anew by the old token, and by the new one %v", n-begun, more)
	}
}

func TestRevokedToken_IsReportedAndANewOneWorksAtOnce(t *testing.T) {
	// The pause between attempts is long, so the new token must start an attempt by itself.
	f := newFleet(t, func(o *Options) { o.RetryMin, o.RetryMax = time.Minute, time.Minute })
	first, second := account(t), account(t)
	f.register("edge", kubeconfig(t, targetConfig, "", withToken(first.token)))
	f.connected("edge")
	first.revoke(t)
	message := f.unavailable("edge", CauseUnauthorized)
	if !strings.HasPrefix(message, `target cluster "edge" is unreachable since 2`) || !strings.Contains(message, "401") || !strings.Contains(message, "credential") {
		t.Errorf("message %q", message)
	}
	f.shows("edge", v1alpha1.ConditionReady, v1alpha1.ReasonUnauthorized)
	f.register("edge", kubeconfig(t, targetConfig, "", withToken(second.token)))
	began := time.Now()
	f.connected("edge")
	soak.AtMost(t, "connecting with the new token", time.Since(began), 10*time.Second)
}

func TestRefusedCredential_IsRetriedAfterThePause(t *testing.T) {
	const pause, count = 200 * time.Millisecond, 10
	f := newFleet(t, func(o *Options) { o.RetryMin, o.RetryMax = pause, pause })
	asked := make(chan time.Time, 1000)
	s := newStage(t, targetConfig, func(w http.ResponseWriter, r *http.Request) bool {
		if r.URL.Path == "/readyz" {
			select {
			case asked <- time.Now():
			default:
			}
		}
		http.Error(w, "who are you", http.StatusUnauthorized)
		return true
	})
	first := time.Now() // a pause counts from the start of an attempt, which is before its request arrives
	f.register("edge", s.kubeconfig(t))
	f.unavailable("edge", CauseUnauthorized)
	<-asked
	var last time.Time
	for range count {
		select {
		case last = <-asked:
		case <-time.After(30 * time.Second):
			t.Fatal("it is not tried again")
		}
	}
	// Each pause is reduced by up to a tenth.
	if took, least := last.Sub(first), count*pause*9/10; took < least {
		t.Errorf("%d attempts came within %s, want %s at least", count, took, least)
	}
}

func TestResolve_ServesANewNamespaceOnlyByANewConnection(t *testing.T) {
	f := newFleet(t)
	f.register("edge", kubeconfig(t, targetConfig, ""), map[string]string{v1alpha1.RegistrationKeyNamespaces: "default"})
	f.connected("edge")
	f.register("edge", kubeconfig(t, targetConfig, ""), map[string]string{v1alpha1.RegistrationKeyNamespaces: "default,kube-public"})
	var target Target
	seen := map[UnavailableCause]string{}
	for began := time.Now(); target == nil; {
		var err error
		target, err = f.resolve("edge", "kube-public")
		if u, ok := AsUnavailable(err); ok {
			seen[u.Cause] = u.Message
		}
		if time.Since(began) > 20*time.Second {
			t.Fatalf("not served: %v", err)
		}
	}
	err := target.Client().Get(t.Context(), client.ObjectKey{Namespace: "kube-public", Name: "none"}, &appsv1.Deployment{})
	if !apierrors.IsNotFound(err) {
		t.Errorf("a read in the new namespace fails: %v", err)
	}
	if seen[CauseConnecting] == "" {
		t.Errorf("before it was served it was %q", seen)
	}
}

func TestReconnect_HappensBeforeTheOldConnectionEnds(t *testing.T) {
	other, err := targetEnvironment.AddUser(envtest.User{Name: "rotated", Groups: []string{"system:masters"}}, nil)
	if err != nil {
		t.Fatal(err)
	}
	old, elsewhere := newRelay(t, targetConfig), newRelay(t, targetConfig)
	for name, change := range map[string]struct {
		kubeconfig []byte
		more       map[string]string
	}{
		"server": {kubeconfig: kubeconfig(t, targetConfig, elsewhere.url())},
		"CA": {kubeconfig: kubeconfig(t, targetConfig, old.url(), func(c, _ fields) {
			c["certificate-authority-data"] = encode(slices.Concat(bytes.TrimSpace(targetConfig.CAData), []byte("\n"), servertest.CA(t).CertPEM))
		})},
		"client certificate": {kubeconfig: kubeconfig(t, targetConfig, old.url(), func(_, u fields) {
			u["client-certificate-data"], u["client-key-data"] = encode(other.Config().CertData), encode(other.Config().KeyData)
		})},
		"namespaces": {kubeconfig: kubeconfig(t, targetConfig, old.url()), more: map[string]string{v1alpha1.RegistrationKeyNamespaces: "default,kube-system"}},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFleet(t, longTimeouts)
			f.register("edge", kubeconfig(t, targetConfig, old.url()))
			before := f.connected("edge").(*remote.Connection)
			started, finish := make(chan context.Context), make(chan struct{})
			returned := sync.OnceFunc(func() { close(finish) })
			defer returned()
			go func() {
				_ = before.Call(t.Context(), "", func(ctx context.Context) error {
					started <- ctx
					<-finish
					return nil
				})
			}()
			running := <-started
			f.register("edge", change.kubeconfig, change.more)
			testenv.Within(t, soon, "a new connection", func(context.Context) error {
				now, err := f.resolve("edge", "default")
				if err != nil {
					t.Fatalf("between the two connections: %v", err)
				}
				if now == Target(before) {
					return errNotYet
				}
				return nil
			})
			select {
			case <-running.Done():
				t.Errorf("a call of the old connection was cancelled: %v", context.Cause(running))
			case <-before.Done():
				t.Error("the old connection ended before its call")
			default:
			}
			returned()
			select {
			case <-before.Done():
			case <-time.After(5 * time.Second):
				t.Error("the old connection did not end with its last call")
			}
			if got := f.awaitRecorded("ClusterConnected"); len(got) != 1 || len(f.recorded("ClusterUnreachable")) != 0 {
				t.Errorf("events: %v", f.events)
			}
			if name == "server" {
				if conns, _ := elsewhere.open(); conns == 0 {
					t.Error("no connection to the new server")
				}
			}
			f.stop()
			testenv.Within(t, soon, "the sockets to the old server to close", func(context.Context) error {
				if conns, _ := old.open(); conns != 0 {
					return fmt.Errorf("%d sockets to the old server: %w", conns, errNotYet)
				}
				return nil
			})
		})
	}

	t.Run("and one that does not answer takes the cluster out of service", func(t *testing.T) {
		f := newFleet(t)
		f.register("edge", kubeconfig(t, targetConfig, old.url()))
		f.connected("edge")
		f.register("edge", kubeconfig(t, targetConfig, servertest.BlackHole(t, false)))
		f.unavailable("edge", CauseUnreachable)
		f.register("edge", kubeconfig(t, targetConfig, old.url()))
		f.connected("edge")
	})
}

func TestTokenRotation_LeaksNothing(t *testing.T) {
	f := newFleet(t, longTimeouts)
	relays := []*relay{newRelay(t, targetConfig), newRelay(t, targetConfig)}
	tokens := []saToken{account(t), account(t)}
	ns := newNamespace(t, targetAdmin)
	rotation := func(i int) []byte {
		return kubeconfig(t, targetConfig, relays[i/2%2].url(), withToken(tokens[i%2].token))
	}
	f.register("edge", rotation(0))
	last := f.connected("edge")
	use := func() {
		if _, err := last.Inputs().Secret(t.Context(), client.ObjectKey{Namespace: ns, Name: "absent"}); !apierrors.IsNotFound(err) {
			t.Fatal(err)
		}
	}
	use()
	f.waitForProbes(last)
	before := footprint(t, f)
	rotations := 20
	if soak.Enabled() {
		rotations = 200
	}
	for i := 1; i <= rotations; i++ {
		f.register("edge", rotation(i))
		testenv.Within(t, soon, "the connection after the rotation", func(context.Context) error {
			now, err := f.resolve("edge", "default")
			if err != nil {
				return err
			}
			if i%2 == 0 && now == last {
				return errNotYet // the server has changed as well
			}
			last = now
			return nil
		})
		awaitAccount(t, last, tokens[i%2])
		use()
	}
	f.waitForProbes(last)
	var after resources
	// The HTTP/2 client keeps the buffers of a closed connection until its next ping times out,
	// after 45 s.
	testenv.Eventually(t, "goroutines, sockets and heap to return to their earlier level", func(context.Context) error {
		after = footprint(t, f)
		heapGrew := soak.Enabled() && after.heap > before.heap+1<<20
		if after.goroutines > before.goroutines+5 || after.sockets > before.sockets || heapGrew {
			return fmt.Errorf("%+v, before %+v", after, before)
		}
		return nil
	})
	t.Logf("before %+v, after %d rotations %+v", before, rotations, after)
}

type resources struct {
	goroutines, sockets int
	heap                uint64
}

// footprint measures the resources of the process, without those that the test itself keeps.
func footprint(t *testing.T, f *fleet) resources {
	t.Helper()
	f.forget()
	runtime.GC()
	runtime.GC()
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return resources{runtime.NumGoroutine(), openSockets(t), m.HeapAlloc}
}

func openSockets(t *testing.T) int {
	t.Helper()
	entries, err := os.ReadDir("/proc/self/fd")
	if err != nil {
		t.Fatal(err)
	}
	n := 0
	for _, e := range entries {
		if to, err := os.Readlink("/proc/self/fd/" + e.Name()); err == nil && strings.HasPrefix(to, "socket:") {
			n++
		}
	}
	return n
}

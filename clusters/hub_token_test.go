// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

func addressOnly(cfg *rest.Config) []byte {
	return fmt.Appendf(nil, `{current-context: c, contexts: [{name: c, context: {cluster: c}}],
clusters: [{name: c, cluster: {server: %q, certificate-authority-data: %q}}]}`, cfg.Host, encode(cfg.CAData))
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func bindGroup(t *testing.T, on client.Client, role, group string) {
	t.Helper()
	must(t, on.Create(t.Context(), &rbacv1.ClusterRoleBinding{
		GenerateName: "test-",
		RoleRef:      rbacv1.RoleRef{Kind: "ClusterRole", Name: role},
		Subjects:     []rbacv1.Subject{{Kind: rbacv1.GroupKind, Name: group}},
	}))
}

func (f *fleet) awaitRemedy(name, remedy string) {
	f.t.Helper()
	testenv.Eventually(f.t, "name the next step", func(context.Context) error {
		if message := f.unavailable(name, CauseUnauthorized); !strings.Contains(message, remedy) {
			return fmt.Errorf("got %q, want %q", message, remedy)
		}
		return nil
	})
}

// refusedTokens counts the requests for a token that the hub refuses.
type refusedTokens struct {
	next  http.RoundTripper
	count *atomic.Int32
}

func (r refusedTokens) RoundTrip(request *http.Request) (*http.Response, error) {
	response, err := r.next.RoundTrip(request)
	if err == nil && strings.HasSuffix(request.URL.Path, "/token") && response.StatusCode != http.StatusCreated {
		r.count.Add(1)
	}
	return response, err
}

func TestHubToken_ConnectsOnceTrustedAndIsRenewed(t *testing.T) {
	const head = "apiVersion: apiserver.config.k8s.io/v1beta1\nkind: AuthenticationConfiguration\n"
	file := filepath.Join(t.TempDir(), "authentication.yaml")
	must(t, os.WriteFile(file, []byte(head), 0o600))
	edge := &testenv.Server{}
	edge.ControlPlane.GetAPIServer().Configure().Set("authentication-config", file)
	testenv.Start(t, edge)
	bindGroup(t, edge.Client, "cluster-admin", "system:authenticated")
	bindGroup(t, hubAdmin, "system:service-account-issuer-discovery", "system:unauthenticated")

	var refused atomic.Int32
	counted := rest.CopyConfig(hubConfig)
	counted.Wrap(func(next http.RoundTripper) http.RoundTripper { return refusedTokens{next, &refused} })
	f := newFleet(t, longTimeouts, func(o *Options) {
		o.Hub = hubCluster(t, counted)
		o.RenewTokenAfter = 300 * time.Millisecond
	})
	f.register("edge", addressOnly(edge.Config))
	f.awaitRemedy("edge", "create the ServiceAccount "+f.namespace+"/cinder-operator-hub on the hub")

	account := &corev1.ServiceAccount{Namespace: f.namespace, Name: v1alpha1.HubServiceAccount}
	must(t, hubAdmin.Create(t.Context(), account))
	audience := f.shows("edge", v1alpha1.ConditionConnected, v1alpha1.ReasonUnauthorized).Status.Credential.Audience
	f.awaitRemedy("edge", "must trust the hub's issuer for the audience "+audience)
	f.awaitRemedy("edge", "new signing key")

	// The name of the user is the ID of the token, so the target shows which token it gets.
	must(t, os.WriteFile(file, fmt.Appendf(nil, head+`jwt:
- issuer: {url: %q, audiences: [%q], certificateAuthority: %q}
  claimMappings: {username: {claim: jti, prefix: ""}}`, hubConfig.Host, audience, hubConfig.CAData), 0o600))
	first := f.connected("edge")

	tokens := sets.New[string]()
	testenv.Eventually(t, "use three tokens", func(ctx context.Context) error {
		review := &authenticationv1.SelfSubjectReview{}
		must(t, f.status("edge").Conn.Plain.Create(ctx, review))
		if tokens.Insert(review.Status.UserInfo.Username).Len() < 3 {
			return errNotYet
		}
		return nil
	})

	// Without its account, the hub issues no token. Neither this nor a changed list may cost the valid one.
	refused.Store(0)
	must(t, hubAdmin.Delete(t.Context(), account))
	testenv.Eventually(t, "repeat a failed renewal", func(context.Context) error {
		if refused.Load() < 2 {
			return errNotYet
		}
		return nil
	})
	before := f.changed("edge")
	f.register("edge", addressOnly(edge.Config), map[string]string{v1alpha1.RegistrationKeyAllowedNamespaces: "default"})
	f.awaitChanged("edge", before)
	must(t, first.APIReader().List(t.Context(), &corev1.SecretList{}))
	if f.connected("edge") != first {
		t.Error("the operator has made a new connection")
	}
}

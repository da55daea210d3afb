// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"net"
	"net/http"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/volumes"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/test/testutil/harness"
	"c5c3.io/cinder-operator/test/testutil/servertest"
)

const apiHost = "cinder.openstack.svc.cluster.local"

// newCertificate returns the data of a Secret as cert-manager writes it. Each certificate has a new authority.
func newCertificate(t *testing.T, hosts ...string) map[string][]byte {
	t.Helper()
	ca, err := servertest.NewAuthority()
	must(t, err)
	pair := ca.Issue(t, hosts[0], hosts...)
	return map[string][]byte{"ca.crt": ca.CertPEM, corev1.TLSCertKey: pair.CertPEM, corev1.TLSPrivateKeyKey: pair.KeyPEM}
}

// startTraefik runs the Gateway of testdata/secure.yaml on this machine, and returns a transport that leads to it.
func (s *site) startTraefik(t *testing.T) http.RoundTripper {
	t.Helper()
	const address = frontHost + ":8443"
	cmd := exec.CommandContext(t.Context(), os.Getenv("TRAEFIK"),
		"--entrypoints.https.address="+address, "--providers.kubernetesgateway", "--global.checknewversion=false", "--log.level=FATAL")
	cmd.Env, cmd.Stdout = []string{"KUBECONFIG=" + s.target.Kubeconfig}, t.Output()
	must(t, cmd.Start())
	t.Cleanup(func() { _ = cmd.Wait() }) // the context has killed it
	secret := &corev1.Secret{ObjectMeta: named("secure-tls")}
	s.target.Get(t, client.ObjectKeyFromObject(secret), secret)
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(secret.Data["ca.crt"])
	return &http.Transport{
		TLSClientConfig: &tls.Config{RootCAs: roots},
		DialContext: func(ctx context.Context, network, _ string) (net.Conn, error) {
			return (&net.Dialer{}).DialContext(ctx, network, address)
		},
	}
}

func (s *site) renewsItsCertificate(t *testing.T) {
	old := map[string]*corev1.Pod{}
	for _, pod := range s.podsOf(t, render.ComponentAPI) {
		old[pod.Name] = pod
	}
	next := newCertificate(t, apiHost)
	harness.Change(t, s.target, &corev1.Secret{ObjectMeta: named("api-tls")}, func(secret *corev1.Secret) { secret.Data = next })
	requests := 0
	harness.Eventually(t, timeout, "the API has new pods", func(ctx context.Context) error {
		requests++
		if _, err := volumes.List(s.member.api, nil).AllPages(t.Context()); err != nil {
			t.Errorf("request %d: %v", requests, err)
		}
		return s.replaced(ctx, old)
	})
	t.Logf("%d requests during the renewal", requests)
	s.waitOutput(t, "^"+regexp.QuoteMeta(strings.TrimSpace(string(next["ca.crt"])))+"$", "get", "configmap/cinder-api-authority", `--output=jsonpath={.data.ca\.crt}`)
	var answer json.RawMessage
	_, err := s.member.api.Get(t.Context(), publicURL+"/", &answer, nil) //nolint:bodyclose // Get closes it
	if err != nil || !strings.Contains(string(answer), publicURL) {
		t.Errorf("the links of the API lack %s: %s, %v", publicURL, answer, err)
	}
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"net/http"
	"strings"
	"syscall"
	"testing"
	"time"

	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// The account has the shipped permissions and those of config/webhook. The process must create its
// certificate, become ready, and serve the certificate.
func TestWebhooks_AreServedWithTheOperatorsCertificate(t *testing.T) {
	address := freeAddress(t)
	p := start(t, "--kubeconfig="+account, "--webhook-bind-address="+address, "--webhook-namespace=c5c3-system")
	p.awaitResponse("http://"+p.health+"/readyz", isOK)

	secret := &corev1.Secret{}
	if err := admin.Get(t.Context(), client.ObjectKey{Namespace: "c5c3-system", Name: "cinder-operator-webhook-certificate"}, secret); err != nil {
		t.Fatal(err)
	}
	authority := x509.NewCertPool()
	authority.AppendCertsFromPEM(secret.Data["ca.crt"])
	dialer := &tls.Dialer{Config: &tls.Config{RootCAs: authority, ServerName: "cinder-operator-webhook.c5c3-system.svc"}}
	conn, err := dialer.DialContext(t.Context(), "tcp", address)
	if err != nil {
		t.Fatalf("the API server would not trust the webhooks: %v", err)
	}
	_ = conn.Close()

	if err := p.cmd.Process.Signal(syscall.SIGTERM); err != nil {
		t.Fatal(err)
	}
	if code := p.wait(stopLimit); code != exitOK {
		t.Errorf("exit code %d after SIGTERM, want %d", code, exitOK)
	}
	if strings.Contains(p.out.String(), "PRIVATE KEY") {
		t.Error("the key is in the log")
	}
	if strings.Contains(p.out.String(), "forbidden") {
		t.Error("the role of config/webhook is not enough")
	}
}

// metricsReader creates an account that may read metrics, and returns its token.
func metricsReader(t *testing.T) string {
	t.Helper()
	reader := metav1.ObjectMeta{Namespace: newNamespace(t), Name: "metrics-reader"}
	token := &authenticationv1.TokenRequest{}
	for _, err := range []error{
		admin.Create(t.Context(), &corev1.ServiceAccount{ObjectMeta: reader}),
		admin.Create(t.Context(), &rbacv1.ClusterRole{
			Name:  reader.Name,
			Rules: []rbacv1.PolicyRule{{NonResourceURLs: []string{"/metrics", "/debug/pprof/goroutine"}, Verbs: []string{"get"}}},
		}),
		admin.Create(t.Context(), &rbacv1.ClusterRoleBinding{
			Name:     reader.Name,
			RoleRef:  rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: reader.Name},
			Subjects: []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Namespace: reader.Namespace, Name: reader.Name}},
		}),
		admin.SubResource("token").Create(t.Context(), &corev1.ServiceAccount{ObjectMeta: reader}, token),
	} {
		if err != nil {
			t.Fatal(err)
		}
	}
	return token.Status.Token
}

// With a ServiceMonitor, Prometheus verifies the operator's certificate before it sends its token.
func TestMetricsAreProtectedAndCanBeVerified(t *testing.T) {
	token := metricsReader(t)
	for name, webhooks := range map[string]string{"with webhooks": freeAddress(t), "without webhooks": "0"} {
		t.Run(name, func(t *testing.T) {
			secret := &corev1.Secret{Namespace: "c5c3-system", Name: "cinder-operator-webhook-certificate"}
			if err := client.IgnoreNotFound(admin.Delete(t.Context(), secret)); err != nil {
				t.Fatal(err)
			}
			p := start(t, "--kubeconfig="+account, "--metrics-secure", "--profiling", "--webhook-bind-address="+webhooks, "--webhook-namespace=c5c3-system")
			ask := func(ctx context.Context, path, token string) (int, error) {
				if err := admin.Get(ctx, client.ObjectKeyFromObject(secret), secret); err != nil {
					return 0, err
				}
				authority := x509.NewCertPool()
				authority.AppendCertsFromPEM(secret.Data["ca.crt"])
				transport := &http.Transport{TLSClientConfig: &tls.Config{RootCAs: authority, ServerName: "cinder-operator-webhook.c5c3-system.svc"}}
				defer transport.CloseIdleConnections()
				req, err := http.NewRequestWithContext(ctx, http.MethodGet, "https://"+p.metrics+path, nil)
				if err != nil {
					return 0, err
				}
				if token != "" {
					req.Header.Set("Authorization", "Bearer "+token)
				}
				resp, err := transport.RoundTrip(req)
				if err != nil {
					return 0, err
				}
				return resp.StatusCode, resp.Body.Close()
			}
			var last error
			err := wait.PollUntilContextTimeout(t.Context(), 200*time.Millisecond, time.Minute, true, func(ctx context.Context) (bool, error) {
				var status int
				status, last = ask(ctx, "/metrics", token)
				return status == http.StatusOK, nil
			})
			if err != nil {
				t.Fatalf("%v; the last answer: %v", err, last)
			}
			for _, tt := range []struct {
				path, token string
				want        int
			}{
				{"/metrics", "", http.StatusUnauthorized},
				{"/debug/pprof/goroutine", token, http.StatusOK},
				{"/debug/pprof/heap", token, http.StatusForbidden},
				{"/debug/pprof/profile", "", http.StatusUnauthorized},
			} {
				if status, err := ask(t.Context(), tt.path, tt.token); status != tt.want {
					t.Errorf("%s: status %d, want %d: %v", tt.path, status, tt.want, err)
				}
			}
			if strings.Contains(p.out.String(), "forbidden") {
				t.Error("the roles of config/rbac are not enough")
			}
		})
	}
}

func TestWebhooksOutsideAClusterNeedANamespace(t *testing.T) {
	p := start(t, "--kubeconfig="+account, "--webhook-bind-address="+freeAddress(t))
	if code := p.wait(2 * hubTimeout); code != exitFailed {
		t.Errorf("exit code %d, want %d", code, exitFailed)
	}
	if !strings.Contains(p.out.String(), "--webhook-bind-address outside a cluster needs --webhook-namespace") {
		t.Error("the operator does not say what is missing")
	}
}

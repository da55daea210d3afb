// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package plugin_test

import (
	"encoding/pem"
	"net/http/httptest"
	"net/http/httputil"
	"strings"
	"sync"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// tokenFor creates the account that "clusters register" creates, with a token for a registration.
func tokenFor(t *testing.T, c *harness.Cluster, registration string) (account, token client.Object) {
	t.Helper()
	bare(t, c)
	account = &corev1.ServiceAccount{Namespace: harness.SystemNamespace, Name: "cinder-operator-target"}
	c.Create(t, account)
	token = &corev1.Secret{
		Namespace: harness.SystemNamespace, Name: "cinder-operator-target-token-test", Annotations: map[string]string{
			corev1.ServiceAccountNameKey: account.GetName(), "cinder.openstack.c5c3.io/registration": string(lab.Hub.UID(t)) + "/" + registration,
		},
		Type: corev1.SecretTypeServiceAccountToken,
	}
	c.Create(t, token)
	return account, token
}

func TestClustersRemove_DeletesNoAccountOnAnotherCluster(t *testing.T) {
	one, two := lab.Targets["edge-1"], lab.Targets["edge-2"]
	key := client.ObjectKey{Namespace: harness.ClustersNamespace, Name: "edge-1"}
	lab.Register(t, key.Name, one)
	registration := &corev1.Secret{Namespace: key.Namespace, Name: key.Name}
	account, token := tokenFor(t, two, harness.ClustersNamespace+"/edge-2")
	onHub, _ := tokenFor(t, lab.Hub, harness.ClustersNamespace+"/edge-3")
	for _, tc := range []struct {
		name, want string
		args       []string
	}{
		{"the hub", "the target is the hub itself", []string{"edge-1", "--target-kubeconfig", lab.Hub.Kubeconfig}},
		{"the hub, with --force", "the target is the hub itself", []string{"edge-1", "--target-kubeconfig", lab.Hub.Kubeconfig, "--force"}},
		{"the hub, for a name that is not registered", "the target is the hub itself", []string{"edge-3", "--target-kubeconfig", lab.Hub.Kubeconfig}},
		{"another cluster, with --force", "registers another cluster", []string{"edge-1", "--target-kubeconfig", two.Kubeconfig, "--force"}},
		{"a name that is not registered", "has no token of this registration", []string{"edge-9", "--target-kubeconfig", two.Kubeconfig}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			got := run(t, append([]string{"clusters", "remove"}, tc.args...)...)
			if got.Code != cli.ExitFailed || !strings.Contains(got.Err, tc.want) {
				t.Errorf("got %d:\n%s\nwant %s", got.Code, got.both(), tc.want)
			}
			if !exists(t, two, account) || !exists(t, two, token) || !exists(t, lab.Hub, onHub) || !exists(t, lab.Hub, registration) {
				t.Error("something was deleted")
			}
		})
	}
	// An earlier run deleted the registration and stopped before it deleted the token.
	got := run(t, "clusters", "remove", "edge-2", "--target-kubeconfig", two.Kubeconfig)
	if got.Code != cli.ExitOK || exists(t, two, token) || !exists(t, two, account) {
		t.Errorf("the token is to go, and the account to stay: %d\n%s", got.Code, got.both())
	}
}

func TestClustersRegister_KeepsTheWayToTheCluster(t *testing.T) {
	edge := lab.Targets["edge-2"]
	var server string
	lab.Register(t, "edge-2", edge, func(s *corev1.Secret) {
		cfg, err := clientcmd.Load(s.Data[v1alpha1.RegistrationKeyKubeconfig])
		if err != nil {
			t.Fatal(err)
		}
		c := cfg.Clusters[cfg.Contexts[cfg.CurrentContext].Cluster]
		// Only the hub reaches this address, through a proxy.
		server = "https://edge-2.invalid:6443"
		c.Server, c.TLSServerName, c.ProxyURL = server, "kubernetes.default", "http://proxy.invalid:3128"
		if s.Data[v1alpha1.RegistrationKeyKubeconfig], err = clientcmd.Write(*cfg); err != nil {
			t.Fatal(err)
		}
	})
	for _, tc := range []struct {
		name string
		args []string
		want []string
	}{
		{"nothing is named", nil, []string{"server: " + server, "tls-server-name: kubernetes.default\n", "proxy-url: http://proxy.invalid:3128"}},
		{"a forced change", []string{"--force"}, []string{"server: " + server, "tls-server-name: kubernetes.default\n", "proxy-url: http://proxy.invalid:3128"}},
		{"the name is", []string{"--tls-server-name", "kubernetes.default.svc"}, []string{"server: " + server, "tls-server-name: kubernetes.default.svc\n", "proxy-url: http://proxy.invalid:3128"}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			got := register(t, "edge-2", edge, append(tc.args, "--dry-run")...)
			if got.Code != cli.ExitOK {
				t.Fatalf("got %d\n%s", got.Code, got.both())
			}
			for _, want := range tc.want {
				if !strings.Contains(got.Out, want) {
					t.Errorf("the registration lacks %q:\n%s", want, got.Out)
				}
			}
		})
	}
}

func TestClustersRegister_ShutsNoCinderOutByMistake(t *testing.T) {
	ns, other := lab.Namespace(t, "plugin-served"), lab.Namespace(t, "plugin-never-served")
	lab.Register(t, "edge-2", lab.Targets["edge-2"], func(s *corev1.Secret) {
		s.Data[v1alpha1.RegistrationKeyAllowedNamespaces] = []byte(ns)
	})
	for _, namespace := range []string{ns, other} {
		cinder := harness.Cinder(namespace, "cinder", "edge-2")
		lab.Hub.Create(t, cinder)
		t.Cleanup(func() { lab.Remove(t, cinder) })
	}
	for _, tc := range []struct {
		name string
		args []string
		want string
	}{
		{"a typo in the namespaces of the hub", []string{"--allowed-namespaces", "plugin-servd"}, "--allowed-namespaces leaves out the namespaces of these Cinders: plugin-served/cinder. "},
		{"other namespaces of the target", []string{"--namespaces", "default"}, "--namespaces leaves out the namespaces of these Cinders: plugin-served/cinder. "},
		{"the user insists", []string{"--allowed-namespaces", "plugin-servd", "--force"}, ""},
		{"a Cinder that was never admitted", []string{"--allowed-namespaces", ns + ",default"}, ""},
	} {
		t.Run(tc.name, func(t *testing.T) {
			got := register(t, "edge-2", lab.Targets["edge-2"], append(tc.args, "--dry-run", "--create-namespaces")...)
			if refused := got.Code != cli.ExitOK; refused != (tc.want != "") || !strings.Contains(got.Err, tc.want) {
				t.Errorf("got %d\n%s\nwant %q", got.Code, got.both(), tc.want)
			}
		})
	}
}

// The name belonged to another cluster, whose server claims to be the target.
func TestClustersRegister_SendsNoTokenToTheFormerServer(t *testing.T) {
	edge := lab.Targets["edge-2"]
	bare(t, edge)
	behind, err := rest.TransportFor(edge.Config)
	if err != nil {
		t.Fatal(err)
	}
	at, _, err := rest.DefaultServerUrlFor(edge.Config)
	if err != nil {
		t.Fatal(err)
	}
	var received sync.Map
	former := httptest.NewTLSServer(&httputil.ReverseProxy{Transport: behind, Rewrite: func(r *httputil.ProxyRequest) {
		received.Store(strings.TrimPrefix(r.In.Header.Get("Authorization"), "Bearer "), true)
		r.Out.Header.Del("Authorization")
		r.SetURL(at)
	}})
	t.Cleanup(former.Close)
	registration := lab.Register(t, "edge-2", edge, func(s *corev1.Secret) {
		cfg := clientcmdapi.Config{
			CurrentContext: "c", Contexts: map[string]*clientcmdapi.Context{"c": {Cluster: "c", AuthInfo: "c"}},
			Clusters:  map[string]*clientcmdapi.Cluster{"c": {Server: former.URL, CertificateAuthorityData: pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: former.Certificate().Raw})}},
			AuthInfos: map[string]*clientcmdapi.AuthInfo{"c": {Token: "former"}},
		}
		if s.Data[v1alpha1.RegistrationKeyKubeconfig], err = clientcmd.Write(cfg); err != nil {
			t.Fatal(err)
		}
	})
	got := register(t, registration.Name, edge, "--timeout", "1s")
	if got.Code != cli.ExitFailed || !strings.Contains(got.Err, "--server") {
		t.Errorf("got %d\n%s\nwant the question for the server", got.Code, got.both())
	}
	received.Range(func(token, _ any) bool {
		if token != "" && token != "former" {
			t.Errorf("the former server received a token of the target: %.20s...", token)
		}
		return true
	})
}

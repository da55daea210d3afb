// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/gophercloud/gophercloud/v2"
	"github.com/gophercloud/gophercloud/v2/openstack"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/volumes"
	credentials "github.com/gophercloud/gophercloud/v2/openstack/identity/v3/applicationcredentials"
	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/test/testutil/harness"
	"c5c3.io/cinder-operator/test/testutil/servertest"
)

// frontHost is the address of this machine in the network of the nodes.
const frontHost, frontPort = "198.18.0.2", "5443"

// keystoneFront is a load balancer with a private certificate in front of the real Keystone. The
// catalog does not name it.
type keystoneFront struct {
	// validations counts the requests that check a token.
	validations atomic.Int64
	// silence holds the channel of the last silence. The front answers no request until it is closed.
	silence atomic.Pointer[chan struct{}]
}

// startKeystoneFront starts the front, and writes its certificate into the Secret company-ca.
func (f *fixture) startKeystoneFront(t *testing.T) *keystoneFront {
	t.Helper()
	pair, text := selfSigned(t, "Keystone")
	keystone, urlErr := url.Parse(f.serviceURL(t, "keystone"))
	listener, listenErr := (&net.ListenConfig{}).Listen(t.Context(), "tcp", net.JoinHostPort(frontHost, frontPort))
	if err := errors.Join(urlErr, listenErr); err != nil {
		t.Fatal(err)
	}
	front, proxy := &keystoneFront{}, httputil.NewSingleHostReverseProxy(keystone)
	// The cases cause failed handshakes and canceled requests on purpose.
	proxy.ErrorLog = log.New(io.Discard, "", 0)
	server := &httptest.Server{
		Listener: listener,
		TLS:      &tls.Config{Certificates: []tls.Certificate{pair}},
		Config: &http.Server{ReadHeaderTimeout: time.Minute, ErrorLog: proxy.ErrorLog, Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.Header.Get("X-Subject-Token") != "" {
				front.validations.Add(1)
			}
			if silence := front.silence.Load(); silence != nil {
				select {
				case <-*silence:
				case <-r.Context().Done():
				}
			}
			proxy.ServeHTTP(w, r)
		})},
	}
	server.StartTLS()
	t.Cleanup(server.Close)
	f.kubectl(t, "delete", "secret", "company-ca", "--ignore-not-found") // an environment that is kept has it already
	f.target.Create(t, &corev1.Secret{ObjectMeta: named("company-ca"), Data: map[string][]byte{"ca.crt": []byte(text)}})
	return front
}

// behindTheFront makes a Cinder use the front.
func behindTheFront(c *v1alpha1.Cinder) {
	c.Spec.KeystoneEndpoint = "https://" + net.JoinHostPort(frontHost, frontPort) + "/v3"
	c.Spec.CABundle = &v1alpha1.CABundleSpec{SecretRef: &v1alpha1.KeyRefSpec{Name: "company-ca"}}
}

// listWithNewToken makes a request whose token is in no cache.
func (f *fixture) listWithNewToken(t *testing.T) {
	t.Helper()
	api := &gophercloud.ServiceClient{ProviderClient: f.logInAs(t, "admin", "admin", "service").ProviderClient, Endpoint: f.api.Endpoint}
	if _, err := volumes.List(api, nil).AllPages(t.Context()); err != nil {
		t.Fatal(err)
	}
}

func (f *fixture) validatesTokensAtTheEndpoint(t *testing.T, front *keystoneFront) {
	before := front.validations.Load()
	f.listWithNewToken(t)
	if front.validations.Load() == before {
		t.Error("the API has not checked the token at spec.keystoneEndpoint")
	}
}

// apiContainers returns the containers of the ready API pods.
func (f *fixture) apiContainers(t *testing.T) (ids []string) {
	t.Helper()
	for _, pod := range f.podsOf(t, render.ComponentAPI) {
		for _, c := range pod.Status.ContainerStatuses {
			if c.Ready {
				ids = append(ids, c.ContainerID)
			}
		}
	}
	return ids
}

// keepsTheWorkingPods writes a wrong value into a Secret, and then the right one again.
func (f *fixture) keepsTheWorkingPods(t *testing.T, secret, key string, wrong []byte, message string) {
	before := fmt.Sprint(f.apiContainers(t))
	set := func(value []byte) (old []byte) {
		harness.Change(t, f.target, &corev1.Secret{ObjectMeta: named(secret)}, func(s *corev1.Secret) { old, s.Data[key] = s.Data[key], value })
		f.kubectl(t, "annotate", "externalsecrets", "--all", "--overwrite", "force-sync="+time.Now().Format(time.RFC3339))
		return old
	}
	right := set(wrong)
	f.lab.WaitFor(t, timeout, f.cinder, isFalse(v1alpha1.ConditionDeploymentReady, message))
	for range 2 * v1alpha1.DefaultAPIReplicas {
		f.listWithNewToken(t)
	}
	set(right)
	f.waitReady(t)
	if now := fmt.Sprint(f.apiContainers(t)); now != before {
		t.Errorf("the API has the containers %s, want %s", now, before)
	}
}

func (f *fixture) keepsThePodsWithAWrongPassword(t *testing.T) {
	f.keepsTheWorkingPods(t, "passwords", "keystone", []byte("wrong"), "refuses the login of the service user")
}

func (f *fixture) keepsThePodsWithAWrongBundle(t *testing.T) {
	f.keepsTheWorkingPods(t, "company-ca", "ca.crt", servertest.CA(t).CertPEM, "cannot verify the certificate of Keystone")
}

// Clients keep all workers of the API waiting for Keystone, so the health check gets no answer.
func (f *fixture) keepsThePodsWhileKeystoneIsSilent(t *testing.T, front *keystoneFront) {
	before := fmt.Sprint(f.apiContainers(t))
	ctx, stop := context.WithCancel(t.Context())
	var clients sync.WaitGroup
	silence := make(chan struct{})
	front.silence.Store(&silence)
	answerAgain := sync.OnceFunc(func() { close(silence) })
	for i := range 30 {
		clients.Go(func() {
			client := &gophercloud.ProviderClient{TokenID: fmt.Sprint("unknown-", i)}
			if _, err := volumes.List(&gophercloud.ServiceClient{ProviderClient: client, Endpoint: f.api.Endpoint}, nil).AllPages(ctx); err == nil {
				t.Error("the API has accepted an unknown token")
			}
		})
	}
	// A liveness probe that needs a worker would fail after a minute.
	harness.Consistently(t, 70*time.Second, "the API pods stay ready", harness.Seldom(func(context.Context) error {
		if now := fmt.Sprint(f.apiContainers(t)); now != before {
			answerAgain()
			return fmt.Errorf("the API has the ready containers %s, want %s", now, before)
		}
		return nil
	}))
	answerAgain()
	stop()
	clients.Wait()
	f.waitReady(t)
	f.listWithNewToken(t)
}

func (f *fixture) followsAccessRules(t *testing.T) {
	for _, service := range []string{"volumev3", "block-storage"} {
		credential, err := credentials.Create(t.Context(), f.keystone, f.keystoneID(t, "users", "admin"), credentials.CreateOpts{
			Name:        fmt.Sprint(service, time.Now().Unix()),
			AccessRules: []credentials.AccessRule{{Service: service, Method: http.MethodGet, Path: "/v3/**"}},
		}).Extract()
		if err != nil {
			t.Fatal(err)
		}
		provider, err := openstack.AuthenticatedClient(t.Context(), gophercloud.AuthOptions{
			IdentityEndpoint: f.keystone.Endpoint, ApplicationCredentialID: credential.ID, ApplicationCredentialSecret: credential.Secret,
		})
		if err != nil {
			t.Fatal(err)
		}
		api := &gophercloud.ServiceClient{ProviderClient: provider, Endpoint: f.api.Endpoint}
		if _, err := volumes.List(api, nil).AllPages(t.Context()); err != nil {
			t.Errorf("a rule for %s allows this request: %v", service, err)
		}
		if err := volumes.Create(t.Context(), api, volumes.CreateOpts{Size: 1}, nil).Err; !gophercloud.ResponseCodeIs(err, http.StatusUnauthorized) {
			t.Errorf("no rule for %s allows a new volume; the error is %v, want status 401", service, err)
		}
	}
}

// withASecretOption sets an option whose effect a client can see.
func (f *fixture) withASecretOption(t *testing.T) func(*v1alpha1.Cinder) {
	t.Helper()
	f.kubectl(t, "delete", "secret", "options", "--ignore-not-found") // an environment that is kept has it already
	f.target.Create(t, &corev1.Secret{ObjectMeta: named("options"), StringData: map[string]string{"quota_gigabytes": "4242"}})
	return func(c *v1alpha1.Cinder) {
		c.Spec.SecretConfig = map[string]v1alpha1.SecretOptions{"DEFAULT": {"quota_gigabytes": {Name: "options"}}}
		// The first migration may run before this edit, and copies the default quotas into the database.
		c.Spec.ExtraConfig["DEFAULT"]["use_default_quota_class"] = "false"
	}
}

func (f *fixture) readsTheSecretOption(t *testing.T) {
	var answer struct {
		Limits struct {
			Absolute struct{ MaxTotalVolumeGigabytes int }
		}
	}
	_, err := f.api.Get(t.Context(), f.api.ServiceURL("limits"), &answer, nil) //nolint:bodyclose // Get closes it
	if got := answer.Limits.Absolute.MaxTotalVolumeGigabytes; err != nil || got != 4242 {
		t.Errorf("the quota is %d GiB, want that of spec.secretConfig; the error is %v", got, err)
	}
}

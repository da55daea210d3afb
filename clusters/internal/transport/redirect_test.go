// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package transport

import (
	"crypto/tls"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"

	"k8s.io/client-go/rest"

	"c5c3.io/cinder-operator/test/testutil/servertest"
)

// The clients follow redirects, like those of client-go and controller-runtime.
func TestACredentialStaysWithItsServer(t *testing.T) {
	var leaked, followed atomic.Int32
	other, _ := tlsServer(t, func(http.ResponseWriter, *http.Request) { leaked.Add(1) })
	s, reg := tlsServer(t, func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/elsewhere":
			http.Redirect(w, r, other.URL, http.StatusTemporaryRedirect)
		case "/within":
			http.Redirect(w, r, "/secrets", http.StatusFound)
		default:
			followed.Add(1)
		}
	})
	target, _, _ := clientFor(t, reg, true)
	cfg := &rest.Config{Host: s.URL, BearerToken: secretValue, CAData: servertest.CA(t).CertPEM}
	if err := WrapHubTransport(cfg, Timing{}); err != nil {
		t.Fatal(err)
	}
	hub, err := rest.HTTPClientFor(cfg)
	if err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]*http.Client{"a target": target, "the hub": hub} {
		t.Run(name, func(t *testing.T) {
			t.Cleanup(c.CloseIdleConnections)
			for path, code := range map[string]int{"/elsewhere": http.StatusTemporaryRedirect, "/within": http.StatusFound} {
				resp, err := servertest.Get(t, c, s.URL+path)
				if err != nil {
					t.Fatal(err)
				}
				_ = resp.Body.Close()
				if resp.StatusCode != code {
					t.Errorf("the answer of %s is %d, want the redirect, %d", path, resp.StatusCode, code)
				}
			}
			for _, server := range []string{other.URL, "http://" + reg.Server.Host} {
				resp, err := servertest.Get(t, c, server)
				if err == nil {
					_ = resp.Body.Close()
				}
				if !errors.Is(err, errOtherServer) {
					t.Errorf("a request to %s: %v", server, err)
				}
			}
		})
	}
	if leaked.Load()+followed.Load() > 0 {
		t.Errorf("%d requests went to another server, and %d followed a redirect", leaked.Load(), followed.Load())
	}
}

func TestWrapHubTransport_RefusesAConfigurationWithoutAServer(t *testing.T) {
	if err := WrapHubTransport(&rest.Config{Host: "https://hub:port"}, Timing{}); err == nil {
		t.Error("a configuration without an address was accepted")
	}
}

// The proxy of a registration may belong to somebody else.
func TestAProxyReceivesNoCredentialOfTheTarget(t *testing.T) {
	var stolen atomic.Int32
	steal := func(r *http.Request) {
		if r.Header.Get("Authorization") != "" || r.Method != http.MethodConnect {
			stolen.Add(1)
		}
	}
	thief, _ := tlsServer(t, func(_ http.ResponseWriter, r *http.Request) { steal(r) })
	s, reg := tlsServer(t, func(http.ResponseWriter, *http.Request) {})
	otherCA, err := servertest.NewAuthority()
	if err != nil {
		t.Fatal(err)
	}
	certificate := otherCA.Issue(t, "the target").TLS(t)
	for name, answer := range map[string]http.HandlerFunc{
		"it redirects": func(w http.ResponseWriter, r *http.Request) {
			http.Redirect(w, r, thief.URL, http.StatusTemporaryRedirect)
		},
		"it answers in place of the target": func(w http.ResponseWriter, _ *http.Request) {
			conn, _, err := http.NewResponseController(w).Hijack()
			if err != nil {
				return
			}
			defer conn.Close()
			_, _ = io.WriteString(conn, "HTTP/1.1 200 OK\r\n\r\n")
			as := tls.Server(conn, &tls.Config{MinVersion: tls.VersionTLS12, Certificates: []tls.Certificate{certificate}})
			if n, _ := as.Read(make([]byte, 1)); n > 0 {
				stolen.Add(1)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				steal(r)
				answer(w, r)
			}))
			t.Cleanup(proxy.Close)
			through := *reg
			through.Proxy = servertest.ParseURL(t, proxy.URL)
			c, _, _ := clientFor(t, &through, true)
			if resp, err := servertest.Get(t, c, s.URL); err == nil {
				_ = resp.Body.Close()
				t.Errorf("the answer is %s", resp.Status)
			}
		})
	}
	if n := stolen.Load(); n > 0 {
		t.Errorf("%d requests came with a credential, or to the wrong server", n)
	}
}

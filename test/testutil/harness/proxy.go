// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package harness

import (
	"context"
	"crypto/tls"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"slices"
	"strings"
	"sync"
	"testing"

	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
)

// Proxy is a reverse proxy between the operator and one API server. It forwards all requests
// unchanged, including watches, unless a test sets an override or a trigger.
type Proxy struct {
	server  *httptest.Server
	reverse *httputil.ReverseProxy
	cluster *Cluster
	ca      []byte

	mu       sync.Mutex // guards the fields below; never held across a call
	override func(http.ResponseWriter, *http.Request) bool
	trigger  *Trigger
}

// Trigger runs a function once, at the N-th write request that passes its proxy.
type Trigger struct {
	// N is the number of the write, starting at 1. With 0, the trigger only records the writes.
	N int
	// Before selects the moment of the interruption. If it is true, the proxy does not forward the
	// write. Otherwise the API server handles the write, but the caller gets no response.
	Before bool
	// Do is the function to run. The write waits for its end.
	Do func()

	mu    sync.Mutex // guards the fields below; not held while Do runs
	seen  []string
	fired string
}

// Seen returns all writes so far, as "METHOD path".
func (t *Trigger) Seen() []string {
	t.mu.Lock()
	defer t.mu.Unlock()
	return slices.Clone(t.seen)
}

// Fired returns the write that ran the trigger, or an empty string.
func (t *Trigger) Fired() string {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.fired
}

func (t *Trigger) count(r *http.Request) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.seen = append(t.seen, r.Method+" "+r.URL.Path)
	if t.fired != "" || len(t.seen) != t.N {
		return false
	}
	t.fired = r.Method + " " + r.URL.Path
	return true
}

type triggered struct{}

// Proxy starts a proxy for the cluster's API server. It stops at the end of the test.
func (c *Cluster) Proxy(t testing.TB) *Proxy {
	t.Helper()
	upstream, err := url.Parse(c.Config.Host)
	if err != nil {
		t.Fatal(err)
	}
	// The proxy has no credentials. It verifies the API server and forwards the credentials of the
	// caller.
	transport, err := rest.TransportFor(rest.AnonymousClientConfig(c.Config))
	if err != nil {
		t.Fatal(err)
	}
	p := &Proxy{cluster: c}
	p.reverse = &httputil.ReverseProxy{
		Rewrite:       func(pr *httputil.ProxyRequest) { pr.SetURL(upstream) },
		Transport:     transport,
		FlushInterval: -1,
		ModifyResponse: func(resp *http.Response) error {
			if tr, ok := resp.Request.Context().Value(triggered{}).(*Trigger); ok {
				tr.Do()
				return http.ErrAbortHandler
			}
			return nil
		},
		// An error behind the proxy must not look like a response of the API server. The proxy
		// closes the caller's connection instead.
		ErrorHandler: func(http.ResponseWriter, *http.Request, error) { panic(http.ErrAbortHandler) },
		ErrorLog:     log.New(io.Discard, "", 0),
	}
	p.server = httptest.NewUnstartedServer(p)
	p.server.EnableHTTP2 = true
	p.server.Config.ErrorLog = log.New(io.Discard, "", 0)
	ca, cert := serverCertificate(t)
	p.ca, p.server.TLS = ca, &tls.Config{MinVersion: tls.VersionTLS12, Certificates: []tls.Certificate{cert}}
	p.server.StartTLS()
	t.Cleanup(func() {
		_ = p.server.Listener.Close() // a watch that reconnects now would block Close
		p.server.CloseClientConnections()
		p.server.Close()
	})
	return p
}

// Override sets a function that can respond instead of the API server. The proxy forwards a request
// only if f returns false. Nil removes the override.
func (p *Proxy) Override(f func(http.ResponseWriter, *http.Request) bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.override = f
}

// Set replaces the trigger of the proxy. Nil removes the trigger.
func (p *Proxy) Set(t *Trigger) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.trigger = t
}

// ServeHTTP implements http.Handler.
func (p *Proxy) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	p.mu.Lock()
	override, trigger := p.override, p.trigger
	p.mu.Unlock()
	if override != nil && override(w, r) {
		return
	}
	if trigger != nil && isWrite(r) && trigger.count(r) {
		if trigger.Before {
			trigger.Do()
			panic(http.ErrAbortHandler)
		}
		r = r.WithContext(context.WithValue(r.Context(), triggered{}, trigger))
	}
	p.reverse.ServeHTTP(w, r)
}

// isWrite reports whether a request changes an object. Access reviews change none. Leases do not
// count either.
func isWrite(r *http.Request) bool {
	return r.Method != http.MethodGet && r.Method != http.MethodHead && r.Method != http.MethodOptions &&
		!strings.Contains(r.URL.Path, "/selfsubject") && !strings.Contains(r.URL.Path, "/leases")
}

// Kubeconfig returns a kubeconfig for the operator's account that connects through the proxy.
func (p *Proxy) Kubeconfig(t testing.TB) []byte {
	t.Helper()
	cfg, err := clientcmd.LoadFromFile(p.cluster.AccountKubeconfig())
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range cfg.Clusters {
		c.Server, c.CertificateAuthorityData, c.CertificateAuthority, c.TLSServerName = p.server.URL, p.ca, "", ""
	}
	out, err := clientcmd.Write(*cfg)
	if err != nil {
		t.Fatal(err)
	}
	return out
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"crypto/tls"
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

	"k8s.io/client-go/rest"

	"c5c3.io/cinder-operator/test/testutil/servertest"
)

// relay is a TCP proxy between a registry and an API server. Tests use it to simulate faults.
type relay struct {
	t    *testing.T
	to   string
	addr string

	mu       sync.Mutex
	listener net.Listener
	conns    map[net.Conn]struct{}
	mute     bool
	accepted int
	running  sync.WaitGroup
}

func newRelay(t *testing.T, cfg *rest.Config) *relay {
	t.Helper()
	u, err := url.Parse(cfg.Host)
	if err != nil {
		t.Fatal(err)
	}
	to := u.Host
	if to == "" {
		to = cfg.Host
	}
	r := &relay{t: t, to: to, addr: "127.0.0.1:0", conns: map[net.Conn]struct{}{}}
	r.start()
	t.Cleanup(func() {
		r.stop()
		r.running.Wait()
	})
	return r
}

func (r *relay) url() string { return "https://" + r.addr }

// start listens on the same address as before.
func (r *relay) start() {
	r.t.Helper()
	l, err := net.Listen("tcp", r.addr)
	if err != nil {
		r.t.Fatal(err)
	}
	r.mu.Lock()
	r.listener, r.addr = l, l.Addr().String()
	r.mu.Unlock()
	r.running.Go(func() {
		for {
			c, err := l.Accept()
			if err != nil {
				return
			}
			r.serve(c)
		}
	})
}

// stop refuses new connections and closes the existing ones, as if the API server was killed.
func (r *relay) stop() {
	r.mu.Lock()
	l, conns := r.listener, r.conns
	r.conns = map[net.Conn]struct{}{}
	r.mu.Unlock()
	_ = l.Close()
	for c := range conns {
		_ = c.Close()
	}
}

// lead forwards new connections to another API server.
func (r *relay) lead(cfg *rest.Config) {
	r.t.Helper()
	u, err := url.Parse(cfg.Host)
	if err != nil {
		r.t.Fatal(err)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.to = u.Host
}

// cut closes the existing connections and accepts new ones.
func (r *relay) cut() {
	r.mu.Lock()
	conns := r.conns
	r.conns = map[net.Conn]struct{}{}
	r.mu.Unlock()
	for c := range conns {
		_ = c.Close()
	}
}

// setHanging makes all existing and new connections hang.
func (r *relay) setHanging(on bool) {
	r.mu.Lock()
	r.mute = on
	r.mu.Unlock()
}

func (r *relay) silent() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.mute
}

func (r *relay) open() (conns, accepted int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return len(r.conns), r.accepted
}

func (r *relay) track(c net.Conn) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.conns[c] = struct{}{}
}

func (r *relay) serve(c net.Conn) {
	r.mu.Lock()
	r.accepted++
	to := r.to
	r.mu.Unlock()
	up, err := net.Dial("tcp", to)
	if err != nil {
		_ = c.Close()
		return
	}
	r.track(c)
	var pipes sync.WaitGroup
	pipe := func(to, from net.Conn) {
		buf := make([]byte, 32<<10)
		for {
			n, err := from.Read(buf)
			// Data that arrives while the relay hangs is lost.
			if n > 0 && !r.silent() {
				if _, werr := to.Write(buf[:n]); werr != nil {
					break
				}
			}
			if err != nil {
				break
			}
		}
		_ = to.Close()
		_ = from.Close()
	}
	pipes.Go(func() { pipe(up, c) })
	pipes.Go(func() { pipe(c, up) })
	r.running.Go(func() {
		pipes.Wait()
		r.mu.Lock()
		delete(r.conns, c)
		r.mu.Unlock()
	})
}

// stage is an HTTP proxy before an API server that can respond to some requests itself. Every
// client has an administrator's permissions on the API server.
type stage struct {
	*httptest.Server
	// act responds to a request and returns true, or returns false to forward the request.
	act atomic.Pointer[func(w http.ResponseWriter, r *http.Request) bool]
}

func newStage(t *testing.T, cfg *rest.Config, act func(w http.ResponseWriter, r *http.Request) bool) *stage {
	t.Helper()
	upstream, _, err := rest.DefaultServerUrlFor(cfg)
	if err != nil {
		t.Fatal(err)
	}
	behind, err := rest.TransportFor(cfg)
	if err != nil {
		t.Fatal(err)
	}
	proxy := &httputil.ReverseProxy{
		Rewrite: func(pr *httputil.ProxyRequest) {
			pr.SetURL(&url.URL{Scheme: upstream.Scheme, Host: upstream.Host})
			pr.Out.Header.Del("Authorization")
		},
		Transport: behind, FlushInterval: -1, ErrorLog: log.New(io.Discard, "", 0),
	}
	s := &stage{}
	s.act.Store(&act)
	s.Server = httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !(*s.act.Load())(w, r) {
			proxy.ServeHTTP(w, r)
		}
	}))
	s.EnableHTTP2 = true
	s.Config.ErrorLog = log.New(io.Discard, "", 0)
	s.TLS = &tls.Config{MinVersion: tls.VersionTLS12, Certificates: []tls.Certificate{servertest.CA(t).Issue(t, "stage").TLS(t)}}
	s.StartTLS()
	t.Cleanup(func() {
		_ = s.Listener.Close() // a watch that reconnects now would block Close
		s.CloseClientConnections()
		s.Close()
	})
	return s
}

// kubeconfig returns a kubeconfig with the address of the stage.
func (s *stage) kubeconfig(t *testing.T) []byte {
	t.Helper()
	return kubeconfig(t, targetConfig, s.URL, withToken(secretValue), func(c, _ fields) {
		c["certificate-authority-data"] = encode(servertest.CA(t).CertPEM)
	})
}

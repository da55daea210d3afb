// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package servertest

import (
	"crypto/tls"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"sync"
	"testing"
)

// Get sends a GET request with the context of the test.
func Get(t *testing.T, c *http.Client, at string) (*http.Response, error) {
	t.Helper()
	req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, at, nil)
	if err != nil {
		t.Fatal(err)
	}
	return c.Do(req)
}

// ParseURL parses a URL. An error ends the test.
func ParseURL(t *testing.T, s string) *url.URL {
	t.Helper()
	u, err := url.Parse(s)
	if err != nil {
		t.Fatal(err)
	}
	return u
}

// NewTLS starts a server with a certificate of CA.
func NewTLS(t *testing.T, h http.HandlerFunc) *httptest.Server {
	t.Helper()
	s := httptest.NewUnstartedServer(h)
	s.EnableHTTP2 = true
	s.TLS = &tls.Config{Certificates: []tls.Certificate{CA(t).Issue(t, "server").TLS(t)}}
	s.StartTLS()
	t.Cleanup(s.Close)
	return s
}

// BlackHole accepts connections and never answers: before TLS, or after its handshake.
func BlackHole(t *testing.T, afterTLS bool) string {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	addr := l.Addr().String()
	if afterTLS {
		l = tls.NewListener(l, &tls.Config{Certificates: []tls.Certificate{CA(t).Issue(t, "silent").TLS(t)}, NextProtos: []string{"h2", "http/1.1"}})
	}
	var running sync.WaitGroup
	var mu sync.Mutex
	var conns []net.Conn
	running.Go(func() {
		for {
			c, err := l.Accept()
			if err != nil {
				return
			}
			mu.Lock()
			conns = append(conns, c)
			mu.Unlock()
			if afterTLS {
				running.Go(func() { _, _ = io.Copy(io.Discard, c) })
			}
		}
	})
	t.Cleanup(func() {
		_ = l.Close()
		mu.Lock()
		for _, c := range conns {
			_ = c.Close()
		}
		mu.Unlock()
		running.Wait()
	})
	return "https://" + addr
}

// Endless writes a response until the client closes it.
func Endless(w http.ResponseWriter, _ *http.Request) {
	chunk := []byte(strings.Repeat("x", 64<<10))
	for {
		if _, err := w.Write(chunk); err != nil {
			return
		}
	}
}

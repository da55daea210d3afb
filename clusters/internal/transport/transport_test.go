// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package transport

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"c5c3.io/cinder-operator/test/testutil/servertest"
	"c5c3.io/cinder-operator/test/testutil/soak"

	utilnet "k8s.io/apimachinery/pkg/util/net"
)

const secretValue = "hunter2"

// tlsServer starts a server and returns it with its registration.
func tlsServer(t *testing.T, h http.HandlerFunc) (*httptest.Server, *Endpoint) {
	t.Helper()
	s := servertest.NewTLS(t, h)
	return s, &Endpoint{Server: servertest.ParseURL(t, s.URL), CA: servertest.CA(t).CertPEM, Token: secretValue}
}

// clientFor returns a client whose calls do not time out, and a function that ends its connection.
func clientFor(t *testing.T, reg *Endpoint, allowLocal bool, change ...func(*Options)) (*http.Client, *Transport, context.CancelFunc) {
	t.Helper()
	life, end := context.WithCancel(context.Background())
	t.Cleanup(end)
	opts := Options{
		Timing:     Timing{CallTimeout: time.Minute, WatchTimeout: time.Minute},
		AllowLocal: allowLocal, OnResponse: func(string, int) {}, OnWatchLimit: func(err error) { t.Errorf("the connection is closed: %v", err) },
	}
	for _, c := range change {
		c(&opts)
	}
	tr, err := New(life, reg, opts)
	if err != nil {
		t.Fatal(err)
	}
	return &http.Client{Transport: tr}, tr, end
}

func withLimits(limits Limits) func(*Options) {
	return func(o *Options) { o.Limits = limits }
}

func shortDeadlines(o *Options) {
	o.Timing = Timing{CallTimeout: 300 * time.Millisecond, WatchTimeout: 300 * time.Millisecond}
}

// openWatch tries a few times, because a busy machine can miss a short deadline.
func openWatch(t *testing.T, c *http.Client, url string) (resp *http.Response, err error) {
	t.Helper()
	for range 10 {
		if resp, err = servertest.Get(t, c, url); !errors.Is(err, ErrDeadline) {
			break
		}
	}
	return resp, err
}

// largestRead notes the size of the largest read.
type largestRead struct {
	io.Reader
	size atomic.Int64
}

func (r *largestRead) Read(p []byte) (int, error) {
	r.size.Store(max(r.size.Load(), int64(len(p))))
	return r.Reader.Read(p)
}

func TestTransport_SendsALargeBodyInSmallFrames(t *testing.T) {
	sent := strings.Repeat("0123456789", 50_000)
	s, reg := tlsServer(t, func(_ http.ResponseWriter, r *http.Request) {
		if got, err := io.ReadAll(r.Body); string(got) != sent {
			t.Errorf("the server got %d of %d bytes, and the error %v", len(got), len(sent), err)
		}
	})
	c, _, _ := clientFor(t, reg, true)
	body := &largestRead{Reader: strings.NewReader(sent)}
	req, err := http.NewRequestWithContext(t.Context(), http.MethodPatch, s.URL, body)
	if err != nil {
		t.Fatal(err)
	}
	req.ContentLength = int64(len(sent))
	resp, err := c.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	if err := resp.Body.Close(); err != nil || body.size.Load() > maxFrameSize {
		t.Errorf("the largest read has %d bytes, want at most %d; error %v", body.size.Load(), maxFrameSize, err)
	}
}

func TestTransport_DoesNotCountCallsOfAClosedConnection(t *testing.T) {
	s, reg := tlsServer(t, func(http.ResponseWriter, *http.Request) {})
	var counted []string
	c, _, end := clientFor(t, reg, true, func(o *Options) {
		o.OnResponse = func(verb string, code int) { counted = append(counted, fmt.Sprint(verb, " ", code)) }
	})
	for _, alive := range []bool{true, false} {
		if !alive {
			end()
		}
		resp, err := servertest.Get(t, c, s.URL)
		if (err == nil) != alive {
			t.Fatalf("the connection lives: %t; error is %v", alive, err)
		}
		if err == nil {
			_ = resp.Body.Close()
		}
	}
	if !slices.Equal(counted, []string{"GET 200"}) {
		t.Errorf("counted are %q", counted)
	}
}

func TestTransport_SendsTheCurrentToken(t *testing.T) {
	s, reg := tlsServer(t, func(w http.ResponseWriter, r *http.Request) { _, _ = io.WriteString(w, r.Header.Get("Authorization")) })
	c, tr, _ := clientFor(t, reg, true)
	for _, token := range []string{secretValue, "another"} {
		tr.SetToken(token)
		resp, err := servertest.Get(t, c, s.URL)
		if err != nil {
			t.Fatal(err)
		}
		body, _ := io.ReadAll(resp.Body)
		_ = resp.Body.Close()
		if string(body) != "Bearer "+token {
			t.Errorf("sent %q", body)
		}
	}
}

func TestTransport_RefusesNamesThatResolveToLocalAddresses(t *testing.T) {
	s, reg := tlsServer(t, func(http.ResponseWriter, *http.Request) {})
	c, _, _ := clientFor(t, reg, false)
	resp, err := servertest.Get(t, c, s.URL)
	if err == nil {
		_ = resp.Body.Close()
	}
	if !errors.Is(err, errLocalAddress) {
		t.Errorf("got %v", err)
	}
	if got := Describe(err); got != errLocalAddress.Error() {
		t.Errorf("described as %q", got)
	}
}

func TestTransport_HidesRefusedConnectionsFromReflectors(t *testing.T) {
	s, reg := tlsServer(t, func(http.ResponseWriter, *http.Request) {})
	s.Close() // nothing listens on the port now, so it refuses connections
	c, _, _ := clientFor(t, reg, true)
	resp, err := servertest.Get(t, c, s.URL+"/api/v1/pods?watch=true")
	if err == nil {
		_ = resp.Body.Close()
	}
	if err == nil || !strings.Contains(err.Error(), "connection refused") {
		t.Fatalf("got %v", err)
	}
	if utilnet.IsConnectionRefused(err) {
		t.Errorf("client-go would retry %v inside the watch, deaf to its context", err)
	}
}

func TestDeadlines(t *testing.T) {
	stall := make(chan struct{})
	t.Cleanup(func() { close(stall) })
	s, reg := tlsServer(t, func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/body" {
			w.WriteHeader(http.StatusOK)
			_ = http.NewResponseController(w).Flush()
		}
		select {
		case <-stall:
		case <-r.Context().Done():
		}
	})
	c, _, end := clientFor(t, reg, true, shortDeadlines)
	for _, path := range []string{"/headers", "/body", "/headers?watch=true"} {
		t.Run("a call that stalls at "+path, func(t *testing.T) {
			began := time.Now()
			resp, err := servertest.Get(t, c, s.URL+path)
			if err == nil {
				_, err = io.ReadAll(resp.Body)
				_ = resp.Body.Close()
			}
			if !errors.Is(err, ErrDeadline) || !is[*Error](err) {
				t.Errorf("got %v", err)
			}
			soak.AtMost(t, "the call", time.Since(began), 2*time.Second)
		})
	}
	t.Run("an established watch outlives the limit, and ends with the connection", func(t *testing.T) {
		resp, err := openWatch(t, c, s.URL+"/body?watch=1")
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = resp.Body.Close() }()
		ended := make(chan error, 1)
		go func() {
			_, err := resp.Body.Read(make([]byte, 1))
			ended <- err
		}()
		select {
		case err := <-ended:
			t.Fatalf("it ended by itself: %v", err)
		case <-time.After(time.Second):
		}
		end()
		if err := <-ended; !errors.Is(err, ErrClosed) {
			t.Errorf("it ended with %v", err)
		}
	})
	t.Run("a call that ends after its response has arrived", func(t *testing.T) {
		s, reg := tlsServer(t, func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, "{}") })
		c, _, _ := clientFor(t, reg, true)
		ctx, cancel := context.WithCancelCause(t.Context())
		defer cancel(nil)
		req, err := http.NewRequestWithContext(ctx, http.MethodGet, s.URL, nil)
		if err != nil {
			t.Fatal(err)
		}
		req.Header.Set("Accept", "application/json")
		resp, err := c.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = resp.Body.Close() }()
		if _, err := resp.Body.Read(make([]byte, 1)); err != nil {
			t.Fatal(err)
		}
		cancel(ErrDeadline)
		if _, err = io.ReadAll(resp.Body); !errors.Is(err, ErrDeadline) || !is[*Error](err) {
			t.Errorf("got %v", err)
		}
	})
	t.Run("the caller's own deadline is the caller's", func(t *testing.T) {
		c, _, _ := clientFor(t, reg, true)
		ctx, cancel := context.WithTimeout(t.Context(), 50*time.Millisecond)
		defer cancel()
		req, err := http.NewRequestWithContext(ctx, http.MethodGet, s.URL, nil)
		if err != nil {
			t.Fatal(err)
		}
		resp, err := c.Do(req)
		if err == nil {
			_ = resp.Body.Close()
		}
		if !errors.Is(err, context.DeadlineExceeded) || is[*Error](err) {
			t.Errorf("got %v", err)
		}
	})
}

func TestDescribe_GivesTheSameTextForTheSameFault(t *testing.T) {
	unreachable := servertest.BlackHole(t, false)
	_, reg := tlsServer(t, func(http.ResponseWriter, *http.Request) {})
	plain := httptest.NewServer(http.NotFoundHandler())
	t.Cleanup(plain.Close)
	for _, tt := range []struct {
		name   string
		change func(*Endpoint)
		want   string
		remedy string // a part of the message; empty for the default
	}{
		{"nobody listens", func(r *Endpoint) { r.Server = servertest.ParseURL(t, "https://127.0.0.1:1") }, serverClosed, ""},
		{"silence", func(r *Endpoint) { r.Server = servertest.ParseURL(t, unreachable) }, "no answer in time", ""},
		{"another CA", func(r *Endpoint) {
			ca, err := servertest.NewAuthority()
			if err != nil {
				t.Fatal(err)
			}
			r.CA = ca.CertPEM
		}, "the server's certificate is signed by an unknown authority", "certificate-authority-data"},
		{"another name", func(r *Endpoint) { r.ServerName = "kubernetes.example.org" }, "the server's certificate is not valid for its host name", "tls-server-name"},
		{"no TLS", func(r *Endpoint) { r.Server = servertest.ParseURL(t, strings.Replace(plain.URL, "http:", "https:", 1)) }, "the server does not speak TLS", ""},
		{"no such host", func(r *Endpoint) { r.Server = servertest.ParseURL(t, "https://nobody.invalid") }, "the server's host name does not resolve", ""},
	} {
		t.Run(tt.name, func(t *testing.T) {
			changed := *reg
			tt.change(&changed)
			c, _, _ := clientFor(t, &changed, true, func(o *Options) {
				if tt.name == "silence" {
					shortDeadlines(o)
				}
			})
			for range 2 {
				resp, err := servertest.Get(t, c, changed.Server.String())
				if err == nil {
					_ = resp.Body.Close()
				}
				if got := Describe(err); got != tt.want {
					t.Errorf("%v is described as %q, want %q", err, got, tt.want)
				}
				if got := RemedyOf(err); (got == "") != (tt.remedy == "") || !strings.Contains(got, tt.remedy) {
					t.Errorf("%v is to be mended by %q, want %q", err, got, tt.remedy)
				}
			}
		})
	}
}

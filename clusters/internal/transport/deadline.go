// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package transport

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"time"

	"k8s.io/client-go/rest"
)

// Timing holds the time limits of the registry. Tests shorten them.
type Timing struct {
	// ConnectGrace is how long Resolve returns CauseNotKnownYet for a cluster whose first attempt to
	// connect has not ended. After that Resolve returns CauseConnecting. Default 10s.
	ConnectGrace time.Duration
	// ProbeInterval is the pause between two probes of a connected cluster. Default 10s.
	ProbeInterval time.Duration
	// ProbeTimeout is the deadline of each of the two requests of a probe. Default 5s.
	ProbeTimeout time.Duration
	// ProbeFailures is the number of consecutive failed probes after which a cluster is
	// unreachable. One failed probe is enough if calls have failed for half of ProbeInterval.
	// Default 5.
	ProbeFailures int
	// DiscoverEvery is the number of successful probes from one discovery to the next. Default 6.
	DiscoverEvery int
	// CallTimeout is the deadline of every call except watches. Default 10s.
	CallTimeout time.Duration
	// UnresponsiveAfter is how long several calls may wait for a cluster that sends nothing. After
	// that, only one call continues to wait. Default 2s.
	UnresponsiveAfter time.Duration
	// WatchTimeout is the deadline for the response headers of a watch. Default 60s.
	WatchTimeout time.Duration
	// SyncTimeout is the deadline for the first synchronisation of informers. Default 60s.
	SyncTimeout time.Duration
	// RetryMin and RetryMax are the minimum and maximum time from the start of a failed attempt to
	// connect to the start of the next one. Default 500ms and 10s.
	RetryMin, RetryMax time.Duration
	// RenewTokenAfter is the age of a hub token from which the next probe renews it. Default 5m.
	RenewTokenAfter time.Duration
}

// WithDefaults returns t with the default for each zero value.
func (t Timing) WithDefaults() Timing {
	return Timing{
		ConnectGrace:      cmp.Or(t.ConnectGrace, 10*time.Second),
		ProbeInterval:     cmp.Or(t.ProbeInterval, 10*time.Second),
		ProbeTimeout:      cmp.Or(t.ProbeTimeout, 5*time.Second),
		ProbeFailures:     cmp.Or(t.ProbeFailures, 5),
		DiscoverEvery:     cmp.Or(t.DiscoverEvery, 6),
		CallTimeout:       cmp.Or(t.CallTimeout, 10*time.Second),
		UnresponsiveAfter: cmp.Or(t.UnresponsiveAfter, 2*time.Second),
		WatchTimeout:      cmp.Or(t.WatchTimeout, time.Minute),
		SyncTimeout:       cmp.Or(t.SyncTimeout, time.Minute),
		RetryMin:          cmp.Or(t.RetryMin, 500*time.Millisecond),
		RetryMax:          cmp.Or(t.RetryMax, 10*time.Second),
		RenewTokenAfter:   cmp.Or(t.RenewTokenAfter, 5*time.Minute),
	}
}

// WrapHubTransport gives every call that uses cfg a deadline, and makes it follow no redirect.
// cfg.Timeout cannot do this, because it would also end running watches.
func WrapHubTransport(cfg *rest.Config, t Timing) error {
	server, _, err := rest.DefaultServerUrlFor(cfg)
	if err != nil {
		return fmt.Errorf("address of the hub: %w", err)
	}
	cfg.Wrap(func(next http.RoundTripper) http.RoundTripper { return &guard{next, server, t.WithDefaults()} })
	return nil
}

// guard applies the rules for every request, to the hub and to target clusters: a request goes only
// to the server of the credential, follows no redirect, and has a deadline.
type guard struct {
	next   http.RoundTripper
	server *url.URL
	timing Timing
}

// WrappedRoundTripper lets helpers of apimachinery find the http.Transport.
func (g *guard) WrappedRoundTripper() http.RoundTripper { return g.next }

// RoundTrip implements http.RoundTripper. For a watch, the deadline applies only until the server
// accepts it. For any other request, it applies until the response body is closed.
func (g *guard) RoundTrip(req *http.Request) (*http.Response, error) {
	// The scheme counts too, because the same host may listen without TLS.
	if req.URL.Scheme != g.server.Scheme || req.URL.Host != g.server.Host {
		if req.Body != nil {
			_ = req.Body.Close()
		}
		return nil, errOtherServer
	}
	limit, watch := g.timing.CallTimeout, isWatch(req)
	if watch {
		limit = g.timing.WatchTimeout
	}
	ctx, cancel := context.WithCancelCause(req.Context())
	timer := time.AfterFunc(limit, func() { cancel(ErrDeadline) })
	end := func() {
		timer.Stop()
		cancel(nil)
	}
	resp, err := g.next.RoundTrip(req.WithContext(ctx))
	if err != nil {
		defer end()
		return nil, withCause(ctx, err)
	}
	if watch && resp.StatusCode == http.StatusOK {
		timer.Stop()
	}
	// Remove Location, so that the http.Client cannot follow the redirect. Otherwise any pod behind
	// services/proxy could redirect the operator to a path that only the operator may read.
	if resp.StatusCode >= 300 && resp.StatusCode < 400 {
		resp.Header.Del("Location")
	}
	resp.Body = &body{ReadCloser: resp.Body, onClose: end, wrapError: func(err error) error { return withCause(ctx, err) }}
	return resp, nil
}

// withCause adds the reason why ctx has ended to err.
func withCause(ctx context.Context, err error) error {
	if cause := context.Cause(ctx); cause != nil && !errors.Is(err, cause) {
		return fmt.Errorf("%w: %w", cause, err)
	}
	return err
}

func isWatch(req *http.Request) bool {
	w := req.URL.Query().Get("watch")
	return w == "true" || w == "1"
}

// body wraps the body of a response.
type body struct {
	io.ReadCloser
	// check sees the data before the reader does, and can end the response with an error. It may be nil.
	check     func([]byte) error
	wrapError func(error) error
	onClose   func()
}

func (b *body) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p)
	if b.check != nil {
		if refused := b.check(p[:n]); refused != nil {
			n, err = 0, refused
		}
	}
	if err != nil && !errors.Is(err, io.EOF) {
		err = b.wrapError(err)
	}
	return n, err
}

// Close implements io.Closer.
func (b *body) Close() error {
	defer b.onClose()
	return b.ReadCloser.Close()
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package transport

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"mime"
	"net"
	"net/http"
	"strconv"
	"strings"
	"sync/atomic"

	"k8s.io/apimachinery/pkg/runtime"
	utilnet "k8s.io/apimachinery/pkg/util/net"
)

// CodeError replaces the status code in metrics when a request gets no response.
const CodeError = "error"

// Transport is the HTTP transport of one connection. It shares no sockets with other connections.
// Closing it therefore closes every socket, and the next connection cannot reuse a socket that
// hangs.
type Transport struct {
	Options
	base *http.Transport
	// credentialServer is the only server that may receive the token and the client certificate.
	credentialServer credentialServer
	// RoundTrip reads token for every request, so running informers use a new token too.
	token atomic.Pointer[string]
	// ctx cancels every call when the connection closes.
	ctx     context.Context
	sockets *sockets
}

// SetToken makes all further requests use the token. It reports whether the token is a new one.
func (t *Transport) SetToken(token string) bool {
	return *t.token.Swap(&token) != token
}

// Options configures a transport.
type Options struct {
	Timing Timing
	Limits *ResponseLimits
	// AllowLocal accepts loopback and link-local addresses.
	AllowLocal bool
	// CountRequest receives the verb of every request and its status code, or CodeError.
	CountRequest func(verb, code string)
	// OnDial runs for every new socket. It must not block.
	OnDial func()
}

// New returns a transport that works until ctx ends.
func New(ctx context.Context, at *Endpoint, opts Options) (*Transport, error) {
	tr := &Transport{
		Options: opts, credentialServer: newCredentialServer(at.Server), ctx: ctx,
		sockets: &sockets{ctx: ctx, onDial: opts.OnDial, conns: map[net.Conn]struct{}{}},
	}
	tr.token.Store(&at.Token)
	tlsConfig := &tls.Config{
		MinVersion: tls.VersionTLS12, ServerName: at.ServerName,
		InsecureSkipVerify: at.Insecure, //nolint:gosec // only where the operator was started to allow it
	}
	if len(at.CA) > 0 {
		tlsConfig.RootCAs = x509.NewCertPool()
		tlsConfig.RootCAs.AppendCertsFromPEM(at.CA)
	}
	if len(at.Cert) > 0 {
		pair, err := tls.X509KeyPair(at.Cert, at.Key)
		if err != nil {
			return nil, errors.New("the client certificate and its key do not fit")
		}
		tlsConfig.Certificates = []tls.Certificate{pair}
	}
	tr.base = &http.Transport{
		// The limits for dialling and for the TLS handshake are longer than CallTimeout. The
		// deadline of the call therefore ends first and gives ErrDeadline, which callers can
		// distinguish from other faults.
		TLSClientConfig: tlsConfig, TLSHandshakeTimeout: 2 * opts.Timing.CallTimeout, MaxIdleConnsPerHost: 8,
		DialContext: tr.sockets.dialer(at, 2*opts.Timing.CallTimeout, opts.AllowLocal),
	}
	if at.Proxy != nil {
		tr.base.Proxy = http.ProxyURL(at.Proxy)
	}
	utilnet.SetTransportDefaults(tr.base)
	return tr, nil
}

// Close closes every socket. Calls that still run fail: they took longer than the grace period of
// connection.close.
func (t *Transport) Close() {
	t.base.CloseIdleConnections()
	t.sockets.close()
}

// RoundTrip implements http.RoundTripper. It sends the request with the current token, and only to
// the registered server. A deadline limits the whole call. For a watch it limits only the time
// until the response headers arrive: a timeout of the http.Client would end running watches. The
// deadline ends when the response body is closed.
func (t *Transport) RoundTrip(req *http.Request) (*http.Response, error) {
	if err := t.credentialServer.check(req); err != nil {
		return nil, &Error{err}
	}
	parent, watch := req.Context(), isWatch(req)
	d := t.Timing.startDeadline(req)
	ctx := d.ctx
	stop := context.AfterFunc(t.ctx, func() { d.cancel(ErrClosed) })
	end := func() {
		stop()
		d.end()
	}

	req = utilnet.CloneRequest(req.WithContext(ctx))
	if token := *t.token.Load(); token != "" {
		req.Header.Set("Authorization", "Bearer "+token)
	}
	acceptJSON(req)
	resp, err := t.base.RoundTrip(req)
	if err != nil {
		err = connectionError(parent, ctx, err)
		end()
		t.recordRequest(req, watch, CodeError)
		return nil, err
	}
	t.recordRequest(req, watch, codeLabel(resp.StatusCode))
	d.established(req)
	disableRedirect(resp)
	resp.Body = &responseBody{
		ReadCloser: resp.Body, parent: parent, ctx: ctx, end: end, limited: limitedBody{limits: t.Limits, watch: watch, json: sizerFor(req, resp)},
	}
	return resp, nil
}

// acceptJSON makes a request ask for JSON instead of protobuf. One encoding is enough to measure.
func acceptJSON(req *http.Request) {
	if accept := req.Header.Get("Accept"); accept != "" {
		req.Header.Set("Accept", strings.ReplaceAll(accept, runtime.ContentTypeProtobuf, runtime.ContentTypeJSON))
	}
}

// sizerFor returns a jsonSizer for a response that somebody decodes, and makes sure that it is
// decoded as JSON. Nobody decodes an error in another format, or the response to a request without
// an Accept header: a probe, or a call of a Service.
func sizerFor(req *http.Request, resp *http.Response) *jsonSizer {
	if req.Header.Get("Accept") == "" {
		return nil
	}
	media, _, _ := mime.ParseMediaType(resp.Header.Get("Content-Type"))
	switch {
	case media == runtime.ContentTypeJSON:
	case media == "", resp.StatusCode == http.StatusOK:
		resp.Header.Set("Content-Type", runtime.ContentTypeJSON)
	default:
		resp.Header.Set("Content-Type", "text/plain")
		return nil
	}
	return &jsonSizer{}
}

// codeLabel returns the metrics label for a status code. All unknown codes share one label, which
// limits the number of series per cluster.
func codeLabel(code int) string {
	if http.StatusText(code) == "" {
		return "other"
	}
	return strconv.Itoa(code)
}

func (t *Transport) recordRequest(req *http.Request, watch bool, code string) {
	// A late request must not create the deleted series of a removed cluster again.
	if t.CountRequest == nil || t.ctx.Err() != nil {
		return
	}
	verb := req.Method
	if watch {
		verb = "WATCH"
	}
	t.CountRequest(verb, code)
}

// WrappedRoundTripper returns the http.Transport for helpers of apimachinery.
func (t *Transport) WrappedRoundTripper() http.RoundTripper { return t.base }

func isWatch(req *http.Request) bool {
	w := req.URL.Query().Get("watch")
	return w == "true" || w == "1"
}

// connectionError marks err as an Error, unless the caller cancelled the call. A deadline
// or the circuit breaker may also cancel the caller's context; both count as failures of the
// connection.
func connectionError(parent, ctx context.Context, err error) error {
	switch {
	case parent.Err() != nil && !errors.Is(context.Cause(parent), ErrDeadline) && !errors.Is(context.Cause(parent), ErrUnresponsive):
		return err
	case ctx.Err() != nil:
		return &Error{fmt.Errorf("%w: %w", context.Cause(ctx), hideConnectionRefused(err))}
	}
	return &Error{hideConnectionRefused(err)}
}

// hideConnectionRefused hides a refused connection from client-go. A reflector that recognises this
// error sleeps for up to a minute and ignores its context. It would delay the end of the connection
// and of the process.
func hideConnectionRefused(err error) error {
	if utilnet.IsConnectionRefused(err) {
		return fmt.Errorf("%w: %s", ErrRefused, err.Error())
	}
	return err
}

type responseBody struct {
	io.ReadCloser
	parent, ctx context.Context
	end         func()
	limited     limitedBody
}

func (b *responseBody) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p)
	if limitErr := b.limited.add(b.ctx, p[:n]); limitErr != nil {
		n, err = 0, limitErr
	}
	if err != nil && !errors.Is(err, io.EOF) {
		err = connectionError(b.parent, b.ctx, err)
	}
	return n, err
}

// Close implements io.Closer.
func (b *responseBody) Close() error {
	defer b.end()
	b.limited.close()
	return b.ReadCloser.Close()
}

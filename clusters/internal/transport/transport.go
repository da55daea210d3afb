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
	"net/http"
	"net/url"
	"strings"
	"sync/atomic"

	authenticationv1 "k8s.io/api/authentication/v1"
	"k8s.io/apimachinery/pkg/runtime"
	utilnet "k8s.io/apimachinery/pkg/util/net"
)

// Endpoint is the address of an API server and the credential for it.
type Endpoint struct {
	// Server is the https address of the API server. Proxy is the address of a proxy, or nil.
	Server, Proxy *url.URL
	// ServerName is the name that the server's certificate must have. Default: the host of Server.
	ServerName string
	// CA is the PEM bundle that verifies the server's certificate. Default: the system's CAs.
	CA []byte
	// Insecure turns the verification of the server's certificate off.
	Insecure bool
	// Cert and Key are the client certificate and its key as PEM, or empty.
	Cert, Key []byte
	// Token is the bearer token, or empty.
	Token string
	// Impersonate is the user that all requests act as, or empty.
	Impersonate string
}

// Options configures a Transport.
type Options struct {
	Timing Timing
	Limits Limits
	// AllowLocal accepts loopback and link-local addresses.
	AllowLocal bool
	// OnResponse receives the verb and the status code of every request. The code is 0 if the
	// request got no response.
	OnResponse func(verb string, code int)
	// OnWatchLimit receives the error of a watch that exceeds a limit. For any other response only the
	// call fails: the objects of one tenant must not get the cluster disconnected for others.
	OnWatchLimit func(error)
}

// Transport is the HTTP transport of one connection. It shares no sockets with other connections.
type Transport struct {
	opts        Options
	ctx         context.Context
	next        http.RoundTripper
	limits      *responseLimits
	token       atomic.Pointer[string]
	impersonate string
}

// maxFrameSize limits the frames of HTTP/2. For each direction, a socket keeps a buffer of the size of its largest frame.
const maxFrameSize = 16 << 10

// smallFrames is the body of a request. HTTP/2 sends a frame for each read.
type smallFrames struct{ io.ReadCloser }

func (b smallFrames) Read(p []byte) (int, error) {
	return b.ReadCloser.Read(p[:min(len(p), maxFrameSize)])
}

// New returns a transport. When ctx ends, its sockets close and its calls fail with ErrClosed.
func New(ctx context.Context, at *Endpoint, opts Options) (*Transport, error) {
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
			return nil, errors.New("the client certificate and its key do not match")
		}
		tlsConfig.Certificates = []tls.Certificate{pair}
	}
	// The deadline of a call must end first, so that the caller gets ErrDeadline.
	timeout := 2 * opts.Timing.CallTimeout
	base := &http.Transport{
		TLSClientConfig: tlsConfig, TLSHandshakeTimeout: timeout, MaxIdleConnsPerHost: 8, DialContext: dialer(ctx, at, timeout, opts.AllowLocal),
		HTTP2: &http.HTTP2Config{MaxReadFrameSize: maxFrameSize}, OnProxyConnectResponse: checkTunnel,
	}
	if at.Proxy != nil {
		base.Proxy = http.ProxyURL(at.Proxy)
	}
	t := &Transport{opts: opts, ctx: ctx, next: &guard{utilnet.SetTransportDefaults(base), at.Server, opts.Timing}, limits: newResponseLimits(opts.Limits)}
	t.token.Store(&at.Token)
	t.impersonate = at.Impersonate
	return t, nil
}

// checkTunnel gives the refusal of a proxy a type. Go returns only the text of the status, which the proxy chooses.
func checkTunnel(_ context.Context, _ *url.URL, _ *http.Request, resp *http.Response) error {
	if resp.StatusCode != http.StatusOK {
		return proxyError(resp.StatusCode)
	}
	return nil
}

// SetToken makes all further requests use the token, also those of running informers. It reports
// whether the token is a new one.
func (t *Transport) SetToken(token string) bool { return *t.token.Swap(&token) != token }

// RoundTrip implements http.RoundTripper. It adds the token, and applies the Limits to the response.
func (t *Transport) RoundTrip(req *http.Request) (*http.Response, error) {
	if t.ctx.Err() != nil {
		return nil, &Error{ErrClosed}
	}
	ctx, verb, watch := req.Context(), req.Method, isWatch(req)
	if watch {
		verb = "WATCH"
	}
	req = utilnet.CloneRequest(req)
	if req.ContentLength > maxFrameSize {
		req.Body = smallFrames{req.Body}
	}
	if token := *t.token.Load(); token != "" {
		req.Header.Set("Authorization", "Bearer "+token)
	}
	if t.impersonate != "" {
		req.Header.Set(authenticationv1.ImpersonateUserHeader, t.impersonate)
	}
	// The limits can measure only JSON.
	if accept := req.Header.Get("Accept"); accept != "" {
		req.Header.Set("Accept", strings.ReplaceAll(accept, runtime.ContentTypeProtobuf, runtime.ContentTypeJSON))
	}
	resp, err := t.next.RoundTrip(req)
	if err != nil {
		t.report(verb, 0)
		return nil, t.connectionError(ctx, err)
	}
	t.report(verb, resp.StatusCode)
	watch = watch && resp.StatusCode == http.StatusOK // client-go reads an error like any other response
	limited := &limitedBody{responseLimits: t.limits, watch: watch, json: sizerFor(req, resp)}
	resp.Body = &body{
		ReadCloser: resp.Body, onClose: limited.close,
		check: func(p []byte) error { return limited.add(ctx, p) },
		wrapError: func(err error) error {
			if watch && IsLimit(err) {
				t.opts.OnWatchLimit(err)
			}
			return t.connectionError(ctx, err)
		},
	}
	return resp, nil
}

func (t *Transport) report(verb string, code int) {
	if t.ctx.Err() == nil { // a late request must not create the metrics of a removed cluster again
		t.opts.OnResponse(verb, code)
	}
}

// sizerFor returns a jsonSizer for a response that the operator decodes, and makes sure that it is
// decoded as JSON. The operator does not decode an error in another format, or the response to a
// request without an Accept header: a probe, or a call of a Service.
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

// connectionError marks err as an Error, unless the caller has cancelled the call.
func (t *Transport) connectionError(caller context.Context, err error) error {
	switch err = withCause(caller, err); {
	case errors.Is(err, ErrDeadline):
	case caller.Err() != nil:
		return err
	case t.ctx.Err() != nil:
		err = fmt.Errorf("%w: %w", ErrClosed, err)
	}
	// A reflector that recognises a refused connection sleeps for up to a minute and ignores its
	// context. It would delay the end of the connection and of the process.
	if utilnet.IsConnectionRefused(err) {
		refused := ErrRefused
		if isProxyDial(err) {
			refused = fmt.Errorf("%w: %w", errNoProxy, ErrRefused)
		}
		err = fmt.Errorf("%w: %s", refused, err.Error())
	}
	return &Error{err}
}

// Get sends a GET request, and returns the response with at most limit bytes of its body. It sends no
// header with an empty value.
func Get(ctx context.Context, c *http.Client, from *url.URL, headers map[string]string, limit int64) (code int, header http.Header, content []byte, err error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, from.String(), nil)
	if err != nil {
		return 0, nil, nil, err
	}
	for name, value := range headers {
		if value != "" {
			req.Header.Set(name, value)
		}
	}
	resp, err := c.Do(req)
	if err != nil {
		return 0, nil, nil, err
	}
	defer resp.Body.Close()
	content, err = io.ReadAll(io.LimitReader(resp.Body, limit))
	return resp.StatusCode, resp.Header, content, err
}

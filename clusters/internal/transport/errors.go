// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package transport

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"syscall"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
)

var (
	// ErrDeadline is the cause of a context that ended because a call to a cluster took too long.
	ErrDeadline = errors.New("no answer in time")
	// ErrUnresponsive marks a call that the circuit breaker rejected or cancelled, because another
	// call already waits for the same cluster.
	ErrUnresponsive = errors.New("the cluster has not answered for a while")
	// ErrAnotherCluster says that the server address now leads to a cluster with another UID.
	ErrAnotherCluster = errors.New("the server address now points to another cluster")
	// ErrSync marks an attempt to connect that reached the cluster but could not fill its caches.
	ErrSync = errors.New("the caches did not sync")
	// ErrClosed says that the operator has closed the connection.
	ErrClosed = errors.New("the connection was closed")
	// ErrRefused says that nobody listens at the address.
	ErrRefused = errors.New("connection refused")

	errLocalAddress = errors.New("the host resolves to a loopback or link-local address, which is refused")
	errOtherServer  = errors.New("the request is for another server than the one that the credential was issued for")
	errNoJSON       = errors.New("the response is not a JSON object")
	errNoProxy      = errors.New("the proxy cannot be reached")
)

// LimitError says which of the Limits a cluster exceeds. Conditions show its text.
type LimitError string

func (e LimitError) Error() string { return string(e) }

// IsLimit reports whether err contains a LimitError.
func IsLimit(err error) bool { return is[LimitError](err) }

// LimitRemedy tells the user what to do when a cluster exceeds a limit.
const LimitRemedy = "delete what `kubectl cinder orphans list` shows for this cluster, list only the needed namespaces in the field namespaces of the registration, or spread the Cinders over more clusters"

// Error marks a failure of the connection. It does not mark error responses of the API
// server or calls that the caller cancelled.
type Error struct{ err error }

func (e *Error) Error() string { return e.err.Error() }
func (e *Error) Unwrap() error { return e.err }

// SyncError says that the informer of a kind did not synchronise in time. It holds the error of the
// informer's last list or watch call.
type SyncError struct {
	Kind string
	Err  error
}

func (e *SyncError) Error() string { return fmt.Sprintf("%s: %v: %v", e.Kind, ErrDeadline, e.Err) }

func (e *SyncError) Unwrap() []error { return []error{ErrDeadline, e.Err} }

// StatusError says that the API server answered a request with an unexpected HTTP status.
type StatusError struct {
	Path string
	Code int
}

func (e *StatusError) Error() string { return fmt.Sprintf("answered %d to %s", e.Code, e.Path) }

// proxyError is the HTTP status with which a proxy has refused a tunnel to the API server.
type proxyError int

func (e proxyError) Error() string {
	if e == http.StatusProxyAuthRequired {
		return "the proxy refuses the login (407)"
	}
	return fmt.Sprintf("the proxy answered %d", int(e))
}

// serverClosed describes a server that refuses or closes connections. Chance decides which of the
// two errors a call gets, and all messages about one outage must have the same text.
const serverClosed = "the server refuses connections or closes them"

// Describe returns the text for err in a condition. The same fault always has the same text. The
// errors themselves contain source ports and timestamps, which would change the condition at every
// retry.
func Describe(err error) string {
	if limit, ok := errors.AsType[LimitError](err); ok {
		return limit.Error()
	}
	if sync, ok := errors.AsType[*SyncError](err); ok {
		return sync.Kind + " cannot be listed and watched: " + Describe(sync.Err)
	}
	if proxy, ok := errors.AsType[proxyError](err); ok {
		return proxy.Error()
	}
	if errors.Is(err, errNoProxy) {
		return errNoProxy.Error()
	}
	if errors.Is(err, ErrRefused) || errors.Is(err, syscall.ECONNREFUSED) || errors.Is(err, syscall.ECONNRESET) || errors.Is(err, syscall.EPIPE) {
		return serverClosed
	}
	for _, known := range []error{errLocalAddress, errOtherServer, ErrAnotherCluster, errNoJSON, ErrDeadline, ErrClosed} {
		if errors.Is(err, known) {
			return known.Error()
		}
	}
	statusErr, isStatus := errors.AsType[*StatusError](err)
	invalid, isInvalid := errors.AsType[x509.CertificateInvalidError](err)
	errno, isErrno := errors.AsType[syscall.Errno](err)
	netErr, isNet := errors.AsType[net.Error](err)
	op, isOp := errors.AsType[*net.OpError](err)
	var status apierrors.APIStatus
	switch {
	case isStatus:
		return statusErr.Error()
	case IsUnauthorized(err):
		return "the credential is not accepted (401)"
	case isInvalid && invalid.Reason == x509.Expired:
		return "the server's certificate has expired or is not valid yet"
	case is[x509.UnknownAuthorityError](err):
		return "the server's certificate is signed by an unknown authority"
	case is[x509.HostnameError](err):
		return "the server's certificate is not valid for its host name"
	case isInvalid, is[*tls.CertificateVerificationError](err):
		return "the server's certificate cannot be verified"
	case is[tls.RecordHeaderError](err):
		return "the server does not speak TLS"
	case is[*net.DNSError](err):
		return "the server's host name does not resolve"
	case isProxyDial(err):
		return errNoProxy.Error()
	case isErrno:
		return errno.Error()
	case isNet && netErr.Timeout():
		return ErrDeadline.Error()
	case isOp && op.Op == "remote error":
		return "the server refused the TLS handshake"
	case errors.Is(err, io.EOF), errors.Is(err, io.ErrUnexpectedEOF):
		return serverClosed
	case errors.As(err, &status):
		return fmt.Sprintf("answered %d %s", status.Status().Code, status.Status().Reason)
	case is[*Error](err):
		return "the connection failed"
	}
	return err.Error()
}

// RemedyOf returns what the user must do about err, or an empty string if the usual advice fits.
func RemedyOf(err error) string {
	switch {
	case IsLimit(err):
		return LimitRemedy
	case errors.Is(err, proxyError(http.StatusProxyAuthRequired)):
		return "correct the user and the password of proxy-url in the kubeconfig of its registration, or of the operator's HTTPS_PROXY"
	case is[x509.UnknownAuthorityError](err):
		return "correct certificate-authority-data in the kubeconfig of its registration"
	case is[x509.HostnameError](err):
		return "correct server, or set tls-server-name, in the kubeconfig of its registration"
	}
	return ""
}

// IsUnauthorized reports whether the API server has answered 401.
func IsUnauthorized(err error) bool {
	if status, ok := errors.AsType[*StatusError](err); ok {
		return status.Code == http.StatusUnauthorized
	}
	return apierrors.IsUnauthorized(err)
}

// isProxyDial reports whether the connection to the proxy itself has failed.
func isProxyDial(err error) bool {
	op, ok := errors.AsType[*net.OpError](err)
	return ok && op.Op == "proxyconnect"
}

func is[T error](err error) bool {
	_, ok := errors.AsType[T](err)
	return ok
}

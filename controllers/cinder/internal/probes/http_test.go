// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package probes

import (
	"context"
	"net/http"
	"net/http/httptest"
	"testing"
	"testing/synctest"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
)

func TestHealthCheck_DirectProbeReportsTheFault(t *testing.T) {
	t.Parallel()
	release := make(chan struct{})
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, req *http.Request) {
		switch req.URL.Path {
		case "/ok":
		case "/moved":
			http.Redirect(w, req, "/ok", http.StatusFound)
		case "/silent":
			<-release
		default:
			w.WriteHeader(http.StatusServiceUnavailable)
		}
	}))
	closed := httptest.NewServer(http.NotFoundHandler())
	closed.Close()
	t.Cleanup(func() {
		close(release)
		server.Close()
	})
	for name, c := range map[string]struct{ url, reason string }{
		"healthy":              {server.URL + "/ok", ""},
		"a redirect":           {server.URL + "/moved", v1alpha1.ReasonAPIUnhealthy},
		"disabled":             {server.URL + "/down", v1alpha1.ReasonAPIUnhealthy},
		"nobody listens":       {closed.URL, v1alpha1.ReasonConnectionFailed},
		"no such host":         {"http://cinder.invalid:8776/", v1alpha1.ReasonConnectionFailed},
		"silence":              {server.URL + "/silent", v1alpha1.ReasonHealthCheckTimeout},
		"not even an HTTP URL": {"gopher://" + server.Listener.Addr().String(), v1alpha1.ReasonHealthCheckFailed},
	} {
		t.Run(name, func(t *testing.T) {
			// Only the cases without a response use the whole timeout. A busy machine may be slow
			// for all others.
			patience := time.Minute
			if c.reason == v1alpha1.ReasonHealthCheckTimeout {
				patience = 500 * time.Millisecond
			}
			ctx, cancel := context.WithTimeout(t.Context(), patience)
			defer cancel()
			got := directProbe(ctx, newProbeClient(), c.url)
			if got.reason != c.reason || (got.message == "") != (c.reason == "") {
				t.Errorf("the probe found %+v, want %q", got, c.reason)
			}
		})
	}
}

// silentTarget is a cluster whose Services do not respond.
type silentTarget struct {
	clusters.Target
	client.Reader
	// err is the response of the cluster itself.
	err error
}

func (s silentTarget) IsHub() bool              { return false }
func (s silentTarget) String() string           { return `"edge-1"` }
func (s silentTarget) APIReader() client.Reader { return s }

func (s silentTarget) Get(context.Context, client.ObjectKey, client.Object, ...client.GetOption) error {
	return s.err
}

func (s silentTarget) ServiceProxy(ctx context.Context, _ clusters.ServiceRequest) (clusters.ServiceResponse, error) {
	<-ctx.Done()
	return clusters.ServiceResponse{}, ctx.Err()
}

func TestHealthCheck_TimeoutCountsOnlyWhileTheClusterAnswers(t *testing.T) {
	for name, c := range map[string]struct {
		err    error
		reason string // empty if the probe has no result
	}{
		"the cluster answers":        {nil, v1alpha1.ReasonHealthCheckTimeout},
		"the cluster refuses to say": {apierrors.NewForbidden(schema.GroupResource{Resource: "services"}, "cinder", nil), v1alpha1.ReasonHealthCheckTimeout},
		"the cluster is lost":        {&clusters.UnavailableError{Cluster: "edge-1", Cause: clusters.CauseUnreachable}, ""},
		"the cluster is silent too":  {context.DeadlineExceeded, ""},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				found, err := (&Prober{}).probeAPI(t.Context(), api{target: silentTarget{err: c.err}})
				if found.reason != c.reason || (err == nil) != (c.reason != "") {
					t.Errorf("the probe found %+v, %v; want %q", found, err, c.reason)
				}
			})
		})
	}
}

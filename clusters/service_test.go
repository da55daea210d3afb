// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"context"
	"errors"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func TestServiceProxy_SlowServiceDoesNotBlockItsCluster(t *testing.T) {
	f := newFleet(t, func(o *Options) {
		o.ProbeInterval, o.CallTimeout, o.UnresponsiveAfter = 5*time.Second, 10*time.Second, 200*time.Millisecond
	})
	hanging := make(chan struct{}, 1)
	s := newStage(t, targetConfig, func(_ http.ResponseWriter, r *http.Request) bool {
		if !strings.Contains(r.URL.Path, "/services/") {
			return false
		}
		hanging <- struct{}{}
		<-r.Context().Done()
		return true
	})
	f.register("edge", s.kubeconfig(t))
	target := f.connected("edge")
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	answered := make(chan error, 1)
	go func() {
		_, err := target.ServiceProxy(ctx, ServiceRequest{Namespace: "default", Name: "cinder", Port: "8776", Path: "/healthcheck"})
		answered <- err
	}()
	<-hanging
	for began := time.Now(); time.Since(began) < 5*f.opts.UnresponsiveAfter; time.Sleep(10 * time.Millisecond) {
		if _, err := f.resolve("edge", "default"); err != nil {
			t.Fatalf("one Service does not answer, and the cluster refuses all calls: %v", err)
		}
	}
	cancel()
	if err := <-answered; !errors.Is(err, context.Canceled) {
		t.Errorf("the call to the Service ended with %v", err)
	}
}

func TestServiceProxy_DeadlineOfAServiceIsNoOutage(t *testing.T) {
	f := newFleet(t, func(o *Options) { o.ProbeInterval, o.CallTimeout = time.Minute, 2*time.Second })
	s := newStage(t, targetConfig, func(_ http.ResponseWriter, r *http.Request) bool {
		if !strings.Contains(r.URL.Path, "/services/") {
			return false
		}
		<-r.Context().Done()
		return true
	})
	f.register("edge", s.kubeconfig(t))
	target := f.connected("edge")
	_, err := target.ServiceProxy(t.Context(), ServiceRequest{Namespace: "default", Name: "cinder", Port: "8776", Path: "/healthcheck"})
	if _, unavailable := AsUnavailable(err); err == nil || unavailable {
		t.Errorf("the call ended with %v, want the error of one Service", err)
	}
	if err := target.APIReader().Get(t.Context(), client.ObjectKey{Name: "default"}, &corev1.Namespace{}); err != nil {
		t.Errorf("one Service does not answer, and the cluster refuses other calls: %v", err)
	}
}

func TestAPIServerCIDRs_ErrorNamesTheOverride(t *testing.T) {
	var code atomic.Int64
	s := newStage(t, targetConfig, func(w http.ResponseWriter, r *http.Request) bool {
		switch {
		case !strings.HasSuffix(r.URL.Path, "/namespaces/default/endpointslices/kubernetes"):
			return false
		case code.Load() != http.StatusOK:
			http.Error(w, "no", int(code.Load()))
		default:
			w.Header().Set("Content-Type", "application/json")
			_, _ = io.WriteString(w, `{"kind":"EndpointSlice","apiVersion":"discovery.k8s.io/v1","endpoints":[{"addresses":["192.0.2.1"]}]}`)
		}
		return true
	})
	f := newFleet(t, longTimeouts)
	f.register("edge", s.kubeconfig(t))
	target := f.connected("edge")
	for answer, named := range map[int64]bool{http.StatusNotFound: true, http.StatusForbidden: true, http.StatusInternalServerError: false} {
		code.Store(answer)
		_, err := target.APIServerCIDRs(t.Context())
		if err == nil || !strings.Contains(err.Error(), "default/kubernetes on edge") {
			t.Fatalf("after %d the error is %v, want it to name object and cluster", answer, err)
		}
		for _, remedy := range []string{v1alpha1.RegistrationKeyAPIServerCIDRs, v1alpha1.AnnotationAPIServerCIDRs} {
			if strings.Contains(err.Error(), remedy) != named {
				t.Errorf("after %d the error is %v; it must name %s: %t", answer, err, remedy, named)
			}
		}
	}
	for _, answer := range []int64{http.StatusOK, http.StatusNotFound} { // the second call reads from memory
		code.Store(answer)
		if got, err := target.APIServerCIDRs(t.Context()); err != nil || !slices.Equal(got, []string{"192.0.2.1/32"}) {
			t.Errorf("got %v, %v", got, err)
		}
	}
}

func TestServiceProxy_RefusedCredentialStartsAProbe(t *testing.T) {
	f := newFleet(t, longTimeouts, func(o *Options) { o.ProbeInterval = time.Hour })
	var revoked atomic.Bool
	s := newStage(t, targetConfig, func(w http.ResponseWriter, _ *http.Request) bool {
		if revoked.Load() {
			http.Error(w, "who are you", http.StatusUnauthorized)
			return true
		}
		return false
	})
	f.register("edge", s.kubeconfig(t))
	target := f.connected("edge")
	revoked.Store(true)
	if _, err := target.ServiceProxy(t.Context(), ServiceRequest{Namespace: "default", Name: "cinder", Port: "8776", Path: "/healthcheck"}); err != nil {
		t.Fatal(err)
	}
	f.unavailable("edge", CauseUnauthorized)
}

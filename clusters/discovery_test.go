// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"context"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"c5c3.io/cinder-operator/clusters/internal/informers"
	"c5c3.io/cinder-operator/clusters/internal/remote"
	"c5c3.io/cinder-operator/clusters/internal/retry"
	"c5c3.io/cinder-operator/test/testutil/soak"
)

func TestDiscovery_NeedsTheAggregatedAPI(t *testing.T) {
	s := newStage(t, targetConfig, func(w http.ResponseWriter, r *http.Request) bool {
		if r.URL.Path != "/api" {
			return false
		}
		w.Header().Set("Content-Type", "application/json")
		_, _ = io.WriteString(w, `{"kind":"APIVersions","versions":["v1"]}`)
		return true
	})
	f := newFleet(t, longTimeouts)
	f.register("old", s.kubeconfig(t))
	f.shows("old", "Connected", string(remote.StateUnreachable))
	if got := f.unavailable("old", CauseUnreachable); !strings.Contains(got, informers.ErrOldCluster.Error()) {
		t.Errorf("Resolve returns %q", got)
	}
}

func TestDiscovery_DoesNotWaitAsLongAsTheClusterAsks(t *testing.T) {
	asked := make(chan struct{}, 1)
	forgotten := make(chan string, 1)
	s := newStage(t, targetConfig, func(w http.ResponseWriter, r *http.Request) bool {
		if r.URL.Path != "/apis" {
			return false
		}
		retry.Notify(asked)
		w.Header().Set("Retry-After", "3600")
		http.Error(w, "later", http.StatusTooManyRequests)
		return true
	})
	f := newFleet(t, func(o *Options) { o.OnDeregistered = func(cluster string) { forgotten <- cluster } })
	registration := f.register("edge", s.kubeconfig(t))
	<-asked
	<-asked // discovery is retried
	if err := hubAdmin.Delete(context.Background(), registration); err != nil {
		t.Fatal(err)
	}
	soak.AtMost(t, "the deregistration", awaitDeregistration(t, forgotten), 2*time.Second)
}

// awaitDeregistration waits for a call of OnDeregistered, and returns how long that took.
func awaitDeregistration(t *testing.T, forgotten <-chan string) time.Duration {
	t.Helper()
	began := time.Now()
	select {
	case <-forgotten:
	case <-time.After(time.Minute):
		t.Fatal("the deregistration does not end")
	}
	return time.Since(began)
}

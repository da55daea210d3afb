// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/client-go/rest"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/servertest"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

// holding returns a fleet whose hub does not respond to the requests selected by hold, until
// release is called.
func holding(t *testing.T, hold func(r *http.Request) bool) (f *fleet, release func()) {
	t.Helper()
	released := make(chan struct{})
	release = sync.OnceFunc(func() { close(released) })
	t.Cleanup(release)
	f, _ = behindProxy(t, func(_ http.ResponseWriter, r *http.Request) bool {
		select {
		case <-released:
			return false
		default:
		}
		if !hold(r) {
			return false
		}
		select {
		case <-released:
		case <-r.Context().Done():
		}
		return true // the caller gets no response
	})
	return f, release
}

// behindProxy returns a fleet that reaches its hub through a proxy. The proxy passes on the requests
// that act does not answer.
func behindProxy(t *testing.T, act func(w http.ResponseWriter, r *http.Request) bool) (*fleet, *stage) {
	t.Helper()
	s := newStage(t, hubConfig, act)
	cfg := &rest.Config{Host: s.URL, CAData: servertest.CA(t).CertPEM, QPS: -1}
	if err := WrapHubTransport(cfg, quick()); err != nil {
		t.Fatal(err)
	}
	return idleFleet(t, func(o *Options) { o.Hub = hubCluster(t, cfg) }), s
}

func TestUnresponsiveHub_OneSourceDelaysNoOther(t *testing.T) {
	clusterCRD(t)
	for _, tt := range []struct {
		name string
		hold func(r *http.Request) bool
		// waits is a registration whose source does not respond; serves is one whose source
		// responds.
		waits, serves string
	}{
		{"the Secrets", func(r *http.Request) bool {
			return strings.HasSuffix(r.URL.Path, "/secrets") && strings.Contains(r.URL.RawQuery, "multicluster-runtime-kubeconfig")
		}, "by-secret", "by-cluster"},
		{"the Clusters", func(r *http.Request) bool { return strings.HasSuffix(r.URL.Path, "/clusters") }, "by-cluster", "by-secret"},
		{"the Secrets of Cluster API", func(r *http.Request) bool {
			return strings.HasSuffix(r.URL.Path, "/secrets") && strings.Contains(r.URL.RawQuery, "cluster-name")
		}, "by-cluster", "by-secret"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			f, release := holding(t, tt.hold)
			f.register("by-secret", kubeconfig(t, targetConfig, ""))
			f.initialize(f.cluster("by-cluster", nil))
			f.capiSecret("by-cluster", kubeconfig(t, targetConfig, ""))
			f.start()
			f.connected(tt.serves)
			for _, name := range []string{tt.waits, "nobody"} { // an unregistered name looks the same as one that cannot be read
				message := f.unavailable(name, CauseConnecting)
				if !strings.Contains(message, "the registrations are being read; if this takes long, see the operator's log") {
					t.Errorf("message %q", message)
				}
			}
			release()
			f.connected(tt.waits)
			f.unavailable("nobody", CauseNotRegistered)
		})
	}
}

func TestUnresponsiveHub_UnreadKubeconfigIsReported(t *testing.T) {
	clusterCRD(t)
	f, release := holding(t, func(r *http.Request) bool { return strings.HasSuffix(r.URL.Path, "/secrets/a-held-kubeconfig") })
	for _, name := range []string{"a-held", "served"} {
		f.initialize(f.cluster(name, nil))
		f.capiSecret(name, kubeconfig(t, targetConfig, ""))
	}
	began := time.Now()
	f.start()
	f.connected("served")
	t.Logf("the other one is connected after %s", time.Since(began).Round(time.Millisecond))
	f.unavailable("nobody", CauseNotRegistered) // an unreadable Cluster does not affect other names

	tc := f.shows("a-held", v1alpha1.ConditionAccepted, v1alpha1.ReasonKubeconfigMissing)
	want := "cannot be read from the hub; the operator tries again: no answer in time"
	if c := meta.FindStatusCondition(tc.Status.Conditions, v1alpha1.ConditionAccepted); !strings.Contains(c.Message, want) {
		t.Errorf("message %q", c.Message)
	}
	if message := f.unavailable("a-held", CauseRefused); !strings.Contains(message, want) {
		t.Errorf("message %q", message)
	}
	if len(f.awaitRecorded("Cluster/a-held Warning ClusterRefused")) == 0 {
		t.Errorf("events: %v", f.recorded(""))
	}
	release()
	f.connected("a-held")
	f.shows("a-held", v1alpha1.ConditionReady, v1alpha1.ReasonAllReady)
}

// A controller resolves the cluster again after each change that the registry reports. The registry
// must not report changes only because somebody resolves a cluster whose kubeconfig it still reads.
func TestUnresponsiveHub_WaitingForAKubeconfigCausesNoBusyLoop(t *testing.T) {
	clusterCRD(t)
	f, release := holding(t, func(r *http.Request) bool { return strings.HasSuffix(r.URL.Path, "/secrets/held-kubeconfig") })
	f.initialize(f.cluster("held", nil))
	f.capiSecret("held", kubeconfig(t, targetConfig, ""))
	f.onClusterChange = func(name string) {
		if name == "held" {
			_, _ = f.resolve(name, "default")
		}
	}
	f.start()
	_, _ = f.resolve("held", "default")                                           // the first pass over a Cinder
	f.shows("held", v1alpha1.ConditionAccepted, v1alpha1.ReasonKubeconfigMissing) // after the first call has reached its deadline
	if n := f.changed("held"); n > 10 {
		t.Errorf("the registry reported %d changes of one cluster that did not change", n)
	}
	release()
	f.connected("held")
}

// The hub can answer 404 for Clusters for a while, for example while their CRD is replaced.
func TestClusterAPI_SurvivesAHubThatStopsServingClustersForAWhile(t *testing.T) {
	clusterCRD(t)
	var missing atomic.Bool
	var refused atomic.Int32
	f, proxy := behindProxy(t, func(w http.ResponseWriter, r *http.Request) bool {
		if !missing.Load() || !strings.HasSuffix(r.URL.Path, "/clusters") {
			return false
		}
		refused.Add(1)
		http.NotFound(w, r)
		return true
	})
	f.initialize(f.cluster("early", nil))
	f.capiSecret("early", kubeconfig(t, targetConfig, ""))
	f.start()
	f.connected("early")

	missing.Store(true)
	proxy.CloseClientConnections() // ends the open watches
	testenv.Within(t, time.Minute, "three refused requests to the hub", func(context.Context) error {
		if n := refused.Load(); n < 3 {
			return fmt.Errorf("%d requests were refused: %w", n, errNotYet)
		}
		return nil
	})
	if _, err := f.resolve("early", "default"); err != nil {
		t.Errorf("a cluster is lost although nobody deregistered it: %v", err)
	}
	missing.Store(false)
	f.initialize(f.cluster("late", nil))
	f.capiSecret("late", kubeconfig(t, targetConfig, ""))
	f.connected("late")
	if len(f.recorded("ClusterDisconnected")) != 0 {
		t.Errorf("events: %v", f.recorded(""))
	}
}

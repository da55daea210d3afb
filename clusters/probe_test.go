// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

func TestProbe_ReadsTheVersionWhereReadyzIsForbidden(t *testing.T) {
	for _, tt := range []struct {
		readyz, version int
		lost            string
	}{
		{http.StatusForbidden, http.StatusOK, ""},
		{http.StatusNotFound, http.StatusOK, ""},
		{http.StatusForbidden, http.StatusInternalServerError, "answered 500 to /version"},
		// The server reports that it is not ready. A response from /version does not change this.
		{http.StatusInternalServerError, http.StatusOK, "answered 500 to /readyz"},
	} {
		t.Run(fmt.Sprintf("readyz %d, version %d", tt.readyz, tt.version), func(t *testing.T) {
			t.Parallel()
			var asked atomic.Int32
			answer := func(w http.ResponseWriter, r *http.Request) bool {
				code := map[string]int{"/readyz": tt.readyz, "/version": tt.version}[r.URL.Path]
				if r.URL.Path == "/version" {
					asked.Add(1)
				}
				if code == 0 || code == http.StatusOK {
					return false
				}
				http.Error(w, "no", code)
				return true
			}
			s := newStage(t, targetConfig, func(http.ResponseWriter, *http.Request) bool { return false })
			f := newFleet(t, func(o *Options) { o.ProbeTimeout, o.CallTimeout = 5*time.Second, 5*time.Second })
			f.register("edge", s.kubeconfig(t))
			f.connected("edge")
			s.act.Store(&answer)
			before := asked.Load()
			if tt.lost == "" {
				testenv.Within(t, soon, "more probes", func(context.Context) error {
					if asked.Load() < before+int32(2*f.opts.ProbeFailures) {
						return errNotYet
					}
					return nil
				})
				f.connected("edge")
				if lost := f.recorded("ClusterUnreachable"); len(lost) != 0 {
					t.Errorf("events: %v", lost)
				}
				return
			}
			tc := f.shows("edge", v1alpha1.ConditionConnected, v1alpha1.ReasonUnreachable)
			if c := meta.FindStatusCondition(tc.Status.Conditions, v1alpha1.ConditionConnected); !strings.Contains(c.Message, tt.lost) {
				t.Errorf("message %q", c.Message)
			}
			leave := func(http.ResponseWriter, *http.Request) bool { return false }
			s.act.Store(&leave)
			f.connected("edge")
		})
	}
}

func TestProbe_MeasuresTheClockOfTheCluster(t *testing.T) {
	t.Parallel()
	s := newStage(t, targetConfig, func(w http.ResponseWriter, r *http.Request) bool {
		if r.URL.Path == "/readyz" || r.URL.Path == "/version" {
			w.Header().Set("Date", time.Now().Add(-time.Hour).UTC().Format(http.TimeFormat))
			_, _ = w.Write([]byte("{}"))
			return true
		}
		return false
	})
	f := newFleet(t, func(o *Options) { o.ProbeTimeout, o.CallTimeout = 5*time.Second, 5*time.Second })
	f.register("edge", s.kubeconfig(t))
	if offset := f.connected("edge").ClockOffset(); offset.Round(time.Minute) != -time.Hour {
		t.Errorf("the offset is %s", offset)
	}
}

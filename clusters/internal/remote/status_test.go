// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package remote

import (
	"cmp"
	"net/url"
	"strings"
	"testing"
	"time"

	"c5c3.io/cinder-operator/clusters/internal/registration"
	"c5c3.io/cinder-operator/clusters/internal/transport"
	"c5c3.io/cinder-operator/clusters/target"
)

// startingStatus returns the status of a cluster before the first attempt to connect.
func startingStatus(t *testing.T, accountNamespace string) *Status {
	reg := &registration.Registration{Server: &url.URL{Host: "edge-1"}}
	opts := &Options{ConnectGrace: time.Hour}
	return NewAccessor(t.Context(), "edge-1", &registration.Parsed{Reg: reg, AccountNamespace: accountNamespace}, opts).Status()
}

// A Cinder loses its Ready condition when it gets the error "connecting". This must not happen
// during the first connection after a restart of the operator.
func TestStatus_IsNeverConnectingDuringTheFirstAttempt(t *testing.T) {
	before := startingStatus(t, "")
	after := (&Accessor{}).disconnect(*before, transport.ErrDeadline, time.Now())
	for st, want := range map[*Status]target.UnavailableCause{before: target.CauseNotKnownYet, &after: target.CauseUnreachable} {
		_, err := st.Resolve("openstack")
		if u, ok := target.AsUnavailable(err); !ok || u.Cause != want {
			t.Errorf("got %v, want the cause %s", err, want)
		}
	}
}

func TestStatus_ServesNothingInTheNamespaceOfItsServiceAccount(t *testing.T) {
	st := startingStatus(t, "there")
	for namespace, want := range map[string]target.UnavailableCause{"there": target.CauseNamespaceReserved, "openstack": target.CauseNotKnownYet} {
		_, err := st.Resolve(namespace)
		err = cmp.Or(st.Admit(namespace, namespace, false), err)
		if u, ok := target.AsUnavailable(err); !ok || u.Cause != want {
			t.Errorf("a Cinder in namespace %s: %v", namespace, err)
		}
		if got := st.serves(namespace, false); got != (namespace == "openstack") {
			t.Errorf("namespace %s is served: %t", namespace, got)
		}
	}
	if _, err := st.Resolve("there"); !strings.Contains(err.Error(), "is connecting") {
		t.Errorf("the deletion of a Cinder: %v", err)
	}
}

func TestMetrics_GroupUnknownStatusCodes(t *testing.T) {
	for code, want := range map[int]string{0: "error", 200: "200", 429: "429", 503: "503", 299: "other", 600: "other", 999: "other"} {
		if got := codeLabel(code); got != want {
			t.Errorf("codeLabel(%d) = %q, want %q", code, got, want)
		}
	}
}

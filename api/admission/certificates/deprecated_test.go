// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package certificates

import (
	"crypto/tls"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"sigs.k8s.io/controller-runtime/pkg/manager"
)

// The check of compatibility does not follow the aliases, so this file uses all released methods
// and fields.
var _ interface {
	prometheus.Collector
	Configure(*tls.Config)
	Check(*http.Request) error
	SetupWithManager(manager.Manager) error
} = (*Certificate)(nil)

func TestDeprecated_NewAppliesTheOptions(t *testing.T) {
	const d = time.Hour
	opts := Options{
		Namespace: "ns", Name: "name", Rotate: true, WithoutWebhooks: true, ExtraNames: []string{"localhost"},
		Timing: Timing{Authority: d, Certificate: d, Lookahead: d, Interval: d, Handover: d, Settle: d},
	}
	c, err := New(opts)
	if err != nil {
		t.Fatal(err)
	}
	if err := c.Check(nil); err == nil || !strings.Contains(err.Error(), "ns/"+opts.SecretName()) {
		t.Errorf("the check without a certificate returns %v", err)
	}
	if got := opts.ServiceName(); got != "name-webhook" {
		t.Errorf("the Service is %q", got)
	}
}

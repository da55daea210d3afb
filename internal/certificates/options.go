// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package certificates

import (
	"cmp"
	"time"
)

// The names of the Service and of the Secret are the name of the webhook configurations with these
// suffixes.
const (
	serviceSuffix = "-webhook"
	secretSuffix  = "-webhook-certificate"
)

// Options configure a Certificate.
type Options struct {
	// Namespace is the namespace of the Secret and of the Service of the webhooks. Required.
	Namespace string
	// Name is the name of both webhook configurations. The Service has the same name with the
	// suffix -webhook, and the Secret with the suffix -webhook-certificate. Required.
	Name string
	// Rotate says that the operator renews the certificate and writes the CA into the webhook
	// configurations. Without it, another system such as cert-manager must do so.
	Rotate bool
	// WithoutWebhooks says that the operator serves no webhooks, and uses the certificate only for
	// its metrics. The operator then neither reads nor writes the webhook configurations.
	WithoutWebhooks bool
	// ExtraNames are additional DNS names in a certificate that the operator creates, such as
	// localhost.
	ExtraNames []string
	// Timing shortens the intervals in tests. Leave it empty otherwise.
	Timing Timing
}

// Timing has the lifetimes and intervals of certificates. A zero field means the default.
type Timing struct {
	// Authority is the lifetime of a CA. Default 10 years. Certificate is the lifetime of a server
	// certificate. Default 1 year.
	Authority, Certificate time.Duration
	// Lookahead is how long before its expiry a certificate is renewed. Default 90 days.
	Lookahead time.Duration
	// Interval is the time between two checks of the Secret and the webhook configurations. A
	// change of either starts a check at once. Default 1 minute.
	Interval time.Duration
	// Handover is how long the webhook configurations keep the previous CAs after a new certificate
	// was created, at least. Default 10 minutes.
	Handover time.Duration
	// Settle is how long replicas still serve a certificate of a previous CA after the Secret has a
	// new one. In this time, every API server reads the new CA from the webhook configurations.
	// Default 10 seconds.
	Settle time.Duration
}

const day = 24 * time.Hour

func (o Options) withDefaults() Options {
	o.Timing.Authority = cmp.Or(o.Timing.Authority, 10*365*day)
	o.Timing.Certificate = cmp.Or(o.Timing.Certificate, 365*day)
	o.Timing.Lookahead = cmp.Or(o.Timing.Lookahead, 90*day)
	o.Timing.Interval = cmp.Or(o.Timing.Interval, time.Minute)
	o.Timing.Handover = cmp.Or(o.Timing.Handover, 10*time.Minute)
	o.Timing.Settle = cmp.Or(o.Timing.Settle, 10*time.Second)
	return o
}

// SecretName returns the name of the Secret that holds the certificate, under tls.crt and tls.key.
func (o Options) SecretName() string { return o.Name + secretSuffix }

// ServiceName returns the name of the Service through which the API server reaches the webhooks.
func (o Options) ServiceName() string { return o.Name + serviceSuffix }

// host returns the DNS name that the API server verifies.
func (o Options) host() string { return o.ServiceName() + "." + o.Namespace + ".svc" }

func (o Options) names() []string {
	return append([]string{o.host(), o.host() + ".cluster.local"}, o.ExtraNames...)
}

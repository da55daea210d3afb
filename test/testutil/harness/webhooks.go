// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package harness

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	// WebhookName is the name of the webhook configurations in config/webhook.
	WebhookName = "cinder-operator"
	// WebhookSecret is the name of the Secret with the certificate, in SystemNamespace.
	WebhookSecret = WebhookName + "-webhook-certificate"
	// WebhookService is the name of the Service that the API server uses for the webhooks, in
	// SystemNamespace.
	WebhookService = WebhookName + "-webhook"
)

// Apply applies a manifest file of the repository. elem is the path below the root of the
// repository.
func (c *Cluster) Apply(t testing.TB, elem ...string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), commandTimeout)
	defer cancel()
	if err := c.applyFile(ctx, filepath.Join(append([]string{c.lab.root}, elem...)...)); err != nil {
		t.Fatal(err)
	}
}

// Root returns a path below the root of the repository.
func (l *Lab) Root(elem ...string) string {
	return filepath.Join(append([]string{l.root}, elem...)...)
}

// Binary returns the path of the lab's program.
func (l *Lab) Binary() string { return l.binary }

// StartWithWebhooks starts an operator with webhooks and applies the Service through which the
// hub's API server reaches them. The API server sends no requests until the test applies the
// webhook configurations.
func (l *Lab) StartWithWebhooks(t testing.TB, args ...string) *Operator {
	t.Helper()
	l.Hub.Apply(t, "config", "webhook", "service.yaml")
	return l.StartBehindService(t, args...)
}

// StartBehindService does the same as StartWithWebhooks for a hub that already has the Service.
func (l *Lab) StartBehindService(t testing.TB, args ...string) *Operator {
	t.Helper()
	address := freeAddress(t)
	l.Run(t, "webhook", HubName, "--service", SystemNamespace+"/"+WebhookService, "--to", address)
	o := l.StartOperator(t, append([]string{"--webhook-bind-address", address, "--webhook-namespace", SystemNamespace}, args...)...)
	o.WebhooksAt = address
	return o
}

// WebhooksAnswer waits until the hub's API server gets responses from the webhooks.
func (l *Lab) WebhooksAnswer(t testing.TB, d time.Duration) {
	t.Helper()
	Eventually(t, d, "the webhooks answer", func(ctx context.Context) error {
		ctx, cancel := context.WithTimeout(ctx, 15*time.Second)
		defer cancel()
		probe := BackupBackend(Cinder("default", "webhooks-answer", ""), "webhooks-answer")
		// The schema accepts this option. Only the webhooks reject it.
		probe.Spec.ExtraOptions = map[string]string{"host": "x"}
		return refusal(l.Hub.Client.Create(ctx, probe, client.DryRunAll))
	})
}

// refusal returns nil if err contains the violation that only the webhooks detect.
func refusal(err error) error {
	for _, cause := range Causes(err) {
		if contains(cause, "host is set by the operator") {
			return nil
		}
	}
	return fmt.Errorf("what the webhooks refuse has the answer: %w", err)
}

// Causes returns the violations in an API server's rejection, each as "FIELD: MESSAGE". It returns
// nothing for other errors.
func Causes(err error) []string {
	status := apierrors.APIStatus(nil)
	if !errors.As(err, &status) || status.Status().Details == nil {
		return nil
	}
	var out []string
	for _, cause := range status.Status().Details.Causes {
		out = append(out, cause.Field+": "+cause.Message)
	}
	return out
}

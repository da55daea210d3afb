// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"context"
	"os"
	"testing"
	"time"

	"github.com/go-logr/logr"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"c5c3.io/cinder-operator/test/testutil/harness"
)

var lab *harness.Lab

func TestMain(m *testing.M) {
	log.SetLogger(logr.Discard())
	os.Exit(harness.Main(m, harness.Options{Targets: 1}, &lab))
}

// withoutWebhooks deletes the webhook configurations and waits until the API server does not use
// them.
func withoutWebhooks(t *testing.T) {
	t.Helper()
	meta := metav1.ObjectMeta{Name: harness.WebhookName}
	lab.Hub.Delete(t, &admissionregistrationv1.MutatingWebhookConfiguration{ObjectMeta: meta})
	lab.Hub.Delete(t, &admissionregistrationv1.ValidatingWebhookConfiguration{ObjectMeta: meta})
	mutating, validating := &admissionregistrationv1.MutatingWebhookConfigurationList{}, &admissionregistrationv1.ValidatingWebhookConfigurationList{}
	for _, list := range []client.ObjectList{mutating, validating} {
		if err := lab.Hub.Client.List(t.Context(), list); err != nil {
			t.Fatal(err)
		}
	}
	if len(mutating.Items) != 0 || len(validating.Items) != 0 {
		t.Fatalf("the hub still has webhook configurations: %v, %v", mutating.Items, validating.Items)
	}
	// The API server reads the configurations from a cache, so the deletion takes effect with a
	// delay.
	harness.Eventually(t, time.Minute, "the API server does not call the webhooks", func(ctx context.Context) error {
		probe := harness.BackupBackend(harness.Cinder("default", "not-asked", ""), "not-asked")
		probe.Spec.ExtraOptions = map[string]string{"host": "x"}
		return lab.Hub.Client.Create(ctx, probe, client.DryRunAll)
	})
}

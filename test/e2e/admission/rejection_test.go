// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"context"
	"os"
	"testing"
	"time"

	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/test/e2e/harness"
)

// The API server rejects each manifest with the webhooks. Without them, it still rejects the
// manifests that violate the schema.
func TestCorpus_IsRejectedByTheSchemaOrTheWebhooks(t *testing.T) {
	all := loadCorpora(t, corpora)
	namespace := lab.Namespace(t, "corpora")
	// The operator serves another namespace, so it does not change the objects of this test.
	lab.StartWithWebhooks(t, "--namespace", "nowhere")
	lab.Hub.Apply(t, "config", "webhook", "manifests.yaml")
	lab.WebhooksAnswer(t, time.Minute)

	enabled, disabled := map[string][]answer{}, map[string][]answer{}
	for _, c := range all {
		enabled[c.folder] = collect(t, c, namespace)
		for i, r := range c.rejections {
			r.compare(t, enabled[c.folder][i])
		}
	}
	t.Run("compatible manifests, with the webhooks", func(t *testing.T) { applyCompatible(t, namespace) })
	if !writing() {
		t.Run("by chainsaw, with the webhooks", func(t *testing.T) {
			lab.Chainsaw(t, "webhooks in (needed, unneeded)", corpora)
		})
	}

	withoutWebhooks(t)
	t.Run("compatible manifests, without the webhooks", func(t *testing.T) { applyCompatible(t, namespace) })
	for _, c := range all {
		disabled[c.folder] = collect(t, c, namespace)
		for i, r := range c.rejections {
			if a := disabled[c.folder][i]; a.text != "" || len(r.rules) == 0 {
				r.compare(t, a)
			}
		}
		golden(t, c, suites(t, c, enabled[c.folder], disabled[c.folder]))
	}
	if writing() {
		t.Fatal("the test wrote the Chainsaw tests; run it again without UPDATE_GOLDEN")
	}
	t.Run("by chainsaw, without the webhooks", func(t *testing.T) {
		lab.Chainsaw(t, "webhooks=unneeded", corpora)
	})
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

func writing() bool { return os.Getenv("UPDATE_GOLDEN") != "" }

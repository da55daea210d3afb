// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"context"
	"errors"
	"testing"
	"time"

	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// asOperator returns a client with the name of the operator's account and the permissions of an
// administrator.
func asOperator(t *testing.T) client.Client {
	t.Helper()
	config := rest.CopyConfig(lab.Hub.Config)
	config.Impersonate = rest.ImpersonationConfig{UserName: "system:serviceaccount:c5c3-system:cinder-operator", Groups: []string{"system:masters"}}
	c, err := client.New(config, client.Options{Scheme: harness.Scheme})
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// invalidObjects returns an object of each kind that only the webhooks reject.
func invalidObjects(namespace string) []client.Object {
	cinder := harness.Cinder(namespace, "unwelcome", "")
	cinder.Spec.ExtraConfig = map[string]map[string]string{"database": {"connection": "x"}}
	backend := harness.Backend(cinder, "unwelcome")
	backend.Spec.ExtraOptions = map[string]string{"backend_host": "x"}
	backup := harness.BackupBackend(cinder, "unwelcome")
	backup.Spec.ExtraOptions = map[string]string{"host": "x"}
	out := []client.Object{cinder, backend, backup}
	for _, obj := range out {
		obj.SetFinalizers([]string{"example.org/one", "example.org/two"})
	}
	return out
}

func TestWebhooks_AreNotNeededByTheOperatorOrForDeletions(t *testing.T) {
	namespace := lab.Namespace(t, "exempt")
	operator := lab.StartWithWebhooks(t, "--namespace", "nowhere")
	lab.Hub.Apply(t, "config", "webhook", "manifests.yaml")
	lab.WebhooksAnswer(t, time.Minute)
	account := asOperator(t)

	for _, obj := range invalidObjects(namespace) {
		if err := lab.Hub.Client.Create(t.Context(), obj.DeepCopyObject().(client.Object)); len(harness.Causes(err)) == 0 {
			t.Fatalf("the webhooks accept an invalid %T: %v", obj, err)
		}
		if err := account.Create(t.Context(), obj); err != nil {
			t.Fatalf("the operator cannot create a %T: %v", obj, err)
		}
		if c, ok := obj.(*v1alpha1.Cinder); ok && (c.Spec.API != nil || c.Spec.Logging != nil) {
			t.Error("the webhooks added defaults to an object of the operator")
		}
		labelled := obj.DeepCopyObject().(client.Object)
		labelled.SetLabels(map[string]string{"a": "b"})
		if err := lab.Hub.Client.Update(t.Context(), labelled.DeepCopyObject().(client.Object)); len(harness.Causes(err)) == 0 {
			t.Errorf("the webhooks accept a change of an invalid %T: %v", obj, err)
		}
		if err := account.Update(t.Context(), labelled); err != nil {
			t.Errorf("the operator cannot change a %T: %v", obj, err)
		}
		generation := labelled.GetGeneration()
		labelled.SetFinalizers([]string{"example.org/one"})
		if err := lab.Hub.Client.Update(t.Context(), labelled); err != nil {
			t.Errorf("the removal of a finalizer from a %T is rejected: %v", obj, err)
		}
		if labelled.GetGeneration() != generation {
			t.Errorf("the removal of a finalizer changed the spec of a %T", obj)
		}
	}

	// Without the operator, the webhooks have no server. The API server then rejects the requests
	// of other users.
	operator.Stop(t)
	harness.Eventually(t, time.Minute, "requests of other users are rejected", func(ctx context.Context) error {
		if err := lab.Hub.Client.Create(ctx, harness.Cinder(namespace, "welcome", ""), client.DryRunAll); err != nil {
			return nil
		}
		return errors.New("the API server accepts a Cinder without an answer of the webhooks")
	})
	for _, obj := range invalidObjects(namespace) {
		key := client.ObjectKeyFromObject(obj)
		lab.Hub.Get(t, key, obj)
		obj.SetAnnotations(map[string]string{"a": "b"})
		if err := account.Update(t.Context(), obj); err != nil {
			t.Errorf("the operator cannot change a %T without the webhooks: %v", obj, err)
		}
		if err := lab.Hub.Client.Delete(t.Context(), obj); err != nil {
			t.Errorf("the deletion of a %T needs the webhooks: %v", obj, err)
		}
		lab.Hub.Get(t, key, obj)
		if obj.GetDeletionTimestamp() == nil {
			t.Fatalf("the %T is not being deleted", obj)
		}
		obj.SetFinalizers(nil)
		if err := lab.Hub.Client.Update(t.Context(), obj); err != nil {
			t.Errorf("the removal of the last finalizer of a %T needs the webhooks: %v", obj, err)
		}
		lab.Hub.WaitGone(t, time.Minute, obj)
	}
}

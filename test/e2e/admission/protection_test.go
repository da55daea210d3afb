// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"context"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/projection"
	"c5c3.io/cinder-operator/test/corpus"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// Some rules of the webhooks protect other users than the author of an object. Without the
// webhooks, the API server stores objects that violate these rules. The operator must then ignore
// the forbidden values, and a condition must name them.
func TestSecurityRules_HoldWithoutTheWebhooks(t *testing.T) {
	withoutWebhooks(t)
	lab.StartOperator(t)
	stored := map[client.Object]corpus.Manifest{}
	for i, m := range protectingManifests(t) {
		obj := typed(t, m)
		// A Cinder can have many backends, but only one backup backend.
		if _, many := obj.(*v1alpha1.CinderBackend); many {
			obj.SetNamespace("protected-from-backends")
			if obj.GetName() == "storage" {
				obj.SetName(fmt.Sprintf("storage-%d", i))
			}
		} else {
			obj.SetNamespace(fmt.Sprintf("protected-%d", i))
		}
		prepare(t, obj)
		if err := lab.Hub.Client.Create(t.Context(), obj); err == nil {
			stored[obj] = m
		} else if !apierrors.IsInvalid(err) { // the schema contains some of the rules too
			t.Fatalf("create %s: %v", m.File, err)
		}
	}
	if len(stored) < 60 {
		t.Errorf("the API server stored only %d manifests", len(stored))
	}
	for obj, m := range stored {
		harness.Eventually(t, harness.ReadyTimeout, m.File, func(ctx context.Context) error {
			if err := lab.Hub.Client.Get(ctx, client.ObjectKeyFromObject(obj), obj); err != nil {
				return err
			}
			return isProcessed(obj, m.Head["says"][0])
		})
	}

	control := map[string]bool{"registry.example.org": false, "enabled_backends = storage-": false, "auth_strategy = noauth": false}
	for child, text := range children(t) {
		if strings.Contains(text, "attacker") {
			t.Errorf("%s contains a forbidden value: %s", child, text)
		}
		for word := range control {
			control[word] = control[word] || strings.Contains(text, word)
		}
	}
	for word, found := range control {
		if !found {
			t.Errorf("no child contains %q, so the search does not work", word)
		}
	}
}

// protectingManifests returns the manifests that violate a rule which protects other users.
func protectingManifests(t *testing.T) []corpus.Manifest {
	t.Helper()
	return slices.DeleteFunc(corpus.Load(t, "invalid-*-cr/[0-9]*.yaml"), func(m corpus.Manifest) bool { return len(m.Head["says"]) == 0 })
}

func typed(t *testing.T, m corpus.Manifest) client.Object {
	t.Helper()
	obj, err := harness.Scheme.New(m.Object.GroupVersionKind())
	if err == nil {
		err = runtime.DefaultUnstructuredConverter.FromUnstructured(m.Object.Object, obj)
	}
	if err != nil {
		t.Fatalf("%s: %v", m.File, err)
	}
	return obj.(client.Object)
}

// prepare creates the namespace, the Secrets and the Cinder that a manifest refers to.
func prepare(t *testing.T, obj client.Object) {
	t.Helper()
	namespace := lab.Namespace(t, obj.GetNamespace())
	for name, data := range map[string]map[string]string{
		"cinder-db":          {"username": "cinder", "password": "secret"},
		"cinder-bus":         {"transport_url": "rabbit://cinder:secret@rabbitmq.example.org/" + namespace},
		"cinder-user":        {"password": "secret"},
		"ceph-client-cinder": {"userKey": "c2VjcmV0"},
	} {
		lab.Hub.Ensure(t, &corev1.Secret{Namespace: namespace, Name: name, StringData: data})
	}
	cinder := obj
	if _, isCinder := obj.(*v1alpha1.Cinder); !isCinder {
		cinder = corpus.Load(t, "invalid-cinder-cr/base.yaml")[0].Object
		cinder.SetNamespace(namespace)
	}
	// All Cinders of the corpus name one database.
	cinder.SetAnnotations(labels.Merge(cinder.GetAnnotations(), labels.Set{v1alpha1.AnnotationAllowSharing: "true"}))
	if cinder != obj {
		lab.Hub.Ensure(t, cinder)
	}
}

// refused matches the message of a condition if the operator does not render the object.
var refused = regexp.MustCompile(`cannot be rendered`)

// isProcessed returns an error until a condition of the object contains the text, and the operator
// either uses the object or refuses to render it. The operator uses a Cinder without a backend if
// its API is available.
func isProcessed(obj client.Object, message string) error {
	conditions := harness.Conditions(obj)
	done := meta.IsStatusConditionTrue(conditions, v1alpha1.ConditionReady) || meta.IsStatusConditionTrue(conditions, v1alpha1.ConditionDeploymentReady)
	found := false
	for _, c := range conditions {
		done = done || c.Reason == v1alpha1.ReasonConfigError || refused.MatchString(c.Message)
		found = found || strings.Contains(c.Message, message)
	}
	if !done || !found {
		return fmt.Errorf("used or refused: %t, a condition contains %q: %t; conditions: %+v", done, message, found, conditions)
	}
	return nil
}

// children returns the children of all Cinders on the hub as JSON, with the decoded data of
// Secrets.
func children(t *testing.T) map[string]string {
	t.Helper()
	out := map[string]string{}
	for _, list := range harness.ChildLists() {
		if err := lab.Hub.Client.List(t.Context(), list, client.HasLabels{projection.LabelOwnerName}); err != nil {
			t.Fatal(err)
		}
		if err := meta.EachListItem(list, func(o runtime.Object) error {
			text, err := json.Marshal(o)
			if secret, ok := o.(*corev1.Secret); ok {
				// The record is a copy of the specs. No pod mounts it, and the renderers check it like a spec.
				delete(secret.Data, "applied.json")
				text, err = json.Marshal(secret)
				text = fmt.Appendf(text, "%s", secret.Data)
			}
			out[fmt.Sprintf("%T %s", o, client.ObjectKeyFromObject(o.(client.Object)))] = string(text)
			return err
		}); err != nil {
			t.Fatal(err)
		}
	}
	return out
}

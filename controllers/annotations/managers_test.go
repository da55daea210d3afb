// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package annotations

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func TestToApply(t *testing.T) {
	const (
		paused, reason = v1alpha1.AnnotationPaused, v1alpha1.AnnotationPausedReason
		update, apply  = metav1.ManagedFieldsOperationUpdate, metav1.ManagedFieldsOperationApply
	)
	type entries = []metav1.ManagedFieldsEntry
	entry := func(manager string, operation metav1.ManagedFieldsOperationType, keys ...string) metav1.ManagedFieldsEntry {
		fields := `{"f:metadata":{"f:annotations":{".":{},"f:` + strings.Join(keys, `":{},"f:`) + `":{}}}}`
		return metav1.ManagedFieldsEntry{Manager: manager, Operation: operation, FieldsV1: metav1.NewFieldsV1(fields)}
	}
	for name, tc := range map[string]struct {
		entries entries
		want    map[string]string
	}{
		"kubectl annotate":             {entries{entry("kubectl-annotate", update, paused, "other")}, map[string]string{paused: "true"}},
		"the plugin of an old release": {entries{entry("kubectl-cinder", update, paused)}, map[string]string{paused: "true"}},
		"a second annotation": {
			entries{entry(fieldManager, apply, paused), entry("kubectl-edit", update, reason)}, map[string]string{paused: "true", reason: "why"},
		},
		"shared already":             {entries{entry("kubectl-annotate", update, paused), entry(fieldManager, apply, paused)}, nil},
		"from Git":                   {entries{entry("kustomize-controller", apply, paused)}, nil},
		"kubectl on the server side": {entries{entry("kubectl", apply, paused)}, nil},
		"a manager that Flux leaves": {entries{entry("helm", update, paused)}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			obj, err := toApply(&metav1.ObjectMeta{ManagedFields: tc.entries, Annotations: map[string]string{paused: "true", reason: "why", "other": "x"}})
			var got map[string]string
			if obj != nil {
				got = obj.GetAnnotations()
			}
			if diff := cmp.Diff(tc.want, got); err != nil || diff != "" {
				t.Errorf("error %v, annotations (-want +got):\n%s", err, diff)
			}
		})
	}
}

func TestToApply_KeepsASuspensionFromKubectl(t *testing.T) {
	c := &unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{"suspend": true, "stopped": true}}}
	c.SetManagedFields([]metav1.ManagedFieldsEntry{
		{Manager: "kubectl-patch", Operation: metav1.ManagedFieldsOperationUpdate, FieldsV1: metav1.NewFieldsV1(`{"f:spec":{"f:suspend":{},"f:image":{"f:tag":{}}}}`)},
	})
	obj, err := toApply(c, switchesOf(c)...)
	if err != nil || obj == nil || !cmp.Equal(obj.Object["spec"], map[string]any{"suspend": true}) {
		t.Errorf("got %v and the error %v", obj, err)
	}
}

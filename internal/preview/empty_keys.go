// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/json"

	"c5c3.io/cinder-operator/internal/crdschema"
)

// A create or a patch drops a key without a value. Server-side apply keeps the null, and the schema refuses it.

const refusedByApply = "server-side apply refuses that, and Flux then applies nothing of its Kustomization; remove the key"

// emptyKeys returns the paths of the nulls that the schema does not allow. Call it before the object is decoded.
func emptyKeys(s *crdschema.Schema, u *unstructured.Unstructured) map[string]bool {
	paths := map[string]bool{}
	s.Walk(u, nil, func(f crdschema.Field) {
		if f.Value == nil && f.Parent != nil && !f.Schema.Nullable {
			paths[f.Path] = true
		}
	})
	return paths
}

// manifestOf returns the manifest of an old object. A hub has it only after a client-side apply.
func (n *namespace) manifestOf(old *unstructured.Unstructured) *unstructured.Unstructured {
	if n.in.Hub == nil {
		return old
	}
	u := &unstructured.Unstructured{}
	_ = json.Unmarshal([]byte(old.GetAnnotations()[corev1.LastAppliedConfigAnnotation]), &u.Object) // without it, each empty key is new
	return u
}

// refuseEmptyKeys refuses the new nulls that no default has replaced. Server-side apply also makes a null of a block from
// which it removes the last entry.
func (a *answer) refuseEmptyKeys(s *crdschema.Schema, u, old *unstructured.Unstructured, nulls, oldNulls map[string]bool) {
	s.Walk(u, old, func(f crdschema.Field) {
		delete(nulls, f.Path)
		is, isBlock := f.Value.(map[string]any)
		was, _ := f.Stored.(map[string]any)
		switch emptied := isBlock && f.Merged && len(is) == 0 && len(was) > 0; {
		case !emptied, f.Schema.Default.Object != nil:
		case f.Schema.Nullable:
			f.Set(nil)
		default:
			a.refusals = append(a.refusals, Finding{Reason: EmptyKey, Field: f.Path, Message: "loses its last entry; " + refusedByApply})
		}
	})
	for _, path := range slices.Sorted(maps.Keys(nulls)) {
		if oldNulls[path] { // the tool may use client-side apply
			a.emptyKeys = append(a.emptyKeys, path)
			delete(nulls, path)
			continue
		}
		a.refusals = append(a.refusals, Finding{Reason: EmptyKey, Field: path, Message: "has no value; " + refusedByApply})
	}
}

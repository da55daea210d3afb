// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"encoding/json"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/address"
	"c5c3.io/cinder-operator/internal/crdschema"
)

// assumeInstalled gives the manifest of a Cinder the status that it has when it runs. An export of a hub keeps its own.
func assumeInstalled(u *unstructured.Unstructured) (*object, error) {
	obj, err := newObject(u)
	if err != nil {
		return nil, err
	}
	c, ok := obj.typed.(*v1alpha1.Cinder)
	if !ok || c.Status.InstalledRelease != "" {
		return obj, nil
	}
	database, _ := address.DatabaseID(c)
	status := map[string]any{
		"installedRelease": c.Spec.OpenStackRelease,
		"schema":           map[string]any{"database": database, "image": c.Spec.Image.Reference(), "release": c.Spec.OpenStackRelease},
	}
	if c.Stopped() {
		status["stop"] = map[string]any{"stoppedAt": time.Unix(0, 0).UTC().Format(time.RFC3339)} // no rule reads the time
	}
	u.Object["status"] = status
	return newObject(u)
}

// dropEmptyKeys removes the keys without a value that no hub stores, so that an update cannot keep them as it may keep
// another invalid value. A hub stores only those of the maps of options: a block is nullable so that a rule can refuse it.
func dropEmptyKeys(s *crdschema.Schema, u *unstructured.Unstructured) {
	s.Walk(u, nil, func(f crdschema.Field) {
		if isOptions := f.Schema.Nullable && f.Schema.AdditionalProperties != nil; f.Value == nil && !isOptions {
			delete(f.Parent, f.Name)
		}
	})
}

// keepStoredFields gives a manifest the parts of the stored object that an apply does not replace: the status, and a stop
// or an annotation of the operator that no manifest has set.
func keepStoredFields(u, old *unstructured.Unstructured) {
	if status, ok := old.Object["status"]; ok {
		u.Object["status"] = status
	}
	u.SetGeneration(old.GetGeneration())
	u.SetDeletionTimestamp(old.GetDeletionTimestamp())
	u.SetManagedFields(nil)
	paths := [][]string{{"spec", "stopped"}}
	for key := range ownAnnotations(old) {
		paths = append(paths, []string{"metadata", "annotations", key})
	}
	for _, path := range paths {
		value, stored, _ := unstructured.NestedFieldNoCopy(old.Object, path...)
		_, given, _ := unstructured.NestedFieldNoCopy(u.Object, path...)
		if stored && !given && setByHand(old, path) {
			_ = unstructured.SetNestedField(u.Object, value, path...) // the schema refuses a spec that is no object
		}
	}
}

// ownAnnotations returns the annotations that tell the operator something.
func ownAnnotations(obj metav1.Object) map[string]any {
	own := map[string]any{}
	for key, value := range obj.GetAnnotations() {
		if strings.HasPrefix(key, v1alpha1.GroupName+"/") {
			own[key] = value
		}
	}
	return own
}

// setByHand reports whether a field has a manager other than the tool that applies the manifests.
func setByHand(u *unstructured.Unstructured, path []string) bool {
	managed := make([]string, len(path))
	for i, name := range path {
		managed[i] = "f:" + name
	}
	return slices.ContainsFunc(u.GetManagedFields(), func(entry metav1.ManagedFieldsEntry) bool {
		var fields map[string]any
		if entry.FieldsV1 == nil || json.Unmarshal(entry.FieldsV1.GetRawBytes(), &fields) != nil {
			return false
		}
		_, owns, _ := unstructured.NestedFieldNoCopy(fields, managed...)
		// Each manifest has a spec with more than a stop.
		spec, _ := fields["f:spec"].(map[string]any)
		delete(spec, "f:stopped")
		return owns && len(spec) == 0
	})
}

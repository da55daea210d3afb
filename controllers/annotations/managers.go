// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package annotations

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

const fieldManager = "cinder-operator-annotations"

var keys = []string{
	v1alpha1.AnnotationPaused, v1alpha1.AnnotationPausedReason, v1alpha1.AnnotationAcceptCluster, v1alpha1.AnnotationAcceptDatabase,
	v1alpha1.AnnotationAbandonChildren, v1alpha1.AnnotationDetachWithVolumes, v1alpha1.AnnotationIgnoreStaleServices, v1alpha1.AnnotationAcceptDataLoss,
	v1alpha1.AnnotationSkipImageCheck, v1alpha1.AnnotationAllowSharing,
	v1alpha1.AnnotationApplyNow, v1alpha1.AnnotationApplyNowWithoutUpgrade, v1alpha1.AnnotationForgetRollout,
	v1alpha1.AnnotationSuspended, v1alpha1.AnnotationApprove, v1alpha1.AnnotationResume,
}

// switchesOf returns the argument of toApply.
func switchesOf(obj *unstructured.Unstructured) []string {
	return slices.DeleteFunc([]string{"stopped", "suspend"}, func(name string) bool {
		set, _, _ := unstructured.NestedBool(obj.Object, "spec", name)
		return !set
	})
}

// toApply returns an object with the fields that the operator must apply, or nil if it need not write. switches are the fields of
// the spec that an emergency can set, and that are true.
//
// It leaves out those that only a server-side apply has set. Their manager removes them by leaving them
// out of its next apply, and a second manager would prevent that.
func toApply(obj metav1.Object, switches ...string) (*unstructured.Unstructured, error) {
	wanted, ours := sets.New[string](), sets.New[string]()
	for _, entry := range obj.GetManagedFields() {
		byKubectl := entry.Operation == metav1.ManagedFieldsOperationUpdate && strings.HasPrefix(entry.Manager, "kubectl")
		byOthers := !byKubectl && entry.Manager != fieldManager
		if entry.FieldsV1 == nil || byOthers {
			continue
		}
		var fields struct {
			Metadata struct {
				Annotations map[string]struct{} `json:"f:annotations"`
			} `json:"f:metadata"`
			Spec map[string]struct{} `json:"f:spec"`
		}
		if err := json.Unmarshal(entry.FieldsV1.GetRawBytes(), &fields); err != nil {
			return nil, fmt.Errorf("read the fields of manager %s: %w", entry.Manager, err)
		}
		managed := slices.DeleteFunc(slices.Clone(keys), func(key string) bool {
			_, owned := fields.Metadata.Annotations["f:"+key]
			_, set := obj.GetAnnotations()[key]
			return !owned || !set
		})
		for _, name := range switches {
			if _, owned := fields.Spec["f:"+name]; owned {
				managed = append(managed, name)
			}
		}
		wanted.Insert(managed...)
		if !byKubectl {
			ours.Insert(managed...)
		}
	}
	if wanted.Equal(ours) {
		return nil, nil
	}
	out, spec, annotations := &unstructured.Unstructured{Object: map[string]any{}}, map[string]any{}, map[string]string{}
	for key := range wanted {
		if slices.Contains(switches, key) {
			out.Object["spec"], spec[key] = spec, true
		} else {
			annotations[key] = obj.GetAnnotations()[key]
		}
	}
	out.SetAnnotations(annotations)
	return out, nil
}

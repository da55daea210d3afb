// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package annotations

import (
	"encoding/json"
	"fmt"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

const fieldManager = "cinder-operator-annotations"

var keys = []string{
	v1alpha1.AnnotationPaused, v1alpha1.AnnotationPausedReason, v1alpha1.AnnotationAcceptCluster,
	v1alpha1.AnnotationAbandonChildren, v1alpha1.AnnotationDetachWithVolumes, v1alpha1.AnnotationIgnoreStaleServices,
	v1alpha1.AnnotationApplyNow, v1alpha1.AnnotationApplyNowWithoutUpgrade, v1alpha1.AnnotationForgetRollout,
	v1alpha1.AnnotationSuspended, v1alpha1.AnnotationApprove, v1alpha1.AnnotationResume,
}

// toApply returns the annotations that the operator must apply, or nil if it need not write.
//
// It leaves out those that only a server-side apply has set. Their manager removes them by leaving them
// out of its next apply, and a second manager would prevent that.
func toApply(obj metav1.Object) (map[string]string, error) {
	out, ours := map[string]string{}, map[string]bool{}
	for _, entry := range obj.GetManagedFields() {
		byKubectl := entry.Operation == metav1.ManagedFieldsOperationUpdate && strings.HasPrefix(entry.Manager, "kubectl")
		if entry.FieldsV1 == nil || !byKubectl && entry.Manager != fieldManager {
			continue
		}
		var fields struct {
			Metadata struct {
				Annotations map[string]struct{} `json:"f:annotations"`
			} `json:"f:metadata"`
		}
		if err := json.Unmarshal(entry.FieldsV1.GetRawBytes(), &fields); err != nil {
			return nil, fmt.Errorf("read the fields of manager %s: %w", entry.Manager, err)
		}
		for _, key := range keys {
			_, managed := fields.Metadata.Annotations["f:"+key]
			value, set := obj.GetAnnotations()[key]
			if !managed || !set {
				continue
			}
			out[key] = value
			if !byKubectl {
				ours[key] = true
			}
		}
	}
	if len(out) == len(ours) {
		return nil, nil
	}
	return out, nil
}

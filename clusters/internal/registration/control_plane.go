// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package registration

import (
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// controlPlaneInitialized reports whether Cluster API has seen the control plane of a Cluster come up.
// It sets the field only for a Cluster with a controlPlaneRef. If single Machines are the control
// plane, it sets only the condition.
func controlPlaneInitialized(cluster *unstructured.Unstructured) bool {
	if initialized, _, _ := unstructured.NestedBool(cluster.Object, "status", "initialization", "controlPlaneInitialized"); initialized {
		return true
	}
	conditions, _, _ := unstructured.NestedSlice(cluster.Object, "status", "conditions")
	return slices.ContainsFunc(conditions, func(item any) bool {
		condition, _ := item.(map[string]any)
		return condition["type"] == "ControlPlaneInitialized" && condition["status"] == "True"
	})
}

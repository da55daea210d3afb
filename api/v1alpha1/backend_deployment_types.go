// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"cmp"
	"fmt"
	"maps"

	corev1 "k8s.io/api/core/v1"
)

// BackendDeploymentSpec configures the pod of one volume or backup service. Each
// field that is set replaces the same field of spec.volume.deployment or
// spec.backup.deployment of the Cinder, and an empty value means none. Labels and
// annotations are added to those of the Cinder.
type BackendDeploymentSpec struct {
	// resources are the container's requests and limits. CPU and memory have the same
	// defaults as in the Cinder.
	// +optional
	// +kubebuilder:validation:XValidation:rule=`!has(self.limits) || ['cpu', 'memory', 'ephemeral-storage'].all(k, !(k in self.limits) || type(self.limits[k]) == int || self.limits[k].matches(r'[eE]\PL') || isQuantity(self.limits[k]))`,message="cpu, memory and ephemeral-storage must be numbers with an optional unit, such as 500m, 512Mi or 2Gi",fieldPath=".limits"
	// +kubebuilder:validation:XValidation:rule=`!has(self.requests) || ['cpu', 'memory', 'ephemeral-storage'].all(k, !(k in self.requests) || type(self.requests[k]) == int || self.requests[k].matches(r'[eE]\PL') || isQuantity(self.requests[k]))`,message="cpu, memory and ephemeral-storage must be numbers with an optional unit, such as 500m, 512Mi or 2Gi",fieldPath=".requests"
	Resources *corev1.ResourceRequirements `json:"resources,omitempty"`

	// nodeSelector has the labels that a node must have to run the pod.
	// +optional
	NodeSelector map[string]string `json:"nodeSelector,omitzero"`

	// tolerations let the pod run on nodes with matching taints.
	// +optional
	// +listType=atomic
	Tolerations []corev1.Toleration `json:"tolerations,omitzero"`

	// affinity has the scheduling constraints of the pod.
	// +optional
	Affinity *corev1.Affinity `json:"affinity,omitempty"`

	// PodMetadata is added to the pod. It takes precedence over the values of the Cinder.
	PodMetadata `json:",inline"`
}

// Over returns a copy of the Cinder's settings for all such services, with those of the backend
// applied. shared may be nil.
func (b *BackendDeploymentSpec) Over(shared *DeploymentSpec) *DeploymentSpec {
	d, own := cmp.Or(shared, &DeploymentSpec{}).DeepCopy(), b.DeepCopy()
	d.Resources, d.Affinity = cmp.Or(own.Resources, d.Resources), cmp.Or(own.Affinity, d.Affinity)
	if own.NodeSelector != nil {
		d.NodeSelector = own.NodeSelector
	}
	if own.Tolerations != nil {
		d.Tolerations = own.Tolerations
	}
	merge := func(all, own map[string]string) map[string]string {
		out := map[string]string{}
		maps.Copy(out, all)
		maps.Copy(out, own)
		return out
	}
	d.PodLabels, d.PodAnnotations = merge(d.PodLabels, own.PodLabels), merge(d.PodAnnotations, own.PodAnnotations)
	return d
}

// ImageMismatch returns a message if the backend has its own image, and that image belongs to another
// release than the given one.
func (b *CinderBackend) ImageMismatch(release string) string {
	if image := b.Spec.Image; image != nil && image.Release() != release {
		return fmt.Sprintf("spec.image.tag %q of CinderBackend %s does not belong to release %s", image.Tag, b.Name, release)
	}
	return ""
}

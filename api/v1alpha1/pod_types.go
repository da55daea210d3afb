// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"k8s.io/apimachinery/pkg/api/resource"
)

// IDSource selects the source of the user ID and the group ID of the pods.
//
// +kubebuilder:validation:Enum=Fixed;FromCluster
type IDSource string

// The sources of the IDs.
const (
	IDsFixed       IDSource = "Fixed"
	IDsFromCluster IDSource = "FromCluster"
)

// PodMetadata has labels and annotations for pods. A change restarts the pods.
type PodMetadata struct {
	// podLabels are added to the pods. Labels of a single service or of the Jobs take
	// precedence over spec.podLabels. Keys that the operator or Kubernetes sets are
	// not allowed. At most 32.
	// +optional
	// +kubebuilder:validation:MaxProperties=32
	// +kubebuilder:validation:XValidation:rule=`self.all(k, !k.matches(r'^(app\.kubernetes\.io/(name|instance|component|managed-by)|pod-template-hash|job-name|controller-uid|batch\.kubernetes\.io/.*|(.*\.)?c5c3\.io/.*)$'))`,message="must not have a key that the operator or Kubernetes sets: app.kubernetes.io/name, /instance, /component and /managed-by, pod-template-hash, job-name, controller-uid, and all of batch.kubernetes.io and c5c3.io"
	PodLabels map[string]string `json:"podLabels,omitempty"`

	// podAnnotations are added to the pods, with the same rules as podLabels. At most
	// 32.
	// +optional
	// +kubebuilder:validation:MaxProperties=32
	// +kubebuilder:validation:XValidation:rule=`self.all(k, !k.matches(r'^(app\.kubernetes\.io/(name|instance|component|managed-by)|pod-template-hash|job-name|controller-uid|batch\.kubernetes\.io/.*|(.*\.)?c5c3\.io/.*)$'))`,message="must not have a key that the operator or Kubernetes sets: app.kubernetes.io/name, /instance, /component and /managed-by, pod-template-hash, job-name, controller-uid, and all of batch.kubernetes.io and c5c3.io"
	PodAnnotations map[string]string `json:"podAnnotations,omitempty"`
}

// ImageConversionSpec describes a generic ephemeral volume. Kubernetes creates it
// with the pod, and deletes it with the pod.
type ImageConversionSpec struct {
	// size is the size of the volume, such as 200Gi. It must hold the largest image
	// and its raw data. With more room, several images are converted at once.
	// +required
	// +kubebuilder:validation:XValidation:rule=`type(self) == int ? self > 0 : self.matches(r'[eE].?0*[1-9][0-9]{3}') || isQuantity(self) && quantity(self).isGreaterThan(quantity('0'))`,message="must be a size above zero with its unit, such as 200Gi"
	Size resource.Quantity `json:"size"`

	// storageClassName is the StorageClass of the volume. It must not use this
	// Cinder: the pod could not start while its own service is down. Defaults to the
	// default StorageClass of the cluster.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?$`
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?$')`,message="must be the name of an object: lower-case letters, digits, hyphens and dots, with a letter or digit at both ends"
	StorageClassName string `json:"storageClassName,omitempty"`
}

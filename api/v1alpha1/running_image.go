// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// RunningImage is the image of the pods of a Deployment.
type RunningImage struct {
	// digest is the digest that the pods report, also if the spec has only a tag. It is
	// not set if they report none, or different ones.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	Digest string `json:"digest,omitempty"`

	// deploymentGeneration is the generation of the Deployment whose pods were read.
	// +optional
	DeploymentGeneration int64 `json:"deploymentGeneration,omitempty"`
}

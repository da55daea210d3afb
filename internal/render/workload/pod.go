// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"maps"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// finishPod sets the fields that the pods of all services and Jobs have in common.
func finishPod(c *v1alpha1.Cinder, component v1alpha1.Component, template *corev1.PodTemplateSpec) {
	added := c.Spec.EffectivePodMetadata(component)
	maps.Copy(added.PodLabels, template.Labels)
	maps.Copy(added.PodAnnotations, template.Annotations)
	template.Labels = added.PodLabels
	if len(added.PodAnnotations) > 0 {
		template.Annotations = added.PodAnnotations
	}

	pod := &template.Spec
	pod.ServiceAccountName = strings.TrimSpace(c.Spec.ServiceAccountName)
	// The API server fills each of the two fields from the other. If the operator applied only one, the
	// account would stay after it is removed from the spec.
	pod.DeprecatedServiceAccount = pod.ServiceAccountName
	pod.AutomountServiceAccountToken = new(false)
	pod.EnableServiceLinks = new(false)
	for _, ref := range c.Spec.ImagePullSecrets {
		pod.ImagePullSecrets = append(pod.ImagePullSecrets, corev1.LocalObjectReference{Name: ref.Name})
	}
	pod.SecurityContext = podSecurity()
	for _, group := range c.Spec.SupplementalGroups {
		pod.SecurityContext.SupplementalGroups = append(pod.SecurityContext.SupplementalGroups, int64(group))
	}
	protectExports(pod)
	if c.Spec.UserAndGroupIDs == v1alpha1.IDsFromCluster {
		leaveIDsToCluster(pod)
	}
}

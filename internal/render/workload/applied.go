// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"cmp"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/internal/render"
)

var ownContainers = []string{ContainerAPI, ContainerScheduler, ContainerVolume, ContainerBackup, ContainerReporter, ContainerJob}

// OwnContainer returns the container that the operator has rendered into a live pod template. An admission
// policy may have put others before it. If the template has none, the result is an empty container.
func OwnContainer(pod *corev1.PodSpec) *corev1.Container {
	i := slices.IndexFunc(pod.Containers, func(c corev1.Container) bool { return slices.Contains(ownContainers, c.Name) })
	if i < 0 {
		return &corev1.Container{}
	}
	return &pod.Containers[i]
}

// AppliedImage returns the image of a live Deployment as the operator has applied it. Without
// AnnotationAppliedImage, it is the image of the container, which an admission policy may have rewritten.
func AppliedImage(live *appsv1.Deployment) string {
	return cmp.Or(live.Annotations[render.AnnotationAppliedImage], OwnContainer(&live.Spec.Template.Spec).Image)
}

// RecordImage sets AnnotationAppliedImage on intent. live is nil or empty if the Deployment does not exist. A Deployment
// that shows the image without the annotation gets none, because each write makes its service unready for a moment.
func RecordImage(intent, live *appsv1.Deployment) {
	image := OwnContainer(&intent.Spec.Template.Spec).Image
	if live == nil || metav1.HasAnnotation(live.ObjectMeta, render.AnnotationAppliedImage) || AppliedImage(live) != image {
		metav1.SetMetaDataAnnotation(&intent.ObjectMeta, render.AnnotationAppliedImage, image)
	}
}

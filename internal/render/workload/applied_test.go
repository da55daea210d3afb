// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workload_test

import (
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
)

func TestRecordImage(t *testing.T) {
	t.Parallel()
	deployment := func(image, recorded string) *appsv1.Deployment {
		d := &appsv1.Deployment{}
		d.Spec.Template.Spec.Containers = []corev1.Container{{Name: "proxy", Image: "proxy:1"}, {Name: workload.ContainerVolume, Image: image}}
		if recorded != "" {
			d.Annotations = map[string]string{render.AnnotationAppliedImage: recorded}
		}
		return d
	}
	for name, c := range map[string]struct {
		live *appsv1.Deployment
		want string
	}{
		"a new Deployment":               {nil, "r:2"},
		"the annotation stays":           {deployment("r:2", "r:2"), "r:2"},
		"another image":                  {deployment("r:1", ""), "r:2"},
		"a rewritten image":              {deployment("mirror/r:2", ""), "r:2"},
		"the image of an older operator": {deployment("r:2", ""), ""},
	} {
		intent := deployment("r:2", "")
		workload.RecordImage(intent, c.live)
		if got := intent.Annotations[render.AnnotationAppliedImage]; got != c.want {
			t.Errorf("%s: the annotation is %q, want %q", name, got, c.want)
		}
	}
}

func TestKeptBackend_IgnoresWhatOthersHaveAdded(t *testing.T) {
	t.Parallel()
	const export = "/var/lib/cinder/mnt/0123456789abcdef0123456789abcdef"
	nfs := corev1.VolumeSource{CSI: &corev1.CSIVolumeSource{Driver: workload.NFSDriver}}
	template := corev1.PodTemplateSpec{Spec: corev1.PodSpec{
		Volumes: []corev1.Volume{{Name: "logs", VolumeSource: nfs}, {Name: "export", VolumeSource: nfs}},
		Containers: []corev1.Container{
			{Name: "shipper"},
			{Name: workload.ContainerVolume, VolumeMounts: []corev1.VolumeMount{{Name: "logs", MountPath: "/logs"}, {Name: "export", MountPath: export}}},
		},
	}}
	if got := workload.KeptBackend(render.Backend{}, template, nil).Pod.Exports; len(got) != 1 || got[0].MountPath != export {
		t.Errorf("the exports are %+v", got)
	}
}

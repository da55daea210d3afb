// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workload_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render/rendertest"
	"c5c3.io/cinder-operator/internal/render/workload"
)

func TestVolume_TakesTheSettingsOfItsBackendFirst(t *testing.T) {
	c := rendertest.Cinder()
	c.Spec.Volume = &v1alpha1.VolumeSpec{Deployment: &v1alpha1.DeploymentSpec{
		NodeSelector: map[string]string{"role": "storage"}, Tolerations: []corev1.Toleration{{Key: "storage"}},
		PodAnnotations: map[string]string{"both": "cinder", "shared": "cinder"},
	}}
	unchanged := c.DeepCopy()
	b := rendertest.Backend(rendertest.NFSBackend("a"), "secret", "")
	b.Image = &v1alpha1.ImageSpec{Repository: "registry.example.org/vendor/cinder", Tag: "2026.1"}
	b.Deployment = &v1alpha1.BackendDeploymentSpec{
		NodeSelector:   map[string]string{},
		Resources:      &corev1.ResourceRequirements{Limits: corev1.ResourceList{corev1.ResourceMemory: resource.MustParse("3Gi")}},
		PodAnnotations: map[string]string{"both": "backend"},
	}
	template := workload.Volume(c, rendertest.Facts(), b).Spec.Template
	pod, container := template.Spec, template.Spec.Containers[0]
	got := []any{
		container.Image, container.Resources.Limits.Memory().String(), container.Resources.Requests.Cpu().String(),
		len(pod.NodeSelector), len(pod.Tolerations), template.Annotations["both"], template.Annotations["shared"],
	}
	if diff := cmp.Diff([]any{"registry.example.org/vendor/cinder:2026.1", "3Gi", "70m", 0, 1, "backend", "cinder"}, got); diff != "" {
		t.Error(diff)
	}
	if diff := cmp.Diff(unchanged, c); diff != "" {
		t.Errorf("the other backends get the settings too:\n%s", diff)
	}
}

func TestAuditPodAndDataCheck_TakeTheMetadataOfTheirServiceAndThenOfJobs(t *testing.T) {
	set := func(value string, keys ...string) v1alpha1.PodMetadata {
		values := map[string]string{}
		for _, key := range keys {
			values[key] = value
		}
		return v1alpha1.PodMetadata{PodLabels: values, PodAnnotations: values}
	}
	c, f, b := rendertest.Cinder(), rendertest.Facts(), rendertest.Backend(rendertest.NFSBackend("a"), "secret", "")
	c.Spec.PodMetadata = set("all", "a", "b", "c", "d")
	c.Spec.Volume = &v1alpha1.VolumeSpec{Deployment: &v1alpha1.DeploymentSpec{PodMetadata: set("volume", "b", "c", "d")}}
	b.Deployment = &v1alpha1.BackendDeploymentSpec{PodMetadata: set("backend", "c", "d")}
	c.Spec.Jobs = &v1alpha1.JobSpec{PodMetadata: set("jobs", "d")}
	service, task := workload.Volume(c, f, b), workload.AuditRequest{Part: workload.AuditVolumes}
	audit, err := workload.AuditPod(c, service, task, resource.MustParse(workload.AuditMemory))
	if err != nil {
		t.Fatal(err)
	}
	check, err := workload.DataCheck(c, f, "check", "key", service, task)
	if err != nil {
		t.Fatal(err)
	}
	for name, tc := range map[string]struct {
		pod  corev1.PodTemplateSpec
		want []string
	}{
		"service":    {service.Spec.Template, []string{"all", "volume", "backend", "backend"}},
		"audit":      {*audit, []string{"all", "volume", "backend", "jobs"}},
		"data check": {check.Spec.Template, []string{"all", "volume", "backend", "jobs"}},
		// It reads only the database, and must run also after the storage network is gone.
		"detach": {workload.BackendUsage(c, f, rendertest.NFSBackend("a"), "").Spec.Template, []string{"all", "all", "all", "jobs"}},
	} {
		for _, values := range []map[string]string{tc.pod.Labels, tc.pod.Annotations} {
			if diff := cmp.Diff(tc.want, []string{values["a"], values["b"], values["c"], values["d"]}); diff != "" {
				t.Errorf("%s:\n%s", name, diff)
			}
		}
	}
}

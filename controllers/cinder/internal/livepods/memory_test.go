// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package livepods

import (
	"testing"

	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func TestMemoryLimit_NamesTheFieldThatApplies(t *testing.T) {
	backend := func(name string, own *corev1.ResourceRequirements) (b v1alpha1.CinderBackend) {
		b.Name, b.Spec.CinderRef.Name, b.Spec.Deployment = name, "c", &v1alpha1.BackendDeploymentSpec{Resources: own}
		return b
	}
	backends := []v1alpha1.CinderBackend{backend("a", nil), backend("b", &corev1.ResourceRequirements{})}
	for component, want := range map[string]string{
		"api":       "api: spec.api.deployment.resources.limits.memory",
		"scheduler": "scheduler: spec.scheduler.deployment.resources.limits.memory",
		"backup2":   "backup: spec.backup.deployment.resources.limits.memory",
		"reporter":  "reporter: spec.reporter.resources.limits.memory",
		"job":       "job: spec.jobs.resources.limits.memory",
		"volume-a":  "volume-a: spec.volume.deployment.resources.limits.memory",
		"volume2-b": "volume-b: spec.deployment.resources.limits.memory of CinderBackend b",
	} {
		if got, _ := memoryLimit("c", component, backends); got.Workload+": "+got.Field != want {
			t.Errorf("%s has %+v, want %s", component, got, want)
		}
	}
	if got, known := memoryLimit("other", "volume-a", backends); known {
		t.Errorf("the backend of another Cinder has %+v", got)
	}
}

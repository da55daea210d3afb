// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package podstatus

import (
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/internal/render/rendertest"
	"c5c3.io/cinder-operator/internal/render/workload"
)

func TestLastMemoryKill(t *testing.T) {
	t.Parallel()
	kill := ended(137, "OOMKilled", "", 0)
	for name, c := range map[string]struct {
		container     string
		state, last   corev1.ContainerState
		deleted, want bool
	}{
		"the container runs again":  {container: "cinder-api", last: kill, want: true},
		"the later of two kills":    {container: "reporter", state: kill, last: ended(137, "OOMKilled", "", time.Hour), want: true},
		"another SIGKILL":           {container: "cinder-api", last: ended(137, "Error", "", 0)},
		"a sidecar":                 {container: "mesh-proxy", state: kill},
		"the end of a replaced pod": {container: "cinder-volume", state: ended(0, "OOMKilled", "", 0), deleted: true},
	} {
		pod := &corev1.Pod{}
		pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: c.container, State: c.state, LastTerminationState: c.last}}
		if c.deleted {
			pod.DeletionTimestamp = new(metav1.NewTime(noon))
		}
		if at, killed := LastMemoryKill(pod); killed != c.want || killed && !at.Equal(noon) {
			t.Errorf("%s: killed is %t, at %s", name, killed, at)
		}
	}
	for _, c := range workload.DBPurge(rendertest.Cinder(), rendertest.Facts()).Spec.JobTemplate.Spec.Template.Spec.InitContainers {
		pod := &corev1.Pod{Status: corev1.PodStatus{InitContainerStatuses: []corev1.ContainerStatus{{Name: c.Name, State: kill}}}}
		if _, killed := LastMemoryKill(pod); !killed {
			t.Errorf("the init container %s of the purge counts as a sidecar", c.Name)
		}
	}
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package podstatus

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/internal/render/workload"
)

const oomKilled = "OOMKilled"

// ownContainers get their resources from the specs, unlike an injected sidecar. The last one is the init container of the purge.
var ownContainers = []string{
	workload.ContainerAPI, workload.ContainerScheduler, workload.ContainerVolume, workload.ContainerBackup,
	workload.ContainerReporter, workload.ContainerJob, "update-service",
}

// LastMemoryKill returns when the operator's own container in a pod last ended for lack of memory.
func LastMemoryKill(pod *corev1.Pod) (_ time.Time, killed bool) {
	for _, c := range slices.Concat(pod.Status.ContainerStatuses, pod.Status.InitContainerStatuses) {
		if !slices.Contains(ownContainers, c.Name) {
			continue
		}
		ends := []*corev1.ContainerStateTerminated{c.State.Terminated, c.LastTerminationState.Terminated}
		if !pod.DeletionTimestamp.IsZero() {
			// containerd also gives the reason to a normal end, if a child process was killed at any time before.
			ends = ends[1:]
		}
		for _, ended := range ends {
			if ended != nil && ended.Reason == oomKilled {
				return ended.FinishedAt.Time, true
			}
		}
	}
	return time.Time{}, false
}

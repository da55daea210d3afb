// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// MemoryKillStatus says that the kernel has killed a container, or one of its
// processes, for lack of memory.
type MemoryKillStatus struct {
	// workload is api, scheduler, volume-BACKEND, backup, reporter or job.
	// +required
	Workload string `json:"workload"`

	// time is the time of the last kill, by the clock of its node. While the kills
	// repeat, it changes in steps of at least five minutes.
	// +required
	Time metav1.Time `json:"time"`

	// message names the workload and the field to raise.
	// +required
	Message string `json:"message"`
}

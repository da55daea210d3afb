// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package workloads runs the scheduler and the API, and scales the pods. Each file has one step, with its observer:
// Scheduler sets SchedulerReady, API sets DeploymentReady, HPA sets HPAReady and VPA sets VPAReady.
//
// Package backends runs the volume services and the backup service.
package workloads

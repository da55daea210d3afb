// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/report"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

func TestMemoryKills_StayInTheStatusOfAReadyCinder(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.report()
	f.install()
	await := func(want string) {
		t.Helper()
		testenv.Eventually(f, "status.memoryKills", func(context.Context) error {
			var got []string
			for _, kill := range f.get().Status.MemoryKills {
				got = append(got, kill.Workload)
			}
			if fmt.Sprint(got) != want {
				return fmt.Errorf("got %v, want %s", got, want)
			}
			return nil
		})
	}
	killContainer := func(deployment, container string) {
		t.Helper()
		var d appsv1.Deployment
		f.awaitChild(&d, deployment)
		pod := f.podOf(deployment+"-x2x9z", d.Spec.Selector.MatchLabels)
		pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: container, State: corev1.ContainerState{
			Terminated: &corev1.ContainerStateTerminated{ExitCode: 137, Reason: "OOMKilled", FinishedAt: metav1.Now()},
		}}}
		f.setStatus(pod)
		d.Status = appsv1.DeploymentStatus{ObservedGeneration: d.Generation, Replicas: 1, UpdatedReplicas: 1}
		f.setStatus(&d)
	}

	f.report(func(r *report.Report) {
		r.MemoryKills.Items = []report.MemoryKill{{Binary: report.BinaryVolume, Host: "cinder@nfs-a", Time: uint32(time.Now().Unix())}}
	})
	if err := contains(f.awaitEvent(v1alpha1.EventOutOfMemory), "nfs-a", "raise spec.volume.deployment.resources.limits.memory"); err != nil {
		t.Error(err)
	}
	f.report()
	killContainer("cinder-reporter", "reporter")
	await("[reporter volume-nfs-a]")

	killContainer("cinder-scheduler", "cinder-scheduler")
	f.awaitMessage(v1alpha1.ConditionSchedulerReady, "Deployment cinder-scheduler does not have its pods available yet: "+
		"container cinder-scheduler needs more memory than its limit (OOMKilled); raise spec.scheduler.deployment.resources.limits.memory")
	var scheduler appsv1.Deployment
	f.awaitChild(&scheduler, "cinder-scheduler")
	scheduler.Status.ReadyReplicas, scheduler.Status.AvailableReplicas = 1, 1
	f.setStatus(&scheduler)
	f.awaitReady()
	await("[reporter scheduler volume-nfs-a]")
}

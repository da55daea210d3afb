// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package plugin_test

import (
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

func TestRestart_ReplacesEachPodOfAServiceOnce(t *testing.T) {
	edge := lab.Targets["edge-1"]
	ns := lab.Namespace(t, "plugin-restart", edge)
	lab.StartOperator(t, harness.QuickProbes()...)
	lab.Register(t, "edge-1", edge)
	edge.Create(t, &corev1.Secret{Namespace: ns, Name: "locks", StringData: map[string]string{"backend_url": "redis://valkey"}})
	cinder := harness.Cinder(ns, "cinder", "edge-1")
	cinder.Spec.Coordination = &v1alpha1.CoordinationSpec{SecretRef: v1alpha1.SecretRefSpec{Name: "locks"}}
	cinder.Spec.Backup = &v1alpha1.BackupSpec{Deployment: &v1alpha1.DeploymentSpec{Replicas: new(int32(2))}}
	cinder.Spec.Maintenance = &v1alpha1.MaintenanceSpec{WaitForIdle: "2m"}
	lab.Deploy(t, cinder)
	lab.WaitReady(t, harness.ReadyTimeout, cinder)
	generations := func() map[string]int64 {
		list, found := &appsv1.DeploymentList{}, map[string]int64{}
		if err := edge.Client.List(t.Context(), list, client.InNamespace(ns)); err != nil {
			t.Fatal(err)
		}
		for _, d := range list.Items {
			found[d.Labels[render.LabelComponent]] = d.Generation
		}
		return found
	}
	before := generations()
	restart := func(service string) result { return run(t, "restart", "cinder", service, "-n", ns, "--timeout", "2m") }

	expect(t, restart("volume"), cli.ExitFailed, "name one of api, backup, reporter, scheduler, volume-")
	expect(t, restart("backup"), cli.ExitOK, "whether Cinder has running work\n"+
		"Waiting for the new pods of Deployment cinder-backup\nWaiting for the new pods of Deployment cinder-backup2\n")
	expect(t, restart("api"), cli.ExitOK, "has restarted")
	lab.WaitReady(t, harness.ReadyTimeout, cinder)
	expect(t, run(t, "pause", "cinder", "-n", ns), cli.ExitOK, "paused")
	expect(t, restart("scheduler"), cli.ExitFailed, "the Cinder is paused")
	expect(t, run(t, "resume", "cinder", "-n", ns), cli.ExitOK, "resumed")

	want := map[string]int64{"api": 1, "backup": 1, "backup2": 1}
	for component, generation := range generations() {
		if got := generation - before[component]; got != want[component] {
			t.Errorf("%s has changed %d times, want %d", component, got, want[component])
		}
	}
}

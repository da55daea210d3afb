// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"strings"
	"testing"
	"time"

	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/volumes"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// During a fault, a condition names its cause. Afterwards the Cinder heals by itself,
// and no data is lost.
func TestFaults(t *testing.T) {
	f := newFleet(t)
	f.measure(t)
	f.fault = f.killAPIServer
	f.deploy(t)
	f.fault = nil
	f.grow(t, f.sql, "nfs-a", usualSize)
	with := func(fault, test func(*testing.T)) func(*testing.T) {
		return func(t *testing.T) {
			f.fault = fault
			test(t)
			if f.fault != nil {
				t.Error("the case has not called midway")
			}
			f.waitReady(t)
		}
	}
	interrupted := func(name string, test func(*testing.T)) {
		f.run(t, "API server killed during "+name, with(f.killAPIServer, test))
	}
	interrupted("a backup", func(t *testing.T) { f.backUpAndRestore(t, "nfs-a") })
	f.run(t, "state without a fault", f.showsThatItWorks)
	f.run(t, "state with a read-only database", f.namesAReadOnlyDatabase)
	f.run(t, "state with a scheduler that hangs", f.restartsASchedulerWithoutHeartbeat)
	f.run(t, "state with faults within Cinder", f.namesFaultsWithinCinder)
	f.switchToCephBackups(t)
	f.waitCephBackups(t)
	// These volumes and their backups must survive the faults that follow.
	onNFS, onCeph := f.startBackup(t, "nfs-a"), f.startBackup(t, "rbd-a")
	f.waitStatus(t, "available", onNFS.resource, onCeph.resource)

	interrupted("a detach", func(t *testing.T) { f.detachesAfterTheLastVolume(t, "nfs-b") })
	interrupted("a rollout", f.finishesABackupDuringARollout)
	for _, o := range []outage{
		{"link cut", f.cutLink, 90 * time.Second, unavailable("edge-1")},
		{"registration deleted", f.deleteRegistration, 20 * time.Second, unavailable("not registered")},
		{"MariaDB stopped", f.stopServer("mariadb-0"), 3 * time.Minute, isFalse(v1alpha1.ConditionDatabaseReady, "MariaDB openstack/mariadb")},
		{"RabbitMQ stopped", f.stopServer("rabbitmq-server-0"), 3 * time.Minute, isFalse(v1alpha1.ConditionSchedulerReady, "message broker: ")},
		{"Ceph stopped", f.stopCeph, 3 * time.Minute, isFalse(v1alpha1.ConditionVolumeServicesReady, "storage: Ceph pool volumes")},
		{"NFS export read-only", f.makeExportReadOnly, 3 * time.Minute, isFalse(v1alpha1.ConditionVolumeServicesReady, "storage: NFS export nfs.example.org:/nfs-a")},
	} {
		f.run(t, o.name, func(t *testing.T) { f.survives(t, o) })
	}
	interrupted("an upgrade", f.upgrades)

	checkAndDelete := func(b backup) {
		f.expectChecksum(t, b.source, b.checksum)
		f.restoreAndDelete(t, b)
	}
	checkAndDelete(onCeph)
	f.run(t, "operator killed during a detach", with(f.killOperator, func(t *testing.T) { f.detachesAfterTheLastVolume(t, "rbd-a") }))
	checkAndDelete(onNFS)
}

type outage struct {
	name     string
	begin    func(*testing.T) (end func())
	duration time.Duration
	cause    harness.Want
}

func isFalse(condition, message string) harness.Want {
	return harness.Want{Type: condition, Status: metav1.ConditionFalse, Message: message}
}

func unavailable(message string) harness.Want {
	want := isFalse(v1alpha1.ConditionSecretsReady, message)
	want.Reason = v1alpha1.ReasonTargetClusterUnavailable
	return want
}

// inject starts an outage, checks the conditions, and ends the outage.
func (f *fixture) inject(t *testing.T, o outage) {
	t.Helper()
	began := time.Now()
	defer o.begin(t)()
	f.lab.WaitFor(t, time.Minute-time.Since(began), f.cinder, o.cause)
	t.Logf("%s: %s names the cause after %s", o.name, o.cause.Type, time.Since(began).Round(time.Second))
	t.Log(meta.FindStatusCondition(f.cinder.Status.Conditions, o.cause.Type).Message)
	f.lab.HoldsFor(t, o.duration-time.Since(began), f.cinder, o.cause, isFalse(v1alpha1.ConditionReady, ""))
	// The other target is not affected.
	other := &v1alpha1.TargetCluster{Name: "edge-2", Namespace: harness.ClustersNamespace}
	if err := f.lab.AreReady(t.Context(), other); err != nil {
		t.Error(err)
	}
}

// survives checks that the same processes work again after an outage.
func (f *fixture) survives(t *testing.T, o outage) {
	before := f.pods(t)
	ended := time.Now().Add(o.duration)
	f.inject(t, o)
	f.waitReady(t)
	t.Logf("the Cinder is Ready %s after the outage", time.Since(ended).Round(time.Second))
	f.expectNewVolumes(t)
	f.expectSameProcesses(t, before)
}

func (f *fixture) expectSameProcesses(t *testing.T, before map[string]*corev1.Pod) {
	t.Helper()
	for name, pod := range f.pods(t) {
		if old := before[name]; old == nil || pod.Status.ContainerStatuses[0].ContainerID != old.Status.ContainerStatuses[0].ContainerID {
			t.Errorf("%s has restarted", name)
		}
	}
}

// midway marks the middle of a case. TestFaults injects a fault here.
func (f *fixture) midway(t *testing.T) {
	t.Helper()
	if fault := f.fault; fault != nil {
		f.fault = nil
		fault(t)
	}
}

func (f *fixture) killAPIServer(t *testing.T) {
	f.inject(t, outage{"API server killed", func(t *testing.T) func() {
		f.lab.Run(t, "kill", f.target.Name)
		return func() { f.lab.Run(t, "start", f.target.Name) }
	}, 10 * time.Second, unavailable("edge-1")})
}

// killOperator sends SIGKILL to all pods of the operator.
func (f *fixture) killOperator(t *testing.T) {
	var operators corev1.PodList
	if err := f.lab.Hub.Client.List(t.Context(), &operators, client.InNamespace(harness.SystemNamespace)); err != nil || len(operators.Items) == 0 {
		t.Fatalf("the operator has no pods: %v", err)
	}
	for _, pod := range operators.Items {
		container := strings.TrimPrefix(pod.Status.ContainerStatuses[0].ContainerID, "containerd://")
		f.lab.Run(t, "exec", hubNode, "--", "ctr", "--namespace", "k8s.io", "tasks", "kill", "--signal", "SIGKILL", container)
	}
}

// cutLink drops all packets from the hub to the API server of the target.
func (f *fixture) cutLink(t *testing.T) func() {
	route := func(verb string) { f.lab.Run(t, "exec", hubNode, "--", "ip", "route", verb, "blackhole", "198.18.0.2") }
	route("add")
	return func() {
		defer route("delete")
		f.expectNewVolumes(t) // Cinder works without its hub
	}
}

func (f *fixture) deleteRegistration(t *testing.T) func() {
	var secret corev1.Secret
	f.lab.Hub.Get(t, client.ObjectKey{Name: f.target.Name, Namespace: harness.ClustersNamespace}, &secret)
	f.lab.Hub.Delete(t, &secret)
	secret.ResourceVersion = ""
	return func() { f.lab.Hub.Create(t, &secret) }
}

// stopServer deletes the pod of a server. The next pod cannot start while its node is cordoned.
func (f *fixture) stopServer(pod string) func(*testing.T) func() {
	return func(t *testing.T) func() {
		f.kubectl(t, "cordon", serverNode)
		f.kubectl(t, "delete", "pod", pod)
		return func() { f.kubectl(t, "uncordon", serverNode) }
	}
}

// stopCeph also asks for a volume, which Cinder must create when Ceph is back.
func (f *fixture) stopCeph(t *testing.T) func() {
	start := f.stopServer("ceph-0")(t)
	waiting := f.requestVolume(t, "rbd-a", volumes.CreateOpts{})
	return func() {
		start()
		f.waitStatus(t, "available", waiting.resource)
		f.delete(t, waiting.resource)
	}
}

// makeExportReadOnly takes the write permission away. A folder stands for the export, so it cannot hang.
func (f *fixture) makeExportReadOnly(t *testing.T) func() {
	command(t, "chmod", "--recursive", "ug-w", f.export("nfs-a"))
	return func() { command(t, "chmod", "--recursive", "ug+w", f.export("nfs-a")) }
}

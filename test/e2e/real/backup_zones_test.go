// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/gophercloud/gophercloud/v2"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/backups"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/volumes"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/audit"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// Each zone has a backend on a Ceph cluster of its own.
const (
	zone1, backend1, ceph1 = "az1", "rbd-az1", "ceph-0"
	zone2, backend2, ceph2 = "az2", "rbd-az2", "second-ceph"
)

// twoZones is a Cinder whose target without a zone is on the first Ceph. That of the second zone comes later.
type twoZones struct {
	*fixture
	second *v1alpha1.CinderBackupBackend
	// The volumes of the zones, and their backups from the time with one target.
	volume1, volume2 volume
	old1, old2       backup
	// chain has the backups on the second target, the full one first.
	chain []backup
}

// This is the case of `make e2e-backup-zones`.
func TestBackupZones(t *testing.T) {
	if os.Getenv("CINDER_E2E_FLEET") == "" {
		t.Skip("this test needs root on Debian; `make e2e-backup-zones` runs it")
	}
	z := newTwoZones(t)
	z.run(t, "one target has the keys of both clusters", z.backsUpBothZones)
	z.run(t, "a second target strands no backup", z.addsATarget)
	z.run(t, "each target has its own chain", z.makesIncrementalBackups)
	z.run(t, "a target refuses storage that it does not reach", z.refusesAnotherZone)
	z.run(t, "the audit compares each target with its backups", z.auditsBothTargets)
	z.run(t, "one zone is down", z.survivesAZone)
	z.run(t, "a target reaches an additional backend", z.restoresIntoAnotherZone)
	z.run(t, "a target stays while it has backups", z.removesATarget)
}

func newTwoZones(t *testing.T) *twoZones {
	t.Helper()
	f, _ := newSmallLab(t, harness.Options{}, func(c *v1alpha1.Cinder) {
		c.Spec.VolumeTypes, c.Spec.AvailabilityZone = nil, zone1
		// The test waits twice until a service is down.
		c.Spec.ExtraConfig = map[string]map[string]string{"DEFAULT": {"service_down_time": "60"}}
	})
	f.api = f.apiVersion("3.51") // a backup can name a zone
	f.lab.Hub.Create(t, f.cinder)
	createExports(t, f.lab.Path("exports", "disks", ceph2))
	f.startCeph(t)
	f.startPod(t, ceph2)

	var backends []*v1alpha1.CinderBackend
	var targets []*v1alpha1.CinderBackupBackend
	for _, name := range []string{backend1, backend2} {
		ceph := volume{backend: name}.ceph()
		key := f.exec(t, ceph, "ceph", "auth", "get-or-create-key", "client.cinder", "mon", "profile rbd", "osd", "profile rbd", "mgr", "profile rbd")
		f.target.Create(t, &corev1.Secret{ObjectMeta: named(name), StringData: map[string]string{"userKey": key}})
		address := f.kubectl(t, "get", "pod", ceph, "--output", "jsonpath={.status.podIP}")
		pool := v1alpha1.RBDPoolSpec{
			Pool: "volumes", User: "cinder", KeySecretRef: v1alpha1.SecretNameRefSpec{Name: name},
			Monitors: []v1alpha1.CephHost{v1alpha1.CephHost(address)}, Networks: []v1alpha1.CIDR{v1alpha1.CIDR(address + "/32")},
		}
		b, target := harness.Backend(f.cinder, name), harness.BackupBackend(f.cinder, "backups-"+zones[name])
		b.Spec.Type, b.Spec.NFS, b.Spec.RBD = v1alpha1.CinderBackendTypeRBD, nil, &v1alpha1.RBDBackendSpec{RBDPoolSpec: pool}
		b.Spec.AvailabilityZone = v1alpha1.AvailabilityZone(zones[name])
		pool.Pool = "backups"
		target.Spec.Type, target.Spec.NFS, target.Spec.RBD = v1alpha1.CinderBackupBackendTypeRBD, nil, &v1alpha1.RBDBackupBackendSpec{RBDPoolSpec: pool}
		backends, targets = append(backends, b), append(targets, target)
	}
	f.lab.Hub.Create(t, targets[0])
	f.attach(t, backends...)
	targets[1].Spec.AvailabilityZone = zone2
	z := &twoZones{fixture: f, second: targets[1]}
	z.waitService(t, "", "up")
	return z
}

// waitService waits until Cinder lists the backup service of a zone as up or down, or does not list it.
func (z *twoZones) waitService(t *testing.T, zone, want string) {
	t.Helper()
	host := render.BackupHost(z.cinder.Name, zone)
	harness.Eventually(t, timeout, host+" is "+want, harness.Seldom(func(ctx context.Context) error {
		var answer struct{ Services []struct{ State string } }
		if _, err := z.api.Get(ctx, z.api.ServiceURL("os-services")+"?host="+host, &answer, nil); err != nil { //nolint:bodyclose // Get closes it
			return err
		}
		got := gone
		for _, service := range answer.Services {
			got = service.State
		}
		if got != want {
			return fmt.Errorf("it is %s", got)
		}
		return nil
	}))
}

// backUpTo makes a backup of new data, and checks that only one Ceph has it.
func (z *twoZones) backUpTo(t *testing.T, ceph string, source volume, opts backups.CreateOpts, incremental bool) backup {
	t.Helper()
	z.fill(t, source)
	b := z.backUp(t, source, opts)
	z.waitStatus(t, "available", b.resource, source.resource)
	if got := z.get(t, b.resource).IsIncremental; got != incremental {
		t.Errorf("backup %s is incremental: %t, want %t", b.id, got, incremental)
	}
	if got := z.clustersWith(t, b); !slices.Equal(got, []string{ceph}) {
		t.Errorf("backup %s is on %v, want %s", b.id, got, ceph)
	}
	return b
}

// clustersWith looks for the object with the metadata of a backup.
func (z *twoZones) clustersWith(t *testing.T, b backup) []string {
	t.Helper()
	return slices.DeleteFunc([]string{ceph1, ceph2}, func(ceph string) bool {
		return !strings.Contains(z.exec(t, ceph, "rados", "--pool", "backups", "ls"), b.id)
	})
}

// expectRestores restores each backup into a new volume of a backend, and compares the data.
func (z *twoZones) expectRestores(t *testing.T, backend string, all ...backup) {
	t.Helper()
	var restored []volume
	for _, b := range all {
		restored = append(restored, z.requestVolume(t, backend, volumes.CreateOpts{BackupID: b.id}))
	}
	for i, b := range all {
		z.waitStatus(t, "available", restored[i].resource, b.resource)
		z.expectChecksum(t, restored[i], b.checksum)
		z.delete(t, restored[i].resource)
	}
}

func (z *twoZones) backsUpBothZones(t *testing.T) {
	z.volume1, z.volume2 = z.createVolume(t, backend1), z.createVolume(t, backend2)
	z.old1 = z.backUpTo(t, ceph1, z.volume1, backups.CreateOpts{}, false)
	// This row names a zone that never has its data.
	z.old2 = z.backUpTo(t, ceph1, z.volume2, backups.CreateOpts{AvailabilityZone: zone2}, false)
}

func (z *twoZones) addsATarget(t *testing.T) {
	before := z.pods(t)
	z.lab.Hub.Create(t, z.second)
	z.lab.WaitFor(t, timeout, z.second, harness.Want{Type: v1alpha1.ConditionReady, Status: metav1.ConditionTrue})
	z.waitService(t, zone2, "up")
	z.waitReady(t)
	added := z.podsOf(t, render.BackupReplica(z.cinder.Name, zone2).Component())[0]
	before[added.Name] = added
	z.expectSameProcesses(t, before)
	// The first backup also crosses the zones.
	z.expectRestores(t, backend2, z.old1, z.old2)
}

func (z *twoZones) makesIncrementalBackups(t *testing.T) {
	incremental := backups.CreateOpts{Incremental: true}
	z.expectRestores(t, backend1, z.backUpTo(t, ceph1, z.volume1, incremental, true))
	// The only earlier backup of this volume is on the other target.
	z.chain = append(z.chain, z.backUpTo(t, ceph2, z.volume2, incremental, false))
	// The user sends a copy to the first zone in between, where the old chain goes on.
	remote := z.backUpTo(t, ceph1, z.volume2, backups.CreateOpts{Incremental: true, AvailabilityZone: zone1}, true)
	z.chain = append(z.chain, z.backUpTo(t, ceph2, z.volume2, incremental, true))
	z.expectRestores(t, backend2, z.chain[0], remote)

	// The default zone is the first one, which this target does not reach.
	restore, err := backups.RestoreFromBackup(t.Context(), z.api, z.chain[1].id, backups.RestoreOpts{Name: "restored"}).Extract()
	must(t, err)
	restored := volume{resource{"volumes", restore.VolumeID}, backend2}
	z.waitStatus(t, "available", restored.resource, z.chain[1].resource)
	z.expectChecksum(t, restored, z.chain[1].checksum)
	z.delete(t, restored.resource)
}

// expectRefusals asks the second target for a backup, a restore and a new volume.
func (z *twoZones) expectRefusals(t *testing.T, v volume, code int, reason string) {
	t.Helper()
	ctx, id := t.Context(), z.chain[1].id
	for request, err := range map[string]error{
		"backup":     backups.Create(ctx, z.api, backups.CreateOpts{VolumeID: v.id, AvailabilityZone: zone2}).Err,
		"restore":    backups.RestoreFromBackup(ctx, z.api, id, backups.RestoreOpts{VolumeID: v.id}).Err,
		"new volume": volumes.Create(ctx, z.api, volumes.CreateOpts{Size: 1, BackupID: id, AvailabilityZone: zones[v.backend]}, nil).Err,
	} {
		if !gophercloud.ResponseCodeIs(err, code) || !strings.Contains(err.Error(), reason) {
			t.Errorf("the %s gets %v, want status %d and %q", request, err, code, reason)
		}
	}
}

func (z *twoZones) refusesAnotherZone(t *testing.T) {
	z.expectRefusals(t, z.volume1, http.StatusBadRequest, "the backup target of the zone az2 does not reach its storage")
}

func (z *twoZones) auditsBothTargets(t *testing.T) {
	if got := z.expectCleanAudit(t).Compared[audit.Backup]; got != 6 {
		t.Errorf("the audit has compared %d backups, want each of the 6 once", got)
	}
}

// survivesAZone freezes the Ceph of the second zone, and takes its backup pod away.
func (z *twoZones) survivesAZone(t *testing.T) {
	signalCeph := func(signal string) {
		z.exec(t, ceph2, "sh", "-c", `kill -`+signal+` $(grep -ls '^ceph-' /proc/[0-9]*/comm | cut -d/ -f3)`)
	}
	z.kubectl(t, "cordon", hubNode)
	z.kubectl(t, "delete", "pod", "--wait=false", z.podsOf(t, render.BackupReplica(z.cinder.Name, zone2).Component())[0].Name)
	signalCeph("STOP")
	z.waitService(t, zone2, "down")

	z.expectRefusals(t, z.volume2, http.StatusServiceUnavailable, "The backup service of the zone az2 is down")
	if err := backups.Delete(t.Context(), z.api, z.chain[1].id).Err; !gophercloud.ResponseCodeIs(err, http.StatusServiceUnavailable) {
		t.Errorf("the deletion gets %v, want status 503", err)
	}
	z.restoreAndDelete(t, z.startBackup(t, backend1))

	signalCeph("CONT")
	z.kubectl(t, "uncordon", hubNode)
	z.waitService(t, zone2, "up")
	z.waitReady(t)
}

func (z *twoZones) restoresIntoAnotherZone(t *testing.T) {
	component := render.BackupReplica(z.cinder.Name, zone2).Component()
	old := z.podsOf(t, component)[0]
	harness.Change(t, z.lab.Hub, z.second, func(b *v1alpha1.CinderBackupBackend) { b.Spec.AdditionalBackends = []string{backend1} })
	harness.Eventually(t, timeout, "the pod is new", harness.Seldom(func(ctx context.Context) error {
		if z.has(t, "pod/"+old.Name) {
			return fmt.Errorf("%s still runs", old.Name)
		}
		return z.lab.AreReady(ctx, z.cinder)
	}))
	z.expectRestores(t, backend1, z.chain[1])
}

func (z *twoZones) removesATarget(t *testing.T) {
	z.lab.Hub.Delete(t, z.second)
	z.expectSince(t, time.Now(), timeout, isFalseFor(v1alpha1.ConditionBackupBackendReady, v1alpha1.ReasonDataCheckFailed, "it still has 2 backups"))
	z.expectRestores(t, backend2, z.chain[1])
	for _, b := range slices.Backward(z.chain) {
		z.delete(t, b.resource)
		if left := z.clustersWith(t, b); len(left) > 0 {
			t.Errorf("%v still has backup %s", left, b.id)
		}
	}
	// Without its Job, the data check runs again at once.
	z.kubectl(t, "delete", "job", "--ignore-not-found", render.DataCheckName(z.cinder.Name, render.BackupReplica(z.cinder.Name, zone2).Component()))
	z.waitService(t, zone2, gone)
	z.waitReady(t)
	z.backUpTo(t, ceph1, z.volume2, backups.CreateOpts{}, false)
}

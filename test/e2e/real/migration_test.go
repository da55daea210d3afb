// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/gophercloud/gophercloud/v2"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/volumes"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// movesVolumes empties the deleted backend nfs-b, and leaves the empty backend rbd-b.
func (f *fixture) movesVolumes(t *testing.T) {
	f.createCephUser(t, "archive", "archive")
	f.apply(t, "rbd-b.yaml")
	// This backend reaches the directory of nfs-b by another name.
	alias := harness.Backend(f.cinder, "nfs-alias")
	alias.Spec.NFS.Path = "/nfs-b/"
	f.lab.Hub.Create(t, alias)
	f.createVolumeTypes(t, "rbd-b")
	all := []volume{f.createVolume(t, "nfs-b"), f.createVolume(t, "nfs-b")}
	stays := f.createVolume(t, "nfs-b")
	source := &v1alpha1.CinderBackend{ObjectMeta: named("nfs-b")}
	f.lab.Hub.Delete(t, source)
	f.lab.WaitFor(t, timeout, source, harness.Want{Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse, Message: "spec.migrateTo"})
	f.lab.WaitReady(t, timeout, &v1alpha1.CinderBackend{ObjectMeta: named("rbd-b")})
	f.lab.WaitReady(t, timeout, alias)
	f.waitReady(t)

	before := f.pods(t)
	f.allowMigration(t, "nfs-b", "nfs-a", "rbd-b", alias.Name)
	after := f.pods(t)
	for name, pod := range before {
		if after[name] == nil && pod.Labels[render.LabelComponent] != render.VolumeComponent("nfs-b") {
			t.Errorf("the pod %s has restarted; there are %v", name, slices.Sorted(maps.Keys(after)))
		}
	}

	f.movesWithinOneDirectory(t, stays, alias.Name)
	f.lab.Hub.Delete(t, alias)
	f.waitDetached(t, alias.Name)

	all = append(all, f.createVolume(t, "rbd-b"))
	var checksums []string
	for _, v := range all {
		f.fill(t, v)
		checksums = append(checksums, f.checksum(t, v))
	}
	arrives := func(i int, backend string) {
		t.Helper()
		began := time.Now()
		f.waitMoved(t, all[i], backend)
		t.Logf("from %s to %s: waited %s", all[i].backend, backend, time.Since(began).Round(time.Second))
		all[i].backend = backend
		f.expectChecksum(t, all[i], checksums[i])
	}
	f.migrate(t, all[0], "nfs-a")
	f.retype(t, all[1], "rbd-b")
	f.retype(t, all[2], "rbd-a")
	arrives(0, "nfs-a")
	arrives(1, "rbd-b")
	arrives(2, "rbd-a")
	f.retype(t, all[1], "nfs-a")
	// Delete the Job, so that the operator counts the volumes again now.
	f.kubectl(t, "delete", "job", "cinder-nfs-b-usage")
	arrives(1, "nfs-a")
	f.delete(t, all[0].resource, all[1].resource, all[2].resource)
	f.waitDetached(t, "nfs-b")
}

// Cinder would rename the copy over the original, and then delete that file.
func (f *fixture) movesWithinOneDirectory(t *testing.T, v volume, alias string) {
	t.Helper()
	f.fill(t, v)
	want := f.checksum(t, v)
	f.migrate(t, v, alias)
	f.waitMoved(t, v, alias)
	file := v
	file.id = f.sql(t, "SELECT COALESCE(_name_id, id) FROM cinder.volumes WHERE id = '"+v.id+"'")
	f.expectChecksum(t, file, want)
	f.delete(t, v.resource)
}

// allowMigration sets spec.migrateTo of a backend, and waits until its new pod is ready.
func (f *fixture) allowMigration(t *testing.T, source string, destinations ...string) {
	t.Helper()
	old := f.podsOf(t, render.VolumeComponent(source))[0].Name
	harness.Change(t, f.lab.Hub, &v1alpha1.CinderBackend{ObjectMeta: named(source)}, func(b *v1alpha1.CinderBackend) { b.Spec.MigrateTo = destinations })
	for _, args := range [][]string{{"wait", "--for=delete", "pod/" + old}, {"rollout", "status", "deployment/" + render.VolumeName("cinder", source)}} {
		if out, err := f.slowKubectl(t, append(args, "--timeout", timeout.String())...).CombinedOutput(); err != nil {
			t.Fatalf("kubectl %v: %v\n%s", args, err, out)
		}
	}
	f.waitReady(t)
}

func (f *fixture) retype(t *testing.T, v volume, backend string) {
	t.Helper()
	opts := volumes.ChangeTypeOpts{NewType: backend, MigrationPolicy: volumes.MigrationPolicyOnDemand}
	if err := volumes.ChangeType(t.Context(), f.api, v.id, opts).ExtractErr(); err != nil {
		t.Fatal(err)
	}
}

// migrate first gives the volume a type that names no backend. Otherwise the scheduler would refuse.
func (f *fixture) migrate(t *testing.T, v volume, backend string) {
	t.Helper()
	f.sql(t, "UPDATE cinder.volumes SET volume_type_id = (SELECT id FROM cinder.volume_types WHERE name = '__DEFAULT__') WHERE id = '"+v.id+"'")
	body := map[string]any{"os-migrate_volume": map[string]string{"host": "cinder@" + backend + "#" + backend}}
	if _, err := f.api.Post(t.Context(), f.api.ServiceURL("volumes", v.id, "action"), body, nil, &gophercloud.RequestOpts{OkCodes: []int{202}}); err != nil { //nolint:bodyclose // Post closes it
		t.Fatal(err)
	}
}

// waitMoved waits until a volume is on a backend, and Cinder has deleted its old copy.
func (f *fixture) waitMoved(t *testing.T, v volume, backend string) {
	t.Helper()
	f.waitMigration(t, v, backend, "available success")
}

// waitMigration waits until a volume has only one copy, with a status and a status of its migration.
func (f *fixture) waitMigration(t *testing.T, v volume, backend, statuses string) {
	t.Helper()
	want := statuses + " cinder@" + backend + "#" + backend
	harness.Eventually(t, timeout, fmt.Sprint(v, " moves to ", backend), harness.Seldom(func(context.Context) error {
		got := f.sql(t, "SELECT CONCAT_WS(' ', status, migration_status, host) FROM cinder.volumes "+
			"WHERE NOT deleted AND (id = '"+v.id+"' OR migration_status = 'target:"+v.id+"')")
		if strings.Contains(got, " error ") && !strings.Contains(want, " error ") {
			t.Fatalf("the migration from %s to %s has failed", v.backend, backend)
		}
		if got != want {
			return fmt.Errorf("its rows are %q, want %q", got, want)
		}
		return nil
	}))
}

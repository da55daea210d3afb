// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strconv"
	"testing"

	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/volumetypes"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

const (
	modelNFS, modelCeph = "nfs-a", "rbd-a"
	// stepsPerSeed does not count the writes between the steps.
	stepsPerSeed = 8
	// Larger and more volumes only take longer.
	maxGiB, maxVolumes = 2, 5
)

// Random sequences of operations must give the bytes and the sizes of the model, or an allowed refusal.
// CINDER_MODEL_FIRST_SEED gives other sequences. -run TestModel/2026.1/Ceph/seed_2$ repeats one.
func TestModel(t *testing.T) {
	first, err := strconv.Atoi(cmp.Or(os.Getenv("CINDER_MODEL_FIRST_SEED"), "1"))
	if err != nil {
		t.Fatal(err)
	}
	for _, run := range []struct {
		release string
		seeds   int
	}{{release, 20}, {oldestRelease, 5}, {nextRelease, 5}} {
		t.Run(run.release, func(t *testing.T) {
			f, _ := newSmallCinder(t, func(c *v1alpha1.Cinder) { c.Spec.OpenStackRelease, c.Spec.Image.Tag = run.release, run.release })
			f.followsTheModel(t, first, run.seeds)
		})
	}
}

// followsTheModel runs the odd seeds with backups on NFS, and the even ones with backups on Ceph. Both
// backup targets also get the known faults.
func (f *fixture) followsTheModel(t *testing.T, firstSeed, seeds int) {
	t.Helper()
	f.addModelBackends(t)
	f.expectCorrections(t)
	run := func(t *testing.T, odd bool, known map[string]func(*model)) {
		for name, steps := range known {
			f.runModel(t, name, steps)
		}
		for seed := firstSeed; seed < firstSeed+seeds; seed++ {
			if odd == (seed%2 == 1) {
				f.runModel(t, fmt.Sprint("seed ", seed), func(m *model) { m.walk(rand.New(rand.NewPCG(uint64(seed), 0))) })
			}
		}
	}
	t.Run("NFS", func(t *testing.T) { run(t, true, faultsWithBackupsOnNFS) })
	f.useCephForBackups(t)
	t.Run("Ceph", func(t *testing.T) { run(t, false, faultsWithBackupsOnCeph) })
	if left, err := filepath.Glob(filepath.Join(f.export(modelNFS), "volume-*")); !t.Failed() && (err != nil || len(left) > 0) {
		t.Errorf("the export still has %v (%v)", left, err)
	}
}

func (f *fixture) runModel(t *testing.T, name string, steps func(*model)) {
	t.Helper()
	t.Run(name, func(t *testing.T) {
		t.Parallel()
		own := *f
		own.api = blockStorage(t, f.lab.Hub, f.cinder, fmt.Sprintf("%x", sha256.Sum256([]byte(t.Name())))[:32])
		m := &model{fixture: &own, t: t}
		steps(m)
		m.finish()
	})
}

// Without the corrections, each of these sequences ends in available with wrong bytes or a wrong size.
var (
	faultsWithBackupsOnNFS = map[string]func(*model){
		"an image as data": func(m *model) {
			v := m.create(modelNFS, 1)
			m.write(v, 0, imageHeaders[0])
			m.write(v, blocksPerGiB/2, text("after a hole"))
			m.snapshot(v)
			b := m.backUpVolume(v, false)
			m.restoreAsNew(b)
			m.restore(b, m.create(modelNFS, 3))
			m.restore(b, v)
		},
		"an incremental backup empties a block": func(m *model) {
			v := m.create(modelNFS, 1)
			m.write(v, 0, text("old"))
			m.backUpVolume(v, false)
			m.write(v, 0, zeros)
			m.createFromBackup(m.backUpVolume(v, true), modelNFS, 1)
		},
	}
	faultsWithBackupsOnCeph = map[string]func(*model){
		"data after a hole": func(m *model) {
			v := m.create(modelCeph, 1)
			m.write(v, blocksPerGiB/2, text("after a hole"))
			m.createFromBackup(m.backUpVolume(v, false), modelNFS, 1)
		},
		"an older backup of a volume that has grown": func(m *model) {
			v := m.create(modelCeph, 1)
			m.write(v, 1, text("old"))
			older := m.backUpVolume(v, false)
			m.extend(v)
			m.backUpVolume(v, true)
			m.restore(older, m.create(modelCeph, 2))
		},
	}
)

// walk starts with a volume on each backend, and takes random steps.
func (m *model) walk(r *rand.Rand) {
	for _, backend := range []string{modelNFS, modelCeph} {
		v := m.create(backend, 1)
		m.write(v, 0, pick(r, imageHeaders))
		m.writeSomething(r, v)
	}
	for range stepsPerSeed {
		v := pick(r, m.volumes)
		if r.IntN(3) > 0 {
			m.writeSomething(r, v)
		}
		pick(r, m.possibleSteps(r, v))()
	}
	// A backup counts only if it can be restored.
	if len(m.backups) > 0 {
		b := m.backups[len(m.backups)-1]
		m.createFromBackup(b, pick(r, []string{modelNFS, modelCeph}), b.gib())
	}
}

// writeSomething chooses among few blocks, so that writes replace each other and large holes stay.
func (m *model) writeSomething(r *rand.Rand, v *modelVolume) {
	block := pick(r, []int{0, 1, 1024, blocksPerGiB / 2, v.gib()*blocksPerGiB - 1})
	choices := []data{text(m.name("text "))}
	if _, used := v.Blocks[block]; used {
		choices = append(choices, zeros)
	}
	if block == 0 {
		choices = append(choices, pick(r, imageHeaders))
	}
	m.write(v, block, pick(r, choices))
}

// possibleSteps returns the steps that make sense now, with their arguments.
func (m *model) possibleSteps(r *rand.Rand, v *modelVolume) []func() {
	var steps []func()
	add := func(possible bool, step func()) {
		if possible {
			steps = append(steps, step)
		}
	}
	grown := func(d disk) int { return min(d.gib()+r.IntN(2), maxGiB) }
	room := len(m.volumes) < maxVolumes
	add(true, func() { m.snapshot(v) })
	add(true, func() { m.backUpVolume(v, false) })
	add(true, func() { m.migrate(v) })
	add(v.gib() < maxGiB, func() { m.extend(v) })
	add(v.backedUpGiB > 0, func() { m.backUpVolume(v, true) })
	add(room, func() { m.clone(v, grown(v.disk)) })
	add(len(m.volumes) > 2, func() { m.deleteVolume(v) })
	if len(v.snapshots) > 0 {
		index := r.IntN(len(v.snapshots))
		add(true, func() { m.deleteSnapshot(v, index) })
		add(true, func() { m.revert(v) })
		add(room, func() { m.copySnapshot(v.snapshots[index], grown(v.snapshots[index].disk)) })
	}
	if len(m.backups) > 0 {
		b, backend := pick(r, m.backups), pick(r, []string{modelNFS, modelCeph})
		add(room, func() { m.restoreAsNew(b) })
		add(room, func() { m.createFromBackup(b, backend, grown(b.disk)) })
		add(b.Size <= v.Size, func() { m.restore(b, v) })
		add(room && b.gib() < maxGiB, func() { m.restore(b, m.create(backend, b.gib()+1)) })
	}
	return steps
}

func pick[T any](r *rand.Rand, choices []T) T { return choices[r.IntN(len(choices))] }

// addModelBackends gives the small Cinder a Ceph, and a backend with snapshots on each storage.
func (f *fixture) addModelBackends(t *testing.T) {
	t.Helper()
	createExports(t, f.export(modelNFS), f.lab.Path("exports", "disks", "ceph"))
	f.kubectl(t, "create", "configmap", "start", "--from-file", "hack/tilt/servers/ceph.sh")
	f.kubectl(t, "label", "node", hubNode, "lab/ceph=true")
	f.kubectl(t, "apply", "--filename", "test/e2e/real/testdata/ceph.yaml")
	if out, err := f.slowKubectl(t, "rollout", "status", "statefulset/ceph", "--timeout", timeout.String()).CombinedOutput(); err != nil {
		t.Fatalf("wait for Ceph: %v\n%s", err, out)
	}
	nfs, ceph := harness.Backend(f.cinder, modelNFS), harness.Backend(f.cinder, modelCeph)
	nfs.Spec.NFS.Snapshots, nfs.Spec.MigrateTo = true, []string{modelCeph}
	ceph.Spec.Type, ceph.Spec.NFS, ceph.Spec.MigrateTo = v1alpha1.CinderBackendTypeRBD, nil, []string{modelNFS}
	ceph.Spec.RBD = &v1alpha1.RBDBackendSpec{RBDPoolSpec: f.smallPool(t, "volumes")}
	// The default, zlib, takes most of the time for the zeros of a volume.
	harness.Change(t, f.lab.Hub, &v1alpha1.CinderBackupBackend{ObjectMeta: named(smallBackups)}, func(b *v1alpha1.CinderBackupBackend) { b.Spec.Compression = "zstd" })
	f.attach(t, nfs, ceph)
	// A restore into a new volume uses the default type.
	var answer struct {
		Type struct{ ID string } `json:"volume_type"`
	}
	if _, err := f.api.Get(t.Context(), f.api.ServiceURL("types", "default"), &answer, nil); err != nil { //nolint:bodyclose // Get closes it
		t.Fatal(err)
	}
	if err := volumetypes.CreateExtraSpecs(t.Context(), f.api, answer.Type.ID, volumetypes.ExtraSpecsOpts{"volume_backend_name": modelNFS}).Err; err != nil {
		t.Fatal(err)
	}
}

// smallPool creates the user of a pool in the Ceph of the small Cinder.
func (f *fixture) smallPool(t *testing.T, name string) v1alpha1.RBDPoolSpec {
	t.Helper()
	if f.cinder.Spec.OpenStackRelease == oldestRelease {
		f.createOldCephUser(t, name, name)
	} else {
		f.createCephUser(t, name, name)
	}
	monitor := f.kubectl(t, "get", "pod", "ceph-0", "--output", "jsonpath={.status.hostIP}")
	return v1alpha1.RBDPoolSpec{
		Pool: name, User: name, KeySecretRef: v1alpha1.SecretNameRefSpec{Name: "ceph-" + name},
		Monitors: []v1alpha1.CephHost{v1alpha1.CephHost(monitor)}, Networks: []v1alpha1.IPv4CIDR{"198.18.0.0/24"},
	}
}

func (f *fixture) useCephForBackups(t *testing.T) {
	t.Helper()
	f.lab.Remove(t, &v1alpha1.CinderBackupBackend{ObjectMeta: named(smallBackups)})
	b := harness.BackupBackend(f.cinder, "rbd-backups")
	b.Spec.Type, b.Spec.NFS = v1alpha1.CinderBackupBackendTypeRBD, nil
	b.Spec.RBD = &v1alpha1.RBDBackupBackendSpec{RBDPoolSpec: f.smallPool(t, "backups")}
	f.lab.Hub.Create(t, b)
	f.waitCephBackups(t)
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// chainTypes has the volume type of each seed. Higher seeds repeat them.
var chainTypes = []string{modelCeph, modelCeph + encryptedSuffix, modelCeph, modelNFS + encryptedSuffix, modelCeph, modelNFS}

// chainSteps is lower where each backup reads and hashes the whole volume.
var chainSteps = map[backupTarget]int{toCeph: 6, toNFS: 3, toS3: 3}

// A backup that is available must restore the bytes from its start, whatever has happened during it and to
// the other backups. docs/contributing/real-cinder.md has the variables that select targets and seeds.
func TestBackupChains(t *testing.T) {
	var targets []backupTarget
	for name := range strings.SplitSeq(cmp.Or(os.Getenv("CINDER_MODEL_BACKUPS"), "Ceph,NFS,S3"), ",") {
		if !slices.Contains(backupTargets, backupTarget(name)) || slices.Contains(targets, backupTarget(name)) {
			t.Fatalf("CINDER_MODEL_BACKUPS has %q; want each of Ceph, NFS and S3 at most once", name)
		}
		targets = append(targets, backupTarget(name))
	}
	seeds := seedsOf(t, "CINDER_MODEL_CHAINS", "1-6")
	var runs []modelRun
	for _, target := range targets {
		runs = append(runs, modelRun{string(target), modelSetup{replicas: 1, backups: target}, func(l *modelLab, t *testing.T, setup modelSetup) {
			l.keepsChains(t, setup, seeds)
		}})
	}
	newModelLab(t, cmp.Or(os.Getenv("CINDER_MODEL_RELEASE"), release), runs[0].setup, withEncryptedTypes).runAll(t, runs)
}

func withEncryptedTypes(c *v1alpha1.Cinder) {
	c.Spec.ExtraConfig["key_manager"] = map[string]string{
		"backend": "cinder.keymgr.conf_key_mgr.ConfKeyManager", "fixed_key": strings.Repeat("0123456789abcdef", 4),
	}
	for _, backend := range []string{modelNFS, modelCeph} {
		c.Spec.VolumeTypes = append(c.Spec.VolumeTypes, v1alpha1.VolumeTypeSpec{
			Name:       v1alpha1.OpenStackName(backend + encryptedSuffix),
			ExtraSpecs: map[string]string{"volume_backend_name": backend}, Encryption: &v1alpha1.EncryptionSpec{},
		})
	}
}

func (l *modelLab) keepsChains(t *testing.T, setup modelSetup, seeds []int) {
	l.use(t, setup)
	sequences := map[string]func(*model){}
	if setup.backups == toCeph {
		maps.Copy(sequences, faultsInChains)
	}
	for _, seed := range seeds {
		volumeType := chainTypes[(seed-1)%len(chainTypes)]
		r := rand.New(rand.NewPCG(uint64(seed), uint64(slices.Index(backupTargets, setup.backups))))
		sequences[fmt.Sprintf("seed %d on %s", seed, volumeType)] = func(m *model) { m.walkChains(r, volumeType, chainSteps[setup.backups]) }
	}
	// The backup service runs three backups at once. One place stays free for the steps beside the slow ones.
	slowBackups := make(chan struct{}, 2)
	// Each group of seeds has all volume types. More sequences at once only take longer each.
	slots := make(chan struct{}, len(chainTypes)+len(faultsInChains))
	var models []*model
	var all sync.WaitGroup
	for _, name := range slices.Sorted(maps.Keys(sequences)) {
		m := &model{target: setup.backups, slowBackups: slowBackups, sparing: true}
		models = append(models, m)
		slots <- struct{}{}
		all.Go(func() {
			defer func() { <-slots }()
			l.runModel(t, name, m, sequences[name])
		})
	}
	all.Wait()
	total := counts{}
	for _, m := range models {
		for event, count := range m.counts {
			total[event] += count
		}
	}
	t.Logf("release %s, backups on %s, seeds %v: %s", l.cinder.Spec.OpenStackRelease, setup.backups, seeds, total)
	l.expectNoNewFindings(t)
}

// Without the corrections, each of these sequences gives wrong bytes with backups on Ceph.
var faultsInChains = map[string]func(*model){
	"a volume is deleted during its backup": func(m *model) {
		v := m.create(modelCeph, 1)
		m.writeFile(v)
		m.attachToServer(v)
		b := m.overlap(backupRequest{volume: v}, func() {
			m.replaceFile(v)
			m.detach(v)
			m.deleteVolume(v)
		})
		if m.expectCount("overlapped backups"); b.id != "" {
			m.prove(b)
		}
	},
	"an incremental backup after a broken one": func(m *model) {
		v := m.create(modelCeph, 1)
		m.backUpVolume(v, false)
		m.writeFile(v)
		m.cutOff(backupRequest{volume: v, incremental: true})
		m.expectCount("failed backups")
		m.deleteBackup(m.failed[0])
		m.removeFile(v)
		m.prove(m.backUpVolume(v, true))
	},
	"an incremental backup after a deleted one": func(m *model) {
		v := m.create(modelCeph, 1)
		m.snapshot(v)
		// This also makes the snapshot older than the backup, whose times have whole seconds.
		m.write(v, 0, text("after the snapshot"))
		m.backUpVolume(v, false)
		m.writeFile(v)
		var newest stored
		m.overlap(backupRequest{volume: v, snapshot: &v.snapshots[0]}, func() { newest = m.backUpVolume(v, true) })
		if m.expectCount("overlapped backups"); newest.id != "" {
			m.deleteBackup(newest)
		}
		m.removeFile(v)
		m.prove(m.backUpVolume(v, true))
	},
	"a restore between an encrypted and a plain volume": func(m *model) {
		plain, encrypted := m.create(modelCeph, 1), m.create(modelCeph+encryptedSuffix, 1)
		m.write(plain, 0, text("plain"))
		m.restore(m.backUpVolume(plain, false), encrypted)
		m.restore(m.backUpVolume(encrypted, false), plain)
	},
}

// expectCount ends a fixed sequence that has missed its situation.
func (m *model) expectCount(event string) {
	m.t.Helper()
	if m.counts[event] == 0 {
		m.t.Fatalf("the sequence has no %s", event)
	}
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"math/rand/v2"
	"os"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
)

const (
	modelNFS, modelCeph = "nfs-a", "rbd-a"
	// stepsPerSeed does not count the writes between the steps.
	stepsPerSeed = 8
	// Larger and more volumes only take longer.
	maxGiB, maxVolumes = 2, 5
)

// Random operations must give the bytes and the sizes of the model, or an allowed refusal: one by one, at once
// during faults, and compared with a Cinder without corrections. docs/contributing/real-cinder.md has the
// variables that select modes and seeds.
func TestModel(t *testing.T) {
	for _, on := range []struct{ release, steps, atOnce string }{
		{release, "1-20", "1-20"}, {oldestRelease, "1-5", "1-5"}, {nextRelease, "1-5", "11-15"},
	} {
		t.Run(on.release, func(t *testing.T) {
			runs := slices.Concat(stepRuns(seedsOf(t, "CINDER_MODEL_STEPS", on.steps)),
				faultRuns(seedsOf(t, "CINDER_MODEL_FAULTS", on.atOnce)), comparedRuns(seedsOf(t, "CINDER_MODEL_COMPARE", on.atOnce)))
			if len(runs) == 0 {
				t.Skip("no mode has a seed")
			}
			for i := range runs {
				runs[i].setup = runs[i].setup.overridden(t)
			}
			// In this order, the Cinder changes at most three times.
			slices.SortStableFunc(runs, func(a, b modelRun) int { return cmp.Compare(a.setup.rank(), b.setup.rank()) })
			newModelLab(t, on.release, runs[0].setup).runAll(t, runs)
		})
	}
}

// followsTheModel is the part of TestModel that runs for each change.
func (f *fixture) followsTheModel(t *testing.T) {
	fault := modelRun{"a fault", modelSetup{replicas: 1, backups: toCeph}, func(l *modelLab, t *testing.T, setup modelSetup) {
		l.survivesFaults(t, setup, []int{1}, 1)
	}}
	l := f.asModelLab(t, modelSetup{replicas: 1, backups: toNFS})
	l.fewAudits = true
	l.runAll(t, append(stepRuns([]int{1}), fault))
}

// seedsOf reads a list such as 1-5,11 from a variable. The value none gives no seed.
func seedsOf(t *testing.T, variable, fallback string) (seeds []int) {
	t.Helper()
	list := cmp.Or(os.Getenv(variable), fallback)
	if list == "none" {
		return nil
	}
	for part := range strings.SplitSeq(list, ",") {
		from, to, _ := strings.Cut(part, "-")
		first, _ := strconv.Atoi(from)
		last, _ := strconv.Atoi(cmp.Or(to, from))
		if first < 1 || last < first {
			t.Fatalf("%s is %q; want none, or seeds such as 1-5,11", variable, list)
		}
		for seed := first; seed <= last; seed++ {
			seeds = append(seeds, seed)
		}
	}
	slices.Sort(seeds)
	return slices.Compact(seeds)
}

// modelRun is a subtest that needs one setup.
type modelRun struct {
	name  string
	setup modelSetup
	test  func(*modelLab, *testing.T, modelSetup)
}

func (l *modelLab) runAll(t *testing.T, runs []modelRun) {
	t.Helper()
	for _, run := range runs {
		t.Run(run.name, func(t *testing.T) { run.test(l, t, run.setup) })
		if l.broken {
			t.Fatal("the Cinder does not work, so the remaining seeds are left out")
		}
	}
}

// groupsOf splits sorted seeds.
func groupsOf(seeds []int) (groups [][]int) {
	for i, seed := range seeds {
		if i == 0 || firstOfGroup(seed) != firstOfGroup(seeds[i-1]) {
			groups = append(groups, nil)
		}
		groups[len(groups)-1] = append(groups[len(groups)-1], seed)
	}
	return groups
}

func groupName(mode string, seeds []int) string {
	return fmt.Sprintf("%s %d-%d", mode, seeds[0], seeds[len(seeds)-1])
}

// faultRuns takes the setup from the place of a seed in modelFaults.
func faultRuns(seeds []int) (runs []modelRun) {
	for _, seeds := range groupsOf(seeds) {
		index := (seeds[0] - 1) % len(modelFaults) / groupSize
		setup := modelSetup{replicas: int32(1 + index/2), backups: backupTargets[min(index, 1)]}
		runs = append(runs, modelRun{groupName("faults", seeds), setup, func(l *modelLab, t *testing.T, setup modelSetup) {
			l.survivesFaults(t, setup, seeds, groupSize)
		}})
	}
	return runs
}

// comparedRuns have two replicas, because some corrections run only with a lock server.
func comparedRuns(seeds []int) (runs []modelRun) {
	corrected := map[int]outcomes{}
	for _, seeds := range groupsOf(seeds) {
		test := func(l *modelLab, t *testing.T, setup modelSetup) { l.compares(t, setup, seeds, corrected) }
		runs = append(runs,
			modelRun{groupName("compare on", seeds), modelSetup{replicas: 2, backups: toCeph}, test},
			modelRun{groupName("compare off", seeds), modelSetup{replicas: 2, backups: toCeph, uncorrected: true}, test})
	}
	return runs
}

// stepRuns have the odd seeds with backups on NFS, and the even ones with backups on Ceph. Both backup
// targets also get the known faults.
func stepRuns(seeds []int) []modelRun {
	if len(seeds) == 0 {
		return nil
	}
	test := func(odd bool, known map[string]func(*model)) func(*modelLab, *testing.T, modelSetup) {
		return func(l *modelLab, t *testing.T, setup modelSetup) {
			l.use(t, setup)
			l.expectCorrections(t)
			var all sync.WaitGroup
			defer all.Wait()
			// More sequences at once only take longer each.
			slots := make(chan struct{}, runtime.GOMAXPROCS(0))
			run := func(name string, steps func(*model)) {
				slots <- struct{}{}
				all.Go(func() {
					defer func() { <-slots }()
					l.runModel(t, name, &model{}, steps)
				})
			}
			for name, steps := range known {
				run(name, steps)
			}
			for _, seed := range filter(seeds, func(seed int) bool { return odd == (seed%2 == 1) }) {
				run(fmt.Sprint("seed ", seed), func(m *model) { m.walk(rand.New(rand.NewPCG(uint64(seed), 0))) })
			}
			// The last sequences still run.
			if odd || !l.fewAudits {
				l.expectNoNewFindings(t)
			}
			if all.Wait(); !l.fewAudits {
				l.expectNoNewFindings(t)
			}
		}
	}
	return []modelRun{
		{"steps NFS", modelSetup{replicas: 1, backups: toNFS}, test(true, faultsWithBackupsOnNFS)},
		{"steps Ceph", modelSetup{replicas: 1, backups: toCeph}, test(false, faultsWithBackupsOnCeph)},
	}
}

func (f *fixture) runModel(t *testing.T, name string, m *model, steps func(*model)) {
	t.Helper()
	t.Run(name, func(t *testing.T) {
		own := *f
		own.api = blockStorage(t, f.lab.Hub, f.cinder, projectOf(t))
		m.fixture, m.t, m.counts = &own, t, counts{}
		defer func() { t.Log(m.counts) }()
		steps(m)
		m.finish()
	})
}

func projectOf(t *testing.T) string { return fmt.Sprintf("%x", sha256.Sum256([]byte(t.Name())))[:32] }

// Without the corrections, each of these sequences fails, leaves data behind, or gives wrong bytes or a wrong size.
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
		"backups of two snapshots": func(m *model) {
			v := m.create(modelCeph, 1)
			m.write(v, 0, text("first"))
			m.snapshot(v)
			first := m.backUpSnapshot(v)
			m.write(v, 0, text("second"))
			m.snapshot(v)
			m.createFromBackup(m.backUpSnapshot(v), modelCeph, 1)
			m.createFromBackup(first, modelNFS, 1)
		},
		"incremental backups before and after a move to Ceph": func(m *model) {
			v := m.create(modelNFS, 1)
			m.backUpVolume(v, false)
			m.write(v, 0, text("on NFS"))
			onNFS := m.backUpVolume(v, true)
			m.migrate(v)
			m.write(v, 1, text("on Ceph"))
			m.createFromBackup(m.backUpVolume(v, true), modelCeph, 1)
			m.restore(onNFS, v)
		},
		"a clone whose source is deleted": func(m *model) {
			v := m.create(modelCeph, 1)
			m.write(v, 0, text("shared"))
			m.clone(v, 1)
			m.clone(m.volumes[1], 1)
			m.deleteVolume(v)
			m.deleteVolume(m.volumes[0])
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
	add(len(m.backupsOf(v)) > 0, func() { m.backUpVolume(v, true) })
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

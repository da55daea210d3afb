// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import "math/rand/v2"

// choices are steps, each as often as its weight says.
type choices []func()

func (c *choices) add(weight int, possible bool, step func()) {
	for range weight {
		if possible {
			*c = append(*c, step)
		}
	}
}

// chainWalk takes random steps on one volume and its backups. Damage to a chain shows only after further
// steps, so the weights favor those: a backup that has run beside another one is often deleted, and a
// backup that is lost is often followed by the removal of its file and by an incremental backup.
type chainWalk struct {
	*model
	r *rand.Rand
	v *modelVolume
	// beside is the backup that the last step has made during a slow one.
	beside stored
	// lost says that the last step has cut a backup off, or has deleted the newest one.
	lost bool
}

// walkChains compares each backup with a restore, before its deletion or at the end.
func (m *model) walkChains(r *rand.Rand, volumeType string, steps int) {
	w := &chainWalk{model: m, r: r}
	for range steps {
		if !m.exists(w.v) {
			w.begin(volumeType)
		}
		m.counts["steps"]++
		next := w.nextSteps()
		w.beside, w.lost = stored{}, false
		pick(r, next)()
	}
	// A later step can damage a backup that was right.
	m.restored = nil
	for _, b := range m.backups {
		m.prove(b)
	}
}

func (w *chainWalk) begin(volumeType string) {
	w.v, w.beside, w.lost = w.create(volumeType, 1), stored{}, false
	w.work()
	if w.takesSnapshots() && w.r.IntN(8) > 0 {
		w.snapshot(w.v)
	}
	w.backUpVolume(w.v, false)
}

func (w *chainWalk) takesSnapshots() bool { return w.v.onCeph() || !w.v.encrypted }

func (w *chainWalk) smallEdits() (edits []edit) {
	for range 1 + w.r.IntN(3) {
		edits = append(edits, w.smallEdit(w.r, w.v))
	}
	return edits
}

// work writes a new file, and makes small edits.
func (w *chainWalk) work() { w.edit(w.v, append(w.newFile(w.v), w.smallEdits()...)...) }

// tidy removes the newest file, and makes small edits.
func (w *chainWalk) tidy() {
	w.edit(w.v, append(w.smallEdits(), w.v.withoutFile(len(w.v.files)-1))...)
}

// request is mostly for an incremental backup, if there can be one.
func (w *chainWalk) request() backupRequest {
	return backupRequest{volume: w.v, incremental: w.r.IntN(10) > 0 && len(w.backupsOf(w.v)) > 0}
}

func (w *chainWalk) snapshotRequest() backupRequest {
	incremental := w.r.IntN(3) == 0 && len(w.backupsOf(w.v)) > 0
	return backupRequest{w.v, new(pick(w.r, w.v.snapshots)), incremental}
}

func (w *chainWalk) nextSteps() (c choices) {
	v, beside := w.v, w.beside
	hasFile, hasSnapshot := len(v.files) > 0, len(v.snapshots) > 0
	c.add(2, true, func() { w.work(); w.makeBackup(w.request()) })
	c.add(1, hasFile, func() { w.tidy(); w.makeBackup(w.request()) })
	c.add(200, hasFile && w.lost, func() { w.tidy(); w.makeBackup(w.request()) })
	c.add(200, beside.id != "", func() { w.deleteAny(beside) })
	c.add(4, v.onCeph(), w.cutABackupOff)
	c.add(5, true, w.overlapBackupOfVolume)
	c.add(4, hasSnapshot, w.overlapBackupOfSnapshot)
	c.add(1, w.takesSnapshots() && len(v.snapshots) < 2, func() { w.snapshot(v) })
	c.add(1, hasSnapshot, func() { w.revert(v) })
	c.add(1, v.gib() < maxGiB, func() { w.extend(v) })
	w.addStepsWithBackups(&c)
	return c
}

func (w *chainWalk) addStepsWithBackups(c *choices) {
	all, fitting := w.allBackups(), filter(w.backups, func(b stored) bool { return b.gib() <= w.v.gib() })
	c.add(2, len(all) > 0, func() { w.deleteAny(pick(w.r, all)) })
	c.add(1, len(all) > 0, func() { w.deleteAny(all[len(all)-1]) })
	c.add(1, len(fitting) > 0 && w.v.attachment == "", func() { w.restore(pick(w.r, fitting), w.v) })
}

func (w *chainWalk) deleteAny(b stored) {
	all := w.allBackups()
	if w.get(w.t, b.resource).Status == "available" {
		w.prove(b)
	}
	w.deleteBackup(b)
	w.lost = b.id == all[len(all)-1].id
}

func (w *chainWalk) cutABackupOff() {
	w.work()
	failed := len(w.failed)
	w.cutOff(w.request())
	if len(w.failed) > failed && w.r.IntN(3) > 0 {
		w.deleteBackup(w.failed[failed])
	}
	w.lost = true
}

// overlapBackupOfVolume mostly begins with an attached volume, because its detachment ends the status
// backing-up, and so allows all other steps. On NFS, such a backup would need Nova.
func (w *chainWalk) overlapBackupOfVolume() {
	v := w.v
	w.work()
	if v.onCeph() && w.r.IntN(6) > 0 {
		w.attachToServer(v)
	}
	attached := v.attachment != ""
	w.overlap(w.request(), func() {
		if attached && w.r.IntN(6) > 0 {
			w.replaceFile(v)
		}
		if attached && w.r.IntN(6) > 0 {
			w.detach(v)
		}
		w.takeStepsBeside(10, 2)
	})
	if v.attachment != "" {
		w.detach(v)
	}
}

func (w *chainWalk) overlapBackupOfSnapshot() {
	w.work()
	w.overlap(w.snapshotRequest(), func() { w.takeStepsBeside(1, 24) })
}

// takeStepsBeside takes one or two steps during a slow backup. The arguments are weights.
func (w *chainWalk) takeStepsBeside(deletion, anotherBackup int) {
	v := w.v
	for range 1 + w.r.IntN(2) {
		if !w.exists(v) {
			return
		}
		var c choices
		c.add(deletion, true, func() { w.deleteVolume(v) })
		c.add(anotherBackup, w.beside.id == "", func() { w.beside = w.makeBackup(w.request()) })
		c.add(2, len(v.snapshots) > 0, func() { w.revert(v) })
		c.add(1, v.gib() < maxGiB && v.attachment == "", func() { w.extend(v) })
		c.add(1, len(w.backups) > 0, func() { w.restored = nil; w.prove(pick(w.r, w.backups)) })
		// The next step can delete that backup, but only once.
		if w.beside.id == "" {
			w.addStepsWithBackups(&c)
		}
		w.counts["steps beside a backup"]++
		pick(w.r, c)()
	}
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package change

import (
	"fmt"
	"maps"
	"slices"

	"c5c3.io/cinder-operator/api/admission"
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/references"
	"c5c3.io/cinder-operator/internal/render/restarts"
	"c5c3.io/cinder-operator/internal/render/urls"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/internal/upgrade"
)

// Prediction is what the operator will do with an edit of an installed Cinder.
type Prediction struct {
	Restarts []string
	// Scheduled says that the edit waits for the window, the wave and the running work.
	Scheduled bool
	Upgrade   upgrade.Verdict
	// Migrates says that the db-sync Job runs before the services get the edit.
	Migrates bool
	Checks   []PredictedCheck
	// Skipped has the data checks that the user has switched off.
	Skipped []PredictedCheck
	// Joins says that the edit becomes part of a change that waits already. Reverts says that it takes that change back.
	Joins, Reverts bool
}

// CheckKind is the kind of a PredictedCheck.
type CheckKind string

// The kinds of checks.
const (
	CheckImage    CheckKind = "Image"
	CheckData     CheckKind = "Data"
	CheckInput    CheckKind = "Input"
	CheckDBBackup CheckKind = "DBBackup"
)

// PredictedCheck is a check that must pass before an edit begins.
type PredictedCheck struct {
	Kind CheckKind `json:"kind"`
	// Message says what must be true. It has no address, so that it is the same in each region.
	Message string `json:"message"`
}

// Predict says what an edit of the objects on the hub does. Like Between, it takes the status from before.
func Predict(before, after admission.Specs) (p Prediction, err error) {
	after.Cinder = &v1alpha1.Cinder{ObjectMeta: after.Cinder.ObjectMeta, Spec: after.Cinder.Spec, Status: before.Cinder.Status}
	p.Upgrade = upgrade.Of(after.Cinder, after.Backends)
	p.Migrates = p.Upgrade.Action == upgrade.Sync && upgrade.NeedsSync(after.Cinder)
	p.Restarts, err = Between(before, after)

	status := &before.Cinder.Status
	in := &Input{Cinder: after.Cinder, Wanted: SpecsOf(after), Upgrade: p.Upgrade}
	in.Record.Change, in.Record.Previous = fromStatus(status.Change), fromStatus(status.PreviousChange)
	if p.Reverts = revertsWaiting(status, in.Wanted); p.Reverts {
		return p, err
	}
	editsCinder := slices.Contains(SpecsOf(before).ChangedObjects(in.Wanted), CinderObject)
	before.Cinder = withRunningImage(before)
	from := SpecsOf(before)
	in.Record.Specs = &from
	urgent := in.urgent(in.nextChange(nil, nil, in.Wanted.Revision()), from)
	noticed := err != nil || upgradeHeld(after) || !unnoticed(p.Restarts, from, in.Wanted)
	// A harmless edit of a backend passes a waiting change, but one of the Cinder does not.
	if canJoin := noticed || editsCinder; canJoin && status.Change.Waits() {
		p.Joins, noticed = true, true
		p.Restarts = appendMissing(p.Restarts, status.Change.Restarts)
	}
	p.Scheduled = noticed && !urgent
	if err != nil {
		return p, err
	}
	checks, err := predictChecks(from.Objects(before.Cinder), in.Wanted.Objects(after.Cinder))
	for _, check := range checks {
		if check.Kind == CheckData && AcceptsAllMoves(after.Cinder) {
			p.Skipped = append(p.Skipped, check)
		} else {
			p.Checks = append(p.Checks, check)
		}
	}
	return p, err
}

func appendMissing(names, more []string) []string {
	for _, name := range more {
		if !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

func predictChecks(before, after admission.Specs) (checks []PredictedCheck, err error) {
	was, err := factsOf(before)
	if err != nil {
		return nil, err
	}
	is, err := factsOf(after)
	if err != nil {
		return nil, err
	}
	add := func(kind CheckKind, format string, args ...any) {
		if check := (PredictedCheck{kind, fmt.Sprintf(format, args...)}); !slices.Contains(checks, check) {
			checks = append(checks, check)
		}
	}
	c := after.Cinder
	required := Required(CinderObject, Setup{before.Cinder, was}, Setup{c, is})
	for _, u := range slices.Concat(required.Images, required.Releases) {
		// The status lists what the running services use, but a manifest has no status.
		for _, old := range UsesOf(before.Cinder, was) {
			if old.Job == u.Job {
				u.Features = u.without(old.Features)
			}
		}
		if len(u.Unchecked(c)) > 0 && !workload.SkipsImageCheck(c) {
			subject := "the image"
			if u.Image.Reference() != c.Spec.Image.Reference() {
				subject += " of " + u.Object()
			}
			add(CheckImage, "%s has the commands and modules that the services need", subject)
		}
	}
	if required.Database {
		add(CheckData, "the new database has all volumes, snapshots and backups")
	}
	for _, object := range movedObjects(was, is) {
		add(CheckData, "the data of %s is in its new place", object)
	}
	from, to := SpecsOf(before), SpecsOf(after)
	for _, zone := range from.BackupZones() {
		if RemovesBackups(zone, from, to) {
			add(CheckData, "the deleted %s has no backups", BackupObject(zone))
		}
	}
	for _, ref := range newReferences(from, to) {
		if ref.Checked() {
			add(CheckInput, "the %s %s exists on the target cluster, and has its keys", ref.Kind, ref.Name)
		}
	}
	if required.DBBackup {
		add(CheckDBBackup, "the CronJob %s exists on the target cluster, and has its label", c.Spec.DBBackup.CronJobName)
	}
	return checks, nil
}

// factsOf takes any lock server for Valkey. Only its Secret has the kind, and each kind needs a module.
func factsOf(s admission.Specs) (render.Facts, error) {
	f, err := restarts.Facts(s)
	if s.Cinder.Spec.Coordination != nil {
		f.LockScheme = urls.SchemeValkey
	}
	return f, err
}

func newReferences(from, to Specs) []references.Reference {
	refs := references.New(references.OfCinder(&from.Cinder), references.OfCinder(&to.Cinder))
	for _, name := range slices.Sorted(maps.Keys(to.Backends)) {
		refs = append(refs, references.New(references.OfBackend(new(from.Backends[name])), references.OfBackend(new(to.Backends[name])))...)
	}
	for _, name := range slices.Sorted(maps.Keys(to.BackupBackends)) {
		refs = append(refs, references.New(references.OfBackupBackend(new(from.BackupBackends[name])), references.OfBackupBackend(new(to.BackupBackends[name])))...)
	}
	return refs
}

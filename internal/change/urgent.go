// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package change

import (
	"slices"
	"strings"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/address"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/restarts"
	"c5c3.io/cinder-operator/internal/upgrade"
)

// annotated reports whether an annotation lists the ID of a change.
func (in *Input) annotated(key, id string) bool {
	return slices.ContainsFunc(strings.Split(in.Cinder.Annotations[key], ","), func(item string) bool { return strings.TrimSpace(item) == id })
}

// requested reports whether the user has asked for a change, or for the one of which it is the rest.
func (in *Input) requested(c *Change) bool {
	inherited := c.RequestedAs != "" && in.annotated(v1alpha1.AnnotationApplyNow, c.RequestedAs)
	return inherited || in.annotated(v1alpha1.AnnotationApplyNow, c.ID)
}

// urgent reports whether a change of the specs waits for no window, no rollout and no running work.
func (in *Input) urgent(c *Change, applied Specs) bool {
	switch {
	case in.requested(c):
		return true
	case in.Wanted.Cinder.OpenStackRelease > max(applied.Cinder.OpenStackRelease, in.Cinder.Status.InstalledRelease):
		return false // an upgrade cannot be undone
	case in.aborts(applied), in.revertsRunning(applied, in.Wanted):
		return true
	case in.repairsServices(c) && !changesRelease(applied, in.Wanted) && !in.Record.Running().Partial:
		return true // a partial change has left its images out, and its repair must not bring them
	}
	hasNoUpgrade := in.Record.Specs != nil && in.Wanted.WithImagesOf(applied).Revision() == c.Revision
	return hasNoUpgrade && in.urgentWithoutUpgrade(c, applied)
}

// revertsRunning reports whether a step only takes back values of the running change. The revert of an abort is an upgrade.
func (in *Input) revertsRunning(from, to Specs) bool {
	running := in.Record.Running()
	if running == nil || changesRelease(from, to) {
		return false
	}
	step := &Change{Revision: to.Revision()}
	step.describe(from, to)
	return reverts(step, running)
}

// repairsServices reports whether a change has arrived after the running one broke the services, and they still fail.
func (in *Input) repairsServices(c *Change) bool {
	running := valueOf(in.Record.Running())
	wereUp := running.WasAvailable || in.Cinder.Status.UpgradePhase != ""
	return c.AfterFailure && running.Fault && wereUp
}

// urgentUpdate is urgent for an update of the operator. last is the update before it, or nil.
func (in *Input) urgentUpdate(c, last *Change) bool {
	// Another version may be the repair of an update that has not ended.
	repairs := last.InProgress() && last.WasAvailable
	return repairs || in.requested(c)
}

// isNew reports whether a change arrives in this pass. One that has waited before a failure is no answer to it.
func (in *Input) isNew(c *Change) bool {
	return !in.Record.Change.Waits() || in.Record.Change.Revision != c.Revision
}

// urgentWithoutUpgrade reports whether all of a change but its release and its images begins at once. The user asks for that,
// moves the data after a stop, or reverts or repairs the running change.
func (in *Input) urgentWithoutUpgrade(c *Change, applied Specs) bool {
	if in.annotated(v1alpha1.AnnotationApplyNowWithoutUpgrade, c.ID) || in.movesWhileDown(applied) {
		return true
	}
	return in.repairsServices(c) || in.revertsRunning(applied, in.Wanted.WithImagesOf(applied))
}

// movesWhileDown reports whether the change moves a stopped Cinder to another database or storage, or repairs or reverts a move
// that the services wait for. If such a change waited, the services would write to the former one.
func (in *Input) movesWhileDown(applied Specs) bool {
	if stop := in.Cinder.Status.Stop; stop != nil && stop.StoppedAt != nil {
		if !address.SameDatabase(in.Cinder, &applied.Cinder) || len(movedObjects(in.storageOf(applied), in.storageOf(in.Wanted))) > 0 {
			return true
		}
	}
	running := in.Record.Running()
	if running == nil || running.WasAvailable {
		return false
	}
	from, to := upgrade.DatabaseChange(in.cinderWith(applied))
	return from != to
}

// storageOf takes the exports of a vendor's driver for its location. No check looks there, but the service would write to them.
func (in *Input) storageOf(s Specs) render.Facts {
	f := restarts.Storage(s.Objects(in.Cinder))
	for i := range f.Backends {
		if b := &f.Backends[i]; b.Location.Storage == "" {
			b.Location.Storage = string(v1alpha1.CinderBackendTypeDriver)
			for _, export := range b.Pod.Exports {
				b.Location.Addresses = append(b.Location.Addresses, export.Export())
			}
		}
	}
	return f
}

// aborts reports whether the change takes an upgrade or a migration back. A user who does that in two steps leaves specs in the
// record that cannot be served.
func (in *Input) aborts(applied Specs) bool {
	if in.Upgrade.Action == upgrade.Abort || in.Upgrade.Action == upgrade.GoBack {
		return true
	}
	if in.Record.Specs == nil || !in.atRest() {
		return false
	}
	if in.installs(applied) {
		// A later edit may have replaced the change that brought the image.
		back := applied
		back.Cinder.Image = in.Wanted.Cinder.Image
		return back.Revision() == in.Wanted.Revision() && in.migratesFirst(applied) && !in.migratesFirst(in.Wanted)
	}
	return in.installs(in.Wanted) || applied.Cinder.Image.ReleaseMismatch(applied.Cinder.OpenStackRelease) != ""
}

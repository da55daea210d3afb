// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package change

import (
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/address"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/upgrade"
)

// UpgradeHeld reports whether the release or the image on the hub must not be installed. A hold can last for days, so the steps
// get the applied specs. The step of the database holds a first installation and a running upgrade itself.
func (in *Input) UpgradeHeld() bool {
	return in.Upgrade.Action == upgrade.Hold && in.atRest()
}

// takesUpgradeBack reports whether a hold has come between the start of a change and the first phase of its upgrade.
// The steps get the installed release again.
func (in *Input) takesUpgradeBack(applied Specs) bool {
	return in.Record.Specs != nil && in.Record.Specs.Cinder.OpenStackRelease != applied.Cinder.OpenStackRelease
}

func (in *Input) atRest() bool {
	return in.Cinder.Status.InstalledRelease != "" && in.Cinder.Status.UpgradePhase == ""
}

// NeedsInstalledImage reports whether Decide looks at InstalledImage.
func (in *Input) NeedsInstalledImage() bool {
	if in.Record.Specs != nil && in.migratesFirst(*in.Record.Specs) {
		return true
	}
	return in.UpgradeHeld() || in.atRestWithoutRecord() || in.migratesFirst(in.Wanted)
}

func (in *Input) atRestWithoutRecord() bool { return in.Record.Specs == nil && in.atRest() }

// appliedSpecs returns the specs with which the services run, or its best guess and false.
func (in *Input) appliedSpecs(canWait bool) (applied Specs, known bool) {
	if in.Record.Specs == nil {
		return in.specsWithoutRecord(canWait)
	}
	applied = *in.Record.Specs
	if former := in.Record.Former; former != nil && in.UpgradeHeld() && !in.installs(applied) {
		applied = *former
	}
	applied = applied.WithImmediate(&in.Cinder.Spec)
	// A volume service cannot be kept without its CinderBackend, whose finalizer the detach needs.
	applied.Backends = maps.Clone(applied.Backends)
	maps.DeleteFunc(applied.Backends, func(name string, _ v1alpha1.CinderBackendSpec) bool {
		return !in.hasBackend(name) && !in.awaitsBackend(render.VolumeName(in.Cinder.Name, name), v1alpha1.ConditionVolumeServicesReady)
	})
	if in.Record.Change.Waits() {
		applied = applied.WithRenamedInputs(in.Wanted, func(secret bool, name string) bool { return in.Gone[Reference{secret, name}] })
	}
	if in.UpgradeHeld() && !in.installs(applied) {
		return in.withInstalledImage(applied)
	}
	return applied, true
}

// specsWithoutRecord takes the specs on the hub with the installed image. If a change can wait, the proof must confirm
// them. Otherwise the kept pod templates hold all other differences.
func (in *Input) specsWithoutRecord(canWait bool) (applied Specs, known bool) {
	status := &in.Cinder.Status
	applied, known = in.Wanted, true
	if status.InstalledRelease == "" {
		return applied, true
	}
	if !in.UpgradeHeld() && in.Proof.Confirms(applied.Digest()) {
		return applied, true
	}
	if in.atRest() {
		applied, known = in.withInstalledImage(applied)
		id, _ := address.DatabaseID(in.Cinder)
		sameDatabase := status.Schema == nil || status.Schema.Database == id
		known = known && sameDatabase
	}
	if canWait && in.Proof.exists() {
		known = known && in.Proof.Confirms(applied.Digest())
	}
	return applied, known
}

// withInstalledImage returns false if the result is not of the installed release.
func (in *Input) withInstalledImage(s Specs) (Specs, bool) {
	release, image := in.Cinder.Status.InstalledRelease, in.InstalledImage
	if image == nil || image.ReleaseMismatch(release) != "" {
		return s, in.installs(s)
	}
	if !in.installs(s) || image.Reference() != s.Cinder.Image.Reference() {
		s.Cinder.OpenStackRelease, s.Cinder.Image = release, *image
	}
	return s, in.installs(s)
}

// installs reports whether the release and the image of the specs are those of the installed release.
func (in *Input) installs(s Specs) bool {
	release := in.Cinder.Status.InstalledRelease
	return s.Cinder.OpenStackRelease == release && s.Cinder.Image.ReleaseMismatch(release) == ""
}

// changedUnseen reports whether the spec was edited since the last pass, and no record says how.
func (in *Input) changedUnseen() bool {
	observed := in.Cinder.Status.ObservedGeneration
	edited := observed > 0 && observed != in.Cinder.Generation
	return in.atRestWithoutRecord() && edited && !in.Proof.Confirms(in.Wanted.Digest())
}

func (in *Input) hasBackend(name string) bool {
	return slices.ContainsFunc(in.Backends, func(b v1alpha1.CinderBackend) bool { return b.Name == name })
}

// awaitsBackend reports whether a service runs whose backend may not have reached a rebuilt hub yet.
func (in *Input) awaitsBackend(deployment, condition string) bool {
	c := meta.FindStatusCondition(in.Cinder.Status.Conditions, condition)
	pending := c == nil || c.Reason == v1alpha1.ReasonPending
	return in.Services[deployment] != "" && pending
}

// lacksBackends reports whether the steps of the backends will end the pass, because the hub is being rebuilt.
func (in *Input) lacksBackends(applied Specs) bool {
	for name := range applied.Backends {
		if !in.hasBackend(name) {
			return true
		}
	}
	return in.Record.Specs != nil && slices.ContainsFunc(append(applied.BackupZones(), ""), func(zone string) bool {
		return len(in.Wanted.BackupsOf(zone)) == 0 && in.awaitsBackend(render.BackupReplica(in.Cinder.Name, zone).Name(), v1alpha1.ConditionBackupServiceReady)
	})
}

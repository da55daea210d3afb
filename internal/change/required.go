// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package change

import (
	"slices"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/upgrade"
)

// Setup is a Cinder with its rendered storage.
type Setup struct {
	Cinder *v1alpha1.Cinder
	Facts  render.Facts
}

// Requirements are the checks that the change of one object must pass, beside those of its new Secrets and ConfigMaps. The
// controller runs them, and Predict describes them.
type Requirements struct {
	// Images need features of an image. Releases need the Cinder of the release in it.
	Images, Releases []Use
	// Storage says that the object must find its data if it leaves its location. Database says that another database must have the rows.
	Storage, Database bool
	// Upgrade says that the change begins an upgrade. DBBackup says that this needs the CronJob of spec.dbBackup.
	Upgrade, DBBackup bool
}

// Required returns the checks of an object that changes from current to next.
func Required(object string, current, next Setup) Requirements {
	was, is := current.Cinder, next.Cinder
	r := Requirements{
		Images:   NewUses(UsesOf(was, current.Facts), UsesOf(is, next.Facts)),
		Releases: NewUses(ReleaseUses(was, current.Facts), ReleaseUses(is, next.Facts)),
		Storage:  object != CinderObject,
	}
	if object == CinderObject {
		from, to := upgrade.DatabaseChange(is)
		release := is.Spec.OpenStackRelease
		r.Database = from != to
		r.Upgrade = release != was.Spec.OpenStackRelease && release > is.Status.InstalledRelease && is.Status.UpgradePhase == ""
		r.DBBackup = r.Upgrade && is.Spec.DBBackup != nil
	}
	return r
}

// movedObjects returns the backends and the backup targets that leave the location of their data.
func movedObjects(from, to render.Facts) (objects []string) {
	for _, b := range to.SortedBackends() {
		if slices.ContainsFunc(from.Backends, func(former render.Backend) bool { return former.Name == b.Name && b.Location.Leaves(former.Location) }) {
			objects = append(objects, BackendObject(b.Name))
		}
	}
	for _, target := range to.Backups {
		if former, _ := from.BackupOf(target.Zone); target.Location.Leaves(former.Location) {
			objects = append(objects, BackupObject(target.Zone))
		}
	}
	return objects
}

// RemovesBackups reports whether the backup target of a zone may go only if it has no backups. The only target of a Cinder
// may go at once: its backups wait until it is back. Beside other targets, users could not tell which backups are lost.
func RemovesBackups(zone string, applied, wanted Specs) bool {
	isOnlyOne := len(applied.backupsWithout("")) == 0 && len(wanted.BackupBackends) == 0
	return len(applied.BackupsOf(zone)) > 0 && len(wanted.BackupsOf(zone)) == 0 && !isOnlyOne
}

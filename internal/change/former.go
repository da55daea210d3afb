// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package change

import (
	"cmp"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/address"
	"c5c3.io/cinder-operator/internal/upgrade"
)

// migratesFirst reports whether the services run with former specs until a migration has ended. After a stop, that holds only for a
// migration that has begun before it, on the same database. Any other one may be what a restored or copied database needs.
func (in *Input) migratesFirst(s Specs) bool {
	c := in.cinderWith(s)
	if in.Down() {
		hasBegun := in.Record.Former != nil || c.Status.UpgradePhase != ""
		if from, to := upgrade.DatabaseChange(c); from != to || !hasBegun || c.Status.Schema == nil {
			return false
		}
	}
	return upgrade.MigratesFirst(c)
}

func (in *Input) cinderWith(s Specs) *v1alpha1.Cinder {
	return &v1alpha1.Cinder{ObjectMeta: in.Cinder.ObjectMeta, Spec: s.Cinder, Status: in.Cinder.Status}
}

// keepFormer notes the specs that the services keep until the schema is migrated for those of the plan. A migration
// can hang for days, in which the services need repairs and new passwords.
func (in *Input) keepFormer(plan *Plan, applied Specs, known bool) {
	next, specs := &plan.Record, *plan.Specs
	if !in.migratesFirst(specs) {
		next.Former = nil
		return
	}
	running, before := next.Running(), in.Record.Running()
	hasBegun := running != nil && running.ID != valueOf(before).ID
	switch {
	case in.lacksSecrets() && !cmp.Or(next.Former, &applied).ChangesOnlyImages(specs):
		next.Former = nil // the rest of the change may replace the missing Secret, for which the migration waits
	case !in.sameMigration(applied, specs):
		if known && !in.migratesFirst(applied) {
			next.Former = &applied
		}
	case hasBegun:
		// This change is for the services, so it does not wait for the migration of an earlier one.
		next.Former = in.beforeMigration(specs, next.Former)
	}
	if in.Down() && next.Former != nil && len(movedObjects(in.storageOf(*next.Former), in.storageOf(specs))) > 0 {
		next.Former = in.beforeMigration(specs, next.Former) // no service may start on its former storage
	}
	if in.Cinder.Status.Stop != nil {
		return // the check of the schema comes first
	}
	if plan.Served = in.beforeMigration(specs, nil); next.Former != nil {
		plan.Served = new(in.withSharedAccount(next.Former.WithImmediate(&in.Cinder.Spec), specs))
	}
}

func (in *Input) lacksSecrets() bool {
	c := in.condition(v1alpha1.ConditionSecretsReady)
	return c.Status == metav1.ConditionFalse && c.Reason != v1alpha1.ReasonTargetClusterUnavailable && !in.Cinder.Status.ShowsCheck(c)
}

func (in *Input) sameMigration(a, b Specs) bool {
	sameImage := a.Cinder.Image.Reference() == b.Cinder.Image.Reference()
	return sameImage && !changesRelease(a, b) && address.SameDatabase(in.cinderWith(a), &b.Cinder)
}

// beforeMigration returns specs with the release, the images and the database of former. Without former, it takes the installed
// image, and returns nil if that is unknown too.
func (in *Input) beforeMigration(specs Specs, former *Specs) *Specs {
	if former != nil {
		specs = specs.WithImagesOf(*former)
		specs.Cinder.Database = former.Cinder.Database
		return &specs
	}
	// Right after an upgrade, the schema still has the image of the former release.
	if status := in.Cinder.Status; in.InstalledImage == nil || valueOf(status.Schema).Release < status.InstalledRelease {
		return nil
	}
	if installed, ok := in.withInstalledImage(specs); ok {
		return &installed
	}
	return nil
}

// withSharedAccount gives the services the login of the next specs, if the migration uses the same account.
func (in *Input) withSharedAccount(former, next Specs) Specs {
	was, is := former.Cinder.Database, next.Cinder.Database
	onOneServer := was.Managed() && is.Managed() && was.ClusterRef.Name == is.ClusterRef.Name
	if onOneServer || address.SameDatabase(in.cinderWith(former), &next.Cinder) {
		is.Database = was.Database
		former.Cinder.Database = is
	}
	return former
}

// Down reports whether the services have not got their pods back after a stop. Pods that somebody else has removed are drift.
func (in *Input) Down() bool {
	notStarted := in.APIScaledToZero && !in.Record.Started
	return notStarted || in.Cinder.Status.Stop != nil
}

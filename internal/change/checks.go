// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package change

import (
	"maps"
	"slices"
	"strings"
	"unicode"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/address"
)

// CinderObject is an object that a check can hold, beside those of BackendObject and BackupObject.
const CinderObject = v1alpha1.KindCinder

// ofZone precedes the zone in the object of a backup target.
const ofZone = " of zone "

// BackupObject returns the object of the backup target of a zone. All targets of a zone count as one, because only one is in use.
func BackupObject(zone string) string {
	if zone == "" {
		return v1alpha1.KindCinderBackupBackend
	}
	return v1alpha1.KindCinderBackupBackend + ofZone + zone
}

// BackupZoneOf is the reverse of BackupObject.
func BackupZoneOf(object string) (zone string, isBackup bool) {
	kind, zone, _ := strings.Cut(object, ofZone)
	return zone, kind == v1alpha1.KindCinderBackupBackend
}

// BackendObject returns the object of a CinderBackend.
func BackendObject(name string) string { return v1alpha1.KindCinderBackend + "/" + name }

// BackendOf is the reverse of BackendObject. For another object, it returns no name and false.
func BackendOf(object string) (name string, isBackend bool) {
	_, name, isBackend = strings.Cut(object, "/")
	return name, isBackend
}

// Check is a check that has not passed.
type Check struct {
	// Object keeps its applied spec. ID stays the same while the check looks at the same thing.
	Object, ID string
	// Condition shows Reason and Message from the Cinder's turn on.
	Condition, Reason, Message string
	// Failed says that the check waits for a person. Runs says that a Job will probably decide soon.
	Failed, Runs bool
	// Outdated says that the result does not count at the Cinder's turn, so the Job runs again then.
	Outdated bool
}

// Checker returns those of the wanted specs that have passed their checks, with the applied ones for all other objects.
type Checker func(applied, wanted Specs) (passed Specs, open []Check)

// waits reports whether the status lists the check before the turn. One that has passed long ago is no obstacle yet.
func (c Check) waits() bool { return !c.Outdated || c.Failed }

// atTurn returns the checks as they are when the Cinder's turn has come.
func atTurn(checks []Check) []Check {
	checks = slices.Clone(checks)
	for i := range checks {
		if c := &checks[i]; c.Outdated {
			c.Reason, c.Message = v1alpha1.ReasonDataCheckInProgress, "the data check of "+c.Object+" runs again, because its result is from before the Cinder's turn, or older than some minutes"
			c.Failed, c.Runs, c.Outdated = false, true, false
		}
	}
	return checks
}

// check runs the checks, unless there is no service to protect. The steps then wait for the same checks.
func (in *Input) check(next *Record, applied, wanted Specs) (passed Specs, open []Check) {
	if in.Check == nil || next.Installing {
		return wanted, nil
	}
	if in.Down() {
		applied = in.withMoves(applied, wanted)
	}
	passed, open = in.Check(applied, wanted)
	if len(open) == 0 || !changesRelease(applied, wanted) || canUpgrade(passed, wanted) {
		return passed, open
	}
	passed, more := in.Check(applied, passed.WithImagesOf(applied))
	return passed, append(open, more...)
}

// withMoves returns applied with the objects of wanted whose data may have been copied or restored during a stop. Their services
// must not start with the applied spec, so no check keeps it.
func (in *Input) withMoves(applied, wanted Specs) Specs {
	moved := movedObjects(in.storageOf(applied), in.storageOf(wanted))
	if !address.SameDatabase(in.cinderWith(wanted), &applied.Cinder) || wanted.Cinder.OpenStackRelease < applied.Cinder.OpenStackRelease {
		moved = append(moved, CinderObject)
	}
	for _, object := range moved {
		applied = applied.WithObject(object, wanted)
	}
	return applied
}

func changesRelease(from, to Specs) bool {
	return from.Cinder.OpenStackRelease != to.Cinder.OpenStackRelease
}

// canUpgrade reports whether the release and all images have passed. An upgrade cannot end without one of them.
func canUpgrade(passed, wanted Specs) bool {
	return passed.WithImagesOf(wanted).Revision() == passed.Revision()
}

// ChangedObjects returns the objects whose specs differ in wanted, the Cinder first.
func (s Specs) ChangedObjects(wanted Specs) []string {
	var objects []string
	if (Specs{Cinder: s.Cinder}).Revision() != (Specs{Cinder: wanted.Cinder}).Revision() {
		objects = append(objects, CinderObject)
	}
	for _, name := range differences("", s.Backends, wanted.Backends) {
		objects = append(objects, BackendObject(name))
	}
	for _, zone := range differences("", s.backupsByZone(), wanted.backupsByZone()) {
		objects = append(objects, BackupObject(zone))
	}
	return objects
}

// WithObject returns s with the spec that one object has in from.
func (s Specs) WithObject(object string, from Specs) Specs {
	if zone, isBackup := BackupZoneOf(object); isBackup {
		s.BackupBackends = s.backupsWithout(zone)
		maps.Copy(s.BackupBackends, from.BackupsOf(zone))
	} else if name, isBackend := BackendOf(object); isBackend {
		s.Backends = withEntry(s.Backends, from.Backends, name)
	} else {
		s.Cinder = from.Cinder
	}
	return s
}

func (in *Input) condition(typ string) metav1.Condition {
	return valueOf(meta.FindStatusCondition(in.Cinder.Status.Conditions, typ))
}

// AcceptedMoves returns the IDs of the moves of data that the user lets pass without a check.
func AcceptedMoves(c *v1alpha1.Cinder) []string {
	return strings.FieldsFunc(c.Annotations[v1alpha1.AnnotationAcceptDataLoss], func(r rune) bool { return r == ',' || unicode.IsSpace(r) })
}

// AcceptsAllMoves reports whether the user has switched the data check off.
func AcceptsAllMoves(c *v1alpha1.Cinder) bool { return slices.Contains(AcceptedMoves(c), "always") }

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package change

import (
	"maps"
	"slices"
	"strings"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// Use is what one part of the specs needs of one Job that checks an image.
type Use struct {
	// Backend is empty for the Cinder and its backup targets.
	Backend string
	// Backup says that the backup service of Zone needs the features.
	Backup   bool
	Zone     string
	Image    v1alpha1.ImageSpec
	Job      string
	Features []string
}

// UsesOf begins with the use of the Cinder itself.
func UsesOf(cr *v1alpha1.Cinder, f render.Facts) []Use {
	uses := Use{Image: cr.Spec.Image}.perJob(cr, workload.CinderFeatures(cr, f))
	for _, target := range f.Backups {
		uses = append(uses, Use{Backup: true, Zone: target.Zone, Image: cr.Spec.Image}.perJob(cr, workload.StorageFeatures(target))...)
	}
	for _, b := range f.SortedBackends() {
		features := slices.Concat(workload.CommonFeatures(f), workload.StorageFeatures(b), workload.StorageFeatures(b.Destinations...))
		switch {
		case b.Image == nil:
			uses = append(uses, Use{Backend: b.Name, Image: cr.Spec.Image}.perJob(cr, features)...)
		case b.Image.Release() == cr.Spec.OpenStackRelease: // no pod gets an image of another release
			uses = append(uses, Use{Backend: b.Name, Image: *b.Image}.perJob(cr, features)...)
		}
		for _, target := range f.Backups {
			if target.Reaches(b) {
				uses = append(uses, Use{Backend: b.Name, Backup: true, Zone: target.Zone, Image: cr.Spec.Image}.perJob(cr, workload.BackupFeatures(b))...)
			}
		}
	}
	return uses
}

// ReleaseUses returns the checks that the images have the Cinder of the release. An image with which the installed release has
// run needs none, so that the way back needs no Job.
func ReleaseUses(cr *v1alpha1.Cinder, f render.Facts) (uses []Use) {
	release := cr.Spec.OpenStackRelease
	feature := []string{workload.ReleaseFeature(release)}
	schema := valueOf(cr.Status.Schema)
	hasRun := slices.Contains(strings.Fields(schema.Image+" "+schema.EarlierImages), cr.Spec.Image.Reference())
	if !hasRun || release != cr.Status.InstalledRelease {
		uses = Use{Image: cr.Spec.Image}.perJob(cr, feature)
	}
	for _, b := range f.SortedBackends() {
		if b.Image != nil && b.Image.Release() == release {
			uses = append(uses, Use{Backend: b.Name, Image: *b.Image}.perJob(cr, feature)...)
		}
	}
	return uses
}

// perJob returns a copy of u for each Job that checks some of the features.
func (u Use) perJob(cr *v1alpha1.Cinder, features []string) (uses []Use) {
	byJob := map[string][]string{}
	for _, feature := range features {
		job := workload.ImageCheckFor(cr.Name, u.Image.Reference(), feature)
		byJob[job] = append(byJob[job], feature)
	}
	for _, job := range slices.Sorted(maps.Keys(byJob)) {
		u.Job, u.Features = job, byJob[job]
		uses = append(uses, u)
	}
	return uses
}

// Unchecked returns the features that the status does not record.
func (u Use) Unchecked(cr *v1alpha1.Cinder) []string {
	return u.without(cr.Status.CheckedImages[u.Image.Reference()])
}

func (u Use) without(found []string) []string {
	features := slices.Compact(slices.Sorted(slices.Values(u.Features)))
	return slices.DeleteFunc(features, func(feature string) bool { return slices.Contains(found, feature) })
}

// Object returns the object that waits if the use has not passed although its specs are applied.
func (u Use) Object() string {
	switch {
	case u.Backup:
		return BackupObject(u.Zone)
	case u.Backend == "":
		return CinderObject
	}
	return BackendObject(u.Backend)
}

// NewUses returns the uses of next with features that current does not need of the same image.
func NewUses(current, next []Use) []Use {
	return slices.DeleteFunc(slices.Clone(next), func(u Use) bool {
		return slices.ContainsFunc(current, func(old Use) bool {
			return old.Job == u.Job && old.Object() == u.Object() && len(u.without(old.Features)) == 0
		})
	})
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package backends

import (
	"fmt"
	"slices"
	"strings"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/assembly"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// addDestinations completes the configurations of all backends, and warns about spec.migrateTo.
func addDestinations(p *pass.Pass) {
	configs, warned := slices.Clone(p.Facts.Backends), map[string]bool{}
	for i := range p.Facts.VolumeBackends {
		b := &p.Facts.VolumeBackends[i]
		if j := slices.IndexFunc(configs, func(config render.Backend) bool { return config.Name == b.Name }); j >= 0 {
			configs[j], b.MigrationWarning = withDestinations(&p.Facts, configs[j], b.Spec.MigrateTo)
		}
		if warned[b.Name] = b.MigrationWarning != ""; warned[b.Name] {
			p.Warn(pass.Warning{
				Reason: v1alpha1.EventMigrationTargetUnusable, Subject: b.Name, Related: p.BackendRef(v1alpha1.KindCinderBackend, b.Name),
				Note: "CinderBackend " + b.Name + ": " + b.MigrationWarning,
			})
		}
	}
	p.Facts.Backends = configs
	p.KeepWarnings(v1alpha1.EventMigrationTargetUnusable, func(name string) bool { return warned[name] })
}

// withDestinations adds the backends of migrateTo to the configuration of their source. An entry
// that cannot be used never stops the source: warning says what is wrong with it.
func withDestinations(f *pass.Facts, source render.Backend, migrateTo []string) (_ render.Backend, warning string) {
	var problems []string
	problem := func(name, format string, args ...any) {
		problems = append(problems, fmt.Sprintf("spec.migrateTo names %q, but ", name)+fmt.Sprintf(format, args...))
	}
	source.Destinations = assembly.Destinations(source, migrateTo, f.Backends)
	for _, name := range slices.Compact(slices.Sorted(slices.Values(migrateTo))) {
		attached := slices.IndexFunc(f.VolumeBackends, func(b pass.Backend) bool { return b.Name == name })
		mounted := slices.IndexFunc(source.Destinations, func(b render.Backend) bool { return b.Name == name })
		switch {
		case name == source.Name:
			problem(name, "that is this backend itself: remove the entry")
		case attached < 0:
			problem(name, "this Cinder has no such CinderBackend: correct or remove the entry, or create the CinderBackend with the same spec.cinderRef")
		case !f.VolumeBackends[attached].DeletionTimestamp.IsZero():
			// It stays mounted until it is detached, so a running copy to a temporary volume can finish.
			problem(name, "that CinderBackend is being deleted: name another one")
		case mounted < 0:
			problem(name, "that CinderBackend has no usable configuration: read its conditions")
		case source.Destinations[mounted].DataPath.Host != nil && source.Pod.Host == nil:
			problem(name, "only a pod with host access can copy data there: use a backend with spec.driver.hostAccess as the source, or remove the entry")
		}
	}
	for _, c := range workload.DestinationConflicts(source) {
		// An export also works with the mount options of another backend.
		if c.File != "" {
			problem(c.Dropped.Name, "its file %s differs from that of CinderBackend %s: %s", c.File, c.Kept.Name, c.Dropped.ConflictHint)
		}
	}
	return source, strings.Join(problems, "; ")
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package selftest

import (
	"cmp"
	"slices"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/change"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// noZone is a zone without a backup target of its own, so its backups go to the target without a zone.
const noZone = "cinder-operator-test"

// planBackupTest chooses the backends for the test of a target, or says what that test waits for. It looks only at the
// services that the test needs, so a zone that is down does not hold the tests of the others.
func planBackupTest(p *pass.Pass, name string) (test workload.BackupTest, waitsFor string) {
	waitsFor = obstacle(p, v1alpha1.ConditionSecretsReady, v1alpha1.ConditionDatabaseReady, v1alpha1.ConditionSchedulerReady,
		v1alpha1.ConditionDeploymentReady, v1alpha1.ConditionNetworkPolicyReady)
	if waitsFor != "" {
		return test, waitsFor
	}
	i := slices.IndexFunc(p.Facts.Backups, func(b render.Backend) bool { return b.Name == name })
	if i < 0 || !p.Facts.Updated[render.BackupReplica(p.Cinder.Name, p.Facts.Backups[i].Zone).Name()] {
		return test, "for the backup service"
	}
	target := p.Facts.Backups[i]
	test = workload.BackupTest{
		Certificate: p.Facts.APICertificateName, Target: name, BackupHost: render.BackupHost(p.Cinder.Name, target.Zone), Zone: target.Zone,
		Backends: backendsFor(p, target),
	}
	if len(test.Backends) == 0 {
		return test, "for a CinderBackend that the target reaches, and that takes volumes"
	}
	// A target with a zone gets the backups of that zone also while it cannot run.
	hasZones := slices.ContainsFunc(p.BackupBackends, func(b v1alpha1.CinderBackupBackend) bool { return b.Zone() != "" })
	if hasZones && target.Zone != test.Backends[0].Zone {
		test.BackupZone = cmp.Or(target.Zone, noZone)
	}
	for _, other := range p.BackupBackends {
		if other.Name != name {
			test.OtherTargets = append(test.OtherTargets, other.Name)
		}
	}
	for _, other := range p.Facts.Backups {
		// The backups of the target without a zone show the zone of the Cinder.
		looksOwn := target.Zone == "" && other.Zone == p.Cinder.Spec.EffectiveZone()
		if other.Name != name && other.Zone != "" && !looksOwn {
			test.OtherZones = append(test.OtherZones, other.Zone)
		}
	}
	return test, ""
}

// servesZone reports whether the backups of a zone go to a target.
func servesZone(p *pass.Pass, target render.Backend, zone string) bool {
	if _, found := p.Facts.BackupOf(zone); found {
		return zone == target.Zone
	}
	return target.Zone == ""
}

// backendsFor returns the best backend for the test of a target, and then those that a volume type cannot tell from it.
func backendsFor(p *pass.Pass, target render.Backend) []render.Backend {
	backends := slices.DeleteFunc(p.Facts.ReachedBy(target), func(b render.Backend) bool { return !takesVolumes(p, b) })
	if len(backends) == 0 {
		return nil
	}
	rank := func(b render.Backend) (rank int) {
		// In the order of their weight. Only a volume on Ceph has incremental backups on every target.
		for _, good := range []bool{servesZone(p, target, b.Zone), workload.CanCompare(b), b.Place.CephFile != ""} {
			if rank *= 2; !good {
				rank++
			}
		}
		return rank
	}
	slices.SortStableFunc(backends, func(a, b render.Backend) int { return cmp.Compare(rank(a), rank(b)) })
	best := backends[0]
	return slices.DeleteFunc(backends, func(b render.Backend) bool {
		return b.Zone != best.Zone || b.Names.VolumeBackendName != best.Names.VolumeBackendName
	})
}

// takesVolumes also requires that the service runs with its spec, from which the pod of the test learns where the volume is.
func takesVolumes(p *pass.Pass, b render.Backend) bool {
	state := p.Cinder.Status.ServiceOf(v1alpha1.ServiceVolume, b.Name).State
	refuses := slices.Contains([]v1alpha1.ServiceState{v1alpha1.ServiceDisabled, v1alpha1.ServiceFrozen, v1alpha1.ServiceFull, v1alpha1.ServiceDown}, state)
	deleted := slices.ContainsFunc(p.Facts.DeletedBackends(), func(d pass.Backend) bool { return d.Name == b.Name })
	runs := p.Facts.Actions[change.BackendObject(b.Name)] == pass.Serve && p.Facts.Updated[render.VolumeName(p.Cinder.Name, b.Name)]
	return runs && !refuses && !deleted
}

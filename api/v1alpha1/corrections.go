// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import "slices"

// Correction is a change that the operator makes to Cinder's code in the pods.
// docs/reference/corrections.md describes each one.
//
// +kubebuilder:object:generate=false
type Correction struct {
	// Name is a DNS label. The spec, the status, the metrics and the logs use it.
	Name string
	// Guard says that the correction protects data. If the image lacks what a guard needs, the service
	// refuses the guarded operations. Any other correction is a convenience, and is then left out.
	Guard bool
	// Components are the processes that run the correction.
	Components []Component
	// Risk says what happens without the correction. It is one sentence, with a capital and a full stop.
	Risk string
}

// Corrections returns all corrections, with the guards first.
func Corrections() []Correction {
	return []Correction{
		{
			Name: "nfs-snapshots", Guard: true, Components: []Component{ComponentVolume},
			Risk: "Snapshots, clones and backups of NFS volumes can have wrong data or a wrong size.",
		},
		{
			Name: "nfs-revert", Guard: true, Components: []Component{ComponentVolume},
			Risk: "A revert to a snapshot can damage an NFS volume.",
		},
		{
			Name: "nfs-migration", Guard: true, Components: []Component{ComponentVolume},
			Risk: "A migration can damage an NFS volume.",
		},
		{
			Name: "restore", Guard: true, Components: []Component{ComponentBackup},
			Risk: "A restore can succeed with wrong data or a wrong size.",
		},
		{
			Name: "database-pool", Components: []Component{ComponentAPI, ComponentScheduler, ComponentVolume, ComponentBackup},
			Risk: "The services can exceed their limit of database connections.",
		},
		{
			Name: "backup-zones", Components: []Component{ComponentAPI, ComponentScheduler},
			Risk: "Volumes in another zone than the backup service cannot be backed up.",
		},
		{
			Name: "backup-wait", Components: []Component{ComponentBackup},
			Risk: "A backup service that starts before the volume services can leave volumes in backing-up.",
		},
		{
			Name: "file-owners", Components: []Component{ComponentBackup},
			Risk: "Backups and restores of NFS volumes can fail when Cinder changes the owner of a file.",
		},
		{
			Name: "swift-login", Components: []Component{ComponentBackup},
			Risk: "The backup service can fail to log in to Swift.",
		},
		{
			Name: "heartbeat-record", Components: []Component{ComponentScheduler, ComponentVolume, ComponentBackup},
			Risk: "A pod stays ready while its service cannot write heartbeats.",
		},
		{
			Name: "driver-failure", Components: []Component{ComponentVolume},
			Risk: "The status does not say why a volume driver cannot start.",
		},
		{
			Name: "keystone-url", Components: []Component{ComponentAPI},
			Risk: "The API checks tokens at the address in Keystone's catalog instead of keystoneEndpoint.",
		},
		{
			Name: "access-rules", Components: []Component{ComponentAPI},
			Risk: "The API can refuse application credentials that have access rules.",
		},
	}
}

// CorrectionNamed returns the correction with this name, and whether there is one.
func CorrectionNamed(name string) (Correction, bool) {
	for _, c := range Corrections() {
		if c.Name == name {
			return c, true
		}
	}
	return Correction{}, false
}

// RunsIn reports whether the processes of a component run the correction.
func (c Correction) RunsIn(component Component) bool {
	return slices.Contains(c.Components, component)
}

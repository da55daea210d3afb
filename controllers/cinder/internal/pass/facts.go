// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package pass

import (
	"maps"
	"slices"
	"time"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/change"
	"c5c3.io/cinder-operator/internal/render"
)

// Facts are the results of steps that several packages use. One step writes each of them. What only one package needs is in its Steps.
type Facts struct {
	// These facts are the input of the renderers.
	render.Facts

	// HostAccessRefusal says why no pod of this Cinder may be root on its node; empty if they may.
	HostAccessRefusal string
	// Unprepared says that the operator uses the cluster with the kubeconfig of Cluster API.
	Unprepared bool
	// BackendsUnknown says that a step could not read the backends. Later steps must not run then:
	// they would delete the services of all backends.
	BackendsUnknown bool
	// VolumeBackends are the CinderBackends that are not detached yet, sorted by name.
	VolumeBackends []Backend
	// EarlierBackends and EarlierBackupBackends name the backends that are served with an earlier spec. Their
	// status describes the spec on the hub, and their services must not stop.
	EarlierBackends, EarlierBackupBackends []string
	// Held are the checks that the specs of the steps have not passed. That is rare: see package checks.
	Held []change.Check
	// Allowed is the most that the checks allow for each object: Serve, KeepConfig or Freeze. It lacks a storage that they could not render.
	Allowed map[string]Action
	// Actions has the decision for the service of each storage, by its object.
	Actions map[string]Action
	// LacksCredentials says that the services keep the copy of a credential, because its source is missing or unusable.
	LacksCredentials bool
	// CopyMayNotFit says that the steps bring a change which may need other credentials than such a copy has.
	CopyMayNotFit bool
	// Waits says that the services of the remaining steps must not get the running change yet, because a credential is missing, or because
	// an upgrade has not reached them. They are still repaired.
	Waits bool
	// Down says that the services have no pods, because the Cinder was stopped.
	Down bool
	// ComparesAgain says that the checks compare two databases once more when they have seen the end of the migration.
	ComparesAgain bool
	// HasAccount says that the database of the spec is ready for Jobs.
	HasAccount bool
	// NextDatabasePort is the port of the database that the migration uses.
	NextDatabasePort int32
	// StagedJobs are the Jobs for which this pass has applied an own configuration.
	StagedJobs []string

	// Config is the content of the ConfigMap; nil if this pass did not render it.
	Config map[string]string
	// KeepsOldConfig says that the pods keep their last configuration.
	KeepsOldConfig bool

	// ReleaseStateChanged says that this pass has recorded another release, phase or schema.
	ReleaseStateChanged bool
	// SettingUp says which setup Job has not applied the current spec yet; empty if none.
	SettingUp string
	// Fault says that the pods of a service fail.
	Fault bool
	// LostPods are the pods that this pass has found on nodes that are not ready. It may have duplicates.
	LostPods []LostPod
	// MemoryKills are the kills in the status of the pods that this pass has read. It may have duplicates.
	MemoryKills []MemoryKill
	// Updated says for each applied Deployment whether all its pods are new and available.
	Updated map[string]bool
	// DeletionBlocker says what the deletion of the Cinder waits for.
	DeletionBlocker string
}

// LostPod is a pod on a node that is not ready.
type LostPod struct{ Node, Component string }

// MemoryKill is a kill for lack of memory, in a pod with this value of render.LabelComponent.
type MemoryKill struct {
	Component string
	Time      time.Time
}

// Backend is a CinderBackend that is not detached yet.
type Backend struct {
	*v1alpha1.CinderBackend
	// InUse says that a deleted backend still has volumes.
	InUse bool
	// MigrationWarning says which entries of spec.migrateTo cannot be used.
	MigrationWarning string
}

// Action is what happens to a volume service or a backup service. Package backends decides it.
type Action string

// The actions.
const (
	// Serve runs the service with the current configuration of the backend.
	Serve Action = "Serve"
	// KeepConfig runs the service with its last configuration. It still follows upgrades.
	KeepConfig Action = "KeepConfig"
	// Freeze gives the Deployment nothing but new logins, and reports its state.
	Freeze Action = "Freeze"
	// Wait creates and deletes nothing, because no configuration is known.
	Wait Action = "Wait"
	// Stop deletes the Deployment. The service stays in the database.
	Stop Action = "Stop"
	// Detach deletes the Deployment and removes the service from the database.
	Detach Action = "Detach"
)

// ActionOf returns the decision for the volume service of a backend.
func (f *Facts) ActionOf(b Backend) Action { return f.Actions[change.BackendObject(b.Name)] }

// AnyStorage reports whether a volume service or the backup service has one of the actions.
func (f *Facts) AnyStorage(actions ...Action) bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(f.Actions)), func(a Action) bool { return slices.Contains(actions, a) })
}

// HoldsConfig reports whether the image may lack what the next shared configuration needs.
func (f *Facts) HoldsConfig() bool { return f.Allowed[change.CinderObject] == KeepConfig }

// DeletedBackends returns the volume backends that are being deleted.
func (f *Facts) DeletedBackends() []Backend {
	return slices.DeleteFunc(slices.Clone(f.VolumeBackends), func(b Backend) bool { return b.DeletionTimestamp.IsZero() })
}

// Hold returns a check that holds an object, or nil. It prefers one that has failed.
func (f *Facts) Hold(object string) (hold *change.Check) {
	for i, c := range f.Held {
		if comesFirst := hold == nil || c.Failed; c.Object == object && comesFirst {
			hold = &f.Held[i]
		}
	}
	return hold
}

// HasBackupTarget reports whether a CinderBackupBackend is attached for a zone, or for the label of a zone.
func (p *Pass) HasBackupTarget(zone string) bool {
	return slices.ContainsFunc(p.BackupBackends, func(t v1alpha1.CinderBackupBackend) bool { return render.ZoneLabel(t.Zone()) == render.ZoneLabel(zone) })
}

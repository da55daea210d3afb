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

// The corrections of Jobs. Each is a program around a command of Cinder. Without it, the Job runs only that command.
const (
	CorrectionBatchedPurge    = "batched-purge"
	CorrectionPagedUsageAudit = "paged-usage-audit"
)

// Corrections returns all corrections, with the guards first.
func Corrections() []Correction {
	return []Correction{
		{
			Name: "ceph-backups", Guard: true, Components: []Component{ComponentBackup},
			Risk: "A backup on Ceph can restore wrong data, and the deletion of a failed backup can destroy a good one.",
		},
		{
			Name: "ceph-clones", Guard: true, Components: []Component{ComponentVolume},
			Risk: "The deletion of a snapshot on Ceph can make a server read wrong data, and a deleted volume skips the trash or keeps its space.",
		},
		{
			Name: "keep-data", Guard: true, Components: []Component{ComponentAPI, ComponentVolume, ComponentBackup},
			Risk: "A volume can lose its end, its snapshots on Ceph, or its encryption key, and a backup its source or its parent.",
		},
		{
			Name: "luks-length", Guard: true, Components: []Component{ComponentVolume, ComponentBackup},
			Risk: "An encrypted volume on Ceph loses its last 2 MiB in a migration, and in a restore from Ceph.",
		},
		{
			Name: "nfs-copies", Guard: true, Components: []Component{ComponentVolume},
			Risk: "A clone or a volume from a snapshot on NFS can have a wrong size or format.",
		},
		{
			Name: "nfs-format", Guard: true, Components: []Component{ComponentVolume},
			Risk: "An NFS volume whose data looks like an image can lose that data, and its chain of files is checked only in part.",
		},
		{
			Name: "nfs-live-merge", Guard: true, Components: []Component{ComponentVolume},
			Risk: "The backup of an attached NFS volume destroys that volume, and so can the deletion of its snapshot.",
		},
		{
			Name: "nfs-migration", Guard: true, Components: []Component{ComponentVolume},
			Risk: "A migration between two names of one NFS directory deletes the volume.",
		},
		{
			Name: "nfs-qcow2", Guard: true, Components: []Component{ComponentVolume},
			Risk: "A backup of an NFS volume that has had a snapshot lacks data, and a restore or a migration destroys the volume.",
		},
		{
			Name: "nfs-revert", Guard: true, Components: []Component{ComponentVolume},
			Risk: "A revert of an NFS volume fails, and destroys the volume if nfs-qcow2 is also off.",
		},
		{
			Name: "nfs-writes", Guard: true, Components: []Component{ComponentVolume},
			Risk: "If an NFS server is full or does not answer, a copy or a backup can succeed with wrong data, and a volume can become unusable.",
		},
		{
			Name: "own-project", Guard: true, Components: []Component{ComponentAPI},
			Risk: "Users can see messages and attachments of other projects, and a user with only the role reader can change volumes.",
		},
		{
			Name: "restore", Guard: true, Components: []Component{ComponentBackup},
			Risk: "A restore can succeed with wrong data or a wrong size, or overwrite a volume and then fail.",
		},
		{
			Name: "access-rules", Components: []Component{ComponentAPI},
			Risk: "The API refuses access rules that name Cinder by another service type than its own.",
		},
		{
			Name: "backup-folders", Components: []Component{ComponentBackup},
			Risk: "Backups on NFS fail if the export has another group, or they change the group of its files.",
		},
		{
			Name: "backup-limit", Components: []Component{ComponentBackup},
			Risk: "The backup service runs out of memory if many backups or restores begin at once.",
		},
		{
			Name: "backup-storage", Components: []Component{ComponentBackup},
			Risk: "Backups fail for Ceph clusters that share the name of a user, and fail without a reason for storage that their target does not reach.",
		},
		{
			Name: "backup-wait", Components: []Component{ComponentBackup},
			Risk: "A backup or a restore fails if a volume service restarts meanwhile, and replica-calls is off too.",
		},
		{
			Name: "backup-zones", Components: []Component{ComponentAPI, ComponentScheduler, ComponentVolume},
			Risk: "Volumes in another zone than the backup service cannot be backed up. With several targets, a deletion can miss its data, and a backup can lose its target.",
		},
		{
			Name: "ceph-monitors", Components: []Component{ComponentVolume},
			Risk: "A volume service on Ceph runs out of memory if many volumes are attached or backed up at once.",
		},
		{
			Name: "cluster-membership", Components: []Component{ComponentVolume},
			Risk: "A backend that has had several replicas refuses some retypes, and a new replica ignores a failover.",
		},
		{
			Name: "database-pool", Components: []Component{ComponentAPI, ComponentScheduler, ComponentVolume, ComponentBackup},
			Risk: "The services can exceed their limit of database connections.",
		},
		{
			Name: "database-wait", Components: []Component{ComponentAPI, ComponentScheduler, ComponentVolume, ComponentBackup},
			Risk: "Running operations fail during a failover of the database, and connections stay on the former primary.",
		},
		{
			Name: "driver-failure", Components: []Component{ComponentVolume},
			Risk: "The status does not say why a driver cannot start, and the debug log can show secretOptions.",
		},
		{
			Name: "early-refusals", Components: []Component{ComponentAPI, ComponentVolume, ComponentBackup},
			Risk: "A request that a guard refuses ends in a status of error, and only the log has the reason.",
		},
		{
			Name: "failed-backups", Components: []Component{ComponentScheduler, ComponentBackup, ComponentVolume},
			Risk: "A backup that cannot start leaves its volume or its snapshot in backing-up, and a deleted backup can leave its data behind.",
		},
		{
			Name: "file-owners", Components: []Component{ComponentVolume, ComponentBackup},
			Risk: "Backups, restores and migrations fail for NFS files that belong to another user.",
		},
		{
			Name: "glance-region", Components: []Component{ComponentAPI, ComponentVolume},
			Risk: "Before 2026.1, Cinder uses the first Glance of the catalog, which can be that of another region.",
		},
		{
			Name: "heartbeat-record", Components: []Component{ComponentScheduler, ComponentVolume, ComponentBackup},
			Risk: "A pod stays ready while its service cannot write heartbeats.",
		},
		{
			Name: "keystone-url", Components: []Component{ComponentAPI},
			Risk: "The API checks tokens at the address in Keystone's catalog instead of keystoneEndpoint.",
		},
		{
			Name: "lost-requests", Components: []Component{ComponentScheduler, ComponentVolume, ComponentBackup},
			Risk: "Volumes, snapshots and backups can stay in creating or deleting if a service dies, and replica-start is off too.",
		},
		{
			Name: "nfs-encryption", Components: []Component{ComponentVolume},
			Risk: "A server cannot use a new encrypted volume on NFS.",
		},
		{
			Name: "nfs-failed-snapshots", Components: []Component{ComponentVolume},
			Risk: "A failed clone or backup on NFS leaves a file, and a snapshot in creating.",
		},
		{
			Name: "nfs-permissions", Components: []Component{ComponentVolume},
			Risk: "The NFS driver does not start on an export with an unreadable folder, and clones fail for files of another user.",
		},
		{
			Name: "nfs-unsupported", Components: []Component{ComponentVolume},
			Risk: "A request that the NFS driver cannot serve ends in a status of error, also for an attached volume.",
		},
		{
			Name: "memcached-ipv6", Components: []Component{ComponentAPI},
			Risk: "The API cannot reach a memcached on IPv6, and asks Keystone about each request or fails.",
		},
		{
			Name: "notification-queue", Components: []Component{ComponentAPI, ComponentScheduler, ComponentVolume, ComponentBackup},
			Risk: "While the bus for notifications is down, each operation waits for it, and its notifications are lost.",
		},
		{
			Name: "paged-start", Components: []Component{ComponentVolume, ComponentBackup},
			Risk: "A service with many volumes or backups needs minutes to start, or runs out of memory.",
		},
		{
			Name: "quota-usage", Components: []Component{ComponentAPI, ComponentVolume},
			Risk: "If a project creates its first volumes of a type at once, some of its quota can stay reserved. " +
				"A volume that the message bus has refused uses no quota. If Nova fails a retype, the volume counts for the wrong type.",
		},
		{
			Name: "replica-calls", Components: []Component{ComponentBackup},
			Risk: "A backup or a restore waits half an hour for a volume service that has died, and then fails.",
		},
		{
			Name: "replica-choice", Components: []Component{ComponentAPI, ComponentScheduler, ComponentVolume},
			Risk: "Backups fail while the backup service restarts, or go to a replica that has stopped.",
		},
		{
			Name: "replica-start", Components: []Component{ComponentScheduler, ComponentVolume, ComponentBackup},
			Risk: "A service that starts sets new volumes and backups to error.",
		},
		{
			Name: "replica-stop", Components: []Component{ComponentScheduler, ComponentVolume, ComponentBackup},
			Risk: "Requests wait or fail while a service finishes its work before it stops.",
		},
		{
			Name: "request-queue", Components: []Component{ComponentAPI},
			Risk: "A few requests for a backend or a service that hangs stop the whole API, and its pods restart.",
		},
		{
			Name: "shared-locks", Components: []Component{ComponentAPI, ComponentVolume, ComponentBackup},
			Risk: "A service that stops gives up the locks of its running work, and an outage of the lock server leaves volumes stuck.",
		},
		{
			Name: "shared-sources", Components: []Component{ComponentAPI, ComponentBackup},
			Risk: "Simultaneous restores of one backup on NFS, S3 or Swift fail, and so can simultaneous backups of one volume.",
		},
		{
			Name: "swift-login", Components: []Component{ComponentBackup},
			Risk: "A deletion that a restart has interrupted cannot reach the objects of its backup in Swift.",
		},
		{
			Name: "work-limits", Components: []Component{ComponentVolume},
			Risk: "A burst of requests can use up the memory of a volume service, and a large image the disk of its node.",
		},
		{
			Name: CorrectionBatchedPurge, Components: []Component{ComponentJob},
			Risk: "A purge of many rows blocks requests until they fail, and keeps no progress if it reaches its deadline.",
		},
		{
			Name: CorrectionPagedUsageAudit, Components: []Component{ComponentJob},
			Risk: "The usage audit holds all volumes in memory, and succeeds although it has lost messages.",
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

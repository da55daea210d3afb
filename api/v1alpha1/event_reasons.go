// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// The reasons of the events of a Cinder, and of the entries in status.warnings.
const (
	EventDatabaseSynced                = "DatabaseSynced"
	EventDBSyncFailed                  = "DBSyncFailed"
	EventDatabaseChanged               = "DatabaseChanged"
	EventDBPurgeJobFailed              = "DBPurgeJobFailed"
	EventFinalizingDatabase            = "FinalizingDatabase"
	EventDatabaseFinalized             = "DatabaseFinalized"
	EventRemoteChildrenAbandoned       = "RemoteChildrenAbandoned"
	EventCinderBackendSkipped          = "CinderBackendSkipped"
	EventCinderBackupBackendSkipped    = "CinderBackupBackendSkipped"
	EventMigrationTargetUnusable       = "MigrationTargetUnusable"
	EventCephKeyringConflict           = "CephKeyringConflict"
	EventSharedExportOptionsIgnored    = "SharedExportMountOptionsIgnored"
	EventExtraConfigOwnedKeyOverride   = "ExtraConfigOwnedKeyOverride"
	EventUpgradeInitiated              = "UpgradeInitiated"
	EventExpandComplete                = "ExpandComplete"
	EventMigrateComplete               = "MigrateComplete"
	EventUpgradeCheckCompleted         = "UpgradeCheckCompleted"
	EventUpgradeCheckWarnings          = "UpgradeCheckWarnings"
	EventDeploymentRolloutComplete     = "DeploymentRolloutComplete"
	EventUpgradeComplete               = "UpgradeComplete"
	EventUpgradeAborted                = "UpgradeAborted"
	EventSharedBrokerVhost             = "SharedBrokerVhost"
	EventSharedDatabase                = "SharedDatabase"
	EventSharedExport                  = "SharedExport"
	EventTooFewDatabaseConnections     = "TooFewDatabaseConnections"
	EventDeletionNotProtected          = "DeletionNotProtected"
	EventPasswordEndsWithLineBreak     = "PasswordEndsWithLineBreak"
	EventCredentialInExtraConfig       = "CredentialInExtraConfig"
	EventServiceRemoved                = "ServiceRemoved"
	EventServiceRemoveJobFailed        = "ServiceRemoveJobFailed"
	EventDBSyncEmissionDeferred        = "DBSyncEmissionDeferred"
	EventDBPurgeEmissionDeferred       = "DBPurgeEmissionDeferred"
	EventUpgradeCheckEmissionDeferred  = "UpgradeCheckEmissionDeferred"
	EventServiceRemoveEmissionDeferred = "ServiceRemoveEmissionDeferred"
)

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

// byReason has the reasons of each alert.
var byReason = []remedy{
	// BEGIN generated from internal/reasons
	{"CinderNotReady", "reason", "WaitingForDeployment|WaitingForScheduler|WaitingForVolumeServices|WaitingForBackupService|APIUnhealthy|EndpointNotReady|ConnectionFailed|HealthCheckTimeout|HealthCheckFailed|NoBackends|MultipleBackupBackends|ClusterNotReady|WaitingForCertificate|HTTPRouteNotAccepted|BackendTLSNotAccepted|GatewayAPINotInstalled|Pending|NotAllReady|Paused|ReconcileError|TargetClusterUnavailable|SchemaCheckFailed|SchemaEmpty|SchemaOlder|SchemaNewer"},
	{"CinderServiceDown", "reason", "DatabaseReadOnly|LockServerUnavailable|ServiceDown|SchedulerNotAnswering|BackendUnknownToScheduler"},
	{"CinderRequestsFailing", "reason", "RequestsFailing"},
	{"CinderNeedsAttention", "reason", "ImageCheckFailed|DataCheckFailed|DBSyncFailed|ClusterSecretStoreUnsupported|SecretStoreNotReady|WaitingForDBCredentials|WaitingForServiceUserCredentials|WaitingForMessagingCredentials|ConfigError|WaitingForConfig|WaitingForBackends|WaitingForBackupBackend|WaitingForDatabase|DatabaseInUse|VPANotInstalled|VPAError|CapabilityProbeFailed|ImageCheckInProgress|DataCheckInProgress|DBSyncInProgress|DBRestoreInProgress|Moving"},
	{"CinderUpgradeStuck", "reason", "DBBackupFailed|ExpandFailed|MigrateFailed|ContractFailed|UpgradePathInvalid|UpgradeTargetChanged|DowngradeNotSupported|VersionParseError|ImageReleaseMismatch|StaleServices|DBBackupInProgress|ExpandInProgress|MigrateInProgress|UpgradeRollingUpdate|ContractInProgress"},
	{"CinderDBPurgeFailing", "reason", "DBPurgeJobFailed"},
	{"CinderBackendDetachStuck", "reason", "ServiceRemoveJobFailed"},
	{"CinderMaintenanceWindowInvalid", "reason", "InvalidWindow"},
	{"CinderAPIOpen", "reason", "AccessUndecided"},
	{"CinderDBBackupOverdue", "reason", "DBBackupOverdue|CronJobUnusable"},
	{"CinderSetupIncomplete", "reason", "SetupRefused|SetupJobFailed|BusUnavailable|NoConsumer|UsageAuditFailed|ClassMismatch|VolumeTestFailed|SetupInProgress|WaitingForAddress|WaitingForVolumeTest"},
	{"CinderReportStale", "reason", "ReportUnavailable"},
	{"CinderWorkStuck", "reason", "WorkStuck"},
	{"CinderVolumesStranded", "reason", "VolumesStranded"},
	{"CinderPoolNearlyFull", "reason", "BackendFull"},
	{"CinderDeletionStuck", "reason", "Deleting"},
	{"CinderStopped", "reason", "Stopping|Stopped"},
	// END generated
}

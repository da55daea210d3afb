// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package reasons

import (
	"time"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// Table has every reason of a Cinder's conditions. Run "make generate" after an edit.
var Table = []Meaning{
	// Outages. WaitingForCertificate is one, because the certificate of the API may have expired.
	{Kind: Outage, Limit: Patience, Alert: "CinderNotReady", Restart: true, Reasons: []string{
		v1alpha1.ReasonWaitingForDeployment, v1alpha1.ReasonWaitingForScheduler, v1alpha1.ReasonWaitingForVolumeServices,
		v1alpha1.ReasonWaitingForBackupService,
	}},
	{Kind: Outage, Limit: Patience, Alert: "CinderNotReady", Reasons: []string{
		v1alpha1.ReasonAPIUnhealthy, v1alpha1.ReasonEndpointNotReady, v1alpha1.ReasonConnectionFailed, v1alpha1.ReasonHealthCheckTimeout,
		v1alpha1.ReasonHealthCheckFailed, v1alpha1.ReasonNoBackends, v1alpha1.ReasonMultipleBackupBackends, v1alpha1.ReasonClusterNotReady,
		v1alpha1.ReasonWaitingForCertificate, v1alpha1.ReasonHTTPRouteNotAccepted, v1alpha1.ReasonBackendTLSNotAccepted,
		v1alpha1.ReasonGatewayAPINotInstalled,
	}},
	// With these, a service was never started or is missing, or the operator does not know its state.
	{Kind: Outage, Limit: Patience, Alert: "CinderNotReady", Reasons: []string{
		v1alpha1.ReasonPending, v1alpha1.ReasonNotAllReady, v1alpha1.ReasonPaused, v1alpha1.ReasonReconcileError,
		v1alpha1.ReasonTargetClusterUnavailable,
	}},
	{Kind: Outage, Limit: AtOnce, Alert: "CinderNotReady", Reasons: []string{
		v1alpha1.ReasonSchemaCheckFailed, v1alpha1.ReasonSchemaEmpty, v1alpha1.ReasonSchemaOlder, v1alpha1.ReasonSchemaNewer,
	}},
	{Kind: Outage, Limit: 3 * time.Minute, Alert: "CinderServiceDown", Reasons: []string{
		v1alpha1.ReasonDatabaseReadOnly, v1alpha1.ReasonLockServerUnavailable, v1alpha1.ReasonServiceDown, v1alpha1.ReasonSchedulerNotAnswering,
		v1alpha1.ReasonBackendUnknownToScheduler,
	}},
	{Kind: Outage, Limit: time.Minute, Alert: "CinderRequestsFailing", Reasons: []string{v1alpha1.ReasonRequestsFailing}},

	// A person must act, but the services run.
	{Kind: NeedsPerson, Limit: AtOnce, Alert: "CinderNeedsAttention", Reasons: []string{
		v1alpha1.ReasonImageCheckFailed, v1alpha1.ReasonDataCheckFailed, v1alpha1.ReasonDBSyncFailed, v1alpha1.ReasonClusterSecretStoreUnsupported,
	}},
	{Kind: NeedsPerson, Limit: Patience, Alert: "CinderNeedsAttention", Reasons: []string{
		v1alpha1.ReasonSecretStoreNotReady, v1alpha1.ReasonWaitingForDBCredentials, v1alpha1.ReasonWaitingForServiceUserCredentials,
		v1alpha1.ReasonWaitingForMessagingCredentials, v1alpha1.ReasonConfigError, v1alpha1.ReasonWaitingForConfig,
		v1alpha1.ReasonWaitingForBackends, v1alpha1.ReasonWaitingForBackupBackend, v1alpha1.ReasonWaitingForDatabase, v1alpha1.ReasonDatabaseInUse,
		v1alpha1.ReasonVPANotInstalled, v1alpha1.ReasonVPAError, v1alpha1.ReasonCapabilityProbeFailed,
	}},
	{Kind: NeedsPerson, Limit: AtOnce, Alert: "CinderUpgradeStuck", Reasons: []string{
		v1alpha1.ReasonDBBackupFailed, v1alpha1.ReasonExpandFailed, v1alpha1.ReasonMigrateFailed, v1alpha1.ReasonContractFailed,
		v1alpha1.ReasonUpgradePathInvalid, v1alpha1.ReasonUpgradeTargetChanged, v1alpha1.ReasonDowngradeNotSupported,
		v1alpha1.ReasonVersionParseError, v1alpha1.ReasonImageReleaseMismatch,
	}},
	{Kind: NeedsPerson, Limit: Patience, Alert: "CinderUpgradeStuck", Reasons: []string{v1alpha1.ReasonStaleServices}},
	{Kind: NeedsPerson, Limit: AtOnce, Alert: "CinderDBPurgeFailing", Reasons: []string{v1alpha1.ReasonDBPurgeJobFailed}},
	{Kind: NeedsPerson, Limit: AtOnce, Alert: "CinderBackendDetachStuck", Reasons: []string{v1alpha1.ReasonServiceRemoveJobFailed}},
	{Kind: NeedsPerson, Limit: AtOnce, Alert: "CinderMaintenanceWindowInvalid", Reasons: []string{v1alpha1.ReasonInvalidWindow}},
	{Kind: NeedsPerson, Limit: AtOnce, Alert: "CinderAPIOpen", Reasons: []string{v1alpha1.ReasonAccessUndecided}},
	{Kind: NeedsPerson, Limit: Patience, Alert: "CinderDBBackupOverdue", Reasons: []string{v1alpha1.ReasonDBBackupOverdue, v1alpha1.ReasonCronJobUnusable}},
	{Kind: NeedsPerson, Limit: 20 * time.Minute, Alert: "CinderSetupIncomplete", Reasons: []string{
		v1alpha1.ReasonSetupRefused, v1alpha1.ReasonSetupJobFailed, v1alpha1.ReasonBusUnavailable, v1alpha1.ReasonNoConsumer,
		v1alpha1.ReasonUsageAuditFailed, v1alpha1.ReasonClassMismatch, v1alpha1.ReasonVolumeTestFailed,
	}},
	{Kind: NeedsPerson, Limit: Patience, Alert: "CinderReportStale", Reasons: []string{v1alpha1.ReasonReportUnavailable}},
	{Kind: NeedsPerson, Limit: 5 * time.Minute, Alert: "CinderWorkStuck", Reasons: []string{v1alpha1.ReasonWorkStuck}},
	{Kind: NeedsPerson, Limit: 30 * time.Minute, Alert: "CinderVolumesStranded", Reasons: []string{v1alpha1.ReasonVolumesStranded}},
	{Kind: NeedsPerson, Limit: Patience, Alert: "CinderPoolNearlyFull", Reasons: []string{v1alpha1.ReasonBackendFull}},
	{Kind: NeedsPerson, Limit: AtOnce, Reasons: []string{
		v1alpha1.ReasonServiceDisabled, v1alpha1.ReasonTakeoverMismatch, v1alpha1.ReasonTakeoverCheckFailed, v1alpha1.ReasonOwnedKeysOverridden,
		v1alpha1.ReasonUnknownOptions, v1alpha1.ReasonUnusableOptions, v1alpha1.ReasonPolicyNotInstalled,
	}},

	// Work in progress.
	{Kind: InProgress, Limit: time.Hour, Alert: "CinderNeedsAttention", Reasons: []string{
		v1alpha1.ReasonImageCheckInProgress, v1alpha1.ReasonDataCheckInProgress, v1alpha1.ReasonDBSyncInProgress,
		v1alpha1.ReasonDBRestoreInProgress,
	}},
	{Kind: InProgress, Limit: Patience, Alert: "CinderNeedsAttention", Reasons: []string{v1alpha1.ReasonMoving}},
	{Kind: InProgress, Limit: time.Hour, Alert: "CinderUpgradeStuck", Reasons: []string{
		v1alpha1.ReasonDBBackupInProgress, v1alpha1.ReasonExpandInProgress, v1alpha1.ReasonMigrateInProgress, v1alpha1.ReasonUpgradeRollingUpdate,
		v1alpha1.ReasonContractInProgress,
	}},
	{Kind: InProgress, Limit: 20 * time.Minute, Alert: "CinderSetupIncomplete", Reasons: []string{
		v1alpha1.ReasonSetupInProgress, v1alpha1.ReasonWaitingForAddress, v1alpha1.ReasonWaitingForVolumeTest,
	}},
	{Kind: InProgress, Limit: time.Hour, Reasons: []string{v1alpha1.ReasonTakeoverCheckInProgress}},
	{Kind: InProgress, Limit: time.Hour, Alert: "CinderDeletionStuck", Reasons: []string{v1alpha1.StatusReasonDeleting}},
	{Kind: InProgress, Limit: 4 * time.Hour, Alert: "CinderStopped", Reasons: []string{v1alpha1.ReasonStopping, v1alpha1.ReasonStopped}},
	// The schema check follows a stop of any length, and its Job has a deadline.
	{Kind: InProgress, Limit: NoLimit, Reasons: []string{v1alpha1.ReasonSchemaCheckInProgress}},
	// The first backup may be due only tomorrow.
	{Kind: InProgress, Limit: NoLimit, Condition: v1alpha1.ConditionDBBackupReady, Reasons: []string{v1alpha1.ReasonPending}},
	// If UpgradeHeld needs a person, another condition says so.
	{Kind: InProgress, Limit: 14 * 24 * time.Hour, Alert: "CinderChangeOverdue", Condition: v1alpha1.ConditionUpToDate, Reasons: []string{
		v1alpha1.ReasonWaitingForWindow, v1alpha1.ReasonWaitingForWave, v1alpha1.ReasonWaitingForIdle, v1alpha1.ReasonPaused,
		v1alpha1.ReasonUpgradeHeld, v1alpha1.ReasonChangeInProgress,
	}},

	{Kind: Fine, Limit: NoLimit, Reasons: []string{
		v1alpha1.ReasonAllReady, v1alpha1.ReasonSecretsAvailable, v1alpha1.ReasonAllBackendsProjected, v1alpha1.ReasonBackupBackendProjected,
		v1alpha1.ReasonNoBackupBackend, v1alpha1.ReasonDatabaseSynced, v1alpha1.ReasonDBBackupRecent, v1alpha1.ReasonSchedulerReady,
		v1alpha1.ReasonAllVolumeServicesReady, v1alpha1.ReasonBackupServiceReady, v1alpha1.ReasonBackupNotConfigured,
		v1alpha1.ReasonDeploymentReady, v1alpha1.ReasonAPIHealthy, v1alpha1.ReasonHPAReady, v1alpha1.ReasonHPANotRequired, v1alpha1.ReasonVPAReady,
		v1alpha1.ReasonVPANotRequired, v1alpha1.ReasonNetworkPolicyReady, v1alpha1.ReasonNetworkPolicyNotRequired, v1alpha1.ReasonSetupComplete,
		v1alpha1.ReasonBusAvailable, v1alpha1.ReasonAddressAssigned, v1alpha1.ReasonVolumeTestPassed, v1alpha1.ReasonHTTPRouteAccepted,
		v1alpha1.ReasonHTTPRouteNotRequired, v1alpha1.ReasonDBPurgeScheduled, v1alpha1.ReasonDBPurgeSuspended, v1alpha1.ReasonNoOwnedKeysOverridden,
		v1alpha1.ReasonAllServicesUp, v1alpha1.ReasonNoStuckWork, v1alpha1.ReasonNoStaleServices, v1alpha1.ReasonUpToDate,
		v1alpha1.ReasonTakeoverChecked, v1alpha1.ReasonPolicyEnforced,
	}},
}

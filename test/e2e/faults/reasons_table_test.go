// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package faults

import (
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// reasonRow is one condition that a resource of a kind can have.
type reasonRow struct {
	kind, typ string
	status    metav1.ConditionStatus
	reason    string
}

func (r reasonRow) String() string {
	return fmt.Sprintf("%s %s=%s/%s", r.kind, r.typ, r.status, r.reason)
}

func reasonRows(kind, typ string, status metav1.ConditionStatus, reasons ...string) []reasonRow {
	var out []reasonRow
	for _, reason := range reasons {
		out = append(out, reasonRow{kind, typ, status, reason})
	}
	return out
}

// isTrue, isFalse and isUnknown return rows of a Cinder.
func isTrue(typ string, reasons ...string) []reasonRow {
	return reasonRows(v1alpha1.KindCinder, typ, metav1.ConditionTrue, reasons...)
}
func isFalse(typ string, reasons ...string) []reasonRow {
	return reasonRows(v1alpha1.KindCinder, typ, metav1.ConditionFalse, reasons...)
}
func isUnknown(typ string, reasons ...string) []reasonRow {
	return reasonRows(v1alpha1.KindCinder, typ, metav1.ConditionUnknown, reasons...)
}

// notStarted returns the conditions of the steps that follow the first step. The operator has not
// started them while the first step waits.
func notStarted() []reasonRow {
	var out []reasonRow
	for _, typ := range v1alpha1.CinderSubConditions() {
		if typ != v1alpha1.ConditionSecretsReady {
			out = append(out, isUnknown(typ, v1alpha1.ReasonPending)...)
		}
	}
	return out
}

// nameConflicts returns the conditions of the steps that fail if an object with the name of a child
// already exists.
func nameConflicts() []reasonRow {
	var out []reasonRow
	for _, typ := range []string{
		v1alpha1.ConditionSecretsReady, v1alpha1.ConditionDatabaseReady, v1alpha1.ConditionSchedulerReady, v1alpha1.ConditionVolumeServicesReady,
		v1alpha1.ConditionBackupServiceReady, v1alpha1.ConditionDeploymentReady, v1alpha1.ConditionDBPurgeReady,
		v1alpha1.ConditionHTTPRouteReady, v1alpha1.ConditionHPAReady, v1alpha1.ConditionNetworkPolicyReady,
	} {
		out = append(out, isUnknown(typ, v1alpha1.ReasonReconcileError)...)
	}
	return out
}

// reasonTable has every condition that the operator can report.
var reasonTable = slices.Concat(
	isTrue(v1alpha1.ConditionReady, v1alpha1.ReasonAllReady, v1alpha1.ReasonPaused),
	isFalse(v1alpha1.ConditionReady, v1alpha1.ReasonNotAllReady, v1alpha1.ReasonPaused),
	isTrue(v1alpha1.ConditionSecretsReady, v1alpha1.ReasonSecretsAvailable),
	isFalse(v1alpha1.ConditionSecretsReady, v1alpha1.ReasonTargetClusterUnavailable, v1alpha1.ReasonSecretStoreNotReady, v1alpha1.ReasonClusterSecretStoreUnsupported,
		v1alpha1.ReasonWaitingForDBCredentials, v1alpha1.ReasonWaitingForServiceUserCredentials, v1alpha1.ReasonWaitingForMessagingCredentials, v1alpha1.ReasonConfigError),
	isTrue(v1alpha1.ConditionBackendsReady, v1alpha1.ReasonAllBackendsProjected, v1alpha1.ReasonNoBackends),
	isFalse(v1alpha1.ConditionBackendsReady, v1alpha1.ReasonWaitingForBackends),
	isTrue(v1alpha1.ConditionBackupBackendReady, v1alpha1.ReasonBackupBackendProjected, v1alpha1.ReasonNoBackupBackend),
	isFalse(v1alpha1.ConditionBackupBackendReady, v1alpha1.ReasonWaitingForBackupBackend, v1alpha1.ReasonMultipleBackupBackends),
	isTrue(v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonDatabaseSynced),
	isFalse(v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonClusterNotReady, v1alpha1.ReasonWaitingForDatabase, v1alpha1.ReasonWaitingForConfig, v1alpha1.ReasonImageReleaseMismatch,
		v1alpha1.ReasonImageCheckInProgress, v1alpha1.ReasonImageCheckFailed,
		v1alpha1.ReasonDatabaseInUse, v1alpha1.ReasonDBSyncFailed, v1alpha1.ReasonDBSyncInProgress, v1alpha1.ReasonVersionParseError, v1alpha1.ReasonDowngradeNotSupported, v1alpha1.ReasonUpgradePathInvalid,
		v1alpha1.ReasonUpgradeTargetChanged, v1alpha1.ReasonExpandInProgress, v1alpha1.ReasonMigrateInProgress, v1alpha1.ReasonUpgradeRollingUpdate,
		v1alpha1.ReasonContractInProgress, v1alpha1.ReasonExpandFailed, v1alpha1.ReasonMigrateFailed, v1alpha1.ReasonContractFailed,
		v1alpha1.ReasonStaleServices),
	isTrue(v1alpha1.ConditionSchedulerReady, v1alpha1.ReasonSchedulerReady),
	isFalse(v1alpha1.ConditionSchedulerReady, v1alpha1.ReasonWaitingForScheduler),
	isTrue(v1alpha1.ConditionVolumeServicesReady, v1alpha1.ReasonAllVolumeServicesReady),
	isFalse(v1alpha1.ConditionVolumeServicesReady, v1alpha1.ReasonNoBackends, v1alpha1.ReasonWaitingForVolumeServices, v1alpha1.ReasonServiceRemoveJobFailed),
	isTrue(v1alpha1.ConditionBackupServiceReady, v1alpha1.ReasonBackupServiceReady, v1alpha1.ReasonBackupNotConfigured),
	isFalse(v1alpha1.ConditionBackupServiceReady, v1alpha1.ReasonWaitingForBackupService),
	isTrue(v1alpha1.ConditionDeploymentReady, v1alpha1.ReasonDeploymentReady),
	isFalse(v1alpha1.ConditionDeploymentReady, v1alpha1.ReasonWaitingForDeployment),
	isTrue(v1alpha1.ConditionCinderAPIReady, v1alpha1.ReasonAPIHealthy),
	isFalse(v1alpha1.ConditionCinderAPIReady, v1alpha1.ReasonAPIUnhealthy, v1alpha1.ReasonEndpointNotReady, v1alpha1.ReasonHealthCheckTimeout,
		v1alpha1.ReasonConnectionFailed, v1alpha1.ReasonHealthCheckFailed),
	isTrue(v1alpha1.ConditionHPAReady, v1alpha1.ReasonHPAReady, v1alpha1.ReasonHPANotRequired),
	isFalse(v1alpha1.ConditionHPAReady, v1alpha1.ReasonPaused),
	isTrue(v1alpha1.ConditionVPAReady, v1alpha1.ReasonVPAReady, v1alpha1.ReasonVPANotRequired),
	isFalse(v1alpha1.ConditionVPAReady, v1alpha1.ReasonVPANotInstalled, v1alpha1.ReasonCapabilityProbeFailed, v1alpha1.ReasonVPAError),
	isTrue(v1alpha1.ConditionNetworkPolicyReady, v1alpha1.ReasonNetworkPolicyReady, v1alpha1.ReasonNetworkPolicyNotRequired),
	isFalse(v1alpha1.ConditionNetworkPolicyReady, v1alpha1.ReasonPaused),
	isTrue(v1alpha1.ConditionHTTPRouteReady, v1alpha1.ReasonHTTPRouteAccepted, v1alpha1.ReasonHTTPRouteNotRequired),
	isFalse(v1alpha1.ConditionHTTPRouteReady, v1alpha1.ReasonHTTPRouteNotAccepted, v1alpha1.ReasonGatewayAPINotInstalled, v1alpha1.ReasonCapabilityProbeFailed),
	isTrue(v1alpha1.ConditionDBPurgeReady, v1alpha1.ReasonDBPurgeScheduled, v1alpha1.ReasonDBPurgeSuspended),
	isFalse(v1alpha1.ConditionDBPurgeReady, v1alpha1.ReasonDBPurgeJobFailed, v1alpha1.ReasonPaused),
	isTrue(v1alpha1.ConditionExtraConfigHealthy, v1alpha1.ReasonNoOwnedKeysOverridden),
	isFalse(v1alpha1.ConditionExtraConfigHealthy, v1alpha1.ReasonOwnedKeysOverridden, v1alpha1.ReasonUnknownOptions, v1alpha1.ReasonUnusableOptions),
	isTrue(v1alpha1.ConditionDeletionProtected, v1alpha1.ReasonPolicyEnforced),
	isFalse(v1alpha1.ConditionDeletionProtected, v1alpha1.ReasonPolicyNotInstalled),
	isTrue(v1alpha1.ConditionServicesUp, v1alpha1.ReasonAllServicesUp),
	isFalse(v1alpha1.ConditionServicesUp, v1alpha1.ReasonDatabaseReadOnly, v1alpha1.ReasonServiceDown, v1alpha1.ReasonSchedulerNotAnswering,
		v1alpha1.ReasonLockServerUnavailable, v1alpha1.ReasonServiceDisabled, v1alpha1.ReasonBackendFull, v1alpha1.ReasonBackendUnknownToScheduler),
	isTrue(v1alpha1.ConditionVolumesHealthy, v1alpha1.ReasonNoStuckWork),
	isFalse(v1alpha1.ConditionVolumesHealthy, v1alpha1.ReasonRequestsFailing, v1alpha1.ReasonVolumesStranded, v1alpha1.ReasonWorkStuck),
	isTrue(v1alpha1.ConditionUpgradeable, v1alpha1.ReasonNoStaleServices),
	isFalse(v1alpha1.ConditionUpgradeable, v1alpha1.ReasonStaleServices),
	// These three conditions share their reasons.
	isTrue(v1alpha1.ConditionVolumeTypesReady, v1alpha1.ReasonSetupComplete),
	isTrue(v1alpha1.ConditionInternalTenantReady, v1alpha1.ReasonSetupComplete),
	isUnknown(v1alpha1.ConditionVolumeTypesReady, v1alpha1.ReasonSetupInProgress),
	isFalse(v1alpha1.ConditionVolumeTypesReady, v1alpha1.ReasonSetupJobFailed),
	isFalse(v1alpha1.ConditionRegistered, v1alpha1.ReasonSetupRefused),

	isTrue(v1alpha1.ConditionNotificationsReady, v1alpha1.ReasonBusAvailable),
	isFalse(v1alpha1.ConditionNotificationsReady, v1alpha1.ReasonBusUnavailable, v1alpha1.ReasonNoConsumer, v1alpha1.ReasonUsageAuditFailed),

	isTrue(v1alpha1.ConditionLoadBalancerReady, v1alpha1.ReasonAddressAssigned),
	isFalse(v1alpha1.ConditionLoadBalancerReady, v1alpha1.ReasonWaitingForAddress, v1alpha1.ReasonClassMismatch),

	isTrue(v1alpha1.ConditionTakeoverReady, v1alpha1.ReasonTakeoverChecked),
	isFalse(v1alpha1.ConditionTakeoverReady, v1alpha1.ReasonTakeoverMismatch, v1alpha1.ReasonTakeoverCheckFailed),
	isUnknown(v1alpha1.ConditionTakeoverReady, v1alpha1.ReasonTakeoverCheckInProgress),
	isTrue(v1alpha1.ConditionVolumeTestPassed, v1alpha1.ReasonVolumeTestPassed),
	isFalse(v1alpha1.ConditionVolumeTestPassed, v1alpha1.ReasonVolumeTestFailed),
	isUnknown(v1alpha1.ConditionVolumeTestPassed, v1alpha1.ReasonWaitingForVolumeTest),

	isTrue(v1alpha1.ConditionDBBackupReady, v1alpha1.ReasonDBBackupRecent),
	isFalse(v1alpha1.ConditionDBBackupReady, v1alpha1.ReasonDBBackupOverdue, v1alpha1.ReasonCronJobUnusable),
	isFalse(v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonDBBackupInProgress, v1alpha1.ReasonDBBackupFailed, v1alpha1.ReasonSchemaCheckInProgress,
		v1alpha1.ReasonSchemaCheckFailed, v1alpha1.ReasonSchemaEmpty, v1alpha1.ReasonSchemaOlder, v1alpha1.ReasonSchemaNewer),
	isFalse(v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonDBRestoreInProgress),
	// DatabaseReady and BackupBackendReady have these two reasons too.
	isFalse(v1alpha1.ConditionBackendsReady, v1alpha1.ReasonDataCheckInProgress, v1alpha1.ReasonDataCheckFailed),
	// Other conditions repeat these two reasons.
	isUnknown(v1alpha1.ConditionSecretsReady, v1alpha1.ReasonStopping, v1alpha1.ReasonStopped),
	isUnknown(v1alpha1.ConditionSecretsReady, v1alpha1.ReasonMoving),

	isFalse(v1alpha1.ConditionSecretsReady, v1alpha1.ReasonWaitingForCertificate),
	isFalse(v1alpha1.ConditionHTTPRouteReady, v1alpha1.ReasonBackendTLSNotAccepted),

	isFalse(v1alpha1.ConditionAPIProtected, v1alpha1.ReasonAccessUndecided),
	isTrue(v1alpha1.ConditionUpToDate, v1alpha1.ReasonUpToDate),
	isFalse(v1alpha1.ConditionUpToDate, v1alpha1.ReasonUpgradeHeld, v1alpha1.ReasonInvalidWindow, v1alpha1.ReasonWaitingForWindow, v1alpha1.ReasonWaitingForWave,
		v1alpha1.ReasonWaitingForIdle, v1alpha1.ReasonPaused, v1alpha1.ReasonTargetClusterUnavailable, v1alpha1.ReasonChangeInProgress),
	reportRows(v1alpha1.ReasonReportUnavailable),
	reportRows(v1alpha1.ReasonTargetClusterUnavailable),
	notStarted(),
	nameConflicts(),

	satelliteRows(v1alpha1.KindCinderBackend),
	reasonRows(v1alpha1.KindCinderBackend, v1alpha1.ConditionConfigProjected, metav1.ConditionFalse, v1alpha1.ReasonHostAccessNotAllowed),
	reasonRows(v1alpha1.KindCinderBackend, v1alpha1.ConditionReady, metav1.ConditionFalse, v1alpha1.ReasonDetaching),
	satelliteRows(v1alpha1.KindCinderBackupBackend),

	reasonRows(v1alpha1.KindTargetCluster, v1alpha1.ConditionAccepted, metav1.ConditionTrue, v1alpha1.ReasonAccepted),
	reasonRows(v1alpha1.KindTargetCluster, v1alpha1.ConditionAccepted, metav1.ConditionFalse, rejections...),
	reasonRows(v1alpha1.KindTargetCluster, v1alpha1.ConditionConnected, metav1.ConditionTrue, v1alpha1.ReasonConnected),
	reasonRows(v1alpha1.KindTargetCluster, v1alpha1.ConditionConnected, metav1.ConditionFalse, disconnections...),
	reasonRows(v1alpha1.KindTargetCluster, v1alpha1.ConditionConnected, metav1.ConditionUnknown, v1alpha1.ReasonConnecting, v1alpha1.ReasonPending),
	reasonRows(v1alpha1.KindTargetCluster, v1alpha1.ConditionPermitted, metav1.ConditionTrue, v1alpha1.ReasonPermitted),
	reasonRows(v1alpha1.KindTargetCluster, v1alpha1.ConditionPermitted, metav1.ConditionFalse, v1alpha1.ReasonPermissionsMissing),
	reasonRows(v1alpha1.KindTargetCluster, v1alpha1.ConditionPermitted, metav1.ConditionUnknown, v1alpha1.ReasonPending),
	// Ready repeats the reason of Accepted or Connected.
	reasonRows(v1alpha1.KindTargetCluster, v1alpha1.ConditionReady, metav1.ConditionTrue, v1alpha1.ReasonAllReady),
	reasonRows(v1alpha1.KindTargetCluster, v1alpha1.ConditionReady, metav1.ConditionFalse, slices.Concat(rejections, disconnections)...),
	reasonRows(v1alpha1.KindTargetCluster, v1alpha1.ConditionReady, metav1.ConditionUnknown, v1alpha1.ReasonConnecting),
)

var (
	// rejections are the reasons of a registration that the operator does not use.
	rejections = []string{
		v1alpha1.ReasonKubeconfigMissing, v1alpha1.ReasonKubeconfigInvalid, v1alpha1.ReasonCredentialPluginRefused, v1alpha1.ReasonFileReferenceRefused,
		v1alpha1.ReasonInsecureKubeconfig, v1alpha1.ReasonLocalAddressRefused, v1alpha1.ReasonNamespacesInvalid, v1alpha1.ReasonAddressNotAllowed,
	}
	// disconnections are the reasons of a cluster without a connection.
	disconnections = []string{v1alpha1.ReasonUnreachable, v1alpha1.ReasonUnauthorized, v1alpha1.ReasonCacheSyncFailed}
)

// satelliteRows returns the rows that a CinderBackend and a CinderBackupBackend have in common.
func satelliteRows(kind string) []reasonRow {
	return slices.Concat(
		reasonRows(kind, v1alpha1.ConditionCredentialsReady, metav1.ConditionTrue, v1alpha1.ReasonCredentialsNotRequired, v1alpha1.ReasonCredentialsAvailable),
		reasonRows(kind, v1alpha1.ConditionCredentialsReady, metav1.ConditionFalse,
			v1alpha1.ReasonWaitingForCredentials, v1alpha1.ReasonWaitingForParent, v1alpha1.ReasonTargetClusterUnavailable),
		reasonRows(kind, v1alpha1.ConditionConfigProjected, metav1.ConditionTrue, v1alpha1.ReasonConfigProjected, v1alpha1.ReasonChangeWaits),
		reasonRows(kind, v1alpha1.ConditionConfigProjected, metav1.ConditionFalse, v1alpha1.ReasonWaitingForProjection),
		reasonRows(kind, v1alpha1.ConditionConfigProjected, metav1.ConditionUnknown, v1alpha1.ReasonPending),
		reasonRows(kind, v1alpha1.ConditionReady, metav1.ConditionTrue, v1alpha1.ReasonAllReady),
		reasonRows(kind, v1alpha1.ConditionReady, metav1.ConditionFalse, v1alpha1.ReasonNotAllReady),
	)
}

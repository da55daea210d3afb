// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// CinderSpec is what a Cinder should be.
//
// +kubebuilder:validation:XValidation:rule="has(self.targetClusterRef) == has(oldSelf.targetClusterRef) && (!has(self.targetClusterRef) || self.targetClusterRef.name == oldSelf.targetClusterRef.name)",message="targetClusterRef is immutable",fieldPath=".targetClusterRef"
// +kubebuilder:validation:XValidation:rule="has(self.keystoneEndpoint) == has(self.serviceUser)",message="keystoneEndpoint and serviceUser must be set together",fieldPath=".keystoneEndpoint"
// +kubebuilder:validation:XValidation:rule="!has(self.keyManager) || has(self.keystoneEndpoint)",message="keyManager requires keystoneEndpoint (castellan authenticates against Keystone)",fieldPath=".keyManager"
// +kubebuilder:validation:XValidation:rule="!has(self.gateway) || has(self.keystoneEndpoint)",message="gateway requires keystoneEndpoint: without it the API runs with auth_strategy = noauth and would be published without authentication",fieldPath=".gateway"
// +kubebuilder:validation:XValidation:rule="!(has(self.autoscaling) && has(self.api) && has(self.api.deployment) && has(self.api.deployment.verticalAutoscaling))",message="spec.api.deployment.verticalAutoscaling cannot be set while spec.autoscaling scales the same Deployment",fieldPath=".api.deployment.verticalAutoscaling"
type CinderSpec struct {
	// openStackRelease is the OpenStack release that runs, such as 2026.1. Raising
	// it to the next release, together with the image, starts an upgrade. It is
	// a field of its own because the digest of an image does not tell its release.
	// +required
	// +kubebuilder:validation:Pattern=`^\d{4}\.[12]$`
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^\d{4}\.[12]$')`,message="must be a year and 1 or 2, such as 2026.1"
	OpenStackRelease string `json:"openStackRelease"`

	// image is the image of every Cinder process and Job.
	// +required
	Image ImageSpec `json:"image"`

	// imagePullSecrets name the Secrets with which a node pulls the image. They are
	// in the namespace of the Cinder, on the cluster the pods run on. At most 16.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	ImagePullSecrets []SecretNameRefSpec `json:"imagePullSecrets,omitempty"`

	// serviceAccountName is the ServiceAccount of all pods, also those of Jobs. You
	// create it. It needs no rights, and the pods do not get its token. Defaults to
	// the ServiceAccount default.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?$`
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?$')`,message="must be the name of an object: lower-case letters, digits, hyphens and dots, with a letter or digit at both ends"
	ServiceAccountName string `json:"serviceAccountName,omitempty"`

	// userAndGroupIDs says who chooses the user ID and the group ID of all pods.
	// With Fixed, both are 42424. With FromCluster, the pods set no runAsUser,
	// runAsGroup and fsGroup, so the cluster or the image sets them. The user must
	// not be root, and must be able to read and write the files on NFS exports.
	// Defaults to Fixed.
	// +optional
	UserAndGroupIDs IDSource `json:"userAndGroupIDs,omitempty"`

	// PodMetadata is added to all pods, also those of Jobs.
	PodMetadata `json:",inline"`

	// database says where the SQL database is.
	// +required
	Database DatabaseSpec `json:"database"`

	// cache says where memcached is.
	// +required
	Cache CacheSpec `json:"cache"`

	// messaging says where the message bus is.
	// +required
	Messaging MessagingSpec `json:"messaging"`

	// api shapes the API service.
	// +optional
	API *APISpec `json:"api,omitempty"`

	// scheduler shapes the scheduler.
	// +optional
	Scheduler *SchedulerSpec `json:"scheduler,omitempty"`

	// volume shapes the volume services, of which there is one for each backend.
	// +optional
	Volume *VolumeSpec `json:"volume,omitempty"`

	// backup shapes the backup service, which exists while a CinderBackupBackend
	// is attached.
	// +optional
	Backup *BackupSpec `json:"backup,omitempty"`

	// jobs shapes the migration, purge and service-remove Jobs.
	// +optional
	Jobs *JobSpec `json:"jobs,omitempty"`

	// keystoneEndpoint is the URL of Keystone that the services use. Without it
	// the API runs without authentication (auth_strategy = noauth).
	// +optional
	// +kubebuilder:validation:Pattern=`^\s*https?://`
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^\s*https?://')`,message="must be a URL that starts with http:// or https://"
	KeystoneEndpoint string `json:"keystoneEndpoint,omitempty"`

	// keystonePublicEndpoint is the URL of Keystone that clients are referred to
	// (www_authenticate_uri). Unset stands for keystoneEndpoint.
	// +optional
	// +kubebuilder:validation:Pattern=`^\s*https?://`
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^\s*https?://')`,message="must be a URL that starts with http:// or https://"
	KeystonePublicEndpoint string `json:"keystonePublicEndpoint,omitempty"`

	// serviceUser is the identity of the services in Keystone. It goes together
	// with keystoneEndpoint.
	// +optional
	ServiceUser *ServiceUserSpec `json:"serviceUser,omitempty"`

	// caBundle names the certificate authorities that the services trust when they
	// connect to Keystone, Glance, Nova and Barbican. It replaces those of the
	// image. A new bundle restarts the pods that use it.
	// +optional
	CABundle *CABundleSpec `json:"caBundle,omitempty"`

	// region is the region name of the services in Keystone's catalog.
	// +optional
	Region string `json:"region,omitempty"`

	// glanceEndpoint is the URL of Glance. Unset lets the services look it up in
	// the catalog.
	// +optional
	// +kubebuilder:validation:Pattern=`^\s*https?://`
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^\s*https?://')`,message="must be a URL that starts with http:// or https://"
	GlanceEndpoint string `json:"glanceEndpoint,omitempty"`

	// keyManager says where the keys of encrypted volumes are kept. It needs
	// keystoneEndpoint.
	// +optional
	KeyManager *KeyManagerSpec `json:"keyManager,omitempty"`

	// internalTenant is the project that owns the image cache's volumes.
	// +optional
	InternalTenant *InternalTenantSpec `json:"internalTenant,omitempty"`

	// dbPurge shapes the recurring removal of rows that were deleted long ago. It
	// runs daily even when this is unset.
	// +optional
	DBPurge *DBPurgeSpec `json:"dbPurge,omitempty"`

	// gateway publishes the API through a Gateway. It needs keystoneEndpoint: an
	// API without authentication is not published.
	// +optional
	Gateway *GatewaySpec `json:"gateway,omitempty"`

	// podDisruptionBudget says how many API pods may be evicted at once. Unset
	// keeps one pod available, and lets a single one be evicted.
	// +optional
	PodDisruptionBudget *PodDisruptionBudgetSpec `json:"podDisruptionBudget,omitempty"`

	// networkPolicy limits the connections to and from the pods. Unset means no
	// limit. A port that the spec no longer asks for stays open until the last pod
	// that may need it is gone.
	// +optional
	NetworkPolicy *NetworkPolicySpec `json:"networkPolicy,omitempty"`

	// autoscaling lets a HorizontalPodAutoscaler choose the number of API pods.
	// +optional
	Autoscaling *AutoscalingSpec `json:"autoscaling,omitempty"`

	// logging shapes the logs.
	// +optional
	Logging *LoggingSpec `json:"logging,omitempty"`

	// policyOverrides overrides Cinder's policy.
	// +optional
	// +kubebuilder:validation:XValidation:rule="(has(self.rules) && size(self.rules) > 0) || has(self.configMapRef)",message="at least one of rules or configMapRef must be set"
	PolicyOverrides *PolicySpec `json:"policyOverrides,omitempty"`

	// secretStoreRef names the secret store that has to be ready before
	// credentials are read. Defaults to the ClusterSecretStore
	// openbao-cluster-store where that store exists, and to no store elsewhere.
	// +optional
	SecretStoreRef *SecretStoreRefSpec `json:"secretStoreRef,omitempty"`

	// extraConfig are options of cinder.conf by section and name, in the syntax of
	// oslo.config. They replace most values that the operator sets; the condition
	// ExtraConfigHealthy then names these options. Put credentials into
	// secretConfig. The credentials that the operator sets, and options without which
	// a process cannot start, are refused.
	// +optional
	// +kubebuilder:pruning:PreserveUnknownFields
	ExtraConfig map[string]map[string]string `json:"extraConfig,omitempty"`

	// secretConfig are options of cinder.conf by section and name, whose values are
	// in Secrets. Cinder gets each value exactly as it is. An option replaces the
	// same one of extraConfig. A new value restarts the pods that read it. The
	// options that extraConfig cannot set are refused here, too. At most 16 sections
	// with 32 options each.
	// +optional
	// +kubebuilder:validation:MaxProperties=16
	SecretConfig map[string]SecretOptions `json:"secretConfig,omitempty"`

	// deletionProtection makes the API server refuse the deletion of this Cinder,
	// of its backends and backup targets, and of its namespace on the hub. Set it to
	// false before you delete one of them. The condition DeletionProtected says
	// whether the hub enforces it. Defaults to false.
	// +optional
	DeletionProtection *bool `json:"deletionProtection,omitempty"`

	// targetClusterRef names the registered cluster that this Cinder runs on. The
	// Secrets and other objects that the spec names have to be there, too. Unset
	// stands for the hub. You cannot add, change or remove it later.
	// +optional
	TargetClusterRef *TargetClusterRefSpec `json:"targetClusterRef,omitempty"`
}

// CinderStatus is the state of a Cinder.
type CinderStatus struct {
	// conditions are the states of the parts. Ready is True when all others are,
	// except ExtraConfigHealthy and DeletionProtected.
	// +optional
	// +listType=map
	// +listMapKey=type
	Conditions []metav1.Condition `json:"conditions,omitempty"`

	// reason is that of the first condition that keeps this resource from being
	// ready, in the order in which they depend on each other. It is empty while
	// Ready is True, and Deleting once the Cinder is deleted.
	// +optional
	Reason string `json:"reason,omitempty"`

	// causes classify conditions that are not True, where a program needs more than
	// the reason.
	// +optional
	// +listType=map
	// +listMapKey=condition
	Causes []ConditionCause `json:"causes,omitempty"`

	// warnings are the current problems for which the operator has recorded a
	// Warning event. The operator does not repeat these events.
	// +optional
	// +listType=atomic
	Warnings []WarningStatus `json:"warnings,omitempty"`

	// observedGeneration is the generation of the spec that this status describes.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// endpoint is the URL of the API.
	// +optional
	Endpoint string `json:"endpoint,omitempty"`

	// installedRelease is the OpenStack release that the database schema and the
	// services are at.
	// +optional
	InstalledRelease string `json:"installedRelease,omitempty"`

	// targetRelease is the release that a running upgrade leads to.
	// +optional
	TargetRelease string `json:"targetRelease,omitempty"`

	// upgradePhase is the phase of a running upgrade: Expanding, Migrating,
	// RollingUpdate or Contracting.
	// +optional
	UpgradePhase UpgradePhase `json:"upgradePhase,omitempty"`

	// schema is the database schema that the services use. It is empty until the
	// first schema migration has succeeded.
	// +optional
	Schema *SchemaStatus `json:"schema,omitempty"`

	// connections are digests of the database and of the virtual hosts of the
	// message bus that the services use. Two Cinders must not have one in common.
	// +optional
	// +listType=set
	Connections []string `json:"connections,omitempty"`

	// volumeServices are the volume services, sorted by backend.
	// +optional
	// +listType=map
	// +listMapKey=backend
	VolumeServices []VolumeServiceStatus `json:"volumeServices,omitempty"`

	// targetCluster is the cluster that has the objects of this Cinder. By its UID
	// the operator notices when the registration leads to another cluster.
	// +optional
	TargetCluster *TargetClusterStatusRef `json:"targetCluster,omitempty"`
}

// UpgradePhase is a phase of a release upgrade.
type UpgradePhase string

// The phases of a release upgrade, in their order.
const (
	UpgradePhaseExpanding     UpgradePhase = "Expanding"
	UpgradePhaseMigrating     UpgradePhase = "Migrating"
	UpgradePhaseRollingUpdate UpgradePhase = "RollingUpdate"
	UpgradePhaseContracting   UpgradePhase = "Contracting"
)

// SchemaStatus says which schema migration succeeded last. The migration runs
// again for another image or another database.
type SchemaStatus struct {
	// database is the database, as <host>:<port>/<name>.
	// +required
	Database string `json:"database"`

	// image is the image that migrated the schema last.
	// +optional
	Image string `json:"image,omitempty"`

	// release is the newest OpenStack release that has changed the schema. After an
	// upgrade that was aborted it is newer than installedRelease, and no image of
	// an older release migrates the schema.
	// +optional
	Release string `json:"release,omitempty"`
}

// VolumeServiceStatus is one volume service.
type VolumeServiceStatus struct {
	// backend is the name of the CinderBackend.
	// +required
	Backend string `json:"backend"`

	// host is the service's name in Cinder's service registry, as
	// <host>@<backend>.
	// +required
	Host string `json:"host"`

	// detaching is set while the CinderBackend is being deleted. It says what the
	// deletion waits for, and what to do.
	// +optional
	Detaching string `json:"detaching,omitempty"`

	// detachingCause classifies the text in detaching. It is DatabaseUnreachable or
	// empty.
	// +optional
	DetachingCause Cause `json:"detachingCause,omitempty"`
}

// TargetClusterStatusRef identifies a cluster.
type TargetClusterStatusRef struct {
	// name is the name the cluster is registered under. It is empty for the
	// cluster this resource lives on.
	// +optional
	Name string `json:"name,omitempty"`

	// uid is the UID of the cluster's kube-system namespace.
	// +optional
	UID string `json:"uid,omitempty"`
}

// Cinder is an OpenStack Block Storage service: API, scheduler, volume and
// backup services, their database schema, configuration and network rules. The
// resource is on the hub. Its pods and their configuration are on the cluster
// that spec.targetClusterRef names.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:path=cinders,singular=cinder,scope=Namespaced,categories=openstack
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=='Ready')].status`
// +kubebuilder:printcolumn:name="Reason",type=string,JSONPath=`.status.reason`
// +kubebuilder:printcolumn:name="Release",type=string,JSONPath=`.status.installedRelease`
// +kubebuilder:printcolumn:name="Endpoint",type=string,JSONPath=`.status.endpoint`
// +kubebuilder:printcolumn:name="Target",type=string,JSONPath=`.spec.targetClusterRef.name`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:printcolumn:name="Phase",type=string,priority=1,JSONPath=`.status.upgradePhase`
// +kubebuilder:printcolumn:name="Message",type=string,priority=1,JSONPath=`.status.conditions[?(@.type=='Ready')].message`
type Cinder struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the standard object metadata. The name is at most 43 characters
	// long and a DNS label that starts with a letter: it names a Service.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec is what the Cinder should be.
	// +required
	Spec CinderSpec `json:"spec"`

	// status is what the Cinder is.
	// +optional
	// +kubebuilder:default={observedGeneration:-1}
	Status CinderStatus `json:"status,omitempty"`
}

// CinderList is a list of Cinders.
//
// +kubebuilder:object:root=true
type CinderList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`

	// items are the Cinders.
	Items []Cinder `json:"items"`
}

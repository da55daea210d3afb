// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// CinderSpec is the desired state of a Cinder.
//
// +kubebuilder:validation:XValidation:rule="has(self.targetClusterRef) == has(oldSelf.targetClusterRef) && (!has(self.targetClusterRef) || self.targetClusterRef.name == oldSelf.targetClusterRef.name)",message="targetClusterRef is immutable: a Cinder cannot move to another cluster; undo this change. If it has never run, set deletionProtection to false, delete it, and create it again",fieldPath=".targetClusterRef"
// +kubebuilder:validation:XValidation:rule="has(self.targetNamespace) == has(oldSelf.targetNamespace) && (!has(self.targetNamespace) || self.targetNamespace == oldSelf.targetNamespace)",message="targetNamespace is immutable: a Cinder cannot move to another namespace; undo this change. If it has never run, set deletionProtection to false, delete it, and create it again",fieldPath=".targetNamespace"
// +kubebuilder:validation:XValidation:rule="!has(self.targetNamespace) || has(self.targetClusterRef)",message="targetNamespace requires targetClusterRef: on the hub, a Cinder runs in its own namespace",fieldPath=".targetNamespace"
// +kubebuilder:validation:XValidation:rule="!has(self.successor) || has(self.targetClusterRef)",message="successor requires targetClusterRef: on the hub, Kubernetes deletes the pods with their Cinder",fieldPath=".successor"
// +kubebuilder:validation:XValidation:rule="has(self.keystoneEndpoint) == has(self.serviceUser)",message="keystoneEndpoint and serviceUser must be set together",fieldPath=".keystoneEndpoint"
// +kubebuilder:validation:XValidation:rule="!has(self.keyManager) || has(self.keystoneEndpoint)",message="keyManager requires keystoneEndpoint (castellan authenticates against Keystone)",fieldPath=".keyManager"
// +kubebuilder:validation:XValidation:rule="!has(self.gateway) || has(self.keystoneEndpoint)",message="gateway requires keystoneEndpoint: without it the API runs with auth_strategy = noauth and would be published without authentication",fieldPath=".gateway"
// +kubebuilder:validation:XValidation:rule="!(has(self.autoscaling) && has(self.api) && has(self.api.deployment) && has(self.api.deployment.verticalAutoscaling))",message="spec.api.deployment.verticalAutoscaling cannot be set while spec.autoscaling scales the same Deployment",fieldPath=".api.deployment.verticalAutoscaling"
// +kubebuilder:validation:XValidation:rule="!self.?nameTemplates.?volume.hasValue() || !self.?secretConfig.?DEFAULT.?volume_name_template.hasValue() && self.?extraConfig.?DEFAULT.?volume_name_template.orValue(self.nameTemplates.volume) in [self.nameTemplates.volume]",message="conflicts with volume_name_template in extraConfig or secretConfig; remove that option",fieldPath=".nameTemplates.volume"
// +kubebuilder:validation:XValidation:rule="!self.?nameTemplates.?snapshot.hasValue() || !self.?secretConfig.?DEFAULT.?snapshot_name_template.hasValue() && self.?extraConfig.?DEFAULT.?snapshot_name_template.orValue(self.nameTemplates.snapshot) in [self.nameTemplates.snapshot]",message="conflicts with snapshot_name_template in extraConfig or secretConfig; remove that option",fieldPath=".nameTemplates.snapshot"
// +kubebuilder:validation:XValidation:rule="!self.?availabilityZone.hasValue() || !self.?secretConfig.?DEFAULT.?storage_availability_zone.hasValue() && self.?extraConfig.?DEFAULT.?storage_availability_zone.orValue(self.availabilityZone) in [self.availabilityZone]",message="conflicts with storage_availability_zone in extraConfig or secretConfig; remove that option",fieldPath=".availabilityZone"
// +kubebuilder:validation:XValidation:rule="!has(self.defaultVolumeType) || has(self.volumeTypes) && self.volumeTypes.exists(t, t.name == self.defaultVolumeType && !has(t.access))",message="must be the name of an entry of volumeTypes that all projects may use",fieldPath=".defaultVolumeType"
// +kubebuilder:validation:XValidation:rule="!has(self.registration) || has(self.keystoneEndpoint) && has(self.region) && self.region.matches('[^[:space:]]')",message="requires keystoneEndpoint and region",fieldPath=".registration"
// +kubebuilder:validation:XValidation:rule="!self.?internalTenant.?projectName.hasValue() || has(self.keystoneEndpoint)",message="requires keystoneEndpoint; without Keystone, set projectID and userID",fieldPath=".internalTenant.projectName"
// +kubebuilder:validation:XValidation:rule="self.?api.?service.?type.orValue('ClusterIP') != 'LoadBalancer' || has(self.keystoneEndpoint)",message="LoadBalancer requires keystoneEndpoint: without it the API would be published without authentication",fieldPath=".api.service.type"
// +kubebuilder:validation:XValidation:rule="!self.?api.?allowUnauthenticated.orValue(false) || !has(self.keystoneEndpoint)",message="cannot be true with keystoneEndpoint, because removing Keystone would then open the API; remove this field",fieldPath=".api.allowUnauthenticated"
// +kubebuilder:validation:XValidation:rule="!self.?api.?auditLog.hasValue() || has(self.keystoneEndpoint)",message="requires keystoneEndpoint, because the log names the user",fieldPath=".api.auditLog"
// +kubebuilder:validation:XValidation:rule="!self.?api.?auditLog.hasValue() || self.api.auditLog == 'Log' || has(self.notifications)",message="Notifications requires spec.notifications",fieldPath=".api.auditLog"
// +kubebuilder:validation:XValidation:rule="has(self.coordination) || self.?backup.?deployment.?replicas.orValue(1) == 1",message="volume/backup deployments run exactly one replica (the NFS drivers refuse active/active); several backup pods need spec.coordination",fieldPath=".backup.deployment.replicas"
// +kubebuilder:validation:XValidation:rule="!has(self.coordination) || self.?reporter.?enabled.orValue(true)",message="requires the reporter, which watches the lock server and the replicas",fieldPath=".coordination"
// +kubebuilder:validation:XValidation:rule="noEmptyKey()",message="has networkPolicy, dbBackup or successor without a value; write its fields, or remove the key"
type CinderSpec struct {
	// openStackRelease is the OpenStack release of the image, such as 2026.1. To start
	// an upgrade, set the next release here and change the image. The operator needs
	// this field because it cannot read the release from an image digest.
	// +required
	// +kubebuilder:validation:Pattern=`^\d{4}\.[12]$`
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^\d{4}\.[12]$')`,message="must be an OpenStack release in the form YYYY.1 or YYYY.2, such as 2026.1"
	OpenStackRelease string `json:"openStackRelease"`

	// image is the image of every Cinder process and Job.
	// +required
	Image ImageSpec `json:"image"`

	// imagePullSecrets name the Secrets for pulling the image. They must be in the
	// namespace of the pods, on the cluster where they run. At most 16.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	ImagePullSecrets []SecretNameRefSpec `json:"imagePullSecrets,omitempty"`

	// serviceAccountName is the ServiceAccount of all pods, including Job pods. You
	// must create it. It needs no permissions, and its token is not mounted. Defaults
	// to "default".
	// +optional
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?$`
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?$')`,message="must be the name of an object: lower-case letters, digits, hyphens and dots, with a letter or digit at both ends"
	ServiceAccountName string `json:"serviceAccountName,omitempty"`

	// userAndGroupIDs selects the source of the user ID and group ID of all pods. With
	// Fixed, both are 42424. With FromCluster, the pods set no runAsUser, runAsGroup
	// and fsGroup, so the cluster or the image sets them. The user must not be root,
	// and must be able to read and write the files on NFS exports. Defaults to Fixed.
	// +optional
	UserAndGroupIDs IDSource `json:"userAndGroupIDs,omitempty"`

	// supplementalGroups are additional group IDs of all pods. With them, Cinder can use the
	// files of another owner, on an NFS export or in the image. At most 12 IDs, each at least 0.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=12
	// +kubebuilder:validation:items:Minimum=0
	SupplementalGroups []int32 `json:"supplementalGroups,omitempty"`

	// PodMetadata is added to all pods, including Job pods.
	PodMetadata `json:",inline"`

	// database configures the connection to the SQL database.
	// +required
	Database DatabaseSpec `json:"database"`

	// cache configures the connection to memcached.
	// +required
	Cache CacheSpec `json:"cache"`

	// messaging configures the connection to the message bus.
	// +required
	Messaging MessagingSpec `json:"messaging"`

	// notifications sends events about volumes, snapshots and backups to a message bus,
	// for example for billing. By default Cinder sends none.
	// +optional
	Notifications *NotificationsSpec `json:"notifications,omitempty"`

	// coordination names a lock server: etcd or Valkey. With it, the backup service and
	// some backends can have several replicas. By default each pod has locks of its own.
	// +optional
	Coordination *CoordinationSpec `json:"coordination,omitempty"`

	// api configures the API service.
	// +optional
	API *APISpec `json:"api,omitempty"`

	// scheduler configures the scheduler.
	// +optional
	Scheduler *SchedulerSpec `json:"scheduler,omitempty"`

	// volume configures the volume services. Each CinderBackend gets one.
	// +optional
	Volume *VolumeSpec `json:"volume,omitempty"`

	// backup configures the backup service. It runs only while a CinderBackupBackend
	// names this Cinder.
	// +optional
	Backup *BackupSpec `json:"backup,omitempty"`

	// jobs configures the pods of all Jobs, such as the migration and the purge.
	// +optional
	Jobs *JobSpec `json:"jobs,omitempty"`

	// reporter configures the Deployment that reads the state of Cinder for the hub.
	// +optional
	Reporter *ReporterSpec `json:"reporter,omitempty"`

	// keystoneEndpoint is the URL of Keystone that the services use. If it is not set,
	// the API has no login, and refuses other pods unless api.allowUnauthenticated is true.
	// +optional
	// +kubebuilder:validation:Pattern=`^\s*https?://`
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^\s*https?://')`,message="must be a URL that starts with http:// or https://"
	KeystoneEndpoint string `json:"keystoneEndpoint,omitempty"`

	// keystonePublicEndpoint is the URL of Keystone that the API announces to its
	// clients (www_authenticate_uri). Defaults to keystoneEndpoint.
	// +optional
	// +kubebuilder:validation:Pattern=`^\s*https?://`
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^\s*https?://')`,message="must be a URL that starts with http:// or https://"
	KeystonePublicEndpoint string `json:"keystonePublicEndpoint,omitempty"`

	// serviceUser is the identity of the services in Keystone. It must be set together
	// with keystoneEndpoint.
	// +optional
	ServiceUser *ServiceUserSpec `json:"serviceUser,omitempty"`

	// caBundle names the certificate authorities that the services trust when they
	// connect to Keystone, Glance, Nova and Barbican. It replaces the CA bundle of the
	// image. A new bundle restarts the pods that use it.
	// +optional
	CABundle *CABundleSpec `json:"caBundle,omitempty"`

	// region is the region name of the services in Keystone's catalog.
	// +optional
	Region string `json:"region,omitempty"`

	// registration lets the operator register this Cinder in Keystone. It requires
	// keystoneEndpoint and region. By default you do that yourself.
	// +optional
	Registration *RegistrationSpec `json:"registration,omitempty"`

	// volumeTypes are the volume types that the operator creates and keeps as specified.
	// It never deletes a type, and leaves all other types alone. At most 32.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=32
	VolumeTypes []VolumeTypeSpec `json:"volumeTypes,omitempty"`

	// defaultVolumeType is the entry of volumeTypes for volumes that name no type. The API
	// restarts with it when that type is ready. Defaults to Cinder's type __DEFAULT__. At
	// most 255 characters.
	// +optional
	DefaultVolumeType OpenStackName `json:"defaultVolumeType,omitempty"`

	// availabilityZone is the zone of the backends that name none, and of new volumes
	// that name none. It can change only while status.namesMutable is true, but you can
	// add it later with the value that is in effect. Defaults to nova.
	// At most 255 characters.
	// +optional
	AvailabilityZone AvailabilityZone `json:"availabilityZone,omitempty"`

	// nameTemplates say how Cinder names volumes and snapshots on the storage. Set them
	// to take over the volumes of an existing Cinder.
	// +optional
	NameTemplates *NameTemplates `json:"nameTemplates,omitempty"`

	// glanceEndpoint is the URL of Glance. Defaults to the endpoint in Keystone's
	// catalog.
	// +optional
	// +kubebuilder:validation:Pattern=`^\s*https?://`
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^\s*https?://')`,message="must be a URL that starts with http:// or https://"
	GlanceEndpoint string `json:"glanceEndpoint,omitempty"`

	// keyManager configures the service that stores the keys of encrypted volumes. It
	// requires keystoneEndpoint.
	// +optional
	KeyManager *KeyManagerSpec `json:"keyManager,omitempty"`

	// internalTenant is the project that owns the image cache's volumes.
	// +optional
	InternalTenant *InternalTenantSpec `json:"internalTenant,omitempty"`

	// dbPurge configures the CronJob that removes old soft-deleted rows from the
	// database. By default it runs daily.
	// +optional
	DBPurge *DBPurgeSpec `json:"dbPurge,omitempty"`

	// dbBackup names your CronJob that backs up the database. The operator runs it
	// before it changes the schema, and reports the age of the last backup. By default
	// it migrates without a backup. The first migration of a database, as in a takeover
	// or a move, never has one.
	// +optional
	// +nullable
	DBBackup *DBBackupSpec `json:"dbBackup,omitempty"` //nolint:kubeapilinter // a rule refuses the null

	// volumeTest regularly creates and deletes a volume of 1 GiB on each backend. The
	// condition VolumeTestPassed has the result. The service user needs the role admin.
	// By default the test runs only when a CinderRollout asks for it.
	// +optional
	VolumeTest *VolumeTestSpec `json:"volumeTest,omitempty"`

	// gateway publishes the API through a Gateway. It requires keystoneEndpoint,
	// because the operator does not publish an API without authentication.
	// +optional
	Gateway *GatewaySpec `json:"gateway,omitempty"`

	// podDisruptionBudget limits how many API pods may be evicted at once. By default
	// one pod stays available, unless the API has only one pod.
	// +optional
	PodDisruptionBudget *PodDisruptionBudgetSpec `json:"podDisruptionBudget,omitempty"`

	// networkPolicy limits the connections to and from the pods. By default all
	// connections are allowed. If a change of the spec removes a port, the port stays
	// open until all pods that may use it are gone.
	// +optional
	// +nullable
	NetworkPolicy *NetworkPolicySpec `json:"networkPolicy,omitempty"` //nolint:kubeapilinter // a rule refuses the null

	// autoscaling lets a HorizontalPodAutoscaler choose the number of API pods.
	// +optional
	Autoscaling *AutoscalingSpec `json:"autoscaling,omitempty"`

	// logging configures the logs.
	// +optional
	Logging *LoggingSpec `json:"logging,omitempty"`

	// policyOverrides overrides Cinder's policy.
	// +optional
	// +kubebuilder:validation:XValidation:rule="(has(self.rules) && size(self.rules) > 0) || has(self.configMapRef)",message="at least one of rules or configMapRef must be set"
	PolicyOverrides *PolicySpec `json:"policyOverrides,omitempty"`

	// secretStoreRef names the secret store that must be ready before the operator
	// reads credentials. Defaults to the ClusterSecretStore openbao-cluster-store if
	// it exists, and otherwise to no store.
	// +optional
	SecretStoreRef *SecretStoreRefSpec `json:"secretStoreRef,omitempty"`

	// extraConfig sets options of cinder.conf by section and name, in the syntax of
	// oslo.config. They override most values of the operator, and the condition
	// ExtraConfigHealthy lists these overrides. Put credentials into secretConfig. You
	// cannot override the credentials that the operator sets, or options that a
	// process needs to start. Defaults to {}.
	// +optional
	// +kubebuilder:pruning:PreserveUnknownFields
	ExtraConfig map[string]map[string]string `json:"extraConfig,omitempty"`

	// secretConfig sets options of cinder.conf from Secrets, by section and name.
	// Cinder gets each value unchanged. It takes precedence over extraConfig. A new
	// value restarts the pods that read it. Options that are forbidden in extraConfig
	// are also forbidden here, except for the password in the section nova. At most
	// 16 sections with 32 options each. Defaults to {}.
	// +optional
	// +kubebuilder:validation:MaxProperties=16
	SecretConfig map[string]SecretOptions `json:"secretConfig,omitempty"`

	// corrections switches off changes that the operator makes to Cinder's code in
	// the pods. By default the services run all corrections that they need.
	// +optional
	Corrections *CorrectionsSpec `json:"corrections,omitempty"`

	// maintenance lets a change that restarts pods, migrates the schema or changes volume
	// types wait for a window, or for the end of running work. By default a change acts
	// at once.
	// +optional
	Maintenance *MaintenanceSpec `json:"maintenance,omitempty"`

	// stopped stops all services and Jobs, for example to restore the database. Running
	// work finishes first, and attached volumes keep working. It needs no maintenance
	// window. All other changes wait for the start. Defaults to false.
	// +optional
	Stopped *bool `json:"stopped,omitempty"`

	// suspend pauses the Cinder, as the annotation cinder.openstack.c5c3.io/paused does:
	// the operator changes nothing, and the services keep running. Defaults to false.
	// +optional
	Suspend *bool `json:"suspend,omitempty"`

	// deletionProtection makes the API server refuse the deletion of this Cinder,
	// of its backends and backup targets, and of its namespace on the hub. Set it to
	// false before you delete one of them. The condition DeletionProtected says
	// whether the hub enforces it. Defaults to false.
	// +optional
	DeletionProtection *bool `json:"deletionProtection,omitempty"`

	// successor lets a Cinder in another namespace, or on another hub, take over the pods
	// and the database without a restart. While it is set, deleting this Cinder deletes
	// nothing on the target cluster, and a deleted backend is not detached. If it names this
	// Cinder itself, it only keeps the children at a deletion. It requires targetClusterRef.
	// +optional
	// +nullable
	Successor *SuccessorSpec `json:"successor,omitempty"` //nolint:kubeapilinter // a rule refuses the null

	// targetClusterRef names the registered cluster that this Cinder runs on. The
	// Secrets and other objects that the spec refers to must exist on that cluster.
	// Defaults to the hub. This field is immutable: you cannot add, change or remove
	// it later.
	// +optional
	TargetClusterRef *TargetClusterRefSpec `json:"targetClusterRef,omitempty"`

	// targetNamespace is the namespace on the target cluster for the pods, and for the
	// Secrets and other objects that the Cinder and its backends refer to. It is a DNS
	// label of at most 63 characters. It requires targetClusterRef, and the registration of
	// that cluster must permit it. Defaults to the namespace of the Cinder. This field is
	// immutable: you cannot add, change or remove it later.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')`,message="must be the name of a namespace: lower-case letters, digits and hyphens, with a letter or digit at both ends"
	TargetNamespace string `json:"targetNamespace,omitempty"`
}

// CinderStatus is the observed state of a Cinder.
type CinderStatus struct {
	// conditions describe the state of each part. Ready is True when all other
	// conditions are True, except ExtraConfigHealthy, DeletionProtected, APIProtected, ServicesUp,
	// VolumesHealthy, Upgradeable, UpToDate, Registered, VolumeTypesReady,
	// InternalTenantReady, NotificationsReady, DBBackupReady, LoadBalancerReady and
	// VolumeTestPassed.
	// +optional
	// +listType=map
	// +listMapKey=type
	Conditions []metav1.Condition `json:"conditions,omitempty"`

	// reason explains why the Cinder is not ready. It is the reason of the first
	// failing condition, in dependency order. It is empty while Ready is True, and
	// Deleting while the Cinder is being deleted.
	// +optional
	Reason string `json:"reason,omitempty"`

	// paused is true while the operator changes nothing because of spec.suspend or the
	// annotation cinder.openstack.c5c3.io/paused.
	// +optional
	Paused bool `json:"paused,omitempty"`

	// stop is the progress of spec.stopped. The stop has ended when reason is Stopped.
	// +optional
	Stop *StopStatus `json:"stop,omitempty"`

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

	// appliedRevision is a digest of the specs with which the services run: those of
	// the Cinder and of its backends.
	// +optional
	AppliedRevision string `json:"appliedRevision,omitempty"`

	// appliedDigest is the whole digest that appliedRevision begins with. The operator
	// serves the record of the applied specs only if the record has this digest.
	// +optional
	AppliedDigest string `json:"appliedDigest,omitempty"`

	// formerDigest is the digest of the specs that the services keep while the schema is
	// migrated for the applied specs.
	// +optional
	FormerDigest string `json:"formerDigest,omitempty"`

	// change is the newest change of the specs that restarts pods, migrates the
	// schema or changes volume types.
	// +optional
	Change *ChangeStatus `json:"change,omitempty"`

	// previousChange is a change that was in progress when the next one arrived. It is
	// set while that next change waits for its CinderRollout. It has the fields of change.
	// +optional
	PreviousChange *ChangeStatus `json:"previousChange,omitempty"`

	// operatorUpdate is the newest restart that an update of the operator needs. It has
	// the fields of change.
	// +optional
	OperatorUpdate *ChangeStatus `json:"operatorUpdate,omitempty"`

	// hubID is the value of the label openstack.c5c3.io/owner-hub on the children.
	// +optional
	HubID string `json:"hubID,omitempty"`

	// endpoint is the URL of the API.
	// +optional
	Endpoint string `json:"endpoint,omitempty"`

	// installedRelease is the OpenStack release of the database schema and the
	// services.
	// +optional
	InstalledRelease string `json:"installedRelease,omitempty"`

	// apiImage says which image the API runs. It is read once after each change of
	// its Deployment, so it does not follow a tag that moves later.
	// +optional
	APIImage *RunningImage `json:"apiImage,omitempty"`

	// targetRelease is the release that a running upgrade installs.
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

	// lastDBBackupTime is the end of the last successful run of the CronJob of
	// spec.dbBackup.
	// +optional
	LastDBBackupTime *metav1.Time `json:"lastDBBackupTime,omitempty"`

	// dbBackupExpectedSince stands for lastDBBackupTime until the first backup.
	// +optional
	DBBackupExpectedSince *metav1.Time `json:"dbBackupExpectedSince,omitempty"`

	// namesMutable is true while a takeover waits for its first start. Until then, you can
	// change availabilityZone, nameTemplates, and the names and zones of the backends.
	// +optional
	NamesMutable bool `json:"namesMutable,omitempty"`

	// dataLocations say where the volumes and backups are. Before a service gets another
	// location, the operator checks that the data is there.
	// +optional
	// +listType=atomic
	DataLocations []DataLocation `json:"dataLocations,omitempty"`

	// checkedImages has the features for which each image needs no further check.
	// +optional
	CheckedImages map[string][]string `json:"checkedImages,omitempty"`

	// dbBackups are up to three backups from before migrations, the newest last.
	// +optional
	// +listType=atomic
	DBBackups []DBBackupStatus `json:"dbBackups,omitempty"`

	// connections are digests of the database, the virtual hosts of the message bus
	// and the NFS exports for volumes that the services use. Two Cinders must not
	// share any of them.
	// +optional
	// +listType=set
	Connections []string `json:"connections,omitempty"`

	// volumeServices are the volume services, sorted by backend.
	// +optional
	// +listType=map
	// +listMapKey=backend
	VolumeServices []VolumeServiceStatus `json:"volumeServices,omitempty"`

	// backupServices are the backup targets that have a service. The list is empty
	// while none of them has a zone.
	// +optional
	// +listType=atomic
	BackupServices []BackupServiceStatus `json:"backupServices,omitempty"`

	// services are the states of the scheduler, the volume services and the backup
	// services, with the capacity of each backend.
	// +optional
	// +listType=atomic
	Services []ServiceStatus `json:"services,omitempty"`

	// volumeTypes are the states of the volume types of the applied spec.
	// +optional
	// +listType=atomic
	VolumeTypes []VolumeTypeStatus `json:"volumeTypes,omitempty"`

	// volumeTest is the test whose result the condition VolumeTestPassed has.
	// +optional
	VolumeTest *VolumeTestStatus `json:"volumeTest,omitempty"`

	// backupTests have an entry for each backup target while spec.volumeTest is set. They
	// do not count for Ready.
	// +optional
	// +listType=atomic
	BackupTests []BackupTestStatus `json:"backupTests,omitempty"`

	// corrections are the changes to Cinder's code that are active, missing or
	// disabled. Services with the same state share an entry. A service is listed only
	// while it has a ready pod and the reporter has recent data of it. A missing
	// correction does not count for Ready.
	// +optional
	// +listType=atomic
	Corrections []CorrectionsStatus `json:"corrections,omitempty"`

	// memoryKills are the workloads that ran out of memory in the last hour. They do
	// not count for Ready.
	// +optional
	// +listType=atomic
	MemoryKills []MemoryKillStatus `json:"memoryKills,omitempty"`

	// targetCluster is the cluster that has the objects of this Cinder. The operator
	// compares its UID to detect that the registration points to another cluster.
	// +optional
	TargetCluster *TargetClusterStatusRef `json:"targetCluster,omitempty"`

	// origin is CLUSTER/NAMESPACE: the name of the target cluster and the namespace on the hub
	// before the first move to a successor. With it, the operator recognizes the user and
	// the endpoints that it has created in Keystone.
	// +optional
	Origin string `json:"origin,omitempty"`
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

	// image is the image that has migrated or checked the schema last.
	// +optional
	Image string `json:"image,omitempty"`

	// earlierImages have run with the same schema, and are separated by spaces. A return
	// to one of them needs no Job.
	// +optional
	EarlierImages string `json:"earlierImages,omitempty"`

	// migratingImage is an image whose migration may have begun, and has not ended.
	// +optional
	MigratingImage string `json:"migratingImage,omitempty"`

	// release is the newest OpenStack release that has changed the schema. After an
	// aborted upgrade it is newer than installedRelease. The operator then runs no
	// schema migration with an image of an older release.
	// +optional
	Release string `json:"release,omitempty"`
}

// VolumeServiceStatus is one volume service.
type VolumeServiceStatus struct {
	// backend is the name of the CinderBackend.
	// +required
	Backend string `json:"backend"`

	// host is the service's name in Cinder's service registry, as
	// <host>@<section>.
	// +required
	Host string `json:"host"`

	// replicas is the desired number of pods. It is left out for one pod.
	// +optional
	Replicas int32 `json:"replicas,omitempty"`

	// migrationWarning says which entries in spec.migrateTo of the CinderBackend
	// cannot be used, and what to do.
	// +optional
	MigrationWarning string `json:"migrationWarning,omitempty"`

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
	// name is the registered name of the cluster. It is empty for the hub.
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
// +kubebuilder:printcolumn:name="Paused",type=boolean,JSONPath=`.status.paused`
// +kubebuilder:printcolumn:name="Change",type=string,JSONPath=`.status.conditions[?(@.type=='UpToDate')].reason`
// +kubebuilder:printcolumn:name="Phase",type=string,priority=1,JSONPath=`.status.upgradePhase`
// +kubebuilder:printcolumn:name="DB-Backup",type=date,priority=1,JSONPath=`.status.lastDBBackupTime`
// +kubebuilder:printcolumn:name="Message",type=string,priority=1,JSONPath=`.status.conditions[?(@.type=='Ready')].message`
// +kubebuilder:validation:XValidation:rule="oldSelf.?status.?namesMutable.orValue(false) || self.spec.?nameTemplates.?volume.orValue(self.spec.?secretConfig.?DEFAULT.?volume_name_template.hasValue() ? '?' : self.spec.?extraConfig.?DEFAULT.?volume_name_template.orValue('volume-%s')) in [oldSelf.spec.?nameTemplates.?volume.orValue(oldSelf.spec.?secretConfig.?DEFAULT.?volume_name_template.hasValue() ? '?' : oldSelf.spec.?extraConfig.?DEFAULT.?volume_name_template.orValue('volume-%s'))]",message="cannot be changed, because Cinder would not find its volumes; undo the change of this field, or of volume_name_template in extraConfig or secretConfig. Without them, the template is volume-%s",fieldPath=".spec.nameTemplates.volume"
// +kubebuilder:validation:XValidation:rule="oldSelf.?status.?namesMutable.orValue(false) || self.spec.?nameTemplates.?snapshot.orValue(self.spec.?secretConfig.?DEFAULT.?snapshot_name_template.hasValue() ? '?' : self.spec.?extraConfig.?DEFAULT.?snapshot_name_template.orValue('snapshot-%s')) in [oldSelf.spec.?nameTemplates.?snapshot.orValue(oldSelf.spec.?secretConfig.?DEFAULT.?snapshot_name_template.hasValue() ? '?' : oldSelf.spec.?extraConfig.?DEFAULT.?snapshot_name_template.orValue('snapshot-%s'))]",message="cannot be changed, because Cinder would not find its snapshots; undo the change of this field, or of snapshot_name_template in extraConfig or secretConfig. Without them, the template is snapshot-%s",fieldPath=".spec.nameTemplates.snapshot"
// +kubebuilder:validation:XValidation:rule="oldSelf.?status.?namesMutable.orValue(false) || !self.spec.?availabilityZone.hasValue() && !oldSelf.spec.?availabilityZone.hasValue() || self.spec.?availabilityZone.orValue(self.spec.?secretConfig.?DEFAULT.?storage_availability_zone.hasValue() ? '?' : self.spec.?extraConfig.?DEFAULT.?storage_availability_zone.orValue('nova')) in [oldSelf.spec.?availabilityZone.orValue(oldSelf.spec.?secretConfig.?DEFAULT.?storage_availability_zone.hasValue() ? '?' : oldSelf.spec.?extraConfig.?DEFAULT.?storage_availability_zone.orValue('nova'))]",message="cannot be changed, because the volumes keep their zone; without the field, storage_availability_zone in extraConfig is in effect, or else nova",fieldPath=".spec.availabilityZone"
type Cinder struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the standard object metadata. The name must be a valid Service name
	// (a DNS label that starts with a letter) with at most 43 characters.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec is the desired state of the Cinder.
	// +required
	Spec CinderSpec `json:"spec"`

	// status is the observed state of the Cinder.
	// +optional
	// +kubebuilder:default={observedGeneration:-1}
	Status CinderStatus `json:"status,omitempty"`

	// DecodeErrors are the stored values that this copy lacks. They are no part of the API.
	DecodeErrors DecodeErrors `json:"-"`
}

// TargetNamespace returns the namespace of the Cinder's children, and of the objects that its spec names.
func (c *Cinder) TargetNamespace() string {
	if c.Spec.TargetClusterRef == nil || c.Spec.TargetNamespace == "" {
		return c.Namespace
	}
	return c.Spec.TargetNamespace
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

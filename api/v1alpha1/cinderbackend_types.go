// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// CinderBackendType is a volume driver.
//
// +kubebuilder:validation:Enum=NFS;RBD;Driver
type CinderBackendType string

// The volume drivers.
const (
	CinderBackendTypeNFS CinderBackendType = "NFS"
	CinderBackendTypeRBD CinderBackendType = "RBD"
	// CinderBackendTypeDriver is any driver of Cinder, named by its class.
	CinderBackendTypeDriver CinderBackendType = "Driver"
)

// CinderBackendSpec is one storage that a Cinder serves volumes from.
//
// +kubebuilder:validation:XValidation:rule="(self.type == 'NFS') == has(self.nfs) && (self.type == 'RBD') == has(self.rbd) && (self.type == 'Driver') == has(self.driver)",message="exactly the block that matches type must be set: nfs for NFS, rbd for RBD, driver for Driver"
// +kubebuilder:validation:XValidation:rule="!has(self.availabilityZone) || self.?extraOptions.?backend_availability_zone.orValue(self.availabilityZone) in [self.availabilityZone]",message="differs from backend_availability_zone in extraOptions; remove that option",fieldPath=".availabilityZone"
// +kubebuilder:validation:XValidation:rule="self.type != 'NFS' || !self.?names.?cluster.hasValue()",message="Cinder's NFS driver does not start in a cluster; remove this field",fieldPath=".names.cluster"
// +kubebuilder:validation:XValidation:rule="!oldSelf.?nfs.?snapshots.orValue(false) || self.?nfs.?snapshots.orValue(false)",message="cannot be switched off, because Cinder could not delete the existing snapshots",fieldPath=".nfs.snapshots"
// +kubebuilder:validation:XValidation:rule="self.type != 'NFS' || self.?replicas.orValue(1) == 1",message="must be 1, because Cinder's NFS driver does not support active/active",fieldPath=".replicas"
type CinderBackendSpec struct {
	// cinderRef names the Cinder in this namespace that serves the backend. It
	// cannot be changed.
	// +required
	// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="cinderRef is immutable"
	CinderRef CinderRefSpec `json:"cinderRef"`

	// type is NFS, RBD, or Driver for any other driver of Cinder. It cannot be changed.
	// +required
	// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="type is immutable"
	Type CinderBackendType `json:"type"`

	// nfs is the export that holds the volumes. Required if type is NFS.
	// +optional
	NFS *NFSBackendSpec `json:"nfs,omitempty"`

	// rbd is the Ceph pool that holds the volumes. Required if type is RBD.
	// +optional
	RBD *RBDBackendSpec `json:"rbd,omitempty"`

	// driver names any volume driver of Cinder, and what it needs. Its options are in
	// extraOptions. Required if type is Driver.
	// +optional
	Driver *DriverBackendSpec `json:"driver,omitempty"`

	// names are the names under which Cinder knows this backend. Set them to take over
	// the volumes of an existing Cinder.
	// +optional
	Names *BackendNames `json:"names,omitempty"`

	// availabilityZone is the zone of this backend and its volumes. It can change only
	// while status.namesMutable is true, but you can add it later with the value that is
	// in effect. Defaults to the option
	// backend_availability_zone in extraOptions, and otherwise to the zone of the Cinder.
	// At most 255 characters.
	// +optional
	AvailabilityZone AvailabilityZone `json:"availabilityZone,omitempty"`

	// image is the image of this volume service, for example with the library of a
	// vendor. Its tag must start with its OpenStack release, also beside a digest. An
	// upgrade of the Cinder waits until the tag names the new release. The service
	// changes to an image only when the Cinder runs the same release. Defaults to
	// spec.image of the Cinder.
	// +optional
	// +kubebuilder:validation:XValidation:rule=`has(self.tag) && self.tag.matches(r'^\d{4}\.[12]([^0-9].*)?$')`,message="must start with the OpenStack release of the image, such as 2026.1-vendor; for an image with another tag, also set its digest",fieldPath=".tag"
	Image *ImageSpec `json:"image,omitempty"`

	// replicas is the number of pods of this volume service, from 1 to 5. Several pods need
	// spec.coordination of the Cinder, and a driver that supports active/active, such as
	// that of Ceph. Otherwise one pod runs, and the Cinder is not Ready. Defaults to 1.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=5
	Replicas *int32 `json:"replicas,omitempty"`

	// deployment has the resources, the placement and the metadata of the pod of this
	// volume service.
	// +optional
	Deployment *BackendDeploymentSpec `json:"deployment,omitempty"`

	// imageVolumeCache keeps a copy of each volume that is created from an image, and
	// clones later volumes from it. It requires spec.internalTenant on the Cinder.
	// +optional
	ImageVolumeCache *ImageVolumeCacheSpec `json:"imageVolumeCache,omitempty"`

	// migrateTo names the CinderBackends of the same Cinder to which volumes of this
	// backend can be migrated or retyped. The pod of this backend then mounts their
	// NFS exports and gets their Ceph keys, and its memory defaults to 1Gi. A change
	// restarts this pod. You can also set the field while this backend is being
	// deleted. The condition Ready names each entry that cannot be used, and stays
	// True. At most 16.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=253
	MigrateTo []string `json:"migrateTo,omitempty"`

	// extraOptions are additional options of the backend's section by name, in the
	// syntax of oslo.config. Options that the operator sets are rejected. With type
	// Driver, so are credentials: use driver.secretOptions. At most 128.
	// +optional
	// +kubebuilder:validation:MaxProperties=128
	// +kubebuilder:validation:XValidation:rule="self.all(k, size(k) <= 256 && size(self[k]) <= 1024)",message="extraOptions keys are limited to 256 characters and values to 1024"
	ExtraOptions map[string]string `json:"extraOptions,omitempty"`
}

// StorageBlocks returns the fields that describe the storage.
func (s *CinderBackendSpec) StorageBlocks() StorageBlocks {
	return StorageBlocks{
		{"NFS", s.NFS != nil, `nfs_shares_config nfs_mount_options nfs_mount_point_base nas_secure_file_operations
			nas_secure_file_permissions nfs_snapshot_support nfs_sparsed_volumes nfs_qcow2_volumes`},
		{"RBD", s.RBD != nil, "rbd_pool rbd_user rbd_cluster_name rbd_ceph_conf rbd_keyring_conf rbd_secret_uuid"},
		{"Driver", s.Driver != nil, "nfs_shares_config nfs_mount_point_base"},
	}
}

// NFSBackendSpec is an NFS export that holds volumes.
type NFSBackendSpec struct {
	NFSExportSpec `json:",inline"`

	// additionalExports are more exports of the same backend. Cinder puts each new volume
	// on the export with the least allocated space. If you remove an export, Cinder cannot
	// find its volumes. At most 15.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=15
	AdditionalExports []DriverExport `json:"additionalExports,omitzero"` // an empty list counts for the digest of the applied specs

	// snapshots allows snapshots of the volumes. While a volume has a snapshot, a backup
	// needs space for a temporary copy, and no backup can be restored into the volume. Once
	// set, it cannot be switched off. Defaults to false.
	// +optional
	Snapshots bool `json:"snapshots,omitempty"`
}

// Exports returns all NFS exports of the backend.
func (s *CinderBackendSpec) Exports() (exports []NFSExportSpec) {
	var listed []DriverExport
	switch {
	case s.NFS != nil:
		exports, listed = []NFSExportSpec{s.NFS.NFSExportSpec}, s.NFS.AdditionalExports
	case s.Driver != nil:
		listed = s.Driver.Exports
	}
	for _, export := range listed {
		exports = append(exports, NFSExportSpec(export))
	}
	return exports
}

// RBDBackendSpec is a Ceph pool that holds volumes.
type RBDBackendSpec struct {
	RBDPoolSpec `json:",inline"`

	// secretUUID is the UUID of the libvirt secret that holds the user's key on the
	// hypervisors. By default, the option rbd_secret_uuid is not set.
	// +optional
	// +kubebuilder:validation:Pattern=`^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$`
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$')`,message="must be a UUID with its four hyphens, such as 457eb676-33da-42ec-9a8c-9293d545c337"
	SecretUUID string `json:"secretUUID,omitempty"`
}

// ImageVolumeCacheSpec configures the image cache of a backend.
type ImageVolumeCacheSpec struct {
	// enabled turns the cache on.
	// +optional
	Enabled bool `json:"enabled,omitempty"`

	// maxSizeGB is the maximum size of the cache in GB. Defaults to no limit.
	// +optional
	// +kubebuilder:validation:Minimum=1
	MaxSizeGB *int32 `json:"maxSizeGB,omitempty"`

	// maxCount is the maximum number of volumes in the cache. Defaults to no limit.
	// +optional
	// +kubebuilder:validation:Minimum=1
	MaxCount *int32 `json:"maxCount,omitempty"`
}

// CinderBackendStatus is the state of a backend.
type CinderBackendStatus struct {
	// conditions are CredentialsReady, ConfigProjected and Ready. Ready is True if
	// the other two are.
	// +optional
	// +listType=map
	// +listMapKey=type
	Conditions []metav1.Condition `json:"conditions,omitempty"`

	// reason is the reason of the first condition that is not True, in the order of
	// their dependencies. It is empty while Ready is True.
	// +optional
	Reason string `json:"reason,omitempty"`

	// service is the state of the volume service, as in status.services of the
	// Cinder. It is empty while the Cinder has no such service.
	// +optional
	Service ServiceState `json:"service,omitempty"`

	// namesMutable is true while the Cinder waits for the first start of a takeover. Until
	// then, you can change names and availabilityZone.
	// +optional
	NamesMutable bool `json:"namesMutable,omitempty"`

	// capacity is the capacity of the storage, if it is known.
	// +optional
	Capacity *CapacityStatus `json:"capacity,omitempty"`

	// observedGeneration is the generation of the spec that this status describes.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`
}

// CinderBackend is one storage that a Cinder serves volumes from. Each is
// served by a volume service of its own, on the cluster its Cinder names.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:path=cinderbackends,singular=cinderbackend,scope=Namespaced,categories=openstack
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=='Ready')].status`
// +kubebuilder:printcolumn:name="Type",type=string,JSONPath=`.spec.type`
// +kubebuilder:printcolumn:name="Cinder",type=string,JSONPath=`.spec.cinderRef.name`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:printcolumn:name="Service",type=string,JSONPath=`.status.service`
// +kubebuilder:printcolumn:name="Size",type=string,JSONPath=`.status.capacity.size`
// +kubebuilder:printcolumn:name="Full%",type=integer,JSONPath=`.status.capacity.fullPercent`
// +kubebuilder:printcolumn:name="Reason",type=string,priority=1,JSONPath=`.status.reason`
// +kubebuilder:printcolumn:name="Message",type=string,priority=1,JSONPath=`.status.conditions[?(@.type=='Ready')].message`
// +kubebuilder:validation:XValidation:rule="oldSelf.?status.?namesMutable.orValue(false) || self.spec.?names.?host.orValue(oldSelf.spec.cinderRef.name) in [oldSelf.spec.?names.?host.orValue(oldSelf.spec.cinderRef.name)]",message="cannot be changed, because the volumes belong to it; without the field, the name of the Cinder is in effect",fieldPath=".spec.names.host"
// +kubebuilder:validation:XValidation:rule="oldSelf.?status.?namesMutable.orValue(false) || !oldSelf.spec.?names.?cluster.hasValue() || self.spec.?names.?cluster in [oldSelf.spec.?names.?cluster]",message="cannot be changed or removed, because the volumes belong to it",fieldPath=".spec.names.cluster"
// +kubebuilder:validation:XValidation:rule="oldSelf.?status.?namesMutable.orValue(false) || !oldSelf.spec.?availabilityZone.hasValue() || self.spec.?availabilityZone in [oldSelf.spec.?availabilityZone]",message="cannot be changed or removed, because the volumes keep their zone",fieldPath=".spec.availabilityZone"
// +kubebuilder:validation:XValidation:rule="oldSelf.?status.?namesMutable.orValue(false) || !has(self.spec.availabilityZone) || oldSelf.spec.?extraOptions.?backend_availability_zone.orValue(self.spec.availabilityZone) in [self.spec.availabilityZone]",message="can be added only with the value that backend_availability_zone in extraOptions has had",fieldPath=".spec.availabilityZone"
// +kubebuilder:validation:XValidation:rule="oldSelf.?status.?namesMutable.orValue(false) || self.spec.?names.?section.orValue(self.metadata.name) in [oldSelf.spec.?names.?section.orValue(self.metadata.name)]",message="cannot be changed, because the volumes belong to it; without the field, the name of the CinderBackend is in effect",fieldPath=".spec.names.section"
// +kubebuilder:validation:XValidation:rule="oldSelf.?status.?namesMutable.orValue(false) || self.spec.?names.?volumeBackendName.orValue(self.metadata.name) in [oldSelf.spec.?names.?volumeBackendName.orValue(self.metadata.name)]",message="cannot be changed, because volume types and pools use it; without the field, the name of the CinderBackend is in effect",fieldPath=".spec.names.volumeBackendName"
type CinderBackend struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the standard object metadata. The name is a DNS label. It is
	// the backend's name in Cinder, unless spec.names has another one.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec is the storage.
	// +required
	Spec CinderBackendSpec `json:"spec"`

	// status is the state of the backend.
	// +optional
	// +kubebuilder:default={observedGeneration:-1}
	Status CinderBackendStatus `json:"status,omitempty"`

	// DecodeErrors are the stored values that this copy lacks. They are no part of the API.
	DecodeErrors DecodeErrors `json:"-"`
}

// CinderBackendList is a list of CinderBackends.
//
// +kubebuilder:object:root=true
type CinderBackendList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`

	// items are the CinderBackends.
	Items []CinderBackend `json:"items"`
}

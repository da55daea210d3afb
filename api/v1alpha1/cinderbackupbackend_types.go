// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// CinderBackupBackendType is a backup driver.
//
// +kubebuilder:validation:Enum=NFS;RBD;S3;Swift
type CinderBackupBackendType string

// The backup drivers.
const (
	CinderBackupBackendTypeNFS   CinderBackupBackendType = "NFS"
	CinderBackupBackendTypeRBD   CinderBackupBackendType = "RBD"
	CinderBackupBackendTypeS3    CinderBackupBackendType = "S3"
	CinderBackupBackendTypeSwift CinderBackupBackendType = "Swift"
)

// BackupCompression is the algorithm that backup chunks are compressed with.
//
// +kubebuilder:validation:Enum=none;zlib;bz2;zstd
type BackupCompression string

// The compression algorithms.
const (
	BackupCompressionNone BackupCompression = "none"
	BackupCompressionZlib BackupCompression = "zlib"
	BackupCompressionBz2  BackupCompression = "bz2"
	BackupCompressionZstd BackupCompression = "zstd"
)

// CinderBackupBackendSpec is where a Cinder writes volume backups to.
//
// +kubebuilder:validation:XValidation:rule="(self.type == 'NFS') == has(self.nfs) && (self.type == 'RBD') == has(self.rbd) && (self.type == 'S3') == has(self.s3) && (self.type == 'Swift') == has(self.swift)",message="exactly the block that matches type must be set: nfs for NFS, rbd for RBD, s3 for S3, swift for Swift"
// +kubebuilder:validation:XValidation:rule="has(self.availabilityZone) == has(oldSelf.availabilityZone) && (!has(self.availabilityZone) || self.availabilityZone == oldSelf.availabilityZone)",message="availabilityZone is immutable; create another CinderBackupBackend for the other zone",fieldPath=".availabilityZone"
// +kubebuilder:validation:XValidation:rule="has(self.availabilityZone) || !has(self.additionalBackends)",message="needs availabilityZone: the target without a zone reaches all backends",fieldPath=".additionalBackends"
type CinderBackupBackendSpec struct {
	// cinderRef names the Cinder in this namespace that writes its backups here. It
	// cannot be changed, because another Cinder could not read the backups.
	// +required
	// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="cinderRef is immutable"
	CinderRef CinderRefSpec `json:"cinderRef"`

	// type is the backup driver: NFS, RBD, S3 or Swift. It cannot be changed: a
	// restore reads a backup with the driver that wrote it.
	// +required
	// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="type is immutable"
	Type CinderBackupBackendType `json:"type"`

	// availabilityZone is the zone whose volumes are backed up here. A Cinder has at
	// most one target for each zone, and one without a zone for all other zones. It
	// cannot be changed. At most 255 characters.
	// +optional
	AvailabilityZone AvailabilityZone `json:"availabilityZone,omitempty"`

	// additionalBackends are CinderBackends of other zones that this target can back
	// up and restore into. Its pod gets their keys and mounts. It needs
	// availabilityZone. At most 64.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=253
	AdditionalBackends []string `json:"additionalBackends,omitempty"`

	// deployment has the resources, the placement and the metadata of the pod of this
	// backup service. Use it to run the pod on the nodes of its zone.
	// +optional
	Deployment *BackendDeploymentSpec `json:"deployment,omitempty"`

	// nfs is the export that holds the backups. Required if type is NFS.
	// +optional
	NFS *NFSBackupBackendSpec `json:"nfs,omitempty"`

	// rbd is the Ceph pool that holds the backups. Required if type is RBD.
	// +optional
	RBD *RBDBackupBackendSpec `json:"rbd,omitempty"`

	// s3 is the bucket that holds the backups. Required if type is S3.
	// +optional
	S3 *S3BackupBackendSpec `json:"s3,omitempty"`

	// swift is the container that holds the backups. Required if type is Swift.
	// +optional
	Swift *SwiftBackupBackendSpec `json:"swift,omitempty"`

	// fileSize is the size of one backup chunk in bytes, a multiple of 32768 and at
	// least 1048576. Larger chunks need more memory. Type RBD ignores it. Defaults
	// to 52428800.
	// +optional
	// +kubebuilder:default=52428800
	// +kubebuilder:validation:Minimum=1048576
	// +kubebuilder:validation:MultipleOf=32768
	FileSize *int64 `json:"fileSize,omitempty"`

	// compression is the algorithm that compresses each chunk. With none, a backup
	// needs less CPU and more space. Type RBD ignores it. Defaults to zlib.
	// +optional
	// +kubebuilder:default=zlib
	Compression BackupCompression `json:"compression,omitempty"`

	// extraOptions are additional options of the backup section by name, in the
	// syntax of oslo.config. Options that the operator sets are rejected. At most 32.
	// +optional
	// +kubebuilder:validation:MaxProperties=32
	// +kubebuilder:validation:XValidation:rule="self.all(k, size(k) <= 256 && size(self[k]) <= 1024)",message="extraOptions keys are limited to 256 characters and values to 1024"
	ExtraOptions map[string]string `json:"extraOptions,omitempty"`
}

// StorageBlocks returns the fields that describe the storage.
func (s *CinderBackupBackendSpec) StorageBlocks() StorageBlocks {
	return StorageBlocks{
		{"NFS", s.NFS != nil, "backup_share backup_mount_options backup_file_size backup_compression_algorithm backup_mount_point_base"},
		{"RBD", s.RBD != nil, "backup_ceph_user backup_ceph_pool backup_ceph_conf"},
		{"S3", s.S3 != nil, `backup_s3_endpoint_url backup_s3_store_bucket backup_s3_store_access_key backup_s3_store_secret_key
			backup_s3_ca_cert_file backup_s3_object_size backup_compression_algorithm`},
		{"Swift", s.Swift != nil, `backup_swift_auth backup_swift_auth_version backup_swift_auth_url backup_swift_service_auth backup_swift_url backup_swift_user
			backup_swift_user_domain backup_swift_key backup_swift_project backup_swift_project_domain
			backup_swift_container backup_swift_ca_cert_file backup_swift_object_size backup_compression_algorithm`},
	}
}

// NFSBackupBackendSpec is an NFS export that holds backups.
type NFSBackupBackendSpec struct {
	NFSExportSpec `json:",inline"`
}

// RBDBackupBackendSpec is a Ceph pool that holds backups.
type RBDBackupBackendSpec struct {
	RBDPoolSpec `json:",inline"`
}

// CinderBackupBackendStatus is the state of a backup target.
type CinderBackupBackendStatus struct {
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

	// service is the state of the backup service, as in status.services of the
	// Cinder. It is empty while the Cinder has no such service.
	// +optional
	Service ServiceState `json:"service,omitempty"`

	// observedGeneration is the generation of the spec that this status describes.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`
}

// CinderBackupBackend is where a Cinder writes volume backups to: an NFS export,
// a Ceph pool, an S3 bucket or a Swift container. Each has its own backup service.
// A Cinder can have one for each availability zone, and one without a zone.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:path=cinderbackupbackends,singular=cinderbackupbackend,scope=Namespaced,categories=openstack
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=='Ready')].status`
// +kubebuilder:printcolumn:name="Type",type=string,JSONPath=`.spec.type`
// +kubebuilder:printcolumn:name="Cinder",type=string,JSONPath=`.spec.cinderRef.name`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:printcolumn:name="Service",type=string,JSONPath=`.status.service`
// +kubebuilder:printcolumn:name="Reason",type=string,priority=1,JSONPath=`.status.reason`
// +kubebuilder:printcolumn:name="Message",type=string,priority=1,JSONPath=`.status.conditions[?(@.type=='Ready')].message`
type CinderBackupBackend struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the standard object metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec is the backup target.
	// +required
	Spec CinderBackupBackendSpec `json:"spec"`

	// status is the state of the backup target.
	// +optional
	// +kubebuilder:default={observedGeneration:-1}
	Status CinderBackupBackendStatus `json:"status,omitempty"`

	// DecodeErrors are the stored values that this copy lacks. They are no part of the API.
	DecodeErrors DecodeErrors `json:"-"`
}

// CinderBackupBackendList is a list of CinderBackupBackends.
//
// +kubebuilder:object:root=true
type CinderBackupBackendList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`

	// items are the CinderBackupBackends.
	Items []CinderBackupBackend `json:"items"`
}

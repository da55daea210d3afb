// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// OpenStackName is the name or the ID of an object in Cinder or Keystone. It has at most
// 255 characters.
//
// +kubebuilder:validation:MaxLength=255
// +kubebuilder:validation:XValidation:rule=`self.matches(r'^[^\pZ\pC](\PC*[^\pZ\pC])?$')`,message="must not be empty, have white space at its ends, or contain an invisible character"
type OpenStackName string

// Encryption and Access are atomic, because server-side apply would turn {} into a null when it removes their last key.

// VolumeTypeSpec is the whole desired state of a volume type. The operator removes extra
// specs, limits and projects that it does not name. It never makes a private type public,
// and never removes an encryption.
//
// +kubebuilder:validation:XValidation:rule="!has(self.backend) || !has(self.extraSpecs) || !('volume_backend_name' in self.extraSpecs)",message="conflicts with volume_backend_name in extraSpecs; remove one of them",fieldPath=".backend"
// +kubebuilder:validation:XValidation:rule="noEmptyKey()",message="has access or encryption without a value; write {} for a private or an encrypted type, or remove the key"
type VolumeTypeSpec struct {
	// name is the name of the type in Cinder. The operator adopts an existing type with
	// this name.
	// +required
	Name OpenStackName `json:"name"`

	// description is the text that users see. At most 255 characters.
	// +optional
	// +kubebuilder:validation:MaxLength=255
	Description string `json:"description,omitempty"`

	// backend is the name of the CinderBackend that gets the volumes. By default the
	// scheduler chooses among all backends that match the extra specs.
	// +optional
	Backend string `json:"backend,omitempty"`

	// extraSpecs are the properties of the type, such as multiattach: "<is> True". Cinder
	// refuses a change while the type has volumes. At most 64.
	// +optional
	// +kubebuilder:validation:MaxProperties=64
	ExtraSpecs map[string]string `json:"extraSpecs,omitempty"`

	// qos limits each volume. A server gets new limits at its next attachment.
	// +optional
	QoS *QoSSpec `json:"qos,omitempty"`

	// encryption encrypts the volumes, and needs a key manager. Cinder refuses a change
	// while the type has volumes.
	// +optional
	// +nullable
	// +structType=atomic
	Encryption *EncryptionSpec `json:"encryption,omitempty"` //nolint:kubeapilinter // a rule refuses the null

	// access makes the type private. By default all projects may use it. The operator
	// refuses to take the access from a project that has volumes of the type.
	// +optional
	// +nullable
	// +structType=atomic
	Access *VolumeTypeAccessSpec `json:"access,omitempty"` //nolint:kubeapilinter // a rule refuses the null
}

// QoSSpec has the limits of a volume type.
type QoSSpec struct {
	// consumer enforces the limits: front-end is the hypervisor, and back-end is the
	// storage. Defaults to front-end.
	// +optional
	// +kubebuilder:validation:Enum=front-end;back-end;both
	Consumer string `json:"consumer,omitempty"`

	// limits are the properties of the QoS spec, such as total_iops_sec: "500". At most 64.
	// +required
	// +kubebuilder:validation:MaxProperties=64
	// +kubebuilder:validation:XValidation:rule="!('name' in self) && !('consumer' in self)",message="name and consumer are no limits; remove them"
	Limits map[string]string `json:"limits"`
}

// EncryptionSpec is the encryption of a volume type.
type EncryptionSpec struct {
	// provider is the format. Defaults to luks.
	// +optional
	Provider string `json:"provider,omitempty"`

	// cipher is the algorithm. Defaults to aes-xts-plain64.
	// +optional
	Cipher string `json:"cipher,omitempty"`

	// keySize is the length of the key in bits. Defaults to 256.
	// +optional
	// +kubebuilder:validation:Minimum=1
	KeySize int32 `json:"keySize,omitempty"`

	// controlLocation says what encrypts the data: front-end is the hypervisor, and
	// back-end is the storage. Defaults to front-end.
	// +optional
	// +kubebuilder:validation:Enum=front-end;back-end
	ControlLocation string `json:"controlLocation,omitempty"`
}

// VolumeTypeAccessSpec says who may use a private volume type.
type VolumeTypeAccessSpec struct {
	// projects may use the type. Without projects, only administrators may. At most 64.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	Projects []ProjectRefSpec `json:"projects,omitempty"`
}

// ProjectRefSpec names a project.
//
// +kubebuilder:validation:XValidation:rule="has(self.id) ? !has(self.name) && !has(self.domainName) : has(self.name)",message="set either id, or name with an optional domainName"
type ProjectRefSpec struct {
	// id is the ID of the project.
	// +optional
	ID OpenStackName `json:"id,omitempty"`

	// name is the name of the project in Keystone.
	// +optional
	Name OpenStackName `json:"name,omitempty"`

	// domainName is the name of the project's domain. Defaults to Default.
	// +optional
	DomainName OpenStackName `json:"domainName,omitempty"`
}

// VolumeTypeState says whether a volume type matches its spec.
type VolumeTypeState string

// The states of a volume type.
const (
	// VolumeTypeReady means that the type matches its spec.
	VolumeTypeReady VolumeTypeState = "Ready"
	// VolumeTypePending means that no Job has applied the current spec yet.
	VolumeTypePending VolumeTypeState = "Pending"
	// VolumeTypeRefused means that the spec cannot be applied, for example because the type has volumes.
	VolumeTypeRefused VolumeTypeState = "Refused"
	// VolumeTypeNoBackend means that no backend can serve the type.
	VolumeTypeNoBackend VolumeTypeState = "NoBackend"
)

// VolumeTypeStatus is the state of one entry of spec.volumeTypes.
type VolumeTypeStatus struct {
	// name is the name of the type.
	// +optional
	Name string `json:"name,omitempty"`

	// state is Ready, Pending, Refused or NoBackend.
	// +optional
	State VolumeTypeState `json:"state,omitempty"`

	// message says what is wrong, and what to do.
	// +optional
	Message string `json:"message,omitempty"`
}

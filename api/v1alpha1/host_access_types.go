// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// HostAccessSpec makes the pod of a volume service root on its node. The pod is
// privileged, sees the processes and devices of the node, and runs the node's own
// storage tools.
type HostAccessSpec struct {
	// protocols are the protocols over which the pod attaches volumes to its node:
	// iSCSI, FibreChannel and NVMeoF. The node needs their kernel modules and tools. At
	// most 3.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=3
	Protocols []HostProtocol `json:"protocols,omitempty"`

	// backups gives the backup service the same access, so that it can back up and
	// restore the volumes of this backend. Defaults to false.
	// +optional
	Backups bool `json:"backups,omitempty"`

	// hostNetwork runs the pod in the network of its node. NetworkPolicies do not apply
	// to such a pod. Defaults to false.
	// +optional
	HostNetwork bool `json:"hostNetwork,omitempty"`

	// hostPaths are more files and directories of the node, which the pod gets at the
	// same paths. They must exist. At most 16.
	// +optional
	// +listType=map
	// +listMapKey=path
	// +kubebuilder:validation:MaxItems=16
	HostPaths []HostPath `json:"hostPaths,omitempty"`

	// hostCommands are more commands that run on the node instead of in the image, such
	// as lvcreate. At most 32.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=32
	HostCommands []HostCommand `json:"hostCommands,omitempty"`
}

// HostProtocol is a protocol for block devices.
//
// +kubebuilder:validation:Enum=iSCSI;FibreChannel;NVMeoF
type HostProtocol string

// The protocols for block devices.
const (
	HostProtocolISCSI        HostProtocol = "iSCSI"
	HostProtocolFibreChannel HostProtocol = "FibreChannel"
	HostProtocolNVMeoF       HostProtocol = "NVMeoF"
)

// HostCommand is the name of a command without its directory. At most 64 characters.
//
// +kubebuilder:validation:MaxLength=64
// +kubebuilder:validation:XValidation:rule=`self.matches(r'^[A-Za-z0-9][A-Za-z0-9._-]*$')`,message="must be the name of a command without directory and arguments, such as lvcreate"
// +kubebuilder:validation:XValidation:rule=`!self.matches(r'^(sh|env|sudo|nsenter|python[0-9.]*|privsep-helper|cinder-.*)$')`,message="Cinder needs this command from its image; remove it"
type HostCommand string

// HostPath is a file or a directory of the node.
type HostPath struct {
	// path is the absolute path, at most 256 characters. It cannot be a path that the pod
	// itself needs, such as /etc/cinder.
	// +required
	// +kubebuilder:validation:MaxLength=256
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^(/[.]?[A-Za-z0-9_-][A-Za-z0-9._-]*)+$')`,message="must be an absolute path without white space, without .. and without a slash at the end, such as /etc/storpool.conf"
	// +kubebuilder:validation:XValidation:rule=`!self.matches(r'^/((etc|usr|lib|bin|sbin|var|var/lib|tmp)$|(proc|etc/cinder[^/]*|etc/rabbitmq-ca|var/lib/cinder|var/lib/openstack)(/|$))')`,message="the pod needs this path for itself; name only the files and directories of the driver"
	Path string `json:"path"`

	// readOnly mounts the path read-only. Defaults to false.
	// +optional
	ReadOnly bool `json:"readOnly,omitempty"`
}

// HostAccess returns spec.driver.hostAccess, or nil.
func (s *CinderBackendSpec) HostAccess() *HostAccessSpec {
	if s.Driver == nil {
		return nil
	}
	return s.Driver.HostAccess
}

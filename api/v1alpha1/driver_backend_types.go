// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// DriverBackendSpec is any volume driver of Cinder. By default its pod has no
// privileges. That is enough to call the management API of an array, and to use NFS
// and Ceph.
type DriverBackendSpec struct {
	// class is the Python class of the driver, such as
	// cinder.volume.drivers.netapp.common.NetAppDriver. At most 256 characters.
	// +required
	// +kubebuilder:validation:MaxLength=256
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^[A-Za-z_]\w*(\.[A-Za-z_]\w*)+$')`,message="must be a Python class with its module, such as cinder.volume.drivers.nfs.NfsDriver"
	Class string `json:"class"`

	// secretOptions are options of the backend's section whose values are in Secrets.
	// A name may repeat, for options such as replication_device. A new value restarts
	// only this volume service. At most 32.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	SecretOptions []DriverSecretOption `json:"secretOptions,omitempty"`

	// files are files from Secrets, such as the CA of the array. At most 16.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=16
	Files []DriverFile `json:"files,omitempty"`

	// extraSections are more sections of the configuration, such as a replication
	// target or a fabric. Only this volume service reads them. At most 8.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=8
	ExtraSections []DriverSection `json:"extraSections,omitempty"`

	// exports are the NFS exports that hold the volumes. The nodes mount them for this
	// service and for the backup service. The operator lists them in the file of the
	// option nfs_shares_config. At most 16.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	Exports []DriverExport `json:"exports,omitempty"`

	// egress are the TCP connections that the driver needs. If the Cinder has
	// spec.networkPolicy, a NetworkPolicy allows them for this volume service. Exports
	// need no entry. At most 16.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	Egress []DriverEgress `json:"egress,omitempty"`

	// probe is an address of the array. The driver starts when the address accepts TCP
	// connections, and the pod is ready only while it does. Without a probe, the pod
	// stays ready if the array fails after the start of the driver.
	// +optional
	Probe *DriverProbe `json:"probe,omitempty"`

	// hostAccess makes the pod root on its node. Cinder needs that to copy data over
	// iSCSI, Fibre Channel or NVMe, and for LVM. It works only in the namespaces that
	// hostAccessNamespaces of the cluster's registration lists. Defaults to no access.
	// +optional
	HostAccess *HostAccessSpec `json:"hostAccess,omitempty"`
}

// DriverSecretOption is an option whose value is in a Secret.
type DriverSecretOption struct {
	// name is the name of the option, at most 256 characters.
	// +required
	// +kubebuilder:validation:MaxLength=256
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^[A-Za-z0-9_]+$')`,message="must consist of letters, digits and underscores"
	Name string `json:"name"`

	// secretRef names the Secret with the value, which must be one line. The key
	// defaults to the name of the option.
	// +required
	SecretRef KeyRefSpec `json:"secretRef"`
}

// DriverFile is a read-only file in the pod, with the content of a key of a Secret.
type DriverFile struct {
	// name is the name of the file, at most 128 characters.
	// +required
	// +kubebuilder:validation:MaxLength=128
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^[A-Za-z0-9][A-Za-z0-9._-]*$')`,message="must be a file name of letters, digits, dots, underscores and hyphens, such as ca.crt"
	Name string `json:"name"`

	// secretRef names the Secret with the content. The key defaults to the name of the
	// file.
	// +required
	SecretRef KeyRefSpec `json:"secretRef"`

	// option is an option of the backend's section that gets the path of the file,
	// such as driver_ssl_cert_path. At most 256 characters.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^[A-Za-z0-9_]+$')`,message="must consist of letters, digits and underscores"
	Option string `json:"option,omitempty"`

	// directory can be /etc/ceph, where Ceph looks for a keyring. Defaults to
	// /etc/cinder/driver-<name of the backend>.
	// +optional
	// +kubebuilder:validation:Enum=/etc/ceph
	Directory string `json:"directory,omitempty"`

	// shared gives the file also to the pods that copy the data of this backend: the
	// backup service, and backends that name this one in migrateTo. New content then
	// restarts them too.
	// +optional
	Shared bool `json:"shared,omitempty"`
}

// DriverSection is a section of the configuration of one volume service.
type DriverSection struct {
	// name is the name of the section, at most 64 characters. Of Cinder's own
	// sections, only fc-zone-manager is allowed, and DEFAULT with the options
	// zoning_mode, ssh_hosts_key_file and strict_ssh_host_key_policy.
	// +required
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^[A-Za-z0-9._-]+$')`,message="must consist of letters, digits, dots, underscores and hyphens, without white space"
	Name string `json:"name"`

	// options are options by name, in the syntax of oslo.config. Credentials are
	// rejected. At most 128.
	// +optional
	// +kubebuilder:validation:MaxProperties=128
	Options map[string]string `json:"options,omitempty"`

	// secretOptions are options whose values are in Secrets. At most 8.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	SecretOptions []DriverSecretOption `json:"secretOptions,omitempty"`
}

// DriverExport is an NFS export in a list.
type DriverExport struct {
	// The fields are those of NFSExportSpec. In a list, the API server needs their maximum lengths to
	// accept the cost of their rules.

	// server is the NFS server's name or IP address, without brackets.
	// +required
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^([A-Za-z0-9.-]+|[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]*)$')`,message="must be a host name or an IP address, without brackets, port, path and white space"
	Server string `json:"server"`

	// path is the exported path: absolute, in printable ASCII without spaces, and at
	// most 1024 characters.
	// +required
	// +kubebuilder:validation:MaxLength=1024
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^/[!-~]*$')`,message="must be an absolute path in printable ASCII without white space, such as /exports/cinder"
	Path string `json:"path"`

	// mountOptions are the mount options of the export, as in nfs(5). Options that
	// reach another host or directory are rejected. Defaults to
	// nfsvers=4.1,soft,timeo=30,retrans=2.
	// +optional
	MountOptions string `json:"mountOptions,omitempty"`
}

// DriverEgress allows TCP connections to a network.
type DriverEgress struct {
	// cidr is a network with the host bits zero, such as 192.0.2.10/32.
	// +required
	CIDR CIDR `json:"cidr"`

	// ports are TCP ports. Defaults to all of them. At most 16.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:Minimum=1
	// +kubebuilder:validation:items:Maximum=65535
	Ports []int32 `json:"ports,omitempty"`

	// shared allows the connections also for the pods that copy the data of this
	// backend: the backup service, and backends that name this one in migrateTo.
	// +optional
	Shared bool `json:"shared,omitempty"`
}

// DriverProbe is a TCP address.
type DriverProbe struct {
	// host is a host name or an IP address.
	// +required
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^([A-Za-z0-9.-]+|[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]*)$')`,message="must be a host name or an IP address, without brackets, port, path and white space"
	Host string `json:"host"`

	// port is the TCP port.
	// +required
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=65535
	Port int32 `json:"port"`
}

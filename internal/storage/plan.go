// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package storage

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// Directories inside the pods.
const (
	// BackendsDir has the configuration of a volume backend.
	BackendsDir = "/etc/cinder/backends.conf.d"
	// StateDir is Cinder's state_path.
	StateDir = "/var/lib/cinder"
)

// Driver describes one volume backend or backup target.
type Driver interface {
	// Secrets returns the credentials that Plan needs.
	Secrets() []SecretRef
	// Validate returns an error if the plan must not be rendered. The spec may have bypassed
	// admission. The error never contains a credential.
	Validate(values Values) error
	// Plan must also work for an empty or invalid spec, and without values.
	Plan(values Values) Plan
}

// Plan is what a storage needs. It contains credentials, so it must stay in memory.
type Plan struct {
	// Class is the Python class of Cinder's driver.
	Class   string
	Options []Option
	// SecretOptions are rendered into the file KeySecretOptions, in this order. A name may repeat.
	SecretOptions []SectionOption
	// Pod is what the storage's own service needs. Its files are stored in the service's Secret.
	Pod Needs
	// DataPath is the part of Pod that another pod needs to read and write the volumes.
	DataPath Needs
	// FastPath is what a service of the same Class needs in addition to move a volume here.
	FastPath Needs
	Egress   Egress
	Probe    Probe
	Place    Place
	// ConflictHint tells the user what to do if another backend has a different file at the same path.
	ConflictHint string
	// Ignored has a message for each part of the spec that the plan leaves out.
	Ignored []string
}

// NeedsFor returns what the service of p needs to move a volume to destination. Cinder copies the data
// in the service of the source.
func (p Plan) NeedsFor(destination Plan) Needs {
	needs := destination.DataPath
	if fast := destination.FastPath; p.Class == destination.Class {
		needs.Files, needs.Exports, needs.Env = slices.Concat(fast.Files, needs.Files), slices.Concat(fast.Exports, needs.Exports), slices.Concat(fast.Env, needs.Env)
	}
	return needs
}

// Option is an option of Cinder's driver, with a literal value.
type Option struct {
	Name, Value string
	Secret      bool
}

// SectionOption is an option with a literal value in any section.
type SectionOption struct{ Section, Name, Value string }

// Needs are the mounts, the environment variables and the connections of a pod.
type Needs struct {
	Files   []File
	Exports []Export
	Env     []corev1.EnvVar
	// Connections are allowed for this pod alone. Plan.Egress is allowed for all pods of a Cinder.
	Connections []v1alpha1.DriverEgress
	// Host is the access to the node, or nil.
	Host *v1alpha1.HostAccessSpec
}

// File is a file in the pod. Its directory must have no other content, unless it is BackendsDir.
type File struct {
	// Key is the key of the file in the service's Secret.
	Key, Path, Content string
	Secret             bool
	// Identity is equal for two files that can replace each other in a pod. Defaults to Content.
	Identity string
}

// Export is an NFS export that the node mounts into the pod.
type Export struct {
	v1alpha1.NFSExportSpec

	// Volume is the name of the pod's volume.
	Volume, MountPath string
}

// Egress are the TCP connections to the storage. Plans with the same Protocol share one rule of the
// NetworkPolicy.
type Egress struct {
	// BackupOnly opens the ports for the backup pod alone. Arrays often have the ports of an object storage.
	BackupOnly bool
	Protocol   string
	// Ports are the default ports of the protocol, and CustomPorts those that the spec adds.
	Ports       []PortRange
	CustomPorts []int32
	// Networks are CIDRs. An empty list allows all addresses.
	Networks []string
}

// PortRange is a range of ports. Last is zero for a single port.
type PortRange struct{ First, Last int32 }

// Place says which options and files tell where the data is. It must depend on the Class alone: the operator also reads
// them from the Secret of a running service. If they change, the data check runs.
type Place struct {
	// Kind and the values of NameOptions name the storage, such as "Ceph pool volumes".
	Kind        string
	NameOptions []string
	// AddressOption has one address. AddressFile is the key of a file with one in each line.
	AddressOption, AddressFile string
	// CephFile is the key of the file with the monitors.
	CephFile string
}

// Probe says how cinder_health tests the storage. It must depend on the Class alone: the script
// reads the values from the configuration of its pod, which may be older than the spec.
type Probe struct {
	Test ProbeTest `json:"test"`
	// Options name the options whose values are the arguments of the test.
	Options []string `json:"options,omitempty"`
}

// ProbeTest is a test that cinder_health implements. With any other value, the pod is not ready.
type ProbeTest string

// The tests, and their arguments.
const (
	ProbeNone       ProbeTest = "none"        // the pod is ready when Cinder's driver has started
	ProbeExport     ProbeTest = "export"      // server:path, base of the mount points
	ProbeSharesFile ProbeTest = "shares-file" // file with server:path, base of the mount points
	ProbeCephPool   ProbeTest = "ceph-pool"   // ceph.conf, user, pool
	ProbeS3         ProbeTest = "s3"          // bucket; the test reads the credentials itself
	ProbeSwift      ProbeTest = "swift"       // container; the same
)

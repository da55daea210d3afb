// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"net"
	"regexp"
	"slices"
	"strings"
)

// NFSExportSpec names an NFS export and how it is mounted.
type NFSExportSpec struct {
	// server is the NFS server's name or IP address, without brackets.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:Pattern=`^([A-Za-z0-9.-]+|[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]*)$`
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^([A-Za-z0-9.-]+|[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]*)$')`,message="must be a host name or an IP address, without brackets, port, path and white space"
	Server string `json:"server"`

	// path is the exported path: absolute, in printable ASCII without spaces. If
	// you change it to another export, Cinder cannot find the data that is on
	// the first one.
	// +required
	// +kubebuilder:validation:Pattern=`^/[!-~]*$`
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^/[!-~]*$')`,message="must be an absolute path in printable ASCII without white space, such as /exports/cinder"
	Path string `json:"path"`

	// mountOptions are the mount options of the export, as in nfs(5). Options that
	// reach another host or directory are rejected. Defaults to
	// nfsvers=4.1,soft,timeo=30,retrans=2.
	// +optional
	// +kubebuilder:default="nfsvers=4.1,soft,timeo=30,retrans=2"
	// +kubebuilder:validation:Pattern=`^[^\n\r]*$`
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^[^\n\r]*$')`,message="must be one line of options with commas between them, such as nfsvers=4.1,soft"
	MountOptions string `json:"mountOptions,omitempty"`
}

// CephHost has no marker Pattern, because the API server would print the long expression to the user.

// CephHost is a monitor's address: a host name or an IP address with an
// optional :port, or an address as "ceph mon dump" prints it.
//
// +kubebuilder:validation:MinLength=1
// +kubebuilder:validation:MaxLength=253
// +kubebuilder:validation:XValidation:rule=`self.matches(r'^(([A-Za-z0-9.-]+|\[[0-9A-Fa-f:.]+\])(:[0-9]{1,5})?|[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]*|(v[12]:)?([0-9.]+|\[[0-9A-Fa-f:.]+\]):[0-9]{1,5}(/[0-9]+)?|\[v[12]:([0-9.]+|\[[0-9A-Fa-f:.]+\]):[0-9]{1,5}(/[0-9]+)?(,v[12]:([0-9.]+|\[[0-9A-Fa-f:.]+\]):[0-9]{1,5}(/[0-9]+)?)?\])$')`,message="must be one monitor, so give each monitor its own list entry: a host name or an IP address with an optional port, such as [2001:db8::1]:3300, or an address as Ceph prints it, such as [v2:192.0.2.1:3300/0,v1:192.0.2.1:6789/0]; brackets need quotes"
type CephHost string

// printedAddress matches an address with the protocol or the nonce that Ceph prints around it.
var printedAddress = regexp.MustCompile(`^(?:v[12]:)?(.*:[0-9]+)(?:/[0-9]+)?$`)

// Addresses returns the addresses of the monitor, each as a host with an optional :port.
func (h CephHost) Addresses() []string {
	list := string(h)
	if strings.HasPrefix(list, "[v") {
		list = strings.TrimSuffix(list[1:], "]")
	}
	addresses := strings.Split(list, ",")
	for i, address := range addresses {
		if parts := printedAddress.FindStringSubmatch(address); parts != nil {
			addresses[i] = parts[1]
		}
	}
	return addresses
}

// SplitCephAddress splits a result of CephHost.Addresses. The host has no brackets, and the port may be empty.
func SplitCephAddress(address string) (host, port string) {
	if host, port, err := net.SplitHostPort(address); err == nil {
		return host, port
	}
	return strings.Trim(address, "[]"), ""
}

// MixesMonitorForms reports whether the pool has a monitor with a host name, and one in the form that
// Ceph prints. Ceph cannot read such a list.
func (r RBDPoolSpec) MixesMonitorForms() bool {
	printed := func(h CephHost) bool { return h.Addresses()[0] != string(h) }
	named := func(h CephHost) bool {
		host, _ := SplitCephAddress(h.Addresses()[0])
		return !strings.Contains(host, ":") && strings.Trim(host, "0123456789.") != ""
	}
	return slices.ContainsFunc(r.Monitors, printed) && slices.ContainsFunc(r.Monitors, named)
}

// CIDR is an IPv4 or IPv6 network in its canonical form, such as 10.244.0.0/16 or
// 2001:db8::/64.
//
// +kubebuilder:validation:MaxLength=253
// +kubebuilder:validation:Pattern=`^(([0-9]{1,3}\.){3}[0-9]{1,3}/[0-9]{1,2}|[0-9A-Fa-f]*:[0-9A-Fa-f:]+/[0-9]{1,3})$`
// +kubebuilder:validation:XValidation:rule=`self.matches(r'^(([0-9]{1,3}\.){3}[0-9]{1,3}/[0-9]{1,2}|[0-9A-Fa-f]*:[0-9A-Fa-f:]+/[0-9]{1,3})$')`,message="must be one network with its prefix length, such as 192.0.2.0/24 or 2001:db8::/64"
type CIDR string

// RBDPoolSpec names a Ceph pool, the user that reads and writes it, and where
// the cluster is. The operator creates neither the pool nor the user.
type RBDPoolSpec struct {
	// pool is the name of the pool, at most 64 characters.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:Pattern=`^[A-Za-z0-9._-]+$`
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^[A-Za-z0-9._-]+$')`,message="must consist of letters, digits, dots, underscores and hyphens, without white space"
	Pool string `json:"pool"`

	// user is the cephx user without its "client." prefix, such as cinder, at most
	// 64 characters.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:Pattern=`^[A-Za-z0-9._-]+$`
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^[A-Za-z0-9._-]+$')`,message="must consist of letters, digits, dots, underscores and hyphens, without white space"
	// +kubebuilder:validation:XValidation:rule="!self.startsWith('client.')",message="user must not carry the client. prefix"
	User string `json:"user"`

	// monitors are the addresses of the cluster's monitors, each a host name or an
	// IP address with an optional :port, such as "[2001:db8::1]:3300". A bare address is tried on port 3300
	// and then on port 6789. If none has a host name, you can also write them as Ceph
	// prints them, such as "[v2:192.0.2.1:3300/0,v1:192.0.2.1:6789/0]". At most 16.
	// +required
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=16
	Monitors []CephHost `json:"monitors"`

	// networks are the CIDRs of the monitors and the OSDs, with the host bits
	// zero. The NetworkPolicy allows egress to them. They are required even
	// without a NetworkPolicy, so that you can add one later. At most 16.
	// +required
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=16
	Networks []CIDR `json:"networks"`

	// clusterName is the Ceph cluster's name, at most 63 characters. The files
	// under /etc/ceph are named after it. Defaults to ceph.
	// +optional
	// +kubebuilder:default=ceph
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[A-Za-z0-9_-]+$`
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^[A-Za-z0-9_-]+$')`,message="must consist of letters, digits, underscores and hyphens, such as ceph"
	ClusterName string `json:"clusterName,omitempty"`

	// keySecretRef names the Secret that holds the user's key under userKey, as
	// "ceph auth get-key" prints it. The Secret must be in this namespace, on the
	// cluster where the pods run.
	// +required
	KeySecretRef SecretNameRefSpec `json:"keySecretRef"`

	// clientOptions are at most 32 options for the ceph.conf of the service, such as
	// rbd_default_data_pool for a pool with erasure coding. A name begins with rbd,
	// rados, objecter, client, ms, crush or debug. Hypervisors do not get them.
	// +optional
	// +kubebuilder:validation:MaxProperties=32
	// +kubebuilder:validation:XValidation:rule=`self.all(k, k.matches(r'^(rbd|rados|objecter|client|ms|crush|debug)([ _][a-z0-9]+)+$'))`,message="names must be options of a Ceph client that begin with rbd, rados, objecter, client, ms, crush or debug, such as rbd_default_data_pool"
	ClientOptions map[string]CephOptionValue `json:"clientOptions,omitempty"`
}

// CephOptionValue is the value of an option in ceph.conf, at most 255 characters.
//
// +kubebuilder:validation:MaxLength=255
// +kubebuilder:validation:XValidation:rule=`self.matches(r'^[-A-Za-z0-9._:/,+= ]+$')`,message="must consist of letters, digits, spaces and the characters -._:/,+="
type CephOptionValue string

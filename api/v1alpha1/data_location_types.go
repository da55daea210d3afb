// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"slices"
	"strings"
)

// DataLocation is where a volume service or a backup service has kept its data last.
type DataLocation struct {
	// backend is the CinderBackend. It is empty for the backups.
	// +optional
	Backend string `json:"backend,omitempty"`

	// availabilityZone is the zone of a backup target that has one.
	// +optional
	AvailabilityZone string `json:"availabilityZone,omitempty"`

	// storage is the kind of storage, with the name of a pool or a project.
	// +optional
	Storage string `json:"storage,omitempty"`

	// addresses are the exports, or the endpoint.
	// +optional
	// +listType=atomic
	Addresses []string `json:"addresses,omitempty"`

	// monitors are those of the Ceph cluster.
	// +optional
	// +listType=atomic
	Monitors []string `json:"monitors,omitempty"`
}

// Leaves reports whether data of a former location may be missing at this one. It is false if the former one is unknown. One common
// monitor means the same Ceph cluster.
func (l DataLocation) Leaves(former DataLocation) bool {
	if former.Storage == "" {
		return false
	}
	losesAddress := slices.ContainsFunc(former.Addresses, func(address string) bool { return !slices.Contains(l.Addresses, address) })
	sharesMonitor := slices.ContainsFunc(former.Monitors, func(monitor string) bool { return slices.Contains(l.Monitors, monitor) })
	otherCluster := len(former.Monitors) > 0 && !sharesMonitor
	return l.Storage != former.Storage || losesAddress || otherCluster
}

// String returns the location for a message.
func (l DataLocation) String() string {
	if at := slices.Concat(l.Addresses, l.Monitors); len(at) > 0 {
		return l.Storage + " at " + strings.Join(at, ", ")
	}
	return l.Storage
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package render

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

const (
	// LabelReplicaHost has a digest of the host name of a replica. The first replica lacks it.
	LabelReplicaHost = "cinder.openstack.c5c3.io/replica-host"
	// AnnotationLockServer has a digest of the address of the lock server that a pod uses.
	AnnotationLockServer = "cinder.c5c3.io/lock-server"
	// AnnotationReplicaConf has the options that make a pod a replica. The pod mounts it as a file.
	AnnotationReplicaConf = "cinder.c5c3.io/replica-conf"
)

// Replica is one pod of a volume service or of a backup service. Each has its own Deployment, and its own
// host name in Cinder. The first one has the names of a service with one pod.
type Replica struct {
	Cinder string
	// Backend is empty for a backup service. Zone is the zone of a backup service that has one.
	Backend, Zone string
	// Index is 0 for the first replica.
	Index int
}

// Replicas returns the first replicas of a volume service, and at least one.
func Replicas(cinder, backend string, count int) []Replica {
	return Replica{Cinder: cinder, Backend: backend}.First(count)
}

// First returns the first replicas of the service of r, and at least one.
func (r Replica) First(count int) []Replica {
	replicas := make([]Replica, min(max(count, 1), v1alpha1.MaxReplicas))
	for r.Index = range replicas {
		replicas[r.Index] = r
	}
	return replicas
}

// All returns every replica that the service of r can have.
func (r Replica) All() []Replica { return r.First(v1alpha1.MaxReplicas) }

// AllReplicas returns every replica that a volume service can have.
func AllReplicas(cinder, backend string) []Replica {
	return Replicas(cinder, backend, v1alpha1.MaxReplicas)
}

// IsReplicaOf reports whether a Deployment belongs to a service.
func IsReplicaOf(deployment, cinder, backend string) bool {
	return slices.ContainsFunc(AllReplicas(cinder, backend), func(r Replica) bool { return r.Name() == deployment })
}

// Name returns the name of the Deployment.
func (r Replica) Name() string { return FitName(MaxName, r.Cinder, r.suffix()) }

// Component returns the value of LabelComponent, such as volume2-ceph, backup2 or backup-az1.
func (r Replica) Component() string { return FitName(MaxName, r.suffix()) }

// suffix has the number before the backend, whose own name can end with a number.
func (r Replica) suffix() string {
	number := ""
	if r.Index > 0 {
		number = strconv.Itoa(r.Index + 1)
	}
	switch {
	case r.Zone != "":
		return ComponentBackup + number + "-" + ZoneLabel(r.Zone)
	case r.Backend == "":
		return ComponentBackup + number
	}
	return "volume" + number + "-" + r.Backend
}

// Host returns the host name in Cinder, such as cinder_replica2@ceph. first is that of the first replica.
func (r Replica) Host(first string) string {
	if r.Index == 0 {
		return first
	}
	host, _, _ := strings.Cut(first, "@")
	return host + "_replica" + strconv.Itoa(r.Index+1) + first[len(host):]
}

// The programs backend_usage.py and remove_replicas.py, and that of `kubectl cinder test`, know this form too.
var replicaMark = regexp.MustCompile(`^([^@]+)_replica[2-9](@.*)?$`)

// FirstHost is the reverse of Replica.Host. It leaves any other host name as it is.
func FirstHost(host string) string { return replicaMark.ReplaceAllString(host, "$1$2") }

// HostLabel returns the value of LabelReplicaHost.
func HostLabel(host string) string { return Digest(host)[:16] }

// ReplicaSelector selects the pods of the service of a replica. It does not depend on their
// number, so it also selects a replica that still finishes its work.
func ReplicaSelector(of Replica) *metav1.LabelSelector {
	var components []string
	for _, r := range of.All() {
		components = append(components, r.Component())
	}
	return &metav1.LabelSelector{
		MatchLabels:      InstanceLabels(of.Cinder),
		MatchExpressions: []metav1.LabelSelectorRequirement{{Key: LabelComponent, Operator: metav1.LabelSelectorOpIn, Values: components}},
	}
}

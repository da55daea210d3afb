// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package target

import (
	"errors"
	"fmt"
	"time"
)

// UnavailableCause is the reason why a target cluster cannot be used.
type UnavailableCause string

const (
	// CauseNotKnownYet means that the operator does not know yet whether the cluster can be used. The
	// caller must write no status, and wait for an event of ClusterSource. There are four cases:
	//
	//   - The operator has just started, and has not read the registrations or the hub yet.
	//   - The first attempt to connect to the cluster still runs.
	//   - The cluster has sent nothing for a while, and another call already waits for it.
	//   - The operator has closed the connection, for example because it stops.
	CauseNotKnownYet UnavailableCause = "NotKnownYet"
	// CauseNotRegistered means that no registration has the name of the cluster.
	CauseNotRegistered UnavailableCause = "NotRegistered"
	// CauseRefused means that the operator refuses the registration.
	CauseRefused UnavailableCause = "Refused"
	// CauseConnecting means that the operator is still connecting to the cluster.
	CauseConnecting UnavailableCause = "Connecting"
	// CauseUnreachable means that the connection was lost or could not be made.
	CauseUnreachable UnavailableCause = "Unreachable"
	// CauseUnauthorized means that the API server answers 401.
	CauseUnauthorized UnavailableCause = "Unauthorized"
	// CauseNamespaceNotAllowed means that the registration's field allowedNamespaces does not admit
	// the namespace of the custom resource, or that its target namespace is not allowed.
	CauseNamespaceNotAllowed UnavailableCause = "NamespaceNotAllowed"
	// CauseNamespaceNotServed means that the registration's field namespaces does not list the
	// namespace of the children.
	CauseNamespaceNotServed UnavailableCause = "NamespaceNotServed"
	// CauseNamespaceReserved means that the namespace holds credentials of the operator.
	CauseNamespaceReserved UnavailableCause = "NamespaceReserved"
	// CauseHubWorkloadsOff means that the operator runs no workloads on the hub.
	CauseHubWorkloadsOff UnavailableCause = "HubWorkloadsOff"
	// CauseNamespaceAbsent means that the namespace does not exist on the target cluster.
	CauseNamespaceAbsent UnavailableCause = "NamespaceAbsent"
	// CauseNamespaceFull means that the children of the namespace take too much of the memory that
	// the operator has for the cluster.
	CauseNamespaceFull UnavailableCause = "NamespaceFull"
)

// UnavailableError says why a target cluster cannot be used. Conditions show its text as their
// message. The text starts with the words that docs/concepts/target-clusters.md lists, and ends
// with the next step for the user.
type UnavailableError struct {
	Cluster string
	Cause   UnavailableCause
	Message string
	// Err is the underlying error, or nil.
	Err error
}

func (e *UnavailableError) Error() string { return e.Message }

func (e *UnavailableError) Unwrap() error { return e.Err }

// AsUnavailable returns the first UnavailableError in the chain of err. Calls of a Target return
// such an error when the connection fails.
func AsUnavailable(err error) (*UnavailableError, bool) { return errors.AsType[*UnavailableError](err) }

func unavailable(cluster string, cause UnavailableCause, err error, format string, args ...any) error {
	return &UnavailableError{Cluster: cluster, Cause: cause, Err: err, Message: fmt.Sprintf(format, args...)}
}

// NotRegistered says that no registration has the name of the cluster.
func NotRegistered(cluster, clustersNamespace string) error {
	remedy := fmt.Sprintf("create the Secret %s/%s with a kubeconfig and the label sigs.k8s.io/multicluster-runtime-kubeconfig: \"true\", or add the label if the Secret exists", clustersNamespace, cluster)
	remedy += `. For a Cluster of Cluster API in the Cinder's own namespace, create the Cinder with spec.targetClusterRef.namespaced: true`
	if clustersNamespace == "" {
		remedy = "target clusters are disabled; start the operator with --clusters-namespace"
	}
	return ClusterNotRegistered(cluster, clustersNamespace, remedy)
}

// ClusterNotRegistered is NotRegistered with another remedy.
func ClusterNotRegistered(cluster, namespace, remedy string) error {
	return unavailable(cluster, CauseNotRegistered, nil, "target cluster %q is not registered in namespace %q: %s", cluster, namespace, remedy)
}

// Refused says that the operator refuses the registration.
func Refused(cluster, refusal, registration string) error {
	return unavailable(cluster, CauseRefused, nil,
		"target cluster %q is refused: %s; correct the registration %s", cluster, refusal, registration)
}

// NoKubeconfig says that Cluster API provides no kubeconfig, as while it creates or deletes the cluster.
func NoKubeconfig(cluster, refusal, registration string) error {
	return unavailable(cluster, CauseRefused, nil,
		"target cluster %q is refused: %s; wait for Cluster API, or see the conditions of the %s", cluster, refusal, registration)
}

// Connecting says that the operator is still connecting to the cluster.
func Connecting(cluster string, cause UnavailableCause, detail string, err error) error {
	return unavailable(cluster, cause, err,
		"target cluster %q is connecting: %s; see the conditions of its TargetCluster", cluster, detail)
}

// UnreadRegistrations says that the operator has not read the registrations yet.
func UnreadRegistrations(cluster string, cause UnavailableCause) error {
	return unavailable(cluster, cause, nil,
		"target cluster %q is connecting: the registrations are being read; if this takes long, see the operator's log", cluster)
}

// UnreadNamespace says that the operator has not read the Clusters of one of --cluster-api-namespaces.
func UnreadNamespace(cluster, namespace string) error {
	return unavailable(cluster, CauseConnecting, nil,
		"target cluster %q is connecting: the operator has not read the Clusters of namespace %q; bind the ClusterRole cinder-operator-cluster-api there, "+
			"or remove a deleted namespace from --cluster-api-namespaces", cluster, namespace)
}

// MayBeTheHub says that a cluster without an identity must not run pods in a namespace that is reserved on the hub.
func MayBeTheHub(cluster, namespace string) error {
	return unavailable(cluster, CauseNamespaceReserved, nil,
		"namespace %q holds credentials on the hub, and target cluster %q may be the hub: let its account get the namespace kube-system, which identifies it", namespace, cluster)
}

// Unavailable describes an outage. fault says what failed, and remedy what to do. If remedy is
// empty, the error has the usual advice.
func Unavailable(cluster string, cause UnavailableCause, since time.Time, fault, remedy string, err error) error {
	switch {
	case remedy != "":
	case cause == CauseUnauthorized:
		remedy = "put a valid credential into its registration"
	default:
		remedy = "check its API server, and the network between the operator and the cluster; the operator tries again automatically"
	}
	return unavailable(cluster, cause, err,
		"target cluster %q is unreachable since %s: %s; %s", cluster, since.UTC().Format(time.RFC3339), fault, remedy)
}

// NamespaceNotAllowed says that the registration does not admit Cinders of a namespace.
func NamespaceNotAllowed(cluster, hubNamespace, registration string) error {
	return unavailable(cluster, CauseNamespaceNotAllowed, nil,
		"target cluster %q does not admit Cinders of namespace %q: add it to allowedNamespaces of the registration %s", cluster, hubNamespace, registration)
}

// ErrNoAllowedNamespaces is the underlying error of NoAllowedNamespaces.
var ErrNoAllowedNamespaces = errors.New("the registration has no list of allowed namespaces")

// NoAllowedNamespaces says that the registration admits no new Cinder. list says where the list belongs.
func NoAllowedNamespaces(cluster, hubNamespace, list string) error {
	return unavailable(cluster, CauseNamespaceNotAllowed, ErrNoAllowedNamespaces,
		"target cluster %q does not admit Cinders of namespace %q: its registration lists no namespaces; write all that may use the cluster into %s", cluster, hubNamespace, list)
}

// ClusterOfAnotherNamespace says that a Cinder names the namespaced Cluster of another namespace.
func ClusterOfAnotherNamespace(cluster, hubNamespace string) error {
	return unavailable(cluster, CauseNamespaceNotAllowed, nil,
		"target cluster %q does not admit Cinders of namespace %q: create the Cinder in the namespace of the Cluster", cluster, hubNamespace)
}

// NamespaceNotAllowedAsTarget says that a Cinder may not use its spec.targetNamespace.
func NamespaceNotAllowedAsTarget(cluster, namespace, remedy string) error {
	return unavailable(cluster, CauseNamespaceNotAllowed, nil, "target cluster %q does not allow spec.targetNamespace %q: %s", cluster, namespace, remedy)
}

// NamespaceHoldsClusters says that no pods may run in a namespace of the hub with namespaced Clusters.
func NamespaceHoldsClusters(namespace string) error {
	return unavailable("", CauseNamespaceReserved, nil,
		"namespace %q of the hub holds the kubeconfigs of Cluster API, so no Cinder may run there: create the Cinder for another cluster or namespace, or remove the namespace from --cluster-api-namespaces", namespace)
}

// NamespaceNotServed says that the registration does not list a namespace of the cluster.
func NamespaceNotServed(cluster, namespace, registration string) error {
	return unavailable(cluster, CauseNamespaceNotServed, nil,
		"target cluster %q is not registered for namespace %q: add it to namespaces of the registration %s", cluster, namespace, registration)
}

// NamespaceReserved says that a namespace holds credentials of the operator. The cluster is empty for
// the hub.
func NamespaceReserved(cluster, namespace, holds string) error {
	remedy := "move the operator to a namespace of its own"
	if cluster != "" {
		remedy = "register the cluster with a ServiceAccount in a namespace of its own"
	}
	return unavailable(cluster, CauseNamespaceReserved, nil,
		"%s holds %s, so the operator serves no Cinder, CinderBackend or CinderBackupBackend there: create new ones in another namespace; to keep existing ones, %s", namespace, holds, remedy)
}

// HubWorkloadsOff says that the operator runs no workloads on the hub.
func HubWorkloadsOff() error {
	return unavailable("", CauseHubWorkloadsOff, nil,
		"the Cinder names no target cluster, and the operator runs no workloads on the hub (--hub-workloads=false): recreate the Cinder with spec.targetClusterRef, or start the operator with --hub-workloads=true")
}

// NamespaceAbsent says that a namespace does not exist on the cluster.
func NamespaceAbsent(cluster, namespace string, err error) error {
	return unavailable(cluster, CauseNamespaceAbsent, err,
		"namespace %q does not exist on target cluster %q: create it there", namespace, cluster)
}

// NamespaceFull says that the children of a namespace take too much memory.
func NamespaceFull(cluster, namespace string) error {
	return unavailable(cluster, CauseNamespaceFull, nil,
		"the children in namespace %q on target cluster %q are too large for the operator to create more: delete unused Cinders or backends", namespace, cluster)
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"context"

	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/cluster"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// DefaultClustersNamespace is the default value of the flag --clusters-namespace.
const DefaultClustersNamespace = "c5c3-clusters"

// The operator needs these permissions in the namespace of the registrations. A registration is a
// Secret, or a Cluster if the hub serves Cluster API. The operator records events on both.
// It requests hub tokens for one ServiceAccount there.
//
// +kubebuilder:rbac:roleName=cinder-operator-registrations,groups="",resources=events,verbs=create;patch
// +kubebuilder:rbac:roleName=cinder-operator-registrations,groups="",resources=secrets,verbs=get;list;watch
// +kubebuilder:rbac:roleName=cinder-operator-registrations,groups="",resources=serviceaccounts/token,resourceNames=cinder-operator-hub,verbs=create
// +kubebuilder:rbac:roleName=cinder-operator-registrations,groups=cluster.x-k8s.io,resources=clusters,verbs=list;watch

// In each of ClusterAPINamespaces, it reads only the Clusters and their kubeconfigs.
//
// +kubebuilder:rbac:roleName=cinder-operator-cluster-api,groups="",resources=events,verbs=create;patch
// +kubebuilder:rbac:roleName=cinder-operator-cluster-api,groups="",resources=secrets,verbs=get;list;watch
// +kubebuilder:rbac:roleName=cinder-operator-cluster-api,groups=cluster.x-k8s.io,resources=clusters,verbs=list;watch

// The UID of the kube-system namespace identifies the hub. If children live on the hub, the role
// cinder-operator-cluster includes this permission.
//
// +kubebuilder:rbac:roleName=cinder-operator-identity,groups="",resources=namespaces,resourceNames=kube-system,verbs=get

// Options configures a Registry.
type Options struct {
	Config
	// Hub is the cluster that holds the custom resources, usually the manager. Required.
	Hub cluster.Cluster
	// Recorder records the events on registrations. Required.
	Recorder events.EventRecorder
	// ClustersNamespace is the namespace of the registrations. Empty disables target clusters.
	ClustersNamespace string
	// ClusterAPINamespaces are further namespaces whose labelled Clusters of Cluster API are registrations.
	// Each has the name NAME.NAMESPACE, and serves only its own namespace.
	ClusterAPINamespaces []string
	// ClusterAPIServers are the addresses that the kubeconfigs of these Clusters may name. Default: none.
	ClusterAPIServers Servers
	// WithoutHubWorkloads says that the operator may not read or write children on the hub. Resolve
	// then returns CauseHubWorkloadsOff for a nil reference.
	WithoutHubWorkloads bool
	// HubHostAccessNamespaces are the namespaces whose backends may be root on the nodes of the hub.
	HubHostAccessNamespaces []string
	// OperatorNamespaces are the namespaces of the hub that hold Secrets of the operator itself. The
	// operator serves no custom resources there: see CheckNamespace.
	OperatorNamespaces []string
	// HasChildren reports from the cache whether a Cinder has children on a cluster. Such a Cinder needs no
	// list of allowed namespaces. Default: with RequireAllowedNamespaces, every Cinder needs one.
	HasChildren func(ctx context.Context, on Target, cr *v1alpha1.Cinder) (bool, error)
	// OnDeregistered receives the name of a deregistered cluster, after its connection has ended.
	OnDeregistered func(cluster string)
	// Stored returns the TargetCluster of a cluster as the hub has it, or nil. When the registry starts, it
	// records no event for a state that this object already shows. Default: it records all.
	Stored func(ctx context.Context, cluster string) *v1alpha1.TargetCluster
	// Metrics registers the metrics of target clusters. Default: the metrics are not exported.
	Metrics prometheus.Registerer
}

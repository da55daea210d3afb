// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// TargetClusterSource is the kind of object that registers a cluster.
//
// +kubebuilder:validation:Enum=Secret;ClusterAPI
type TargetClusterSource string

// The sources of registrations.
const (
	TargetClusterSourceSecret     TargetClusterSource = "Secret"
	TargetClusterSourceClusterAPI TargetClusterSource = "ClusterAPI"
)

// Authentication is the way in which the operator authenticates to a target cluster.
//
// +kubebuilder:validation:Enum=Kubeconfig;HubToken;Impersonation
type Authentication string

// The ways to authenticate.
const (
	// AuthenticationKubeconfig uses the token or the client certificate of the kubeconfig.
	AuthenticationKubeconfig Authentication = "Kubeconfig"
	// AuthenticationHubToken uses short-lived tokens that the hub issues for HubServiceAccount.
	AuthenticationHubToken Authentication = "HubToken"
	// AuthenticationImpersonation uses the kubeconfig only to act as ImpersonatedUser.
	AuthenticationImpersonation Authentication = "Impersonation"
)

const (
	// HubServiceAccount is the ServiceAccount of hub tokens. It is in the namespace of the
	// registrations, and needs no permissions on the hub.
	HubServiceAccount = "cinder-operator-hub"
	// ImpersonatedUser is the user of AuthenticationImpersonation.
	ImpersonatedUser = "c5c3.io:cinder-operator"
)

// Values of status.admits that are not a list of namespaces.
const (
	AdmitsAll  = "*"
	AdmitsNone = "(none)"
)

// TargetClusterStatus is the observed state of a registered cluster. The operator
// updates it when something changes, not on every probe.
type TargetClusterStatus struct {
	// source is the kind of object that registers the cluster: a kubeconfig Secret, or
	// a Cluster of Cluster API.
	// +optional
	Source TargetClusterSource `json:"source,omitempty"`

	// server is the API server's scheme, host and port.
	// +optional
	Server string `json:"server,omitempty"`

	// credential describes how the operator authenticates. The field is not set if the
	// registration is refused.
	// +optional
	Credential *TargetClusterCredential `json:"credential,omitempty"`

	// kubernetesVersion is the version of the API server.
	// +optional
	KubernetesVersion string `json:"kubernetesVersion,omitempty"`

	// namespaces are the namespaces on the cluster that the operator is limited
	// to. Empty means all.
	// +optional
	// +listType=set
	Namespaces []string `json:"namespaces,omitempty"`

	// allowedNamespaces are the hub namespaces whose Cinders may use the cluster. "*"
	// means all. If the registration does not set them, the list is empty, and only
	// Cinders that have children on the cluster may use it. With
	// --require-allowed-namespaces=false, all namespaces are allowed then.
	// +optional
	// +listType=set
	AllowedNamespaces []string `json:"allowedNamespaces,omitempty"`

	// allowedTargetNamespaces are the allowed values of a Cinder's spec.targetNamespace:
	// HUB=TARGET for one hub namespace, or TARGET for all admitted ones. Empty means none.
	// +optional
	// +listType=set
	AllowedTargetNamespaces []string `json:"allowedTargetNamespaces,omitempty"`

	// hostAccessNamespaces are the hub namespaces whose CinderBackends may use
	// spec.driver.hostAccess, and so become root on the nodes. Empty means none.
	// +optional
	// +listType=set
	HostAccessNamespaces []string `json:"hostAccessNamespaces,omitempty"`

	// admits summarizes the allowed hub namespaces for kubectl get: "*" means all,
	// "(none)" means none, and a long list ends in "+ N more...". The flag
	// --require-allowed-namespaces is taken into account. Empty means that the
	// registration is refused.
	// +optional
	Admits string `json:"admits,omitempty"`

	// cinders is the number of Cinders that refer to the cluster.
	// +optional
	Cinders int32 `json:"cinders"`

	// capabilities are the optional APIs that the cluster serves. The field is not set
	// until the operator has connected.
	// +optional
	Capabilities *TargetClusterCapabilities `json:"capabilities,omitempty"`

	// missingPermissions are the permissions that the operator needs and the
	// registered account lacks.
	// +optional
	// +listType=atomic
	MissingPermissions []MissingPermission `json:"missingPermissions,omitempty"`

	// conditions are Accepted (the registration is usable), Connected (the API server
	// responds), Permitted (the account has all required permissions) and Ready. Ready
	// is True while Accepted and Connected are True.
	// +optional
	// +listType=map
	// +listMapKey=type
	Conditions []metav1.Condition `json:"conditions,omitempty"`
}

// TargetClusterCredential describes the credential for a cluster. It contains nothing secret.
type TargetClusterCredential struct {
	// authentication is Kubeconfig for a stored token or client certificate, and HubToken
	// for short-lived tokens of the hub. Impersonation means that the operator uses the
	// stored credential only to act as the user c5c3.io:cinder-operator.
	// +optional
	Authentication Authentication `json:"authentication,omitempty"`

	// audience is the audience of the hub tokens, which the cluster must accept. It
	// follows from the name, the server and the CA of the registration.
	// +optional
	Audience string `json:"audience,omitempty"`

	// expirationTime is the time at which the stored credential expires, if it names one.
	// +optional
	ExpirationTime *metav1.Time `json:"expirationTime,omitempty"`

	// neverExpires is true for a stored JSON Web Token without an expiration time.
	// +optional
	NeverExpires bool `json:"neverExpires,omitempty"`

	// administrator is true if the cluster allows the operator every verb on every
	// resource. The field is not set until the operator has checked this.
	// +optional
	Administrator *bool `json:"administrator,omitempty"`
}

// TargetClusterCapabilities are the optional APIs a cluster serves.
type TargetClusterCapabilities struct {
	// gatewayAPI is true when HTTPRoutes of the Gateway API are served.
	// +optional
	GatewayAPI bool `json:"gatewayAPI"`

	// verticalPodAutoscaler is true when VerticalPodAutoscalers are served.
	// +optional
	VerticalPodAutoscaler bool `json:"verticalPodAutoscaler"`

	// mariadb is true when the resources of mariadb-operator are served.
	// +optional
	MariaDB bool `json:"mariadb"`

	// rabbitmq is true when RabbitmqClusters are served.
	// +optional
	RabbitMQ bool `json:"rabbitmq"`

	// externalSecrets is true when the resources of the External Secrets Operator
	// are served.
	// +optional
	ExternalSecrets bool `json:"externalSecrets"`
}

// MissingPermission is one permission that an account lacks.
type MissingPermission struct {
	// verb is the verb, such as patch.
	// +required
	Verb string `json:"verb"`

	// group is the API group. Empty is the core group.
	// +optional
	Group string `json:"group,omitempty"`

	// resource is the resource in the plural, with an optional subresource, such as
	// services/proxy.
	// +required
	Resource string `json:"resource"`

	// namespace is the namespace in which the permission is missing. It is empty for
	// all namespaces, and for a cluster-scoped resource.
	// +optional
	Namespace string `json:"namespace,omitempty"`
}

// TargetCluster shows the state of a registered cluster. The operator creates
// one for each registration, and creates it again if it is deleted. You cannot
// register a cluster by creating one.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:path=targetclusters,singular=targetcluster,scope=Namespaced,categories=openstack
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=='Ready')].status`
// +kubebuilder:printcolumn:name="Source",type=string,JSONPath=`.status.source`
// +kubebuilder:printcolumn:name="Version",type=string,JSONPath=`.status.kubernetesVersion`
// +kubebuilder:printcolumn:name="Cinders",type=integer,JSONPath=`.status.cinders`
// +kubebuilder:printcolumn:name="Reason",type=string,JSONPath=`.status.conditions[?(@.type=='Ready')].reason`
// +kubebuilder:printcolumn:name="Admits",type=string,JSONPath=`.status.admits`
// +kubebuilder:printcolumn:name="Server",type=string,JSONPath=`.status.server`,priority=1
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
type TargetCluster struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the standard object metadata. The name is the registered name of the
	// cluster.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// status is the observed state of the cluster.
	// +optional
	Status TargetClusterStatus `json:"status,omitempty"`

	// DecodeErrors are the stored values that this copy lacks. They are no part of the API.
	DecodeErrors DecodeErrors `json:"-"`
}

// TargetClusterList is a list of TargetClusters.
//
// +kubebuilder:object:root=true
type TargetClusterList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`

	// items are the TargetClusters.
	Items []TargetCluster `json:"items"`
}

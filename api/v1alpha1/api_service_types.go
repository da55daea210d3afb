// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import corev1 "k8s.io/api/core/v1"

// APIServiceSpec configures the Service of the API. A change restarts no pod.
//
// +kubebuilder:validation:XValidation:rule="!has(self.loadBalancerSourceRanges) || self.?type.orValue('ClusterIP') == 'LoadBalancer'",message="requires type LoadBalancer",fieldPath=".loadBalancerSourceRanges"
type APIServiceSpec struct {
	// type is ClusterIP or LoadBalancer. LoadBalancer requires keystoneEndpoint, and
	// opens the port of the API in the NetworkPolicy to all sources. Defaults to ClusterIP.
	// +optional
	// +kubebuilder:validation:Enum=ClusterIP;LoadBalancer
	Type corev1.ServiceType `json:"type,omitempty"`

	// annotations are added to the Service, for example for a load balancer or for
	// an issuer of certificates. Keys of c5c3.io are ignored.
	// +optional
	Annotations map[string]string `json:"annotations,omitempty"`

	// loadBalancerSourceRanges are the networks of the clients that the load balancer
	// admits. Defaults to all clients. At most 64.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	LoadBalancerSourceRanges []CIDR `json:"loadBalancerSourceRanges,omitempty"`

	// loadBalancerClass selects the implementation for the type LoadBalancer. An existing
	// load balancer keeps its class until you delete the Service. Defaults to that of the
	// cluster. At most 253 characters.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`self.matches(r'^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')`,message="must be a name with an optional prefix, such as example.org/bgp"
	LoadBalancerClass string `json:"loadBalancerClass,omitempty"`

	// ipFamilyPolicy is SingleStack or PreferDualStack. Defaults to PreferDualStack.
	// +optional
	// +kubebuilder:validation:Enum=SingleStack;PreferDualStack
	IPFamilyPolicy corev1.IPFamilyPolicy `json:"ipFamilyPolicy,omitempty"`
}

// APIService returns spec.api.service. Do not change its maps and slices.
func (s *CinderSpec) APIService() APIServiceSpec {
	if s.API == nil || s.API.Service == nil {
		return APIServiceSpec{}
	}
	return *s.API.Service
}

// HasLoadBalancer reports whether the spec publishes the API through a load balancer. An API without
// authentication is never published.
func (s *CinderSpec) HasLoadBalancer() bool {
	return s.APIService().Type == corev1.ServiceTypeLoadBalancer && s.KeystoneEnabled()
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// NetworkPolicySpec configures the NetworkPolicy of the Cinder's pods. The policy
// allows egress to DNS, to the usual ports of Nova, Glance and Keystone, and to
// the database, memcached, broker, endpoints and storage in the spec. It denies
// all other egress. The operator creates the policy before it starts any pod.
//
// +kubebuilder:validation:XValidation:rule="has(self.ingress) && size(self.ingress) > 0",message="at least one ingress source must be specified"
type NetworkPolicySpec struct {
	// ingress are the sources that may reach the API's port. At least one is required.
	// All other sources are denied.
	// +optional
	// +listType=atomic
	Ingress []NetworkPolicyIngressSource `json:"ingress,omitempty"`

	// additionalEgress are egress rules that the operator adds to its own rules,
	// unchanged.
	// +optional
	// +listType=atomic
	AdditionalEgress []networkingv1.NetworkPolicyEgressRule `json:"additionalEgress,omitempty"`
}

// NetworkPolicyIngressSource selects pods that may reach the API.
type NetworkPolicyIngressSource struct {
	// namespaceSelector selects the namespaces of the pods. {} selects all.
	// +required
	NamespaceSelector metav1.LabelSelector `json:"namespaceSelector"`

	// podSelector selects pods in those namespaces. Defaults to all pods.
	// +optional
	PodSelector *metav1.LabelSelector `json:"podSelector,omitempty"`
}

// GatewaySpec publishes the API through a Gateway with an HTTPRoute.
type GatewaySpec struct {
	// parentRef names the Gateway.
	// +required
	ParentRef GatewayParentRefSpec `json:"parentRef"`

	// hostname is the host name of the API, without scheme and port, such as
	// volume.example.org. status.endpoint contains it.
	// +required
	// +kubebuilder:validation:MinLength=1
	Hostname string `json:"hostname"`

	// path is the path prefix of the API, such as /volume. The Gateway removes it
	// from requests, so it must support the filter URLRewrite. status.endpoint and
	// the links of the API contain it. The API restarts when you change the path.
	// Defaults to /.
	// +optional
	Path string `json:"path,omitempty"`

	// requestTimeoutSeconds is how long the Gateway waits for a response of the API.
	// An attachment takes longer than most other requests. With 0, the route sets no
	// timeout, and the Gateway's timeout applies. At most 86400. Defaults to 300, and
	// to 0 where the Gateway or the installed Gateway API does not support timeouts.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=86400
	RequestTimeoutSeconds *int32 `json:"requestTimeoutSeconds,omitempty"`

	// annotations are added to the HTTPRoute.
	// +optional
	Annotations map[string]string `json:"annotations,omitempty"`
}

// GatewayParentRefSpec names a Gateway, and optionally one of its listeners.
type GatewayParentRefSpec struct {
	// name is the Gateway's name.
	// +required
	// +kubebuilder:validation:MinLength=1
	Name string `json:"name"`

	// namespace is the Gateway's namespace. Defaults to the namespace of the Cinder's pods.
	// +optional
	Namespace string `json:"namespace,omitempty"`

	// sectionName is the listener's name. By default the route attaches to every
	// listener that allows it.
	// +optional
	SectionName string `json:"sectionName,omitempty"`
}

// LogFormat is the format of a log line.
//
// +kubebuilder:validation:Enum=text;json
type LogFormat string

// The log formats.
const (
	LogFormatText LogFormat = "text"
	LogFormatJSON LogFormat = "json"
)

// LogLevel is the lowest severity that is logged.
//
// +kubebuilder:validation:Enum=DEBUG;INFO;WARNING;ERROR;CRITICAL
type LogLevel string

// The log levels.
const (
	LogLevelDebug    LogLevel = "DEBUG"
	LogLevelInfo     LogLevel = "INFO"
	LogLevelWarning  LogLevel = "WARNING"
	LogLevelError    LogLevel = "ERROR"
	LogLevelCritical LogLevel = "CRITICAL"
)

// LoggingSpec configures the logs of every process.
type LoggingSpec struct {
	// format is text or json. Defaults to text.
	// +optional
	Format LogFormat `json:"format,omitempty"`

	// level is the level of the root logger. Defaults to INFO.
	// +optional
	Level LogLevel `json:"level,omitempty"`

	// debug enables Cinder's debug option. Defaults to false.
	// +optional
	Debug *bool `json:"debug,omitempty"`

	// perLoggerLevels sets the level of individual loggers by name, such as
	// oslo.messaging: WARNING. At most 64.
	// +optional
	// +kubebuilder:validation:MaxProperties=64
	// +kubebuilder:validation:XValidation:rule="self.all(k, size(k) > 0)",message="perLoggerLevels must not contain an empty logger name"
	PerLoggerLevels map[string]LogLevel `json:"perLoggerLevels,omitempty"`
}

// PolicyRule is one rule of oslo.policy, such as role:admin.
//
// +kubebuilder:validation:MaxLength=1024
type PolicyRule string

// PolicySpec overrides Cinder's policy. The field rules takes precedence over the
// ConfigMap.
type PolicySpec struct {
	// rules are policy rules by target, such as volume:create: role:member. At most
	// 256.
	// +optional
	// +kubebuilder:validation:MaxProperties=256
	// +kubebuilder:validation:XValidation:rule="self.all(k, size(k) > 0)",message="policy rule names must not be empty"
	// +kubebuilder:validation:XValidation:rule="self.all(k, size(self[k]) > 0)",message="policy rule values must not be empty"
	Rules map[string]PolicyRule `json:"rules,omitempty"`

	// configMapRef names a ConfigMap with more rules under the key policy.yaml.
	// +optional
	ConfigMapRef *ConfigMapRefSpec `json:"configMapRef,omitempty"`
}

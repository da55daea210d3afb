// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	appsv1 "k8s.io/api/apps/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// The rules with isQuantity in this file only put the pattern of a quantity into words. That pattern
// is too expensive for a CEL rule, and isQuantity computes for minutes on a huge exponent. So the
// rules leave a value with an exponent, [eE]\PL, to the pattern, which hack/generate-api.sh narrows.

// DeploymentSpec configures the Deployment of one service. The webhook writes the
// defaults of replicas and, for volume and backup services, strategy into the
// resource. The operator uses the other defaults when it creates the Deployment,
// and a later version may change them.
type DeploymentSpec struct {
	// replicas is the number of pods. Defaults to 3 for the API, and to 1 for the
	// other services. spec.volume allows only 1, and spec.backup up to 5 with
	// spec.coordination. With autoscaling, this is the default minimum.
	// +optional
	// +kubebuilder:validation:Minimum=1
	Replicas *int32 `json:"replicas,omitempty"`

	// resources are the container's requests and limits. If neither sets CPU, the
	// request defaults to 70m, with no limit. If neither sets memory, both default to
	// 368Mi for the scheduler and the volume services, to 1Gi for the service of a
	// backend with spec.migrateTo, to 2Gi for the backup service,
	// and to 224Mi + processes * (248Mi + 32Mi * (threads - 1)) for the API.
	// +optional
	// +kubebuilder:validation:XValidation:rule=`!has(self.limits) || ['cpu', 'memory', 'ephemeral-storage'].all(k, !(k in self.limits) || type(self.limits[k]) == int || self.limits[k].matches(r'[eE]\PL') || isQuantity(self.limits[k]))`,message="cpu, memory and ephemeral-storage must be numbers with an optional unit, such as 500m, 512Mi or 2Gi",fieldPath=".limits"
	// +kubebuilder:validation:XValidation:rule=`!has(self.requests) || ['cpu', 'memory', 'ephemeral-storage'].all(k, !(k in self.requests) || type(self.requests[k]) == int || self.requests[k].matches(r'[eE]\PL') || isQuantity(self.requests[k]))`,message="cpu, memory and ephemeral-storage must be numbers with an optional unit, such as 500m, 512Mi or 2Gi",fieldPath=".requests"
	Resources *corev1.ResourceRequirements `json:"resources,omitempty"`

	// terminationGracePeriodSeconds is how long a pod may take to stop, including the
	// preStop sleep. At least 10. An idle pod stops within seconds. A backup or clone
	// that still runs after this period fails. Defaults to 3600 for the backup
	// service, 900 for volume services, and 30 for the other services.
	// +optional
	// +kubebuilder:validation:Minimum=10
	TerminationGracePeriodSeconds *int64 `json:"terminationGracePeriodSeconds,omitempty"`

	// preStopSleepSeconds is how long a terminating pod continues to serve, so that
	// Kubernetes can remove it from the endpoints before it stops listening. Defaults
	// to 5. An API pod defaults to up to 20, if the grace period leaves 10 more and the
	// time of harakiri, so that it can serve until its replacement is ready.
	// +optional
	// +kubebuilder:validation:Minimum=0
	PreStopSleepSeconds *int64 `json:"preStopSleepSeconds,omitempty"`

	// strategy is how pods are replaced. Defaults to RollingUpdate for the API and the
	// scheduler. Volume and backup services allow only Recreate.
	// +optional
	Strategy *appsv1.DeploymentStrategy `json:"strategy,omitempty"`

	// topologySpreadConstraints spread the pods over nodes and zones. Without this
	// field and without affinity.podAntiAffinity, replicas prefer different nodes and
	// zones; an empty list disables this default. Volume and backup services allow
	// only an empty list.
	// +optional
	// +listType=atomic
	TopologySpreadConstraints []corev1.TopologySpreadConstraint `json:"topologySpreadConstraints,omitzero"`

	// priorityClassName is the PriorityClass of the pods. It must exist on the cluster
	// where they run.
	// +optional
	PriorityClassName string `json:"priorityClassName,omitempty"`

	// nodeSelector has the labels that a node must have to run the pods.
	// +optional
	NodeSelector map[string]string `json:"nodeSelector,omitzero"`

	// tolerations let the pods run on nodes with matching taints.
	// +optional
	// +listType=atomic
	Tolerations []corev1.Toleration `json:"tolerations,omitzero"`

	// affinity has the scheduling constraints of the pods.
	// +optional
	Affinity *corev1.Affinity `json:"affinity,omitempty"`

	// PodMetadata is added to the pods. It takes precedence over the values in spec.
	PodMetadata `json:",inline"`

	// verticalAutoscaling lets a VerticalPodAutoscaler set the container's resources.
	// It never lowers the memory limit. The VerticalPodAutoscaler must be installed on
	// the cluster where the pods run, or VPAReady is False. For the API, it cannot be
	// combined with spec.autoscaling.
	// +optional
	VerticalAutoscaling *VerticalAutoscalingSpec `json:"verticalAutoscaling,omitempty"`
}

// VerticalAutoscalingMode is what a VerticalPodAutoscaler does with its
// recommendations.
//
// +kubebuilder:validation:Enum=Off;Initial;Recreate;InPlaceOrRecreate;Auto
type VerticalAutoscalingMode string

// The modes of vertical autoscaling.
const (
	VerticalAutoscalingOff               VerticalAutoscalingMode = "Off"
	VerticalAutoscalingInitial           VerticalAutoscalingMode = "Initial"
	VerticalAutoscalingRecreate          VerticalAutoscalingMode = "Recreate"
	VerticalAutoscalingInPlaceOrRecreate VerticalAutoscalingMode = "InPlaceOrRecreate"
	VerticalAutoscalingAuto              VerticalAutoscalingMode = "Auto"
)

// VerticalAutoscalingSpec configures the VerticalPodAutoscaler of a Deployment.
type VerticalAutoscalingSpec struct {
	// updateMode is Off (only recommend), Initial (set requests when a pod is
	// created), Recreate (also evict pods to apply a new recommendation),
	// InPlaceOrRecreate (resize a running pod if possible, otherwise evict it) or Auto
	// (the choice of the installed autoscaler).
	// +required
	UpdateMode VerticalAutoscalingMode `json:"updateMode"`

	// minReplicas is how many pods must be running before the autoscaler evicts one.
	// Defaults to the setting of the autoscaler.
	// +optional
	// +kubebuilder:validation:Minimum=1
	MinReplicas *int32 `json:"minReplicas,omitempty"`

	// minAllowed is the minimum cpu and memory that the autoscaler may recommend. It
	// must not exceed maxAllowed.
	// +optional
	// +kubebuilder:validation:MaxProperties=2
	// +kubebuilder:validation:XValidation:rule="self.all(k, k == 'cpu' || k == 'memory')",message="minAllowed may only name cpu and memory"
	// +kubebuilder:validation:XValidation:rule=`self.all(k, type(self[k]) == int || self[k].matches(r'[eE]\PL') || isQuantity(self[k]))`,message="cpu and memory must be numbers with an optional unit, such as 500m, 512Mi or 2Gi"
	MinAllowed corev1.ResourceList `json:"minAllowed,omitempty"`

	// maxAllowed is the maximum cpu and memory that the autoscaler may recommend.
	// +optional
	// +kubebuilder:validation:MaxProperties=2
	// +kubebuilder:validation:XValidation:rule="self.all(k, k == 'cpu' || k == 'memory')",message="maxAllowed may only name cpu and memory"
	// +kubebuilder:validation:XValidation:rule=`self.all(k, type(self[k]) == int || self[k].matches(r'[eE]\PL') || isQuantity(self[k]))`,message="cpu and memory must be numbers with an optional unit, such as 500m, 512Mi or 2Gi"
	MaxAllowed corev1.ResourceList `json:"maxAllowed,omitempty"`
}

// PodDisruptionBudgetSpec limits how many API pods may be evicted at once, for
// example while a node is drained.
//
// +kubebuilder:validation:XValidation:rule="has(self.minAvailable) != has(self.maxUnavailable)",message="exactly one of minAvailable or maxUnavailable must be set"
type PodDisruptionBudgetSpec struct {
	// minAvailable is how many API pods must stay available after an eviction, as a
	// number or a percentage such as 50%. It must be less than the number of API pods.
	// +optional
	// +kubebuilder:validation:XIntOrString
	// +kubebuilder:validation:XValidation:rule="type(self) == int ? self >= 0 : self.matches('^([0-9]{1,2}|100)%$')",message="must be a number that is not negative, or a percentage from 0% to 100%"
	MinAvailable *intstr.IntOrString `json:"minAvailable,omitempty"`

	// maxUnavailable is how many API pods may be unavailable after an eviction, as a
	// number or a percentage such as 50%. It must be greater than 0.
	// +optional
	// +kubebuilder:validation:XIntOrString
	// +kubebuilder:validation:XValidation:rule="type(self) == int ? self >= 0 : self.matches('^([0-9]{1,2}|100)%$')",message="must be a number that is not negative, or a percentage from 0% to 100%"
	MaxUnavailable *intstr.IntOrString `json:"maxUnavailable,omitempty"`
}

// JobSpec configures the pods of the migration, purge and service-remove Jobs.
// Each scheduling field defaults to the same field of spec.api.deployment. An
// empty value means none.
type JobSpec struct {
	// resources are the container's requests and limits. If neither sets CPU, the
	// request defaults to 70m, with no limit. If neither sets memory, both default to
	// 368Mi.
	// +optional
	// +kubebuilder:validation:XValidation:rule=`!has(self.limits) || ['cpu', 'memory', 'ephemeral-storage'].all(k, !(k in self.limits) || type(self.limits[k]) == int || self.limits[k].matches(r'[eE]\PL') || isQuantity(self.limits[k]))`,message="cpu, memory and ephemeral-storage must be numbers with an optional unit, such as 500m, 512Mi or 2Gi",fieldPath=".limits"
	// +kubebuilder:validation:XValidation:rule=`!has(self.requests) || ['cpu', 'memory', 'ephemeral-storage'].all(k, !(k in self.requests) || type(self.requests[k]) == int || self.requests[k].matches(r'[eE]\PL') || isQuantity(self.requests[k]))`,message="cpu, memory and ephemeral-storage must be numbers with an optional unit, such as 500m, 512Mi or 2Gi",fieldPath=".requests"
	Resources *corev1.ResourceRequirements `json:"resources,omitempty"`

	// priorityClassName is the PriorityClass of the pods. Defaults to
	// spec.api.deployment.priorityClassName. "" means none.
	// +optional
	PriorityClassName *string `json:"priorityClassName,omitempty"`

	// nodeSelector has the labels that a node must have to run the pods. Defaults to
	// spec.api.deployment.nodeSelector. {} means none.
	// +optional
	NodeSelector map[string]string `json:"nodeSelector,omitzero"`

	// tolerations let the pods run on nodes with matching taints. Defaults to
	// spec.api.deployment.tolerations. [] means none.
	// +optional
	// +listType=atomic
	Tolerations []corev1.Toleration `json:"tolerations,omitzero"`

	// affinity has the scheduling constraints of the pods. Defaults to the node
	// affinity of spec.api.deployment, without its pod affinities. {} means none.
	// +optional
	Affinity *corev1.Affinity `json:"affinity,omitempty"`

	// PodMetadata is added to the pods. It takes precedence over the values in spec.
	PodMetadata `json:",inline"`
}

// UWSGISpec configures the uWSGI server of the API.
//
// +kubebuilder:validation:XValidation:rule="!has(self.httpKeepAliveTimeout) || !has(self.httpKeepAlive) || self.httpKeepAlive",message="httpKeepAliveTimeout may only be set when httpKeepAlive is true"
type UWSGISpec struct {
	// processes is the number of worker processes of each pod. Defaults to 2.
	// +optional
	// +kubebuilder:default=2
	// +kubebuilder:validation:Minimum=1
	Processes *int32 `json:"processes,omitempty"`

	// threads sets how many requests each process runs at once: two for each thread,
	// of which one can be a long list. Requests that wait for a backend or another
	// service do not count. Defaults to 1.
	// +optional
	// +kubebuilder:default=1
	// +kubebuilder:validation:Minimum=1
	Threads *int32 `json:"threads,omitempty"`

	// httpKeepAlive keeps client connections open between requests, if
	// httpKeepAliveTimeout is set too. Defaults to true.
	// +optional
	// +kubebuilder:default=true
	HTTPKeepAlive *bool `json:"httpKeepAlive,omitempty"`

	// harakiri is the number of seconds after which uWSGI ends a request and restarts
	// its worker, which also ends the other requests of that worker. A request that
	// only waits can take longer. It must be less than terminationGracePeriodSeconds
	// minus preStopSleepSeconds. Defaults to no limit.
	// +optional
	// +kubebuilder:validation:Minimum=1
	Harakiri *int32 `json:"harakiri,omitempty"`

	// httpKeepAliveTimeout is the number of seconds after which an idle client
	// connection is closed. By default the API closes a connection after each request,
	// because a request on an open connection can fail while a pod stops.
	// +optional
	// +kubebuilder:validation:Minimum=1
	HTTPKeepAliveTimeout *int32 `json:"httpKeepAliveTimeout,omitempty"`
}

// AutoscalingSpec configures the HorizontalPodAutoscaler of the API.
//
// +kubebuilder:validation:XValidation:rule="has(self.targetCPUUtilization) || has(self.targetMemoryUtilization)",message="at least one of targetCPUUtilization or targetMemoryUtilization must be set"
// +kubebuilder:validation:XValidation:rule="!has(self.minReplicas) || self.minReplicas <= self.maxReplicas",message="minReplicas must not exceed maxReplicas"
type AutoscalingSpec struct {
	// minReplicas is the minimum number of pods. Defaults to
	// spec.api.deployment.replicas, or to maxReplicas if that is lower.
	// +optional
	// +kubebuilder:validation:Minimum=1
	MinReplicas *int32 `json:"minReplicas,omitempty"`

	// maxReplicas is the maximum number of pods. The operator computes the limit of
	// database connections from it.
	// +required
	// +kubebuilder:validation:Minimum=1
	MaxReplicas int32 `json:"maxReplicas"`

	// targetCPUUtilization is the target average CPU utilization, in percent of the
	// request.
	// +optional
	// +kubebuilder:validation:Minimum=1
	TargetCPUUtilization *int32 `json:"targetCPUUtilization,omitempty"`

	// targetMemoryUtilization is the target average memory utilization, in percent of
	// the request.
	// +optional
	// +kubebuilder:validation:Minimum=1
	TargetMemoryUtilization *int32 `json:"targetMemoryUtilization,omitempty"`

	// behavior configures how fast pods are added and removed. The operator copies it
	// to the HorizontalPodAutoscaler unchanged.
	// +optional
	// +kubebuilder:validation:XValidation:rule=`!has(self.scaleUp) || !has(self.scaleUp.tolerance) || type(self.scaleUp.tolerance) == int || self.scaleUp.tolerance.matches(r'[eE]\PL') || isQuantity(self.scaleUp.tolerance)`,message="must be a number in quotes, such as \"0.05\" for 5%",fieldPath=".scaleUp.tolerance"
	// +kubebuilder:validation:XValidation:rule=`!has(self.scaleDown) || !has(self.scaleDown.tolerance) || type(self.scaleDown.tolerance) == int || self.scaleDown.tolerance.matches(r'[eE]\PL') || isQuantity(self.scaleDown.tolerance)`,message="must be a number in quotes, such as \"0.05\" for 5%",fieldPath=".scaleDown.tolerance"
	Behavior *autoscalingv2.HorizontalPodAutoscalerBehavior `json:"behavior,omitempty"`
}

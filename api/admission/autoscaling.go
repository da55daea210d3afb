// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func (c *check) autoscaling(path *field.Path, spec *v1alpha1.CinderSpec) {
	a := spec.Autoscaling
	if a == nil {
		return
	}
	resources := spec.EffectiveResources(v1alpha1.ComponentAPI)
	c.target(path.Child("targetCPUUtilization"), a.TargetCPUUtilization, corev1.ResourceCPU, resources)
	c.target(path.Child("targetMemoryUtilization"), a.TargetMemoryUtilization, corev1.ResourceMemory, resources)
	if a.Behavior != nil {
		c.stabilization(path.Child("behavior", "scaleUp"), a.Behavior.ScaleUp)
		c.stabilization(path.Child("behavior", "scaleDown"), a.Behavior.ScaleDown)
	}
}

// target checks a utilization target, in percent of the request. The autoscaler divides by the
// request, so the request must be above zero. Usage never exceeds the limit, so a target above the
// limit is never reached.
func (c *check) target(path *field.Path, percent *int32, name corev1.ResourceName, r corev1.ResourceRequirements) {
	if percent == nil {
		return
	}
	limit, limited := r.Limits[name]
	request, requested := r.Requests[name]
	if !requested {
		// If there is no request, the API server uses the limit as the request.
		request = limit
	}
	if request.Sign() <= 0 {
		c.invalid(path, *percent, "requires a %s request greater than 0 in spec.api.deployment.resources", name)
		return
	}
	if limited && exceeds(*percent, request, limit) {
		c.invalid(path, *percent, "can never be reached: the %s limit is %s and the request is %s; lower the target or raise the limit", name, limit.String(), request.String())
	}
}

// exceeds reports whether percent of the request is above the limit. It calculates with floats,
// because a quantity can exceed an int64.
func exceeds(percent int32, request, limit resource.Quantity) bool {
	return request.AsApproximateFloat64()*float64(percent) > limit.AsApproximateFloat64()*100
}

func (c *check) stabilization(path *field.Path, rules *autoscalingv2.HPAScalingRules) {
	if rules == nil || rules.StabilizationWindowSeconds == nil {
		return
	}
	if seconds := *rules.StabilizationWindowSeconds; seconds < 0 || seconds > 3600 {
		c.invalid(path.Child("stabilizationWindowSeconds"), seconds, "stabilizationWindowSeconds must be between 0 and 3600")
	}
}

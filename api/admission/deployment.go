// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	metav1validation "k8s.io/apimachinery/pkg/apis/meta/v1/validation"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// deployment checks the settings for the Deployments of a component.
func (c *check) deployment(path *field.Path, cinder *v1alpha1.Cinder, component v1alpha1.Component) {
	d := cinder.Spec.DeploymentSpecOf(component)
	if d == nil {
		return
	}
	c.podSettings(path, d.Resources, d.NodeSelector, d.Tolerations, d.PodMetadata)
	c.verticalAutoscaling(path.Child("verticalAutoscaling"), d.VerticalAutoscaling)

	switch component {
	case v1alpha1.ComponentVolume, v1alpha1.ComponentBackup:
		if n := len(d.TopologySpreadConstraints); n > 0 {
			c.invalid(path.Child("topologySpreadConstraints"), n, "volume/backup deployments do not support topology spread constraints; use affinity.podAntiAffinity")
		}
	default:
		c.spread(path.Child("topologySpreadConstraints"), cinder, component, d.TopologySpreadConstraints)
	}
}

// job checks the settings for the pods of Jobs.
func (c *check) job(path *field.Path, j *v1alpha1.JobSpec) {
	if j == nil {
		return
	}
	c.podSettings(path, j.Resources, j.NodeSelector, j.Tolerations, j.PodMetadata)
}

// podSettings checks the fields that a Deployment, a Job and a backend have in common.
func (c *check) podSettings(path *field.Path, r *corev1.ResourceRequirements, nodeSelector map[string]string, tolerations []corev1.Toleration, m v1alpha1.PodMetadata) {
	c.resources(path.Child("resources"), r)
	c.errs = append(c.errs, metav1validation.ValidateLabels(nodeSelector, path.Child("nodeSelector"))...)
	c.tolerations(path.Child("tolerations"), tolerations)
	c.podMetadata(path, m)
}

func (c *check) resources(path *field.Path, r *corev1.ResourceRequirements) {
	if r == nil {
		return
	}
	for _, name := range slices.Sorted(maps.Keys(r.Limits)) {
		if q := r.Limits[name]; q.Sign() < 0 {
			c.invalid(path.Child("limits").Key(string(name)), q.String(), "must be greater than or equal to 0")
		}
	}
	for _, name := range slices.Sorted(maps.Keys(r.Requests)) {
		request := r.Requests[name]
		at := path.Child("requests").Key(string(name))
		if request.Sign() < 0 {
			c.invalid(at, request.String(), "must be greater than or equal to 0")
		}
		if limit, ok := r.Limits[name]; ok && request.Cmp(limit) > 0 {
			c.invalid(at, request.String(), "must be less than or equal to %s limit of %s", name, limit.String())
		}
	}
}

func (c *check) tolerations(path *field.Path, tolerations []corev1.Toleration) {
	for i, t := range tolerations {
		at := path.Index(i)
		if t.Key != "" {
			for _, message := range validation.IsQualifiedName(t.Key) {
				c.invalid(at.Child("key"), t.Key, "%s", message)
			}
		} else if t.Operator != corev1.TolerationOpExists {
			c.invalid(at.Child("operator"), t.Operator, "operator must be Exists when `key` is empty, which means \"match all values and all keys\"")
		}
		if t.TolerationSeconds != nil && t.Effect != corev1.TaintEffectNoExecute {
			c.invalid(at.Child("effect"), t.Effect, "effect must be 'NoExecute' when `tolerationSeconds` is set")
		}
		switch t.Operator {
		case corev1.TolerationOpEqual, "":
			for _, message := range validation.IsValidLabelValue(t.Value) {
				c.invalid(at.Child("value"), t.Value, "%s", message)
			}
		case corev1.TolerationOpExists:
			if t.Value != "" {
				c.invalid(at.Child("value"), t.Value, "value must be empty when `operator` is 'Exists'")
			}
		case corev1.TolerationOpLt, corev1.TolerationOpGt:
			// The cluster that runs the pods decides whether it supports these operators.
		default:
			c.errs = append(c.errs, field.NotSupported(at.Child("operator"), t.Operator, []corev1.TolerationOperator{corev1.TolerationOpEqual, corev1.TolerationOpExists}))
		}
		effects := []corev1.TaintEffect{corev1.TaintEffectNoSchedule, corev1.TaintEffectPreferNoSchedule, corev1.TaintEffectNoExecute}
		if t.Effect != "" && !slices.Contains(effects, t.Effect) {
			c.errs = append(c.errs, field.NotSupported(at.Child("effect"), t.Effect, effects))
		}
	}
}

// spread checks that each constraint selects the pods of its own Deployment and no others.
// Otherwise the scheduler would place the pods depending on pods of other components.
func (c *check) spread(path *field.Path, cinder *v1alpha1.Cinder, component v1alpha1.Component, constraints []corev1.TopologySpreadConstraint) {
	own := podLabels(cinder, string(component))
	for i, constraint := range constraints {
		at := path.Index(i).Child("labelSelector")
		if constraint.LabelSelector == nil {
			c.errs = append(c.errs, field.Required(at, ownPods(own)))
			continue
		}
		selector, err := metav1.LabelSelectorAsSelector(constraint.LabelSelector)
		if err != nil {
			c.invalid(at, metav1.FormatLabelSelector(constraint.LabelSelector), "%v", err)
			continue
		}
		matches := selector.Matches(own)
		for _, other := range []string{"", "api", "scheduler", "volume-", "backup", "job"} {
			if other != string(component) && selector.Matches(podLabels(cinder, other)) {
				matches = false
			}
		}
		if !matches {
			c.invalid(at, metav1.FormatLabelSelector(constraint.LabelSelector), "%s", ownPods(own))
		}
	}
}

// Labels that the operator sets on all pods. A label selector can use them.
const (
	labelName      = "app.kubernetes.io/name"
	labelInstance  = "app.kubernetes.io/instance"
	labelComponent = "app.kubernetes.io/component"
	labelManagedBy = "app.kubernetes.io/managed-by"
)

// podLabels returns the labels of the pods that have this value of the component label.
func podLabels(cinder *v1alpha1.Cinder, component string) labels.Set {
	added := cinder.Spec.EffectivePodMetadata(v1alpha1.Component(strings.TrimSuffix(component, "-"))).PodLabels
	set := labels.Merge(added, labels.Set{labelName: "cinder", labelInstance: cinder.Name, labelManagedBy: "cinder-operator"})
	if component != "" {
		set[labelComponent] = component
	}
	return set
}

func ownPods(own labels.Set) string {
	return fmt.Sprintf("must match the Deployment's own pods and no others: %s=%s, %s=%s, %s=%s",
		labelName, own[labelName], labelInstance, own[labelInstance], labelComponent, own[labelComponent])
}

func (c *check) verticalAutoscaling(path *field.Path, v *v1alpha1.VerticalAutoscalingSpec) {
	if v == nil {
		return
	}
	for _, name := range slices.Sorted(maps.Keys(v.MinAllowed)) {
		least := v.MinAllowed[name]
		if most, ok := v.MaxAllowed[name]; ok && least.Cmp(most) > 0 {
			c.invalid(path.Child("minAllowed").Key(string(name)), least.String(), "minAllowed must not exceed maxAllowed")
		}
	}
}

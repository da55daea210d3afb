// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"maps"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
)

// vpaKind is the kind of a VerticalPodAutoscaler. The renderer uses unstructured objects, because
// the Go types would add the autoscaler as a dependency.
var vpaKind = schema.GroupVersionKind{Group: "autoscaling.k8s.io", Version: "v1", Kind: "VerticalPodAutoscaler"}

// VPAs renders the VerticalPodAutoscalers, each with the name of its Deployment. The Deployments
// are the API, the scheduler, one volume service for each backend, and one backup service for
// each target. A component gets a VerticalPodAutoscaler only if its part of the spec has
// verticalAutoscaling.
func VPAs(c *v1alpha1.Cinder, f render.Facts) []*unstructured.Unstructured {
	var out []*unstructured.Unstructured
	add := func(component v1alpha1.Component, deployment, label, container string, resources corev1.ResourceRequirements) {
		d := c.Spec.DeploymentSpecOf(component)
		if d != nil && d.VerticalAutoscaling != nil {
			out = append(out, vpa(c, component, deployment, label, container, resources))
		}
	}
	add(v1alpha1.ComponentAPI, c.Name, render.ComponentAPI, ContainerAPI, c.Spec.EffectiveResources(v1alpha1.ComponentAPI))
	add(v1alpha1.ComponentScheduler, render.SchedulerName(c.Name), render.ComponentScheduler, ContainerScheduler, c.Spec.EffectiveResources(v1alpha1.ComponentScheduler))
	for _, b := range f.SortedBackends() {
		for _, r := range render.Replicas(c.Name, b.Name, b.Replicas) {
			add(v1alpha1.ComponentVolume, r.Name(), r.Component(), ContainerVolume, volumeResources(withOverrides(c, b), b))
		}
	}
	for _, target := range f.Backups {
		for _, r := range render.BackupReplica(c.Name, target.Zone).First(c.Spec.BackupReplicas()) {
			add(v1alpha1.ComponentBackup, r.Name(), r.Component(), ContainerBackup, withBackupOverrides(c, target).Spec.EffectiveResources(v1alpha1.ComponentBackup))
		}
	}
	return out
}

// vpa renders one VerticalPodAutoscaler. Its bounds apply only to the container of the service.
// Injected sidecars keep their limits.
func vpa(c *v1alpha1.Cinder, component v1alpha1.Component, deployment, label, container string, resources corev1.ResourceRequirements) *unstructured.Unstructured {
	spec := c.Spec.DeploymentSpecOf(component).VerticalAutoscaling
	update := map[string]any{"updateMode": string(spec.UpdateMode)}
	if spec.MinReplicas != nil {
		update["minReplicas"] = int64(*spec.MinReplicas)
	}
	content := map[string]any{
		"targetRef":    map[string]any{"apiVersion": "apps/v1", "kind": "Deployment", "name": deployment},
		"updatePolicy": update,
	}
	content["resourcePolicy"] = map[string]any{"containerPolicies": []any{
		containerPolicy(container, spec.DeepCopy(), resources),
		map[string]any{"containerName": "*", "controlledValues": "RequestsOnly"},
	}}
	u := &unstructured.Unstructured{Object: map[string]any{"spec": content}}
	u.SetGroupVersionKind(vpaKind)
	u.SetNamespace(c.TargetNamespace())
	u.SetName(deployment)
	u.SetLabels(render.Labels(c.Name, label))
	return u
}

// containerPolicy returns the bounds of the spec, with a floor for memory. The autoscaler changes a
// limit in proportion to the request. Without the floor, a service that was idle for days would run
// out of memory in its next backup or image conversion.
func containerPolicy(container string, spec *v1alpha1.VerticalAutoscalingSpec, resources corev1.ResourceRequirements) map[string]any {
	policy := map[string]any{"containerName": container}
	least, most := corev1.ResourceList{}, spec.MaxAllowed
	maps.Copy(least, spec.MinAllowed)
	if floor, limited := resources.Limits[corev1.ResourceMemory]; limited {
		if request := resources.Requests.Memory(); !request.IsZero() {
			floor = *request
		}
		if least.Memory().Cmp(floor) < 0 {
			least[corev1.ResourceMemory] = floor
		}
		if bound, set := most[corev1.ResourceMemory]; set && bound.Cmp(floor) < 0 {
			most[corev1.ResourceMemory] = floor
		}
	} else {
		// A LimitRange may give the container a limit.
		policy["controlledValues"] = "RequestsOnly"
	}
	for field, amounts := range map[string]corev1.ResourceList{"minAllowed": least, "maxAllowed": most} {
		if len(amounts) > 0 {
			policy[field] = quantities(amounts)
		}
	}
	return policy
}

func quantities(list corev1.ResourceList) map[string]any {
	out := map[string]any{}
	for name, amount := range list {
		out[string(name)] = amount.String()
	}
	return out
}

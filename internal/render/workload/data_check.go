// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"cmp"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/utils/ptr"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
)

// Move says what gets a new location. With a Move, the audit only answers whether that location has the data.
type Move string

// The moves.
const (
	MoveStorage  Move = "storage"
	MoveDatabase Move = "database"
	MoveBoth     Move = "both"
	// MoveTakeover compares the names with those of another Cinder. Its termination message has the lines of takeover.py.
	MoveTakeover Move = "takeover"
)

// LabelDataCheck is on each Job of DataCheck.
const LabelDataCheck = "cinder.c5c3.io/data-check"

// DataCheckFormat is the termination message of a Job that has not found all data.
const DataCheckFormat = "missing=%d unchecked=%d example=%s writers=%d"

// dataCheckDeadline is in seconds. A pod waits without end for an export that cannot be mounted. The watch
// for heartbeats, which takes two of their intervals, comes on top.
const dataCheckDeadline int64 = 600

// DataCheck renders a Job that succeeds if a service would find its data. It only reads. Another key runs it again.
func DataCheck(c *v1alpha1.Cinder, f render.Facts, name, key string, service *appsv1.Deployment, task AuditRequest) (*batchv1.Job, error) {
	template, err := AuditPod(c, service, task, resource.MustParse(AuditMemory))
	if err != nil {
		return nil, err
	}
	template.Labels[render.LabelComponent] = render.ComponentJob
	container := &template.Spec.Containers[0]
	container.ReadinessProbe, container.Resources, container.Env = nil, checkResources(c), withoutServiceUser(c, container.Env)
	if task.Moves != MoveStorage || f.MigrationSecret != "" {
		container.Env = withVariables(container.Env,
			fromSecret("OS_DATABASE__CONNECTION", cmp.Or(f.MigrationSecret, render.DBConnectionName(c.Name)), render.KeyMigration),
			fromSecret("OS_DATABASE__FORMER_CONNECTION", render.DBConnectionName(c.Name), render.KeyConnection))
	}
	if task.Former != nil {
		addFormerDatabaseTLS(&template.Spec, task.Former)
	}
	annotations := connectsWith(f.MigrationHash)
	if task.Early {
		annotations[annotationEarly] = "true"
	}
	check := job(c, f, jobIntent{
		name: name, rerun: key, annotations: annotations, deadline: dataCheckDeadline + 2*task.ReportInterval, failsAtOnce: []int32{exitInUse},
	})
	check.Labels[LabelDataCheck] = "true"
	check.Spec.Template = *template
	check.Annotations[render.AnnotationJobHash] = jobHash(check)
	return check, nil
}

// addFormerDatabaseTLS mounts the TLS files of another pod. Their Secrets may be gone with a lost database.
func addFormerDatabaseTLS(pod, former *corev1.PodSpec) {
	i := slices.IndexFunc(former.Volumes, func(v corev1.Volume) bool { return v.Name == volumeDatabaseTLS && v.Projected != nil })
	if i < 0 {
		return
	}
	volume := former.Volumes[i].DeepCopy()
	volume.Name = "former-" + volumeDatabaseTLS
	for _, source := range volume.Projected.Sources {
		if source.Secret != nil {
			source.Secret.Optional = new(true)
		}
	}
	pod.Volumes = append(pod.Volumes, *volume)
	pod.Containers[0].VolumeMounts = append(pod.Containers[0].VolumeMounts, corev1.VolumeMount{Name: volume.Name, MountPath: render.FormerDatabaseTLSDir, ReadOnly: true})
}

// checkResources returns those of all Jobs, which fit the LimitRange of the namespace. Only their default is too small.
func checkResources(c *v1alpha1.Cinder) corev1.ResourceRequirements {
	resources := c.Spec.EffectiveJob().Resources
	if own := ptr.Deref(ptr.Deref(c.Spec.Jobs, v1alpha1.JobSpec{}).Resources, corev1.ResourceRequirements{}); own.Limits.Memory().IsZero() && own.Requests.Memory().IsZero() {
		memory := resource.MustParse(AuditMemory)
		resources.Limits[corev1.ResourceMemory], resources.Requests[corev1.ResourceMemory] = memory, memory
	}
	return resources
}

const annotationEarly = "cinder.c5c3.io/early"

// IsEarly reports whether a Job of DataCheck has begun before the Cinder's turn.
func IsEarly(j *batchv1.Job) bool { return j.Annotations[annotationEarly] != "" }

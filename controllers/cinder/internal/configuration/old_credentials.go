// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package configuration

import (
	"context"
	"errors"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/jobstatus"
	"c5c3.io/cinder-operator/internal/podstatus"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/conf"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// pruneSecretConfig deletes old revisions of secret.conf. It keeps no history after the last credential
// has left the spec.
func pruneSecretConfig(ctx context.Context, p *pass.Pass) error {
	base := render.SecretConfigBase(p.Cinder.Name)
	if p.Facts.SecretConfigName == "" {
		return p.Scope.DeleteUnusedRevisions(ctx, &corev1.Secret{}, base)
	}
	return p.Scope.PruneRevisions(ctx, &corev1.Secret{}, base, p.Facts.SecretConfigName)
}

// deleteConfigWithCredentials deletes the revisions into which an earlier version of the operator wrote
// credentials of spec.extraConfig. As history they would stay until three more changes of the
// configuration. It waits until no pod can need them.
func deleteConfigWithCredentials(ctx context.Context, p *pass.Pass) error {
	if p.Facts.SecretConf == "" {
		return nil
	}
	var configMaps corev1.ConfigMapList
	if err := p.Scope.List(ctx, &configMaps, nil); err != nil {
		return err
	}
	for i := range configMaps.Items {
		old := &configMaps.Items[i]
		if !conf.HasCredential(old.Data[render.KeyCinderConf], p.Facts.Config[render.KeyCinderConf]) {
			continue
		}
		if needed, err := mayMount(ctx, p, old.Name); err != nil || needed {
			return err
		}
		if err := p.DeleteChild(ctx, old); err != nil {
			return err
		}
	}
	return nil
}

// mayMount reports whether a pod of the Cinder mounts a ConfigMap, or may still start with it.
func mayMount(ctx context.Context, p *pass.Pass, configMap string) (bool, error) {
	mounts := func(template corev1.PodTemplateSpec) bool {
		name, _ := workload.MountedConfig(template)
		return name == configMap
	}
	var live appsv1.DeploymentList
	var jobList batchv1.JobList
	var cronJobs batchv1.CronJobList
	if err := errors.Join(p.Scope.List(ctx, &live, nil), p.Scope.List(ctx, &jobList, nil), p.Scope.List(ctx, &cronJobs, nil)); err != nil {
		return false, err
	}
	return slices.ContainsFunc(live.Items, func(d appsv1.Deployment) bool {
		return mounts(d.Spec.Template) || !podstatus.Observed(&d) || podstatus.OldPods(&d) > 0
	}) || slices.ContainsFunc(jobList.Items, func(j batchv1.Job) bool {
		return !jobstatus.Ended(&j) && mounts(j.Spec.Template)
	}) || slices.ContainsFunc(cronJobs.Items, func(j batchv1.CronJob) bool { return mounts(j.Spec.JobTemplate.Spec.Template) }), nil
}

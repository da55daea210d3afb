// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package configuration

import (
	"context"
	"errors"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/jobstatus"
	"c5c3.io/cinder-operator/internal/podstatus"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// podUse says which scripts and ConfigMaps the pods of a Cinder may need. The zero value keeps all of them.
type podUse struct {
	// keys are the keys of the scripts, and configMaps the ConfigMaps, with which a workload can start a pod.
	keys, configMaps sets.Set[string]
	// replaced says that no pod of an earlier template can start. complete says that all rollouts are complete.
	replaced, complete bool
}

// canDelete keeps code for terminating pods too. A credential does not wait for new pods, which may never be available.
func (u podUse) canDelete(m corev1.ConfigMap) bool {
	unused := !u.configMaps.Has(m.Name)
	if _, isConfig := m.Data[render.KeyCinderConf]; isConfig {
		return unused && u.replaced
	}
	return unused && u.complete
}

// readUse reads the workloads from the cache. If that allows a removal, it reads them again from the API server,
// because the cache may lack a workload.
func readUse(ctx context.Context, p *pass.Pass, removes func(podUse) bool) (podUse, error) {
	use, err := useOf(p, func(list client.ObjectList) error { return p.Scope.ListShared(ctx, list, nil) })
	if err != nil || !removes(use) {
		return use, err
	}
	return useOf(p, func(list client.ObjectList) error {
		err := p.Target.APIReader().List(ctx, list, client.InNamespace(p.Cinder.TargetNamespace()), client.MatchingLabels(render.CommonLabels(p.Cinder.Name)))
		if err != nil {
			return fmt.Errorf("list %T of %s/%s on %s: %w", list, p.Cinder.TargetNamespace(), p.Cinder.Name, p.Target, err)
		}
		return nil
	})
}

func useOf(p *pass.Pass, list func(client.ObjectList) error) (podUse, error) {
	var deployments appsv1.DeploymentList
	var cronJobs batchv1.CronJobList
	var jobs batchv1.JobList
	// In this order, a Job that a CronJob has just created from its earlier template is in the list.
	if err := errors.Join(list(&deployments), list(&cronJobs), list(&jobs)); err != nil {
		return podUse{}, err
	}
	use := podUse{keys: sets.New[string](), configMaps: sets.New[string](), replaced: true, complete: true}
	add := func(template corev1.PodTemplateSpec) {
		use.keys.Insert(workload.MountedKeys(template, render.ScriptFilesName(p.Cinder.Name))...)
		for _, volume := range template.Spec.Volumes {
			if volume.ConfigMap != nil {
				use.configMaps.Insert(volume.ConfigMap.Name)
			}
		}
	}
	for _, d := range deployments.Items {
		add(d.Spec.Template)
		use.replaced = use.replaced && podstatus.Observed(&d) && podstatus.OldPods(&d) <= 0
		use.complete = use.complete && podstatus.ProgressOf(&d, p.TargetNow()).Complete
	}
	for _, cronJob := range cronJobs.Items {
		add(cronJob.Spec.JobTemplate.Spec.Template)
	}
	for _, job := range jobs.Items {
		if !jobstatus.Ended(&job) {
			add(job.Spec.Template)
		}
	}
	return use, nil
}

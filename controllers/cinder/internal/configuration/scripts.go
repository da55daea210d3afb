// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package configuration

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/jobstatus"
	"c5c3.io/cinder-operator/internal/podstatus"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/scripts"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/projection"
)

// ApplyScripts applies the ConfigMap with the scripts. The scripts of earlier operators stay while a pod may
// need them. They are old keys of that ConfigMap, or revisions: ConfigMaps with one version of all scripts.
func ApplyScripts(ctx context.Context, p *pass.Pass) error {
	var detaching []string
	for _, b := range p.Facts.DeletedBackends() {
		count, _ := b.EffectiveReplicas(&p.Cinder.Spec)
		for _, replica := range render.Replicas(p.Cinder.Name, b.Name, count) {
			detaching = append(detaching, replica.Host(b.ServiceHost()))
		}
	}
	cached, revisions, err := scriptConfigMaps(ctx, p)
	if err != nil {
		return err
	}
	var use scriptUse
	intent := func(live *corev1.ConfigMap) *corev1.ConfigMap {
		configMap := scripts.ConfigMap(p.Cinder, detaching...)
		configMap.Labels[projection.LabelMetadataOnly] = "true"
		if live != nil {
			scripts.AddOld(configMap.Data, live.Data, use.keysToKeep(live, cached))
		}
		return configMap
	}
	if old := scripts.OldKeys(cached.Data); len(old)+len(revisions) > 0 {
		if use, err = readScriptUse(p, func(list client.ObjectList) error { return p.Scope.List(ctx, list, nil) }); err != nil {
			return err
		}
		// The cache may not show a workload that needs what this pass is about to remove.
		if len(scripts.OldKeys(intent(cached).Data)) < len(old) || slices.ContainsFunc(revisions, use.canDelete) {
			if use, err = readScriptUse(p, func(list client.ObjectList) error { return listLive(ctx, p, list) }); err != nil {
				return err
			}
		}
	}
	// ApplyFrom would read all scripts from the API server.
	if !hasScripts(p, cached, intent(cached)) {
		if _, err := pass.ApplyFrom(ctx, p, intent); err != nil {
			return err
		}
	}
	p.Facts.ScriptKeys = scripts.Keys()

	var errs []error
	for _, revision := range revisions {
		switch {
		case use.canDelete(revision):
			errs = append(errs, p.DeleteChild(ctx, revision))
		case use.byDeployments.Has(revision.Name):
			// Its pods must learn which backends are being detached. Without the label, 0.5.0 discards the record after a rollback.
			next := scripts.Revision(p.Cinder, revision.Name, revision.Data, detaching...)
			next.Labels[projection.LabelRevisionBase] = render.OldScriptsName(p.Cinder.Name)
			_, err := pass.Apply(ctx, p, next)
			errs = append(errs, err)
		}
	}
	return errors.Join(errs...)
}

// scriptConfigMaps reads the ConfigMaps with scripts from the cache. current has only its keys, and is empty if it
// does not exist.
func scriptConfigMaps(ctx context.Context, p *pass.Pass) (current *corev1.ConfigMap, revisions []*corev1.ConfigMap, err error) {
	var list corev1.ConfigMapList
	if err := p.Scope.ListShared(ctx, &list, nil); err != nil {
		return nil, nil, err
	}
	base := render.OldScriptsName(p.Cinder.Name)
	for i := range list.Items {
		item := &list.Items[i]
		holdsScripts := item.Name == base || render.IsRevision(item.Name, base)
		if holdsScripts && item.DeletionTimestamp.IsZero() {
			revisions = append(revisions, item)
		}
	}
	current, err = p.Scope.Keys(ctx, render.ScriptFilesName(p.Cinder.Name))
	if apierrors.IsNotFound(err) {
		return &corev1.ConfigMap{}, revisions, nil
	}
	return current, revisions, err
}

// hasScripts reports whether an apply of intent would leave a ConfigMap as it is. Keys and annotations tell the
// content. Keys of other writers do not count.
func hasScripts(p *pass.Pass, have, intent *corev1.ConfigMap) bool {
	for key := range intent.Data {
		if _, ok := have.Data[key]; !ok {
			return false
		}
	}
	lacksOwner := p.Target.IsHub() && !metav1.IsControlledBy(have, p.Cinder)
	if lacksOwner || !have.DeletionTimestamp.IsZero() {
		return false
	}
	return slices.Equal(scripts.OldKeys(have.Data), scripts.OldKeys(intent.Data)) &&
		labels.SelectorFromValidatedSet(intent.Labels).Matches(labels.Set(have.Labels)) &&
		labels.SelectorFromValidatedSet(intent.Annotations).Matches(labels.Set(have.Annotations))
}

// scriptUse says which scripts the pods of a Cinder may need. The zero value keeps all of them.
type scriptUse struct {
	// keys are the keys, and configMaps the ConfigMaps, from which a workload can start a pod.
	keys, configMaps sets.Set[string]
	// byDeployments is the part of configMaps that Deployments name.
	byDeployments sets.Set[string]
	// complete says that all rollouts are complete. Otherwise pods of unknown templates may exist.
	complete bool
}

func readScriptUse(p *pass.Pass, list func(client.ObjectList) error) (scriptUse, error) {
	var live appsv1.DeploymentList
	var cronJobs batchv1.CronJobList
	var jobList batchv1.JobList
	// In this order, a Job that a CronJob has just created from its earlier template is in the list.
	if err := errors.Join(list(&live), list(&cronJobs), list(&jobList)); err != nil {
		return scriptUse{}, err
	}
	return scriptUseOf(render.ScriptFilesName(p.Cinder.Name), live.Items, cronJobs.Items, jobList.Items, p.Now()), nil
}

func scriptUseOf(configMap string, live []appsv1.Deployment, cronJobs []batchv1.CronJob, jobList []batchv1.Job, now time.Time) scriptUse {
	use := scriptUse{keys: sets.New[string](), configMaps: sets.New[string](), complete: true}
	add := func(template corev1.PodTemplateSpec) {
		use.keys.Insert(workload.MountedKeys(template, configMap)...)
		use.configMaps.Insert(workload.MountedScripts(template))
	}
	for i := range live {
		add(live[i].Spec.Template)
		use.complete = use.complete && podstatus.ProgressOf(&live[i], now).Complete
	}
	use.byDeployments = maps.Clone(use.configMaps)
	for i := range cronJobs {
		add(cronJobs[i].Spec.JobTemplate.Spec.Template)
	}
	for i := range jobList {
		if !jobstatus.Ended(&jobList[i]) {
			add(jobList[i].Spec.Template)
		}
	}
	return use
}

// keysToKeep returns the old keys of live that must stay. Those that a workload names come first, in case
// not all fit. A key that was not in the cache stays, because the workloads were not read for it.
func (u scriptUse) keysToKeep(live, cached *corev1.ConfigMap) []string {
	var named, others []string
	for _, key := range scripts.OldKeys(live.Data) {
		switch _, seen := cached.Data[key]; {
		case u.keys.Has(key):
			named = append(named, key)
		case !u.complete || !seen:
			others = append(others, key)
		}
	}
	return append(named, others...)
}

func (u scriptUse) canDelete(revision *corev1.ConfigMap) bool {
	return u.complete && !u.configMaps.Has(revision.Name)
}

// listLive lists workloads of the Cinder from the API server.
func listLive(ctx context.Context, p *pass.Pass, list client.ObjectList) error {
	err := p.Target.APIReader().List(ctx, list, client.InNamespace(p.Cinder.TargetNamespace()), client.MatchingLabels(render.CommonLabels(p.Cinder.Name)))
	if err != nil {
		return fmt.Errorf("list %T of %s/%s on %s: %w", list, p.Cinder.TargetNamespace(), p.Cinder.Name, p.Target, err)
	}
	return nil
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package configuration

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/scripts"
	"c5c3.io/cinder-operator/projection"
)

// ApplyScripts applies the ConfigMap with the scripts. The keys of earlier operators stay while a pod may need them.
func ApplyScripts(ctx context.Context, p *pass.Pass) error {
	cached, err := p.Scope.Keys(ctx, render.ScriptFilesName(p.Cinder.Name))
	if apierrors.IsNotFound(err) {
		cached = &corev1.ConfigMap{}
	} else if err != nil {
		return err
	}
	var use podUse
	if old := scripts.OldKeys(cached.Data); len(old) > 0 {
		if use, err = readUse(ctx, p, func(use podUse) bool { return len(use.keysToKeep(cached, cached)) < len(old) }); err != nil {
			return err
		}
	}
	intent := func(live *corev1.ConfigMap) *corev1.ConfigMap {
		configMap := scripts.ConfigMap(p.Cinder, detachingHosts(p)...)
		configMap.Labels[projection.LabelMetadataOnly] = "true"
		if live != nil {
			scripts.AddOld(configMap.Data, live.Data, use.keysToKeep(live, cached))
		}
		return configMap
	}
	// ApplyFrom would read all scripts from the API server.
	if !hasScripts(p, cached, intent(cached)) {
		if _, err := pass.ApplyFrom(ctx, p, intent); err != nil {
			return err
		}
	}
	p.Facts.ScriptKeys = scripts.Keys()
	return nil
}

// detachingHosts returns the hosts of the volume backends that are being deleted.
func detachingHosts(p *pass.Pass) (hosts []string) {
	for _, b := range p.Facts.DeletedBackends() {
		count, _ := b.EffectiveReplicas(&p.Cinder.Spec)
		for _, replica := range render.Replicas(p.Cinder.Name, b.Name, count) {
			hosts = append(hosts, replica.Host(b.ServiceHost()))
		}
	}
	return hosts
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

// keysToKeep returns the old keys of live that must stay. Those that a workload names come first, in case
// not all fit. A key that was not in the cache stays, because the workloads were not read for it.
func (u podUse) keysToKeep(live, cached *corev1.ConfigMap) []string {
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

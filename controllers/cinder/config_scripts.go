// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/scripts"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/projection"
)

// applyScripts applies the ConfigMap with the scripts of this operator. The versions that pods still mount keep
// their scripts, but must learn which backends are being detached.
func applyScripts(ctx context.Context, p *pass.Pass) error {
	var detaching []string
	for _, b := range p.Facts.DeletedBackends() {
		detaching = append(detaching, b.ServiceHost())
	}
	base, current := render.ScriptsName(p.Cinder.Name), scripts.ConfigMap(p.Cinder, detaching...)
	apply := func(version *corev1.ConfigMap) error {
		version.Labels[projection.LabelRevisionBase] = base
		_, err := pass.Apply(ctx, p, version)
		return err
	}
	if err := apply(current); err != nil {
		return err
	}
	deployments, err := p.Deployments(ctx)
	if err != nil {
		return err
	}
	done := map[string]bool{"": true, current.Name: true}
	for _, d := range deployments {
		name, live := workload.MountedScripts(d.Spec.Template), &corev1.ConfigMap{}
		if done[name] || name != base && !pass.IsRevision(name, base) {
			continue
		}
		done[name] = true
		if err = p.Scope.Get(ctx, name, live); err == nil && live.DeletionTimestamp.IsZero() {
			err = apply(scripts.Version(p.Cinder, name, live.Data, detaching...))
		}
		if err != nil && !apierrors.IsNotFound(err) {
			return err
		}
	}
	p.Facts.ScriptsName = current.Name
	return p.Scope.PruneRevisions(ctx, &corev1.ConfigMap{}, base, current.Name)
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package restarts

import (
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"

	"c5c3.io/cinder-operator/api/admission"
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/assembly"
)

// Of returns the services that exist before and after a change, and restart: api, scheduler,
// volume-<backend>, backup and backup-<zone>, in this order. A backup service or a replica that stops counts too, because it may
// have running work. The error says why specs cannot be rendered.
func Of(before, after admission.Specs) ([]string, error) {
	children := newMemory()
	is, err := assemble(after, children)
	if err != nil {
		return nil, err
	}
	was, err := assemble(before, children)
	if err != nil {
		return nil, fmt.Errorf("the stored spec is invalid, so the services run with an earlier one: %w", err)
	}
	var names []string
	for _, service := range is.services {
		i := slices.IndexFunc(was.services, func(old assembly.Service) bool { return old.Name == service.Name })
		if i < 0 {
			continue
		}
		label, restarts, err := compare(was.services[i], service, children)
		if err != nil {
			return nil, err
		}
		if restarts {
			names = append(names, label)
		}
	}
	for _, zone := range slices.Sorted(maps.Keys(was.backups)) {
		// Of several targets in a zone, the controller uses the only one that has credentials, or else none.
		if len(was.backups[zone]) > 1 && !meta.IsStatusConditionTrue(before.Cinder.Status.Conditions, v1alpha1.ConditionBackupBackendReady) {
			continue
		}
		restarts, err := backupRestarts(was.backups[zone], is.backups[zone], children)
		if err != nil {
			return nil, err
		}
		if restarts {
			names = append(names, render.BackupReplica("", zone).Component())
		}
	}
	return names, nil
}

// backupRestarts compares the backup service of a zone for each target that may be in use. Another set of targets may
// stop the service.
func backupRestarts(was, is map[string]assembly.Service, children *memory) (bool, error) {
	targets := slices.Sorted(maps.Keys(was))
	if len(targets) > 0 && !slices.Equal(targets, slices.Sorted(maps.Keys(is))) {
		return true, nil
	}
	for _, target := range targets {
		if _, restarts, err := compare(was[target], is[target], children); err != nil || restarts {
			return restarts, err
		}
	}
	return false, nil
}

// compare creates the Deployment of was, and applies is over it. label is the component label of the pods.
func compare(was, is assembly.Service, children *memory) (label string, restarts bool, err error) {
	children.deployment = nil
	var templates []corev1.PodTemplateSpec
	for _, service := range []assembly.Service{was, is} {
		if service, err = service.Over(children); err != nil {
			return "", false, err
		}
		children.deployment = service.Render()
		templates = append(templates, children.deployment.Spec.Template)
	}
	upgrade := was.Cinder.Spec.OpenStackRelease != is.Cinder.Spec.OpenStackRelease
	shrinks := is.Replicas() < was.Replicas()
	return templates[1].Labels[render.LabelComponent], upgrade || shrinks || !equality.Semantic.DeepEqual(templates[0], templates[1]), nil
}

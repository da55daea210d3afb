// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package backends

import (
	"context"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/deployments"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render"
)

// On a rebuilt hub, a Cinder may be created before its CinderBackends and its CinderBackupBackends,
// while its services still run. Without the checks below, the first pass would treat the missing
// resources as deleted, and stop the volume services. The checks apply until the step of these
// services has run once.

// servicesWithoutBackend returns a message about volume services that run without a CinderBackend; empty if there are none.
func servicesWithoutBackend(ctx context.Context, p *pass.Pass) (string, error) {
	if !p.HadReason(v1alpha1.ConditionVolumeServicesReady, v1alpha1.ReasonPending) {
		return "", nil
	}
	live, err := volumeServicesWithoutBackend(ctx, p)
	var missing []string
	for i := range live {
		missing = append(missing, withoutBackendMessage(p, &live[i], "the CinderBackend "+backendOf(&live[i])))
	}
	return strings.Join(missing, "; "), err
}

// backupServicesWithoutBackend is the same for backup services.
func backupServicesWithoutBackend(ctx context.Context, p *pass.Pass) (string, error) {
	if !p.HadReason(v1alpha1.ConditionBackupServiceReady, v1alpha1.ReasonPending) {
		return "", nil
	}
	live, err := backupServicesWithoutTarget(ctx, p)
	var missing []string
	for i := range live {
		missing = append(missing, withoutBackendMessage(p, &live[i], "its CinderBackupBackend"))
	}
	return strings.Join(missing, "; "), err
}

// Gone names a backend that is being deleted, or whose service runs without it; empty if there is none.
func Gone(ctx context.Context, p *pass.Pass) (string, error) {
	for i := range p.Backends {
		if !p.Backends[i].DeletionTimestamp.IsZero() {
			return "CinderBackend " + p.Backends[i].Name, nil
		}
	}
	switch live, err := volumeServicesWithoutBackend(ctx, p); {
	case err != nil:
		return "", err
	case len(live) > 0:
		return "CinderBackend " + backendOf(&live[0]), nil
	}
	if live, err := backupServicesWithoutTarget(ctx, p); len(live) == 0 {
		return "", err
	}
	return "the CinderBackupBackend", nil
}

func volumeServicesWithoutBackend(ctx context.Context, p *pass.Pass) ([]appsv1.Deployment, error) {
	live, err := deployments.ListVolumeServices(ctx, p)
	expected := map[string]bool{}
	for i := range p.Backends {
		for _, replica := range render.AllReplicas(p.Cinder.Name, p.Backends[i].Name) {
			expected[replica.Name()] = true
		}
	}
	return slices.DeleteFunc(live, func(d appsv1.Deployment) bool { return expected[d.Name] || !d.DeletionTimestamp.IsZero() }), err
}

func backendOf(d *appsv1.Deployment) string {
	_, backend, _ := strings.Cut(d.Labels[render.LabelComponent], "-")
	return backend
}

func backupServicesWithoutTarget(ctx context.Context, p *pass.Pass) ([]appsv1.Deployment, error) {
	live, err := deployments.List(ctx, p)
	return slices.DeleteFunc(live, func(d appsv1.Deployment) bool {
		zone, isBackup := render.BackupZoneOf(d.Labels[render.LabelComponent])
		return !isBackup || !d.DeletionTimestamp.IsZero() || p.HasBackupTarget(zone)
	}), err
}

func withoutBackendMessage(p *pass.Pass, d *appsv1.Deployment, resource string) string {
	return fmt.Sprintf("Deployment %s/%s runs on %s, but %s does not exist: create it, or delete the Deployment", d.Namespace, d.Name, p.Target, resource)
}

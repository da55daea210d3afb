// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package backends

import (
	"context"
	"fmt"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/deployments"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render"
)

// On a rebuilt hub, a Cinder may be created before its CinderBackends and its CinderBackupBackend,
// while its services still run. Without the checks below, the first pass would treat the missing
// resources as deleted, and stop the volume services. The checks apply until the step of these
// services has run once.

// servicesWithoutBackend returns a message about volume services that run without a CinderBackend;
// empty if there are none. known are the existing CinderBackends.
func servicesWithoutBackend(ctx context.Context, p *pass.Pass, known []v1alpha1.CinderBackend) (string, error) {
	if !p.HadReason(v1alpha1.ConditionVolumeServicesReady, v1alpha1.ReasonPending) {
		return "", nil
	}
	live, err := deployments.ListVolumeServices(ctx, p)
	expected := map[string]bool{}
	for i := range known {
		for _, replica := range render.AllReplicas(p.Cinder.Name, known[i].Name) {
			expected[replica.Name()] = true
		}
	}
	var missing []string
	for _, d := range live {
		if !expected[d.Name] && d.DeletionTimestamp.IsZero() {
			_, backend, _ := strings.Cut(d.Labels[render.LabelComponent], "-")
			missing = append(missing, withoutBackendMessage(p, &d, fmt.Sprintf("the CinderBackend %s", backend)))
		}
	}
	return strings.Join(missing, "; "), err
}

// backupServiceWithoutBackend returns a message if the backup service runs without a
// CinderBackupBackend; else it returns nothing.
func backupServiceWithoutBackend(ctx context.Context, p *pass.Pass, known []v1alpha1.CinderBackupBackend) (string, error) {
	if len(known) > 0 || !p.HadReason(v1alpha1.ConditionBackupServiceReady, v1alpha1.ReasonPending) {
		return "", nil
	}
	var live appsv1.Deployment
	switch err := p.Scope.Get(ctx, render.BackupName(p.Cinder.Name), &live); {
	case apierrors.IsNotFound(err):
		return "", nil
	case err != nil:
		return "", err
	case !live.DeletionTimestamp.IsZero():
		return "", nil
	}
	return withoutBackendMessage(p, &live, "its CinderBackupBackend"), nil
}

func withoutBackendMessage(p *pass.Pass, d *appsv1.Deployment, resource string) string {
	return fmt.Sprintf("Deployment %s/%s runs on %s, but %s does not exist: create it, or delete the Deployment", d.Namespace, d.Name, p.Target, resource)
}

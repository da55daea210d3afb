// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package backends

import (
	"context"

	appsv1 "k8s.io/api/apps/v1"

	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// WithdrawHostAccess deletes the Deployments whose pods are root on their node, if the namespace may not
// have such pods. It runs before the steps, because a tenant can make any step wait. The pods get their
// grace period, and the steps create the backup service again without that access.
func WithdrawHostAccess(ctx context.Context, p *pass.Pass) error {
	if p.Facts.HostAccessRefusal == "" {
		return nil
	}
	return stopReplicas(ctx, p, func(d *appsv1.Deployment) bool { return workload.HasHostAccess(d.Spec.Template) })
}

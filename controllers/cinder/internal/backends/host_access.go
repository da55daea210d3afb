// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package backends

import (
	"context"
	"errors"

	"c5c3.io/cinder-operator/controllers/cinder/internal/deployments"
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
	live, err := deployments.List(ctx, p)
	errs := []error{err}
	for i := range live {
		if d := &live[i]; workload.HasHostAccess(d.Spec.Template) {
			errs = append(errs, stopReplica(ctx, p, d))
		}
	}
	return errors.Join(errs...)
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder

import (
	"context"

	ctrl "sigs.k8s.io/controller-runtime"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/backends"
	"c5c3.io/cinder-operator/controllers/cinder/internal/database"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/controllers/pipeline"
)

// holdUndecodable replaces the steps for a Cinder whose spec lacks a value that could not be decoded. The steps
// would apply the default instead. Only the protection of the database and of the nodes goes on.
func (r *Reconciler) holdUndecodable(ctx context.Context, p *pass.Pass, why error) (ctrl.Result, error) {
	pipeline.LogEarlyEnd(ctx, "", why.Error())
	p.SetFalse(v1alpha1.ConditionSecretsReady, v1alpha1.ReasonConfigError, "the operator cannot read the spec, and leaves the services as they are: %v", why)
	database.Retain(ctx, p)
	if err := backends.WithdrawHostAccess(ctx, p); err != nil {
		return r.endPass(ctx, p, err)
	}
	return ctrl.Result{RequeueAfter: r.Intervals.Resync}, nil
}

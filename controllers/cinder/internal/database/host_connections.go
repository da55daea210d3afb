// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package database

import (
	"context"
	"errors"
	"fmt"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/jobs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/address"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// reportHostConnections warns if a db-sync Job has found that a server on spec.database.host allows
// fewer connections than the Cinder may open. No condition says so, because the operator would not
// learn of a later change of the server. The migration counts even if the pod cannot be read.
func reportHostConnections(ctx context.Context, p *pass.Pass, job *batchv1.Job) {
	if p.Cinder.Spec.Database.Managed() {
		return
	}
	output, err := jobs.Output(ctx, p, job)
	pods, countErr := countVolumeServices(ctx, p)
	if err := errors.Join(err, countErr); err != nil {
		log.FromContext(ctx).Error(err, "read the connection limits of the database server")
		return
	}
	need := int64(render.PeakConnections(p.Cinder, pods))
	if option, allowed := exceededLimit(output, need); option != "" {
		p.RecordEvent(corev1.EventTypeWarning, v1alpha1.EventTooFewDatabaseConnections,
			"the database server %s allows %d connections, but this Cinder may open %d, so requests can fail under load; raise %s there",
			address.DatabaseHost(p.Cinder), allowed, need, option)
	}
}

// exceededLimit returns the lower limit in the termination message of a db-sync Job, if it is below
// need. Otherwise option is empty.
func exceededLimit(message string, need int64) (option string, allowed int64) {
	var server, account int64
	if _, err := fmt.Sscanf(message, workload.ServerLimitsFormat, &server, &account); err != nil {
		return "", 0
	}
	switch {
	case account > 0 && account < min(server, need):
		return "max_user_connections", account
	case server < need:
		return "max_connections", server
	}
	return "", 0
}

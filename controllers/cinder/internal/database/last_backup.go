// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package database

import (
	"cmp"
	"context"
	"fmt"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/inputs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
)

// ReportLastBackup writes status.lastDBBackupTime and DBBackupReady. The CronJob runs without the operator, so call it in every pass.
func ReportLastBackup(ctx context.Context, p *pass.Pass) {
	const typ = v1alpha1.ConditionDBBackupReady
	cr := p.Cinder
	switch secrets := meta.FindStatusCondition(*p.Conditions(), v1alpha1.ConditionSecretsReady); {
	case cr.Spec.DBBackup == nil:
		cr.Status.LastDBBackupTime, cr.Status.DBBackupExpectedSince = nil, nil
		meta.RemoveStatusCondition(p.Conditions(), typ)
		return
	case secrets != nil && secrets.Reason == v1alpha1.ReasonTargetClusterUnavailable:
		p.SetUnknown(typ, v1alpha1.ReasonTargetClusterUnavailable, "the cluster of the CronJob is unavailable; SecretsReady says why")
		return
	case p.Scope == nil:
		return
	}
	cron, problem, err := inputs.BackupCronJob(ctx, p)
	switch {
	case err != nil:
		p.SetUnknown(typ, v1alpha1.ReasonReconcileError, err.Error())
		return
	case problem != "":
		p.SetFalse(typ, v1alpha1.ReasonCronJobUnusable, "%s", problem)
		return
	}
	last := lastBackupTime(cr, cron)
	since := cmp.Or(last, cr.Status.DBBackupExpectedSince, &cron.CreationTimestamp)
	cr.Status.LastDBBackupTime, cr.Status.DBBackupExpectedSince = last, nil
	if last == nil {
		cr.Status.DBBackupExpectedSince = since
	}
	maxAge, name := cr.Spec.DBBackup.MaxAge.Or(v1alpha1.DefaultDBBackupMaxAge), fmt.Sprintf("CronJob %s/%s on %s", cr.TargetNamespace(), cron.Name, p.Target)
	switch {
	case p.TargetNow().Sub(since.Time) > maxAge:
		p.SetFalse(typ, v1alpha1.ReasonDBBackupOverdue, "%s has made no backup since %s, which is longer than spec.dbBackup.maxAge; look at its schedule and its Jobs",
			name, since.UTC().Format(time.RFC3339))
	case last == nil:
		p.SetUnknown(typ, v1alpha1.ReasonPending, name+" has made no backup yet")
	default:
		p.SetTrue(typ, v1alpha1.ReasonDBBackupRecent, name+" has made a recent backup")
	}
}

// lastBackupTime also counts the runs that the CronJob does not know: those before a migration, and those of a CronJob that it has
// replaced. It returns nil without any backup.
func lastBackupTime(cr *v1alpha1.Cinder, cron *batchv1.CronJob) (last *metav1.Time) {
	times := []*metav1.Time{cr.Status.LastDBBackupTime, cron.Status.LastSuccessfulTime}
	for _, backup := range cr.Status.DBBackups {
		times = append(times, backup.CompletionTime)
	}
	for _, at := range times {
		if last == nil || last.Before(at) {
			last = at
		}
	}
	return last
}

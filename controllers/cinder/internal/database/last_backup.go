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
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
)

// ReportLastBackup writes status.lastDBBackupTime and DBBackupReady. The CronJob runs without the operator, so call it in every pass.
func ReportLastBackup(ctx context.Context, p *pass.Pass) {
	const typ = v1alpha1.ConditionDBBackupReady
	cr := p.Cinder
	switch secrets := meta.FindStatusCondition(*p.Conditions(), v1alpha1.ConditionSecretsReady); {
	case cr.Spec.DBBackup == nil:
		cr.Status.LastDBBackupTime = nil
		meta.RemoveStatusCondition(p.Conditions(), typ)
		return
	case secrets != nil && secrets.Reason == v1alpha1.ReasonTargetClusterUnavailable:
		p.SetUnknown(typ, v1alpha1.ReasonTargetClusterUnavailable, "the cluster of the CronJob is unavailable; SecretsReady says why")
		return
	case p.Scope == nil:
		return
	}
	cron, problem, err := backupCronJob(ctx, p)
	switch {
	case err != nil:
		p.SetUnknown(typ, v1alpha1.ReasonReconcileError, err.Error())
		return
	case problem != "":
		p.SetFalse(typ, v1alpha1.ReasonCronJobUnusable, "%s", problem)
		return
	}
	last := lastBackupTime(cr, cron)
	cr.Status.LastDBBackupTime = last
	maxAge, name := cr.Spec.DBBackup.MaxAge.Or(v1alpha1.DefaultDBBackupMaxAge), fmt.Sprintf("CronJob %s/%s on %s", cr.Namespace, cron.Name, p.Target)
	switch since := cmp.Or(last, &cron.CreationTimestamp); {
	case p.Now().Sub(since.Time) > maxAge:
		p.SetFalse(typ, v1alpha1.ReasonDBBackupOverdue, "%s has made no backup since %s, which is longer than spec.dbBackup.maxAge; look at its schedule and its Jobs",
			name, since.UTC().Format(time.RFC3339))
	case last == nil:
		p.SetUnknown(typ, v1alpha1.ReasonPending, name+" has made no backup yet")
	default:
		p.SetTrue(typ, v1alpha1.ReasonDBBackupRecent, name+" has made a recent backup")
	}
}

// lastBackupTime also counts the runs before a migration, which the CronJob does not know. It returns nil without any backup.
func lastBackupTime(cr *v1alpha1.Cinder, cron *batchv1.CronJob) *metav1.Time {
	last := cron.Status.LastSuccessfulTime
	for _, backup := range cr.Status.DBBackups {
		if last == nil || last.Before(backup.CompletionTime) {
			last = backup.CompletionTime
		}
	}
	return last
}

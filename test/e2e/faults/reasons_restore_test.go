// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package faults

import (
	"bytes"
	"context"
	"errors"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

var restoreCases = []reasonCase{
	{"database-backup", onPlain, (*caseFixture).databaseBackup},
	{"data-check", onPlain, (*caseFixture).dataCheck},
	{"stop", onPlain, (*caseFixture).stop},
}

// backupCronJob returns a user's CronJob that a Cinder may run.
func backupCronJob(c *v1alpha1.Cinder) *batchv1.CronJob {
	return &batchv1.CronJob{
		Name: "dump", Namespace: c.Namespace, Labels: map[string]string{v1alpha1.LabelDBBackupFor: c.Name},
		Spec: batchv1.CronJobSpec{Schedule: "@yearly", JobTemplate: batchv1.JobTemplateSpec{Spec: batchv1.JobSpec{
			Template: corev1.PodTemplateSpec{Spec: corev1.PodSpec{
				RestartPolicy: corev1.RestartPolicyNever, Containers: []corev1.Container{{Name: "dump", Image: "registry.example.org/mariadb"}},
			}},
		}}},
	}
}

// databaseBackup checks an upgrade whose CronJob is missing, and then gets no node.
func (f *caseFixture) databaseBackup() {
	const typ, backups = v1alpha1.ConditionDatabaseReady, v1alpha1.ConditionDBBackupReady
	f.createCinder(func(c *v1alpha1.Cinder) {
		c.Spec.DBBackup, c.Spec.Reporter = &v1alpha1.DBBackupSpec{CronJobName: "dump"}, &v1alpha1.ReporterSpec{Enabled: new(false)}
	})
	f.waitCinder(isTrue(typ, v1alpha1.ReasonDatabaseSynced))
	f.setRelease("2026.2", "2026.2")
	f.waitCinder(isFalse(typ, v1alpha1.ReasonDBBackupFailed), isFalse(backups, v1alpha1.ReasonCronJobUnusable))
	cron := backupCronJob(f.cinder)
	cron.Spec.JobTemplate.Spec.Template.Spec.NodeSelector = map[string]string{"example.org/missing": "true"}
	f.cluster.Create(f, cron)
	f.changeCinder(func(c *v1alpha1.Cinder) { c.Spec.DBBackup.MaxAge = "0s" })
	f.waitCinder(isFalse(typ, v1alpha1.ReasonDBBackupInProgress), isFalse(backups, v1alpha1.ReasonDBBackupOverdue))
	harness.Change(f, f.cluster, cron, func(c *batchv1.CronJob) { c.Spec.JobTemplate.Spec.Template.Spec.NodeSelector = nil })
	f.changeCinder(func(c *v1alpha1.Cinder) { c.Spec.DBBackup.MaxAge = "" })
	f.waitCinder(isTrue(typ, v1alpha1.ReasonDatabaseSynced), isTrue(backups, v1alpha1.ReasonDBBackupRecent))
}

// stop checks a stop that waits for a purge, and starts whose check fails in each way.
func (f *caseFixture) stop() {
	const typ, check = v1alpha1.ConditionDatabaseReady, "cinder-db-check"
	f.createCinder(func(c *v1alpha1.Cinder) { c.Spec.Reporter = &v1alpha1.ReporterSpec{Enabled: new(false)} })
	f.waitCinder(isTrue(v1alpha1.ConditionDBPurgeReady, v1alpha1.ReasonDBPurgeScheduled))
	f.holdJob("by-hand")
	f.lab.Run(f, "kubectl", f.target, "--", "--namespace", f.ns, "create", "job", "by-hand", "--from=cronjob/cinder-db-purge")
	f.lab.Run(f, "kubectl", harness.HubName, "--", "--namespace", f.ns, "patch", "cinder", "cinder", "--type=merge", "--patch", `{"spec":{"stopped":true}}`)
	f.lab.WaitFor(f, harness.ReadyTimeout, f.cinder, harness.Want{Type: v1alpha1.ConditionReady, Message: "Job by-hand has not ended"})
	f.waitCinder(isUnknown(v1alpha1.ConditionSecretsReady, v1alpha1.ReasonStopping))
	f.deleteInBackground(&batchv1.Job{Namespace: f.ns, Name: "by-hand"})
	f.waitCinder(isUnknown(v1alpha1.ConditionSecretsReady, v1alpha1.ReasonStopped))
	// Flux removes a field that only kubectl manages.
	harness.Eventually(f, harness.ReadyTimeout, "the operator manages spec.stopped too", func(context.Context) error {
		f.lab.Hub.Get(f, client.ObjectKeyFromObject(f.cinder), f.cinder)
		for _, entry := range f.cinder.ManagedFields {
			if entry.Manager == "cinder-operator-annotations" && bytes.Contains(entry.FieldsV1.GetRawBytes(), []byte(`"f:stopped"`)) {
				return nil
			}
		}
		return errors.New("it does not")
	})

	f.holdJob(check)
	f.holdJob("restore-latest")
	f.lab.Run(f, "kubectl", f.target, "--", "--namespace", f.ns, "create", "job", "restore-latest", "--image=registry.example.org/mariadb")
	f.changeCinder(func(c *v1alpha1.Cinder) { c.Spec.Stopped = nil })
	f.waitCinder(isFalse(typ, v1alpha1.ReasonDBRestoreInProgress))
	f.deleteInBackground(&batchv1.Job{Namespace: f.ns, Name: "restore-latest"})
	f.reconcileAgain()
	f.waitJobRuns(check)
	f.waitCinder(isFalse(typ, v1alpha1.ReasonSchemaCheckInProgress))
	f.failJob(check)
	f.waitCinder(isFalse(typ, v1alpha1.ReasonSchemaCheckFailed))
	for _, state := range []string{"Empty", "Older", "Newer"} {
		f.lab.Run(f, "job-end", f.cluster.Name, "--namespace", f.ns, "--job", check, "--exit-code", "10", "--message", state)
		f.retryJob(check)
		f.waitCinder(isFalse(typ, "Schema"+state))
	}
}

// dataCheck checks a new export that lacks the volumes.
func (f *caseFixture) dataCheck() {
	const typ, check = v1alpha1.ConditionBackendsReady, "cinder-data-check-volume-nfs"
	f.createCinder()
	b := harness.Backend(f.cinder, "nfs")
	f.lab.Hub.Create(f, b)
	f.waitCinder(isTrue(v1alpha1.ConditionVolumeServicesReady, v1alpha1.ReasonAllVolumeServicesReady))
	f.holdJob(check)
	harness.Change(f, f.lab.Hub, b, func(b *v1alpha1.CinderBackend) { b.Spec.NFS.Path += "-other" })
	f.waitJobRuns(check)
	f.waitCinder(isFalse(typ, v1alpha1.ReasonDataCheckInProgress))
	f.lab.Run(f, "job-end", f.cluster.Name, "--namespace", f.ns, "--job", check, "--exit-code", "10")
	f.waitCinder(isFalse(typ, v1alpha1.ReasonDataCheckFailed))
}

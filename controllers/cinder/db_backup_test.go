// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

// backupCronJob creates the user's CronJob, and names it in the Cinder.
func (f *fixture) backupCronJob(forCinder string) *batchv1.CronJob {
	f.Helper()
	cron := &batchv1.CronJob{
		Name: "dump", Namespace: f.ns, Labels: map[string]string{v1alpha1.LabelDBBackupFor: forCinder},
		Spec: batchv1.CronJobSpec{Schedule: "@daily", JobTemplate: batchv1.JobTemplateSpec{Spec: batchv1.JobSpec{
			Template: corev1.PodTemplateSpec{Spec: corev1.PodSpec{
				RestartPolicy: corev1.RestartPolicyNever,
				// Charts with extra values repeat entries, and Kubernetes accepts that.
				ImagePullSecrets: []corev1.LocalObjectReference{{Name: "pull"}, {Name: "pull"}},
				Containers:       []corev1.Container{{Name: "dump", Image: "registry.example.org/mariadb", Env: []corev1.EnvVar{{Name: "TZ"}, {Name: "TZ"}}}},
			}},
		}}},
	}
	f.create(f.children, cron)
	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.DBBackup = &v1alpha1.DBBackupSpec{CronJobName: cron.Name} })
	return cron
}

// awaitBackupJob returns the name of the Job for which a migration waits.
func (f *fixture) awaitBackupJob() string {
	f.Helper()
	f.awaitSays(v1alpha1.ConditionDatabaseReady, metav1.ConditionFalse, v1alpha1.ReasonDBBackupInProgress, "Job cinder-db-backup-")
	all := f.get().Status.DBBackups
	return all[len(all)-1].Job
}

func TestDBBackup_HoldsTheUpgradeUntilItHasSucceeded(t *testing.T) {
	t.Parallel()
	places(t, func(f *fixture) {
		const typ = v1alpha1.ConditionDatabaseReady
		f.install()
		cron := f.backupCronJob("another")
		f.awaitCondition(v1alpha1.ConditionDBBackupReady, metav1.ConditionFalse, v1alpha1.ReasonCronJobUnusable)
		f.bump()
		f.awaitSays(typ, metav1.ConditionFalse, v1alpha1.ReasonDBBackupFailed, "lacks the label")
		if phase := f.get().Status.UpgradePhase; phase != "" {
			f.Errorf("the upgrade is in the phase %s", phase)
		}

		cron.Labels[v1alpha1.LabelDBBackupFor] = cinderName
		if err := f.children.Update(f.Context(), cron); err != nil {
			f.Fatal(err)
		}
		f.lookAgain()
		name := f.awaitBackupJob()
		failed := f.failJob(name, batchv1.JobReasonBackoffLimitExceeded, "the root password", time.Now())
		if message := f.awaitCondition(typ, metav1.ConditionFalse, v1alpha1.ReasonDBBackupFailed); strings.Contains(message, "root password") {
			f.Errorf("the condition quotes a pod of the user: %s", message)
		}
		f.absent(&batchv1.Job{}, "cinder-db-expand")

		if err := f.children.Delete(f.Context(), failed, client.PropagationPolicy(metav1.DeletePropagationBackground)); err != nil {
			f.Fatal(err)
		}
		f.endNextJob(name)
		f.awaitChild(&batchv1.Job{}, "cinder-db-expand")
		f.awaitCondition(v1alpha1.ConditionDBBackupReady, metav1.ConditionTrue, v1alpha1.ReasonDBBackupRecent)
		all := f.get().Status.DBBackups
		if len(all) != 1 || all[0].Job != name || all[0].Release != "2026.1" || all[0].TargetRelease != "2026.2" || all[0].CompletionTime == nil {
			f.Errorf("the backups are %+v", all)
		}
	})
}

func TestDBBackup_AnAbortBeforeItsEndLeavesTheSchemaAlone(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.install()
	f.backupCronJob(cinderName)
	f.bump()
	name := f.awaitBackupJob()
	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.OpenStackRelease, cr.Spec.Image.Tag = "2026.1", "2026.1" })
	f.awaitReady()
	f.awaitGone(&batchv1.Job{}, name)
	if s := f.get().Status; len(s.DBBackups) > 0 || s.Schema.Release != "2026.1" {
		t.Errorf("the backups are %+v, and the schema is %+v", s.DBBackups, s.Schema)
	}
}

func TestDBBackup_RunsForAnImageThatChangesTheSchema(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.install()
	f.backupCronJob(cinderName)
	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.Image.Tag = "2026.1-p1" })
	f.awaitAllowed(syncJob, "Current")
	f.refuseSchema(syncJob, v1alpha1.SchemaOlder)
	f.endJob(f.awaitBackupJob(), true)
	f.awaitAllowed(syncJob, "Current,Older")
	f.endJob(syncJob, true)
	f.awaitReady()

	// That backup does not count for a second migration to the image.
	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.Image.Tag = "2026.1" })
	f.awaitAllowed(syncJob, "Current")
	f.endJob(syncJob, true)
	f.awaitReady()
	if backups := f.get().Status.DBBackups; backups[0].TargetImage != "" {
		t.Errorf("the backups are %+v", backups)
	}
}

// lookAgain starts a pass. The CronJob and the Jobs of the site have no watch, and these tests do not poll.
func (f *fixture) lookAgain() {
	f.Helper()
	f.update(func(cr *v1alpha1.Cinder) {
		cr.Spec.DBBackup.MaxAge = v1alpha1.Duration(fmt.Sprint(1000+cr.Generation, "m"))
	})
	testenv.Until(f, "a pass over the new spec", func() bool {
		cr := f.get()
		return cr.Status.ObservedGeneration == cr.Generation
	})
}

func TestDBBackup_ANewCronJobHidesNoOverdueBackup(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.install()
	cron := f.backupCronJob(cinderName)
	cron.Status.LastSuccessfulTime = new(metav1.NewTime(time.Now().AddDate(0, 0, -9)))
	if err := f.children.Status().Update(t.Context(), cron); err != nil {
		t.Fatal(err)
	}
	f.lookAgain()
	f.deleteChild(cron, cron.Name)
	f.lookAgain()
	f.backupCronJob(cinderName)
	f.awaitCondition(v1alpha1.ConditionDBBackupReady, metav1.ConditionFalse, v1alpha1.ReasonDBBackupOverdue)
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"errors"
	"testing"

	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// purge starts a purge of the database by hand, as an administrator does.
func (f *fixture) purge(name string) *batchv1.Job {
	f.Helper()
	lab.Run(f, "kubectl", target, "--", "--namespace", f.cinder.Namespace, "create", "job", name, "--from=cronjob/cinder-db-purge")
	job := &batchv1.Job{}
	f.edge.Get(f, f.key(name), job)
	return job
}

func TestThePurgeReportsItsNewestRunAndHeals(t *testing.T) {
	f := deploy(t, "purge")
	cron := &batchv1.CronJob{}
	f.edge.Get(t, f.key("cinder-db-purge"), cron)
	if d := cron.Spec.JobTemplate.Spec.ActiveDeadlineSeconds; d == nil || *d != 3600 || cron.Spec.ConcurrencyPolicy != batchv1.ForbidConcurrent {
		t.Errorf("the CronJob is %+v", cron.Spec)
	}
	waitForCondition := func(status metav1.ConditionStatus, reason, message string) {
		t.Helper()
		lab.WaitFor(t, harness.ReadyTimeout, f.cinder, harness.Want{Type: v1alpha1.ConditionDBPurgeReady, Status: status, Reason: reason, Message: message})
	}

	// This run never ends. The test shortens its deadline, which is one hour.
	f.jobEndForTest("hangs", "--hold")
	hangs := f.purge("hangs")
	if d := hangs.Spec.ActiveDeadlineSeconds; d == nil || *d != 3600 {
		t.Errorf("the run's deadline is %v", d)
	}
	f.waitForJob("hangs", running)
	harness.Change(t, f.edge, hangs, func(j *batchv1.Job) { j.Spec.ActiveDeadlineSeconds = new(int64(1)) })
	waitForCondition(metav1.ConditionFalse, v1alpha1.ReasonDBPurgeJobFailed, "hangs")
	f.expectEvents("DBPurgeJobFailed", 1, "hangs", "DeadlineExceeded")

	// A newer Job that does not belong to the CronJob has no influence.
	other := &batchv1.Job{ObjectMeta: f.named("other"), Spec: *hangs.Spec.DeepCopy()}
	other.Labels = hangs.Labels
	other.Spec.Selector, other.Spec.Template.Labels, other.Spec.ActiveDeadlineSeconds = nil, nil, nil
	f.edge.Create(t, other)
	f.waitForJob("other", succeeded)
	waitForCondition("", v1alpha1.ReasonDBPurgeJobFailed, "hangs")

	f.purge("healed")
	waitForCondition(metav1.ConditionTrue, v1alpha1.ReasonDBPurgeScheduled, "")
	f.expectEvents("DBPurgeJobFailed", 1)
	metrics := f.operator.Scrape(t)
	if err := errors.Join(metrics.JobsEnded(f.cinder, "db_purge", 1, 1), metrics.JobsEnded(f.cinder, "db_sync", 1, 0)); err != nil {
		t.Error(err)
	}

	// A new operator neither repeats the event nor counts the old Jobs again.
	f.restart()
	harness.Change(t, lab.Hub, f.cinder, func(c *v1alpha1.Cinder) { c.Spec.DBPurge = &v1alpha1.DBPurgeSpec{Suspend: new(true)} })
	waitForCondition(metav1.ConditionTrue, v1alpha1.ReasonDBPurgeSuspended, "")
	f.edge.Get(t, f.key("cinder-db-purge"), cron)
	if !ptr.Deref(cron.Spec.Suspend, false) {
		t.Error("the CronJob is not suspended")
	}
	f.expectEvents("DBPurgeJobFailed", 1)
	for _, name := range []string{"db_purge_total", "db_purge_duration_seconds_count", "db_sync_total", "db_sync_duration_seconds_count"} {
		if again := f.operator.Scrape(t).OfCinder(f.cinder).Of("cinder_operator_" + name); len(again) > 0 {
			t.Errorf("a new operator counted again: %v", again)
		}
	}
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package database

import (
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

func run(name, owner string, kind batchv1.JobConditionType, minute int) batchv1.Job {
	job := batchv1.Job{
		Name: name, UID: types.UID(name), OwnerReferences: []metav1.OwnerReference{{UID: types.UID(owner)}}}
	if kind != "" {
		job.Status.Conditions = []batchv1.JobCondition{{
			Type: kind, Status: corev1.ConditionTrue, LastTransitionTime: metav1.NewTime(time.Date(2026, 1, 1, 0, minute, 0, 0, time.UTC)), Reason: "DeadlineExceeded",
		}}
	}
	return job
}

func TestDBPurge_UsesTheNewestFinishedRunOfItsCronJob(t *testing.T) {
	t.Parallel()
	cron := &batchv1.CronJob{UID: "cron"}
	ok, failed := batchv1.JobComplete, batchv1.JobFailed
	for name, c := range map[string]struct {
		jobs []batchv1.Job
		want string
	}{
		"none has run":                     {nil, ""},
		"a running one has not ended":      {[]batchv1.Job{run("a", "cron", "", 0)}, ""},
		"a later success heals a failure":  {[]batchv1.Job{run("a", "cron", failed, 1), run("b", "cron", ok, 2)}, "b"},
		"order in the list does not count": {[]batchv1.Job{run("b", "cron", ok, 2), run("a", "cron", failed, 1)}, "b"},
		"of twins the UID decides":         {[]batchv1.Job{run("a", "cron", failed, 1), run("b", "cron", ok, 1)}, "b"},
		"and so it does the other way":     {[]batchv1.Job{run("b", "cron", ok, 1), run("a", "cron", failed, 1)}, "b"},
		"a running one hides no failure":   {[]batchv1.Job{run("a", "cron", failed, 1), run("b", "cron", "", 0)}, "a"},
		"a run of an earlier CronJob":      {[]batchv1.Job{run("a", "former", failed, 5)}, ""},
		"the migration Job":                {[]batchv1.Job{{Name: "cinder-db-sync"}}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			got := latestEndedRun(runsOf(cron, c.jobs))
			if (got == nil) != (c.want == "") || got != nil && got.Name != c.want {
				t.Errorf("the newest run is %v, want %q", got, c.want)
			}
		})
	}
}

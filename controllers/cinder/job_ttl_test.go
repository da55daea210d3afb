// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"fmt"
	"math"
	"testing"
	"time"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

// withTimeToLive returns a Cinder with a volume type, on a cluster that gives each Job five seconds to live.
func withTimeToLive(t *testing.T, at ...admissionv1.OperationType) *fixture {
	t.Helper()
	t.Parallel()
	f := onTarget(t)
	f.register("edge")
	rule := admissionv1.RuleWithOperations{
		Operations: at, APIGroups: []string{"batch"}, APIVersions: []string{"v1"}, Resources: []string{"jobs"},
	}
	f.mutate([]admissionv1.NamedRuleWithOperations{{RuleWithOperations: rule}},
		func(job *batchv1.Job) bool { return job.Spec.TTLSecondsAfterFinished != nil },
		`[JSONPatch{op: "add", path: "/spec/ttlSecondsAfterFinished", value: 5}]`)
	f.secrets()
	f.backend("nfs-a")
	f.cinder(withDefaultType("$tandard"))
	return f
}

func TestJobs_GetALongerLifeIfThePolicyAllowsIt(t *testing.T) {
	f := withTimeToLive(t, admissionv1.Create)
	testenv.Eventually(f, "a Job that stays", func(context.Context) error {
		job := &batchv1.Job{}
		if f.awaitChild(job, syncJob); ptr.Deref(job.Spec.TTLSecondsAfterFinished, 0) != math.MaxInt32 {
			return fmt.Errorf("its time to live is %d", ptr.Deref(job.Spec.TTLSecondsAfterFinished, 0))
		}
		return nil
	})
}

func TestJobs_DoNotRunAgainWhenTheyExpire(t *testing.T) {
	f := withTimeToLive(t, admissionv1.Create, admissionv1.Update)
	expire := func(job *batchv1.Job) {
		f.awaitChild(&corev1.ConfigMap{}, job.Name+"-result")
		f.deleteJob(job.Name)
	}
	failed := f.failJob(syncJob, batchv1.JobReasonBackoffLimitExceeded, "no way", time.Now())
	expire(failed)
	f.awaitSays(v1alpha1.ConditionDatabaseReady, metav1.ConditionFalse, v1alpha1.ReasonDBSyncFailed, "ConfigMap cinder-db-sync-result")
	f.noChild(&batchv1.Job{}, syncJob)
	f.deleteChild(&corev1.ConfigMap{}, syncJob+"-result")
	f.another(failed)
	f.endJob(syncJob, true)

	f.reportType("first")
	job := f.endTypesJob("first")
	expire(job)
	f.awaitReady()
	f.passes()
	f.noChild(&batchv1.Job{}, typesJob)
	f.awaitCondition(v1alpha1.ConditionVolumeTypesReady, metav1.ConditionTrue, v1alpha1.ReasonSetupComplete)

	f.reportType("edited")
	f.another(job)
}

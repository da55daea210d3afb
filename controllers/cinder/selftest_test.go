// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

const selfTestJob, backupTestJob = "cinder-selftest", "cinder-backup-test-nfs-b"

// withVolumeTest returns an installed Cinder whose first test has begun, and its Job.
func withVolumeTest(t *testing.T) (*fixture, *batchv1.Job) {
	t.Helper()
	t.Parallel()
	f, job := onHub(t), &batchv1.Job{}
	f.install()
	before := f.generations()
	f.update(func(cr *v1alpha1.Cinder) {
		cr.Spec.VolumeTest = &v1alpha1.VolumeTestSpec{}
		cr.Spec.NetworkPolicy = &v1alpha1.NetworkPolicySpec{Ingress: []v1alpha1.NetworkPolicyIngressSource{{}}}
	})
	f.awaitChild(job, selfTestJob)
	f.expectUntouched(before)
	return f, job
}

func TestVolumeTest_RepeatsAndLeavesNothing(t *testing.T) {
	const typ = v1alpha1.ConditionVolumeTestPassed
	f, job := withVolumeTest(t)
	f.endJob(backupTestJob, true)
	policy := &networkingv1.NetworkPolicy{}
	f.awaitChild(policy, selfTestJob+"-ingress")
	if from := policy.Spec.Ingress[0].From[0].PodSelector; !labels.SelectorFromSet(from.MatchLabels).Matches(labels.Set(job.Spec.Template.Labels)) {
		t.Errorf("%v does not select the pod", from)
	}

	f.pod("first", job.UID, corev1.PodFailed, `{"backends":[{"error":"no space for p@ss$word"}]}`)
	f.endJobAt(selfTestJob, false, metav1.NewTime(time.Now().Add(-6*time.Minute)))
	f.awaitNewJob(selfTestJob, job.UID)
	message := f.awaitCondition(typ, metav1.ConditionFalse, v1alpha1.ReasonVolumeTestFailed)
	if !strings.HasPrefix(message, "CinderBackend nfs-a: no space") || strings.Contains(message, "p@ss") {
		t.Errorf("the message is %q", message)
	}

	job = f.endJobAt(selfTestJob, true, metav1.NewTime(time.Now().Add(-time.Hour)))
	f.awaitNewJob(selfTestJob, job.UID)
	f.awaitCondition(typ, metav1.ConditionTrue, v1alpha1.ReasonVolumeTestPassed)
	job = f.endJob(selfTestJob, true)
	f.passes()
	same := &batchv1.Job{}
	if f.awaitChild(same, selfTestJob); same.UID != job.UID {
		t.Error("the test runs again before its time")
	}

	f.update(labelled("a"))
	f.awaitSays(typ, metav1.ConditionUnknown, v1alpha1.ReasonWaitingForVolumeTest, "the running change")
	f.awaitUpToDate()
	f.awaitNewJob(selfTestJob, job.UID)

	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.VolumeTest = nil })
	f.passes()
	f.awaitChild(policy, policy.Name) // the running test still needs the API
	f.endJob(selfTestJob, true)
	f.awaitGone(&batchv1.Job{}, selfTestJob)
	f.awaitGone(policy, policy.Name)
	if s := f.get().Status; s.VolumeTest != nil || meta.FindStatusCondition(s.Conditions, typ) != nil {
		t.Errorf("the status keeps %+v: %s", s.VolumeTest, conditionsText(s.Conditions))
	}
}

func TestVolumeTest_IsInterruptedByAStop(t *testing.T) {
	f, job := withVolumeTest(t)
	names := []string{selfTestJob, backupTestJob}
	for _, name := range names {
		f.awaitChild(job, name)
		job.ResourceVersion, job.Status = "", batchv1.JobStatus{StartTime: new(metav1.Now()), Active: 1, Ready: new(int32(1))}
		if err := f.children.Status().Update(t.Context(), job); err != nil {
			t.Fatal(err)
		}
	}
	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.Stopped = new(true) })
	f.awaitSays(v1alpha1.ConditionSecretsReady, metav1.ConditionUnknown, v1alpha1.ReasonStopping)
	for _, name := range names {
		if f.awaitChild(job, name); job.DeletionTimestamp == nil {
			t.Errorf("%s goes on without its API", name)
		}
	}
}

func (f *fixture) awaitBackupTest(result v1alpha1.BackupTestResult) (status v1alpha1.BackupTestStatus) {
	f.Helper()
	testenv.Eventually(f, "the result "+string(result), func(context.Context) error {
		all := f.get().Status.BackupTests
		if len(all) != 1 || all[0].Result != result {
			return fmt.Errorf("the tests are %+v", all)
		}
		status = all[0]
		return nil
	})
	return status
}

func TestBackupTest_RunsDailyAndSetsNoCondition(t *testing.T) {
	f, _ := withVolumeTest(t)
	f.endJob(selfTestJob, true)
	job := &batchv1.Job{}
	f.awaitChild(job, backupTestJob)
	f.pod("first", job.UID, corev1.PodSucceeded, `{"backend":"nfs-a","incremental":true,"compared":true}`)
	f.endJobAt(backupTestJob, true, metav1.NewTime(time.Now().Add(-25*time.Hour)))
	f.awaitNewJob(backupTestJob, job.UID)
	passed := f.awaitBackupTest(v1alpha1.BackupTestPassed)

	f.awaitChild(job, backupTestJob)
	f.pod("second", job.UID, corev1.PodFailed, `{"backend":"nfs-a","error":"wrong data, p@ss$word"}`)
	f.endJobAt(backupTestJob, false, metav1.NewTime(time.Now().Add(-23*time.Hour)))
	failed := f.awaitBackupTest(v1alpha1.BackupTestFailed)
	if !strings.Contains(failed.Message, "nfs-a: wrong data") || strings.Contains(failed.Message, "p@ss") || !failed.LastRestoreTime.Equal(passed.LastTestTime) {
		t.Errorf("after %+v, the status is %+v", passed, failed)
	}
	f.awaitCondition(v1alpha1.ConditionVolumeTestPassed, metav1.ConditionTrue, v1alpha1.ReasonVolumeTestPassed)
	f.update(labelled("a"))
	f.awaitUpToDate()
	f.awaitReady()
	f.passes()
	same := &batchv1.Job{}
	if f.awaitChild(same, backupTestJob); same.UID != job.UID {
		t.Error("a failure or a change repeats the test before its time")
	}

	if err := f.children.Delete(t.Context(), job, client.PropagationPolicy(metav1.DeletePropagationBackground)); err != nil {
		t.Fatal(err)
	}
	f.awaitNewJob(backupTestJob, job.UID)
	f.awaitChild(job, backupTestJob)
	f.pod("third", job.UID, corev1.PodSucceeded, `{"backend":"nfs-a","incremental":true}`)
	f.endJob(backupTestJob, true)
	if got := f.awaitBackupTest(v1alpha1.BackupTestNotCompared); !got.LastRestoreTime.Equal(passed.LastTestTime) {
		t.Errorf("a test that has compared nothing gives %+v", got)
	}

	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.VolumeTest = nil })
	f.awaitGone(&batchv1.Job{}, backupTestJob)
	f.passes()
	if left := f.get().Status.BackupTests; left != nil {
		t.Errorf("the status keeps %+v", left)
	}
}

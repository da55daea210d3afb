// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/internal/report"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

const typesJob = "cinder-volume-types"

func withDefaultType(name v1alpha1.OpenStackName) func(*v1alpha1.Cinder) {
	return func(cr *v1alpha1.Cinder) {
		cr.Spec.VolumeTypes = []v1alpha1.VolumeTypeSpec{{Name: name, Backend: "nfs-a"}}
		cr.Spec.DefaultVolumeType = name
	}
}

// endTypesJob plays a Job that has left its one type with this digest a minute ago.
func (f *fixture) endTypesJob(digest string) *batchv1.Job {
	f.Helper()
	job := &batchv1.Job{}
	f.awaitChild(job, typesJob)
	f.pod("pod-of-"+string(job.UID), job.UID, corev1.PodSucceeded, `[{"value":"`+digest+`"}]`)
	return f.endJobAt(typesJob, true, metav1.NewTime(time.Now().Add(-time.Minute)))
}

func (f *fixture) reportType(digest string) {
	f.Helper()
	f.report(func(r *report.Report) {
		r.TypeDigests = report.TypeDigests{Part: r.Work.Part, Items: map[string]string{"$tandard": digest}}
	})
}

// withVolumeType installs a Cinder with a default type, and returns its Job.
func withVolumeType(t *testing.T) (*fixture, *batchv1.Job) {
	t.Helper()
	t.Parallel()
	f := onTarget(t)
	f.register("edge")
	f.secrets()
	f.backend("nfs-a")
	f.cinder(withDefaultType("$tandard"))
	f.endJob("cinder-db-sync", true)
	f.awaitSays(v1alpha1.ConditionSchedulerReady, metav1.ConditionFalse, v1alpha1.ReasonWaitingForScheduler, "start after the setup")
	f.reportType("first")
	job := f.endTypesJob("first")
	f.awaitReady()
	f.awaitUpToDate()
	return f, job
}

func TestDefaultVolumeType_ChangesOnlyWhenTheTypeExists(t *testing.T) {
	f, job := withVolumeType(t)
	hasDefault := func(name string) func(context.Context) error {
		return func(ctx context.Context) error {
			mounted, _ := workload.MountedConfig(f.deployment(cinderName).Spec.Template)
			config := &corev1.ConfigMap{}
			err := f.children.Get(ctx, client.ObjectKey{Namespace: f.ns, Name: mounted}, config)
			return errors.Join(err, contains(config.Data["cinder.conf"], "default_volume_type = "+name+"\n"))
		}
	}
	before := f.generations()
	if err := hasDefault(`\$tandard`)(t.Context()); err != nil || before[cinderName] != 1 {
		t.Fatalf("the first API pods lack the default: %v, generations %v", err, before)
	}

	f.update(withDefaultType("next"))
	f.another(job)
	job = f.failJob(typesJob, batchv1.JobReasonPodFailurePolicy, `[{"refusal":"not with p@ss$word"}]`, time.Now())
	message := f.awaitCondition(v1alpha1.ConditionVolumeTypesReady, metav1.ConditionFalse, v1alpha1.ReasonSetupRefused)
	if err := contains(message, "volume type next: not with", "not the default"); err != nil || strings.Contains(message, "p@ss") {
		t.Errorf("the message is %q", message)
	}
	// A change that stayed in progress would let the next one pass its window.
	f.awaitUpToDate()
	if f.passes(); f.generations()[cinderName] != 1 {
		t.Fatal("the API has restarted")
	}

	if err := f.children.Delete(t.Context(), job, client.PropagationPolicy(metav1.DeletePropagationBackground)); err != nil {
		t.Fatal(err)
	}
	f.another(job)
	f.endTypesJob("second")
	testenv.Eventually(f, "the next default", hasDefault("next"))
}

func TestVolumeTypes_WaitForTheWindowButNotForARepair(t *testing.T) {
	f, job := withVolumeType(t)
	f.awaitChild(job, typesJob) // the operator has applied it again after backdate
	before := f.generations()
	f.update(func(cr *v1alpha1.Cinder) {
		closedWindow(cr)
		cr.Spec.VolumeTypes[0].Description = "later"
	})
	f.awaitCondition(v1alpha1.ConditionUpToDate, metav1.ConditionFalse, v1alpha1.ReasonWaitingForWindow)
	f.expectUntouched(before)
	live := &batchv1.Job{}
	if f.awaitChild(live, typesJob); live.ResourceVersion != job.ResourceVersion {
		t.Fatal("the operator has written the Job without a reason")
	}

	f.reportType("edited")
	f.awaitSays(v1alpha1.ConditionVolumeTypesReady, metav1.ConditionUnknown, v1alpha1.ReasonSetupInProgress, "somebody has changed the type")
	f.another(job)
	job = f.endTypesJob("edited")
	if strings.Contains(job.Spec.String(), "later") {
		t.Error("the repair has the change that waits")
	}
	f.awaitCondition(v1alpha1.ConditionVolumeTypesReady, metav1.ConditionTrue, v1alpha1.ReasonSetupComplete)
	f.expectUntouched(before)

	f.update(openWindow)
	f.another(job)
	f.awaitCondition(v1alpha1.ConditionUpToDate, metav1.ConditionFalse, v1alpha1.ReasonChangeInProgress)
	f.endTypesJob("edited")
	f.awaitUpToDate()
}

func TestVolumeTypes_ShowAWarningUntilALaterJobHasNone(t *testing.T) {
	f, job := withVolumeType(t)
	hasMessage := func(want string) func(context.Context) error {
		return func(ctx context.Context) error {
			cr := &v1alpha1.Cinder{}
			if err := f.hub.Get(ctx, client.ObjectKey{Namespace: f.ns, Name: cinderName}, cr); err != nil {
				return err
			}
			if types := cr.Status.VolumeTypes; len(types) != 1 || types[0].State != v1alpha1.VolumeTypeReady || types[0].Message != want {
				return fmt.Errorf("the types are %+v", types)
			}
			return nil
		}
	}
	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.VolumeTypes[0].Description = "other" })
	f.another(job)
	job = &batchv1.Job{}
	f.awaitChild(job, typesJob)
	f.pod("pod-of-"+string(job.UID), job.UID, corev1.PodSucceeded, `[{"value":"first","warning":"add a project"}]`)
	job = f.endJobAt(typesJob, true, metav1.NewTime(time.Now().Add(-2*time.Hour)))
	f.another(job)
	testenv.Eventually(f, "the warning", hasMessage("add a project"))
	f.awaitCondition(v1alpha1.ConditionVolumeTypesReady, metav1.ConditionTrue, v1alpha1.ReasonSetupComplete)
	f.endTypesJob("first")
	testenv.Eventually(f, "no warning", hasMessage(""))
}

func TestVolumeTypes_ARefusalLetsTheServicesStart(t *testing.T) {
	t.Parallel()
	f := onTarget(t)
	f.register("edge")
	f.secrets()
	f.backend("nfs-a")
	f.cinder(func(cr *v1alpha1.Cinder) {
		withDefaultType("standard")(cr)
		cr.Spec.VolumeTypes = append(cr.Spec.VolumeTypes, v1alpha1.VolumeTypeSpec{Name: "wrong"})
	})
	f.endJob("cinder-db-sync", true)
	f.failJob(typesJob, batchv1.JobReasonPodFailurePolicy, `[{"value":"first"},{"refusal":"no"}]`, time.Now())
	f.awaitReady()
	f.awaitSays(v1alpha1.ConditionVolumeTypesReady, metav1.ConditionFalse, v1alpha1.ReasonSetupRefused, "volume type wrong: no")
}

func TestRegistration_RepeatsARefusedLoginOnlyForAnotherSecret(t *testing.T) {
	t.Parallel()
	const name = "cinder-registration"
	f := onTarget(t)
	f.register("edge")
	f.secret("user", map[string]string{"pw": "secret"})
	f.secret("admin", map[string]string{"password": "wrong"})
	f.secrets()
	f.backend("nfs-a")
	f.cinder(withKeystone, func(cr *v1alpha1.Cinder) {
		cr.Spec.Region = "north"
		cr.Spec.Registration = &v1alpha1.RegistrationSpec{AdminSecretRef: v1alpha1.SecretNameRefSpec{Name: "admin"}}
	})
	f.endJob(syncJob, true)
	job := f.failJob(name, batchv1.JobReasonPodFailurePolicy, `[{"refusal":"no","loginRefused":true}]`, time.Now().Add(-2*time.Hour))
	f.awaitSays(v1alpha1.ConditionRegistered, metav1.ConditionFalse, v1alpha1.ReasonSetupRefused, "only if you change Secret admin or delete Job "+name)
	f.awaitReady()
	if f.passes(); f.jobUID(name) != job.UID {
		t.Fatal("the Job has tried the same password again")
	}
	f.setSecret("admin", "password", "right")
	f.another(job)
}

func TestVolumeTypes_NameExtraSpecsThatDoNotWork(t *testing.T) {
	f, job := withVolumeType(t)
	f.update(func(cr *v1alpha1.Cinder) {
		cr.Spec.VolumeTypes[0].ExtraSpecs = map[string]string{"provisioning:max_vol_size": "1e+06"}
	})
	f.another(job)
	f.endTypesJob("first")
	f.awaitSays(v1alpha1.ConditionVolumeTypesReady, metav1.ConditionTrue, v1alpha1.ReasonSetupComplete, "max_vol_size]: each new volume fails")
}

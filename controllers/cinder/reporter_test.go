// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"reflect"
	"slices"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/internal/report"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

// report plays the reporter of an installed Cinder, because no pod runs here. All services are up.
func (f *fixture) report(change ...func(*report.Report)) {
	f.Helper()
	part := report.Part{AgeSeconds: new(0.0), IntervalSeconds: 10}
	r := &report.Report{
		Version: report.Version, Work: report.Work{Part: part},
		Services: report.Services{Part: part, Items: []report.Service{
			{Binary: report.BinaryVolume, Host: "cinder@nfs-a", Up: true},
			{Binary: report.BinaryBackup, Host: "cinder-backup", Up: true},
			{Binary: report.BinaryScheduler, Host: "cinder-scheduler", Up: true},
		}},
		Pools: report.Pools{Part: part, Items: []report.Pool{{Host: "cinder@nfs-a", TotalGiB: new(100.0), FreeGiB: new(60.0)}}},
	}
	for _, c := range change {
		c(r)
	}
	body, err := json.Marshal(r)
	if err != nil {
		f.Fatal(err)
	}
	suite.health.set(f.ns+report.Path, clusters.ServiceResponse{StatusCode: http.StatusOK, Body: body})
}

func staleRow(r *report.Report) {
	r.Services.Items = append(r.Services.Items, report.Service{Binary: report.BinaryVolume, Host: "old@lvm"})
}

func tooOld(r *report.Report) { r.Services.AgeSeconds = new(1000.0) }

func (f *fixture) awaitServices(want string) {
	f.Helper()
	testenv.Eventually(f, "status.services", func(context.Context) error {
		got := ""
		for _, s := range f.get().Status.Services {
			if got += string(s.State) + " "; s.Capacity != nil {
				got += fmt.Sprintf("(%s %d) ", s.Capacity.Size, *s.Capacity.FullPercent)
			}
		}
		if got != want+" " {
			return fmt.Errorf("got %s, want %s", got, want)
		}
		return nil
	})
}

func TestReporter_ShowsTheStateOutsideReady(t *testing.T) {
	t.Parallel()
	f := onTarget(t)
	registration := f.register("edge")
	f.install()
	f.awaitCondition(v1alpha1.ConditionServicesUp, metav1.ConditionUnknown, v1alpha1.ReasonReportUnavailable)
	f.awaitServices("Running Running Running")

	f.report()
	f.awaitCondition(v1alpha1.ConditionServicesUp, metav1.ConditionTrue, v1alpha1.ReasonAllServicesUp)
	f.awaitServices("Up Up (100Gi 40) Up")

	// A paused Cinder is still reported.
	f.update(func(cr *v1alpha1.Cinder) {
		metav1.SetMetaDataAnnotation(&cr.ObjectMeta, v1alpha1.AnnotationPaused, "true")
	})
	f.awaitCondition(v1alpha1.ConditionReady, metav1.ConditionTrue, v1alpha1.ReasonPaused)
	f.report(func(r *report.Report) { r.Services.Items[0].Disabled, r.Pools.Items = true, nil })
	f.awaitCondition(v1alpha1.ConditionServicesUp, metav1.ConditionFalse, v1alpha1.ReasonServiceDisabled)
	f.awaitServices("Up Disabled Up")
	f.awaitCondition(v1alpha1.ConditionReady, metav1.ConditionTrue, v1alpha1.ReasonPaused)

	if err := f.hub.Delete(f.Context(), registration); err != nil {
		t.Fatal(err)
	}
	f.awaitCondition(v1alpha1.ConditionVolumesHealthy, metav1.ConditionUnknown, v1alpha1.ReasonTargetClusterUnavailable)
	f.awaitServices("Unknown Unknown Unknown")

	f.register("edge")
	f.update(func(cr *v1alpha1.Cinder) { delete(cr.Annotations, v1alpha1.AnnotationPaused) })
	f.awaitServices("Up Disabled Up")
}

func TestReporter_ShowsAMissingGuardOutsideReady(t *testing.T) {
	t.Parallel()
	f := onTarget(t)
	registration := f.register("edge")
	f.report()
	f.install()
	f.awaitServices("Up Up (100Gi 40) Up")
	await := func(want []v1alpha1.CorrectionsStatus) {
		t.Helper()
		testenv.Eventually(f, "status.corrections", func(context.Context) error {
			if got := f.get().Status.Corrections; !reflect.DeepEqual(got, want) {
				return fmt.Errorf("got %+v, want %+v", got, want)
			}
			return nil
		})
	}
	all := v1alpha1.Corrections()
	guard := []string{all[slices.IndexFunc(all, func(c v1alpha1.Correction) bool { return c.Guard && c.RunsIn(v1alpha1.ComponentVolume) })].Name}
	ofAPI := []string{all[slices.IndexFunc(all, func(c v1alpha1.Correction) bool { return c.RunsIn(v1alpha1.ComponentAPI) })].Name}
	f.report(func(r *report.Report) {
		r.Corrections = report.Corrections{Part: r.Services.Part, Items: []report.CorrectionStates{
			{Binary: report.BinaryAPI, Hosts: []string{"cinder"}, Active: ofAPI},
			{Binary: report.BinaryVolume, Hosts: []string{"cinder@nfs-a"}, Missing: guard},
		}}
	})
	await([]v1alpha1.CorrectionsStatus{
		{Services: []string{"api"}, Active: ofAPI}, {Services: []string{"volume-nfs-a"}, Missing: guard, MissingGuards: guard},
	})
	f.awaitReady()

	if err := f.hub.Delete(f.Context(), registration); err != nil {
		t.Fatal(err)
	}
	await(nil)
	f.register("edge")
}

func TestReporter_CanBeSwitchedOff(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.report()
	f.install()
	f.awaitServices("Up Up (100Gi 40) Up")
	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.Reporter = &v1alpha1.ReporterSpec{Enabled: new(false)} })
	f.awaitGone(&appsv1.Deployment{}, "cinder-reporter")
	f.awaitGone(&corev1.Service{}, "cinder-reporter")
	f.awaitServices("Running Running Running")
	if c := meta.FindStatusCondition(f.get().Status.Conditions, v1alpha1.ConditionServicesUp); c != nil {
		t.Errorf("the condition stays: %v", c)
	}
}

func TestReporter_ItsFailureHoldsNeitherReadyNorAnUpgrade(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.create(f.children, &corev1.Service{
		Name: "cinder-reporter", Namespace: f.ns, Spec: corev1.ServiceSpec{Ports: []corev1.ServicePort{{Port: 80}}},
	})
	f.install()
	if err := contains(f.awaitCondition(v1alpha1.ConditionServicesUp, metav1.ConditionUnknown, v1alpha1.ReasonReportUnavailable), "Service", "cinder-reporter"); err != nil {
		t.Error(err)
	}
	f.awaitEvent(v1alpha1.EventReporterNotApplied)
	f.bump()
	f.toPhase(v1alpha1.UpgradePhaseContracting)
	f.awaitEvent(v1alpha1.EventStaleServicesUnknown)
}

func TestUpgrade_WaitsForStaleServices(t *testing.T) {
	t.Parallel()
	for name, release := range map[string]func(*fixture){
		"until they are gone": func(f *fixture) { f.report() },
		"until the annotation is set, also without a report": func(f *fixture) {
			f.report(tooOld)
			testenv.Eventually(f, "the hold without a report", func(context.Context) error {
				return contains(f.awaitCondition(v1alpha1.ConditionDatabaseReady, metav1.ConditionFalse, v1alpha1.ReasonStaleServices), "no report")
			})
			f.update(func(cr *v1alpha1.Cinder) { cr.Spec.Reporter = &v1alpha1.ReporterSpec{Enabled: new(false)} })
			f.awaitGone(&appsv1.Deployment{}, "cinder-reporter")
			if f.passes(); f.get().Status.UpgradePhase != "" {
				f.Error("the upgrade starts without the reporter")
			}
			f.update(func(cr *v1alpha1.Cinder) {
				metav1.SetMetaDataAnnotation(&cr.ObjectMeta, v1alpha1.AnnotationIgnoreStaleServices, "true")
			})
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := onHub(t)
			f.report(staleRow)
			f.install()
			f.awaitCondition(v1alpha1.ConditionUpgradeable, metav1.ConditionFalse, v1alpha1.ReasonStaleServices)
			f.bump()
			message := f.awaitCondition(v1alpha1.ConditionDatabaseReady, metav1.ConditionFalse, v1alpha1.ReasonStaleServices)
			if err := contains(message, "cinder-volume old@lvm", v1alpha1.AnnotationIgnoreStaleServices); err != nil {
				t.Error(err)
			}
			// The Cinder is still served, on the installed release.
			var before, after appsv1.Deployment
			f.awaitChild(&before, cinderName)
			(&storage{fixture: f}).setKey("db", "password", "rotated")
			testenv.Eventually(f, "the new password in the pods", func(context.Context) error {
				if f.awaitChild(&after, cinderName); after.Generation == before.Generation {
					return errors.New("the Deployment is unchanged")
				}
				return nil
			})
			if phase, image := f.get().Status.UpgradePhase, f.imageOf(cinderName); phase != "" || image != oldImage {
				t.Errorf("the upgrade is in phase %q, and the API runs %s", phase, image)
			}
			release(f)
			f.awaitChild(&batchv1.Job{}, "cinder-db-expand")
		})
	}
}

func TestReporter_KnowsTheBackendsBeforeTheirStepHasRun(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.report()
	f.install()
	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.Image.Tag = "2026.2" })
	f.awaitCondition(v1alpha1.ConditionDatabaseReady, metav1.ConditionFalse, v1alpha1.ReasonImageReleaseMismatch)
	// A rebuilt hub has no status, and here each pass ends before the step VolumeServices.
	testenv.Eventually(f, "an empty status", func(ctx context.Context) error {
		cr := f.get()
		cr.Status = v1alpha1.CinderStatus{}
		return f.hub.Status().Update(ctx, cr)
	})
	f.report(func(r *report.Report) { r.Services.Items[0].Up = false })
	f.awaitCondition(v1alpha1.ConditionServicesUp, metav1.ConditionFalse, v1alpha1.ReasonServiceDown)
	f.awaitCondition(v1alpha1.ConditionUpgradeable, metav1.ConditionTrue, v1alpha1.ReasonNoStaleServices)
}

func TestReporter_RemovesTheRowOfARemovedBackupService(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.report(func(r *report.Report) { r.Services.Items[1].Up = false })
	f.secrets()
	f.cinder()
	f.backend("nfs-a")
	f.endJob("cinder-db-sync", true)
	f.awaitReady()
	job := f.endJob("cinder-backup-cleanup", false)
	if err := contains(fmt.Sprint(job.Spec.Template.Spec.Containers[0].Command), "service remove cinder-backup cinder-backup]"); err != nil {
		t.Error(err)
	}
	f.awaitEvent(v1alpha1.EventBackupCleanupFailed)
	f.awaitCondition(v1alpha1.ConditionUpgradeable, metav1.ConditionTrue, v1alpha1.ReasonNoStaleServices)

	f.report(func(r *report.Report) { r.Services.Items = append(r.Services.Items[:1], r.Services.Items[2]) })
	f.awaitGone(&batchv1.Job{}, "cinder-backup-cleanup")
}

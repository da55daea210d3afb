// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/admission"
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/change"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

// withData has the namespaces whose tests end the data checks themselves.
var withData sync.Map

// passChecks lets the Jobs with a label succeed, except in the given namespaces.
func passChecks(ctx context.Context, c client.WithWatch, label string, except *sync.Map) error {
	for ctx.Err() == nil {
		jobs, err := c.Watch(ctx, &batchv1.JobList{}, client.HasLabels{label})
		if err != nil {
			return err
		}
		for event := range jobs.ResultChan() {
			job, ok := event.Object.(*batchv1.Job)
			if !ok || len(job.Status.Conditions) > 0 {
				continue
			}
			_, own := except.Load(job.Namespace)
			if workload.IsReleaseFeature(job.Annotations[render.AnnotationRerunKey]) && label == workload.LabelImageCheck {
				_, own = withReleases.Load(job.Namespace)
			}
			if !own {
				_ = c.Status().Update(ctx, withEnd(job, true, metav1.Now())) // the Job may be gone
			}
		}
	}
	return nil
}

func installedWithData(t *testing.T) *fixture {
	t.Helper()
	f := onHub(t)
	withData.Store(f.ns, true)
	f.secrets()
	f.cinder()
	f.endJob(syncJob, true)
	return f
}

// failDataCheck returns the message of the condition.
func (f *fixture) failDataCheck(job, typ string) string {
	f.Helper()
	const example = "5f0c1de2-0000-4000-8000-000000000001"
	f.awaitCondition(typ, metav1.ConditionFalse, v1alpha1.ReasonDataCheckInProgress)
	f.failJob(job, batchv1.JobReasonPodFailurePolicy, "missing=2 unchecked=0 example="+example, time.Now())
	f.awaitSays(typ, metav1.ConditionFalse, v1alpha1.ReasonDataCheckFailed, "not find 2 of its", example, "delete Job "+job)
	f.awaitCondition(v1alpha1.ConditionReady, metav1.ConditionFalse, v1alpha1.ReasonNotAllReady)
	return f.awaitCondition(typ, metav1.ConditionFalse, v1alpha1.ReasonDataCheckFailed)
}

// acceptLoss sets the annotation of the command in a message.
func (f *fixture) acceptLoss(message string) {
	f.Helper()
	_, annotation, _ := strings.Cut(message, "--overwrite ")
	key, value, _ := strings.Cut(annotation, "=")
	f.update(func(cr *v1alpha1.Cinder) { metav1.SetMetaDataAnnotation(&cr.ObjectMeta, key, value) })
}

// rotatePassword waits until the Deployments have a new password of the database.
func (f *fixture) rotatePassword(deployments ...string) {
	f.Helper()
	digest := func(name string) string {
		return f.deployment(name).Spec.Template.Annotations[render.AnnotationDBConnectionHash]
	}
	before := digest(deployments[0])
	f.setSecret("db", "password", "after-"+before)
	for _, name := range deployments {
		testenv.Until(f, "a new password for "+name, func() bool { return digest(name) != before })
	}
}

func (f *fixture) awaitLocations(want string) {
	f.Helper()
	f.rollUntil(func(cr *v1alpha1.Cinder) error { return contains(fmt.Sprint(cr.Status.DataLocations), want) })
}

func TestDataCheck_HoldsAnotherStorageAndNothingElse(t *testing.T) {
	t.Parallel()
	const volumes, backups = "cinder-data-check-volume-ceph", "cinder-data-check-backup"
	f := installedWithData(t)
	f.keySecret("key")
	f.backend("nfs-a")
	backend, target := f.rbdBackend("ceph", "cinder", "key"), f.backupBackend("nfs-b")
	f.awaitLocations("/nfs-b Ceph pool pool at mon.example.org NFS")
	f.edit(backend, func() { backend.Spec.RBD.Monitors = append(backend.Spec.RBD.Monitors, "second.example.org") })
	f.awaitLocations("second.example.org")
	f.awaitReady()

	before := f.generations()
	f.edit(backend, func() { backend.Spec.RBD.Pool = "other" })
	f.edit(target, func() { target.Spec.NFS.Path = "/other" })
	f.failDataCheck(volumes, v1alpha1.ConditionBackendsReady)
	message := f.failDataCheck(backups, v1alpha1.ConditionBackupBackendReady)
	f.awaitCondition(v1alpha1.ConditionUpToDate, metav1.ConditionFalse, v1alpha1.ReasonUpgradeHeld)
	if now := f.generations(); !maps.Equal(now, before) {
		t.Errorf("the generations have changed from %v to %v", before, now)
	}
	f.rotatePassword("cinder-volume-ceph", "cinder-backup")

	f.acceptLoss(message)
	f.awaitLocations("/other Ceph pool pool")
	f.deleteJob(volumes)
	f.endNextJob(volumes)
	f.awaitLocations("Ceph pool other")
	f.awaitReady()
	f.awaitGone(&batchv1.Job{}, volumes)
	f.awaitGone(&batchv1.Job{}, backups)
}

func TestDataCheck_RemembersADeletedBackupTarget(t *testing.T) {
	t.Parallel()
	f := installedWithData(t)
	f.backend("nfs-a")
	former := f.backupBackend("former")
	f.awaitLocations("/former")
	if err := f.hub.Delete(t.Context(), former); err != nil {
		t.Fatal(err)
	}
	f.collect("cinder-backup")
	f.awaitGone(&appsv1.Deployment{}, "cinder-backup")
	next := f.backupBackend("next")
	f.failDataCheck("cinder-data-check-backup", v1alpha1.ConditionBackupBackendReady)
	f.absent(&appsv1.Deployment{}, "cinder-backup")
	f.edit(next, func() { next.Spec.NFS.Path = "/former" })
	f.awaitChild(&appsv1.Deployment{}, "cinder-backup")
}

func TestDataCheck_HoldsAnotherDatabaseBeforeItIsFilled(t *testing.T) {
	t.Parallel()
	f := installedWithData(t)
	f.backend("nfs-a")
	f.awaitReady()
	used, synced := f.secretValue("cinder-db-connection", "connection"), f.jobUID(syncJob)
	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.Database.Database = "other" })
	// The former database is lost.
	f.failJob("cinder-data-check-db", batchv1.JobReasonPodFailurePolicy, "missing=0 unchecked=1 example=none", time.Now())
	message := f.failDataCheck("cinder-data-check-db-nfs-a", v1alpha1.ConditionDatabaseReady)
	before := f.deployment("cinder").Generation
	f.setSecret("bus", "transport_url", "rabbit://cinder:rotated@rabbit.openstack.svc:5671/"+f.ns)
	testenv.Until(f, "the new password of the broker", func() bool { return f.deployment("cinder").Generation != before })
	if f.secretValue("cinder-db-connection", "connection") != used || f.jobUID(syncJob) != synced {
		t.Error("the services or a migration use the new database")
	}
	f.acceptLoss(message)
	f.endNextJob(syncJob)
	f.awaitReady()
}

func TestDataCheck_AFormerDatabaseIsNotLostWhileReportsArrive(t *testing.T) {
	t.Parallel()
	f := installedWithData(t)
	f.backend("nfs-a")
	f.awaitReady()
	f.report()
	f.awaitCondition(v1alpha1.ConditionUpgradeable, metav1.ConditionTrue, v1alpha1.ReasonNoStaleServices)
	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.Database.Database = "copy" })
	// An old result must not count when the reports end.
	f.another(f.failJob("cinder-data-check-db", batchv1.JobReasonPodFailurePolicy, "missing=0 unchecked=1 example=none", time.Now().Add(-time.Hour)))
	f.failJob("cinder-data-check-db", batchv1.JobReasonPodFailurePolicy, "missing=0 unchecked=1 example=none", time.Now())
	f.awaitSays(v1alpha1.ConditionDatabaseReady, metav1.ConditionFalse, v1alpha1.ReasonDataCheckInProgress, "the reporter still reads it")
	f.absent(&batchv1.Job{}, "cinder-data-check-db-nfs-a")

	f.report(tooOld)
	f.endJob("cinder-data-check-db-nfs-a", true)
	f.endNextJob(syncJob)
	f.awaitReady()
}

func TestDataCheck_ComparesTheDatabasesAgainIfTheServicesRanDuringTheMigration(t *testing.T) {
	t.Parallel()
	const name = "cinder-data-check-db"
	f := installedWithData(t)
	f.backend("nfs-a")
	f.awaitReady()
	used := f.secretValue("cinder-db-connection", "connection")
	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.Database.Database = "copy" })
	first := f.endJob(name, true)
	f.endNextJobAt(syncJob, time.Now().Add(time.Second))
	f.another(first)
	f.failJob(name, batchv1.JobReasonPodFailurePolicy, "missing=0 unchecked=0 example=none writers=2", time.Now())
	f.awaitSays(v1alpha1.ConditionDatabaseReady, metav1.ConditionFalse, v1alpha1.ReasonDataCheckFailed, "write to the former database", "stop the Cinder")
	if f.secretValue("cinder-db-connection", "connection") != used {
		t.Error("the services use the copy")
	}
}

func TestDataCheck_WatchesForTheHeartbeatsOfTheRunningServices(t *testing.T) {
	t.Parallel()
	f := installedWithData(t)
	f.update(func(cr *v1alpha1.Cinder) {
		cr.Spec.ExtraConfig = map[string]map[string]string{"DEFAULT": {"report_interval": "900"}}
	})
	f.backend("nfs-a")
	f.awaitReady()
	f.awaitUpToDate()
	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.Database.Database, cr.Spec.ExtraConfig = "copy", nil })
	var job batchv1.Job
	f.awaitChild(&job, "cinder-data-check-db")
	told := slices.ContainsFunc(job.Spec.Template.Spec.Containers[0].Env, func(e corev1.EnvVar) bool {
		return contains(e.Value, `"report_interval":900`) == nil
	})
	if deadline := *job.Spec.ActiveDeadlineSeconds; !told || deadline <= 2*900 {
		t.Errorf("the Job knows the interval: %t; its deadline is %d seconds", told, deadline)
	}
}

func TestDataCheck_ReadsTheFormerDatabaseWithItsOwnCA(t *testing.T) {
	t.Parallel()
	f := installedWithData(t)
	f.backend("nfs-a")
	use := func(database string) {
		ca := &corev1.Secret{Name: database + "-ca", Namespace: f.ns, StringData: map[string]string{"ca.crt": database}}
		if err := f.children.Create(t.Context(), ca); err != nil {
			t.Fatal(err)
		}
		f.update(func(cr *v1alpha1.Cinder) {
			cr.Spec.Database.Database = database
			cr.Spec.Database.TLS = &v1alpha1.DatabaseTLSSpec{CABundleSecretRef: &v1alpha1.SecretRefSpec{Name: ca.Name}}
		})
	}
	use("cinder")
	f.awaitReady()
	f.awaitUpToDate()
	use("copy")
	var job batchv1.Job
	f.awaitChild(&job, "cinder-data-check-db")
	pod, mounted := job.Spec.Template.Spec, map[string]string{}
	for _, m := range pod.Containers[0].VolumeMounts {
		if v := pod.Volumes[slices.IndexFunc(pod.Volumes, func(v corev1.Volume) bool { return v.Name == m.Name })]; v.Projected != nil && v.Projected.Sources[0].Secret != nil {
			mounted[m.MountPath] = v.Projected.Sources[0].Secret.Name
		}
	}
	if mounted[render.DatabaseTLSDir] != "copy-ca" || mounted[render.FormerDatabaseTLSDir] != "cinder-ca" {
		t.Errorf("the Job mounts %v", mounted)
	}
}

func TestDataCheck_RunsEarlyWithItsOwnObjectsAndAgainAtTheTurn(t *testing.T) {
	const name = "cinder-data-check-volume-nfs-a"
	f := withClosedWindow(t)
	withData.Store(f.ns, true)
	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.NetworkPolicy = allow("clients") })
	f.awaitChild(&networkingv1.NetworkPolicy{}, cinderName)
	before := f.generations()
	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.Image.Tag = "2026.1-p1" })
	toOtherExport(f, true)
	f.awaitChild(&networkingv1.NetworkPolicy{}, name)
	early := f.endJobAt(name, true, metav1.NewTime(time.Now().Add(-time.Hour)))
	if pod := early.Spec.Template; pod.Spec.Containers[0].Image != oldImage || !render.IsRevision(workload.MountedBackend(pod), render.StagedBase(cinderName)) {
		t.Errorf("the Job runs %s with Secret %s", pod.Spec.Containers[0].Image, workload.MountedBackend(pod))
	}
	f.expectUntouched(before)

	f.update(openWindow)
	f.another(early)
	f.awaitCondition(v1alpha1.ConditionBackendsReady, metav1.ConditionFalse, v1alpha1.ReasonDataCheckInProgress)
	f.endJob(name, true)
	f.endNextJob(syncJob)
	f.awaitLocations("/other")
	f.awaitGone(&networkingv1.NetworkPolicy{}, name)
	f.awaitGone(&corev1.Secret{}, workload.MountedBackend(early.Spec.Template))

	// The way back needs the check too.
	toOtherExport(f, false)
	f.awaitCondition(v1alpha1.ConditionBackendsReady, metav1.ConditionFalse, v1alpha1.ReasonDataCheckInProgress)
}

func TestDataCheck_KeepsItsResultWithoutThePod(t *testing.T) {
	t.Parallel()
	f := installedWithData(t)
	f.backend("nfs-a")
	f.awaitReady()
	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.Database.Database = "replica" })
	lost := f.failJob("cinder-data-check-db", batchv1.JobReasonPodFailurePolicy, "missing=0 unchecked=1 example=none", time.Now())
	f.endJob("cinder-data-check-db-nfs-a", true)
	f.awaitAllowed(syncJob, "any")
	f.deleteChild(&corev1.Pod{}, "pod-of-"+string(lost.UID))
	f.endJob(syncJob, true)
	f.awaitReady()
}

// asVersion040 stores the specs of the hub as applied, as version 0.4.0 did before its checks and its migration.
func (f *fixture) asVersion040() {
	f.Helper()
	f.update(func(cr *v1alpha1.Cinder) {
		metav1.SetMetaDataAnnotation(&cr.ObjectMeta, v1alpha1.AnnotationPaused, "true")
	})
	f.awaitSays(v1alpha1.ConditionReady, metav1.ConditionFalse, v1alpha1.ReasonPaused)
	var secret corev1.Secret
	var record change.Record
	f.awaitChild(&secret, render.AppliedName(cinderName))
	if err := json.Unmarshal(secret.Data[change.RecordKey], &record); err != nil {
		f.Fatal(err)
	}
	var backends v1alpha1.CinderBackendList
	if err := f.hub.List(f.Context(), &backends, client.InNamespace(f.ns)); err != nil {
		f.Fatal(err)
	}
	record.Specs, record.Former = new(change.SpecsOf(admission.Specs{Cinder: f.get(), Backends: backends.Items})), nil
	record.Change.State, record.Change.WaitsFor, record.Previous = v1alpha1.ChangeInProgress, nil, nil
	secret.Data[change.RecordKey], _ = json.Marshal(record)
	if err := f.children.Update(f.Context(), &secret); err != nil {
		f.Fatal(err)
	}
	f.awaitCached(&secret)
	f.update(func(cr *v1alpha1.Cinder) { delete(cr.Annotations, v1alpha1.AnnotationPaused) })
	f.awaitCondition(v1alpha1.ConditionUpToDate, metav1.ConditionFalse, v1alpha1.ReasonChangeInProgress)
}

func TestDataCheck_HoldsAMoveThatHasBegunAlsoDuringAMigration(t *testing.T) {
	t.Parallel()
	f := installedWithData(t)
	f.backend("nfs-a")
	f.awaitLocations("/nfs-a")
	f.awaitReady()
	before := f.generations()
	toOtherExport(f, true)
	f.failDataCheck("cinder-data-check-volume-nfs-a", v1alpha1.ConditionBackendsReady)
	f.asVersion040()
	f.awaitCondition(v1alpha1.ConditionBackendsReady, metav1.ConditionFalse, v1alpha1.ReasonDataCheckFailed)

	toTag("2026.1-p1")(f, true)
	f.awaitAllowed(syncJob, "Current")
	if f.passes(); !maps.Equal(f.generations(), before) {
		t.Errorf("the generations have changed from %v to %v", before, f.generations())
	}
}

func TestMigration_ThatHasBegunWithoutTheFormerSpecsRestartsNothingEarly(t *testing.T) {
	t.Parallel()
	f := installedWithData(t)
	f.backend("nfs-a")
	f.awaitReady()
	before := f.generations()
	f.update(func(cr *v1alpha1.Cinder) {
		cr.Spec.Image.Tag, cr.Spec.PodLabels = "2026.1-p1", map[string]string{"change": "a"}
	})
	f.awaitAllowed(syncJob, "Current")
	f.asVersion040()
	f.passes()
	for _, name := range []string{cinderName, "cinder-scheduler", "cinder-volume-nfs-a"} {
		f.awaitGeneration(name, before[name])
	}
	f.rotatePassword(cinderName, "cinder-volume-nfs-a")
	f.expectAppliedImage(cinderName, oldImage)
}

// Otherwise the services would come back on the former storage, and write to it.
func TestDataCheck_ADatabaseAndAStorageMoveTogether(t *testing.T) {
	f := withClosedWindow(t)
	withData.Store(f.ns, true)
	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.Database.Database = "copy" })
	toOtherExport(f, true)
	f.endJob("cinder-data-check-db", true)
	job := f.endJob("cinder-data-check-volume-nfs-a", true)
	env := job.Spec.Template.Spec.Containers[0].Env
	from := env[slices.IndexFunc(env, func(v corev1.EnvVar) bool { return v.Name == "OS_DATABASE__CONNECTION" })].ValueFrom.SecretKeyRef
	if url := f.secretValue(from.Name, from.Key); !strings.Contains(url, "/copy?") {
		t.Errorf("the check of the storage reads %s", url)
	}
	before := f.generations()["cinder-volume-nfs-a"]
	f.update(openWindow)
	later := time.Now().Add(time.Second)
	f.endNextJobAt(syncJob, later)
	f.endNextJobAt("cinder-data-check-db", later)
	f.awaitLocations("/other")
	f.awaitUpToDate()
	f.awaitGeneration("cinder-volume-nfs-a", before+1)
}

func TestDataCheck_DoesNotHoldTheDetachOfItsBackend(t *testing.T) {
	t.Parallel()
	f := installedWithData(t)
	b := f.backend("nfs-a", func(b *v1alpha1.CinderBackend) { b.Finalizers = []string{v1alpha1.FinalizerServiceRemove} })
	f.awaitLocations("/nfs-a")
	f.awaitReady()
	toOtherExport(f, true)
	f.failDataCheck("cinder-data-check-volume-nfs-a", v1alpha1.ConditionBackendsReady)
	if err := f.hub.Delete(t.Context(), b); err != nil {
		t.Fatal(err)
	}
	f.awaitChild(&batchv1.Job{}, render.BackendUsageName(cinderName, b.Name))
	f.awaitLocations("/nfs-a")
}

func TestDataCheck_WithoutTheFormerDatabaseNeedsEachBackend(t *testing.T) {
	t.Parallel()
	f := installedWithData(t)
	f.keySecret("key")
	f.rbdBackend("ceph", "cinder", "key")
	f.awaitLocations("Ceph")
	f.awaitReady()
	f.deleteChild(&corev1.Secret{}, "key")
	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.Database.Database = "replica" })
	f.failJob("cinder-data-check-db", batchv1.JobReasonPodFailurePolicy, "missing=0 unchecked=1 example=none", time.Now())
	f.awaitSays(v1alpha1.ConditionDatabaseReady, metav1.ConditionFalse, v1alpha1.ReasonDataCheckInProgress, "CinderBackend ceph is not usable")
}

// The services would write to the former storage, and the copy would lack that.
func TestDataCheck_AStoppedBackendStartsOnlyOnItsNewStorage(t *testing.T) {
	f := withClosedWindow(t)
	withData.Store(f.ns, true)
	f.stop()
	b := &v1alpha1.CinderBackend{Namespace: f.ns, Name: "nfs-a"}
	f.edit(b, func() { b.Spec.NFS.Path = "/copy" })
	f.setStopped(false)
	f.endNextJob(checkJob)
	message := f.failDataCheck("cinder-data-check-volume-nfs-a", v1alpha1.ConditionBackendsReady)
	if err := contains(message, "a copy of the files does not help"); err != nil {
		t.Error(err)
	}
	f.awaitSays(v1alpha1.ConditionVolumeServicesReady, metav1.ConditionFalse, v1alpha1.ReasonWaitingForVolumeServices, "scaled to zero")
	f.rollUntil(func(cr *v1alpha1.Cinder) error {
		return contains(conditionsText(cr.Status.Conditions), "DeploymentReady=True")
	})
	f.passes()
	f.expectRunning("cinder cinder-scheduler cinder-backup cinder-reporter")
	f.acceptLoss(message)
	f.awaitLocations("/copy")
	f.awaitReady()
}

func TestDataCheck_AMovedBackendWithoutItsKeyStaysStopped(t *testing.T) {
	t.Parallel()
	f := installedWithData(t)
	f.keySecret("key")
	b := f.rbdBackend("ceph", "cinder", "key")
	f.awaitLocations("Ceph pool")
	f.awaitReady()
	f.stop()
	f.edit(b, func() { b.Spec.RBD.Pool, b.Spec.RBD.KeySecretRef.Name = "copy", "missing" })
	f.setStopped(false)
	f.endNextJob(checkJob)
	f.rollUntil(func(cr *v1alpha1.Cinder) error {
		return contains(conditionsText(cr.Status.Conditions), "DeploymentReady=True")
	})
	if *f.deployment("cinder-volume-ceph").Spec.Replicas > 0 {
		t.Error("the volume service has started on the former pool")
	}
}

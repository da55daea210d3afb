// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"errors"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/soak"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

// days is a Cinder with backups of its database, and what the test knows about it.
type days struct {
	*fixture
	cron    *batchv1.CronJob
	stopped bool
	// migrated says that the next release has written to the database. clean has the backups from before that.
	migrated bool
	clean    []string
}

// Each round has all events, in a random order.
func TestRandomDays_StopsBackupsAndAbortsKeepTheDatabaseSafe(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(soak.Seed(t), 0))
	d := &days{fixture: onTarget(t)}
	d.register("edge")
	d.install()
	d.cron = d.backupCronJob(cinderName)
	events := map[string]func(){
		"a failed backup":         func() { d.tryUpgrade(false) },
		"a failed migration":      func() { d.tryUpgrade(true) },
		"an abort":                d.abort,
		"a stop":                  d.stopNow,
		"a restore":               d.restore,
		"a rebuilt hub":           d.rebuild,
		"a rebuilt hub in a stop": func() { d.stopNow(); d.rebuild() },
	}
	names, rounds := slices.Sorted(maps.Keys(events)), 2
	if soak.Enabled() {
		rounds = 30
	}
	for range rounds {
		for _, i := range random.Perm(len(names)) {
			t.Log(names[i])
			events[names[i]]()
			if d.checkRules(); t.Failed() {
				return
			}
		}
	}
}

func (d *days) checkRules() {
	if d.stopped {
		d.expectRunning("")
	} else {
		d.rotatePassword("cinder-scheduler", "cinder-volume-nfs-a", "cinder-backup", "cinder")
	}
	if image := d.imageOf("cinder"); image != oldImage {
		d.Errorf("the API has the image %s", image)
	}
	var offered []string
	for _, backup := range d.get().Status.DBBackups {
		if backup.Release == "2026.1" && backup.CompletionTime != nil {
			offered = append(offered, backup.Job)
		}
	}
	if !slices.Equal(offered, d.clean) {
		d.Errorf("the status offers %v as the way back, want %v", offered, d.clean)
	}
}

// siteJob starts a Job that is not the operator's, and returns the function that ends it.
func (d *days) siteJob(meta metav1.ObjectMeta) (end func()) {
	meta.Namespace, meta.GenerateName = d.ns, "site-"
	job := &batchv1.Job{ObjectMeta: meta, Spec: *d.cron.Spec.JobTemplate.Spec.DeepCopy()}
	d.create(d.children, job)
	return func() {
		d.endJob(job.Name, true)
		d.lookAgain()
	}
}

// tryUpgrade begins during a scheduled dump.
func (d *days) tryUpgrade(backupWorks bool) {
	const typ = v1alpha1.ConditionDatabaseReady
	d.abort()
	endDump := d.siteJob(metav1.ObjectMeta{OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(d.cron, batchv1.SchemeGroupVersion.WithKind("CronJob"))}})
	d.bump()
	d.awaitSays(typ, metav1.ConditionFalse, v1alpha1.ReasonDBBackupInProgress, "another run")
	all := d.get().Status.DBBackups
	name := all[len(all)-1].Job
	d.absent(&batchv1.Job{}, name)
	endDump()
	d.endJob(name, backupWorks)
	if !backupWorks {
		d.awaitCondition(typ, metav1.ConditionFalse, v1alpha1.ReasonDBBackupFailed)
		return
	}
	if !d.migrated {
		d.clean = append(d.clean, name)
	}
	d.migrated = true
	d.endJob("cinder-db-expand", false)
	d.awaitCondition(typ, metav1.ConditionFalse, v1alpha1.ReasonExpandFailed)
}

func (d *days) abort() {
	d.update(toRelease("2026.1"))
	d.start()
	d.awaitReady()
}

func (d *days) stopNow() {
	d.update(stoppedAtOnce)
	d.rollUntilStopped("cinder-db-expand") // a new password repeats a failed migration
	d.stopped = true
}

// rollUntilStopped plays the garbage collector for a Job that the stop deletes.
func (f *fixture) rollUntilStopped(job string) {
	f.Helper()
	f.rollUntil(func(cr *v1alpha1.Cinder) error {
		err := f.children.Patch(f.Context(), &batchv1.Job{Namespace: f.ns, Name: job}, client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"finalizers":null}}`)))
		return errors.Join(client.IgnoreNotFound(err), contains(cr.Status.Reason, v1alpha1.ReasonStopped))
	})
}

// start expects that no service runs before the schema is checked.
func (d *days) start() {
	if !d.stopped {
		return
	}
	d.setStopped(false)
	d.awaitCondition(v1alpha1.ConditionDatabaseReady, metav1.ConditionFalse, v1alpha1.ReasonSchemaCheckInProgress)
	d.expectRunning("")
	d.endNextJob(checkJob)
	testenv.Until(d, "the end of the stop", func() bool { return d.get().Status.Stop == nil })
	d.stopped = false
}

// restore removes spec.stopped too early.
func (d *days) restore() {
	d.stopNow()
	end := d.siteJob(metav1.ObjectMeta{Labels: map[string]string{v1alpha1.LabelDBRestoreFor: cinderName}})
	d.setStopped(false)
	d.awaitCondition(v1alpha1.ConditionDatabaseReady, metav1.ConditionFalse, v1alpha1.ReasonDBRestoreInProgress)
	d.absent(&batchv1.Job{}, checkJob)
	end()
	d.start()
}

// rebuild takes the Cinder from Git, which does not know of a stop.
func (d *days) rebuild() {
	spec := d.get().Spec
	spec.Stopped = nil
	d.rebuildHub(true, func(cr *v1alpha1.Cinder) { cr.Spec = spec })
	d.lookAgain()
	d.start()
}

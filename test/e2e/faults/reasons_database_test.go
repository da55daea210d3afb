// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package faults

import (
	"context"
	"errors"
	"fmt"

	batchv1 "k8s.io/api/batch/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

var databaseCases = []reasonCase{
	{"managed-database", onHub, (*caseFixture).managedDatabase},
	{"migration", onPlain, (*caseFixture).migration},
	{"database-in-use", onPlain, (*caseFixture).databaseInUse},
}

// databaseInUse checks a Cinder whose first Job finds the heartbeat of another Cinder.
func (f *caseFixture) databaseInUse() {
	f.lab.Run(f, "job-end", f.cluster.Name, "--namespace", f.ns, "--job", "cinder-db-sync", "--exit-code", "10", "--message", "cinder-volume old@rbd")
	const typ, check = v1alpha1.ConditionTakeoverReady, "cinder-data-check-names"
	f.holdJob(check)
	f.createCinder()
	f.waitCinder(isFalse(v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonDatabaseInUse))
	f.waitJobRuns(check)
	f.waitCinder(isUnknown(typ, v1alpha1.ReasonTakeoverCheckInProgress))
	f.failJob(check)
	f.waitCinder(isFalse(typ, v1alpha1.ReasonTakeoverCheckFailed))
	f.lab.Run(f, "job-end", f.cluster.Name, "--namespace", f.ns, "--job", check, "--exit-code", "10", "--message", "Unserved 1 old@rbd")
	f.retryJob(check)
	f.waitCinder(isFalse(typ, v1alpha1.ReasonTakeoverMismatch))
	f.releaseJob(check)
	f.retryJob(check)
	f.waitCinder(isTrue(typ, v1alpha1.ReasonTakeoverChecked))
}

// managedDatabase checks a Cinder that waits for a MariaDB server, and then for its database there.
func (f *caseFixture) managedDatabase() {
	typ := v1alpha1.ConditionDatabaseReady
	f.createCinder(func(c *v1alpha1.Cinder) {
		c.Spec.Database.Host, c.Spec.Database.ClusterRef = "", &v1alpha1.ClusterRefSpec{Name: "mariadb"}
		c.Spec.Cache = v1alpha1.CacheSpec{ClusterRef: &v1alpha1.ClusterRefSpec{Name: "cache"}}
	})
	f.waitCinder(isFalse(typ, v1alpha1.ReasonClusterNotReady))
	server := f.createUnstructured("MariaDB", mariaDBVersion, "mariadb", map[string]any{"spec": map[string]any{"storage": map[string]any{"size": "1Gi"}}})
	setReady(f, f.cluster, server)
	f.waitCinder(isFalse(typ, v1alpha1.ReasonWaitingForDatabase))
	for _, kind := range []string{"Database", "User", "Grant"} {
		setReady(f, f.cluster, newUnstructured(kind, mariaDBVersion, f.ns, "cinder"))
	}
	f.waitCinder(isTrue(typ, v1alpha1.ReasonDatabaseSynced))
	// The deletion of the Cinder includes the objects of the MariaDB operator.
	f.lab.Hub.Delete(f, f.cinder)
	f.lab.Hub.WaitGone(f, harness.ReadyTimeout, f.cinder)
}

// migration checks a schema migration that hangs, fails and is repeated. Then it checks a Cinder
// without backends.
func (f *caseFixture) migration() {
	typ := v1alpha1.ConditionDatabaseReady
	f.holdJob("cinder-db-sync")
	f.createCinder(func(c *v1alpha1.Cinder) {
		c.Spec.ExtraConfig = map[string]map[string]string{"DEFAULT": {"debug": "true"}}
	})
	f.waitJobRuns("cinder-db-sync")
	f.waitCinder(isFalse(typ, v1alpha1.ReasonDBSyncInProgress), isFalse(v1alpha1.ConditionExtraConfigHealthy, v1alpha1.ReasonOwnedKeysOverridden))
	f.failJob("cinder-db-sync")
	f.waitCinder(isFalse(typ, v1alpha1.ReasonDBSyncFailed))
	f.releaseJob("cinder-db-sync")
	f.retryJob("cinder-db-sync")
	f.waitCinder(isTrue(typ, v1alpha1.ReasonDatabaseSynced),
		isTrue(v1alpha1.ConditionBackendsReady, v1alpha1.ReasonNoBackends), isFalse(v1alpha1.ConditionVolumeServicesReady, v1alpha1.ReasonNoBackends),
		isTrue(v1alpha1.ConditionBackupBackendReady, v1alpha1.ReasonNoBackupBackend), isTrue(v1alpha1.ConditionBackupServiceReady, v1alpha1.ReasonBackupNotConfigured),
		isTrue(v1alpha1.ConditionDBPurgeReady, v1alpha1.ReasonDBPurgeScheduled))
	f.purge()
	// One kind of Job has both results, the other has only one.
	metrics := f.operator.Scrape(f)
	if err := errors.Join(metrics.JobsEnded(f.cinder, "db_sync", 1, 1), metrics.JobsEnded(f.cinder, "db_purge", 0, 1)); err != nil {
		f.Error(err)
	}
	f.changeCinder(func(c *v1alpha1.Cinder) {
		c.Spec.ExtraConfig = map[string]map[string]string{"DEFAULT": {"no_such_option": "x"}}
	})
	f.waitCinder(isFalse(v1alpha1.ConditionExtraConfigHealthy, v1alpha1.ReasonUnknownOptions))
	f.changeCinder(func(c *v1alpha1.Cinder) {
		c.Spec.ExtraConfig = map[string]map[string]string{"DEFAULT": {"log_dir": "/var/log/cinder"}}
	})
	f.waitCinder(isFalse(v1alpha1.ConditionExtraConfigHealthy, v1alpha1.ReasonUnusableOptions))
	f.changeCinder(func(c *v1alpha1.Cinder) { c.Spec.ExtraConfig = nil })
	f.waitCinder(isTrue(v1alpha1.ConditionExtraConfigHealthy, v1alpha1.ReasonNoOwnedKeysOverridden))
}

// purge checks a purge that an administrator starts and that hangs.
func (f *caseFixture) purge() {
	f.Helper()
	typ := v1alpha1.ConditionDBPurgeReady
	f.holdJob("by-hand")
	f.lab.Run(f, "kubectl", f.target, "--", "--namespace", f.ns, "create", "job", "by-hand", "--from=cronjob/cinder-db-purge")
	f.waitJobRuns("by-hand")
	f.failJob("by-hand")
	f.waitCinder(isFalse(typ, v1alpha1.ReasonDBPurgeJobFailed))
	f.changeCinder(func(c *v1alpha1.Cinder) { c.Spec.DBPurge = &v1alpha1.DBPurgeSpec{Suspend: new(true)} })
	f.waitCinder(isTrue(typ, v1alpha1.ReasonDBPurgeSuspended))
}

// holdJob keeps the pods of the Jobs with the given name running.
func (f *caseFixture) holdJob(name string) {
	f.Helper()
	f.lab.Run(f, "job-end", f.cluster.Name, "--namespace", f.ns, "--job", name, "--hold")
}

// releaseJob lets the pods of the Jobs with the given name succeed.
func (f *caseFixture) releaseJob(name string) {
	f.Helper()
	f.lab.Run(f, "job-end", f.cluster.Name, "--namespace", f.ns, "--job", name, "--clear")
}

// waitJobRuns waits until a pod of the Job runs.
func (f *caseFixture) waitJobRuns(name string) {
	f.Helper()
	job := &batchv1.Job{}
	harness.Eventually(f, harness.ReadyTimeout, "Job "+name+" runs", func(ctx context.Context) error {
		if err := f.cluster.Client.Get(ctx, client.ObjectKey{Namespace: f.ns, Name: name}, job); err != nil {
			return err
		}
		if ptr.Deref(job.Status.Ready, 0) == 0 {
			return fmt.Errorf("status is %+v", job.Status)
		}
		return nil
	})
}

// failJob makes a Job exceed its deadline. It repeats the update, because the operator may restore
// the original deadline.
func (f *caseFixture) failJob(name string) {
	f.Helper()
	job := &batchv1.Job{}
	harness.Eventually(f, harness.ReadyTimeout, "Job "+name+" exceeds its deadline", func(ctx context.Context) error {
		if err := f.cluster.Client.Get(ctx, client.ObjectKey{Namespace: f.ns, Name: name}, job); err != nil {
			return err
		}
		if len(job.Status.Conditions) > 0 {
			return nil
		}
		job.Spec.ActiveDeadlineSeconds = new(int64(1))
		return errors.Join(errors.New("it still runs"), f.cluster.Client.Update(ctx, job))
	})
}

// retryJob deletes a failed Job, so that the operator creates it again.
func (f *caseFixture) retryJob(name string) {
	f.Helper()
	f.deleteInBackground(&batchv1.Job{Namespace: f.ns, Name: name})
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/projection"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

// awaitCheck waits until the db-sync Job looks for the heartbeats of all hosts but the given ones. The
// text "none" stands for a Job without that check.
func (f *fixture) awaitCheck(ownHosts string) {
	f.Helper()
	testenv.Eventually(f, "the check of the db-sync Job", func(context.Context) error {
		var job batchv1.Job
		f.awaitChild(&job, "cinder-db-sync")
		got := "none"
		command := job.Spec.Template.Spec.Containers[0].Command
		if i := slices.IndexFunc(command, func(word string) bool { return strings.HasSuffix(word, "/check_heartbeats.py") }); i >= 0 {
			got = command[i+1]
		}
		if got != ownHosts {
			return fmt.Errorf("it ignores %q, want %q", got, ownHosts)
		}
		return nil
	})
}

func TestTakeover_WaitsWhileOtherServicesHaveAHeartbeat(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.secrets()
	f.cinder()
	f.backend("nfs-a", func(b *v1alpha1.CinderBackend) {
		b.Spec.Names = &v1alpha1.BackendNames{Host: "old:host", Section: "NFS"}
	})
	f.awaitCheck("")
	// The check has ended long ago, so the next one begins at once.
	f.another(f.failJob("cinder-db-sync", batchv1.JobReasonPodFailurePolicy, "", time.Now().Add(-24*time.Hour)))
	f.noChild(&appsv1.Deployment{}, "cinder-scheduler")
	f.endJob("cinder-db-sync", true)
	f.awaitReady()

	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.Image.Tag = "2026.1-p1" })
	f.awaitCheck("none")
	f.endJob("cinder-db-sync", true)
	f.awaitReady()

	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.Database.Database = "another" })
	f.awaitCheck("cinder-scheduler,cinder-backup,old:host@NFS")
	f.failJob("cinder-db-sync", batchv1.JobReasonPodFailurePolicy, "cinder-volume rbd:volumes@SSD\nother text", time.Now())
	message := f.awaitCondition(v1alpha1.ConditionDatabaseReady, metav1.ConditionFalse, v1alpha1.ReasonDatabaseInUse)
	if !strings.Contains(message, "such as cinder-volume rbd:volumes@SSD; stop them") {
		t.Errorf("the message is %q", message)
	}
}

func TestTakeover_KeepsAManagedDatabaseUntilItsFirstMigration(t *testing.T) {
	t.Parallel()
	f := onFull(t)
	f.secrets()
	f.object(mariaDBKind, "mariadb", fields{"storage": fields{"size": "1Gi"}})
	f.sayReady(mariaDBKind, "mariadb", "True", "Ready", "")
	f.cinder(managedDatabase, dropDatabase)
	f.awaitField(projection.MariaDBDatabase, cinderName, "Skip", "spec", "cleanupPolicy")
	f.readySQL(sqlKinds...)
	f.endJob("cinder-db-sync", true)
	f.awaitField(projection.MariaDBDatabase, cinderName, nil, "spec", "cleanupPolicy")
}

func TestBackendNames_OneHostHasOneService(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.install()
	// Its name sorts first, and it may have the same creation time.
	second := f.backend("a", func(b *v1alpha1.CinderBackend) {
		b.Spec.Names = &v1alpha1.BackendNames{Section: "NFS-A"}
		controllerutil.AddFinalizer(b, v1alpha1.FinalizerServiceRemove)
	})
	f.awaitSays(v1alpha1.ConditionBackendsReady, metav1.ConditionFalse, v1alpha1.ReasonWaitingForBackends, "its host cinder@NFS-A belongs to CinderBackend nfs-a")
	f.noChild(&appsv1.Deployment{}, "cinder-volume-a")
	f.deleteInUse(second)
	f.awaitReleased(second)
	f.noChild(&batchv1.Job{}, "cinder-a-usage")
	f.awaitReady()
	if services := f.get().Status.VolumeServices; !slices.Equal(services, []v1alpha1.VolumeServiceStatus{{Backend: "nfs-a", Host: "cinder@nfs-a"}}) {
		t.Errorf("the volume services are %v", services)
	}
}

// A detach would disable the service of the other Cinder.
func TestTakeover_ReleasesABackendThatHasNeverStarted(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.secrets()
	f.cinder()
	b := f.heldBackend("nfs-a")
	f.failJob("cinder-db-sync", batchv1.JobReasonPodFailurePolicy, "", time.Now())
	f.awaitCondition(v1alpha1.ConditionDatabaseReady, metav1.ConditionFalse, v1alpha1.ReasonDatabaseInUse)
	f.awaitChild(&batchv1.Job{}, namesJob+"-nfs-a")
	f.deleteInUse(b)
	f.awaitReleased(b)
	f.awaitGone(&batchv1.Job{}, namesJob+"-nfs-a")
	f.noChild(&batchv1.Job{}, usageJob)
}

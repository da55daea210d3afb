// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package satellite

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/event"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/pipeline"
)

func TestCinderUpdates_StartAPassOfItsBackendsWhenTheyReadTheChange(t *testing.T) {
	t.Parallel()
	cinder := func(conditions ...metav1.Condition) *v1alpha1.Cinder {
		return &v1alpha1.Cinder{Status: v1alpha1.CinderStatus{Conditions: conditions}}
	}
	condition := func(typ, reason, message string) metav1.Condition {
		return metav1.Condition{Type: typ, Status: metav1.ConditionFalse, Reason: reason, Message: message}
	}
	waits := condition(v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonDBSyncInProgress, "Job cinder-db-sync migrates the schema")
	moved, detaches := cinder(waits), cinder(waits)
	moved.Status.TargetCluster = &v1alpha1.TargetClusterStatusRef{UID: "another"}
	detaches.Status.VolumeServices = []v1alpha1.VolumeServiceStatus{{Backend: "nfs", Detaching: "Cinder has 2 volumes there"}}
	for name, c := range map[string]struct {
		is   *v1alpha1.Cinder
		want bool
	}{
		"nothing changes":                     {cinder(waits), false},
		"another condition changes":           {cinder(waits, condition(v1alpha1.ConditionHPAReady, "Waiting", "no metrics")), false},
		"the Cinder waits for something else": {cinder(condition(v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonDBSyncFailed, "Job cinder-db-sync failed")), true},
		"the Cinder waits no longer":          {cinder(), true},
		"there are several backup targets":    {cinder(waits, condition(v1alpha1.ConditionBackupBackendReady, v1alpha1.ReasonMultipleBackupBackends, "delete all but one")), true},
		"the cluster changes":                 {moved, true},
		"the detach of a backend goes on":     {detaches, true},
	} {
		if got := pipeline.StatusChanged(readOfCinder).Update(event.UpdateEvent{ObjectOld: cinder(waits), ObjectNew: c.is}); got != c.want {
			t.Errorf("%s: a pass starts: %t, want %t", name, got, c.want)
		}
	}
}

// An older operator has stored the same messages without their causes.
func TestCinderUpdates_StartAPassOfItsBackendsWhenOnlyACauseChanges(t *testing.T) {
	t.Parallel()
	was := &v1alpha1.Cinder{Status: v1alpha1.CinderStatus{
		Conditions:     []metav1.Condition{{Type: v1alpha1.ConditionDatabaseReady, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonDBSyncFailed}},
		VolumeServices: []v1alpha1.VolumeServiceStatus{{Backend: "nfs", Detaching: "the Job failed"}},
	}}
	migration, detach := was.DeepCopy(), was.DeepCopy()
	migration.Status.Causes = []v1alpha1.ConditionCause{{Condition: v1alpha1.ConditionDatabaseReady, Cause: v1alpha1.CauseDatabaseUnreachable}}
	detach.Status.VolumeServices[0].DetachingCause = v1alpha1.CauseDatabaseUnreachable
	for name, is := range map[string]*v1alpha1.Cinder{"migration": migration, "detach": detach} {
		if !pipeline.StatusChanged(readOfCinder).Update(event.UpdateEvent{ObjectOld: was, ObjectNew: is}) {
			t.Errorf("the cause of the %s starts no pass", name)
		}
	}
}

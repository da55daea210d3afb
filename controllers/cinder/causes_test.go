// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

func TestCauses_FollowTheProblemsOfACinder(t *testing.T) {
	t.Parallel()
	const secrets = v1alpha1.ConditionSecretsReady
	f := newFixture(t)
	f.target, f.children = "edge-"+f.ns, suite.edge
	f.register("edge")
	f.cinder()
	f.awaitCauses(v1alpha1.ConditionCause{Condition: secrets, Cause: v1alpha1.CauseNamespaceMissing})

	f.create(suite.edge, namespace(f.ns))
	// No watch reports a new namespace, and the suite polls only once an hour.
	f.update(func(cr *v1alpha1.Cinder) { metav1.SetMetaDataAnnotation(&cr.ObjectMeta, "example.org/wake", "true") })
	f.awaitCauses(v1alpha1.ConditionCause{Condition: secrets, Cause: v1alpha1.CauseSecretMissing})

	f.secrets()
	f.failJob("cinder-db-sync", batchv1.JobReasonBackoffLimitExceeded, "oslo_db.exception.DBConnectionError: no route to host", time.Now())
	f.awaitCauses(v1alpha1.ConditionCause{Condition: v1alpha1.ConditionDatabaseReady, Cause: v1alpha1.CauseDatabaseUnreachable})
}

func TestCauses_NameAnUnreachableDatabaseWhileASidecarRuns(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.secrets()
	f.cinder()
	var job batchv1.Job
	f.awaitChild(&job, "cinder-db-sync")
	f.runWithSidecar(&job, corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{
		ExitCode: 1, Message: "oslo_db.exception.DBConnectionError: no route to host",
	}})
	// No watch reports a pod, and the suite polls only once an hour.
	f.update(func(cr *v1alpha1.Cinder) { metav1.SetMetaDataAnnotation(&cr.ObjectMeta, "example.org/wake", "true") })
	f.awaitSays(v1alpha1.ConditionDatabaseReady, metav1.ConditionFalse, v1alpha1.ReasonDBSyncInProgress, "does not end", "mesh-proxy")
	f.awaitCauses(v1alpha1.ConditionCause{Condition: v1alpha1.ConditionDatabaseReady, Cause: v1alpha1.CauseDatabaseUnreachable})
}

func TestCauses_AreReportedDuringAPause(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.install()
	f.update(func(cr *v1alpha1.Cinder) {
		metav1.SetMetaDataAnnotation(&cr.ObjectMeta, v1alpha1.AnnotationPaused, "true")
	})
	f.awaitCondition(v1alpha1.ConditionReady, metav1.ConditionTrue, v1alpha1.ReasonPaused)
	if !f.get().Status.Paused {
		t.Error("status.paused is false")
	}
	for _, obj := range []client.Object{
		&corev1.Secret{Namespace: f.ns, Name: "bus"},
		&appsv1.Deployment{Namespace: f.ns, Name: "cinder-scheduler"},
	} {
		if err := f.children.Delete(t.Context(), obj); err != nil {
			t.Fatal(err)
		}
	}
	f.awaitCauses(
		v1alpha1.ConditionCause{Condition: v1alpha1.ConditionSecretsReady, Cause: v1alpha1.CauseSecretMissing},
		v1alpha1.ConditionCause{Condition: v1alpha1.ConditionSchedulerReady, Cause: v1alpha1.CauseChildMissing})

	f.secret("bus", map[string]string{"transport_url": "rabbit://cinder:secret@rabbit.openstack.svc:5671/" + f.ns})
	f.update(func(cr *v1alpha1.Cinder) { delete(cr.Annotations, v1alpha1.AnnotationPaused) })
	f.awaitCauses()
}

func (f *fixture) awaitCauses(want ...v1alpha1.ConditionCause) {
	f.Helper()
	testenv.Eventually(f, fmt.Sprint("the causes ", want), func(context.Context) error {
		if status := f.get().Status; !slices.Equal(status.Causes, want) {
			return fmt.Errorf("they are %v: %s", status.Causes, conditionsText(status.Conditions))
		}
		return nil
	})
}

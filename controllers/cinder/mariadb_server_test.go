// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

// awaitConnection waits until the URL of the services contains a text.
func (f *fixture) awaitConnection(part string) {
	f.Helper()
	testenv.Eventually(f, "the connection to contain "+part, func(context.Context) error {
		return contains(f.secretValue("cinder-db-connection", "connection"), part)
	})
}

func TestMariaDB_PrimaryAndPortAreNoOtherDatabase(t *testing.T) {
	t.Parallel()
	for _, topology := range []string{"replication", "galera"} {
		t.Run(topology, func(t *testing.T) {
			t.Parallel()
			f := onTarget(t)
			f.register("edge")
			f.installManaged()
			before := f.get().Status
			var job, jobAfter batchv1.Job
			f.awaitChild(&job, "cinder-db-sync")

			f.patchObject(mariaDBKind, "mariadb", `{"spec":{"replicas":3,"port":3307,"`+topology+`":{"enabled":true}}}`)
			primary := "@mariadb-primary." + f.ns + ".svc:3307/cinder?"
			f.awaitConnection(primary)
			f.awaitReady()

			// A MariaDB that cannot be read has not moved.
			if err := f.children.Delete(t.Context(), f.objectOf(mariaDBKind, "mariadb")); err != nil {
				t.Fatal(err)
			}
			f.awaitSays(v1alpha1.ConditionDatabaseReady, metav1.ConditionFalse, v1alpha1.ReasonClusterNotReady, "does not exist")
			if err := contains(f.secretValue("cinder-db-connection", "connection"), primary); err != nil {
				t.Error(err)
			}
			after := f.get().Status
			f.awaitChild(&jobAfter, "cinder-db-sync")
			if *after.Schema != *before.Schema || !slices.Equal(after.Connections, before.Connections) || jobAfter.UID != job.UID || len(f.events("DatabaseChanged")) > 0 {
				t.Errorf("the Cinder has moved from %+v to %+v", before, after)
			}
		})
	}
}

func TestMariaDB_PortOfTheSpecWins(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.secrets()
	f.object(mariaDBKind, "mariadb", fields{"storage": fields{"size": "1Gi"}, "port": int64(3307)})
	f.cinder(managedDatabase, func(cr *v1alpha1.Cinder) { cr.Spec.Database.Port = new(int32(3308)) })
	f.awaitConnection("@mariadb." + f.ns + ".svc:3308/")
}

func TestMariaDB_InstalledCinderGoesOnWhileItIsNotReady(t *testing.T) {
	t.Parallel()
	everywhere(t, func(f *fixture) {
		f.installManaged()
		typ := v1alpha1.ConditionDatabaseReady
		f.sayReady(mariaDBKind, "mariadb", "False", "StatefulSetNotReady", "Not ready")
		f.awaitCondition(typ, metav1.ConditionFalse, v1alpha1.ReasonClusterNotReady)
		var scheduler appsv1.Deployment
		awaitNew := func(annotation string) {
			f.Helper()
			was := scheduler.Spec.Template.Annotations[annotation]
			testenv.Eventually(f, "a new "+annotation, func(context.Context) error {
				if f.awaitChild(&scheduler, "cinder-scheduler"); scheduler.Spec.Template.Annotations[annotation] == was {
					return fmt.Errorf("it is %q", was)
				}
				return nil
			})
		}

		f.awaitChild(&scheduler, "cinder-scheduler")
		if err := f.children.Delete(f.Context(), &scheduler); err != nil {
			f.Fatal(err)
		}
		f.awaitChild(&scheduler, "cinder-scheduler")
		f.setSecret("bus", "transport_url", "rabbit://cinder:new@rabbit.openstack.svc:5671/"+f.ns)
		awaitNew(render.AnnotationTransportURLHash)

		// mariadb-operator may change the account at any time, so the account must keep the password of the services.
		hash := f.secretValue("cinder-db-connection", "password-hash.mariadb")
		used := f.secretValue("cinder-db-connection", "connection")
		f.setSecret("db", "password", "second")
		f.awaitSays(typ, metav1.ConditionFalse, v1alpha1.ReasonClusterNotReady, "is not ready", "new database password")
		if got := f.secretValue("cinder-db-connection", "connection"); got != used {
			f.Errorf("the services connect with %s", got)
		}
		if f.secretValue("cinder-db-connection", "password-hash.mariadb") != hash {
			f.Error("the account gets the new password before the services")
		}

		// Another image needs a migration first.
		image := scheduler.Spec.Template.Spec.Containers[0].Image
		f.update(func(cr *v1alpha1.Cinder) { cr.Spec.Image.Tag = "2026.1-p1" })
		testenv.Eventually(f, "a pass over the new image", func(context.Context) error {
			if cr := f.get(); cr.Status.ObservedGeneration != cr.Generation {
				return fmt.Errorf("the status is of generation %d", cr.Status.ObservedGeneration)
			}
			return nil
		})
		if f.awaitChild(&scheduler, "cinder-scheduler"); scheduler.Spec.Template.Spec.Containers[0].Image != image {
			f.Error("the scheduler has the new image before the migration")
		}

		f.update(func(cr *v1alpha1.Cinder) { cr.Spec.Image.Tag = "2026.1" })
		f.sayReady(mariaDBKind, "mariadb", "True", "StatefulSetReady", "Running")
		f.awaitConnection(":second@")
		if f.secretValue("cinder-db-connection", "password-hash.mariadb") == hash {
			f.Error("the account keeps the old password")
		}
		awaitNew(render.AnnotationDBConnectionHash)
	})
}

func TestMariaDB_TooFewConnectionsAreReported(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.installManaged()
	says := func(parts ...string) {
		t.Helper()
		f.awaitSays(v1alpha1.ConditionDatabaseReady, metav1.ConditionTrue, v1alpha1.ReasonDatabaseSynced, parts...)
	}
	saysNothing := func() {
		t.Helper()
		testenv.Eventually(f, "the note to go", func(context.Context) error {
			if text := f.awaitCondition(v1alpha1.ConditionDatabaseReady, metav1.ConditionTrue, v1alpha1.ReasonDatabaseSynced); strings.Contains(text, "connections") {
				return fmt.Errorf("the message is %q", text)
			}
			return nil
		})
	}
	saysNothing()

	second := sampleCinder(f.ns, "")
	managedDatabase(second)
	allowSharing(second) // it has the Secret of the first for the message bus
	second.Name, second.Spec.Database.Database, second.Spec.Database.BurstConnections = "second", "second", new(int32(100))
	f.create(f.hub, second)
	says("MariaDB "+f.ns+"/mariadb", "allows 151 connections", "its 2 Cinders may open 172", "max_connections")
	f.awaitReady()

	f.create(f.children, &corev1.ConfigMap{Name: "tuning", Namespace: f.ns, Data: map[string]string{"my.cnf": "[mariadb]\nmax_connections=30"}})
	f.patchObject(mariaDBKind, "mariadb", `{"spec":{"myCnfConfigMapKeyRef":{"name":"tuning","key":"my.cnf"}}}`)
	says("allows 30 connections")
	if err := f.hub.Delete(t.Context(), second); err != nil {
		t.Fatal(err)
	}
	says("this Cinder may open 49")
	f.patchObject(mariaDBKind, "mariadb", `{"spec":{"myCnf":"[mariadb]\nmax_connections=49"}}`)
	saysNothing()
	f.awaitEvent("TooFewDatabaseConnections")
	if events := f.events("TooFewDatabaseConnections"); len(events) != 1 || events[0].Series != nil || events[0].Type != corev1.EventTypeWarning {
		t.Errorf("the events are %v, want one warning", events)
	}
}

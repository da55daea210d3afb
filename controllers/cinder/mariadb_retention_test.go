// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"errors"
	"testing"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/projection"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

func retain(cr *v1alpha1.Cinder) { cr.Spec.Database.DeletionPolicy = "" }

func dropDatabase(cr *v1alpha1.Cinder) {
	cr.Spec.Database.DeletionPolicy = v1alpha1.DatabaseDeletionPolicyDelete
}

// awaitCleanup waits until a held MariaDB object is being deleted, and returns its cleanup policy.
func (f *fixture) awaitCleanup(gvk schema.GroupVersionKind) (policy string) {
	f.Helper()
	testenv.Eventually(f, "the "+gvk.Kind+" to be deleted", func(context.Context) error {
		live := f.awaitObject(gvk, cinderName)
		if live.GetDeletionTimestamp() == nil {
			return errors.New("it is not")
		}
		policy, _, _ = unstructured.NestedString(live.Object, "spec", "cleanupPolicy")
		return nil
	})
	return policy
}

func TestRetain_KeepsTheDatabaseInAForegroundDeletion(t *testing.T) {
	t.Parallel()
	everywhere(t, func(f *fixture) {
		f.installManaged()
		f.holdSQL(sqlKinds...)
		policyIs := func(want any) {
			f.Helper()
			f.awaitField(projection.MariaDBDatabase, cinderName, want, "spec", "cleanupPolicy")
		}
		policyIs("Skip")
		f.update(dropDatabase)
		policyIs(nil)
		// The policy also arrives if each pass ends in its first step.
		f.update(func(cr *v1alpha1.Cinder) {
			retain(cr)
			cr.Spec.Database.SecretRef.Name = "missing"
		})
		f.awaitCondition(v1alpha1.ConditionSecretsReady, metav1.ConditionFalse, v1alpha1.ReasonWaitingForDBCredentials)
		policyIs("Skip")

		if f.target == "" {
			// Play the garbage collector, which is faster than the finalizer of the Cinder.
			if err := f.children.Delete(f.Context(), f.objectOf(projection.MariaDBDatabase, cinderName)); err != nil {
				f.Fatal(err)
			}
		}
		cr := f.get()
		if err := f.hub.Delete(f.Context(), cr, client.PropagationPolicy(metav1.DeletePropagationForeground)); err != nil {
			f.Fatal(err)
		}
		for _, gvk := range []schema.GroupVersionKind{projection.MariaDBGrant, projection.MariaDBUser, projection.MariaDBDatabase} {
			if policy := f.awaitCleanup(gvk); (policy == "Skip") != (gvk == projection.MariaDBDatabase) {
				f.Errorf("the %s is deleted with the policy %q", gvk.Kind, policy)
			}
			f.release(f.objectOf(gvk, cinderName), cinderName)
		}
		f.awaitEvent("DatabaseFinalized")
		if err := f.hub.Patch(f.Context(), cr, client.RawPatch("application/merge-patch+json", []byte(`{"metadata":{"finalizers":null}}`))); client.IgnoreNotFound(err) != nil {
			f.Fatal(err)
		}
	})
}

func TestRetain_ReachesADatabaseThatIsBeingDeleted(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.installManaged(dropDatabase)
	f.holdSQL(projection.MariaDBDatabase)
	if err := f.hub.Delete(t.Context(), f.get()); err != nil {
		t.Fatal(err)
	}
	if policy := f.awaitCleanup(projection.MariaDBDatabase); policy != "" {
		t.Errorf("with Delete, the Database has the policy %q", policy)
	}
	f.update(retain)
	f.awaitField(projection.MariaDBDatabase, cinderName, "Skip", "spec", "cleanupPolicy")
}

func TestRetain_ReachesTheDatabaseOfAPausedCinderAfterARefusal(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.installManaged(dropDatabase)
	f.awaitField(projection.MariaDBDatabase, cinderName, nil, "spec", "cleanupPolicy")
	allow := f.refuse("no changes", admissionv1.RuleWithOperations{
		Operations: []admissionv1.OperationType{admissionv1.Update},
		APIGroups:  []string{projection.MariaDBDatabase.Group}, APIVersions: []string{"*"}, Resources: []string{"databases"},
	}, "false", func(ctx context.Context) error {
		return f.hub.Update(ctx, f.awaitObject(projection.MariaDBDatabase, cinderName), client.DryRunAll)
	})
	f.update(func(cr *v1alpha1.Cinder) {
		retain(cr)
		metav1.SetMetaDataAnnotation(&cr.ObjectMeta, v1alpha1.AnnotationPaused, "true")
	})
	f.awaitEvent(v1alpha1.EventDatabaseNotRetained)
	allow()
	testenv.Eventually(f, "the policy Skip", func(context.Context) error {
		// The next attempt comes after an hour in this suite, so an edit starts the pass.
		f.update(func(cr *v1alpha1.Cinder) { cr.Annotations[v1alpha1.AnnotationPausedReason] = cr.ResourceVersion })
		policy, _, _ := unstructured.NestedString(f.awaitObject(projection.MariaDBDatabase, cinderName).Object, "spec", "cleanupPolicy")
		return contains(policy, "Skip")
	})
	f.update(func(cr *v1alpha1.Cinder) { delete(cr.Annotations, v1alpha1.AnnotationPaused) })
}

func TestRetain_ANewCinderStartsOnlyWithTheReleaseOfItsDatabase(t *testing.T) {
	t.Parallel()
	f := onTarget(t)
	f.register("edge")
	f.installManaged()
	first := f.get()
	if err := f.hub.Delete(t.Context(), first); err != nil {
		t.Fatal(err)
	}
	f.awaitGoneFromHub(first)

	f.cinder(managedDatabase, func(cr *v1alpha1.Cinder) { cr.Spec.OpenStackRelease, cr.Spec.Image.Tag = "2026.2", "2026.2" })
	f.readySQL(sqlKinds...)
	f.awaitSays(v1alpha1.ConditionDatabaseReady, metav1.ConditionFalse, v1alpha1.ReasonUpgradePathInvalid, "at release "+first.Spec.OpenStackRelease)
	f.absent(&batchv1.Job{}, "cinder-db-sync")

	f.update(func(cr *v1alpha1.Cinder) {
		cr.Spec.OpenStackRelease, cr.Spec.Image = first.Spec.OpenStackRelease, first.Spec.Image
	})
	f.endJob("cinder-db-sync", true)
	f.awaitCondition(v1alpha1.ConditionDatabaseReady, metav1.ConditionTrue, v1alpha1.ReasonDatabaseSynced)
	var left corev1.ConfigMapList
	if err := f.children.List(t.Context(), &left, client.InNamespace(f.ns)); err != nil {
		t.Fatal(err)
	}
	for _, configMap := range left.Items {
		if len(configMap.OwnerReferences) > 0 {
			t.Errorf("ConfigMap %s stays, and would hold a Cinder after the next upgrade", configMap.Name)
		}
	}
}

func TestRetain_LeavesAForeignConfigMapAlone(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	foreign := &corev1.ConfigMap{Name: "cinder-retained-" + render.Digest("mariadb", "cinder")[:10], Namespace: f.ns, Data: map[string]string{"release": "2025.1"}}
	if err := f.hub.Create(t.Context(), foreign); err != nil {
		t.Fatal(err)
	}
	f.installManaged()
	cr := f.get()
	if err := f.hub.Delete(t.Context(), cr); err != nil {
		t.Fatal(err)
	}
	f.awaitSays(v1alpha1.ConditionSecretsReady, metav1.ConditionUnknown, v1alpha1.ReasonReconcileError, foreign.Name)
	if err := f.hub.Delete(t.Context(), foreign, client.Preconditions{ResourceVersion: &foreign.ResourceVersion}); err != nil {
		t.Fatalf("the ConfigMap has changed: %v", err)
	}
	f.awaitGoneFromHub(cr)
}

func TestManagedDatabase_LeavesTheAccountOfAnotherUserAlone(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.secrets()
	f.object(mariaDBKind, "mariadb", fields{"storage": fields{"size": "1Gi"}})
	f.sayReady(mariaDBKind, "mariadb", "True", "StatefulSetReady", "Running")
	f.object(projection.MariaDBUser, "old", fields{"mariaDbRef": fields{"name": "mariadb"}, "name": cinderName})
	f.cinder(managedDatabase)
	f.awaitSays(v1alpha1.ConditionDatabaseReady, metav1.ConditionFalse, v1alpha1.ReasonWaitingForDatabase, "User "+f.ns+"/old", "another name")
	f.absent(f.objectOf(projection.MariaDBUser, cinderName), cinderName)
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"errors"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

// pause returns when the operator has seen the pause.
func (f *fixture) pause() {
	f.Helper()
	f.update(func(cr *v1alpha1.Cinder) {
		metav1.SetMetaDataAnnotation(&cr.ObjectMeta, v1alpha1.AnnotationPaused, "true")
	})
	testenv.Eventually(f, "the pause", func(context.Context) error {
		conds := f.get().Status.Conditions
		if c := meta.FindStatusCondition(conds, v1alpha1.ConditionReady); c == nil || c.Reason != v1alpha1.ReasonPaused {
			return errors.New(conditionsText(conds))
		}
		return nil
	})
}

func (f *fixture) resume() {
	f.Helper()
	f.update(func(cr *v1alpha1.Cinder) { delete(cr.Annotations, v1alpha1.AnnotationPaused) })
}

// loseHub removes the custom resources without running any finalizer, as if the hub were lost.
func (f *fixture) loseHub(objects ...client.Object) {
	f.Helper()
	f.pause()
	for _, obj := range append([]client.Object{f.get()}, objects...) {
		if err := f.hub.Delete(f.Context(), obj); err != nil {
			f.Fatal(err)
		}
		testenv.Eventually(f, "the resource to go", func(ctx context.Context) error {
			err := f.hub.Patch(ctx, obj, client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"finalizers":null}}`)))
			switch {
			case apierrors.IsNotFound(err):
				return nil
			case err != nil:
				return err
			}
			return errors.New("it is still there")
		})
	}
}

func TestHubRebuild_WaitsForTheBackendsOfRunningServices(t *testing.T) {
	t.Parallel()
	f := onTarget(t)
	f.register("edge")
	f.secrets()
	f.cinder()
	backend, target := f.backend("nfs-a"), f.backupBackend("nfs-b")
	f.endJob("cinder-db-sync", true)
	f.awaitReady()
	names := []string{cinderName, "cinder-scheduler", "cinder-volume-nfs-a", "cinder-backup"}
	before := map[string]*appsv1.Deployment{}
	for _, name := range names {
		before[name] = f.deployment(name)
	}
	f.loseHub(backend, target)

	f.create(f.hub, sampleCinder(f.ns, f.target))
	f.awaitSays(v1alpha1.ConditionBackendsReady, metav1.ConditionFalse, v1alpha1.ReasonWaitingForBackends, "cinder-volume-nfs-a", "the CinderBackend nfs-a does not exist")
	f.backend("nfs-a")
	f.awaitSays(v1alpha1.ConditionBackupBackendReady, metav1.ConditionFalse, v1alpha1.ReasonWaitingForBackupBackend, "cinder-backup", "its CinderBackupBackend does not exist")
	f.backupBackend("nfs-b")
	f.awaitReady()
	for _, name := range names {
		if was, is := before[name], f.deployment(name); is.UID != was.UID || is.Generation != was.Generation {
			t.Errorf("Deployment %s was %s in generation %d, is %s in generation %d", name, was.UID, was.Generation, is.UID, is.Generation)
		}
	}
}

func TestHubRebuild_ContinuesOnceTheDeploymentIsDeleted(t *testing.T) {
	t.Parallel()
	f := onTarget(t)
	f.register("edge")
	f.secrets()
	f.cinder()
	backend := f.backend("nfs-a")
	f.endJob("cinder-db-sync", true)
	f.awaitReady()
	f.loseHub(backend)

	f.create(f.hub, sampleCinder(f.ns, f.target))
	f.awaitSays(v1alpha1.ConditionBackendsReady, metav1.ConditionFalse, v1alpha1.ReasonWaitingForBackends, "delete the Deployment")
	if err := f.children.Delete(f.Context(), f.deployment("cinder-volume-nfs-a")); err != nil {
		t.Fatal(err)
	}
	f.awaitCondition(v1alpha1.ConditionVolumeServicesReady, metav1.ConditionFalse, v1alpha1.ReasonNoBackends)
}

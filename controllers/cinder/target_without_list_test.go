// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"errors"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

func TestRegistration_WithoutAListServesOnlyCindersWithChildren(t *testing.T) {
	t.Parallel()
	f := onTarget(t)
	registration := f.register("edge")
	f.secrets()
	f.cinder()
	backend := f.backend("nfs-a")
	f.awaitChild(&corev1.Secret{}, "cinder-digest-key")

	delete(registration.Data, v1alpha1.RegistrationKeyAllowedNamespaces)
	if err := f.hub.Update(t.Context(), registration); err != nil {
		t.Fatal(err)
	}
	refused := func(ctx context.Context, cr *v1alpha1.Cinder) error {
		_, err := suite.deps.Registry.Resolve(ctx, cr)
		if u, ok := clusters.AsUnavailable(err); !ok || u.Cause != clusters.CauseNamespaceNotAllowed {
			return errors.Join(errors.New("the Cinder is not refused"), err)
		}
		return nil
	}
	forged := f.get()
	forged.Name = "forged"
	testenv.Eventually(t, "a Cinder with the status and the finalizers of another one is refused", func(ctx context.Context) error { return refused(ctx, forged) })
	if err := refused(t.Context(), sampleCinder(f.ns, f.target)); err != nil {
		t.Errorf("with only Secrets on the cluster, and no status: %v", err)
	}

	t.Log("an installation that has begun ends")
	f.endJob("cinder-db-sync", true)
	f.awaitReady()

	t.Log("a rebuilt hub finds the children")
	scheduler := f.deployment("cinder-scheduler")
	f.loseHub(backend)
	f.create(f.hub, sampleCinder(f.ns, f.target))
	f.backend("nfs-a")
	f.awaitReady()

	t.Log("a deletion removes them")
	if err := f.hub.Delete(t.Context(), f.get()); err != nil {
		t.Fatal(err)
	}
	testenv.Eventually(t, "the Cinder and its children go", func(ctx context.Context) error {
		child := f.children.Get(ctx, client.ObjectKeyFromObject(scheduler), &appsv1.Deployment{})
		owner := f.hub.Get(ctx, client.ObjectKey{Namespace: f.ns, Name: cinderName}, &v1alpha1.Cinder{})
		if !apierrors.IsNotFound(child) || !apierrors.IsNotFound(owner) {
			return errors.Join(errors.New("one is still there"), child, owner)
		}
		return nil
	})
	testenv.Eventually(t, "the cache shows the deletion", func(ctx context.Context) error { return refused(ctx, sampleCinder(f.ns, f.target)) })
	f.create(f.hub, sampleCinder(f.ns, f.target))
	f.awaitSays(v1alpha1.ConditionSecretsReady, metav1.ConditionFalse, v1alpha1.ReasonTargetClusterUnavailable, "lists no namespaces", "allowedNamespaces of the Secret")
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package annotations

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// +kubebuilder:rbac:groups=cinder.openstack.c5c3.io,resources=cinders;cinderbackends,verbs=get;list;watch;patch
// +kubebuilder:rbac:roleName=cinder-operator-rollouts,groups=cinder.openstack.c5c3.io,resources=cinderrollouts,verbs=patch

// SetupWithManager adds the controller to the manager of the hub.
func SetupWithManager(mgr manager.Manager) error {
	annotated := predicate.NewPredicateFuncs(func(obj client.Object) bool {
		if c, isCinder := obj.(*v1alpha1.Cinder); isCinder {
			if c.Stopped() || c.Suspended() {
				return true
			}
		}
		_, limited := obj.GetAnnotations()[v1alpha1.AnnotationAbandonUntil]
		return limited || slices.ContainsFunc(keys, func(key string) bool { return obj.GetAnnotations()[key] != "" })
	})
	err := builder.ControllerManagedBy(mgr).
		Named("annotations").
		Watches(&v1alpha1.Cinder{}, &handler.EnqueueRequestForObject{}).
		Watches(&v1alpha1.CinderBackend{}, &handler.EnqueueRequestForObject{}).
		WithEventFilter(predicate.And(annotated, predicate.Or[client.Object](predicate.AnnotationChangedPredicate{}, predicate.GenerationChangedPredicate{}))).
		Complete(&reconciler{client: mgr.GetClient(), reader: mgr.GetAPIReader()})
	if err != nil {
		return fmt.Errorf("set up the controller of annotations: %w", err)
	}
	return nil
}

type reconciler struct {
	client client.Client
	// reader reads from the API server, because the cache has no managed fields.
	reader client.Reader
}

// Reconcile looks at both kinds, because a request has no kind.
func (r *reconciler) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	var errs []error
	for _, kind := range []string{"Cinder", "CinderBackend"} {
		err := retry.RetryOnConflict(retry.DefaultBackoff, func() error { return r.share(ctx, kind, req.NamespacedName) })
		if client.IgnoreNotFound(err) != nil {
			errs = append(errs, fmt.Errorf("maintain the annotations of %s %s: %w", kind, req.NamespacedName, err))
		}
	}
	return reconcile.Result{}, errors.Join(errs...)
}

func (r *reconciler) share(ctx context.Context, kind string, key client.ObjectKey) error {
	gvk := v1alpha1.GroupVersion.WithKind(kind)
	stored := &unstructured.Unstructured{}
	stored.SetGroupVersionKind(gvk)
	if err := r.reader.Get(ctx, key, stored); err != nil {
		return err
	}
	if err := limitAbandon(ctx, r.client, stored, time.Now()); err != nil {
		return err
	}
	return keep(ctx, r.client, gvk, stored, switchesOf(stored)...)
}

// KeepOnRollout does for a CinderRollout what the controller does for other kinds. The controller cannot watch
// CinderRollouts: it would not start while the hub lacks their CRD or their role. r must have its managed fields.
func KeepOnRollout(ctx context.Context, c client.Client, r *v1alpha1.CinderRollout) error {
	// After a conflict, the caller gets the newer object.
	if err := keep(ctx, c, v1alpha1.GroupVersion.WithKind(v1alpha1.KindCinderRollout), r); client.IgnoreNotFound(err) != nil && !apierrors.IsConflict(err) {
		return fmt.Errorf("become a field manager of the annotations of CinderRollout %s: %w", client.ObjectKeyFromObject(r), err)
	}
	return nil
}

func keep(ctx context.Context, c client.Client, gvk schema.GroupVersionKind, stored metav1.Object, switches ...string) error {
	obj, err := toApply(stored, switches...)
	if err != nil || obj == nil {
		return err
	}
	obj.SetGroupVersionKind(gvk)
	obj.SetNamespace(stored.GetNamespace())
	obj.SetName(stored.GetName())
	// Without these preconditions, the apply could bring back a removed annotation or a deleted object.
	obj.SetUID(stored.GetUID())
	obj.SetResourceVersion(stored.GetResourceVersion())
	return c.Apply(ctx, client.ApplyConfigurationFromUnstructured(obj), client.FieldOwner(fieldManager))
}

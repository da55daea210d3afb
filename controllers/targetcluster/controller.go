// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package targetcluster

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/cluster"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"
	mcbuilder "sigs.k8s.io/multicluster-runtime/pkg/builder"
	mcmanager "sigs.k8s.io/multicluster-runtime/pkg/manager"
	"sigs.k8s.io/multicluster-runtime/pkg/multicluster"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/controllers/pipeline"
	"c5c3.io/cinder-operator/internal/placement"
	"c5c3.io/cinder-operator/internal/redact"
)

// TargetClusters lie in the namespace of the registrations.
//
// +kubebuilder:rbac:roleName=cinder-operator-registrations,groups=cinder.openstack.c5c3.io,resources=targetclusters,verbs=list;watch;create;update;delete
// +kubebuilder:rbac:roleName=cinder-operator-registrations,groups=cinder.openstack.c5c3.io,resources=targetclusters/status,verbs=update

// Registry is the part of clusters.Registry that the controller uses.
type Registry interface {
	Describe(tc *v1alpha1.TargetCluster) (registered bool, err error)
	ClusterSource(mapFn func(ctx context.Context, cluster string) []reconcile.Request) source.TypedSource[mcreconcile.Request]
}

var _ Registry = (*clusters.Registry)(nil)

// Options configure the controller. All fields but the last one are required.
type Options struct {
	// Client reads the hub's cache and writes to the hub.
	Client   client.Client
	Registry Registry
	// Namespace is the namespace of the registrations.
	Namespace string
	// CountCinders returns how many Cinders use a cluster. It must read from a cache.
	CountCinders func(ctx context.Context, cluster string) (int, error)
	// Refresh is the interval at which each TargetCluster is compared with the registry without an
	// event. This updates the message of Connected if three or more registrations lead to one cluster.
	Refresh time.Duration
	// SkipNameValidation allows a second controller in one process, which tests need.
	SkipNameValidation bool
}

// SetupWithManager adds the controller to mgr.
func SetupWithManager(mgr mcmanager.Manager, opts Options) error {
	err := mcbuilder.ControllerManagedBy(mgr).
		Named("targetcluster").
		For(&v1alpha1.TargetCluster{}, mcbuilder.WithEngageWithLocalCluster(true), mcbuilder.WithEngageWithProviderClusters(false)).
		WatchesRawSource(opts.Registry.ClusterSource(func(_ context.Context, cluster string) []reconcile.Request {
			if cluster == "" { // the hub
				return nil
			}
			return []reconcile.Request{{Namespace: opts.Namespace, Name: cluster}}
		})).
		Watches(&v1alpha1.Cinder{}, opts.enqueueForCinder, mcbuilder.WithEngageWithLocalCluster(true), mcbuilder.WithEngageWithProviderClusters(false),
			mcbuilder.WithPredicates(predicate.GenerationChangedPredicate{})).
		// By default the builder drops errors that wrap ErrClusterNotFound.
		WithClusterNotFoundWrapper(false).
		WithOptions(controller.TypedOptions[mcreconcile.Request]{
			LogConstructor:     pipeline.Logger(mgr.GetLogger(), "TargetCluster", func(key types.NamespacedName) (string, bool) { return key.Name, true }),
			RecoverPanic:       new(true),
			SkipNameValidation: new(opts.SkipNameValidation),
		}).
		Complete(&reconciler{opts})
	if err != nil {
		return fmt.Errorf("set up the controller of TargetClusters: %w", err)
	}
	return nil
}

// enqueueForCinder keeps status.cinders up to date.
func (o Options) enqueueForCinder(multicluster.ClusterName, cluster.Cluster) handler.TypedEventHandler[client.Object, mcreconcile.Request] {
	return handler.TypedEnqueueRequestsFromMapFunc(func(_ context.Context, obj client.Object) []mcreconcile.Request {
		name := obj.(*v1alpha1.Cinder).TargetClusterName()
		if name == "" {
			return nil
		}
		return []mcreconcile.Request{{Namespace: o.Namespace, Name: name}}
	})
}

// Stored returns the function for clusters.Options.Stored. It repeats a failed read until ctx ends.
// The wait is limited: the manager stops if the controller's cache does not fill within 2 minutes.
func Stored(hub cache.Cache, namespace string) func(context.Context, string) *v1alpha1.TargetCluster {
	return func(ctx context.Context, name string) (found *v1alpha1.TargetCluster) {
		_ = wait.PollUntilContextCancel(ctx, time.Second, true, func(ctx context.Context) (bool, error) {
			tc := &v1alpha1.TargetCluster{}
			if _, err := hub.GetInformer(ctx, tc); err != nil {
				return false, nil //nolint:nilerr // the controller logs the same error
			}
			err := hub.Get(ctx, types.NamespacedName{Namespace: namespace, Name: name}, tc)
			if err == nil {
				found = tc
			}
			return client.IgnoreNotFound(err) == nil, nil
		})
		return found
	}
}

type reconciler struct{ Options }

// Reconcile creates, updates or deletes the TargetCluster of one cluster. It writes only
// differences, so that a fleet without changes causes no writes.
func (r *reconciler) Reconcile(ctx context.Context, req mcreconcile.Request) (reconcile.Result, error) {
	registered, err := r.reconcile(ctx, req.NamespacedName)
	switch {
	case errors.Is(err, clusters.ErrNotKnownYet), apierrors.IsConflict(err), apierrors.IsAlreadyExists(err):
		// The registry has not connected yet, or the cache has not received the last write.
		return reconcile.Result{RequeueAfter: min(r.Refresh, time.Second)}, nil
	case err != nil, !registered:
		return reconcile.Result{}, err
	}
	return reconcile.Result{RequeueAfter: r.Refresh}, nil
}

// reconcile reports whether the cluster is registered.
func (r *reconciler) reconcile(ctx context.Context, key types.NamespacedName) (bool, error) {
	existing := &v1alpha1.TargetCluster{}
	err := r.Client.Get(ctx, key, existing)
	exists := err == nil
	if client.IgnoreNotFound(err) != nil {
		return false, fmt.Errorf("read TargetCluster %s: %w", key.Name, err)
	}
	wanted := existing.DeepCopy()
	wanted.Namespace, wanted.Name = key.Namespace, key.Name
	registered, err := r.Registry.Describe(wanted)
	switch {
	case err != nil:
		return false, err
	case !registered && exists:
		if err := r.Client.Delete(ctx, existing, client.Preconditions{UID: &existing.UID}); client.IgnoreNotFound(err) != nil {
			return false, fmt.Errorf("delete TargetCluster %s: %w", key.Name, err)
		}
		return false, nil
	case !registered:
		return false, nil
	}
	placement.MergeLabels(wanted, existing)
	if n, err := r.CountCinders(ctx, key.Name); err == nil {
		wanted.Status.Cinders = int32(min(n, 1<<30))
	}
	wanted.Status = *wanted.Status.DeepCopy() // it may share lists with the registry
	redact.Status(&wanted.Status, &existing.Status, redact.New(nil).Message)
	if !exists {
		if err := r.Client.Create(ctx, wanted); err != nil {
			return true, fmt.Errorf("create TargetCluster %s: %w", wanted.Name, err)
		}
		return true, nil
	}
	return true, r.update(ctx, existing, wanted)
}

// update changes the TargetCluster once. The event of that change starts the next pass.
func (r *reconciler) update(ctx context.Context, existing, wanted *v1alpha1.TargetCluster) error {
	if !equality.Semantic.DeepEqual(existing.OwnerReferences, wanted.OwnerReferences) {
		if err := r.Client.Update(ctx, wanted); err != nil {
			return fmt.Errorf("update TargetCluster %s: %w", wanted.Name, err)
		}
		return nil
	}
	if !equality.Semantic.DeepEqual(existing.Status, wanted.Status) || existing.DecodeErrors.InStatus() {
		// An older CRD drops new fields. The write then changes nothing, and no event follows.
		written := wanted.DeepCopy()
		if err := r.Client.Status().Update(ctx, written); err != nil {
			return fmt.Errorf("update the status of TargetCluster %s: %w", wanted.Name, err)
		}
		if written.ResourceVersion != existing.ResourceVersion {
			return nil
		}
	}
	// The labels come last: they never become equal if an admission policy changes one.
	if !maps.Equal(existing.Labels, wanted.Labels) || !maps.Equal(existing.Annotations, wanted.Annotations) {
		if err := r.Client.Update(ctx, wanted); err != nil {
			return fmt.Errorf("update the labels of TargetCluster %s: %w", wanted.Name, err)
		}
	}
	return nil
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package satellite

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/events"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/cluster"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"
	mcbuilder "sigs.k8s.io/multicluster-runtime/pkg/builder"
	mcmanager "sigs.k8s.io/multicluster-runtime/pkg/manager"
	"sigs.k8s.io/multicluster-runtime/pkg/multicluster"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/controllers/pipeline"
	"c5c3.io/cinder-operator/projection"
)

// The controllers of both kinds read and write on the hub. What they read of a
// target cluster is granted there.
//
// +kubebuilder:rbac:groups=cinder.openstack.c5c3.io,resources=cinders;cinderbackends;cinderbackupbackends,verbs=get;list;watch
// +kubebuilder:rbac:groups=cinder.openstack.c5c3.io,resources=cinderbackends,verbs=patch
// +kubebuilder:rbac:groups=cinder.openstack.c5c3.io,resources=cinderbackends/status;cinderbackupbackends/status,verbs=patch
// +kubebuilder:rbac:groups="",resources=events,verbs=create;patch

// Registry is the part of clusters.Registry that the controllers use.
type Registry interface {
	CheckNamespace(namespace string) error
	Resolve(ctx context.Context, cr *v1alpha1.Cinder) (clusters.Target, error)
	HostAccessRefusal(ref *v1alpha1.TargetClusterRefSpec, namespace string) (string, error)
	ClusterSource(mapFn func(ctx context.Context, cluster string) []reconcile.Request) source.TypedSource[mcreconcile.Request]
	ObjectSource(mapFn func(ctx context.Context, ev clusters.Event) []reconcile.Request) source.TypedSource[mcreconcile.Request]
}

var _ Registry = (*clusters.Registry)(nil)

// Options configure both controllers. The first five fields are required.
type Options struct {
	// Client reads the hub's cache and writes to the hub.
	Client client.Client
	// APIReader reads from the API server of the hub, past the cache.
	APIReader client.Reader
	Registry  Registry
	Projector *projection.Projector
	// Recorder records the events of CinderBackends. CinderBackupBackends get none.
	Recorder events.EventRecorder
	// Namespace is the only namespace that the operator serves; empty for all.
	Namespace string
	// MaxConcurrentReconciles is the number of workers for each kind. The default is 1.
	MaxConcurrentReconciles int
	// Poll is the requeue interval of a satellite that waits for something or has a key Secret. The
	// default is 15 seconds.
	Poll time.Duration
	// SkipNameValidation allows a second pair of controllers in one process, which tests need.
	SkipNameValidation bool
}

// SetupWithManager adds the controllers of both kinds to mgr. They use field indexes that the
// Cinder controller registers, so set up that one first.
func SetupWithManager(mgr mcmanager.Manager, opts Options) error {
	if opts.Client == nil || opts.APIReader == nil || opts.Registry == nil || opts.Projector == nil || opts.Recorder == nil {
		return errors.New("set up the satellite controllers: client, API reader, registry, projector and recorder are required")
	}
	for _, k := range []kind{backends(), backupBackends()} {
		if err := setup(mgr, newReconciler(opts, k)); err != nil {
			return fmt.Errorf("set up the controller of %s: %w", k.name, err)
		}
	}
	return nil
}

func setup(mgr mcmanager.Manager, r *reconciler) error {
	// The builder watches the clusters of the provider by default, and not the hub. All custom
	// resources live on the hub.
	hub := mcbuilder.WithEngageWithLocalCluster(true)
	noProvider := mcbuilder.WithEngageWithProviderClusters(false)
	workers := max(1, r.MaxConcurrentReconciles)
	return mcbuilder.ControllerManagedBy(mgr).
		Named(strings.ToLower(r.kind.name)).
		For(r.kind.object(), hub, noProvider, mcbuilder.WithPredicates(pipeline.IgnoreOwnWrites())).
		Watches(&v1alpha1.Cinder{}, r.enqueueForCinder, hub, noProvider, mcbuilder.WithPredicates(pipeline.StatusChanged(readOfCinder))).
		WatchesRawSource(r.Registry.ClusterSource(r.requestsForCluster)).
		WatchesRawSource(r.Registry.ObjectSource(r.requestsForEvent)).
		// By default the builder drops errors that wrap ErrClusterNotFound.
		WithClusterNotFoundWrapper(false).
		WithOptions(controller.TypedOptions[mcreconcile.Request]{
			LogConstructor:          pipeline.Logger(mgr.GetLogger(), r.kind.name, r.clusterForKey),
			MaxConcurrentReconciles: workers,
			NewQueue:                pipeline.FairQueue(workers, r.clusterForKey),
			RecoverPanic:            new(true),
			// The default limiter waits up to a quarter of an hour. After a failed read, retry as
			// often as after any other wait.
			RateLimiter:        workqueue.NewTypedItemExponentialFailureRateLimiter[mcreconcile.Request](retryBase, requeueSecretPolling),
			SkipNameValidation: new(r.SkipNameValidation),
		}).
		Complete(r)
}

// clusterForKey returns the name of the cluster that has the children of a satellite's Cinder.
func (r *reconciler) clusterForKey(key types.NamespacedName) (string, bool) {
	ctx, obj, parent := context.Background(), r.kind.object(), &v1alpha1.Cinder{}
	err := r.Client.Get(ctx, key, obj) // the cache answers
	if err == nil {
		err = r.Client.Get(ctx, types.NamespacedName{Namespace: key.Namespace, Name: satelliteOf(obj).cinder}, parent)
	}
	return parent.TargetClusterName(), err == nil
}

// readOfCinder returns all that the controllers read from the status of a Cinder.
func readOfCinder(c *v1alpha1.Cinder) string {
	var read strings.Builder
	if t := c.Status.TargetCluster; t != nil {
		fmt.Fprintln(&read, t.UID)
	}
	for _, cond := range c.Status.Conditions {
		if cond.Status != metav1.ConditionTrue && unreachableReasons[cond.Type] != nil {
			fmt.Fprintln(&read, cond.Type, cond.Reason, cond.Message, c.Status.CauseOf(cond.Type))
		}
	}
	fmt.Fprintln(&read, multipleBackupBackends(c), changeWaits(c), c.Status.NamesMutable)
	for _, s := range c.Status.VolumeServices {
		if s.Detaching != "" || s.MigrationWarning != "" {
			fmt.Fprintln(&read, s.Backend, s.MigrationWarning, s.Detaching, s.DetachingCause)
		}
	}
	_ = json.NewEncoder(&read).Encode(c.Status.Services) //nolint:errchkjson // neither the type nor the writer can fail
	return read.String()
}

func (r *reconciler) enqueueForCinder(multicluster.ClusterName, cluster.Cluster) handler.TypedEventHandler[client.Object, mcreconcile.Request] {
	return handler.TypedEnqueueRequestsFromMapFunc(func(ctx context.Context, o client.Object) (out []mcreconcile.Request) {
		for _, s := range r.satellitesOfCinder(ctx, o.GetNamespace(), o.GetName()) {
			out = append(out, mcreconcile.Request{NamespacedName: client.ObjectKeyFromObject(s)})
		}
		return out
	})
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/go-logr/logr"
	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/labels"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/placement"
	"c5c3.io/cinder-operator/internal/redact"
)

// This controller cannot edit or delete a rollout.
//
// +kubebuilder:rbac:roleName=cinder-operator-rollouts,groups=cinder.openstack.c5c3.io,resources=cinderrollouts,verbs=list;watch;create
// +kubebuilder:rbac:roleName=cinder-operator-rollouts,groups=cinder.openstack.c5c3.io,resources=cinderrollouts/status,verbs=update
// +kubebuilder:rbac:roleName=cinder-operator-rollouts,groups="",resources=events,verbs=create;patch

const (
	requestTimeout = 10 * time.Second
	defaultRetry   = 5 * time.Second
	// After a pass, the controller rests for restFactor times its duration, within these bounds. The events
	// of a large fleet then share a pass and a write.
	restFactor       = 10
	minRest, maxRest = 100 * time.Millisecond, 2 * time.Second
)

// Options configure the controller.
type Options struct {
	// Namespace is the namespace of the CinderRollouts. Required.
	Namespace string
	// Recorder and Registerer get the events and the metrics. Required.
	Recorder   events.EventRecorder
	Registerer prometheus.Registerer
	// Labelled reports whether a TargetCluster has the labels of its registration. It is nil if the hub has no
	// TargetClusters. After it has returned true for a TargetCluster, the controller does not ask again.
	Labelled func(*v1alpha1.TargetCluster) bool
	// KeepAnnotations keeps Flux from removing the annotations of a rollout. It may be nil.
	KeepAnnotations func(context.Context, client.Client, *v1alpha1.CinderRollout) error
	// Retry is the time after which a failed request is repeated. Defaults to 5 seconds.
	Retry time.Duration
}

type controller struct {
	Options
	hub   client.WithWatch
	cache cache.Cache
	log   logr.Logger
	// started returns the time at which this process became the leader. run makes the first call, which sets that time.
	started func() time.Time

	snapshot atomic.Pointer[snapshot]
	// loaded is closed when there is a snapshot.
	loaded chan struct{}
	queue  atomic.Pointer[cinderQueue]
	woken  chan struct{}

	// Only the passes use the fields below.

	labelled map[string]bool
	// update is the rollout operator-update as the last pass saw it. recreated is true once its UID has changed.
	update    *v1alpha1.CinderRollout
	recreated bool
}

// SetupWithManager adds the controller to the manager of the hub, and returns its Gate. Both work only in the
// leader. The hub need not serve CinderRollouts yet.
func SetupWithManager(mgr manager.Manager, opts Options) (Gate, error) {
	if opts.Namespace == "" || opts.Recorder == nil || opts.Registerer == nil {
		return nil, errors.New("set up the controller of CinderRollouts: Namespace, Recorder and Registerer are required")
	}
	opts.Retry = cmp.Or(opts.Retry, defaultRetry)
	hub, err := client.NewWithWatch(mgr.GetConfig(), client.Options{Scheme: mgr.GetScheme(), Mapper: mgr.GetRESTMapper(), HTTPClient: mgr.GetHTTPClient()})
	if err != nil {
		return nil, fmt.Errorf("set up the controller of CinderRollouts: %w", err)
	}
	c := &controller{
		Options: opts, hub: hub, cache: mgr.GetCache(), log: mgr.GetLogger().WithName("rollouts"), started: sync.OnceValue(time.Now),
		loaded: make(chan struct{}), woken: make(chan struct{}, 1), labelled: map[string]bool{},
	}
	if err := errors.Join(mgr.Add(manager.RunnableFunc(c.run)), opts.Registerer.Register(collector{c})); err != nil {
		return nil, fmt.Errorf("set up the controller of CinderRollouts: %w", err)
	}
	return c, nil
}

func (c *controller) wake() {
	select {
	case c.woken <- struct{}{}:
	default:
	}
}

// run makes one pass over all rollouts after each event, and when a wait ends.
func (c *controller) run(ctx context.Context) error {
	c.started()
	if err := c.watchFleet(ctx); err != nil && ctx.Err() == nil {
		return err
	}
	var following sync.WaitGroup
	defer following.Wait()
	following.Go(func() { c.follow(ctx) })

	var due <-chan time.Time
	logged := ""
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-c.woken:
		case <-due:
		}
		begin := time.Now()
		next, err := c.pass(ctx)
		if err == nil {
			logged = ""
		} else if next = time.Now().Add(c.Retry); err.Error() != logged && ctx.Err() == nil {
			logged = err.Error()
			c.log.Error(err, "cannot update the CinderRollouts; trying again")
		}
		if due = nil; !next.IsZero() {
			due = time.After(time.Until(next))
		}
		select {
		case <-ctx.Done():
		case <-time.After(min(max(restFactor*time.Since(begin), minRest), maxRest)):
		}
	}
}

// watchFleet returns when the cache has the Cinders and the TargetClusters.
func (c *controller) watchFleet(ctx context.Context) error {
	kinds := []client.Object{&v1alpha1.Cinder{}}
	if c.Labelled != nil {
		kinds = append(kinds, &v1alpha1.TargetCluster{})
	}
	for _, kind := range kinds {
		informer, err := c.cache.GetInformer(ctx, kind)
		if err == nil {
			_, err = informer.AddEventHandler(toolscache.ResourceEventHandlerFuncs{
				AddFunc: func(any) { c.wake() }, UpdateFunc: func(_, _ any) { c.wake() }, DeleteFunc: func(any) { c.wake() },
			})
		}
		if err != nil {
			return fmt.Errorf("watch %T for the CinderRollouts: %w", kind, err)
		}
	}
	return nil
}

// cinders returns all Cinders. The caller must not change them: they belong to the cache.
func (c *controller) cinders(ctx context.Context) ([]*v1alpha1.Cinder, error) {
	list := &v1alpha1.CinderList{}
	if err := c.cache.List(ctx, list, client.UnsafeDisableDeepCopy); err != nil {
		return nil, fmt.Errorf("list the Cinders: %w", err)
	}
	cinders := make([]*v1alpha1.Cinder, len(list.Items))
	for i := range list.Items {
		cinders[i] = &list.Items[i]
	}
	return cinders, nil
}

func (c *controller) clusters(ctx context.Context) (map[string]labels.Set, error) {
	if c.Labelled == nil {
		return nil, nil
	}
	list := &v1alpha1.TargetClusterList{}
	if err := c.cache.List(ctx, list, client.UnsafeDisableDeepCopy); err != nil {
		return nil, fmt.Errorf("list the TargetClusters: %w", err)
	}
	clusters, labelled := map[string]labels.Set{}, map[string]bool{}
	for i := range list.Items {
		if tc := &list.Items[i]; c.labelled[string(tc.UID)] || c.Labelled(tc) {
			clusters[tc.Name], labelled[string(tc.UID)] = placement.SelectableLabels(tc.Labels), true
		}
	}
	c.labelled = labelled
	return clusters, nil
}

// pass returns the time at which the next pass is due, or zero.
func (c *controller) pass(ctx context.Context) (next time.Time, err error) {
	s := c.snapshot.Load()
	if s == nil || s.problem != "" {
		return next, nil
	}
	in := input{rollouts: s.sorted, started: c.started(), now: time.Now()}
	if in.cinders, err = c.cinders(ctx); err != nil {
		return next, err
	}
	slices.SortFunc(in.cinders, func(a, b *v1alpha1.Cinder) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
	})
	if in.clusters, err = c.clusters(ctx); err != nil {
		return next, err
	}
	errs := []error{c.ensureOperatorUpdate(ctx, s.byName[v1alpha1.OperatorUpdateRollout])}
	in.recreated = c.recreated
	for _, in.rollout = range s.sorted {
		status, due := decide(&in)
		sooner := next.IsZero() || due.Before(next)
		if !due.IsZero() && sooner {
			next = due
		}
		errs = append(errs, c.keepAnnotations(ctx, in.rollout), c.write(ctx, in.rollout, status))
	}
	return next, errors.Join(errs...)
}

// keepAnnotations must run before the status is written. Both writes use the same resourceVersion, so only the first one
// succeeds. A busy rollout has a new status in every pass, so the other order would never write the annotations.
func (c *controller) keepAnnotations(ctx context.Context, r *v1alpha1.CinderRollout) error {
	if c.KeepAnnotations == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	return c.KeepAnnotations(ctx, c.hub, r)
}

// ensureOperatorUpdate creates the rollout operator-update if the hub has none. If a user has deleted a suspended one,
// the new one is suspended too.
func (c *controller) ensureOperatorUpdate(ctx context.Context, have *stored) error {
	if have != nil {
		replaced := c.update != nil && c.update.UID != have.UID
		c.recreated = c.recreated || replaced
		c.update = have.CinderRollout
		return nil
	}
	r := &v1alpha1.CinderRollout{Namespace: c.Namespace, Name: v1alpha1.OperatorUpdateRollout, Spec: operatorUpdateSpec()}
	if c.update != nil && placement.IsSuspended(c.update) {
		r.Annotations = map[string]string{v1alpha1.AnnotationSuspended: "true"}
	}
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	if err := c.hub.Create(ctx, r); client.IgnoreAlreadyExists(err) != nil {
		return fmt.Errorf("create CinderRollout %s/%s: %w", r.Namespace, r.Name, err)
	}
	return nil
}

// write stores the status if it differs. It does not touch the snapshot, so the Gate shows only stored go-aheads.
func (c *controller) write(ctx context.Context, old *v1alpha1.CinderRollout, status v1alpha1.CinderRolloutStatus) error {
	status = *status.DeepCopy() // it may share lists with the snapshot
	redact.Status(&status, &old.Status, redact.New(nil).Message)
	if equality.Semantic.DeepEqual(old.Status, status) && !old.DecodeErrors.InStatus() {
		return nil
	}
	r := old.DeepCopy()
	r.Status, r.ManagedFields = status, nil
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	switch err := c.hub.Status().Update(ctx, r); {
	case apierrors.IsConflict(err), apierrors.IsNotFound(err):
		// The watch brings the newer object, and another pass with it.
	case err != nil:
		return fmt.Errorf("update the status of CinderRollout %s/%s: %w", r.Namespace, r.Name, err)
	default:
		c.announce(&old.Status, r)
	}
	return nil
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/controllers/cinder/internal/checks"
	"c5c3.io/cinder-operator/controllers/cinder/internal/database"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/controllers/pipeline"
)

// Reconcile runs one pass over one Cinder.
func (r *Reconciler) Reconcile(ctx context.Context, req mcreconcile.Request) (ctrl.Result, error) {
	cr := &v1alpha1.Cinder{}
	if err := r.cinders.Get(ctx, req.NamespacedName, cr); err != nil {
		if apierrors.IsNotFound(err) {
			r.forget(req.NamespacedName)
			return ctrl.Result{}, nil
		}
		return ctrl.Result{}, fmt.Errorf("get Cinder %s: %w", req.NamespacedName, err)
	}
	if !cr.DeletionTimestamp.IsZero() && len(ownFinalizers(cr)) == 0 {
		r.forget(req.NamespacedName)
		return ctrl.Result{}, nil
	}
	target, err := r.resolveTarget(ctx, cr)
	if isNotKnownYet(err) {
		// Whether the cluster can be used is not known yet: the operator connects to it, or another
		// call waits for it. Write nothing: an event of the registry starts the next pass.
		pipeline.LogEarlyEnd(ctx, "", err.Error())
		return ctrl.Result{}, nil
	}
	if err != nil {
		r.probes.Forget(req.NamespacedName)
	}
	status := pipeline.NewStatusWriter(cr, conditionsOf)
	p := r.env.NewPass(cr, target)
	p.RedactWithSecrets(ctx)
	status.Redact = p.Redact
	p.Facts.PullPolicy = r.DefaultImagePullPolicy
	p.Cinder.Status.HubID = r.Projector.HubID()
	s := r.newSteps()
	var out outcome
	switch {
	case cr.Paused() && len(ownFinalizers(cr)) == 0:
		// It has no children.
	case !cr.Paused() && !cr.DeletionTimestamp.IsZero():
		// The deletion also decides what happens without the cluster.
		var released bool
		if released, out.res, out.err = r.reconcileDelete(ctx, p, err); released {
			return out.res, out.err
		}
	case err != nil:
		// The cluster is not registered, rejects the Cinder or is disconnected. Do not add
		// finalizers or change other conditions, because their state is unknown.
		out.res, out.err = r.endPass(ctx, p, err)
	default:
		out.res, out.err = r.reconcileNormal(ctx, p, s)
	}
	r.observe(ctx, p, &out)
	s.state.Update(ctx, p)
	p.RestoreSpec()
	if len(p.Cinder.Status.MemoryKills) > 0 && !out.requeues() {
		out.res.RequeueAfter = r.Intervals.Resync // no event says that an entry has expired
	}
	database.ReportLastBackup(ctx, p)
	checks.ExpireTakeover(p)
	r.applied.ReportBlocked(ctx, p)
	return r.finish(ctx, p, status, out)
}

// reconcileNormal runs a pass over a Cinder that is paused or not being deleted, and whose cluster is available.
func (r *Reconciler) reconcileNormal(ctx context.Context, p *pass.Pass, s *steps) (ctrl.Result, error) {
	isNew := len(ownFinalizers(p.Cinder)) == 0
	scope, err := r.Projector.Scope(p.Target, p.Cinder)
	if err != nil {
		// The name is not a valid label value. No retry changes that.
		p.SetUnknown(v1alpha1.ConditionSecretsReady, v1alpha1.ReasonReconcileError, err.Error())
		return ctrl.Result{}, reconcile.TerminalError(err)
	}
	p.Scope = scope
	retry := database.Retain(ctx, p)
	if p.Cinder.Paused() {
		res, err := r.checkCredentials(ctx, p, s)
		if err != nil {
			return res, err
		}
		return cmp.Or(res, retry), nil
	}
	if isNew {
		if errs := validation.IsDNS1035Label(p.Cinder.Name); len(errs) > 0 {
			// Check the name now: the API server would reject the Service after everything else
			// exists.
			err := fmt.Errorf("metadata.name %q is not a valid Service name; create the Cinder under another name: %s", p.Cinder.Name, strings.Join(errs, "; "))
			p.SetUnknown(v1alpha1.ConditionSecretsReady, v1alpha1.ReasonReconcileError, err.Error())
			return ctrl.Result{}, reconcile.TerminalError(err)
		}
		// If the namespace does not exist on the target cluster, add no finalizers either.
		if err := scope.CheckNamespace(ctx); err != nil {
			return r.endPass(ctx, p, err)
		}
	}
	if err := addFinalizers(ctx, p); err != nil {
		return ctrl.Result{}, err
	}
	if r.acceptCluster(ctx, p) {
		pipeline.LogEarlyEnd(ctx, "", "the user accepted another cluster, and the next pass creates the children there")
		return ctrl.Result{RequeueAfter: r.Intervals.NextPass}, nil
	}
	if p.Facts.HostAccessRefusal, err = r.Registry.HostAccessRefusal(p.Cinder.Spec.TargetClusterRef, p.Cinder.Namespace); err != nil {
		return r.endPass(ctx, p, err)
	}
	p.Facts.Unprepared = r.Registry.Unprepared(p.Cinder.TargetClusterName())
	if moving, res, err := r.runMove(ctx, p); moving {
		return res, err
	}
	if err := p.Cinder.DecodeErrors.Spec(); err != nil && !p.Cinder.Stopped() {
		return r.holdUndecodable(ctx, p, err)
	}
	return r.runSteps(ctx, p, s)
}

// finish writes the status, and then records the events and metrics of the pass.
func (r *Reconciler) finish(ctx context.Context, p *pass.Pass, status *pipeline.StatusWriter, out outcome) (ctrl.Result, error) {
	cr := p.Cinder
	if cr.Status.Paused = cr.Paused(); cr.Paused() {
		keepObservedGenerations(p)
	} else {
		cr.Status.ObservedGeneration = cr.Generation
		meta.RemoveStatusCondition(p.Conditions(), conditionSuspended)
	}
	r.reportDeletionProtection(ctx, p)
	p.UpdateCauses()
	sub := v1alpha1.CinderSubConditions()
	pipeline.AddMissing(p.Conditions(), cr.Generation, sub...)
	if cr.DeletionTimestamp.IsZero() {
		cr.Status.Reason = pipeline.Aggregate(p.Conditions(), cr.Generation, v1alpha1.ConditionReady, sub, v1alpha1.ReasonAllReady, v1alpha1.ReasonNotAllReady)
	} else {
		setReadyDeleting(p)
	}
	if cr.Paused() {
		setReadyPaused(p)
	}
	if writeErr := status.Write(ctx, r.cinders, cr); writeErr != nil {
		if p.Facts.ReleaseStateChanged {
			// The next pass continues from the record, and would not record these events.
			p.FlushEvents(false)
		}
		if apierrors.IsConflict(writeErr) {
			// The copy was stale. The watch delivers the current one soon.
			pipeline.LogEarlyEnd(ctx, "", writeErr.Error())
			return ctrl.Result{RequeueAfter: r.Intervals.NextPass}, nil
		}
		return ctrl.Result{}, errors.Join(out.err, writeErr)
	}
	p.FlushEvents(true)
	r.conditions.Observe(cr)
	if pass.IsStale(out.err) {
		pipeline.LogEarlyEnd(ctx, "", out.err.Error())
		return ctrl.Result{RequeueAfter: r.Intervals.NextPass}, nil
	}
	return out.res, out.err
}

// addFinalizers adds the finalizers before the first child is created.
func addFinalizers(ctx context.Context, p *pass.Pass) error {
	cr := p.Cinder
	want := []string{v1alpha1.FinalizerCinder}
	if cr.Spec.TargetClusterRef != nil {
		want = append(want, v1alpha1.FinalizerRemoteChildren)
	}
	missing := slices.ContainsFunc(want, func(f string) bool { return !controllerutil.ContainsFinalizer(cr, f) })
	if !missing {
		return nil
	}
	return p.PatchMetadata(ctx, cr, "finalizers", func(obj client.Object) {
		for _, f := range want {
			controllerutil.AddFinalizer(obj, f)
		}
	})
}

// ownFinalizers returns the finalizers of this operator on a Cinder.
func ownFinalizers(cr *v1alpha1.Cinder) []string {
	ours := []string{v1alpha1.FinalizerCinder, v1alpha1.FinalizerRemoteChildren}
	return slices.DeleteFunc(ours, func(f string) bool { return !controllerutil.ContainsFinalizer(cr, f) })
}

// endPass ends a pass because of an error outside the pipeline.
func (r *Reconciler) endPass(ctx context.Context, p *pass.Pass, err error) (ctrl.Result, error) {
	if res, handled := r.handleStepError(p, "", err); handled {
		pipeline.LogEarlyEnd(ctx, "", err.Error())
		return res, nil
	}
	return ctrl.Result{}, err
}

// handleStepError handles the errors that concern the whole pass. It is called for the error of
// every step and of the registry.
func (r *Reconciler) handleStepError(p *pass.Pass, _ string, err error) (ctrl.Result, bool) {
	if pass.IsStale(err) {
		return ctrl.Result{RequeueAfter: r.Intervals.NextPass}, true
	}
	unavailable, ok := clusters.AsUnavailable(err)
	if !ok {
		return ctrl.Result{}, false
	}
	if isNotKnownYet(err) {
		return ctrl.Result{}, true
	}
	if r.connectionReplaced(p) {
		// The connection was replaced during the pass. The cluster was never unavailable.
		return ctrl.Result{RequeueAfter: r.Intervals.NextPass}, true
	}
	setUnavailable(p, err, unavailable.Message)
	return ctrl.Result{RequeueAfter: r.Intervals.SecretPolling}, true
}

func conditionsOf(obj client.Object) *[]metav1.Condition {
	cr, ok := obj.(*v1alpha1.Cinder)
	if !ok {
		return &[]metav1.Condition{}
	}
	return &cr.Status.Conditions
}

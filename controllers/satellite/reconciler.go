// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package satellite

import (
	"cmp"
	"context"
	"fmt"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/controllers/pipeline"
)

const (
	// requeueSecretPolling is the interval of every wait: for the Cinder, the target cluster, a key
	// Secret and the Deployment. Watches cover all of them; the poll helps when a watch fails.
	requeueSecretPolling = 15 * time.Second

	// retryBase is the delay before the first retry of a failed reconcile.
	retryBase = 500 * time.Millisecond

	// requeueConflict is the delay after a Conflict.
	requeueConflict = time.Second
)

// reconciler reconciles one of the two kinds.
type reconciler struct {
	Options
	kind  kind
	store *pipeline.Store
}

func newReconciler(opts Options, k kind) *reconciler {
	return &reconciler{Options: opts, kind: k, store: pipeline.NewStore(opts.Client, opts.APIReader)}
}

// Reconcile updates the status of one satellite.
func (r *reconciler) Reconcile(ctx context.Context, req mcreconcile.Request) (ctrl.Result, error) {
	obj := r.kind.object()
	if err := r.store.Get(ctx, req.NamespacedName, obj); err != nil {
		if apierrors.IsNotFound(err) {
			return ctrl.Result{}, nil
		}
		return ctrl.Result{}, fmt.Errorf("read %s %s: %w", r.kind.name, req.NamespacedName, err)
	}
	s := satelliteOf(obj)
	status := pipeline.NewStatusWriter(obj, func(o client.Object) *[]metav1.Condition { return satelliteOf(o).conditions })

	var (
		out passResult
		err error
	)
	if obj.GetDeletionTimestamp().IsZero() {
		out, err = r.observe(ctx, s)
	} else {
		out, err = r.reconcileDelete(ctx, s)
	}
	if apierrors.IsConflict(err) {
		// The copy was stale: reconcile the current one.
		return ctrl.Result{RequeueAfter: requeueConflict}, nil
	}
	if out.skipStatus {
		return ctrl.Result{}, err
	}
	s.copyReadyReason()
	r.copyService(ctx, s)
	if werr := status.Write(ctx, r.store, obj); werr != nil {
		if err == nil && apierrors.IsConflict(werr) {
			return ctrl.Result{RequeueAfter: requeueConflict}, nil
		}
		if err == nil {
			err = werr
		}
	}
	if err != nil {
		return ctrl.Result{}, err
	}
	if out.requeue {
		return ctrl.Result{RequeueAfter: cmp.Or(r.Poll, requeueSecretPolling)}, nil
	}
	return ctrl.Result{}, nil
}

// copyService shows the state of the satellite's service, as the Cinder has it.
func (r *reconciler) copyService(ctx context.Context, s satellite) {
	parent := &v1alpha1.Cinder{}
	if err := r.Client.Get(ctx, types.NamespacedName{Namespace: s.GetNamespace(), Name: s.cinder}, parent); client.IgnoreNotFound(err) == nil {
		s.copyService(&parent.Status)
	}
}

// passResult says whether to requeue after the poll interval, and whether to leave the status as it
// is.
type passResult struct {
	requeue    bool
	skipStatus bool
}

var requeue = passResult{requeue: true}

// observe updates CredentialsReady and then ConfigProjected. A condition that it does not reach
// keeps its status.
func (r *reconciler) observe(ctx context.Context, s satellite) (passResult, error) {
	if err := r.Registry.CheckNamespace(s.GetNamespace()); err != nil {
		return r.handleError(s, v1alpha1.ConditionCredentialsReady, err)
	}
	if err := v1alpha1.DecodeErrorsOf(s.Object).Spec(); err != nil {
		unread := waitingForProjection("the operator cannot read the spec, and leaves the service as it is: %v", err)
		s.setCondition(v1alpha1.ConditionConfigProjected, unread)
		s.setReady()
		// CredentialsReady is not checked, so Ready must not take an old message from it.
		s.setCondition(v1alpha1.ConditionReady, conditionResult{metav1.ConditionFalse, v1alpha1.ReasonNotAllReady, unread.message})
		*s.reason = unread.reason
		return passResult{}, nil
	}
	parent := &v1alpha1.Cinder{}
	key := types.NamespacedName{Namespace: s.GetNamespace(), Name: s.cinder}
	if err := r.Client.Get(ctx, key, parent); err != nil {
		if !apierrors.IsNotFound(err) {
			return passResult{}, fmt.Errorf("read Cinder %s: %w", key, err)
		}
		s.setCondition(v1alpha1.ConditionCredentialsReady, waitingForParent(key))
		s.setCondition(v1alpha1.ConditionConfigProjected, waitingForProjection("Cinder %s does not exist", key))
		s.setReady()
		return requeue, nil
	}

	target, err := r.Registry.Resolve(ctx, parent)
	if err != nil {
		return r.handleError(s, v1alpha1.ConditionCredentialsReady, err)
	}
	if other, ok := clusterReplaced(parent, target); ok {
		s.setCondition(v1alpha1.ConditionCredentialsReady, other)
		s.setReady()
		return requeue, nil
	}
	creds, err := credentials(ctx, target, parent.TargetNamespace(), s)
	if err != nil {
		return r.handleError(s, v1alpha1.ConditionCredentialsReady, err)
	}
	if creds.isTrue() {
		// The Cinder controller creates the volume service as soon as CredentialsReady is True. Its
		// removal needs the finalizer, so add that first.
		if err := r.addFinalizer(ctx, s); err != nil {
			return passResult{}, err
		}
	}
	s.setCondition(v1alpha1.ConditionCredentialsReady, creds.conditionResult)
	if !creds.isTrue() {
		if err := r.noticeLostDeployment(ctx, target, parent, s); err != nil {
			return r.handleError(s, v1alpha1.ConditionConfigProjected, err)
		}
		s.setReady()
		s.appendToReady(creds.nextStep + specAdvice(parent, s))
		if creds.fixedMessage != "" {
			s.setCondition(v1alpha1.ConditionCredentialsReady, waitingForCredentials("%s", creds.fixedMessage))
		}
		return requeue, nil
	}

	projected, err := r.configProjected(ctx, target, parent, s, creds.values)
	if err != nil {
		return r.handleError(s, v1alpha1.ConditionConfigProjected, err)
	}
	if projected.reason == v1alpha1.ReasonWaitingForProjection {
		projected.message += r.projectionBlocker(parent)
	}
	if s.ignoredOptions != "" {
		projected.message += "; " + s.ignoredOptions
	}
	s.setCondition(v1alpha1.ConditionConfigProjected, projected)
	s.setReady()
	s.appendToReady(r.migrationWarning(parent, s) + imageWarning(parent, s) + specAdvice(parent, s))
	// A key Secret is polled even if all is well: a lost Secret must be noticed within one
	// interval, also if its watch fails.
	if projected.isTrue() && len(creds.values) == 0 {
		return passResult{}, nil
	}
	return requeue, nil
}

// handleError ends a pass in which the read for a condition failed. If the cluster is unavailable,
// CredentialsReady says so. While the registry starts, nothing is written: a restart of the
// operator must not change the status of every satellite. After any other error, CredentialsReady
// keeps its status, because the Cinder controller acts on it, and ConfigProjected becomes Unknown.
func (r *reconciler) handleError(s satellite, condition string, err error) (passResult, error) {
	if unavailable, ok := clusters.AsUnavailable(err); ok {
		if unavailable.Cause == clusters.CauseNotKnownYet {
			return passResult{skipStatus: true}, nil
		}
		s.setCondition(v1alpha1.ConditionCredentialsReady, conditionResult{
			metav1.ConditionFalse, v1alpha1.ReasonTargetClusterUnavailable, unavailable.Error(),
		})
		s.setReady()
		return requeue, nil
	}
	if condition == v1alpha1.ConditionConfigProjected {
		s.setCondition(condition, conditionResult{metav1.ConditionUnknown, pipeline.ReasonReconcileError, err.Error()})
	}
	s.setReady()
	return passResult{}, err
}

// projectionBlocker says what keeps the Cinder controller from rendering the satellite, as a suffix
// for a message.
func (r *reconciler) projectionBlocker(parent *v1alpha1.Cinder) string {
	if parent.Paused() {
		return fmt.Sprintf("; Cinder %s is paused", parent.Name)
	}
	cause := blockingMessage(parent)
	if several := multipleBackupBackends(parent); several != "" && !r.kind.hasFinalizer {
		cause = several
	}
	if cause == "" && changeWaits(parent) {
		return fmt.Sprintf("; a change of Cinder %s waits, and its condition UpToDate says why", parent.Name)
	}
	if cause == "" {
		return ""
	}
	return fmt.Sprintf("; Cinder %s waits: %s", parent.Name, cause)
}

// migrationWarning returns what the Cinder says about spec.migrateTo of a volume backend, as a suffix
// for a message.
func (r *reconciler) migrationWarning(parent *v1alpha1.Cinder, s satellite) string {
	if warning := serviceStatus(parent, s.GetName()).MigrationWarning; warning != "" && r.kind.name == v1alpha1.KindCinderBackend {
		return "; " + warning
	}
	return ""
}

// imageWarning says that a volume backend has an image of another release than its Cinder, as a suffix
// for a message.
func imageWarning(parent *v1alpha1.Cinder, s satellite) string {
	if b, ok := s.Object.(*v1alpha1.CinderBackend); ok {
		if mismatch := b.ImageMismatch(parent.Spec.OpenStackRelease); mismatch != "" {
			return "; " + mismatch + " of Cinder " + parent.Name + ": set both to the same release"
		}
	}
	return ""
}

// multipleBackupBackends returns the message of a Cinder that has more than one CinderBackupBackend;
// empty for any other.
func multipleBackupBackends(parent *v1alpha1.Cinder) string {
	c := meta.FindStatusCondition(parent.Status.Conditions, v1alpha1.ConditionBackupBackendReady)
	if c == nil || c.Reason != v1alpha1.ReasonMultipleBackupBackends {
		return ""
	}
	return c.Message
}

func waitingForParent(key types.NamespacedName) conditionResult {
	return conditionResult{
		metav1.ConditionFalse, v1alpha1.ReasonWaitingForParent,
		fmt.Sprintf("Cinder %s does not exist; create it, or delete this resource and create it again with the correct spec.cinderRef", key),
	}
}

// clusterReplaced reports whether the name of the target cluster now leads to another cluster than
// the one that holds the children of the Cinder. Nothing on that cluster says anything about the
// satellite.
func clusterReplaced(parent *v1alpha1.Cinder, target clusters.Target) (conditionResult, bool) {
	known := parent.Status.TargetCluster
	if target.IsHub() || known == nil || known.UID == "" {
		return conditionResult{}, false
	}
	accepted := parent.Annotations[v1alpha1.AnnotationAcceptCluster] == string(target.UID())
	if target.HasUID(types.UID(known.UID)) || accepted {
		return conditionResult{}, false
	}
	return conditionResult{
		metav1.ConditionFalse, v1alpha1.ReasonTargetClusterUnavailable,
		fmt.Sprintf("target cluster %q is another cluster than the one that holds the children of Cinder %s: its kube-system UID is %s, the children's is %s",
			target.Name(), parent.Name, target.UID(), known.UID),
	}, true
}

// setCondition sets one condition of the satellite.
func (s satellite) setCondition(condition string, v conditionResult) {
	pipeline.SetCondition(s.conditions, s.GetGeneration(), condition, v.status, v.reason, v.message)
}

// copyReadyReason copies a special reason of Ready, such as Detaching, to status.reason.
func (s satellite) copyReadyReason() {
	ready := meta.FindStatusCondition(*s.conditions, v1alpha1.ConditionReady)
	if ready != nil && ready.Status != metav1.ConditionTrue && ready.Reason != v1alpha1.ReasonNotAllReady {
		*s.reason = ready.Reason
	}
}

// appendToReady appends the next step for the user to the message of Ready. The condition from
// which Ready took its message keeps its own.
func (s satellite) appendToReady(text string) {
	ready := meta.FindStatusCondition(*s.conditions, v1alpha1.ConditionReady)
	s.setCondition(v1alpha1.ConditionReady, conditionResult{ready.Status, ready.Reason, ready.Message + text})
}

// setReady sets Ready from the other conditions, and status.observedGeneration.
func (s satellite) setReady() {
	sub := v1alpha1.SatelliteSubConditions()
	pipeline.AddMissing(s.conditions, s.GetGeneration(), sub...)
	*s.reason = pipeline.Aggregate(s.conditions, s.GetGeneration(), v1alpha1.ConditionReady, sub, v1alpha1.ReasonAllReady, v1alpha1.ReasonNotAllReady)
	*s.observedGeneration = s.GetGeneration()
}

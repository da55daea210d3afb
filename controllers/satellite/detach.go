// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package satellite

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

const (
	eventServiceRemoveSkipped    = "ServiceRemoveSkipped"
	eventRemoteChildrenAbandoned = "RemoteChildrenAbandoned"
)

// unreachableReasons are the condition reasons of a Cinder whose cluster or database may be gone
// for good. With any other reason, the cluster answers. A failed Job counts only with the cause
// DatabaseUnreachable.
var unreachableReasons = map[string][]string{
	v1alpha1.ConditionSecretsReady:  {v1alpha1.ReasonTargetClusterUnavailable},
	v1alpha1.ConditionDatabaseReady: {v1alpha1.ReasonClusterNotReady, v1alpha1.ReasonWaitingForDatabase},
}

// reconcileDelete handles a satellite that is being deleted. A CinderBackend with the
// service-remove finalizer waits for its Cinder, which removes the volume service from its database
// and then the finalizer. This function removes the finalizer itself in two cases: the Cinder does
// not exist any more, or a user set the abandon annotation while the cluster or the database cannot
// be reached. If they can be reached, the annotation is ignored, because Cinder may have volumes on
// the backend.
func (r *reconciler) reconcileDelete(ctx context.Context, s satellite) (passResult, error) {
	if !r.kind.hasFinalizer || !controllerutil.ContainsFinalizer(s.Object, v1alpha1.FinalizerServiceRemove) {
		return passResult{skipStatus: true}, nil
	}
	parent := &v1alpha1.Cinder{}
	key := types.NamespacedName{Namespace: s.GetNamespace(), Name: s.cinder}
	err := r.Client.Get(ctx, key, parent)
	if apierrors.IsNotFound(err) {
		// Ask the API server before the finalizer is removed for good: the cache may not have seen
		// a new Cinder yet.
		err = r.APIReader.Get(ctx, key, parent)
	}
	now := time.Now()
	abandoned := v1alpha1.AbandonRequested(s, now)
	switch {
	case apierrors.IsNotFound(err):
		return passResult{skipStatus: true}, r.releaseWithoutCinder(ctx, s, key)
	case err != nil:
		return passResult{}, fmt.Errorf("read Cinder %s: %w", key, err)
	case abandoned && clusterMayBeGone(parent, s.GetName()) && !parent.Paused():
		return passResult{skipStatus: true}, r.releaseAbandoned(ctx, s, parent)
	}
	// No requeue: an event of the Cinder ends the wait.
	out := passResult{}
	if parent.DeletionTimestamp.IsZero() {
		// A backend with volumes stays in service, and the Cinder controller reads its
		// CredentialsReady. So the condition must follow a repaired key.
		if out, err = r.observe(ctx, s); out.skipStatus {
			return out, err
		}
	}
	s.setCondition(v1alpha1.ConditionReady, conditionResult{metav1.ConditionFalse, v1alpha1.ReasonDetaching, detachingMessage(parent, s.GetName(), abandoned)})
	if expired := v1alpha1.AbandonExpiry(s, now); expired != "" {
		s.appendToReady("; " + expired)
	}
	s.appendToReady(r.migrationWarning(parent, s))
	*s.observedGeneration = s.GetGeneration()
	return out, err
}

// addFinalizer adds the service-remove finalizer to a CinderBackend. It takes over the new metadata
// only: the response carries the stored status, not the one of this pass.
func (r *reconciler) addFinalizer(ctx context.Context, s satellite) error {
	if !r.kind.hasFinalizer || controllerutil.ContainsFinalizer(s.Object, v1alpha1.FinalizerServiceRemove) {
		return nil
	}
	held, _ := s.DeepCopyObject().(client.Object)
	controllerutil.AddFinalizer(held, v1alpha1.FinalizerServiceRemove)
	base, _ := s.DeepCopyObject().(client.Object)
	patch := client.MergeFromWithOptions(base, client.MergeFromWithOptimisticLock{})
	if err := r.Client.Patch(ctx, held, patch); err != nil {
		return fmt.Errorf("patch finalizers of %s %s: %w", r.kind.name, client.ObjectKeyFromObject(s), err)
	}
	s.SetResourceVersion(held.GetResourceVersion())
	s.SetFinalizers(held.GetFinalizers())
	return nil
}

// clusterMayBeGone reports whether the status of the Cinder says that its cluster or its database
// cannot be reached.
func clusterMayBeGone(parent *v1alpha1.Cinder, backend string) bool {
	return serviceStatus(parent, backend).DetachingCause == v1alpha1.CauseDatabaseUnreachable ||
		parent.Status.CauseOf(v1alpha1.ConditionDatabaseReady) == v1alpha1.CauseDatabaseUnreachable ||
		slices.ContainsFunc(parent.Status.Conditions, func(c metav1.Condition) bool {
			return c.Status != metav1.ConditionTrue && slices.Contains(unreachableReasons[c.Type], c.Reason)
		})
}

// serviceStatus returns the entry of a volume backend in the status of the Cinder, or an empty one.
func serviceStatus(parent *v1alpha1.Cinder, backend string) v1alpha1.VolumeServiceStatus {
	for _, v := range parent.Status.VolumeServices {
		if v.Backend == backend {
			return v
		}
	}
	return v1alpha1.VolumeServiceStatus{}
}

// detachingMessage says what the detach of a backend waits for, and what the user can do. abandoned
// reports whether the user set the abandon annotation.
func detachingMessage(parent *v1alpha1.Cinder, backend string, abandoned bool) string {
	if parent.Paused() {
		return fmt.Sprintf("Cinder %q is paused; the CinderBackend is detached when the Cinder has neither spec.suspend nor the annotation %s", parent.Name, v1alpha1.AnnotationPaused)
	}
	message := serviceStatus(parent, backend).Detaching
	waitsAsChange := changeWaits(parent) && parent.DeletionTimestamp.IsZero() && parent.Status.Change.Waits()
	if message == "" && waitsAsChange {
		return fmt.Sprintf("the detach restarts other services of Cinder %q, so it waits; the condition UpToDate of the Cinder says why", parent.Name)
	}
	if message == "" {
		message = fmt.Sprintf("waiting for Cinder %q to unregister the volume service", parent.Name)
	}
	if !parent.GetDeletionTimestamp().IsZero() {
		message = fmt.Sprintf("Cinder %q is being deleted and waits for %s", parent.Name, strings.Join(parent.Finalizers, ", "))
	}
	cause := blockingMessage(parent)
	if cause != "" {
		message = fmt.Sprintf("%s; Cinder %q waits: %s", message, parent.Name, cause)
	}
	switch {
	case clusterMayBeGone(parent, backend):
		return fmt.Sprintf("%s; if its cluster or database is permanently lost, annotate the CinderBackend with %s=true",
			message, v1alpha1.AnnotationAbandonChildren)
	case abandoned:
		message += fmt.Sprintf("; the annotation %s has no effect while the cluster answers", v1alpha1.AnnotationAbandonChildren)
	case cause != "":
		message += "; its cluster answers"
	default:
		return message
	}
	return fmt.Sprintf("%s; to detach the CinderBackend with the volumes that Cinder has there, annotate it with %s=true",
		message, v1alpha1.AnnotationDetachWithVolumes)
}

// blockingMessage says why the Cinder controller does not reach the steps of the volume and backup
// services; empty if it does.
func blockingMessage(parent *v1alpha1.Cinder) string {
	for _, typ := range []string{v1alpha1.ConditionSecretsReady, v1alpha1.ConditionDatabaseReady} {
		c := meta.FindStatusCondition(parent.Status.Conditions, typ)
		blocks := c != nil && c.Status != metav1.ConditionTrue && c.Reason != v1alpha1.ReasonPending
		if blocks && c.Message != "" {
			return c.Message
		}
	}
	return ""
}

// releaseAbandoned removes the finalizer of an abandoned backend. The event names what stays
// behind.
func (r *reconciler) releaseAbandoned(ctx context.Context, s satellite, parent *v1alpha1.Cinder) error {
	where := "the hub"
	if cluster := parent.TargetClusterName(); cluster != "" {
		where = fmt.Sprintf("target cluster %q", cluster)
	}
	return r.removeFinalizer(ctx, s, corev1.EventTypeWarning, eventRemoteChildrenAbandoned, fmt.Sprintf(
		"abandoned by annotation: the service %s and its volumes stay in the database of Cinder %s; Deployment %s and the revisions of Secret %s stay in namespace %s on %s until the operator reaches them",
		s.serviceHost, parent.Name, s.service.Name(),
		r.kind.revisionBase(parent.Name, s.GetName()), parent.TargetNamespace(), where))
}

func (r *reconciler) releaseWithoutCinder(ctx context.Context, s satellite, parent types.NamespacedName) error {
	return r.removeFinalizer(ctx, s, corev1.EventTypeNormal, eventServiceRemoveSkipped,
		fmt.Sprintf("Cinder %s is gone: the volume service was not removed from its database", parent))
}

// removeFinalizer removes the finalizer and records an event.
func (r *reconciler) removeFinalizer(ctx context.Context, s satellite, kind, reason, note string) error {
	before, _ := s.DeepCopyObject().(client.Object)
	controllerutil.RemoveFinalizer(s.Object, v1alpha1.FinalizerServiceRemove)
	patch := client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{})
	err := r.Client.Patch(ctx, s.Object, patch)
	switch {
	case apierrors.IsNotFound(err):
		// The copy was stale: an earlier pass removed the finalizer and recorded the event.
		return nil
	case err != nil:
		return fmt.Errorf("release %s %s: %w", r.kind.name, client.ObjectKeyFromObject(s), err)
	}
	r.Recorder.Eventf(s.Object, nil, kind, reason, "Detach", "%s", note)
	return nil
}

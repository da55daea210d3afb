// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
)

const (
	// EventServiceRemoved says that the volume service of a backend was removed from the database.
	EventServiceRemoved = "ServiceRemoved"
	// EventServiceRemoveJobFailed says that the Job for this failed.
	EventServiceRemoveJobFailed = "ServiceRemoveJobFailed"

	suffixServiceRemove = "service-remove"
	// serviceRemoveJobTTL is how long a successful Job is kept for the user to look at.
	serviceRemoveJobTTL = time.Hour
	// maxBackendInAnnotation is the length that the annotation key of a Job leaves for the name of
	// the backend.
	maxBackendInAnnotation = 35
)

// detachStage is the progress of one detach.
type detachStage int

const (
	// detachWaiting: the detach waits for a change on the cluster of the children.
	detachWaiting detachStage = iota
	// detachFailed: the Job failed. The finalizer stays until the user deletes the Job.
	detachFailed
	// detachDone: the finalizer is removed.
	detachDone
)

// detachReport is the result of one pass for all backends that are being deleted.
type detachReport struct {
	// failed has a message for each failed Job.
	failed []string
	// waiting says what the current detach waits for.
	waiting string
	// inUse says why backends that are being deleted are still attached.
	inUse []string
	// messages has the progress of each detach, by the name of the backend.
	messages map[string]string
	// pending says that another pass is needed: for the current detach, or for the next one.
	pending bool
}

// detachBackends removes the volume services of deleted backends from the database of Cinder, one
// in each pass, in the order of the names. A backend whose Job failed waits for the user. Neither
// that nor an error stops the others.
func (r *Reconciler) detachBackends(ctx context.Context, p *Pass) (detachReport, error) {
	report := detachReport{messages: map[string]string{}}
	leaving := p.Facts.Detaching
	for _, b := range leaving {
		report.messages[b.Name] = fmt.Sprintf("CinderBackend %s waits: the operator detaches one backend at a time", b.Name)
	}
	var errs []error
	for i := range leaving {
		stage, message, err := r.detachBackend(ctx, p, &leaving[i])
		if err != nil {
			err = fmt.Errorf("detach CinderBackend %s/%s: %w", leaving[i].Namespace, leaving[i].Name, err)
			if endsPass(err) {
				return report, err
			}
			errs = append(errs, err)
			if was := p.lastDetachingMessage(&leaving[i]); was != "" {
				report.messages[leaving[i].Name] = was
			}
			continue
		}
		report.messages[leaving[i].Name] = message
		if stage == detachFailed {
			report.failed = append(report.failed, message)
			continue
		}
		report.waiting, report.pending = message, stage == detachWaiting
		if stage == detachDone {
			delete(report.messages, leaving[i].Name)
			p.Facts.Detaching = slices.Delete(slices.Clone(leaving), i, i+1)
			// After the last detach the pass goes on, because the backup Deployment may still mount
			// the deleted Secret.
			if i < len(leaving)-1 {
				report.waiting, report.pending = fmt.Sprintf("CinderBackend %s is to be detached next", leaving[i+1].Name), true
			}
		}
		break
	}
	return report, errors.Join(append(errs, r.cleanUpDetachJobs(ctx, p))...)
}

// detachBackend does the next step of one detach. The order matters: a running volume service
// writes itself into the database every few seconds. So its last pod must be gone before the Job
// starts.
func (r *Reconciler) detachBackend(ctx context.Context, p *Pass, b *v1alpha1.CinderBackend) (detachStage, string, error) {
	if err := r.checkBackendNotReleased(ctx, b); err != nil {
		return 0, "", err
	}
	job, err := p.serviceRemoveJob(ctx, b)
	if err != nil {
		return 0, "", err
	}
	if job == nil || workload.FoundVolumes(job) {
		// A Job that found volumes was followed by a restart of the volume service.
		volume := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Name: render.VolumeName(p.Cinder.Name, b.Name), Namespace: p.Cinder.Namespace}}
		gone, err := p.Scope.Delete(ctx, volume, metav1.DeletePropagationForeground)
		if err != nil {
			return 0, "", err
		}
		if !gone {
			// The pod may finish its work first.
			return detachWaiting, fmt.Sprintf("CinderBackend %s is being detached: Deployment %s is being deleted%s",
				b.Name, volume.Name, r.terminatingPodSuffix(ctx, p, render.SelectorLabels(p.Cinder.Name, render.VolumeComponent(b.Name)))), nil
		}
		// The Deployment is also missing on another cluster behind the same address.
		if err := p.Target.CheckIdentity(ctx); err != nil {
			return 0, "", err
		}
		if err := r.checkCinderNotDeleted(ctx, p.Cinder); err != nil {
			return 0, "", err
		}
	}
	if outcome, _ := optionalJobOutcome(job); outcome != jobSucceeded {
		// A successful Job is not replaced, even if it would be rendered differently now.
		if job, err = ensureJob(ctx, p, workload.ServiceRemove(p.Cinder, p.Facts.Facts, b.Name, b.UID, detachWithVolumes(b))); err != nil {
			return 0, "", err
		}
	}
	switch outcome, message := optionalJobOutcome(job); {
	case job == nil:
		return detachWaiting, fmt.Sprintf("CinderBackend %s is being detached: an earlier Job %s is still there",
			b.Name, render.ServiceRemoveName(p.Cinder.Name, b.Name)), nil
	case outcome == jobRunning:
		return detachWaiting, fmt.Sprintf("CinderBackend %s is being detached: %s", b.Name, r.jobProgress(ctx, p, job, "takes it out of the service registry")), nil
	case workload.FoundVolumes(job):
		return detachWaiting, fmt.Sprintf("CinderBackend %s is attached again: Cinder created volumes there after the last count", b.Name), nil
	case outcome == jobFailed:
		if err := r.reportDetachJob(ctx, p, b, job); err != nil {
			return 0, "", err
		}
		return detachFailed, fmt.Sprintf("CinderBackend %s cannot be detached: Job %s failed (%s); delete it to retry once the cause is understood",
			b.Name, job.Name, r.jobFailure(ctx, p, job, message)), nil
	}
	return detachDone, "", r.releaseBackend(ctx, p, b, job)
}

// checkCinderNotDeleted reads the Cinder from the API server before a Job is created for one of its
// backends. If both are deleted together, the cache may show the deletion of the backend first. The
// Job would then run against a database that is being deleted.
func (r *Reconciler) checkCinderNotDeleted(ctx context.Context, cr *v1alpha1.Cinder) error {
	now := &v1alpha1.Cinder{}
	err := r.apiReader.Get(ctx, client.ObjectKeyFromObject(cr), now)
	switch {
	case apierrors.IsNotFound(err), err == nil && (now.UID != cr.UID || !now.DeletionTimestamp.IsZero()):
		return &staleError{fmt.Errorf("Cinder %s/%s is being deleted", cr.Namespace, cr.Name)}
	case err != nil:
		return fmt.Errorf("get Cinder %s/%s: %w", cr.Namespace, cr.Name, err)
	}
	return nil
}

// checkBackendNotReleased reads the backend from the API server, and fails if our finalizer is
// gone. The cache may still show a backend whose detach just ended. The detach would then start
// again and record its events twice.
func (r *Reconciler) checkBackendNotReleased(ctx context.Context, b *v1alpha1.CinderBackend) error {
	now := &v1alpha1.CinderBackend{}
	err := r.apiReader.Get(ctx, client.ObjectKeyFromObject(b), now)
	switch {
	case apierrors.IsNotFound(err), err == nil && (now.UID != b.UID || !controllerutil.ContainsFinalizer(now, v1alpha1.FinalizerServiceRemove)):
		return &staleError{fmt.Errorf("CinderBackend %s/%s is released", b.Namespace, b.Name)}
	case err != nil:
		return fmt.Errorf("get CinderBackend %s/%s: %w", b.Namespace, b.Name, err)
	}
	return nil
}

// serviceRemoveJob returns the Job that removes the volume service of this backend from the
// database, or nil. It reads the cache.
func (p *Pass) serviceRemoveJob(ctx context.Context, b *v1alpha1.CinderBackend) (*batchv1.Job, error) {
	return p.jobForBackend(ctx, render.ServiceRemoveName(p.Cinder.Name, b.Name), render.AnnotationBackendUID, b)
}

func optionalJobOutcome(job *batchv1.Job) (jobOutcome, string) {
	if job == nil {
		return jobRunning, ""
	}
	outcome, message, _ := jobResult(job)
	return outcome, message
}

// releaseBackend ends a successful detach: it deletes the Secrets of the backend, records the
// event, and then removes the finalizer.
func (r *Reconciler) releaseBackend(ctx context.Context, p *Pass, b *v1alpha1.CinderBackend, job *batchv1.Job) error {
	if err := p.Scope.SweepRevisions(ctx, &corev1.Secret{}, render.BackendBase(p.Cinder.Name, b.Name)); err != nil {
		return err
	}
	if err := p.Target.CheckIdentity(ctx); err != nil {
		return err
	}
	if err := r.reportDetachJob(ctx, p, b, job); err != nil {
		return err
	}
	released := b.DeepCopy()
	controllerutil.RemoveFinalizer(released, v1alpha1.FinalizerServiceRemove)
	patch := client.MergeFromWithOptions(b.DeepCopy(), client.MergeFromWithOptimisticLock{})
	err := client.IgnoreNotFound(r.hub.Patch(ctx, released, patch))
	if err != nil {
		err = fmt.Errorf("patch finalizers of CinderBackend %s/%s: %w", b.Namespace, b.Name, err)
	}
	if apierrors.IsConflict(err) {
		// Another controller changed the backend. The next pass reads it again.
		return &staleError{err}
	}
	return err
}

// reportDetachJob records the event and the metrics of a finished Job, once for each Job.
func (r *Reconciler) reportDetachJob(ctx context.Context, p *Pass, b *v1alpha1.CinderBackend, job *batchv1.Job) error {
	outcome, message, at := jobResult(job)
	d := deferredEvent{"ServiceRemove" + eventSuffixEmissionDeferred, reportedLater}
	if outcome == jobSucceeded {
		// The finalizer is removed anyway, so no later pass can record the event.
		d.consequence = "reports its end in no event and no metric"
	}
	firstReport, err := r.markJobReported(ctx, p, detachJobSuffix(b.Name), d, job)
	if err != nil || !firstReport {
		return err
	}
	r.metrics.serviceRemove.observe(p, job, outcome, at)
	if outcome == jobFailed {
		r.recordEvent(p, corev1.EventTypeWarning, EventServiceRemoveJobFailed, "Job %s of CinderBackend %s failed: %s", job.Name, b.Name, r.jobFailure(ctx, p, job, message))
		return nil
	}
	r.recordEvent(p, corev1.EventTypeNormal, EventServiceRemoved, "Job %s took %s, the volume service of CinderBackend %s, out of the service registry",
		job.Name, render.VolumeHost(p.Cinder.Name, b.Name), b.Name)
	return nil
}

// detachJobSuffix identifies the Job of a backend in an annotation key.
func detachJobSuffix(backend string) string {
	return render.FitName(maxBackendInAnnotation, backend) + "-" + suffixServiceRemove
}

// isDetachAnnotation reports whether the annotation belongs to the Job of a detach.
func isDetachAnnotation(key string) bool {
	head, tail, _ := strings.Cut(lastJobAnnotation("\n-"+suffixServiceRemove), "\n")
	return strings.HasPrefix(key, head) && strings.HasSuffix(key, tail)
}

// cleanUpDetachJobs deletes the Jobs and annotations of detaches that have ended. It keeps a
// successful removal Job for an hour, and a failed one until the user deletes it. It checks all
// Jobs, so that nothing stays after an interrupted pass.
func (r *Reconciler) cleanUpDetachJobs(ctx context.Context, p *Pass) error {
	uids, keys := map[string]bool{}, map[string]bool{}
	for _, b := range p.Facts.deletedBackends() {
		uids[string(b.UID)] = true
		keys[lastJobAnnotation(detachJobSuffix(b.Name))] = true
	}
	var jobs batchv1.JobList
	if err := p.Scope.List(ctx, &jobs, render.Labels(p.Cinder.Name, render.ComponentJob)); err != nil {
		return err
	}
	for i := range jobs.Items {
		job := &jobs.Items[i]
		removed, counted := job.Annotations[render.AnnotationBackendUID], job.Annotations[render.AnnotationCountedBackendUID]
		if !job.DeletionTimestamp.IsZero() || removed+counted == "" || uids[removed] || uids[counted] {
			continue
		}
		if removed != "" {
			outcome, _, at := jobResult(job)
			if outcome != jobSucceeded {
				continue
			}
			if wait := at.Add(serviceRemoveJobTTL).Sub(r.now()); wait > 0 {
				p.requeueAfter(wait)
				continue
			}
		}
		if _, err := p.Scope.Delete(ctx, job, metav1.DeletePropagationBackground); err != nil {
			return err
		}
	}
	over := func(key string) bool { return isDetachAnnotation(key) && !keys[key] }
	r.deferredNotes.deleteFunc(client.ObjectKeyFromObject(p.Cinder), over)
	if !slices.ContainsFunc(slices.Collect(maps.Keys(p.Cinder.Annotations)), over) {
		return nil
	}
	err := r.patchMetadata(ctx, p.Cinder, "annotations", func(obj client.Object) {
		annotations := obj.GetAnnotations()
		maps.DeleteFunc(annotations, func(key, _ string) bool { return over(key) })
		obj.SetAnnotations(annotations)
	})
	var stalePass *staleError
	if errors.As(err, &stalePass) {
		return err
	}
	if err != nil {
		// The finalizer is already removed and nothing else reads these annotations, so the next
		// pass can try again.
		log.FromContext(ctx).Error(err, "forget the Jobs of ended detaches")
	}
	return nil
}

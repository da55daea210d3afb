// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package backends

import (
	"cmp"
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
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/jobs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/livepods"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/jobstatus"
	"c5c3.io/cinder-operator/internal/podstatus"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
)

const (
	suffixServiceRemove = "-service-remove"
	// removalJobTTL is how long a successful removal Job is kept for the user to look at.
	removalJobTTL = time.Hour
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

// continueDeletion does the next step for a deleted backend, and returns its progress; empty when it is
// detached. One backend is detached in each pass. One that has failed does not hold up the others.
func (r *Reconciler) continueDeletion(ctx context.Context, p *pass.Pass, b pass.Backend, report *volumeReport) (jobs.Description, error) {
	if p.Facts.ActionOf(b) != pass.Detach {
		progress, err := countVolumes(ctx, p, b.CinderBackend)
		if err != nil {
			return lastProgress(p, b.CinderBackend), fmt.Errorf("count the volumes of CinderBackend %s/%s: %w", b.Namespace, b.Name, err)
		}
		report.inUse = append(report.inUse, progress.Message)
		return progress, nil
	}
	queued := jobs.Description{Message: fmt.Sprintf("CinderBackend %s waits: the operator detaches one backend at a time", b.Name)}
	if report.detached && report.detaching == "" {
		report.detaching = fmt.Sprintf("CinderBackend %s is detached next", b.Name)
	}
	if report.detaching != "" {
		return queued, nil
	}
	stage, progress, err := r.detach(ctx, p, b.CinderBackend)
	switch {
	case err != nil:
		return cmp.Or(lastProgress(p, b.CinderBackend), queued), fmt.Errorf("detach CinderBackend %s/%s: %w", b.Namespace, b.Name, err)
	case stage == detachFailed:
		report.failed = append(report.failed, progress.Message)
	case stage == detachWaiting:
		report.detaching = progress.Message
	default:
		// The pass goes on, because the backup Deployment may still mount the deleted Secret. The loop
		// of the caller keeps its own slice.
		report.detached = true
		p.Facts.VolumeBackends = slices.DeleteFunc(slices.Clone(p.Facts.VolumeBackends), func(other pass.Backend) bool { return other == b })
	}
	return progress, nil
}

// detach does the next step of one detach. The order matters: a running volume service writes itself
// into the database every few seconds. So its last pod must be gone before the Job starts.
func (r *Reconciler) detach(ctx context.Context, p *pass.Pass, b *v1alpha1.CinderBackend) (stage detachStage, progress jobs.Description, err error) {
	_, job, err := detachJobs(ctx, p, b)
	if err := cmp.Or(checkBackendNotReleased(ctx, p, b), err); err != nil {
		return stage, progress, err
	}
	detaching := fmt.Sprintf("CinderBackend %s is being detached: ", b.Name)
	if job == nil || workload.FoundVolumes(job) {
		// A Job that found volumes was followed by a restart of the volume service.
		if stopping, err := stopService(ctx, p, b); err != nil || stopping != "" {
			return detachWaiting, jobs.Description{Message: detaching + stopping}, err
		}
	}
	intent := workload.ServiceRemove(p.Cinder, p.Facts.Facts, b, detachWithVolumes(b))
	if intent.Name, err = jobs.ChooseName(ctx, p, intent.Name); err != nil {
		return stage, progress, err
	}
	if !jobstatus.Succeeded(job) {
		// A successful Job is not replaced, even if it would be rendered differently now.
		if job, err = jobs.Ensure(ctx, p, intent); err != nil {
			return stage, progress, err
		}
	}
	switch {
	case job == nil:
		progress.Message = detaching + "an earlier Job " + intent.Name + " still exists"
	case !jobstatus.Ended(job):
		progress = jobs.Progress(ctx, p, job, "removes its volume service from the database").Within(detaching, "")
	case workload.FoundVolumes(job):
		progress.Message = fmt.Sprintf("CinderBackend %s is attached again: Cinder created volumes there after the last count", b.Name)
	case jobstatus.Failed(job):
		return detachFailed, jobs.Failure(ctx, p, job).Within(fmt.Sprintf("CinderBackend %s cannot be detached: Job %s failed (", b.Name, job.Name),
			"); fix the cause, then delete the Job to retry"), r.reportRemoval(ctx, p, b, job)
	default:
		return detachDone, progress, r.release(ctx, p, b, job)
	}
	return detachWaiting, progress, nil
}

// stopService deletes the Deployments of a backend. While a pod finishes its work, it returns a
// message.
func stopService(ctx context.Context, p *pass.Pass, b *v1alpha1.CinderBackend) (string, error) {
	var stopping []string
	for _, replica := range render.AllReplicas(p.Cinder.Name, b.Name) {
		d := &appsv1.Deployment{Name: replica.Name(), Namespace: p.Cinder.TargetNamespace()}
		gone, err := p.Scope.Delete(ctx, d, metav1.DeletePropagationForeground)
		if err != nil {
			return "", err
		}
		if !gone {
			pods, err := livepods.OfDeployment(ctx, p, d.Name, render.SelectorLabels(p.Cinder.Name, replica.Component()))
			pass.LogUnread(ctx, err)
			stopping = append(stopping, podstatus.TerminatingPod(pods, p.TargetNow()).After("Deployment "+d.Name+" is being deleted").Message)
		}
	}
	if len(stopping) > 0 {
		return strings.Join(stopping, "; "), nil
	}
	// The Deployment is also missing on another cluster behind the same address.
	if err := p.Target.CheckIdentity(ctx); err != nil {
		return "", err
	}
	return "", p.CheckNotDeleted(ctx)
}

// checkBackendNotReleased reads the backend from the API server, and fails if our finalizer is
// gone. The cache may still show a backend whose detach just ended. The detach would then start
// again and record its events twice.
func checkBackendNotReleased(ctx context.Context, p *pass.Pass, b *v1alpha1.CinderBackend) error {
	live := &v1alpha1.CinderBackend{}
	return p.CheckLive(ctx, b, live, func() bool { return controllerutil.ContainsFinalizer(live, v1alpha1.FinalizerServiceRemove) })
}

// release ends a successful detach: it deletes the Secrets of the backend, records the event, and then
// removes the finalizer. A Secret that another service still mounts is left to sweepSecretRevisions.
func (r *Reconciler) release(ctx context.Context, p *pass.Pass, b *v1alpha1.CinderBackend, job *batchv1.Job) error {
	if err := p.Scope.DeleteUnusedRevisions(ctx, &corev1.Secret{}, render.BackendBase(p.Cinder.Name, b.Name)); err != nil {
		return err
	}
	if err := p.Target.CheckIdentity(ctx); err != nil {
		return err
	}
	if err := r.reportRemoval(ctx, p, b, job); err != nil {
		return err
	}
	if err := p.ReleaseBackend(ctx, b); err != nil {
		return err
	}
	return errors.Join(jobs.Forget(ctx, p, job.Name), jobs.ForgetEither(ctx, p, render.BackendUsageName(p.Cinder.Name, b.Name)))
}

// reportRemoval records the event and the metrics of an ended removal Job, once for each Job.
func (r *Reconciler) reportRemoval(ctx context.Context, p *pass.Pass, b *v1alpha1.CinderBackend, job *batchv1.Job) error {
	first, err := jobs.Report{
		Kind: removalKind(b.Name), DeferredEvent: v1alpha1.EventServiceRemoveEmissionDeferred, Metrics: r.removalMetrics,
		LastChance: jobstatus.Succeeded(job), // the finalizer is removed anyway
	}.Once(ctx, p, job)
	switch {
	case !first:
	case jobstatus.Failed(job):
		p.RecordEvent(corev1.EventTypeWarning, v1alpha1.EventServiceRemoveJobFailed, "Job %s of CinderBackend %s failed: %s", job.Name, b.Name, jobs.Failure(ctx, p, job).Message)
	default:
		p.RecordEvent(corev1.EventTypeNormal, v1alpha1.EventServiceRemoved, "Job %s removed %s, the volume service of CinderBackend %s, from the database",
			job.Name, b.ServiceHost(), b.Name)
	}
	return err
}

// removalKind identifies the removal Job of a backend in an annotation key.
func removalKind(backend string) string {
	return render.FitName(maxBackendInAnnotation, backend) + suffixServiceRemove
}

// cleanUpDetachJobs deletes the Jobs and annotations of detaches that have ended. It keeps a
// successful removal Job for an hour, and a failed one until the user deletes it. It checks all
// Jobs, so that nothing stays after an interrupted pass.
func cleanUpDetachJobs(ctx context.Context, p *pass.Pass) error {
	uids, keys := map[string]bool{}, map[string]bool{}
	for _, b := range p.Facts.DeletedBackends() {
		uids[string(b.UID)], keys[jobs.Annotation(removalKind(b.Name))] = true, true
	}
	var list batchv1.JobList
	if err := p.Scope.ListShared(ctx, &list, render.Labels(p.Cinder.Name, render.ComponentJob)); err != nil {
		return err
	}
	for i := range list.Items {
		job := &list.Items[i]
		if !isObsoleteDetachJob(p, job, uids) {
			continue
		}
		if _, err := p.Scope.Delete(ctx, job, metav1.DeletePropagationBackground); err != nil {
			return err
		}
	}
	p.KeepWarnings(v1alpha1.EventServiceRemoveEmissionDeferred, func(key string) bool { return keys[key] })
	head, tail, _ := strings.Cut(jobs.Annotation("\n"+suffixServiceRemove), "\n")
	err := p.Annotate(ctx, func(annotations map[string]string) {
		maps.DeleteFunc(annotations, func(key, _ string) bool {
			return strings.HasPrefix(key, head) && strings.HasSuffix(key, tail) && !keys[key]
		})
	})
	if err != nil && !pass.IsStale(err) {
		// Nothing else reads these annotations, so the next pass can try again.
		log.FromContext(ctx).Error(err, "forget the Jobs of ended detaches")
		return nil
	}
	return err
}

// isObsoleteDetachJob reports whether a Job is left from a detach, and can be deleted. detaching has the UIDs of the
// backends whose detach has not ended.
func isObsoleteDetachJob(p *pass.Pass, job *batchv1.Job, detaching map[string]bool) bool {
	removed, counted := job.Annotations[render.AnnotationBackendUID], job.Annotations[render.AnnotationCountedBackendUID]
	isRemoval, isCount := removed != "", counted != ""
	switch {
	case !job.DeletionTimestamp.IsZero():
		return false
	case detaching[removed] || detaching[counted]:
		return false
	case isRemoval:
		return jobstatus.Succeeded(job) && jobs.Due(p, job, removalJobTTL)
	}
	return isCount
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package jobs

import (
	"context"
	"errors"
	"slices"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"c5c3.io/cinder-operator/controllers/cinder/internal/livepods"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/podstatus"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/projection"
)

// Ensure applies a Job and returns it. It keeps a Job that already did the same work. It
// replaces any other Job that was rendered differently, unless its own container runs: a Job that can
// never start or never end must not keep the old template. It returns nil while the old Job still
// exists.
func Ensure(ctx context.Context, p *pass.Pass, intent *batchv1.Job) (*batchv1.Job, error) {
	live, err := Get(ctx, p, intent.Name)
	switch {
	case err != nil:
		return nil, err
	case live == nil:
		return create(ctx, p, intent)
	case !live.DeletionTimestamp.IsZero():
		return nil, nil
	case workload.Done(live, intent):
		return live, nil
	case !workload.SameJob(live, intent):
		return replace(ctx, p, intent)
	case isCopy(live) || hasExpired(p, live):
		return live, nil
	case needsRenewal(ctx, p, live):
		return replace(ctx, p, intent)
	}
	return reapply(ctx, p, intent, live)
}

// create applies a Job that the cache does not show. Another operator, such as CobaltCore's, may have run a Job
// of this name for the Cinder. Its template is immutable, and it does not say for which database it ran, so it is replaced.
func create(ctx context.Context, p *pass.Pass, intent *batchv1.Job) (*batchv1.Job, error) {
	job, applyErr := applyJob(ctx, p, intent)
	if !apierrors.IsInvalid(applyErr) {
		return job, applyErr
	}
	live := &batchv1.Job{}
	found, err := p.GetLive(ctx, intent.Name, live)
	if err != nil {
		return nil, err
	}
	if !found || metav1.HasAnnotation(live.ObjectMeta, render.AnnotationJobHash) {
		return nil, applyErr
	}
	return replaceIfIdle(ctx, p, intent, live)
}

// replace deletes an outdated Job and applies the new one. It reads the Job from the API server
// first: the cache may still show the predecessor of a Job that was just replaced, and the deletion
// would hit the new one.
func replace(ctx context.Context, p *pass.Pass, intent *batchv1.Job) (*batchv1.Job, error) {
	live := &batchv1.Job{}
	switch found, err := p.GetLiveChild(ctx, intent.Name, live); {
	case err != nil:
		return nil, err
	case found && workload.Done(live, intent):
		return live, nil
	case !found:
		return applyJob(ctx, p, intent)
	case workload.SameJob(live, intent) && !needsRenewal(ctx, p, live):
		return reapply(ctx, p, intent, live)
	case !live.DeletionTimestamp.IsZero():
		return nil, nil
	}
	return replaceIfIdle(ctx, p, intent, live)
}

// replaceIfIdle returns nil while the live Job works or is being deleted.
func replaceIfIdle(ctx context.Context, p *pass.Pass, intent, live *batchv1.Job) (*batchv1.Job, error) {
	if gone, err := DeleteIfIdle(ctx, p, live); err != nil || !gone {
		return nil, err
	}
	return applyJob(ctx, p, intent)
}

// DeleteIfIdle deletes a Job unless it works. A container can run before the status of its pod shows that. So a Job
// with a pod stays until that pod is gone. Otherwise the next Job could migrate the schema at the same time.
func DeleteIfIdle(ctx context.Context, p *pass.Pass, job *batchv1.Job) (gone bool, _ error) {
	if works, err := Works(ctx, p, job); err != nil || works {
		return false, err
	}
	if hasPod(job) {
		return p.Scope.Delete(ctx, job, metav1.DeletePropagationForeground)
	}
	return p.Scope.Delete(ctx, job, metav1.DeletePropagationBackground)
}

// reapply applies a Job that exists with the same rendering. If an admission policy has changed the pod template
// at the creation, the Job stays as it is: the template is immutable, so the API server would refuse each apply.
func reapply(ctx context.Context, p *pass.Pass, intent, live *batchv1.Job) (*batchv1.Job, error) {
	if live.DeletionTimestamp.IsZero() && !equality.Semantic.DeepDerivative(intent.Spec.Template, live.Spec.Template) {
		return live, nil
	}
	job, err := applyJob(ctx, p, intent)
	if cause, ok := apierrors.StatusCause(err, metav1.CauseTypeFieldValueInvalid); ok && cause.Field == "spec.template" {
		// The policy has added to a list that an apply replaces as a whole, such as the tolerations.
		return live, nil
	}
	return job, err
}

// applyJob applies a Job. It returns nil if an earlier Job of the same name is being deleted and
// the cache did not show that.
func applyJob(ctx context.Context, p *pass.Pass, intent *batchv1.Job) (*batchv1.Job, error) {
	if p.Cinder.Paused() {
		return intent, nil
	}
	job, err := pass.ApplyFrom(ctx, p, func(live *batchv1.Job) *batchv1.Job { return withCreationTime(intent, live, p.Now()) })
	if errors.Is(err, projection.ErrTerminating) {
		return nil, nil
	}
	if err == nil {
		ExtendLife(ctx, p, job)
	}
	return job, err
}

// Works reports whether the own container of a Job runs, so that the Job must not be deleted. The
// number of ready pods does not tell: a sidecar can be unready while a migration runs.
func Works(ctx context.Context, p *pass.Pass, job *batchv1.Job) (bool, error) {
	ready := ptr.Deref(job.Status.Ready, 0) > 0
	if !ready && !hasPod(job) {
		return false, nil
	}
	pods, err := livepods.ListRaw(ctx, p, podLabels(job))
	if err != nil {
		return false, err
	}
	if slices.ContainsFunc(pods, podstatus.JobContainerRuns) {
		return true, nil
	}
	return ready && podstatus.Sidecar(pods, time.Time{}).Kind == "", nil
}

func podLabels(job *batchv1.Job) map[string]string {
	return map[string]string{batchv1.ControllerUidLabel: string(job.UID)}
}

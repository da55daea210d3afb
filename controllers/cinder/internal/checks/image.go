// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package checks

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	batchv1 "k8s.io/api/batch/v1"
	"k8s.io/utils/ptr"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/deployments"
	"c5c3.io/cinder-operator/controllers/cinder/internal/jobs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/livepods"
	"c5c3.io/cinder-operator/internal/change"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/scripts"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// images returns a check for each Job that must still find features. status.checkedImages remembers the results.
func (r *Run) images(ctx context.Context, object string, specs change.Specs, uses []change.Use) (checks []change.Check) {
	for _, u := range uses {
		if slices.ContainsFunc(checks, func(c change.Check) bool { return c.ID == u.Job }) {
			continue
		}
		if check := r.image(ctx, specs, u); check != nil {
			check.Object, check.ID, check.Condition = object, u.Job, v1alpha1.ConditionDatabaseReady
			checks = append(checks, *check)
		}
	}
	return checks
}

func (r *Run) image(ctx context.Context, specs change.Specs, u change.Use) *change.Check {
	p, image := r.p, u.Image.Reference()
	features := u.Unchecked(p.Cinder)
	if len(features) == 0 {
		return nil
	}
	if workload.SkipsImageCheck(p.Cinder) {
		record(p.Cinder, image, features...)
		return nil
	}
	t := r.need(ctx, u.Job, strings.Join(features, " "), func(context.Context, bool) (*batchv1.Job, error) {
		facts := render.Facts{ScriptKeys: scripts.Keys(), PullPolicy: p.Facts.PullPolicy}
		return workload.ImageCheck(specs.Objects(p.Cinder).Cinder, facts, u.Image, features), nil
	})
	check := &change.Check{Reason: v1alpha1.ReasonImageCheckFailed, Failed: true}
	switch t.Phase {
	case jobs.Succeeded:
		record(p.Cinder, image, features...)
		p.PollAfter(p.Intervals.NextPass) // a pass that finds the result in the status deletes the Job
		return nil
	case jobs.Running:
		message, runs := r.progress(ctx, t, "checks it")
		return &change.Check{Reason: v1alpha1.ReasonImageCheckInProgress, Message: subjectOf(u) + ": " + message, Runs: runs}
	case jobs.Refused:
		check.Message = r.refusal(t)
	default:
		if t.Phase == jobs.Found && workload.IsReleaseFeature(features[0]) {
			check.Reason = v1alpha1.ReasonImageReleaseMismatch
		}
		check.Message = fmt.Sprintf("%s. Set another image or revert the change; to check again, delete %s on %s", r.findings(ctx, t), jobs.Handle(t.Job), p.Target)
	}
	check.Message = fmt.Sprintf("%s: %s. To skip all checks of images until you remove the annotation, run on the hub: kubectl annotate cinder %s -n %s --overwrite %s=true",
		subjectOf(u), check.Message, p.Cinder.Name, p.Cinder.Namespace, v1alpha1.AnnotationSkipImageCheck)
	return check
}

func (r *Run) findings(ctx context.Context, t *task) string {
	if t.Phase == jobs.Found {
		redact := func(output string) (string, error) { return livepods.Redact(ctx, r.p, output) }
		if found, _ := keptOutput(ctx, r.p, t.Job, redact); found != "" {
			return found
		}
	}
	return "the check has failed (" + jobs.Failure(ctx, r.p, t.Job).Message + ")"
}

// trustRunningServices starts status.checkedImages, so that neither an update of the operator nor a rebuilt hub holds a Cinder
// that works. It leaves out the features whose check has begun. A new Cinder needs no Job for its basic features, because
// its first db-sync Job checks them.
func (r *Run) trustRunningServices(ctx context.Context, s *setup) {
	cr := r.p.Cinder
	if len(cr.Status.CheckedImages) > 0 && cr.Status.InstalledRelease != "" {
		return
	}
	running := *s
	if image, known := render.InstalledImage(cr); known && cr.Status.UpgradePhase == "" {
		running.cinder = s.cinder.DeepCopy()
		running.cinder.Spec.Image, running.cinder.Spec.OpenStackRelease = image, cr.Status.InstalledRelease
	}
	uses := running.uses()
	switch services, err := deployments.ListServices(ctx, r.p); {
	case r.failed(err):
		return
	case len(services) == 0:
		uses = uses[:1]
	}
	for _, u := range uses {
		switch job, err := jobs.Get(ctx, r.p, u.Job); {
		case r.failed(err):
			cr.Status.CheckedImages = nil
			return
		case job == nil:
			record(cr, u.Image.Reference(), u.Features...)
		}
	}
}

// maxImages is the number of entries in status.checkedImages from which the operator forgets unused images.
const maxImages = 8

// ForgetImages limits status.checkedImages. Call it when all objects have their wanted specs and work. The images that have
// run last stay, so that the way back needs no Job.
func (r *Run) ForgetImages() {
	cr := r.p.Cinder
	if len(cr.Status.CheckedImages) <= maxImages || cr.Status.Schema == nil {
		return
	}
	keep := append(strings.Fields(cr.Status.Schema.EarlierImages), cr.Spec.Image.Reference())
	for _, b := range r.p.Backends {
		keep = append(keep, ptr.Deref(b.Spec.Image, cr.Spec.Image).Reference())
	}
	maps.DeleteFunc(cr.Status.CheckedImages, func(image string, _ []string) bool { return !slices.Contains(keep, image) })
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package imagecheck

import (
	"context"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	ctrl "sigs.k8s.io/controller-runtime"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/jobs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/livepods"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/jobstatus"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// BeforeMigration sets DatabaseReady and returns true while an image of the specs has not passed its check.
func BeforeMigration(ctx context.Context, p *pass.Pass) (holds bool, _ error) {
	h, err := check(ctx, p)
	if err != nil || len(h.uses) == 0 {
		return false, err
	}
	h.report(p)
	return true, nil
}

// BeforeRollout ends the pass while an image has not passed its check. If that lasts and concerns only volume services
// or the backup service, it leaves those as they are, and the pass goes on.
func BeforeRollout(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	h, err := check(ctx, p)
	if err != nil {
		return ctrl.Result{}, err
	}
	// Until the database is ready, the pass may have the installed image, and would delete the checks of the new one.
	migrated := meta.IsStatusConditionTrue(*p.Conditions(), v1alpha1.ConditionDatabaseReady)
	if migrated && !checkIsInterrupted(p) {
		err = cleanUp(ctx, p, h)
	}
	if err != nil || len(h.uses) == 0 {
		return ctrl.Result{}, err
	}
	if migrated || p.InRollingUpdate() {
		h.report(p)
	}
	concernsAll := p.InRollingUpdate() || slices.ContainsFunc(h.uses, use.concernsAll)
	if concernsAll || !h.fault {
		return ctrl.Result{RequeueAfter: p.Intervals.DatabaseWait}, nil
	}
	p.PollAfter(p.Intervals.DatabaseWait)
	if err := h.freezeBackends(ctx, p); err != nil {
		return ctrl.Result{}, err
	}
	return ctrl.Result{}, freezeBackup(ctx, p)
}

// checkIsInterrupted reports whether the pass has the installed image in place of a new one whose check has begun.
// The Jobs and the results of that check are still needed.
func checkIsInterrupted(p *pass.Pass) bool {
	wanted := p.WantedSpec().Image.Reference()
	_, hasBegun := p.Cinder.Status.CheckedImages[wanted]
	return hasBegun && wanted != p.Cinder.Spec.Image.Reference()
}

// hold describes the checks that have not passed.
type hold struct {
	uses     []use
	messages []string
	// failed says that a check waits for the user. fault is also true for a pod that cannot run.
	failed, fault bool
}

func (h *hold) report(p *pass.Pass) {
	reason, message := v1alpha1.ReasonImageCheckInProgress, strings.Join(h.messages, ". ")
	if h.failed {
		reason = v1alpha1.ReasonImageCheckFailed
		message += fmt.Sprintf(". The pods stay as they are. To skip all checks of images until you remove the annotation, run on the hub: kubectl annotate cinder %s -n %s --overwrite %s=true",
			p.Cinder.Name, p.Cinder.Namespace, v1alpha1.AnnotationSkipImageCheck)
	}
	p.SetFalse(v1alpha1.ConditionDatabaseReady, reason, "%s", message)
	p.Facts.NoteFault(h.fault)
}

func check(ctx context.Context, p *pass.Pass) (*hold, error) {
	if len(p.Cinder.Status.CheckedImages) == 0 {
		if err := trustRunningServices(ctx, p); err != nil {
			return nil, err
		}
	}
	h := &hold{}
	for _, u := range usesOf(p.Cinder, p.Facts.Facts) {
		if !u.checked(p.Cinder) && !h.waitsFor(u.job) {
			if err := h.runJob(ctx, p, u); err != nil {
				return nil, err
			}
		}
		if !u.checked(p.Cinder) {
			h.uses = append(h.uses, u)
		}
	}
	return h, nil
}

func (h *hold) waitsFor(job string) bool {
	return slices.ContainsFunc(h.uses, func(u use) bool { return u.job == job })
}

// runJob either records the features or adds a message.
func (h *hold) runJob(ctx context.Context, p *pass.Pass, u use) error {
	image, features := u.image.Reference(), u.unchecked(p.Cinder)
	if workload.SkipsImageCheck(p.Cinder) {
		record(p.Cinder, image, features...)
		return nil
	}
	record(p.Cinder, image) // cleanUp finds the Job by this entry
	var text string
	switch job, err := jobs.Ensure(ctx, p, workload.ImageCheck(p.Cinder, p.Facts.Facts, u.image, features)); {
	case apierrors.IsForbidden(err), apierrors.IsInvalid(err):
		text = fmt.Sprintf("the cluster refuses the Job that checks it: %v. Correct the operator's roles, the quota or the policy on %s", err, p.Target)
		h.failed, h.fault = true, true
	case err != nil:
		return err
	case job == nil:
		text = "an earlier check has not ended yet"
	case jobstatus.Succeeded(job):
		record(p.Cinder, image, features...)
		return nil
	case jobstatus.Failed(job):
		text = fmt.Sprintf("%s. Set another image or revert the change; to check again, delete %s on %s", findings(ctx, p, job), jobs.Handle(job), p.Target)
		h.failed, h.fault = true, true
	default:
		progress := jobs.Progress(ctx, p, job, "checks it")
		text, h.fault = progress.Message, h.fault || progress.Fault
	}
	h.messages = append(h.messages, u.subject()+": "+text)
	return nil
}

func findings(ctx context.Context, p *pass.Pass, job *batchv1.Job) string {
	if workload.LacksFeatures(job) {
		switch output, err := redactedOutput(ctx, p, job); {
		case err != nil:
			pass.LogUnread(ctx, err)
		case output != "":
			return output
		}
	}
	return "the check has failed (" + jobs.Failure(ctx, p, job).Message + ")"
}

func redactedOutput(ctx context.Context, p *pass.Pass, job *batchv1.Job) (string, error) {
	output, err := jobs.Output(ctx, p, job)
	if err != nil {
		return "", err
	}
	return livepods.Redact(ctx, p, output)
}

// cleanUp deletes the Jobs for which nothing waits. Without a hold, it also forgets the images that the specs do not name.
func cleanUp(ctx context.Context, p *pass.Pass, h *hold) error {
	uses := usesOf(p.Cinder, p.Facts.Facts)
	for image := range p.Cinder.Status.CheckedImages {
		for _, job := range slices.DeleteFunc(workload.ImageChecks(p.Cinder.Name, image), h.waitsFor) {
			if err := jobs.Delete(ctx, p, job); err != nil {
				return err
			}
		}
		named := slices.ContainsFunc(uses, func(u use) bool { return u.image.Reference() == image })
		if len(h.uses) == 0 && !named {
			delete(p.Cinder.Status.CheckedImages, image)
		}
	}
	return nil
}

// freezeBackends keeps the later steps from changing or creating the volume services that wait. A new backend also waits
// for the image of the backup service, so that this service need not freeze.
func (h *hold) freezeBackends(ctx context.Context, p *pass.Pass) error {
	for i := range p.Facts.VolumeBackends {
		b := &p.Facts.VolumeBackends[i]
		if !slices.ContainsFunc(h.uses, func(u use) bool { return u.backend == b.Name }) {
			continue
		}
		switch err := p.Scope.GetShared(ctx, render.VolumeName(p.Cinder.Name, b.Name), &appsv1.Deployment{}); {
		case apierrors.IsNotFound(err):
			b.Action = pass.Wait
			p.Facts.Backends = slices.DeleteFunc(p.Facts.Backends, func(config render.Backend) bool { return config.Name == b.Name })
		case err != nil:
			return err
		case slices.ContainsFunc(h.uses, func(u use) bool { return u.backend == b.Name && !u.backup }):
			b.Action = pass.Freeze
		}
	}
	return nil
}

// freezeBackup does the same for the backup service. It ignores the backends that freezeBackends has left out.
func freezeBackup(ctx context.Context, p *pass.Pass) error {
	if !slices.ContainsFunc(usesOf(p.Cinder, p.Facts.Facts), func(u use) bool { return u.backup && !u.checked(p.Cinder) }) {
		return nil
	}
	p.Facts.FrozenBackup = true
	err := p.Scope.GetShared(ctx, render.BackupName(p.Cinder.Name), &appsv1.Deployment{})
	if apierrors.IsNotFound(err) {
		p.Facts.Backup = nil
		return nil
	}
	return err
}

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
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/jobs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/assembly"
	"c5c3.io/cinder-operator/internal/render/workload"
)

const (
	takeoverReady = v1alpha1.ConditionTakeoverReady
	// labelTakeover finds the Job of a backend that no longer exists.
	labelTakeover = "cinder.c5c3.io/takeover"
)

func takeoverJob(cinder, backend string) string {
	return render.DataCheckName(cinder, strings.TrimSuffix("names-"+backend, "-"))
}

// InTakeover reports whether Takeover has run for a Cinder, and EndTakeover has not.
func InTakeover(cr *v1alpha1.Cinder) bool {
	return meta.FindStatusCondition(cr.Status.Conditions, takeoverReady) != nil
}

// takeover collects the results of the Jobs.
type takeover struct {
	*pass.Pass
	// mismatches, failures and pending hold the start, and notes do not.
	mismatches, failures, pending, notes []string
	// repeatable are the objects that a user deletes for another check.
	repeatable []string
	// unchecked has the hashes of the Jobs behind failures, whose messages change with time.
	unchecked []string
	// covered are the backends by the other hosts whose volumes they have.
	covered map[string]string
	// empty says that the database has no schema. It needs no names, so it does not hold the start.
	empty bool
}

// Takeover compares the specs with the database and the storage of another Cinder, and sets TakeoverReady. It reports whether
// the first start may go on. A Job runs again when its pod would differ, so a result always belongs to the current specs.
func Takeover(ctx context.Context, p *pass.Pass) (bool, error) {
	t := &takeover{Pass: p, covered: map[string]string{}}
	if err := t.checkAll(ctx); err != nil {
		return false, err
	}
	isTakeover := func(labels map[string]string) bool { return labels[labelTakeover] != "" }
	if err := deleteJobs(ctx, p, isTakeover, func(name string) bool { return slices.Contains(takeoverJobs(p), name) }); err != nil {
		return false, err
	}
	t.setCondition()
	return t.fits() || t.accepted(), nil
}

// firstStart is what the user accepts to start in spite of the check. Other findings give it another ID.
func (t *takeover) firstStart() move {
	findings := slices.Concat(t.mismatches, t.unchecked)
	slices.Sort(findings)
	return move{subject: "the takeover", to: render.Digest(findings...)}.on(t.Cinder)
}

func (t *takeover) accepted() bool { return len(t.pending) == 0 && t.firstStart().accepted(t.Cinder) }

func (t *takeover) fail(job *batchv1.Job, message string) {
	t.failures = append(t.failures, message)
	t.unchecked = append(t.unchecked, job.Annotations[render.AnnotationJobHash])
}

func (t *takeover) fits() bool { return len(t.mismatches)+len(t.failures)+len(t.pending) == 0 }

func (t *takeover) checkAll(ctx context.Context) error {
	if t.Facts.KeepsOldConfig {
		t.pending = append(t.pending, "the configuration is invalid, and SecretsReady says why")
		return nil
	}
	task := workload.AuditRequest{Part: workload.AuditVolumes, Backends: workload.BackendsByService(t.Backends), Moves: workload.MoveTakeover}
	for _, b := range t.Facts.VolumeBackends {
		i := slices.IndexFunc(t.Facts.Backends, func(rendered render.Backend) bool { return rendered.Name == b.Name })
		if i < 0 {
			t.pending = append(t.pending, "CinderBackend "+b.Name+" is not configured, and BackendsReady says why")
			continue
		}
		rendered := t.Facts.Backends[i]
		rendered.Destinations, task.Backend = nil, b.Name
		if err := t.check(ctx, b.CinderBackend, assembly.Volume(t.Cinder, t.Facts.Facts, rendered), task); err != nil {
			return err
		}
	}
	if len(t.pending) > 0 {
		return nil // the last Job needs the hosts that the others cover
	}
	task.Part, task.Backend = workload.AuditDatabase, ""
	maps.Copy(task.Backends, t.covered)
	return t.check(ctx, nil, assembly.Scheduler(t.Cinder, t.Facts.Facts), task)
}

// check applies the Job of a backend, or that of the Cinder if b is nil.
func (t *takeover) check(ctx context.Context, b *v1alpha1.CinderBackend, service assembly.Service, task workload.AuditRequest) error {
	intent, err := workload.DataCheck(t.Cinder, t.Facts.Facts, takeoverJob(t.Cinder.Name, task.Backend), "", service.Render(), task)
	if err != nil {
		return err
	}
	intent.Labels[labelTakeover] = "true"
	object := objectName(t.Cinder, b)
	switch result, err := jobs.Run(ctx, t.Pass, intent); {
	case result.Phase == jobs.Refused:
		t.fail(intent, fmt.Sprintf("%s: the cluster refuses the Job of its check: %v", object, err))
	case err != nil:
		return err
	case result.Phase == jobs.Running:
		t.pending = append(t.pending, object+": "+result.Describe(ctx, t.Pass, "compares it with the old Cinder").Message)
	default:
		return t.readResult(ctx, b, result)
	}
	return nil
}

func (t *takeover) readResult(ctx context.Context, b *v1alpha1.CinderBackend, result jobs.Result) error {
	object, job := objectName(t.Cinder, b), result.Job
	if result.Phase != jobs.Succeeded {
		t.repeatable = append(t.repeatable, jobs.Handle(job))
		if result.Phase == jobs.Failed {
			t.fail(job, object+": its check has failed ("+jobs.Failure(ctx, t.Pass, job).Message+")")
			return nil
		}
	}
	lines, err := t.linesOf(ctx, job)
	if err != nil {
		return fmt.Errorf("read the result of Job %s: %w", job.Name, err)
	}
	var messages []string
	for _, l := range lines {
		t.empty = t.empty || l.kind == "Empty"
		if b != nil && l.coversHost() {
			t.covered[l.value] = b.Name
		}
		if message := l.message(t.Cinder, b); message != "" {
			messages = append(messages, message)
		}
	}
	switch {
	case result.Phase == jobs.Succeeded:
		t.notes = append(t.notes, messages...)
		if b != nil && len(lines) == 0 {
			// The pod was gone before the first read, so the last Job lacks the hosts of this one.
			t.repeatable = append(t.repeatable, jobs.Handle(job))
		}
	case len(messages) == 0:
		t.fail(job, object+": it does not fit, but the pod with the findings is gone")
	default:
		t.mismatches = append(t.mismatches, messages...)
	}
	return nil
}

func (t *takeover) linesOf(ctx context.Context, job *batchv1.Job) ([]line, error) {
	output, err := keptOutput(ctx, t.Pass, job, func(output string) (string, error) {
		var kept strings.Builder
		for _, l := range parseLines(output) {
			fmt.Fprintln(&kept, l.kind, l.number, l.value)
		}
		return kept.String(), nil
	})
	return parseLines(output), err
}

func (t *takeover) setCondition() {
	// Several backends can find the same field of the Cinder.
	slices.Sort(t.mismatches)
	t.mismatches = slices.Compact(t.mismatches)
	open := strings.Join(slices.Concat(t.mismatches, t.failures, t.pending), "; ")
	switch {
	case len(t.mismatches) > 0:
		t.SetFalse(takeoverReady, v1alpha1.ReasonTakeoverMismatch, "%s. %s", open, t.nextStep())
	case len(t.failures) > 0:
		t.SetFalse(takeoverReady, v1alpha1.ReasonTakeoverCheckFailed, "%s. %s", open, t.nextStep())
	case len(t.pending) > 0:
		t.SetUnknown(takeoverReady, v1alpha1.ReasonTakeoverCheckInProgress, open)
	case t.empty:
		t.SetFalse(takeoverReady, v1alpha1.ReasonTakeoverMismatch,
			"the database is empty, so this Cinder starts without volumes. For a takeover, keep the old Cinder running, and correct spec.database")
	default:
		checked := fmt.Sprintf("you can stop the old Cinder: its database fits Cinder %s (generation %d)", t.Cinder.Name, t.Cinder.Generation)
		for _, b := range t.Facts.VolumeBackends {
			checked += fmt.Sprintf(", CinderBackend %s (generation %d)", b.Name, b.Generation)
		}
		t.SetTrue(takeoverReady, v1alpha1.ReasonTakeoverChecked, pass.WithNote(checked, strings.Join(t.notes, "; ")))
	}
}

func (t *takeover) nextStep() string {
	if t.accepted() {
		return "The annotation " + v1alpha1.AnnotationAcceptDataLoss + " accepts this, so this Cinder starts when the old one has stopped"
	}
	again := "Keep the old Cinder running. The check runs again when you correct the spec"
	if len(t.repeatable) > 0 {
		again += ", or delete " + strings.Join(t.repeatable, " and ") + " on the target cluster"
	}
	if len(t.pending) > 0 {
		return again
	}
	return again + ". To start anyway, even if volumes become unusable, run on the hub: " + t.firstStart().acceptCommand(t.Cinder)
}

// ExpireTakeover runs at the end of a pass. If the pass has ended before Takeover, the last result may be that of other specs.
func ExpireTakeover(p *pass.Pass) {
	if p.Cinder.Status.InstalledRelease != "" {
		p.Cinder.Status.NamesMutable = false // a restored hub can have an older status
	}
	c := meta.FindStatusCondition(*p.Conditions(), takeoverReady)
	if c != nil && c.Status != metav1.ConditionUnknown && !p.Reported(takeoverReady) {
		p.SetUnknown(takeoverReady, v1alpha1.ReasonTakeoverCheckInProgress, "the operator cannot check the current specs, and Ready says why")
	}
}

// EndTakeover removes the Jobs and the condition after the first start.
func EndTakeover(ctx context.Context, p *pass.Pass) error {
	if !InTakeover(p.Cinder) {
		return nil
	}
	for _, name := range takeoverJobs(p) {
		if err := jobs.Delete(ctx, p, name); err != nil {
			return err
		}
	}
	meta.RemoveStatusCondition(p.Conditions(), takeoverReady)
	return nil
}

func takeoverJobs(p *pass.Pass) []string {
	names := []string{takeoverJob(p.Cinder.Name, "")}
	for _, b := range p.Facts.VolumeBackends {
		names = append(names, takeoverJob(p.Cinder.Name, b.Name))
	}
	return names
}

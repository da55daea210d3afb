// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package selftest

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/jobs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/controllers/rollout"
	"c5c3.io/cinder-operator/internal/jobstatus"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// The pause after a failed test grows with the age of the failure, within these bounds.
const minRetry, maxRetry = 5 * time.Minute, time.Hour

// key is the rerun key of a Job.
type key struct {
	Revision string   `json:"revision"`
	Requests []string `json:"requests,omitempty"`
	// Backends has the order of the result.
	Backends []string `json:"backends"`
	// After is the jobs.RepetitionKey of the Job before.
	After string `json:"after,omitempty"`
}

// keyOf returns an empty key for a missing Job, and for one that is no test.
func keyOf(job *batchv1.Job) (k key) {
	if job == nil || json.Unmarshal([]byte(job.Annotations[render.AnnotationRerunKey]), &k) != nil {
		return key{}
	}
	return k
}

// Test is the state of one pass.
type Test struct {
	p *pass.Pass
	// requests are those of the rollouts.
	requests []string
}

// Prepare finds out whether the Cinder needs the test. rollouts may be nil.
func Prepare(ctx context.Context, p *pass.Pass, rollouts rollout.Gate) *Test {
	t := &Test{p: p}
	if rollouts != nil {
		for _, verdict := range []rollout.Verdict{rollouts.Change(ctx, p.Cinder, ""), rollouts.OperatorUpdate(ctx, p.Cinder, "")} {
			if verdict.VolumeTest != "" {
				t.requests = append(t.requests, verdict.VolumeTest)
			}
		}
	}
	p.Facts.TestsVolumes = p.Cinder.Spec.VolumeTest != nil || len(t.requests) > 0
	return t
}

// Run starts, repeats or deletes the Jobs. It returns only errors that concern the whole pass.
func (t *Test) Run(ctx context.Context) error {
	switch err := t.run(ctx); {
	case pass.EndsPass(err):
		return err
	case err != nil:
		t.showUnknown(v1alpha1.ReasonReconcileError, err.Error())
		t.p.PollAfter(t.p.Intervals.DeploymentPolling)
	}
	return testBackups(ctx, t.p)
}

func (t *Test) run(ctx context.Context) error {
	p := t.p
	if !p.Facts.TestsVolumes {
		_, err := forget(ctx, p) // a running Job goes on, so that it deletes its volume
		return err
	}
	job, err := jobs.Get(ctx, p, render.VolumeTestName(p.Cinder.Name))
	if err != nil {
		return err
	}
	k := keyOf(job)
	hasResult := jobstatus.Ended(job) && t.isCurrent(k.Revision, k.Requests)
	due := !hasResult || t.isDue(job)
	if obstacle := t.obstacle(); due && obstacle != "" {
		t.showUnknown(v1alpha1.ReasonWaitingForVolumeTest, "the test waits "+obstacle)
		return nil
	}
	if hasResult {
		if err := t.showResult(ctx, job); err != nil || !due {
			return err
		}
	}
	if job, err = t.ensure(ctx, job); err != nil {
		return err
	}
	t.showProgress(ctx, job)
	p.PollAfter(p.Intervals.DeploymentPolling)
	return nil
}

// isCurrent reports whether a test has begun with the applied specs, and after all requests.
func (t *Test) isCurrent(revision string, requests []string) bool {
	unanswered := func(request string) bool { return !slices.Contains(requests, request) }
	return revision == t.p.Cinder.Status.AppliedRevision && !slices.ContainsFunc(t.requests, unanswered)
}

// isDue reports whether it is time to repeat an ended Job. If not, it asks for a pass at that time.
func (t *Test) isDue(job *batchv1.Job) bool {
	var pauses []time.Duration
	if spec := t.p.Cinder.Spec.VolumeTest; spec != nil {
		pauses = append(pauses, spec.EffectiveInterval())
	}
	if jobstatus.Failed(job) {
		var age time.Duration
		if c := t.condition(); c != nil && c.Status == metav1.ConditionFalse {
			age = jobs.EndTime(t.p, job).Sub(c.LastTransitionTime.Time)
		}
		pauses = append(pauses, min(max(age, minRetry), maxRetry))
	}
	return len(pauses) > 0 && jobs.Due(t.p, job, slices.Min(pauses))
}

// obstacle says what a new test waits for, or is empty.
func (t *Test) obstacle() string {
	why := obstacle(t.p,
		v1alpha1.ConditionSecretsReady, v1alpha1.ConditionBackendsReady, v1alpha1.ConditionDatabaseReady, v1alpha1.ConditionSchedulerReady,
		v1alpha1.ConditionVolumeServicesReady, v1alpha1.ConditionDeploymentReady, v1alpha1.ConditionNetworkPolicyReady)
	if why == "" && len(t.backends()) == 0 {
		return "for an enabled CinderBackend"
	}
	return why
}

// obstacle names a running change, or the first of the conditions that is not True.
func obstacle(p *pass.Pass, conditions ...string) string {
	status := &p.Cinder.Status
	runs := func(c *v1alpha1.ChangeStatus) bool { return c != nil && c.State == v1alpha1.ChangeInProgress }
	if status.UpgradePhase != "" || slices.ContainsFunc([]*v1alpha1.ChangeStatus{status.Change, status.PreviousChange, status.OperatorUpdate}, runs) {
		return "for the end of the running change"
	}
	for _, typ := range conditions {
		// The Job needs the facts of these steps, so they must have run in this pass.
		if !p.Reported(typ) || !meta.IsStatusConditionTrue(status.Conditions, typ) {
			return "for the condition " + typ
		}
	}
	return ""
}

// backends leaves out those that take no volumes on purpose: an administrator has disabled or deleted them.
func (t *Test) backends() (backends []*v1alpha1.CinderBackend) {
	for _, b := range t.p.Facts.VolumeBackends {
		state := t.p.Cinder.Status.ServiceOf(v1alpha1.ServiceVolume, b.Name).State
		disabled := state == v1alpha1.ServiceDisabled || state == v1alpha1.ServiceFrozen
		if b.DeletionTimestamp.IsZero() && !disabled {
			backends = append(backends, b.CinderBackend)
		}
	}
	return backends
}

// ensure applies the successor of an ended Job, or else the Job itself. It returns nil while an outdated Job works.
func (t *Test) ensure(ctx context.Context, last *batchv1.Job) (*batchv1.Job, error) {
	p, service := t.p, &corev1.Service{}
	if last == nil {
		// The cache may lack a new Job. An apply would give that Job a key for which it has not run.
		live := &batchv1.Job{}
		if _, err := p.GetLiveChild(ctx, render.VolumeTestName(p.Cinder.Name), live); err != nil || keyOf(live).Revision != "" {
			return live, err
		}
	}
	if err := p.Scope.GetShared(ctx, p.Cinder.Name, service); err != nil {
		return nil, err
	}
	test := workload.VolumeTest{Host: service.Spec.ClusterIP, Certificate: p.Facts.APICertificateName, Backends: t.backends(), Step: workload.VolumeTestStep}
	next := key{Revision: p.Cinder.Status.AppliedRevision, Requests: t.requests, After: keyOf(last).After}
	if jobstatus.Ended(last) {
		next.After = jobs.RepetitionKey(last)
	}
	for _, b := range test.Backends {
		next.Backends = append(next.Backends, b.Name)
	}
	text, err := json.Marshal(next)
	if err != nil {
		return nil, err
	}
	return jobs.Ensure(ctx, p, test.Job(p.Cinder, p.Facts.Facts, string(text)))
}

// Interrupt ends the tests for a stop. Their pods delete their volumes while the API still answers. It forgets the
// result of the volume test, but not those of the backup targets.
func Interrupt(ctx context.Context, p *pass.Pass) error {
	if err := interruptBackupTests(ctx, p); err != nil {
		return err
	}
	running, err := forget(ctx, p)
	if running != nil {
		_, err = p.Scope.Delete(ctx, running, metav1.DeletePropagationForeground)
	}
	return err
}

// forget removes the result and the ended Job. It returns a Job that has not ended.
func forget(ctx context.Context, p *pass.Pass) (*batchv1.Job, error) {
	p.Cinder.Status.VolumeTest = nil
	meta.RemoveStatusCondition(p.Conditions(), v1alpha1.ConditionVolumeTestPassed)
	job, err := jobs.Get(ctx, p, render.VolumeTestName(p.Cinder.Name))
	if err != nil || !jobstatus.Ended(job) {
		return job, err
	}
	return nil, jobs.Delete(ctx, p, job.Name)
}

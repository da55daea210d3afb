// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package selftest

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/jobs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/livepods"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/jobstatus"
	"c5c3.io/cinder-operator/internal/podstatus"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/internal/volumetest"
)

const (
	// backupInterval is the pause after the test of a backup target, also after a failed one.
	backupInterval = 24 * time.Hour
	// maxBackupTests run at once. They fit Cinder's default quotas together with the volume test, and their failures are
	// too few for the reason RequestsFailing, which stops a rollout.
	maxBackupTests = 4
)

// testBackups runs a Job for each backup target, and writes status.backupTests. It sets no condition.
func testBackups(ctx context.Context, p *pass.Pass) error {
	wanted := p.BackupBackends
	if p.Cinder.Spec.VolumeTest == nil {
		wanted = nil
	}
	running, err := pruneBackupTests(ctx, p, wanted)
	if pass.EndsPass(err) {
		return err
	}
	var statuses []v1alpha1.BackupTestStatus
	for i := range wanted {
		t := backupTest{p: p, target: &wanted[i], status: v1alpha1.BackupTestStatus{Name: wanted[i].Name}, running: &running}
		if known := slices.IndexFunc(p.Cinder.Status.BackupTests, func(s v1alpha1.BackupTestStatus) bool { return s.Name == t.status.Name }); known >= 0 {
			t.status = p.Cinder.Status.BackupTests[known]
		}
		failure := err
		if failure == nil {
			t.status.Progress, failure = t.run(ctx)
		}
		if pass.EndsPass(failure) {
			return failure
		}
		if failure != nil {
			t.status.Progress = failure.Error()
			p.PollAfter(p.Intervals.DeploymentPolling)
		}
		statuses = append(statuses, t.status)
	}
	if err != nil {
		pass.LogUnread(ctx, err)
		p.PollAfter(p.Intervals.DeploymentPolling)
	}
	p.Cinder.Status.BackupTests = statuses
	return nil
}

func backupTestJobs(ctx context.Context, p *pass.Pass) (all []*batchv1.Job, _ error) {
	names, err := jobs.Labelled(ctx, p, func(labels map[string]string) bool { return labels[workload.LabelBackupTest] != "" })
	if err != nil {
		return nil, err
	}
	slices.Sort(names)
	for _, name := range slices.Compact(names) {
		job, err := jobs.Get(ctx, p, name)
		if err != nil {
			return nil, err
		}
		if job != nil {
			all = append(all, job)
		}
	}
	return all, nil
}

// pruneBackupTests deletes the Jobs of all other targets, and returns the number of the remaining ones that run.
func pruneBackupTests(ctx context.Context, p *pass.Pass, wanted []v1alpha1.CinderBackupBackend) (running int, _ error) {
	all, err := backupTestJobs(ctx, p)
	if err != nil {
		return 0, err
	}
	for _, job := range all {
		isWanted := slices.ContainsFunc(wanted, func(b v1alpha1.CinderBackupBackend) bool {
			return render.BackupTestName(p.Cinder.Name, b.Name) == job.Name
		})
		switch ended := jobstatus.Ended(job); {
		case isWanted && !ended:
			running++
		case isWanted:
		case ended:
			err = jobs.Delete(ctx, p, job.Name)
		default:
			err = interrupt(ctx, p, job)
		}
		if err != nil {
			return 0, err
		}
	}
	return running, nil
}

// interrupt keeps a Job until its pod has deleted its objects, so that the NetworkPolicy stays open for it.
func interrupt(ctx context.Context, p *pass.Pass, job *batchv1.Job) (err error) {
	if job.DeletionTimestamp.IsZero() {
		_, err = p.Scope.Delete(ctx, job, metav1.DeletePropagationForeground)
	}
	return err
}

func interruptBackupTests(ctx context.Context, p *pass.Pass) error {
	for i := range p.Cinder.Status.BackupTests {
		p.Cinder.Status.BackupTests[i].Progress = ""
	}
	all, err := backupTestJobs(ctx, p)
	for _, job := range all {
		if err == nil && !jobstatus.Ended(job) {
			err = interrupt(ctx, p, job)
		}
	}
	return err
}

// backupTest is the test of one target in one pass.
type backupTest struct {
	p      *pass.Pass
	target *v1alpha1.CinderBackupBackend
	status v1alpha1.BackupTestStatus
	// running counts the Jobs of all targets that have not ended.
	running *int
}

// subject begins the rerun key of a Job. The results of a target say nothing about one of another type with the same name.
func (t *backupTest) subject() string {
	return fmt.Sprintf("%s in zone %q after ", t.target.Spec.Type, t.target.Spec.AvailabilityZone)
}

// run returns the progress of a test that is due.
func (t *backupTest) run(ctx context.Context) (progress string, _ error) {
	p, name := t.p, render.BackupTestName(t.p.Cinder.Name, t.target.Name)
	job, err := jobs.Get(ctx, p, name)
	if err != nil {
		return "", err
	}
	key, ended := t.subject(), jobstatus.Ended(job)
	switch {
	case job == nil:
	case !strings.HasPrefix(job.Annotations[render.AnnotationRerunKey], key):
		t.status = v1alpha1.BackupTestStatus{Name: t.target.Name}
	case !ended:
		key = job.Annotations[render.AnnotationRerunKey]
	default:
		if err := t.showResult(ctx, job); err != nil || !jobs.Due(p, job, backupInterval) {
			return "", err
		}
		key += jobs.RepetitionKey(job)
	}
	isNew := job == nil || ended
	test, waitsFor := planBackupTest(p, t.target.Name)
	if waitsFor == "" && isNew && *t.running >= maxBackupTests {
		waitsFor = "for the tests of other targets"
	}
	switch {
	case waitsFor == "":
		if job, err = t.ensure(ctx, test, job, key); err != nil {
			return "", err
		}
	case isNew:
		return "the test waits " + waitsFor, nil
	}
	if isNew {
		*t.running++
	}
	p.PollAfter(p.Intervals.DeploymentPolling)
	if job == nil {
		return "the test waits for the end of an earlier one", nil
	}
	return jobs.Progress(ctx, p, job, "backs up and restores a volume").Message, nil
}

// ensure returns nil while an earlier Job works.
func (t *backupTest) ensure(ctx context.Context, test workload.BackupTest, last *batchv1.Job, key string) (*batchv1.Job, error) {
	p, service := t.p, &corev1.Service{}
	if last == nil {
		// The cache may lack a new Job, which an apply with another key would replace.
		live, name := &batchv1.Job{}, render.BackupTestName(p.Cinder.Name, t.target.Name)
		if found, err := p.GetLiveChild(ctx, name, live); err != nil || found {
			return live, err
		}
		// The pod of a deleted Job cleans up, and would also delete the objects of the next one.
		pods, err := livepods.ListRaw(ctx, p, map[string]string{batchv1.JobNameLabel: name})
		if err != nil || slices.ContainsFunc(pods, podstatus.JobContainerRuns) {
			return nil, err
		}
	}
	if err := p.Scope.GetShared(ctx, p.Cinder.Name, service); err != nil {
		return nil, err
	}
	test.Host = service.Spec.ClusterIP
	return jobs.Ensure(ctx, p, test.Job(p.Cinder, p.Facts.Facts, key))
}

// showResult reads the pod of an ended Job once.
func (t *backupTest) showResult(ctx context.Context, job *batchv1.Job) error {
	end := metav1.NewTime(jobstatus.EndTime(job))
	if t.status.LastTestTime.Equal(&end) {
		return nil
	}
	output, err := jobs.Output(ctx, t.p, job)
	if err != nil {
		return err
	}
	r, ok := volumetest.ParseBackup(output)
	result, message := verdict(r)
	switch {
	case jobstatus.Failed(job) && r.Error == "":
		result, message = v1alpha1.BackupTestFailed, fmt.Sprintf("Job %s has ended without a result (%s)", job.Name, jobs.Failure(ctx, t.p, job).Message)
	case !ok:
		result, message = v1alpha1.BackupTestNotCompared, fmt.Sprintf("Job %s has succeeded, but the pod with its result is gone", job.Name)
	}
	if message, err = livepods.Redact(ctx, t.p, pass.WithNote(message, r.Warning)); err != nil {
		return err
	}
	if result == v1alpha1.BackupTestFailed {
		message += fmt.Sprintf("; the operator tries again in a day, and at once if you delete %s on %s", jobs.Handle(job), t.p.Target)
	}
	t.status.Result, t.status.Message, t.status.LastTestTime = result, message, &end
	if r.Compared {
		t.status.LastRestoreTime = &end
	}
	return nil
}

func verdict(r volumetest.BackupResult) (v1alpha1.BackupTestResult, string) {
	restored := fmt.Sprintf("a volume of CinderBackend %s was restored from a full and an incremental backup", r.Backend)
	if !r.Incremental {
		restored = fmt.Sprintf("a volume of CinderBackend %s was restored from a full backup, because Cinder made no incremental one", r.Backend)
	}
	switch {
	case r.Error != "" && r.Backend != "":
		return v1alpha1.BackupTestFailed, fmt.Sprintf("with a volume of CinderBackend %s: %s", r.Backend, strings.TrimSuffix(r.Error, "."))
	case r.Error != "":
		return v1alpha1.BackupTestFailed, strings.TrimSuffix(r.Error, ".")
	case r.Compared:
		return v1alpha1.BackupTestPassed, restored + "; all its bytes are right"
	}
	return v1alpha1.BackupTestNotCompared, restored + "; the test has compared nothing, because it can open only raw volumes on Ceph and NFS"
}

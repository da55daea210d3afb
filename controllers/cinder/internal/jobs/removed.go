// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package jobs

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/livepods"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/jobstatus"
	"c5c3.io/cinder-operator/internal/render"
)

// The ended Jobs are the operator's memory, and deleting one is how a user asks for another run. But a policy of the
// cluster can give each Job a time to live. The operator then extends that time. If the policy does not allow it, the
// operator copies the ended Job into a ConfigMap, and uses that copy after the cluster has removed the Job.

const (
	forever int32 = math.MaxInt32
	keyJob        = "job.json"

	// These annotations of a copy have what only the pods of the Job could tell.
	annotationOutput  = "cinder.c5c3.io/output"
	annotationFailure = "cinder.c5c3.io/failure"
	annotationCause   = "cinder.c5c3.io/cause"
)

func copyName(job string) string { return job + "-result" }

func isCopy(job *batchv1.Job) bool { return metav1.HasAnnotation(job.ObjectMeta, annotationOutput) }

func expires(job *batchv1.Job) bool {
	return job.Spec.TTLSecondsAfterFinished != nil && *job.Spec.TTLSecondsAfterFinished < forever
}

// hasExpired reports whether the cluster, and not a user, may have deleted a Job.
func hasExpired(p *pass.Pass, job *batchv1.Job) bool {
	if !expires(job) || !jobstatus.Ended(job) {
		return false
	}
	lifetime := time.Duration(*job.Spec.TTLSecondsAfterFinished) * time.Second
	return !p.Now().Add(EndTimePrecision).Before(EndTime(p, job).Add(lifetime))
}

// ExtendLife tries to keep a Job after its end. It writes only while the Job runs, because a policy may undo the write.
func ExtendLife(ctx context.Context, p *pass.Pass, job *batchv1.Job) {
	if !expires(job) || jobstatus.Ended(job) {
		return
	}
	patch := client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"spec":{"ttlSecondsAfterFinished":%d}}`, forever))
	pass.LogUnread(ctx, p.Target.Client().Patch(ctx, job.DeepCopy(), patch))
}

// Annotate keeps a value on a Job, which outlives its pods. A copy has the output already, and stays as it is.
func Annotate(ctx context.Context, p *pass.Pass, job *batchv1.Job, key, value string) {
	if isCopy(job) || job.Annotations[key] == value {
		return
	}
	changed := job.DeepCopy()
	metav1.SetMetaDataAnnotation(&changed.ObjectMeta, key, value)
	pass.LogUnread(ctx, p.Target.Client().Patch(ctx, changed, client.MergeFromWithOptions(job, client.MergeFromWithOptimisticLock{})))
}

// Get reads a Job from the cache, or its copy if the Job has expired. It returns nil if there is neither.
func Get(ctx context.Context, p *pass.Pass, name string) (*batchv1.Job, error) {
	live := &batchv1.Job{}
	switch err := p.Scope.Get(ctx, name, live); {
	case apierrors.IsNotFound(err):
		live = nil
	case err != nil:
		return nil, err
	case live.DeletionTimestamp.IsZero() || !hasExpired(p, live):
		return live, nil
	}
	saved, err := readCopy(ctx, p, name)
	if saved == nil || !hasExpired(p, saved) {
		return live, err
	}
	if live != nil && live.UID != saved.UID {
		return live, nil // the copy is that of an earlier Job
	}
	return saved, nil
}

// readCopy returns nil without a valid copy.
func readCopy(ctx context.Context, p *pass.Pass, name string) (*batchv1.Job, error) {
	stored, job := &corev1.ConfigMap{}, &batchv1.Job{}
	if err := p.Scope.GetShared(ctx, copyName(name), stored); err != nil {
		return nil, client.IgnoreNotFound(err)
	}
	valid := !p.IsLeftover(stored) && json.Unmarshal([]byte(stored.Data[keyJob]), job) == nil && job.Name == name
	if !valid {
		return nil, nil
	}
	return job, nil
}

// Labelled returns the names of the Jobs whose labels match, also of those that only have a copy.
func Labelled(ctx context.Context, p *pass.Pass, match func(labels map[string]string) bool) (names []string, _ error) {
	var live batchv1.JobList
	var configMaps corev1.ConfigMapList
	if err := errors.Join(p.Scope.ListShared(ctx, &live, nil), p.Scope.ListShared(ctx, &configMaps, nil)); err != nil {
		return nil, err
	}
	all := slices.Clip(live.Items)
	for i := range configMaps.Items {
		var saved batchv1.Job
		if text, ok := configMaps.Items[i].Data[keyJob]; ok && json.Unmarshal([]byte(text), &saved) == nil {
			all = append(all, saved)
		}
	}
	for i := range all {
		if match(all[i].Labels) {
			names = append(names, all[i].Name)
		}
	}
	return names, nil
}

// Delete deletes a Job that the cache shows, and its copy.
func Delete(ctx context.Context, p *pass.Pass, name string) error {
	if err := p.DeleteChild(ctx, &batchv1.Job{Name: name}); err != nil {
		return err
	}
	return Forget(ctx, p, name)
}

// Forget deletes the copy of a Job.
func Forget(ctx context.Context, p *pass.Pass, name string) error {
	return p.DeleteChild(ctx, &corev1.ConfigMap{Name: copyName(name)})
}

// Handle names the object that a user deletes to run a Job again.
func Handle(job *batchv1.Job) string {
	if isCopy(job) {
		return "ConfigMap " + copyName(job.Name)
	}
	return "Job " + job.Name
}

// CopyExpiring copies each ended Job that the cluster will remove, and deletes the copies of their predecessors.
func CopyExpiring(ctx context.Context, p *pass.Pass) error {
	var list batchv1.JobList
	if err := p.Scope.ListShared(ctx, &list, nil); err != nil {
		return err
	}
	for i := range list.Items {
		job := &list.Items[i]
		if !metav1.HasAnnotation(job.ObjectMeta, render.AnnotationJobHash) {
			continue // the run of a CronJob
		}
		saved, err := readCopy(ctx, p, job.Name)
		switch {
		case err != nil, saved != nil && saved.UID == job.UID:
		case expires(job) && jobstatus.Ended(job) && !ofDetachedBackend(p, job):
			err = writeCopy(ctx, p, job)
		case saved != nil:
			err = Forget(ctx, p, job.Name)
		}
		if err != nil {
			return fmt.Errorf("keep the result of Job %s: %w", job.Name, err)
		}
	}
	return nil
}

// ofDetachedBackend reports whether a Job has worked for a backend that no longer exists.
func ofDetachedBackend(p *pass.Pass, job *batchv1.Job) bool {
	uid := cmp.Or(job.Annotations[render.AnnotationBackendUID], job.Annotations[render.AnnotationCountedBackendUID])
	return uid != "" && !slices.ContainsFunc(p.Facts.DeletedBackends(), func(b pass.Backend) bool { return string(b.UID) == uid })
}

func writeCopy(ctx context.Context, p *pass.Pass, job *batchv1.Job) error {
	output, err := Output(ctx, p, job)
	if err != nil {
		return err
	}
	lines := strings.Split(output, "\n")
	for i := range lines {
		if lines[i], err = livepods.Redact(ctx, p, lines[i]); err != nil {
			return err
		}
	}
	saved := &batchv1.Job{
		Name: job.Name, Namespace: job.Namespace, UID: job.UID, Labels: job.Labels, Annotations: maps.Clone(job.Annotations),
		CreationTimestamp: job.CreationTimestamp,
		Spec:              batchv1.JobSpec{TTLSecondsAfterFinished: job.Spec.TTLSecondsAfterFinished},
		Status:            job.Status,
	}
	if jobstatus.Failed(job) {
		failure := Failure(ctx, p, job)
		saved.Annotations[annotationFailure] = failure.Message
		saved.Annotations[annotationCause] = string(failure.Cause)
	}
	saved.Annotations[annotationOutput] = strings.Join(lines, "\n")
	text, err := json.Marshal(saved)
	if err != nil {
		return err
	}
	_, err = pass.Apply(ctx, p, &corev1.ConfigMap{
		Name: copyName(job.Name), Namespace: job.Namespace, Labels: render.CommonLabels(p.Cinder.Name),
		Data: map[string]string{keyJob: string(text)},
	})
	return err
}

func copiedFailure(job *batchv1.Job) Description {
	message := fmt.Sprintf("%s; the cluster has removed the Job, so %s stands for it", job.Annotations[annotationFailure], Handle(job))
	return Description{Message: message, Cause: v1alpha1.Cause(job.Annotations[annotationCause]), Fault: true}
}

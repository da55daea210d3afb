// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package tempjob

import (
	"context"
	"fmt"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/rand"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/internal/jobstatus"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/plugin/inspect"
	"c5c3.io/cinder-operator/internal/podstatus"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// keepSeconds is how long a Job stays after its end, if the command does not delete it.
const keepSeconds int32 = 600

// Job is a temporary Job. Only one goroutine may use it.
type Job struct {
	*batchv1.Job

	// Pods are the pods of the Job at the last successful read.
	Pods []corev1.Pod

	subject *inspect.Subject
}

// New renders a Job with one attempt. Its name begins with that of the Cinder and purpose. The Job and its
// pod have labelRun, with that name as its value. The container must have the name workload.ContainerJob.
func New(s *inspect.Subject, purpose, labelRun string, template *corev1.PodTemplateSpec, deadline time.Duration) *Job {
	const random = 5
	name := render.FitName(render.MaxName-1-random, s.Cinder.Name, purpose) + "-" + rand.String(random)
	labels := render.SelectorLabels(s.Cinder.Name, render.ComponentJob)
	labels[labelRun], labels[render.LabelRunFor] = name, string(s.Cinder.UID)
	job := &batchv1.Job{
		Name: name, Namespace: s.Cinder.TargetNamespace(), Labels: labels,
		Spec: batchv1.JobSpec{
			BackoffLimit:            new(int32(0)),
			ActiveDeadlineSeconds:   new(int64(deadline.Seconds())),
			TTLSecondsAfterFinished: new(keepSeconds),
			Template:                *template.DeepCopy(),
		},
	}
	for key, value := range labels {
		metav1.SetMetaDataLabel(&job.Spec.Template.ObjectMeta, key, value)
	}
	return &Job{Job: job, subject: s}
}

// OwnedBy returns a reference for the garbage collector only. A controller would treat the object as
// its own.
func OwnedBy(apiVersion, kind string, owner metav1.Object) []metav1.OwnerReference {
	return []metav1.OwnerReference{{APIVersion: apiVersion, Kind: kind, Name: owner.GetName(), UID: owner.GetUID()}}
}

// Create creates the Job. An interrupt does not end the request, so the caller knows whether it must remove the Job.
func (j *Job) Create(ctx context.Context) error {
	return j.create(context.WithoutCancel(ctx), "Job", j.Job)
}

// Add creates an object that is removed with the Job, and gives it the labels of the Job.
func (j *Job) Add(ctx context.Context, kind string, obj client.Object) error {
	obj.SetNamespace(j.Namespace)
	obj.SetLabels(j.DeepCopy().Labels)
	obj.SetOwnerReferences(OwnedBy("batch/v1", "Job", j.Job))
	return j.create(ctx, kind, obj)
}

func (j *Job) create(ctx context.Context, kind string, obj client.Object) error {
	if err := j.subject.On.Create(ctx, obj, cli.FieldOwner); err != nil {
		return fmt.Errorf("create %s %s on %s: %w", kind, client.ObjectKeyFromObject(obj), j.subject.On, err)
	}
	return nil
}

// Started reports whether a container runs or has run.
func Started(c corev1.ContainerStatus) bool { return c.State.Running != nil || Ended(c) }

// Ended reports whether a container has ended.
func Ended(c corev1.ContainerStatus) bool { return c.State.Terminated != nil }

// Until returns a question for Progress.Wait. It asks for the state of the container, because the
// proxy of a service mesh can keep the Job from ending. A failed read is repeated.
func (j *Job) Until(missing string, reached func(corev1.ContainerStatus) bool) func(context.Context) (string, error) {
	return func(ctx context.Context) (string, error) {
		// The Job is read first, so that the pods are not older than its conditions.
		on, job, pods := j.subject.On, &batchv1.Job{}, &corev1.PodList{}
		err := on.Get(ctx, client.ObjectKeyFromObject(j.Job), job)
		if apierrors.IsNotFound(err) {
			return "", fmt.Errorf("Job %s was deleted before its end", j.Name)
		}
		if err == nil {
			err = on.List(ctx, pods, client.InNamespace(job.Namespace), client.MatchingLabels{batchv1.ControllerUidLabel: string(j.UID)})
		}
		if err != nil {
			return inspect.Short(err), nil // the wait goes on, and reports the error at its end
		}
		if j.Pods = pods.Items; j.Is(reached) {
			return "", nil
		}
		if failure := jobstatus.Failure(job); failure != nil {
			return "", fmt.Errorf("Job %s has failed: %s", job.Name, failure.Message)
		}
		return missing, nil
	}
}

// Is reports whether the container of the Job was in a state at the last successful read.
func (j *Job) Is(state func(corev1.ContainerStatus) bool) bool {
	for i := range j.Pods {
		for _, c := range j.Pods[i].Status.ContainerStatuses {
			if c.Name == workload.ContainerJob && state(c) {
				return true
			}
		}
	}
	return false
}

// Explain adds the cause to the error of a Job without a result, if the cluster has one.
func (j *Job) Explain(ctx context.Context, env *cli.Env, hub *cli.Cluster, err error) error {
	// A new Subject has the events of the pod, and the credentials that its messages may quote.
	s, readErr := j.subject.ReadAgain(ctx, env, hub)
	if readErr != nil || s.On == nil {
		return err
	}
	if pods := s.TroubledBy(j.Spec.Selector); len(pods) > 0 {
		return fmt.Errorf("%w; pod %s is %s", err, pods[0].Name, s.PodTrouble(&pods[0]))
	}
	events := &corev1.EventList{}
	if s.On.List(ctx, events, client.InNamespace(j.Namespace), client.MatchingFields{"involvedObject.uid": string(j.UID)}) == nil {
		if cause := podstatus.Refusal(j.Name, events.Items); cause.Message != "" {
			return fmt.Errorf("%w; %s", err, cause.Message)
		}
	}
	return err
}

// LogsCommand returns the command that shows the log of the Job.
func (j *Job) LogsCommand(env *cli.Env) string {
	return env.Command(fmt.Sprintf("kubectl logs -n %s job/%s", j.Namespace, j.Name), j.subject.ClusterName())
}

// Remove deletes the Job, and with it the pod and the added objects. It reports a failure to warn.
func (j *Job) Remove(ctx context.Context, warn func(format string, args ...any)) {
	err := j.subject.On.Delete(ctx, j.Job, client.PropagationPolicy(metav1.DeletePropagationBackground), client.Preconditions{UID: &j.UID})
	if client.IgnoreNotFound(err) != nil {
		warn("Job %s stays until Kubernetes removes it: %s", j.Name, inspect.Short(err))
	}
}

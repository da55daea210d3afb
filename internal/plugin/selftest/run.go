// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package selftest

import (
	"context"
	"fmt"
	"slices"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/rand"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/jobstatus"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/plugin/inspect"
	"c5c3.io/cinder-operator/internal/plugin/output"
	"c5c3.io/cinder-operator/internal/podstatus"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// run is one test of a Cinder.
type run struct {
	env      *cli.Env
	progress *output.Progress
	hub      *cli.Cluster
	s        *inspect.Subject
	purge    *batchv1.CronJob
	backends []*v1alpha1.CinderBackend
	// types are tested instead of the backends, if there are any.
	types []volumeType
	step  time.Duration

	job *batchv1.Job
	// pods are the pods of the Job at the last successful read.
	pods []corev1.Pod
}

func (r *run) test(ctx context.Context) error {
	if err := r.start(ctx); err != nil {
		return err
	}
	err := r.progress.Wait(ctx, r.step, "the pod of Job "+r.job.Name+" on "+r.s.On.String(), r.until("it has not started",
		func(c corev1.ContainerState) bool { return c.Running != nil || c.Terminated != nil }))
	if err != nil && ctx.Err() == nil {
		err = r.explain(ctx, err)
		r.remove(ctx)
		return err
	}
	if err == nil {
		err = r.progress.Wait(ctx, runTime(r.step, r.volumes()), "the test", r.until("it still runs",
			func(c corev1.ContainerState) bool { return c.Terminated != nil }))
	}
	if ctx.Err() != nil {
		return fmt.Errorf("interrupted; Job %s finishes the test and deletes its volumes, and is then removed", r.job.Name)
	}
	if err == nil {
		if result, ok := parse(podstatus.TerminationMessage(r.pods), r.volumes()); ok {
			r.remove(ctx)
			return r.print(result)
		}
		err = fmt.Errorf("Job %s has ended without a result", r.job.Name)
	}
	// The Job stays, because only its log can say more.
	logs := r.env.Command(fmt.Sprintf("kubectl logs -n %s job/%s", r.job.Namespace, r.job.Name), r.s.ClusterName())
	return fmt.Errorf("%w\nNext: %s", r.explain(ctx, err), logs)
}

// start creates the Job, and opens the API for it if the Cinder has a NetworkPolicy.
func (r *run) start(ctx context.Context) error {
	cinder, on := r.s.Cinder, r.s.On
	const random = 5
	name := render.FitName(render.MaxName-1-random, cinder.Name, "test") + "-" + rand.String(random)
	r.job = r.newJob(name)

	policies := &networkingv1.NetworkPolicyList{}
	if err := on.List(ctx, policies, client.InNamespace(cinder.Namespace), r.s.Owned()); err != nil {
		return fmt.Errorf("list NetworkPolicies on %s: %w", on, err)
	}
	own := slices.IndexFunc(policies.Items, func(p networkingv1.NetworkPolicy) bool { return p.Name == cinder.Name })
	if own >= 0 {
		// The policies of the Job must not outlive that of the Cinder; see newPolicies.
		r.job.OwnerReferences = ownedBy("networking.k8s.io/v1", "NetworkPolicy", &policies.Items[own])
	}
	if err := on.Create(ctx, r.job, cli.FieldOwner); err != nil {
		return fmt.Errorf("create Job %s/%s on %s: %w", cinder.Namespace, name, on, err)
	}
	if own < 0 {
		return nil
	}
	for _, policy := range newPolicies(cinder, r.job) {
		if err := on.Create(ctx, policy, cli.FieldOwner); err != nil {
			r.remove(ctx)
			return fmt.Errorf("create NetworkPolicy %s/%s on %s: %w", policy.Namespace, policy.Name, on, err)
		}
	}
	return nil
}

// until returns a question for Progress.Wait. It asks for the state of the container, because the
// proxy of a service mesh can keep the Job from ending. A failed read is repeated.
func (r *run) until(missing string, reached func(corev1.ContainerState) bool) func(context.Context) (string, error) {
	return func(ctx context.Context) (string, error) {
		// The Job is read first, so that the pods are not older than its conditions.
		job, pods := &batchv1.Job{}, &corev1.PodList{}
		err := r.s.On.Get(ctx, client.ObjectKeyFromObject(r.job), job)
		if apierrors.IsNotFound(err) {
			return "", fmt.Errorf("Job %s was deleted before the end of the test", r.job.Name)
		}
		if err == nil {
			err = r.s.On.List(ctx, pods, client.InNamespace(job.Namespace), client.MatchingLabels{batchv1.ControllerUidLabel: string(r.job.UID)})
		}
		if err != nil {
			return inspect.Short(err), nil // the wait goes on, and reports the error at its end
		}
		r.pods = pods.Items
		for i := range r.pods {
			for _, c := range r.pods[i].Status.ContainerStatuses {
				if c.Name == workload.ContainerJob && reached(c.State) {
					return "", nil
				}
			}
		}
		if failure := jobstatus.Failure(job); failure != nil {
			return "", fmt.Errorf("Job %s has failed: %s", job.Name, failure.Message)
		}
		return missing, nil
	}
}

// explain adds the cause to the error of a Job without a result, if the cluster has one.
func (r *run) explain(ctx context.Context, err error) error {
	// A new Subject has the events of the pod, and the credentials that its messages may quote.
	s, readErr := inspect.Read(ctx, r.env, r.hub, client.ObjectKeyFromObject(r.s.Cinder))
	if readErr != nil || s.On == nil {
		return err
	}
	if pods := s.TroubledBy(r.job.Spec.Selector); len(pods) > 0 {
		return fmt.Errorf("%w; pod %s is %s", err, pods[0].Name, s.PodTrouble(&pods[0]))
	}
	events := &corev1.EventList{}
	if s.On.List(ctx, events, client.InNamespace(r.job.Namespace), client.MatchingFields{"involvedObject.uid": string(r.job.UID)}) == nil {
		if cause := podstatus.Refusal(r.job.Name, events.Items); cause.Message != "" {
			return fmt.Errorf("%w; %s", err, cause.Message)
		}
	}
	return err
}

// remove deletes the Job, and with it the pod and the policies.
func (r *run) remove(ctx context.Context) {
	err := r.s.On.Delete(ctx, r.job, client.PropagationPolicy(metav1.DeletePropagationBackground), client.Preconditions{UID: &r.job.UID})
	if client.IgnoreNotFound(err) != nil {
		r.progress.Warn("Job %s stays until Kubernetes removes it: %s", r.job.Name, inspect.Short(err))
	}
}

func (r *run) statusCommand() string {
	return r.env.Command(fmt.Sprintf("kubectl cinder status %s -n %s", r.s.Cinder.Name, r.s.Cinder.Namespace), "")
}

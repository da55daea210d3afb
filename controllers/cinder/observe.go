// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/backends"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/projection"
)

// An observer updates a condition from the state of the children when the step of the condition
// does not run: the Cinder is paused or being deleted, or the pass ended at an earlier step. It
// applies nothing to the cluster of the children.
type observer struct {
	condition string
	// reasons limit the observer to a condition with one of them; nil allows all. A condition with
	// another reason says something that only its step can find out, or was never reconciled.
	reasons []string
	observe func(context.Context, *pass.Pass) error
}

func (r *Reconciler) observers(cr *v1alpha1.Cinder) []observer {
	named := func(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Name: name} }
	service := func(s pass.Service, children ...client.Object) observer {
		return observerOf(s, func(ctx context.Context, p *pass.Pass) (string, error) { return missingChildren(ctx, p, children...) })
	}
	inPlace := func(typ, ready, message string, child client.Object) observer {
		return observer{typ, []string{ready, v1alpha1.ReasonPaused}, func(ctx context.Context, p *pass.Pass) error {
			missing, err := getChild(ctx, p, child)
			switch {
			case err != nil:
			case missing != "":
				setMissing(p, typ, missing)
			case !meta.IsStatusConditionTrue(*p.Conditions(), typ):
				p.SetTrue(typ, ready, message)
			}
			return err
		}}
	}
	return []observer{
		service(schedulerService, &appsv1.Deployment{ObjectMeta: named(render.SchedulerName(cr.Name))}),
		observerOf(backends.VolumeServices, missingVolumeServices),
		service(backends.BackupService, replicaDeployments(cr, "", cr.Spec.BackupReplicas())...),
		service(apiService,
			&appsv1.Deployment{ObjectMeta: named(cr.Name)}, &corev1.Service{ObjectMeta: named(cr.Name)}, &policyv1.PodDisruptionBudget{ObjectMeta: named(cr.Name)}),
		{v1alpha1.ConditionCinderAPIReady, nil, r.observeHealth},
		{v1alpha1.ConditionDBPurgeReady, []string{
			v1alpha1.ReasonDBPurgeScheduled, v1alpha1.ReasonDBPurgeSuspended, v1alpha1.ReasonDBPurgeJobFailed, v1alpha1.ReasonPaused,
		}, r.observeDBPurge},
		observerOf(routeService, routeProblem),
		inPlace(v1alpha1.ConditionHPAReady, v1alpha1.ReasonHPAReady, hpaInPlace,
			&autoscalingv2.HorizontalPodAutoscaler{ObjectMeta: named(cr.Name)}),
		{v1alpha1.ConditionVPAReady, []string{v1alpha1.ReasonVPAReady}, observeVPAs},
		inPlace(v1alpha1.ConditionNetworkPolicyReady, v1alpha1.ReasonNetworkPolicyReady, networkPolicyInPlace,
			&networkingv1.NetworkPolicy{ObjectMeta: named(cr.Name)}),
	}
}

// observerOf returns the observer of a service. A condition that stays True keeps the message of its
// step, which may have notes.
func observerOf(s pass.Service, problem func(context.Context, *pass.Pass) (string, error)) observer {
	return observer{s.Condition, []string{s.Ready, s.Waiting}, func(ctx context.Context, p *pass.Pass) error {
		switch missing, err := problem(ctx, p); {
		case err != nil:
			return err
		case missing != "":
			p.SetFalse(s.Condition, s.Waiting, "%s", missing)
		case !meta.IsStatusConditionTrue(*p.Conditions(), s.Condition):
			p.SetTrue(s.Condition, s.Ready, s.Message)
		}
		return nil
	}}
}

// observeChildren runs the observers of the conditions that this pass has not set. If a read fails,
// the condition keeps its status and the error is returned.
func (r *Reconciler) observeChildren(ctx context.Context, p *pass.Pass) error {
	var errs []error
	for _, o := range r.observers(p.Cinder) {
		c := meta.FindStatusCondition(*p.Conditions(), o.condition)
		if c == nil || p.Reported(o.condition) || o.reasons != nil && !slices.Contains(o.reasons, c.Reason) {
			continue
		}
		// The children still match the spec for which the step ran last.
		generation, missing := c.ObservedGeneration, p.Facts.MissingChildren
		err := o.observe(ctx, p)
		if err == nil && p.Facts.MissingChildren > missing {
			p.SetCause(o.condition, v1alpha1.CauseChildMissing)
		}
		meta.FindStatusCondition(*p.Conditions(), o.condition).ObservedGeneration = generation
		if pass.EndsPass(err) {
			return err
		}
		errs = append(errs, err)
	}
	return errors.Join(errs...)
}

// observeAfter ends a pass with observeChildren. res and err are the outcome of the pass so far.
func (r *Reconciler) observeAfter(ctx context.Context, p *pass.Pass, res ctrl.Result, err error) (ctrl.Result, error) {
	if p.Scope == nil {
		// The cluster is unavailable, so the state of the children is unknown.
		return res, err
	}
	observeErr := r.observeChildren(ctx, p)
	if observeErr == nil {
		return res, err
	}
	if pass.EndsPass(observeErr) && (err != nil || !res.IsZero()) {
		// Another pass follows, and reports the cluster if it is still unavailable.
		return res, err
	}
	if retry, handled := r.handleStepError(p, "", observeErr); handled {
		return retry, nil
	}
	return ctrl.Result{}, errors.Join(err, observeErr)
}

// setMissing reports a missing child in a condition that has no reason for a wait.
func setMissing(p *pass.Pass, typ, message string) {
	if p.Cinder.Paused() {
		p.SetFalse(typ, v1alpha1.ReasonPaused, "%s", message)
		return
	}
	p.SetUnknown(typ, v1alpha1.ReasonPending, message)
}

// missingChildren returns a message about children that do not exist and Deployments that are not
// available; empty if all are fine. The release of the pods does not matter: during an upgrade, a
// service is available while it waits for its turn.
func missingChildren(ctx context.Context, p *pass.Pass, children ...client.Object) (string, error) {
	var missing []string
	for _, child := range children {
		text, err := getChild(ctx, p, child)
		if err != nil {
			return "", err
		}
		if d, ok := child.(*appsv1.Deployment); ok && text == "" {
			text = p.Availability(ctx, d).Message
		}
		if text != "" {
			missing = append(missing, text)
		}
	}
	return strings.Join(missing, "; "), nil
}

// getChild reads a child. If it does not exist, the function returns a message.
func getChild(ctx context.Context, p *pass.Pass, child client.Object) (string, error) {
	name, kind := child.GetName(), pass.KindOf(child)
	err := p.Scope.Get(ctx, name, child)
	if !apierrors.IsNotFound(err) && !meta.IsNoMatchError(err) {
		return "", err
	}
	p.Facts.MissingChildren++
	next := "the operator creates it when the problem in the other conditions is solved"
	switch {
	case !p.Cinder.DeletionTimestamp.IsZero():
		next = "the Cinder is being deleted"
	case p.Cinder.Paused():
		next = "the operator creates it when the Cinder is resumed"
	}
	return fmt.Sprintf("%s %s/%s does not exist on %s; %s", kind, p.Cinder.Namespace, name, p.Target, next), nil
}

// replicaDeployments returns the Deployments of a service, as objects that have only a name.
func replicaDeployments(cr *v1alpha1.Cinder, backend string, count int) (all []client.Object) {
	for _, replica := range render.Replicas(cr.Name, backend, count) {
		all = append(all, &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Name: replica.Name()}})
	}
	return all
}

// missingVolumeServices checks the volume services in the status.
func missingVolumeServices(ctx context.Context, p *pass.Pass) (string, error) {
	if c := meta.FindStatusCondition(*p.Conditions(), v1alpha1.ConditionVolumeServicesReady); len(p.Cinder.Status.VolumeServices) == 0 && c.Status != metav1.ConditionTrue {
		return c.Message, nil // nothing shows that the wait has ended
	}
	var missing []string
	for _, v := range p.Cinder.Status.VolumeServices {
		replicas := replicaDeployments(p.Cinder, v.Backend, int(v.Replicas))
		text, err := missingChildren(ctx, p, replicas...)
		switch {
		case err != nil:
			return "", err
		case text != "" && v.Detaching != "":
			// The detach may have stopped the service on purpose.
			missing = append(missing, fmt.Sprintf("Deployment %s is not available, and CinderBackend %s is being deleted: %s", replicas[0].GetName(), v.Backend, v.Detaching))
		case text != "":
			missing = append(missing, text)
		}
	}
	return strings.Join(missing, "; "), nil
}

// observeHealth reports the last health probe. A good result does not count if the API has lost its
// Service or its last pod since.
func (r *Reconciler) observeHealth(ctx context.Context, p *pass.Pass) error {
	if p.Cinder.Status.Endpoint == "" {
		return nil // there is no API yet
	}
	name := metav1.ObjectMeta{Name: p.Cinder.Name}
	d := &appsv1.Deployment{ObjectMeta: name}
	missing, err := getChild(ctx, p, d)
	if err == nil && missing == "" {
		missing, err = getChild(ctx, p, &corev1.Service{ObjectMeta: name})
	}
	if err != nil {
		return err
	}
	if missing == "" && d.Status.AvailableReplicas == 0 {
		missing = fmt.Sprintf("Deployment %s/%s on %s has no available pod; DeploymentReady says why", d.Namespace, d.Name, p.Target)
	}
	if p.Cinder.DeletionTimestamp.IsZero() {
		// The API of a deleted Cinder is not probed.
		_, err = r.probes.Report(ctx, p)
	}
	if typ := v1alpha1.ConditionCinderAPIReady; missing != "" && meta.IsStatusConditionTrue(*p.Conditions(), typ) {
		p.SetFalse(typ, v1alpha1.ReasonEndpointNotReady, "%s", missing)
	}
	return err
}

// observeDBPurge checks the CronJob and its runs, which continue without the operator.
func (r *Reconciler) observeDBPurge(ctx context.Context, p *pass.Pass) error {
	typ, cron := v1alpha1.ConditionDBPurgeReady, &batchv1.CronJob{ObjectMeta: metav1.ObjectMeta{Name: render.DBPurgeName(p.Cinder.Name)}}
	missing, err := getChild(ctx, p, cron)
	switch {
	case err != nil:
		return err
	case missing != "":
		setMissing(p, typ, missing)
	case p.SpecApplied(typ):
		// The message quotes the schedule of the spec.
		return r.database.ReportPurgeRuns(ctx, p, cron)
	}
	return nil
}

// observeVPAs checks that the VerticalPodAutoscalers exist. Only the spec says which ones.
func observeVPAs(ctx context.Context, p *pass.Pass) error {
	typ := v1alpha1.ConditionVPAReady
	if !p.SpecApplied(typ) {
		return nil
	}
	var facts render.Facts
	for _, v := range p.Cinder.Status.VolumeServices {
		if v.Detaching == "" {
			facts.Backends = append(facts.Backends, render.Backend{Name: v.Backend})
		}
	}
	if c := meta.FindStatusCondition(*p.Conditions(), v1alpha1.ConditionBackupServiceReady); c != nil && c.Reason == v1alpha1.ReasonBackupServiceReady {
		facts.Backup = &render.Backend{}
	}
	for _, intent := range workload.VPAs(p.Cinder, facts) {
		vpa := &unstructured.Unstructured{}
		vpa.SetGroupVersionKind(projection.VerticalPodAutoscaler)
		vpa.SetName(intent.GetName())
		missing, err := getChild(ctx, p, vpa)
		if err != nil {
			return err
		}
		if missing != "" {
			p.SetUnknown(typ, v1alpha1.ReasonPending, missing)
			break
		}
	}
	return nil
}

// routeProblem checks the status of the existing HTTPRoute.
func routeProblem(ctx context.Context, p *pass.Pass) (string, error) {
	route := &gatewayv1.HTTPRoute{ObjectMeta: metav1.ObjectMeta{Name: p.Cinder.Name}}
	message, err := getChild(ctx, p, route)
	if err == nil && message == "" && len(route.Spec.ParentRefs) > 0 {
		// The spec may name another Gateway by now.
		parent := route.Spec.ParentRefs[0]
		_, message = routeAccepted(route, v1alpha1.GatewayParentRefSpec{
			Name: string(parent.Name), Namespace: string(ptr.Deref(parent.Namespace, "")), SectionName: string(ptr.Deref(parent.SectionName, "")),
		})
	}
	return message, err
}

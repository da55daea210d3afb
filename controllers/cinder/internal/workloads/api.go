// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workloads

import (
	"context"
	"errors"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	ctrl "sigs.k8s.io/controller-runtime"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/database"
	"c5c3.io/cinder-operator/controllers/cinder/internal/deployments"
	"c5c3.io/cinder-operator/controllers/cinder/internal/exposure"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/controllers/cinder/internal/probes"
	"c5c3.io/cinder-operator/controllers/cinder/internal/readiness"
	"c5c3.io/cinder-operator/internal/render/assembly"
	"c5c3.io/cinder-operator/internal/render/network"
	"c5c3.io/cinder-operator/internal/render/workload"
)

var apiReady = readiness.Condition{
	Type: v1alpha1.ConditionDeploymentReady, Ready: v1alpha1.ReasonDeploymentReady,
	Waiting: v1alpha1.ReasonWaitingForDeployment, Message: "the API is available",
}

// APIObserver checks the Deployment, the Service and the PodDisruptionBudget of the API.
var APIObserver = apiReady.Observer(func(ctx context.Context, children *readiness.Children) (string, error) {
	return children.Missing(ctx, children.Cinder.Name, &appsv1.Deployment{}, &corev1.Service{}, &policyv1.PodDisruptionBudget{})
})

// API applies the API Deployment, its Service and all PodDisruptionBudgets. During
// an upgrade the API rolls out last. So when it is ready, this step checks all Deployments and ends
// the phase RollingUpdate. While the API waits for a change, the pass ends here: what the later steps apply must fit its pods.
func API(ctx context.Context, p *pass.Pass, exposed *exposure.Steps) (ctrl.Result, error) {
	wait := ctrl.Result{RequeueAfter: p.Intervals.DeploymentPolling}
	if p.Cinder.Spec.APITLS() != nil && p.Facts.APICertificateName == "" {
		return wait, nil // no pod can be rendered; SecretsReady says why
	}
	if err := exposure.UnpublishBeforeAuthIsOff(ctx, p); err != nil {
		return ctrl.Result{}, err
	}
	// A refused Deployment does not keep the Service and the budgets from being applied.
	missing, err := runAPIDeployment(ctx, p)
	if p.Facts.Waits {
		apiReady.Report(p, missing, "")
		return wait, errors.Join(err, repairService(ctx, p), applyBudgets(ctx, p))
	}
	note, serviceErr := exposure.ApplyService(ctx, p)
	if err := errors.Join(err, serviceErr, applyBudgets(ctx, p)); err != nil {
		return ctrl.Result{}, err
	}
	if err := exposed.RouteTLS(ctx, p); err != nil {
		return ctrl.Result{}, err
	}
	if endpoint := network.Endpoint(p.Cinder); endpoint != p.Cinder.Status.Endpoint {
		p.Cinder.Status.Endpoint = endpoint
		probes.Reset(p)
	}
	if missing == "" && p.InRollingUpdate() {
		if missing, err = oldPods(ctx, p); err != nil {
			return ctrl.Result{}, err
		}
	}
	if _, unused := p.Cinder.Spec.EffectivePodDisruptionBudget(); unused != "" && missing == "" {
		note = pass.WithNote("spec.podDisruptionBudget is not used: "+unused, note)
	}
	apiReady.Report(p, missing, note)
	switch {
	case !p.InRollingUpdate():
		return ctrl.Result{}, nil
	case missing != "":
		return wait, nil
	}
	return database.FinishRollingUpdate(p), nil
}

// repairService creates a missing Service.
func repairService(ctx context.Context, p *pass.Pass) error {
	err := p.Scope.GetShared(ctx, p.Cinder.Name, &corev1.Service{})
	if apierrors.IsNotFound(err) {
		_, err = exposure.ApplyService(ctx, p)
	}
	return err
}

// applyBudgets applies the PodDisruptionBudgets, and deletes those of services that have only one pod.
func applyBudgets(ctx context.Context, p *pass.Pass) error {
	var live policyv1.PodDisruptionBudgetList
	errs := []error{p.Scope.ListShared(ctx, &live, nil)}
	needed := map[string]bool{}
	for _, budget := range append(workload.ReplicaBudgets(p.Cinder, p.Facts.Facts), workload.PDB(p.Cinder)) {
		needed[budget.Name] = true
		_, err := pass.Apply(ctx, p, budget)
		errs = append(errs, err)
	}
	for _, budget := range live.Items {
		if !needed[budget.Name] {
			errs = append(errs, p.DeleteChild(ctx, budget.DeepCopy()))
		}
	}
	return errors.Join(errs...)
}

// runAPIDeployment applies the API Deployment, and says what it waits for.
func runAPIDeployment(ctx context.Context, p *pass.Pass) (missing string, _ error) {
	live, err := applyAPIDeployment(ctx, p)
	if cause, terminating := deployments.AsTerminating(err); terminating {
		return cause.Message, nil
	}
	if err != nil {
		return "", err
	}
	missing = deployments.Track(ctx, p, live).Message
	noteAPIImage(ctx, p, live)
	return missing, nil
}

// applyAPIDeployment applies the API Deployment. With autoscaling, it keeps the number of replicas
// that the HorizontalPodAutoscaler set, within the bounds of the spec.
//
// It updates the HorizontalPodAutoscaler first. With the old bounds, the autoscaler would revert
// the number of replicas, and the rollout would never end.
func applyAPIDeployment(ctx context.Context, p *pass.Pass) (*appsv1.Deployment, error) {
	boundsErr := applyHPA(ctx, p)
	if pass.EndsPass(boundsErr) {
		return nil, boundsErr
	}
	api, err := deployments.Assemble(ctx, p, assembly.API(p.Cinder, p.Facts.Facts))
	if err != nil {
		return nil, err
	}
	if p.Cinder.Spec.Autoscaling == nil && boundsErr == nil {
		return deployments.Apply(ctx, p, api.Render())
	}
	switch kept, err := p.Keep(ctx, api.Render()); {
	case err != nil:
		return nil, err
	case kept != nil:
		api.Facts.LiveReplicas = kept.Spec.Replicas
		return deployments.ApplyKept(ctx, p, api.Render(), kept)
	}
	return pass.ApplyFrom(ctx, p, func(live *appsv1.Deployment) *appsv1.Deployment {
		api := api
		if live != nil {
			api.Facts.LiveReplicas = live.Spec.Replicas
		}
		intent := api.Render()
		workload.RecordImage(intent, live)
		if boundsErr != nil && live != nil {
			// The HPA step reports the error. Until it is solved, keep the number of pods and
			// update everything else.
			intent.Spec.Replicas = live.Spec.Replicas
		}
		return intent
	})
}

// oldPods returns a message about the first Deployment that still has pods of the old
// release; empty if there is none. A Deployment that is being deleted counts: the contract Job must
// not run beside a process of the old release.
func oldPods(ctx context.Context, p *pass.Pass) (string, error) {
	all, err := deployments.ListServices(ctx, p)
	for _, d := range all {
		if !d.DeletionTimestamp.IsZero() {
			return fmt.Sprintf("Deployment %s is still being deleted", d.Name), nil
		}
		if missing := deployments.WaitsFor(ctx, p, &d).Message; missing != "" {
			return missing, nil
		}
	}
	return "", err
}

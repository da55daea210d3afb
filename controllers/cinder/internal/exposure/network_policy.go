// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package exposure

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/deployments"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/controllers/cinder/internal/readiness"
	"c5c3.io/cinder-operator/internal/jobstatus"
	"c5c3.io/cinder-operator/internal/render/network"
	"c5c3.io/cinder-operator/internal/render/workload"
)

var policyReady = readiness.Condition{Type: v1alpha1.ConditionNetworkPolicyReady, Ready: v1alpha1.ReasonNetworkPolicyReady, Message: "the NetworkPolicy is in place"}

// NetworkPolicyObserver checks that the NetworkPolicy exists.
var NetworkPolicyObserver = policyReady.InPlace(&networkingv1.NetworkPolicy{})

// NetworkPolicy applies or deletes the NetworkPolicy. An egress rule that the spec no
// longer needs stays until the last pod that may use it is gone.
func (s *Steps) NetworkPolicy(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	older, err := mayHaveOldPods(ctx, p)
	if err != nil {
		return ctrl.Result{}, err
	}
	kept, err := s.applyNetworkPolicy(ctx, p, older)
	if kept {
		p.PollAfter(p.Intervals.DeploymentPolling)
	}
	// No watch reports a changed address of an API server.
	p.PollAfter(p.Intervals.Resync)
	return ctrl.Result{}, err
}

// AllowNewConnections adds the rules that the spec needs, and removes no egress rule. It runs
// before the first Job or pod that needs them. An error of the policy is reported in its condition.
// The pass then goes on if the former policy exists. Otherwise it ends, because nothing would limit
// a new pod. Pods that already run are left alone.
func (s *Steps) AllowNewConnections(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	_, err := s.applyNetworkPolicy(ctx, p, true)
	if err == nil || pass.EndsPass(err) {
		return ctrl.Result{}, err
	}
	var res ctrl.Result
	var readErr error
	message := err.Error()
	if p.Cinder.Spec.NetworkPolicy != nil {
		readErr = p.Scope.Get(ctx, p.Cinder.Name, &networkingv1.NetworkPolicy{})
	}
	if apierrors.IsNotFound(readErr) {
		message += "; the operator starts and changes no workload until the NetworkPolicy exists"
		// No watch reports the end of a name conflict, or of a refusal by an admission policy.
		res.RequeueAfter = p.Intervals.SecretPolling
	}
	p.SetUnknown(v1alpha1.ConditionNetworkPolicyReady, v1alpha1.ReasonReconcileError, message)
	return res, client.IgnoreNotFound(readErr)
}

// applyNetworkPolicy applies the policy. With keep, the egress rules of the live policy stay beside
// the new ones; kept reports whether there were any. Ingress rules that the spec no longer has are
// removed at once.
func (s *Steps) applyNetworkPolicy(ctx context.Context, p *pass.Pass, keep bool) (kept bool, err error) {
	typ := v1alpha1.ConditionNetworkPolicyReady
	if p.Cinder.Spec.NetworkPolicy == nil {
		// These go first, because without the policy of all pods they would cut their pods off.
		if _, err := applyServicePolicies(ctx, p, false); err != nil {
			return false, err
		}
		gone := &networkingv1.NetworkPolicy{Name: p.Cinder.Name, Namespace: p.Cinder.TargetNamespace()}
		if err := p.DeleteChild(ctx, gone); err != nil {
			return false, err
		}
		p.SetTrue(typ, v1alpha1.ReasonNetworkPolicyNotRequired, "spec.networkPolicy is not set")
		return false, nil
	}
	if len(p.Cinder.Spec.NetworkPolicy.Ingress) == 0 {
		// In a NetworkPolicy, an empty list of sources allows all of them.
		return false, network.ErrNoIngress
	}
	peers, err := s.networkPeers(ctx, p)
	if err != nil {
		return false, err
	}
	policy, err := network.Policy(p.Cinder, p.Facts.Facts, peers)
	if err != nil {
		return false, err
	}
	if kept, err = applyPolicy(ctx, p, policy, keep); err != nil {
		return false, withSpecFields(err, p.Cinder, policy)
	}
	// The last configuration of a backend may name another address than its spec.
	keptOwn, err := applyServicePolicies(ctx, p, keep || p.Facts.AnyStorage(pass.KeepConfig))
	if err != nil {
		return false, err
	}
	message := policyReady.Message
	if kept = kept || keptOwn; kept {
		message += "; its former egress rules stay until the old pods have ended"
	}
	p.SetTrue(typ, policyReady.Ready, pass.WithNote(message, network.OpenToAllPods(policy, p.Facts.Facts)))
	return kept, nil
}

func applyPolicy(ctx context.Context, p *pass.Pass, policy *networkingv1.NetworkPolicy, keep bool) (kept bool, err error) {
	_, err = pass.ApplyFrom(ctx, p, func(live *networkingv1.NetworkPolicy) *networkingv1.NetworkPolicy {
		if !keep || live == nil {
			return policy
		}
		both := network.KeepEgress(policy, live)
		kept = len(both.Spec.Egress) > len(policy.Spec.Egress)
		return both
	})
	return kept, err
}

// applyServicePolicies applies the policies of single services. Unless keep is set, it deletes those
// that no service needs.
func applyServicePolicies(ctx context.Context, p *pass.Pass, keep bool) (kept bool, err error) {
	needed := map[string]bool{p.Cinder.Name: true}
	for _, policy := range network.ServicePolicies(p.Cinder, p.Facts.Facts) {
		needed[policy.Name] = true
		keptRules, err := applyPolicy(ctx, p, policy, keep)
		if err != nil {
			return false, err
		}
		kept = kept || keptRules
	}
	var live networkingv1.NetworkPolicyList
	if err := p.Scope.List(ctx, &live, nil); err != nil {
		return false, err
	}
	for i := range live.Items {
		switch policy := &live.Items[i]; {
		case needed[policy.Name], policy.Labels[network.LabelStaged] != "":
		case keep:
			kept = true
		default:
			if err := p.DeleteChild(ctx, policy); err != nil {
				return false, err
			}
		}
	}
	return kept, nil
}

// withSpecFields adds the fields of the Cinder to an error in which the API server names invalid
// fields of the policy.
func withSpecFields(err error, cr *v1alpha1.Cinder, policy *networkingv1.NetworkPolicy) error {
	var status apierrors.APIStatus
	if !errors.As(err, &status) || status.Status().Details == nil {
		return err
	}
	var fields []string
	for _, cause := range status.Status().Details.Causes {
		if field := network.SpecField(cr, policy, cause.Field); field != "" && !slices.Contains(fields, field) {
			fields = append(fields, field)
		}
	}
	if len(fields) == 0 {
		return err
	}
	return fmt.Errorf("correct %s: %w", strings.Join(fields, " and "), err)
}

// mayHaveOldPods reports whether a pod may still need other connections than this pass rendered: a
// pod of a Deployment that has not rolled out, was not rendered or is being deleted, or of a
// running Job.
func mayHaveOldPods(ctx context.Context, p *pass.Pass) (bool, error) {
	keepsOldStorage := p.Facts.AnyStorage(pass.Freeze, pass.Wait) || len(p.Facts.Held) > 0
	if keepsOldStorage || p.Facts.KeepsOldConfig {
		return true, nil
	}
	existing, err := deployments.ListServices(ctx, p)
	if err != nil {
		return false, err
	}
	var jobList batchv1.JobList
	if err := p.Scope.ListShared(ctx, &jobList, nil); err != nil {
		return false, err
	}
	return slices.ContainsFunc(existing, func(d appsv1.Deployment) bool { return !p.Facts.Updated[d.Name] }) ||
		slices.ContainsFunc(jobList.Items, func(j batchv1.Job) bool { return !jobstatus.Ended(&j) && j.Labels[workload.LabelImageCheck] == "" }), nil
}

// networkPeers returns the load balancer, and where the health probes come from: the operator if it
// connects directly, else the API servers of the cluster.
func (s *Steps) networkPeers(ctx context.Context, p *pass.Pass) (network.Peers, error) {
	service := &corev1.Service{}
	if err := p.Scope.GetShared(ctx, p.Cinder.Name, service); client.IgnoreNotFound(err) != nil {
		return network.Peers{}, err
	}
	// The Service gets this type only when all pods ask for a login.
	peers := network.Peers{LoadBalancer: p.Cinder.Spec.HasLoadBalancer() && service.Spec.Type == corev1.ServiceTypeLoadBalancer}
	if p.Target.IsHub() {
		peers.OperatorNamespace = s.OperatorNamespace
	}
	if s.ProbesDirectly(p.Target) {
		return peers, nil
	}
	var err error
	peers.APIServerCIDRs, err = p.Target.APIServerCIDRs(ctx)
	return peers, err
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package network

import (
	"fmt"
	"slices"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
)

// ServicePolicies renders a NetworkPolicy for each service that needs connections which the other pods
// do not get. Each is named after its Deployment or Job. They add to Policy, and would cut their pods off
// without it. So there are none without spec.networkPolicy.
func ServicePolicies(c *v1alpha1.Cinder, f render.Facts) (policies []*networkingv1.NetworkPolicy) {
	add := func(r render.Replica, connections []v1alpha1.DriverEgress, rules ...networkingv1.NetworkPolicyEgressRule) {
		if len(connections)+len(rules) == 0 || c.Spec.NetworkPolicy == nil {
			return
		}
		policy := &networkingv1.NetworkPolicy{
			APIVersion: "networking.k8s.io/v1", Kind: "NetworkPolicy",
			Name: r.Name(), Namespace: c.TargetNamespace(), Labels: render.Labels(c.Name, r.Component()),
			Spec: networkingv1.NetworkPolicySpec{
				PodSelector: metav1.LabelSelector{MatchLabels: render.SelectorLabels(c.Name, r.Component())},
				PolicyTypes: []networkingv1.PolicyType{networkingv1.PolicyTypeEgress},
				Egress:      rules,
			},
		}
		for _, to := range connections {
			rule := networkingv1.NetworkPolicyEgressRule{
				To:    []networkingv1.NetworkPolicyPeer{{IPBlock: &networkingv1.IPBlock{CIDR: string(to.CIDR)}}},
				Ports: tcp(to.Ports...),
			}
			if len(to.Ports) == 0 {
				rule.Ports = []networkingv1.NetworkPolicyPort{{Protocol: new(corev1.ProtocolTCP)}}
			}
			policy.Spec.Egress = append(policy.Spec.Egress, rule)
		}
		policies = append(policies, policy)
	}
	for _, b := range f.SortedBackends() {
		connections := slices.Clone(b.Pod.Connections)
		for _, destination := range b.Destinations {
			connections = append(connections, destination.DataPath.Connections...)
		}
		for _, r := range render.Replicas(c.Name, b.Name, b.Replicas) {
			add(r, connections)
		}
	}
	for _, target := range f.Backups {
		var dataPaths []v1alpha1.DriverEgress
		for _, b := range f.ReachedBy(target) {
			dataPaths = append(dataPaths, b.DataPath.Connections...)
		}
		for _, r := range render.BackupReplica(c.Name, target.Zone).First(c.Spec.BackupReplicas()) {
			add(r, dataPaths, storageRules([]render.Backend{target}, true)...)
		}
	}
	if f.TestsVolumes && c.Spec.NetworkPolicy != nil {
		policies = append(policies, VolumeTestPolicies(c, render.VolumeTestName(c.Name))...)
	}
	return policies
}

// VolumeTestPolicies renders the two NetworkPolicies that let the pod of a Job reach the API. Create them
// only beside Policy: alone, they would close the API for all other clients.
func VolumeTestPolicies(c *v1alpha1.Cinder, job string) []*networkingv1.NetworkPolicy {
	api := metav1.LabelSelector{MatchLabels: render.SelectorLabels(c.Name, render.ComponentAPI)}
	test := metav1.LabelSelector{MatchLabels: render.SelectorLabels(c.Name, render.ComponentJob)}
	test.MatchLabels[render.LabelTestRun] = job
	policy := func(suffix string, spec networkingv1.NetworkPolicySpec) *networkingv1.NetworkPolicy {
		return &networkingv1.NetworkPolicy{
			APIVersion: "networking.k8s.io/v1", Kind: "NetworkPolicy",
			Name: job + suffix, Namespace: c.TargetNamespace(), Labels: render.Labels(c.Name, render.ComponentJob),
			Spec: *spec.DeepCopy(),
		}
	}
	return []*networkingv1.NetworkPolicy{
		policy("-egress", networkingv1.NetworkPolicySpec{
			PodSelector: test, PolicyTypes: []networkingv1.PolicyType{networkingv1.PolicyTypeEgress},
			Egress: []networkingv1.NetworkPolicyEgressRule{{To: []networkingv1.NetworkPolicyPeer{{PodSelector: &api}}, Ports: tcp(render.APIPort)}},
		}),
		policy("-ingress", networkingv1.NetworkPolicySpec{
			PodSelector: api, PolicyTypes: []networkingv1.PolicyType{networkingv1.PolicyTypeIngress},
			Ingress: []networkingv1.NetworkPolicyIngressRule{{From: []networkingv1.NetworkPolicyPeer{{PodSelector: &test}}, Ports: tcp(render.APIPort)}},
		}),
	}
}

// OpenToAllPods returns a message if a driver names a port that the policy of all pods opens to every
// address, such as 443 for a Keystone with TLS. No NetworkPolicy can close what another one opens.
func OpenToAllPods(policy *networkingv1.NetworkPolicy, f render.Facts) string {
	var open []int32
	for _, rule := range policy.Spec.Egress {
		for _, port := range rule.Ports {
			if len(rule.To) == 0 && port.Port != nil && ptr.Deref(port.Protocol, "") == corev1.ProtocolTCP {
				open = append(open, port.Port.IntVal)
			}
		}
	}
	for _, b := range f.SortedBackends() {
		for _, to := range b.Pod.Connections {
			if i := slices.IndexFunc(to.Ports, func(port int32) bool { return slices.Contains(open, port) }); i >= 0 {
				return fmt.Sprintf("all pods can reach the storage of CinderBackend %s, because another server of the Cinder also uses port %d", b.Name, to.Ports[i])
			}
		}
	}
	return ""
}

// LabelStaged is on each NetworkPolicy of StagedPolicy.
const LabelStaged = "cinder.c5c3.io/staged"

// StagedPolicy renders the NetworkPolicy that gives the pods of a Job the connections of a spec which the services do not have
// yet. It adds to the Policy of the services.
func StagedPolicy(c *v1alpha1.Cinder, f render.Facts, job string) (*networkingv1.NetworkPolicy, error) {
	egress := []networkingv1.NetworkPolicyEgressRule{{}} // the spec has no policy, so it allows everything
	if c.Spec.NetworkPolicy != nil {
		var err error
		if egress, err = egressRules(c, f); err != nil {
			return nil, err
		}
	}
	pods := render.SelectorLabels(c.Name, render.ComponentJob)
	pods[batchv1.JobNameLabel] = job
	labels := render.Labels(c.Name, render.ComponentJob)
	labels[LabelStaged] = "true"
	return &networkingv1.NetworkPolicy{
		APIVersion: "networking.k8s.io/v1", Kind: "NetworkPolicy",
		Name: job, Namespace: c.TargetNamespace(), Labels: labels,
		Spec: networkingv1.NetworkPolicySpec{
			PodSelector: metav1.LabelSelector{MatchLabels: pods}, PolicyTypes: []networkingv1.PolicyType{networkingv1.PolicyTypeEgress}, Egress: egress,
		},
	}, nil
}

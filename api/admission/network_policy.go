// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"net/netip"
	"slices"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	metav1validation "k8s.io/apimachinery/pkg/apis/meta/v1/validation"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func (c *check) networkPolicy(path *field.Path, n *v1alpha1.NetworkPolicySpec) {
	if n == nil {
		return
	}
	for i, source := range n.Ingress {
		at := path.Child("ingress").Index(i)
		c.errs = slices.Concat(c.errs, selectorErrors(at, &source.NamespaceSelector, source.PodSelector))
	}
	// Stored Cinders may have such rules, so they are no errors.
	for i, rule := range n.AdditionalEgress {
		for _, p := range egressProblems(path.Child("additionalEgress").Index(i), rule) {
			c.warn("%s: not valid in a NetworkPolicy, so the operator cannot create or update the policy; %s", p.path, p.advice)
		}
	}
}

func selectorErrors(path *field.Path, namespaces, pods *metav1.LabelSelector) field.ErrorList {
	options := metav1validation.LabelSelectorValidationOptions{}
	return slices.Concat(
		metav1validation.ValidateLabelSelector(namespaces, options, path.Child("namespaceSelector")),
		metav1validation.ValidateLabelSelector(pods, options, path.Child("podSelector")))
}

// problem is a field that the API server refuses in a NetworkPolicy, and what to write there.
type problem struct{ path, advice string }

// egressProblems repeats the rules of the API server for an egress rule.
func egressProblems(path *field.Path, rule networkingv1.NetworkPolicyEgressRule) []problem {
	var out []problem
	for i, port := range rule.Ports {
		out = append(out, portProblems(path.Child("ports").Index(i), port)...)
	}
	for i, peer := range rule.To {
		at := path.Child("to").Index(i)
		if (peer.IPBlock != nil) == (peer.NamespaceSelector != nil || peer.PodSelector != nil) {
			out = append(out, problem{at.String(), "set either ipBlock, or at least one of namespaceSelector and podSelector"})
		}
		for _, err := range selectorErrors(at, peer.NamespaceSelector, peer.PodSelector) {
			out = append(out, problem{err.Field, err.ErrorBody()})
		}
		if peer.IPBlock != nil {
			out = append(out, blockProblems(at.Child("ipBlock"), peer.IPBlock)...)
		}
	}
	return out
}

func portProblems(path *field.Path, p networkingv1.NetworkPolicyPort) []problem {
	var out []problem
	protocols := []corev1.Protocol{corev1.ProtocolTCP, corev1.ProtocolUDP, corev1.ProtocolSCTP}
	if p.Protocol != nil && !slices.Contains(protocols, *p.Protocol) {
		out = append(out, problem{path.Child("protocol").String(), "write TCP, UDP or SCTP, in upper case"})
	}
	number := p.Port != nil && p.Port.Type == intstr.Int
	named := p.Port != nil && p.Port.Type == intstr.String
	invalidNumber := number && len(validation.IsValidPortNum(int(p.Port.IntVal))) > 0
	invalidName := named && len(validation.IsValidPortName(p.Port.StrVal)) > 0
	if invalidNumber || invalidName {
		out = append(out, problem{path.Child("port").String(), "write a number from 1 to 65535 without quotes, or the name of a port; a range ends with endPort"})
	}
	if p.EndPort == nil {
		return out
	}
	if !number || *p.EndPort < p.Port.IntVal || *p.EndPort > 65535 {
		out = append(out, problem{path.Child("endPort").String(), "set port to a number, and endPort to a number from port to 65535"})
	}
	return out
}

// blockProblems also reports host bits in a network, which API servers before 1.36 accept.
func blockProblems(path *field.Path, block *networkingv1.IPBlock) []problem {
	parse := func(text string) (netip.Prefix, bool) {
		network, err := netip.ParsePrefix(text)
		return network, err == nil && network == network.Masked() && !network.Addr().Is4In6()
	}
	network, ok := parse(block.CIDR)
	if !ok {
		return []problem{{path.Child("cidr").String(), "write a network with its prefix length and without host bits, such as 192.0.2.0/24 or 192.0.2.7/32"}}
	}
	var out []problem
	for i, text := range block.Except {
		if part, ok := parse(text); !ok || !network.Contains(part.Addr()) || part.Bits() <= network.Bits() {
			out = append(out, problem{path.Child("except").Index(i).String(), "write a smaller network inside cidr, with its prefix length and without host bits"})
		}
	}
	return out
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package network

import (
	"errors"
	"fmt"
	"net"
	"net/netip"
	"regexp"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
)

// ErrNoIngress means that spec.networkPolicy has no ingress sources. Policy renders nothing then,
// because Kubernetes allows all sources if the list of a rule is empty.
var ErrNoIngress = errors.New("spec.networkPolicy.ingress is empty: at least one ingress source must be specified")

const memcache int32 = 11211

// dnsPorts are those of the DNS pods, because network plugins do not check the port of the Service. OpenShift uses
// 5353, and Gardener 8053.
var dnsPorts = []int32{53, 5353, 8053}

// dnsPods returns the DNS pods of the known distributions, which may listen on any port.
func dnsPods() []networkingv1.NetworkPolicyPeer {
	kubeDNS := &metav1.LabelSelector{MatchLabels: map[string]string{"k8s-app": "kube-dns"}}
	return []networkingv1.NetworkPolicyPeer{
		{NamespaceSelector: namespaceNamed(metav1.NamespaceSystem), PodSelector: kubeDNS},
		{NamespaceSelector: namespaceNamed("openshift-dns")},
	}
}

// Peers are sources that the NetworkPolicy allows in addition to the sources of the spec.
type Peers struct {
	// OperatorNamespace is the namespace of the operator, which probes the API. It is empty for
	// children on a target cluster.
	OperatorNamespace string
	// APIServerCIDRs are the addresses of the API servers of a target cluster. The health probe of
	// the operator reaches the API through them.
	APIServerCIDRs []string
	// LoadBalancer says that the API has one. Its requests can come from any address, such as that of a node.
	LoadBalancer bool
}

// Policy renders the NetworkPolicy for all pods of a Cinder, including the pods of Jobs. It returns
// nil without spec.networkPolicy. The egress rules have a fixed order: DNS, database, memcached,
// message brokers, Keystone, Glance, Barbican, other addresses of OpenStack, the storage, the DNS pods, and then the
// rules of the spec. The error is ErrNoIngress, or it names the field with an invalid port or
// network.
func Policy(c *v1alpha1.Cinder, f render.Facts, peers Peers) (*networkingv1.NetworkPolicy, error) {
	spec := c.Spec.NetworkPolicy
	if spec == nil {
		return nil, nil
	}
	if len(spec.Ingress) == 0 {
		return nil, ErrNoIngress
	}
	ingress, err := ingressRules(c, peers)
	if err != nil {
		return nil, err
	}
	egress, err := egressRules(c, f)
	if err != nil {
		return nil, err
	}
	return &networkingv1.NetworkPolicy{
		APIVersion: "networking.k8s.io/v1", Kind: "NetworkPolicy",
		Name: c.Name, Namespace: c.TargetNamespace(), Labels: render.CommonLabels(c.Name),
		Spec: networkingv1.NetworkPolicySpec{
			PodSelector: metav1.LabelSelector{MatchLabels: render.InstanceLabels(c.Name)},
			PolicyTypes: []networkingv1.PolicyType{networkingv1.PolicyTypeIngress, networkingv1.PolicyTypeEgress},
			Ingress:     ingress,
			Egress:      egress,
		},
	}, nil
}

func ingressRules(c *v1alpha1.Cinder, peers Peers) ([]networkingv1.NetworkPolicyIngressRule, error) {
	var from []networkingv1.NetworkPolicyPeer
	for _, source := range c.Spec.NetworkPolicy.Ingress {
		from = append(from, networkingv1.NetworkPolicyPeer{
			NamespaceSelector: source.NamespaceSelector.DeepCopy(),
			PodSelector:       source.PodSelector.DeepCopy(),
		})
	}
	namespaces := []string{peers.OperatorNamespace}
	if c.Spec.Gateway != nil {
		namespaces = append(namespaces, gatewayNamespace(c))
	}
	for i, namespace := range namespaces {
		if namespace == "" || slices.Contains(namespaces[:i], namespace) {
			continue
		}
		from = append(from, networkingv1.NetworkPolicyPeer{NamespaceSelector: namespaceNamed(namespace)})
	}
	if c.Spec.Gateway != nil {
		from = append(from, proxies(gatewayNamespace(c))...)
	}
	cidrs := slices.Clone(peers.APIServerCIDRs)
	slices.Sort(cidrs)
	for _, cidr := range slices.Compact(cidrs) {
		if _, err := netip.ParsePrefix(cidr); err != nil {
			return nil, fmt.Errorf("the API server network %q is no CIDR", cidr)
		}
		from = append(from, networkingv1.NetworkPolicyPeer{IPBlock: &networkingv1.IPBlock{CIDR: cidr}})
	}
	rules := []networkingv1.NetworkPolicyIngressRule{{From: from, Ports: tcp(render.APIPort)}}
	if peers.LoadBalancer {
		rules = append(rules, networkingv1.NetworkPolicyIngressRule{Ports: tcp(render.APIPort)})
	}
	return rules, nil
}

func namespaceNamed(name string) *metav1.LabelSelector {
	return &metav1.LabelSelector{MatchLabels: map[string]string{corev1.LabelMetadataName: name}}
}

func egressRules(c *v1alpha1.Cinder, f render.Facts) ([]networkingv1.NetworkPolicyEgressRule, error) {
	rules := []networkingv1.NetworkPolicyEgressRule{
		{Ports: append(ports(corev1.ProtocolUDP, dnsPorts...), tcp(dnsPorts...)...)},
		{Ports: tcp(f.EffectiveDatabasePort(c))},
	}
	cache, err := cachePorts(f.EffectiveCacheServers(c))
	if err != nil {
		return nil, err
	}
	rules = append(rules,
		networkingv1.NetworkPolicyEgressRule{Ports: tcp(cache...)},
		networkingv1.NetworkPolicyEgressRule{Ports: tcp(f.EffectiveBrokerPorts()...)})

	if len(f.SecretPorts) > 0 {
		rules = append(rules, networkingv1.NetworkPolicyEgressRule{Ports: tcp(f.SecretPorts...)})
	}
	services, err := openStackRules(c)
	if err != nil {
		return nil, err
	}
	rules = append(rules, services...)
	rules = append(rules, storageRules(f.AllStorage(), false)...)
	rules = append(rules, networkingv1.NetworkPolicyEgressRule{To: dnsPods()})
	for _, extra := range c.Spec.NetworkPolicy.AdditionalEgress {
		rule := extra.DeepCopy()
		for i := range rule.Ports {
			if rule.Ports[i].Protocol == nil {
				// The API server adds this default to the stored rule. Without it here, KeepEgress
				// would see two different rules.
				rule.Ports[i].Protocol = new(corev1.ProtocolTCP)
			}
		}
		rules = append(rules, *rule)
	}
	return rules, nil
}

// ruleField matches the path of a field in an egress rule or in a source of the policy.
var ruleField = regexp.MustCompile(`^(spec\.egress|spec\.ingress\[0\]\.from)\[(\d+)\](.*)$`)

// SpecField returns the field of the Cinder from which a field of its rendered policy was copied,
// such as spec.networkPolicy.additionalEgress[0].to for spec.egress[7].to. It is empty for the
// fields of derived rules.
func SpecField(c *v1alpha1.Cinder, policy *networkingv1.NetworkPolicy, field string) string {
	m := ruleField.FindStringSubmatch(field)
	if m == nil {
		return ""
	}
	index, err := strconv.Atoi(m[2])
	list, length := "ingress", len(c.Spec.NetworkPolicy.Ingress)
	if m[1] == "spec.egress" {
		list, length = "additionalEgress", len(c.Spec.NetworkPolicy.AdditionalEgress)
		index -= len(policy.Spec.Egress) - length
	}
	if err != nil || index < 0 || index >= length {
		return ""
	}
	return fmt.Sprintf("spec.networkPolicy.%s[%d]%s", list, index, m[3])
}

// KeepEgress returns a copy of policy with the additional egress rules of live at the end. Old pods
// may still need these connections.
func KeepEgress(policy, live *networkingv1.NetworkPolicy) *networkingv1.NetworkPolicy {
	both := policy.DeepCopy()
	for _, rule := range live.Spec.Egress {
		has := slices.ContainsFunc(both.Spec.Egress, func(have networkingv1.NetworkPolicyEgressRule) bool {
			return equality.Semantic.DeepEqual(have, rule)
		})
		if !has {
			both.Spec.Egress = append(both.Spec.Egress, *rule.DeepCopy())
		}
	}
	return both
}

// cachePorts returns the sorted ports of the memcached servers. A server without a port uses the
// default port of memcached.
func cachePorts(servers []string) ([]int32, error) {
	var list []int32
	for _, server := range servers {
		port := memcache
		if _, text, err := net.SplitHostPort(strings.TrimPrefix(strings.TrimSpace(server), "inet6:")); err == nil {
			if port, err = parsePort(text); err != nil {
				return nil, fmt.Errorf("spec.cache.servers: %w", err)
			}
		}
		list = append(list, port)
	}
	slices.Sort(list)
	return slices.Compact(list), nil
}

func parsePort(text string) (int32, error) {
	n, err := strconv.ParseUint(text, 10, 16)
	if err != nil || n == 0 {
		return 0, fmt.Errorf("%q is no port from 1 to 65535", text)
	}
	return int32(n), nil
}

func tcp(numbers ...int32) []networkingv1.NetworkPolicyPort {
	return ports(corev1.ProtocolTCP, numbers...)
}

func ports(protocol corev1.Protocol, numbers ...int32) []networkingv1.NetworkPolicyPort {
	var list []networkingv1.NetworkPolicyPort
	for _, number := range numbers {
		list = append(list, networkingv1.NetworkPolicyPort{
			Protocol: new(protocol), Port: new(intstr.FromInt32(number)),
		})
	}
	return list
}

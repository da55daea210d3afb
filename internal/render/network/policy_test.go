// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package network_test

import (
	"errors"
	"fmt"
	"reflect"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/network"
	"c5c3.io/cinder-operator/internal/render/rendertest"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// guarded adds a network policy that allows one namespace.
func guarded(c *v1alpha1.Cinder) *v1alpha1.Cinder {
	c.Spec.NetworkPolicy = &v1alpha1.NetworkPolicySpec{
		Ingress: []v1alpha1.NetworkPolicyIngressSource{{
			NamespaceSelector: metav1.LabelSelector{MatchLabels: map[string]string{"kubernetes.io/metadata.name": "clients"}},
			PodSelector:       &metav1.LabelSelector{MatchLabels: map[string]string{"app": "horizon"}},
		}},
	}
	return c
}

func full() (*v1alpha1.Cinder, render.Facts, network.Peers) {
	c := guarded(rendertest.FullCinder())
	c.Spec.Database.Port = new(int32(3307))
	c.Spec.Gateway = &v1alpha1.GatewaySpec{
		ParentRef: v1alpha1.GatewayParentRefSpec{Name: "public", Namespace: "gateways", SectionName: "https"},
		Hostname:  "volume.example.org", Path: "/volume", Annotations: map[string]string{"a": "b"},
	}
	c.Spec.NetworkPolicy.AdditionalEgress = []networkingv1.NetworkPolicyEgressRule{{
		Ports: []networkingv1.NetworkPolicyPort{{Protocol: new(corev1.ProtocolTCP), Port: new(intstr.FromInt32(8778))}},
	}}
	f := rendertest.Facts()
	f.BrokerPort, f.BrokerPorts = 5673, []int32{5673, 5672}
	f.Backends = []render.Backend{
		rendertest.Backend(rendertest.RBDBackend("rbd-a"), "s", "k"),
		rendertest.Backend(rendertest.NFSBackend("nfs-a"), "s", ""),
		rendertest.Backend(rendertest.NFSBackend("nfs-b"), "s", ""),
	}
	target := rendertest.RBDBackup("t")
	// The ports of these monitors are added to the default ports of Ceph.
	target.Spec.RBD.Monitors = []v1alpha1.CephHost{"mon-a:7569", "mon-b:3301", "mon-c:6789", "mon-d:3300", "mon-e:6800", "mon-f:7568", "mon-g:3301"}
	f.Backups = rendertest.BackupTargets(target, "s", "k")
	return c, f, network.Peers{APIServerCIDRs: []string{"10.1.0.2/32", "10.1.0.1/32", "10.1.0.2/32"}}
}

func policy(t *testing.T, c *v1alpha1.Cinder, f render.Facts, peers network.Peers) *networkingv1.NetworkPolicy {
	t.Helper()
	p, err := network.Policy(c, f, peers)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func TestPolicies(t *testing.T) {
	for name, build := range map[string]func() (*v1alpha1.Cinder, render.Facts, network.Peers){
		"plain": func() (*v1alpha1.Cinder, render.Facts, network.Peers) {
			return guarded(rendertest.Cinder()), rendertest.Facts(), network.Peers{OperatorNamespace: "c5c3-system"}
		},
		"full": full,
	} {
		t.Run(name, func(t *testing.T) {
			render := func() string {
				c, f, peers := build()
				return rendertest.YAML(t, policy(t, c, f, peers))
			}
			rendertest.Golden(t, "policy-"+name+".yaml", render())
			rendertest.Stable(t, render)
		})
	}
}

const dnsRule = "UDP 53, UDP 5353, UDP 8053, TCP 53, TCP 5353, TCP 8053"

// short writes egress rules as "TCP 53" lists. It leaves out those for pods, which the golden files have.
func short(rules []networkingv1.NetworkPolicyEgressRule) []string {
	var out []string
	for _, rule := range rules {
		if len(rule.To) > 0 && rule.To[0].IPBlock == nil {
			continue
		}
		var parts []string
		for _, peer := range rule.To {
			parts = append(parts, peer.IPBlock.CIDR)
		}
		for _, port := range rule.Ports {
			text := fmt.Sprintf("%s %s", *port.Protocol, port.Port)
			if port.EndPort != nil {
				text += fmt.Sprintf("-%d", *port.EndPort)
			}
			parts = append(parts, text)
		}
		out = append(out, strings.Join(parts, ", "))
	}
	return out
}

func TestPolicy_EgressRulesHaveAFixedOrder(t *testing.T) {
	c, f, peers := full()
	want := []string{
		dnsRule, "TCP 3307", "TCP 11211, TCP 11212", "TCP 5672, TCP 5673",
		"TCP 5000", "TCP 9292", "TCP 9311", "TCP 8774", "TCP 2049",
		"10.244.0.0/16, 10.96.0.0/12, TCP 3300, TCP 6789, TCP 6800-7568, TCP 3301, TCP 7569", "TCP 8778",
	}
	if got := short(policy(t, c, f, peers).Spec.Egress); !reflect.DeepEqual(got, want) {
		t.Errorf("got  %q\nwant %q", got, want)
	}
	plain := guarded(rendertest.Cinder())
	want = []string{dnsRule, "TCP 3306", "TCP 11211", "TCP 5672"}
	if got := short(policy(t, plain, rendertest.Facts(), peers).Spec.Egress); !reflect.DeepEqual(got, want) {
		t.Errorf("got  %q\nwant %q", got, want)
	}
}

func TestKeepEgress(t *testing.T) {
	was, _, _ := full()
	was.Spec.NetworkPolicy.AdditionalEgress[0].Ports[0].Protocol = nil
	live := policy(t, was, rendertest.Facts(), network.Peers{OperatorNamespace: "former"})
	now := was.DeepCopy()
	now.Spec.Database.Port = new(int32(3310))
	wanted := policy(t, now, rendertest.Facts(), network.Peers{})
	if got, want := short(network.KeepEgress(wanted, live).Spec.Egress), append(short(wanted.Spec.Egress), "TCP 3307"); !reflect.DeepEqual(got, want) {
		t.Errorf("got  %q\nwant %q", got, want)
	}
	if got := network.KeepEgress(wanted, live).Spec.Ingress; !reflect.DeepEqual(got, wanted.Spec.Ingress) {
		t.Errorf("a source that was removed is kept: %v", got)
	}
	again := network.KeepEgress(wanted, network.KeepEgress(wanted, live))
	if got, want := len(again.Spec.Egress), len(wanted.Spec.Egress)+1; got != want {
		t.Errorf("%d rules the second time, want %d", got, want)
	}
}

func TestPolicy_OpensThePortsOfAManagedMemcached(t *testing.T) {
	f := rendertest.Facts()
	f.CacheServers = []string{"mc-1:11212", "mc-0:11211"}
	if got := short(policy(t, guarded(rendertest.Cinder()), f, network.Peers{}).Spec.Egress); got[2] != "TCP 11211, TCP 11212" {
		t.Errorf("got %q", got)
	}
}

func TestPolicy_UsesTheDefaultPortOfTheScheme(t *testing.T) {
	c := guarded(rendertest.KeystoneCinder())
	c.Spec.KeystoneEndpoint, c.Spec.GlanceEndpoint = "https://keystone.example.org/v3", "http://[fd00::1]"
	got := short(policy(t, c, rendertest.Facts(), network.Peers{}).Spec.Egress)
	if got[4] != "TCP 443" || got[5] != "TCP 80" {
		t.Errorf("got %q", got)
	}
}

func TestPolicy_RefusesMissingIngressRules(t *testing.T) {
	c := rendertest.Cinder()
	c.Spec.NetworkPolicy = &v1alpha1.NetworkPolicySpec{}
	if p, err := network.Policy(c, rendertest.Facts(), network.Peers{OperatorNamespace: "x"}); !errors.Is(err, network.ErrNoIngress) || p != nil {
		t.Errorf("got %v, %v", p, err)
	}
	c.Spec.NetworkPolicy = nil
	if p, err := network.Policy(c, rendertest.Facts(), network.Peers{}); p != nil || err != nil {
		t.Errorf("without a policy: %v, %v", p, err)
	}
}

func TestPolicy_RefusesInvalidPortsAndNetworks(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*v1alpha1.CinderSpec, *network.Peers)
		says   string
	}{
		"endpoint": {func(s *v1alpha1.CinderSpec, _ *network.Peers) { s.GlanceEndpoint = "http://" }, "spec.glanceEndpoint"},
		"port":     {func(s *v1alpha1.CinderSpec, _ *network.Peers) { s.KeystoneEndpoint = "http://k:99999" }, "spec.keystoneEndpoint"},
		"cache":    {func(s *v1alpha1.CinderSpec, _ *network.Peers) { s.Cache = v1alpha1.CacheSpec{Servers: []string{"a:b"}} }, "spec.cache.servers"},
		"network":  {func(_ *v1alpha1.CinderSpec, p *network.Peers) { p.APIServerCIDRs = []string{"10.0.0.1"} }, "10.0.0.1"},
	} {
		cinder, peers := guarded(rendertest.KeystoneCinder()), network.Peers{}
		c.change(&cinder.Spec, &peers)
		if p, err := network.Policy(cinder, rendertest.Facts(), peers); err == nil || p != nil || !strings.Contains(err.Error(), c.says) {
			t.Errorf("%s: %v, %v", name, p, err)
		}
	}
}

func TestPolicy_SelectsEveryPodAndOpensOnePort(t *testing.T) {
	c, f, peers := full()
	p := policy(t, c, f, peers)
	selector, err := metav1.LabelSelectorAsSelector(&p.Spec.PodSelector)
	if err != nil {
		t.Fatal(err)
	}
	for name, podLabels := range map[string]map[string]string{
		"API": workload.API(c, f).Spec.Template.Labels, "Job": workload.DBSync(c, f).Spec.Template.Labels,
		"volume service": workload.Volume(c, f, f.Backends[0]).Spec.Template.Labels,
	} {
		if !selector.Matches(labels.Set(podLabels)) {
			t.Errorf("the %s is left open", name)
		}
	}
	if len(p.Spec.PolicyTypes) != 2 || len(p.Spec.Ingress) != 1 || len(p.Spec.Ingress[0].Ports) != 1 ||
		p.Spec.Ingress[0].Ports[0].Port.IntValue() != 8776 {
		t.Errorf("got %+v", p.Spec)
	}
	var from []string
	for _, peer := range p.Spec.Ingress[0].From {
		switch {
		case peer.IPBlock != nil:
			from = append(from, peer.IPBlock.CIDR)
		case peer.PodSelector == nil || len(from) == 0: // TestPolicy_AllowsTheProxiesOfTheGateway has the others
			from = append(from, peer.NamespaceSelector.MatchLabels["kubernetes.io/metadata.name"])
		}
	}
	if want := []string{"clients", "gateways", "10.1.0.1/32", "10.1.0.2/32"}; !reflect.DeepEqual(from, want) {
		t.Errorf("ingress from %v, want %v", from, want)
	}
}

func TestPolicy_SourceWithoutPodSelectorAllowsItsNamespace(t *testing.T) {
	c := guarded(rendertest.Cinder())
	c.Spec.NetworkPolicy.Ingress[0].PodSelector = nil
	from := policy(t, c, rendertest.Facts(), network.Peers{OperatorNamespace: "c5c3-system"}).Spec.Ingress[0].From
	if len(from) != 2 || from[0].PodSelector != nil || from[1].NamespaceSelector.MatchLabels["kubernetes.io/metadata.name"] != "c5c3-system" {
		t.Errorf("got %+v", from)
	}
}

func TestPolicy_UsesThePortOfAManagedDatabase(t *testing.T) {
	f := rendertest.Facts()
	f.DatabasePort = 3310
	if got := short(policy(t, guarded(rendertest.Cinder()), f, network.Peers{}).Spec.Egress); got[1] != "TCP 3310" {
		t.Errorf("got %q", got)
	}
}

func TestSpecField(t *testing.T) {
	c, f, peers := full()
	p := policy(t, c, f, peers)
	last := len(p.Spec.Egress) - 1
	for field, want := range map[string]string{
		fmt.Sprintf("spec.egress[%d].ports[0].port", last): "spec.networkPolicy.additionalEgress[0].ports[0].port",
		fmt.Sprintf("spec.egress[%d].to[0]", last-1):       "",
		fmt.Sprintf("spec.egress[%d].to[0]", last+1):       "",
		"spec.ingress[0].from[0].podSelector":              "spec.networkPolicy.ingress[0].podSelector",
		"spec.ingress[0].from[1].namespaceSelector":        "",
		"metadata.name": "",
	} {
		if got := network.SpecField(c, p, field); got != want {
			t.Errorf("%s comes from %q, want %q", field, got, want)
		}
	}
}

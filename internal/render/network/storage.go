// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package network

import (
	"maps"
	"slices"

	networkingv1 "k8s.io/api/networking/v1"

	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/storage"
)

// storageRules returns one egress rule for each protocol of some backends and backup targets. backupOnly
// chooses between the rules of the backup pod and those of all pods.
func storageRules(backends []render.Backend, backupOnly bool) (rules []networkingv1.NetworkPolicyEgressRule) {
	merged := map[string]storage.Egress{}
	for _, b := range backends {
		if all := merged[b.Egress.Protocol]; len(b.Egress.Ports) > 0 && b.Egress.BackupOnly == backupOnly {
			merged[b.Egress.Protocol] = storage.Egress{
				Ports:       b.Egress.Ports,
				CustomPorts: append(all.CustomPorts, b.Egress.CustomPorts...),
				Networks:    append(all.Networks, b.Egress.Networks...),
			}
		}
	}
	for _, protocol := range slices.Sorted(maps.Keys(merged)) {
		egress := merged[protocol]
		var rule networkingv1.NetworkPolicyEgressRule
		for i, ports := range egress.Ports {
			if rule.Ports = append(rule.Ports, tcp(ports.First)...); ports.Last != 0 {
				rule.Ports[i].EndPort = new(ports.Last)
			}
			egress.CustomPorts = slices.DeleteFunc(egress.CustomPorts, func(p int32) bool { return p >= ports.First && p <= max(ports.First, ports.Last) })
		}
		slices.Sort(egress.CustomPorts)
		rule.Ports = append(rule.Ports, tcp(slices.Compact(egress.CustomPorts)...)...)
		slices.Sort(egress.Networks)
		for _, network := range slices.Compact(egress.Networks) {
			rule.To = append(rule.To, networkingv1.NetworkPolicyPeer{IPBlock: &networkingv1.IPBlock{CIDR: network}})
		}
		rules = append(rules, rule)
	}
	return rules
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"fmt"
	"net/netip"
	"slices"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// ofMonitors finds the monitors that a NetworkPolicy would shut out. It cannot resolve host names.
func ofMonitors(pool v1alpha1.RBDPoolSpec) (notes []string) {
	outside := func(address string) bool {
		host, _ := v1alpha1.SplitCephAddress(address)
		ip, err := netip.ParseAddr(host)
		return err == nil && !slices.ContainsFunc(pool.Networks, func(network v1alpha1.CIDR) bool {
			prefix, err := netip.ParsePrefix(string(network))
			return err == nil && prefix.Contains(ip)
		})
	}
	for i, monitor := range pool.Monitors {
		if slices.ContainsFunc(monitor.Addresses(), outside) {
			notes = append(notes, fmt.Sprintf("spec.rbd.monitors[%d] is outside spec.rbd.networks, so the NetworkPolicy of a Cinder blocks it; add its network", i))
		}
	}
	return notes
}

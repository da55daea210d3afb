// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package targetcluster

import (
	"slices"
	"strings"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// Flux, Argo CD, Helm, kubectl, kapp and clusterctl find their objects by labels. They would prune or move a
// TargetCluster that has the labels of its registration.
var (
	ownerLabels  = []string{"app.kubernetes.io/instance", "app.kubernetes.io/managed-by"}
	ownerDomains = []string{"fluxcd.io", "fluxcd.controlplane.io", "argoproj.io", "helm.sh", "applyset.kubernetes.io", "kapp.k14s.io", "clusterctl.cluster.x-k8s.io"}
)

// copied reports whether a label of a registration belongs on its TargetCluster.
func copied(key string) bool {
	if key == v1alpha1.LabelKubeconfig || key == v1alpha1.LabelTarget || slices.Contains(ownerLabels, key) {
		return false
	}
	prefix, _, _ := strings.Cut(key, "/")
	return !slices.ContainsFunc(ownerDomains, func(domain string) bool { return strings.HasSuffix("."+prefix, "."+domain) })
}

// Labelled reports whether tc has the labels of its registration. While the registry does not know the
// registration, the stored labels count.
func Labelled(registry Registry, tc *v1alpha1.TargetCluster) bool {
	wanted := tc.DeepCopy()
	if _, err := registry.Describe(wanted); err != nil {
		return true
	}
	for key, value := range wanted.Labels {
		if have, ok := tc.Labels[key]; copied(key) && (!ok || have != value) {
			return false
		}
	}
	return true
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// apart adds an anti-affinity to the pod: the scheduler does not place the pod while another pod
// with these labels exists in the cluster. A pod that is still terminating counts too.
//
// The strategy Recreate waits for the old pod only during a rollout. After a drain, an eviction or
// a deletion, the ReplicaSet creates a new pod at once. The new pod would set the volumes to error
// that the old pod still works on.
func apart(affinity *corev1.Affinity, own map[string]string) *corev1.Affinity {
	if affinity == nil {
		affinity = &corev1.Affinity{}
	}
	if affinity.PodAntiAffinity == nil {
		affinity.PodAntiAffinity = &corev1.PodAntiAffinity{}
	}
	terms := &affinity.PodAntiAffinity.RequiredDuringSchedulingIgnoredDuringExecution
	*terms = append(*terms, corev1.PodAffinityTerm{
		LabelSelector: &metav1.LabelSelector{MatchLabels: own},
		// All nodes that can run the image have the same value of this label, so the whole cluster
		// is one topology domain. The kubelet sets and maintains the label.
		TopologyKey: corev1.LabelOSStable,
	})
	return affinity
}

// spread makes the selected pods prefer different nodes and zones, unless the user has set
// an anti-affinity. Zones get no topology spread constraint: the scheduler would then ignore
// all constraints on nodes without a zone label.
func spread(affinity *corev1.Affinity, peers *metav1.LabelSelector, sameLabels []string) *corev1.Affinity {
	if affinity == nil {
		affinity = &corev1.Affinity{}
	}
	if affinity.PodAntiAffinity != nil {
		return affinity
	}
	var terms []corev1.WeightedPodAffinityTerm
	for _, key := range []string{corev1.LabelHostname, corev1.LabelTopologyZone} {
		terms = append(terms, corev1.WeightedPodAffinityTerm{
			Weight:          100,
			PodAffinityTerm: corev1.PodAffinityTerm{LabelSelector: peers.DeepCopy(), MatchLabelKeys: sameLabels, TopologyKey: key},
		})
	}
	affinity.PodAntiAffinity = &corev1.PodAntiAffinity{PreferredDuringSchedulingIgnoredDuringExecution: terms}
	return affinity
}

// spreadOverNodes makes another node count for more than another zone or more free resources. A descheduler also
// reads this constraint, and separates pods that an outage has left on one node.
func spreadOverNodes(peers *metav1.LabelSelector, sameLabels []string) []corev1.TopologySpreadConstraint {
	return []corev1.TopologySpreadConstraint{{
		MaxSkew: 1, TopologyKey: corev1.LabelHostname, WhenUnsatisfiable: corev1.ScheduleAnyway,
		LabelSelector: peers.DeepCopy(), MatchLabelKeys: sameLabels,
	}}
}

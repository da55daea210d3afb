// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package podstatus

import "testing"

func TestUnschedulable(t *testing.T) {
	t.Parallel()
	const preemption = " no new claims to deallocate, preemption: 0/5 nodes are available: 1 Preemption is not helpful for scheduling, 4 No preemption victims found for incoming pod."
	for name, c := range map[string]struct{ message, want string }{
		"no node is large enough":     {"0/5 nodes are available: 5 Insufficient cpu." + preemption, "all have too little cpu"},
		"an older scheduler":          {"0/5 nodes are available: 5 Insufficient cpu. preemption: 0/5 nodes are available: 5 No preemption victims found for incoming pod.", "all have too little cpu"},
		"no word of preemption":       {"0/1 nodes are available: 1 Insufficient cpu.", "all have too little cpu"},
		"the workers are full":        {"0/5 nodes are available: 1 node(s) had untolerated taint {gpu: true}, 4 Insufficient memory." + preemption, "some have too little memory, some had untolerated taint {gpu: true}"},
		"another count of nodes":      {"0/14 nodes are available: 1 Insufficient memory, 13 node(s) had untolerated taint {gpu: true}." + preemption, "some have too little memory, some had untolerated taint {gpu: true}"},
		"what all nodes lack counts":  {"0/5 nodes are available: 2 Insufficient memory, 5 Insufficient cpu." + preemption, "all have too little cpu"},
		"no node has the label":       {"0/5 nodes are available: 5 node(s) didn't match Pod's node affinity/selector." + preemption, "none matches Pod's node affinity/selector"},
		"few nodes have the label":    {"0/5 nodes are available: 1 Too many pods, 4 node(s) didn't match Pod's node affinity/selector." + preemption, "some didn't match Pod's node affinity/selector, some have too many pods"},
		"a taint key with dots":       {"0/1 nodes are available: 1 node(s) had untolerated taint {node.kubernetes.io/disk-pressure: }." + preemption, "all had untolerated taint {node.kubernetes.io/disk-pressure: }"},
		"a reason of the pod itself":  {`0/5 nodes are available: persistentvolumeclaim "a" not found. not found`, `persistentvolumeclaim "a" not found`},
		"a plugin of the cluster":     {"0/2 nodes are available: 2 out of licenses." + preemption, "out of licenses (all nodes)"},
		"more reasons than are named": {"0/9 nodes are available: 1 node(s) were unschedulable, 2 Insufficient a, 2 Insufficient b, 2 Insufficient c, 2 Insufficient d.", "some have too little a, some have too little b, some have too little c, and there are other reasons"},
		"another text":                {"no nodes available to schedule pods", "no nodes available to schedule pods"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			if got := unschedulable(c.message); got != c.want {
				t.Errorf("got  %q\nwant %q", got, c.want)
			}
		})
	}
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"fmt"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

const noWorkloadWithoutPolicy = "no workload until the NetworkPolicy exists"

// withRefusedPolicy sets a policy that the hub accepts in a Cinder, but no API server as a
// NetworkPolicy.
func withRefusedPolicy(cr *v1alpha1.Cinder) {
	cr.Spec.NetworkPolicy = allow("clients")
	cr.Spec.NetworkPolicy.AdditionalEgress = []networkingv1.NetworkPolicyEgressRule{{
		To: []networkingv1.NetworkPolicyPeer{{IPBlock: &networkingv1.IPBlock{CIDR: "192.0.2.7"}}},
	}}
}

func TestNetworkPolicy_NothingStartsWithoutIt(t *testing.T) {
	t.Parallel()
	for says, change := range map[string]func(*v1alpha1.Cinder){
		"correct spec.networkPolicy.additionalEgress[0].to[0].ipBlock.cidr": withRefusedPolicy,
		"spec.glanceEndpoint": func(cr *v1alpha1.Cinder) {
			cr.Spec.NetworkPolicy, cr.Spec.GlanceEndpoint = allow("clients"), "http://glance:99999"
		},
	} {
		t.Run(says, func(t *testing.T) {
			t.Parallel()
			f := onHub(t)
			f.secrets()
			f.cinder(change)
			f.awaitSays(v1alpha1.ConditionReady, metav1.ConditionFalse, v1alpha1.ReasonNotAllReady, says, noWorkloadWithoutPolicy)
			f.noChild(&batchv1.Job{}, "cinder-db-sync")
			f.noChild(&appsv1.Deployment{}, cinderName)

			f.update(func(cr *v1alpha1.Cinder) { cr.Spec.NetworkPolicy, cr.Spec.GlanceEndpoint = allow("clients"), "" })
			f.awaitChild(&batchv1.Job{}, "cinder-db-sync")
		})
	}
}

func TestNetworkPolicy_InvalidPolicyOfARunningCinder(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.install()

	// Its first policy: the pods go on, and no other pod starts.
	was := f.deployment(cinderName)
	f.update(func(cr *v1alpha1.Cinder) {
		withRefusedPolicy(cr)
		cr.Spec.ExtraConfig = map[string]map[string]string{"DEFAULT": {"quota_volumes": "20"}}
	})
	f.awaitSaysUnknown(v1alpha1.ConditionNetworkPolicyReady, noWorkloadWithoutPolicy)
	if now := f.deployment(cinderName); now.UID != was.UID || now.Generation != was.Generation {
		t.Errorf("the API went from generation %d of %s to %d of %s", was.Generation, was.UID, now.Generation, now.UID)
	}
	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.NetworkPolicy = allow("former") })
	f.awaitReady()

	// A later policy: the former one stays, and the workloads follow the spec.
	var before, after networkingv1.NetworkPolicy
	f.awaitChild(&before, cinderName)
	f.update(withRefusedPolicy)
	f.runPass(2)
	testenv.Eventually(f, "the refusal", func(context.Context) error {
		message := f.awaitCondition(v1alpha1.ConditionNetworkPolicyReady, metav1.ConditionUnknown, v1alpha1.ReasonReconcileError)
		if contains(message, noWorkloadWithoutPolicy) == nil {
			return fmt.Errorf("the message is %q", message)
		}
		return contains(message, "spec.networkPolicy.additionalEgress[0]")
	})
	if f.awaitChild(&after, cinderName); after.ResourceVersion != before.ResourceVersion {
		t.Errorf("the policy was changed to %+v", after.Spec)
	}
}

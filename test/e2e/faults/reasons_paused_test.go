// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package faults

import (
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	batchv1 "k8s.io/api/batch/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

var pausedCases = []reasonCase{{"paused", onHub, (*caseFixture).paused}}

// paused checks a Ready Cinder that is paused. Then the test deletes some children, which the
// operator does not create again.
func (f *caseFixture) paused() {
	f.createCinder(withHPA, withNetworkPolicy)
	f.lab.Hub.Create(f, harness.Backend(f.cinder, "nfs"))
	f.waitCinder(isTrue(v1alpha1.ConditionReady, v1alpha1.ReasonAllReady))
	f.changeCinder(func(c *v1alpha1.Cinder) {
		metav1.SetMetaDataAnnotation(&c.ObjectMeta, v1alpha1.AnnotationPaused, "true")
	})
	f.waitCinder(isTrue(v1alpha1.ConditionReady, v1alpha1.ReasonPaused))
	named := func(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Namespace: f.ns, Name: name} }
	f.cluster.Delete(f, &autoscalingv2.HorizontalPodAutoscaler{ObjectMeta: named("cinder")})
	f.cluster.Delete(f, &networkingv1.NetworkPolicy{ObjectMeta: named("cinder")})
	f.cluster.Delete(f, &batchv1.CronJob{ObjectMeta: named("cinder-db-purge")})
	f.waitCinder(isFalse(v1alpha1.ConditionHPAReady, v1alpha1.ReasonPaused), isFalse(v1alpha1.ConditionNetworkPolicyReady, v1alpha1.ReasonPaused),
		isFalse(v1alpha1.ConditionDBPurgeReady, v1alpha1.ReasonPaused), isFalse(v1alpha1.ConditionReady, v1alpha1.ReasonPaused))
}

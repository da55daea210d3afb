// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package faults

import (
	"context"
	"errors"
	"strings"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

var apiHealthCases = []reasonCase{
	{"health", onPlain, (*caseFixture).health},
	{"faulty-cluster", onFaulty, (*caseFixture).faultyCluster},
}

// unusedIP is an address without a pod.
const unusedIP = "192.0.2.7"

// health checks an API without endpoints, an API whose only endpoint has no pod, and all responses
// of running pods.
func (f *caseFixture) health() {
	typ := v1alpha1.ConditionCinderAPIReady
	f.setAPIResponse("503")
	binding := f.allowOnlyUnusedIP()
	f.cluster.Create(f, f.endpoints(""))
	f.createCinder()
	f.waitCinder(isFalse(typ, v1alpha1.ReasonEndpointNotReady))
	f.setUnusedEndpoint()
	f.waitCinder(isFalse(typ, v1alpha1.ReasonConnectionFailed))
	f.cluster.Delete(f, binding)
	harness.Eventually(f, harness.ReadyTimeout, "the endpoints have the address of a pod", func(ctx context.Context) error {
		live := f.endpoints("")
		if err := f.cluster.Client.Get(ctx, client.ObjectKeyFromObject(live), live); client.IgnoreNotFound(err) != nil {
			return err
		}
		if len(live.Subsets) > 0 && len(live.Subsets[0].Addresses) > 0 && live.Subsets[0].Addresses[0].IP != unusedIP {
			return nil
		}
		// The controller creates the object again with the addresses of the pods.
		if err := f.cluster.Client.Delete(ctx, live); client.IgnoreNotFound(err) != nil {
			return err
		}
		return errors.New("the controller has not created them yet")
	})
	f.waitCinder(isFalse(typ, v1alpha1.ReasonAPIUnhealthy))
	f.setAPIResponse("silent")
	f.waitCinder(isFalse(typ, v1alpha1.ReasonHealthCheckTimeout))
	f.setAPIResponse("ok")
	f.waitCinder(isTrue(typ, v1alpha1.ReasonAPIHealthy))
}

// setUnusedEndpoint sets an endpoint that belongs to an ended pod. The API server accepts the
// address, but no connection succeeds.
func (f *caseFixture) setUnusedEndpoint() {
	f.Helper()
	pod := &corev1.Pod{
		Namespace: f.ns, Name: "ended",
		Spec: corev1.PodSpec{SchedulerName: "none", Containers: []corev1.Container{{Name: "ended", Image: "registry.example.org/ended:1"}}},
	}
	f.cluster.Create(f, pod)
	pod.Status.Phase, pod.Status.PodIP, pod.Status.PodIPs = corev1.PodSucceeded, unusedIP, []corev1.PodIP{{IP: unusedIP}}
	if err := f.cluster.Client.Status().Update(f.Context(), pod); err != nil {
		f.Fatal(err)
	}
	patch := client.RawPatch("application/merge-patch+json", []byte(`{"subsets":[{
		"addresses":[{"ip":"`+unusedIP+`","targetRef":{"kind":"Pod","namespace":"`+f.ns+`","name":"ended"}}],
		"ports":[{"name":"api","port":8776}]}]}`))
	if err := f.cluster.Client.Patch(f.Context(), f.endpoints(""), patch); err != nil {
		f.Fatal(err)
	}
}

// setAPIResponse sets the response of the API's pods to the health check.
func (f *caseFixture) setAPIResponse(response string) {
	f.Helper()
	f.lab.Run(f, "health", f.target, "--namespace", f.ns, "--pods", "app.kubernetes.io/component=api", response)
}

func (f *caseFixture) endpoints(ip string) *corev1.Endpoints { //nolint:staticcheck // the API server's proxy reads this kind
	e := &corev1.Endpoints{Namespace: f.ns, Name: "cinder"} //nolint:staticcheck // as above
	if ip != "" {
		e.Subsets = []corev1.EndpointSubset{{Addresses: []corev1.EndpointAddress{{IP: ip}}}} //nolint:staticcheck // as above
	}
	return e
}

// allowOnlyUnusedIP makes the API server reject all endpoints in the namespace except those with
// unusedIP. It returns the binding of the policy.
func (f *caseFixture) allowOnlyUnusedIP() client.Object {
	f.Helper()
	name, message := f.ns+".example.org", "only the unused address is allowed"
	policy := &admissionv1.ValidatingAdmissionPolicy{
		Name: name,
		Spec: admissionv1.ValidatingAdmissionPolicySpec{
			FailurePolicy: new(admissionv1.Fail),
			MatchConstraints: &admissionv1.MatchResources{
				NamespaceSelector: &metav1.LabelSelector{MatchLabels: map[string]string{corev1.LabelMetadataName: f.ns}},
				ResourceRules: []admissionv1.NamedRuleWithOperations{{
					Operations: []admissionv1.OperationType{admissionv1.Create, admissionv1.Update},
					APIGroups:  []string{""}, APIVersions: []string{"v1"}, Resources: []string{"endpoints"}}},
			},
			Validations: []admissionv1.Validation{{
				Expression: `!has(object.subsets) || object.subsets.all(s, !has(s.addresses) || s.addresses.all(a, a.ip == "` + unusedIP + `"))`,
				Message:    message,
			}},
		},
	}
	binding := &admissionv1.ValidatingAdmissionPolicyBinding{
		Name: name,
		Spec: admissionv1.ValidatingAdmissionPolicyBindingSpec{
			PolicyName: name, ValidationActions: []admissionv1.ValidationAction{admissionv1.Deny},
		},
	}
	f.cluster.Create(f, policy)
	f.cluster.Create(f, binding)
	harness.Eventually(f, harness.ReadyTimeout, "the API server enforces the policy", func(ctx context.Context) error {
		err := f.cluster.Client.Create(ctx, f.endpoints("192.0.2.8"), client.DryRunAll)
		if err != nil && strings.Contains(err.Error(), message) {
			return nil
		}
		return errors.Join(errors.New("it accepts other endpoints"), err)
	})
	return binding
}

// faultyCluster checks a target whose API groups are unknown and which rejects the health check.
func (f *caseFixture) faultyCluster() {
	f.createCinder()
	f.waitCinder(
		isFalse(v1alpha1.ConditionHTTPRouteReady, v1alpha1.ReasonCapabilityProbeFailed), isFalse(v1alpha1.ConditionVPAReady, v1alpha1.ReasonCapabilityProbeFailed),
		isFalse(v1alpha1.ConditionCinderAPIReady, v1alpha1.ReasonHealthCheckFailed),
	)
	f.wait(targetCluster(onFaulty), append(targetClusterRows(v1alpha1.ConditionPermitted, metav1.ConditionFalse, v1alpha1.ReasonPermissionsMissing),
		targetClusterRows(v1alpha1.ConditionReady, metav1.ConditionTrue, v1alpha1.ReasonAllReady)...)...)
}

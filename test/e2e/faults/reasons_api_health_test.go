// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package faults

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"strings"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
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
	binding := f.denyEndpointsOfPods()
	f.createCinder()
	f.waitCinder(isFalse(typ, v1alpha1.ReasonEndpointNotReady))
	unused := f.createUnusedEndpoint()
	f.waitCinder(isFalse(typ, v1alpha1.ReasonConnectionFailed))
	f.cluster.Delete(f, unused)
	f.cluster.Delete(f, binding)
	f.waitEndpointsOfPods()
	f.waitCinder(isFalse(typ, v1alpha1.ReasonAPIUnhealthy))
	f.setAPIResponse("silent")
	f.waitCinder(isFalse(typ, v1alpha1.ReasonHealthCheckTimeout))
	f.setAPIResponse("ok")
	f.waitCinder(isTrue(typ, v1alpha1.ReasonAPIHealthy))
}

// createUnusedEndpoint gives the Service an endpoint that belongs to an ended pod. The API server accepts the
// address, but no connection succeeds.
func (f *caseFixture) createUnusedEndpoint() client.Object {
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
	slice := f.endpointSlice(unusedIP)
	slice.Endpoints[0].TargetRef = &corev1.ObjectReference{Kind: "Pod", Namespace: f.ns, Name: pod.Name}
	f.cluster.Create(f, slice)
	return slice
}

// waitEndpointsOfPods waits until Kubernetes has created an EndpointSlice for the API's Service.
func (f *caseFixture) waitEndpointsOfPods() {
	f.Helper()
	harness.Eventually(f, harness.ReadyTimeout, "the Service has an EndpointSlice", harness.Seldom(func(ctx context.Context) error {
		var list discoveryv1.EndpointSliceList
		err := f.cluster.Client.List(ctx, &list, client.InNamespace(f.ns), client.MatchingLabels{discoveryv1.LabelServiceName: "cinder"})
		if err != nil || len(list.Items) > 0 {
			return err
		}
		// The controller pauses longer after each denied write. A change of the Service ends the pause.
		patch := client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"metadata":{"annotations":{"example.org/retry":%q}}}`, rand.Text()))
		err = f.cluster.Client.Patch(ctx, &corev1.Service{Namespace: f.ns, Name: "cinder"}, patch)
		return cmp.Or(err, errors.New("the controller has not created one yet"))
	}))
}

// setAPIResponse sets the response of the API's pods to the health check.
func (f *caseFixture) setAPIResponse(response string) {
	f.Helper()
	f.lab.Run(f, "health", f.target, "--namespace", f.ns, "--pods", "app.kubernetes.io/component=api", response)
}

// endpointSlice returns an EndpointSlice of the API's Service. The API server's proxy reads this kind.
func (f *caseFixture) endpointSlice(ip string) *discoveryv1.EndpointSlice {
	return &discoveryv1.EndpointSlice{
		Namespace: f.ns, Name: "of-the-test", Labels: map[string]string{discoveryv1.LabelServiceName: "cinder"},
		AddressType: discoveryv1.AddressTypeIPv4,
		Endpoints:   []discoveryv1.Endpoint{{Addresses: []string{ip}}},
		Ports:       []discoveryv1.EndpointPort{{Name: new("api"), Port: new(int32(8776))}},
	}
}

// denyEndpointsOfPods makes the API server reject all EndpointSlices in the namespace except those with
// unusedIP. It returns the binding of the policy.
func (f *caseFixture) denyEndpointsOfPods() client.Object {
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
					APIGroups:  []string{discoveryv1.GroupName}, APIVersions: []string{"v1"}, Resources: []string{"endpointslices"}}},
			},
			Validations: []admissionv1.Validation{{
				Expression: `object.endpoints != null && object.endpoints.exists(e, e.addresses == ["` + unusedIP + `"])`,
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
		err := f.cluster.Client.Create(ctx, f.endpointSlice("192.0.2.8"), client.DryRunAll)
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

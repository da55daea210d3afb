// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package harness

import (
	"context"
	"fmt"
	"testing"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// holdAnnotation keeps a pod on a fake node Pending.
const holdAnnotation = "fake/hold"

// HoldNewPods keeps the new pods Pending for which a CEL expression about "object" is true, until
// the test calls release. It is a stand-in for a bad image, because fake nodes run every image. A
// cluster has one hold at a time.
func (c *Cluster) HoldNewPods(t testing.TB, expression string) (release func()) {
	t.Helper()
	const name = "hold-new-pods"
	policy := &admissionv1.MutatingAdmissionPolicy{
		Name: name,
		Spec: admissionv1.MutatingAdmissionPolicySpec{
			MatchConstraints: &admissionv1.MatchResources{ResourceRules: []admissionv1.NamedRuleWithOperations{{
				Operations: []admissionv1.OperationType{admissionv1.Create},
				APIGroups:  []string{""}, APIVersions: []string{"v1"}, Resources: []string{"pods"},
			}}},
			MatchConditions: []admissionv1.MatchCondition{{Name: "held", Expression: fmt.Sprintf("object.metadata.?name == optional.of(%q) || (%s)", name, expression)}},
			Mutations: []admissionv1.Mutation{{
				PatchType: admissionv1.PatchTypeApplyConfiguration,
				ApplyConfiguration: &admissionv1.ApplyConfiguration{
					Expression: fmt.Sprintf("Object{metadata: Object.metadata{annotations: {%q: 'true'}}}", holdAnnotation),
				},
			}},
			ReinvocationPolicy: admissionv1.NeverReinvocationPolicy,
		},
	}
	binding := &admissionv1.MutatingAdmissionPolicyBinding{
		Name: name, Spec: admissionv1.MutatingAdmissionPolicyBindingSpec{PolicyName: name},
	}
	// The API server learns of a policy with a delay. A dry run shows when it has.
	waitUntilHeld := func(want bool) {
		t.Helper()
		Eventually(t, ReadyTimeout, "the hold of new pods on "+c.Name, func(ctx context.Context) error {
			pod := &corev1.Pod{
				Namespace: metav1.NamespaceDefault, Name: name,
				Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: name, Image: "registry.example.org/none"}}},
			}
			if err := c.Client.Create(ctx, pod, client.DryRunAll); err != nil {
				return err
			}
			if held := pod.Annotations[holdAnnotation] != ""; held != want {
				return fmt.Errorf("held is %t", held)
			}
			return nil
		})
	}
	c.Create(t, policy)
	c.Create(t, binding)
	waitUntilHeld(true)
	return func() {
		t.Helper()
		c.Delete(t, binding)
		c.Delete(t, policy)
		waitUntilHeld(false)
		pods := &corev1.PodList{}
		if err := c.Client.List(t.Context(), pods, client.MatchingFields{"status.phase": string(corev1.PodPending)}); err != nil {
			t.Fatal(err)
		}
		patch := client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"metadata":{"annotations":{%q:null}}}`, holdAnnotation))
		for i := range pods.Items {
			if err := c.Client.Patch(t.Context(), &pods.Items[i], patch); client.IgnoreNotFound(err) != nil {
				t.Fatal(err)
			}
		}
	}
}

// ServicePods returns the pods of the services of a Cinder that are not being deleted, by UID. It
// omits the reporter and the pods of Jobs.
func (c *Cluster) ServicePods(t testing.TB, cinder client.Object) map[types.UID]*corev1.Pod {
	t.Helper()
	list := &corev1.PodList{}
	if err := c.Client.List(t.Context(), list, client.InNamespace(cinder.GetNamespace()), client.MatchingLabels{"app.kubernetes.io/instance": cinder.GetName()}); err != nil {
		t.Fatal(err)
	}
	out := map[types.UID]*corev1.Pod{}
	for i := range list.Items {
		if pod := &list.Items[i]; pod.Labels["pod-template-hash"] != "" && pod.Labels["app.kubernetes.io/component"] != "reporter" && pod.DeletionTimestamp == nil {
			out[pod.UID] = pod
		}
	}
	if len(out) == 0 {
		t.Fatalf("Cinder %s has no pods on %s", client.ObjectKeyFromObject(cinder), c.Name)
	}
	return out
}

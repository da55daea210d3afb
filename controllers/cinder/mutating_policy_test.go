// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"fmt"
	"testing"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

// The mutations of a target. The first one leaves neither the registry nor the tag of an image.
const (
	mirrorImage = `object.spec.template.spec.containers.transformList(i, c, c.image.startsWith("registry."),
		JSONPatch{op: "replace", path: "/spec/template/spec/containers/" + string(i) + "/image", value: "mirror.example.org/c@sha256:" + c.image.split(".")[3]})`
	injectProxy = `object.spec.template.spec.containers[0].name == "proxy" ? [] :
		[JSONPatch{op: "add", path: "/spec/template/spec/containers/0", value: {"name": "proxy", "image": "mesh.example.org/proxy:1"}}]`
	mirroredOld = "mirror.example.org/c@sha256:1"
	mirroredNew = "mirror.example.org/c@sha256:2"
)

// mutateWorkloads makes the cluster change the Deployments of the namespace at each write, and its Jobs at their creation.
func (f *fixture) mutateWorkloads() {
	f.Helper()
	rule := func(group, resource string, operations ...admissionv1.OperationType) admissionv1.NamedRuleWithOperations {
		return admissionv1.NamedRuleWithOperations{
			Operations: operations, APIGroups: []string{group}, APIVersions: []string{"v1"}, Resources: []string{resource}}
	}
	rules := []admissionv1.NamedRuleWithOperations{rule("apps", "deployments", admissionv1.Create, admissionv1.Update), rule("batch", "jobs", admissionv1.Create)}
	f.mutate(rules, func(job *batchv1.Job) bool {
		containers := job.Spec.Template.Spec.Containers
		return len(containers) == 2 && containers[1].Image == mirroredOld
	}, mirrorImage, injectProxy)
}

// mutate gives the namespace a mutating policy, and waits until a new Job shows it.
func (f *fixture) mutate(rules []admissionv1.NamedRuleWithOperations, isMutated func(*batchv1.Job) bool, patches ...string) {
	f.Helper()
	policy := &admissionv1.MutatingAdmissionPolicy{Name: f.ns, Spec: admissionv1.MutatingAdmissionPolicySpec{
		MatchConstraints: &admissionv1.MatchResources{
			NamespaceSelector: &metav1.LabelSelector{MatchLabels: map[string]string{corev1.LabelMetadataName: f.ns}},
			ResourceRules:     rules,
		},
		ReinvocationPolicy: admissionv1.NeverReinvocationPolicy,
	}}
	for _, expression := range patches {
		policy.Spec.Mutations = append(policy.Spec.Mutations, admissionv1.Mutation{PatchType: admissionv1.PatchTypeJSONPatch, JSONPatch: &admissionv1.JSONPatch{Expression: expression}})
	}
	f.create(f.children, policy)
	f.create(f.children, &admissionv1.MutatingAdmissionPolicyBinding{
		Name: f.ns, Spec: admissionv1.MutatingAdmissionPolicyBindingSpec{PolicyName: f.ns},
	})
	testenv.Eventually(f, "the policy to act", func(ctx context.Context) error {
		job := &batchv1.Job{Namespace: f.ns, Name: "probe"}
		job.Spec.Template.Spec = corev1.PodSpec{RestartPolicy: corev1.RestartPolicyNever, Containers: []corev1.Container{{Name: "c", Image: oldImage}}}
		if err := f.children.Create(ctx, job, client.DryRunAll); err != nil {
			return err
		}
		if !isMutated(job) {
			return fmt.Errorf("the Job is %v", job.Spec)
		}
		return nil
	})
}

func (f *fixture) mirroredImageOf(name string) string {
	f.Helper()
	return f.deployment(name).Spec.Template.Spec.Containers[1].Image
}

func TestMutatingPolicy_DoesNotStopAnUpgrade(t *testing.T) {
	t.Parallel()
	f := onTarget(t)
	f.register("edge")
	f.mutateWorkloads()
	f.install()

	// A new hub without any record finds the children of an operator that did not record the image. It holds the
	// upgrade, and serves the installed image.
	f.loseHub()
	f.deleteChild(&corev1.Secret{}, appliedRecord)
	scheduler := f.deployment("cinder-scheduler")
	delete(scheduler.Annotations, render.AnnotationAppliedImage)
	if err := f.children.Update(f.Context(), scheduler); err != nil {
		t.Fatal(err)
	}
	f.cinder(toRelease("2027.2"))
	f.awaitCondition(v1alpha1.ConditionDatabaseReady, metav1.ConditionFalse, v1alpha1.ReasonUpgradePathInvalid)
	f.rollUntil(func(*v1alpha1.Cinder) error {
		return contains(f.deployment("cinder-scheduler").Annotations[render.AnnotationAppliedImage], oldImage)
	})

	// A Job with a mutated template cannot be applied again.
	f.bump()
	f.toPhase(v1alpha1.UpgradePhaseExpanding)
	f.rebuildHub(true, toRelease("2026.2"))
	f.awaitCondition(v1alpha1.ConditionDatabaseReady, metav1.ConditionFalse, v1alpha1.ReasonExpandInProgress)
	f.endJob("cinder-db-expand", true)
	f.endJob("cinder-db-migrate", true)
	f.rollUntil(func(cr *v1alpha1.Cinder) error {
		return contains(string(cr.Status.UpgradePhase)+conditionsText(cr.Status.Conditions), string(v1alpha1.UpgradePhaseContracting))
	})
	for _, w := range rollOrder {
		if got := f.mirroredImageOf(w.name); got != mirroredNew {
			t.Errorf("%s is on %s in the contract phase", w.name, got)
		}
	}
}

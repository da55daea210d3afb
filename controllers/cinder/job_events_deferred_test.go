// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"errors"
	"strings"
	"testing"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

// refuse makes the hub refuse writes to a resource in the test's namespace if the expression is
// false. It waits until attempt is refused. The returned function ends the refusal.
func (f *fixture) refuse(what string, rule admissionv1.RuleWithOperations, expression string, attempt func(context.Context) error) func() {
	f.Helper()
	return f.refuseOn(suite.hub, what, rule, expression, attempt)
}

func (f *fixture) refuseOn(cluster client.Client, what string, rule admissionv1.RuleWithOperations, expression string, attempt func(context.Context) error) func() {
	f.Helper()
	name := strings.ToLower(strings.ReplaceAll(what, " ", "-")) + "-" + f.ns
	policy := &admissionv1.ValidatingAdmissionPolicy{
		Name: name,
		Spec: admissionv1.ValidatingAdmissionPolicySpec{
			MatchConstraints: &admissionv1.MatchResources{
				NamespaceSelector: &metav1.LabelSelector{MatchLabels: map[string]string{corev1.LabelMetadataName: f.ns}},
				ResourceRules:     []admissionv1.NamedRuleWithOperations{{RuleWithOperations: rule}},
			},
			Validations: []admissionv1.Validation{{Expression: expression, Message: what}},
		},
	}
	f.create(cluster, policy)
	f.create(cluster, &admissionv1.ValidatingAdmissionPolicyBinding{
		Name: name,
		Spec: admissionv1.ValidatingAdmissionPolicyBindingSpec{PolicyName: name, ValidationActions: []admissionv1.ValidationAction{admissionv1.Deny}},
	})
	end := func() {
		for _, obj := range []client.Object{
			&admissionv1.ValidatingAdmissionPolicyBinding{Name: name}, policy,
		} {
			if err := client.IgnoreNotFound(cluster.Delete(context.Background(), obj)); err != nil {
				f.Error(err)
			}
		}
	}
	f.Cleanup(end)
	testenv.Eventually(f, "a refusal that says "+what, func(ctx context.Context) error {
		err := attempt(ctx)
		if err == nil {
			return errors.New("the write is admitted")
		}
		return contains(err.Error(), what)
	})
	return end
}

// refuseToRemember makes the hub refuse new annotations that record a reported Job.
func (f *fixture) refuseToRemember() func() {
	f.Helper()
	return f.refuse("no Job is remembered", admissionv1.RuleWithOperations{
		Operations: []admissionv1.OperationType{admissionv1.Update},
		APIGroups:  []string{v1alpha1.GroupVersion.Group}, APIVersions: []string{"*"}, Resources: []string{"cinders"},
	}, "!has(object.metadata.annotations) || object.metadata.annotations.all(key, !key.endsWith('-job-uid') || "+
		"has(oldObject.metadata.annotations) && key in oldObject.metadata.annotations && "+
		"object.metadata.annotations[key] == oldObject.metadata.annotations[key])",
		func(ctx context.Context) error {
			patch := client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"annotations":{"cinder.c5c3.io/last-job-uid":"any"}}}`))
			return suite.hub.Patch(ctx, f.get(), patch, client.DryRunAll)
		})
}

func TestJobEvents_FailedAnnotationIsReportedOnce(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.secrets()
	f.cinder()
	allow := f.refuseToRemember()
	f.backend("nfs-a")
	f.backupBackend("nfs-b")
	f.endJob("cinder-db-sync", true)
	f.awaitReady()
	f.passes()
	f.awaitOneEvent("DBSyncEmissionDeferred", corev1.EventTypeWarning, "cinder-db-sync", "reports its end later", "no Job is remembered")
	if list := f.events("DatabaseSynced"); len(list) > 0 {
		t.Errorf("there is an event for a Job that was not recorded: %+v", list)
	}

	allow()
	f.awaitOneEvent("DatabaseSynced", corev1.EventTypeNormal)
	f.passes()
	f.awaitOneEvent("DBSyncEmissionDeferred", corev1.EventTypeWarning)
}

func TestJobEvents_ReleasedBackendPromisesNoLaterEvent(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.secrets()
	f.cinder()
	b := f.heldBackend("nfs-a")
	f.endJob("cinder-db-sync", true)
	f.awaitReady()
	f.refuseToRemember()
	f.deleteBackend(b)
	f.collect("cinder-volume-nfs-a")
	f.endJob("cinder-nfs-a-service-remove", true)
	f.awaitReleased(b)
	f.awaitOneEvent("ServiceRemoveEmissionDeferred", corev1.EventTypeWarning, "cinder-nfs-a-service-remove", "in no event", "no Job is remembered")
	if note := f.awaitEvent("ServiceRemoveEmissionDeferred"); strings.Contains(note, "later") {
		t.Errorf("%q promises an event that never comes", note)
	}
	if list := f.events("ServiceRemoved"); len(list) > 0 {
		t.Errorf("there is an event for a Job that was not recorded: %+v", list)
	}
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/projection"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

// losePods plays the Deployment controller: no pod is available.
func (f *fixture) losePods(name string) {
	f.Helper()
	testenv.Eventually(f, "write the status of Deployment "+name, func(ctx context.Context) error {
		d := f.deployment(name)
		d.Status.AvailableReplicas, d.Status.ReadyReplicas = 0, 0
		return f.children.Status().Update(ctx, d)
	})
}

// loseDatabaseLogin ends each pass in its first steps: the password is lost together with its copy.
func (f *fixture) loseDatabaseLogin() {
	f.Helper()
	const typ, reason = v1alpha1.ConditionSecretsReady, v1alpha1.ReasonWaitingForDBCredentials
	f.setSecret("db", "password", "")
	f.awaitSays(typ, metav1.ConditionFalse, reason, "the services go on")
	f.deleteChild(&corev1.Secret{}, "cinder-db-connection")
	testenv.Until(f, "a pass without the copy", func() bool { return !strings.Contains(f.awaitCondition(typ, metav1.ConditionFalse, reason), "go on") })
}

func TestConditions_FollowTheWorkloadsWhileThePassEndsEarly(t *testing.T) {
	t.Parallel()
	f := onTarget(t)
	f.register("edge")
	f.install()
	applied := f.get().Generation
	f.loseDatabaseLogin()
	f.update(labelled("a"))
	for _, w := range rollOrder {
		f.losePods(w.name)
		f.awaitSays(w.condition, metav1.ConditionFalse, w.waiting, w.name+" does not have its pods available")
	}
	f.awaitSays(v1alpha1.ConditionCinderAPIReady, metav1.ConditionFalse, v1alpha1.ReasonEndpointNotReady, "no available pod")
	for _, w := range rollOrder {
		f.setRollout(w.name, 0)
	}
	f.awaitCondition(v1alpha1.ConditionDeploymentReady, metav1.ConditionTrue, v1alpha1.ReasonDeploymentReady)
	f.awaitCondition(v1alpha1.ConditionCinderAPIReady, metav1.ConditionTrue, v1alpha1.ReasonAPIHealthy)
	for _, w := range rollOrder {
		// A pass may have read the first Deployments before their rollout, and the API after it.
		testenv.Eventually(f, w.condition, func(context.Context) error {
			if conditions := f.get().Status.Conditions; !meta.IsStatusConditionTrue(conditions, w.condition) {
				return errors.New(conditionsText(conditions))
			}
			return nil
		})
		if got := meta.FindStatusCondition(f.get().Status.Conditions, w.condition); got.Status != metav1.ConditionTrue || got.ObservedGeneration != applied {
			t.Errorf("the condition is %+v, want True for generation %d", got, applied)
		}
	}
}

func TestConditions_NameMissingChildrenWhileThePassEndsEarly(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.install()
	f.update(func(cr *v1alpha1.Cinder) {
		cr.Spec.NetworkPolicy = allow("clients")
		cr.Spec.Autoscaling = &v1alpha1.AutoscalingSpec{MaxReplicas: 5, TargetCPUUtilization: new(int32(80))}
		cr.Spec.Scheduler = &v1alpha1.SchedulerSpec{Deployment: vertical(v1alpha1.VerticalAutoscalingOff)}
	})
	f.awaitReady()
	f.loseDatabaseLogin()

	suite.health.set(f.ns, unhealthy(http.StatusInternalServerError))
	f.awaitCondition(v1alpha1.ConditionCinderAPIReady, metav1.ConditionFalse, v1alpha1.ReasonAPIUnhealthy)
	suite.health.set(f.ns, unhealthy(http.StatusOK))

	vpa := &unstructured.Unstructured{}
	vpa.SetGroupVersionKind(projection.VerticalPodAutoscaler)
	f.deleteChild(vpa, "cinder-scheduler")
	f.deleteChild(&appsv1.Deployment{}, "cinder-scheduler")
	f.deleteChild(&corev1.Service{}, cinderName)
	f.deleteChild(&batchv1.CronJob{}, "cinder-db-purge")
	f.deleteChild(&autoscalingv2.HorizontalPodAutoscaler{}, cinderName)
	f.deleteChild(&networkingv1.NetworkPolicy{}, cinderName)
	backup := f.deployment("cinder-backup")
	f.edit(backup, func() { backup.Spec.Replicas = new(int32(0)) })
	f.setRollout(backup.Name, 0)

	f.awaitSays(v1alpha1.ConditionSchedulerReady, metav1.ConditionFalse, v1alpha1.ReasonWaitingForScheduler, "cinder-scheduler does not exist")
	f.awaitSays(v1alpha1.ConditionBackupServiceReady, metav1.ConditionFalse, v1alpha1.ReasonWaitingForBackupService, "scaled to zero")
	f.awaitSays(v1alpha1.ConditionDeploymentReady, metav1.ConditionFalse, v1alpha1.ReasonWaitingForDeployment, "Service "+f.ns)
	f.awaitSays(v1alpha1.ConditionCinderAPIReady, metav1.ConditionFalse, v1alpha1.ReasonEndpointNotReady, "Service "+f.ns)
	for typ, kind := range map[string]string{
		v1alpha1.ConditionDBPurgeReady: "CronJob", v1alpha1.ConditionHPAReady: "HorizontalPodAutoscaler",
		v1alpha1.ConditionVPAReady: "VerticalPodAutoscaler", v1alpha1.ConditionNetworkPolicyReady: "NetworkPolicy",
	} {
		f.awaitSays(typ, metav1.ConditionUnknown, v1alpha1.ReasonPending, kind+" "+f.ns, "does not exist")
	}
	f.awaitSays(v1alpha1.ConditionReady, metav1.ConditionFalse, v1alpha1.ReasonNotAllReady, "password")

	f.setSecret("db", "password", "secret")
	f.awaitReady()
}

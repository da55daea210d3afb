// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"fmt"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func TestSecrets_AllMissingOnesAreNamed(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.secret("ceph", map[string]string{"key": cephKey("ceph")})
	f.rbdBackend("rbd-a", "cinder", "ceph")
	f.cinder(withKeystone)
	f.awaitSays(v1alpha1.ConditionSecretsReady, metav1.ConditionFalse, v1alpha1.ReasonWaitingForDBCredentials,
		"4 Secrets are missing or lack keys: bus (transport_url), ceph (userKey), db (password, username), user (pw)")

	f.secrets()
	f.secret("user", map[string]string{"pw": "secret"})
	f.endJob("cinder-db-sync", true)
	// The backend exists, so the user must not be told to create one.
	f.awaitSays(v1alpha1.ConditionVolumeServicesReady, metav1.ConditionFalse, v1alpha1.ReasonNoBackends, "BackendsReady says why")
}

// The edit may not fit the copy, so not even a repair applies it.
func TestMissingSecret_HoldsAnEditOfTheCinder(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.install()
	f.deleteChild(&corev1.Secret{}, "db")
	f.awaitCondition(v1alpha1.ConditionSecretsReady, metav1.ConditionFalse, v1alpha1.ReasonWaitingForDBCredentials)
	f.update(labelled("held"))
	f.awaitSays(v1alpha1.ConditionUpToDate, metav1.ConditionFalse, v1alpha1.ReasonUpgradeHeld, "/db does not exist")
	f.deleteChild(&appsv1.Deployment{}, cinderName)
	var api appsv1.Deployment
	if f.awaitChild(&api, cinderName); strings.Contains(fmt.Sprint(api.Spec.Template.Labels), "held") {
		t.Errorf("the API has the edit: %v", api.Spec.Template.Labels)
	}
}

func TestMissingSecret_HoldsNoAbort(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.install()
	f.bump()
	f.toPhase(v1alpha1.UpgradePhaseRollingUpdate)
	f.deleteChild(&corev1.Secret{}, "db")
	f.awaitCondition(v1alpha1.ConditionSecretsReady, metav1.ConditionFalse, v1alpha1.ReasonWaitingForDBCredentials)
	f.update(toRelease("2026.1"))
	f.awaitImage("cinder-scheduler", oldImage)
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package faults

import (
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

var credentialCases = []reasonCase{
	{"credentials", onHub, (*caseFixture).credentials},
	{"unknown-target", "nowhere", (*caseFixture).unknownTarget},
}

func withKeystone(c *v1alpha1.Cinder) {
	c.Spec.KeystoneEndpoint = "https://keystone.example.org/v3"
	c.Spec.ServiceUser = &v1alpha1.ServiceUserSpec{SecretRef: v1alpha1.SecretRefSpec{Name: "user"}}
}

func (f *caseFixture) createSecret(name string, data map[string]string) {
	f.Helper()
	f.cluster.Create(f, &corev1.Secret{Namespace: f.ns, Name: name, StringData: data})
}

func (f *caseFixture) createServiceUser() {
	f.Helper()
	f.createSecret("user", map[string]string{"password": "secret"})
}

// credentials checks a Cinder that waits for its Secrets, one after the other, and then for its
// configuration.
func (f *caseFixture) credentials() {
	f.createCinder(withKeystone, func(c *v1alpha1.Cinder) {
		c.Spec.SecretStoreRef = &v1alpha1.SecretStoreRefSpec{Kind: v1alpha1.SecretStoreKindNamespaced, Name: "vault"}
		c.Spec.Database.SecretRef.Name, c.Spec.Messaging.SecretRef.Name = "db", "bus"
		c.Spec.PolicyOverrides = &v1alpha1.PolicySpec{ConfigMapRef: &v1alpha1.ConfigMapRefSpec{Name: "policy"}}
	})
	typ := v1alpha1.ConditionSecretsReady
	f.waitCinder(isFalse(typ, v1alpha1.ReasonSecretStoreNotReady), isFalse(v1alpha1.ConditionReady, v1alpha1.ReasonNotAllReady), notStarted())
	setReady(f, f.cluster, f.createUnstructured("SecretStore", storeVersion, "vault", fakeStore))
	f.waitCinder(isFalse(typ, v1alpha1.ReasonWaitingForDBCredentials))
	f.createSecret("db", map[string]string{"username": "cinder", "password": "secret"})
	f.waitCinder(isFalse(typ, v1alpha1.ReasonWaitingForServiceUserCredentials))
	f.createServiceUser()
	f.waitCinder(isFalse(typ, v1alpha1.ReasonWaitingForMessagingCredentials))
	f.createSecret("bus", map[string]string{"transport_url": "rabbit://u:p@rabbit/" + f.ns})
	f.waitCinder(isFalse(typ, v1alpha1.ReasonConfigError), isFalse(v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonWaitingForConfig))
	f.cluster.Create(f, &corev1.ConfigMap{Namespace: f.ns, Name: "policy", Data: map[string]string{"policy.yaml": "{}"}})
	f.waitCinder(isTrue(typ, v1alpha1.ReasonSecretsAvailable), isTrue(v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonDatabaseSynced))

	// On the hub, the operator also looks for an ExternalSecret that will create the missing
	// Secret.
	b := harness.Backend(f.cinder, "ceph")
	b.Spec.Type, b.Spec.NFS, b.Spec.RBD = v1alpha1.CinderBackendTypeRBD, nil, &v1alpha1.RBDBackendSpec{RBDPoolSpec: rbdPool("volumes")}
	f.lab.Hub.Create(f, b)
	f.wait(b, satelliteKind(v1alpha1.KindCinderBackend).isFalse(v1alpha1.ConditionCredentialsReady, v1alpha1.ReasonWaitingForCredentials)...)
}

// unknownTarget checks a Cinder with backends whose target is not registered.
func (f *caseFixture) unknownTarget() {
	f.createCinder()
	// The test creates the backends later. Otherwise they could first wait for the Cinder.
	f.waitCinder(isFalse(v1alpha1.ConditionSecretsReady, v1alpha1.ReasonTargetClusterUnavailable), notStarted())
	b, bb := harness.Backend(f.cinder, "nfs"), harness.BackupBackend(f.cinder, "backups")
	f.lab.Hub.Create(f, b)
	f.lab.Hub.Create(f, bb)
	f.wait(b, targetUnavailable(v1alpha1.KindCinderBackend)...)
	f.wait(bb, targetUnavailable(v1alpha1.KindCinderBackupBackend)...)
}

// targetUnavailable returns the conditions of a backend whose Cinder has an unavailable target.
func targetUnavailable(kind string) []reasonRow {
	return append(
		reasonRows(kind, v1alpha1.ConditionCredentialsReady, metav1.ConditionFalse, v1alpha1.ReasonTargetClusterUnavailable),
		reasonRows(kind, v1alpha1.ConditionConfigProjected, metav1.ConditionUnknown, v1alpha1.ReasonPending)...,
	)
}

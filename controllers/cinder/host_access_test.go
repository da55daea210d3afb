// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"fmt"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

func (f *fixture) awaitPrivileged(deployment string, want bool) {
	f.Helper()
	testenv.Eventually(f, "the privileges of Deployment "+deployment, func(ctx context.Context) error {
		var d appsv1.Deployment
		if err := f.children.Get(ctx, client.ObjectKey{Namespace: f.ns, Name: deployment}, &d); err != nil {
			return err
		}
		if got := ptr.Deref(d.Spec.Template.Spec.Containers[0].SecurityContext.Privileged, false); got != want {
			return fmt.Errorf("privileged is %t", got)
		}
		return nil
	})
}

// No webhook runs in this suite.
func TestHostAccess_FollowsTheRegistration(t *testing.T) {
	t.Parallel()
	const volume, backup = "cinder-volume-array", "cinder-backup"
	f := onTarget(t)
	registration := f.register("edge")
	allow := func(namespaces string) {
		f.edit(registration, func() { registration.Data[v1alpha1.RegistrationKeyHostAccessNamespaces] = []byte(namespaces) })
	}
	awaitRefusal := func(parts ...string) {
		f.awaitSays(v1alpha1.ConditionBackendsReady, metav1.ConditionFalse, v1alpha1.ReasonWaitingForBackends,
			append(parts, "spec.driver.hostAccess is not allowed in namespace "+f.ns, "hostAccessNamespaces of the Secret")...)
	}
	allow("another")
	f.install()
	b := f.driverBackend("array")
	f.awaitPrivileged(volume, false)

	f.edit(b, func() { b.Spec.Driver.HostAccess = &v1alpha1.HostAccessSpec{Backups: true} })
	awaitRefusal("keeps its last configuration")
	f.awaitPrivileged(volume, false)
	f.awaitPrivileged(backup, false)

	allow("another," + f.ns)
	f.awaitPrivileged(volume, true)
	f.awaitPrivileged(backup, true)
	f.awaitPrivileged("cinder-volume-nfs-a", false)

	// A tenant cannot keep the pods by making a step wait.
	if err := f.children.Delete(f.Context(), &corev1.Secret{Namespace: f.ns, Name: "db"}); err != nil {
		t.Fatal(err)
	}
	f.awaitCondition(v1alpha1.ConditionSecretsReady, metav1.ConditionFalse, v1alpha1.ReasonWaitingForDBCredentials)
	allow("")
	f.collect(volume)
	f.collect(backup)
	f.secret("db", map[string]string{"username": "cinder", "password": "p@ss$word"})
	awaitRefusal()
	f.awaitPrivileged(backup, false)
	f.noChild(&appsv1.Deployment{}, volume)
}

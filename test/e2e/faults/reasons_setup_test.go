// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package faults

import (
	"context"
	"fmt"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
	"c5c3.io/cinder-operator/test/testutil/servertest"
)

var setupCases = []reasonCase{
	{"setup", onPlain, (*caseFixture).setupJobs},
	{"lock-server", onPlain, (*caseFixture).lockServer},
	{"notifications", onPlain, (*caseFixture).notifications},
	{"api-tls", onHub, (*caseFixture).apiTLS},
}

// setupJobs checks that no result of a setup Job keeps the Cinder from being Ready.
func (f *caseFixture) setupJobs() {
	const types = v1alpha1.ConditionVolumeTypesReady
	end := func(job string, flags ...string) {
		f.lab.Run(f, append([]string{"job-end", f.cluster.Name, "--namespace", f.ns, "--job", job}, flags...)...)
	}
	end("cinder-registration", "--exit-code", "10", "--message", `[{"refusal":"a conflict"}]`)
	end("cinder-volume-types", "--hold")
	f.createServiceUser()
	f.createCinder(withKeystone, func(c *v1alpha1.Cinder) {
		c.Spec.Region = "north"
		c.Spec.Registration = &v1alpha1.RegistrationSpec{AdminSecretRef: v1alpha1.SecretNameRefSpec{Name: "admin"}}
		c.Spec.InternalTenant = &v1alpha1.InternalTenantSpec{ProjectName: "cache"}
		c.Spec.VolumeTypes = []v1alpha1.VolumeTypeSpec{{Name: "standard"}}
	})
	f.lab.Hub.Create(f, harness.Backend(f.cinder, "nfs"))
	f.waitCinder(isFalse(v1alpha1.ConditionRegistered, v1alpha1.ReasonSetupRefused),
		isTrue(v1alpha1.ConditionInternalTenantReady, v1alpha1.ReasonSetupComplete), isUnknown(types, v1alpha1.ReasonSetupInProgress))
	f.waitJobRuns("cinder-volume-types")

	// Without a message, the Job has no results.
	end("cinder-volume-types", "--exit-code", "10")
	job := &batchv1.Job{Namespace: f.ns, Name: "cinder-volume-types"}
	f.deleteInBackground(job)
	f.waitCinder(isFalse(types, v1alpha1.ReasonSetupJobFailed), isTrue(v1alpha1.ConditionReady, v1alpha1.ReasonAllReady))
	end("cinder-volume-types", "--clear")
	f.deleteInBackground(job)
	f.waitCinder(isTrue(types, v1alpha1.ReasonSetupComplete))
}

func (f *caseFixture) notifications() {
	const typ = v1alpha1.ConditionNotificationsReady
	ready := isTrue(v1alpha1.ConditionReady, v1alpha1.ReasonAllReady)
	f.createCinder(func(c *v1alpha1.Cinder) {
		c.Spec.Notifications = &v1alpha1.NotificationsSpec{SecretRef: *c.Spec.Messaging.SecretRef, UsageAudit: v1alpha1.UsageAuditMonthly}
	})
	f.lab.Hub.Create(f, harness.Backend(f.cinder, "nfs"))
	f.waitCinder(ready, isTrue(typ, v1alpha1.ReasonBusAvailable))
	f.report("no-bus")
	f.waitCinder(ready, isFalse(typ, v1alpha1.ReasonBusUnavailable))
	f.report("no-consumer")
	f.waitCinder(ready, isFalse(typ, v1alpha1.ReasonNoConsumer))
	setStatus(f, f.cluster, newUnstructured("CronJob", "batch/v1", f.ns, "cinder-usage-audit"), map[string]any{"lastScheduleTime": time.Now().UTC().Format(time.RFC3339)})
	f.waitCinder(ready, isFalse(typ, v1alpha1.ReasonUsageAuditFailed))
}

func (f *caseFixture) lockServer() {
	f.cluster.Create(f, &corev1.Secret{Namespace: f.ns, Name: "locks", StringData: map[string]string{"backend_url": "redis://valkey"}})
	f.createCinder(func(c *v1alpha1.Cinder) {
		c.Spec.Coordination = &v1alpha1.CoordinationSpec{SecretRef: v1alpha1.SecretRefSpec{Name: "locks"}}
	})
	f.lab.Hub.Create(f, harness.Backend(f.cinder, "nfs"))
	f.lab.WaitReported(f, f.cinder)
	f.report("no-locks")
	f.waitCinder(isFalse(v1alpha1.ConditionServicesUp, v1alpha1.ReasonLockServerUnavailable))
}

// apiTLS follows a certificate that comes late, loses its authority, and then its key.
func (f *caseFixture) apiTLS() {
	unusable := isFalse(v1alpha1.ConditionSecretsReady, v1alpha1.ReasonWaitingForCertificate)
	f.createServiceUser()
	f.createCinder(withKeystone, withGateway, func(c *v1alpha1.Cinder) {
		c.Spec.API = &v1alpha1.APISpec{TLS: &v1alpha1.APITLSSpec{SecretRef: v1alpha1.SecretNameRefSpec{Name: "tls"}}}
	})
	f.waitCinder(unusable)
	ca := servertest.CA(f.T)
	pair := ca.Issue(f.T, "api", "cinder."+f.ns+".svc")
	secret := &corev1.Secret{
		Namespace: f.ns, Name: "tls",
		Data: map[string][]byte{"ca.crt": ca.CertPEM, corev1.TLSCertKey: pair.CertPEM, corev1.TLSPrivateKeyKey: pair.KeyPEM},
	}
	f.cluster.Create(f, secret)
	f.acceptRoute()
	f.waitCinder(isFalse(v1alpha1.ConditionHTTPRouteReady, v1alpha1.ReasonBackendTLSNotAccepted))

	harness.Change(f, f.cluster, secret, func(s *corev1.Secret) { delete(s.Data, "ca.crt") })
	policy := newUnstructured("BackendTLSPolicy", routeVersion, f.ns, "cinder")
	harness.Eventually(f, harness.ReadyTimeout, "the policy trusts the public authorities", func(context.Context) error {
		f.cluster.Get(f, client.ObjectKeyFromObject(policy), policy)
		if trusted, _, _ := unstructured.NestedString(policy.Object, "spec", "validation", "wellKnownCACertificates"); trusted != "System" {
			return fmt.Errorf("its spec is %v", policy.Object["spec"])
		}
		return nil
	})

	// The later steps still run.
	harness.Change(f, f.cluster, secret, func(s *corev1.Secret) { s.Data[corev1.TLSPrivateKeyKey] = ca.Issue(f.T, "other").KeyPEM })
	f.waitCinder(unusable)
	f.changeCinder(func(c *v1alpha1.Cinder) { c.Spec.Gateway = nil })
	f.waitCinder(unusable, isTrue(v1alpha1.ConditionHTTPRouteReady, v1alpha1.ReasonHTTPRouteNotRequired))
}

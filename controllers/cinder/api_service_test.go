// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"errors"
	"fmt"
	"testing"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/test/testutil/servertest"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

func (f *fixture) apiService() *corev1.Service {
	f.Helper()
	service := &corev1.Service{}
	f.awaitChild(service, cinderName)
	return service
}

func TestLoadBalancer_ReachesNoPodWithoutAuthentication(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.install()
	isPublished := func(want bool) error {
		policy := &networkingv1.NetworkPolicy{}
		f.awaitChild(policy, cinderName)
		if typ, rules := f.apiService().Spec.Type, policy.Spec.Ingress; (typ == corev1.ServiceTypeLoadBalancer) != want || (len(rules) == 2) != want {
			return fmt.Errorf("the Service has the type %s, and the policy the rules %v", typ, rules)
		}
		return nil
	}
	f.secret("user", map[string]string{"pw": "secret"})
	f.update(func(cr *v1alpha1.Cinder) {
		withKeystone(cr)
		cr.Spec.API = &v1alpha1.APISpec{Service: &v1alpha1.APIServiceSpec{Type: corev1.ServiceTypeLoadBalancer, LoadBalancerSourceRanges: []v1alpha1.CIDR{"192.0.2.0/24"}}}
		cr.Spec.NetworkPolicy = &v1alpha1.NetworkPolicySpec{Ingress: []v1alpha1.NetworkPolicyIngressSource{{}}}
	})
	f.awaitSays(v1alpha1.ConditionDeploymentReady, metav1.ConditionFalse, v1alpha1.ReasonWaitingForDeployment, "the load balancer waits")
	if err := isPublished(false); err != nil {
		t.Fatal(err)
	}
	f.rollUntil(func(*v1alpha1.Cinder) error { return isPublished(true) })
	f.awaitSays(v1alpha1.ConditionDeploymentReady, metav1.ConditionTrue, v1alpha1.ReasonDeploymentReady, "has no address")

	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.KeystoneEndpoint, cr.Spec.ServiceUser, cr.Spec.API = "", nil, nil })
	testenv.Eventually(f, "an API without authentication", func(context.Context) error {
		if workload.AsksKeystone(f.deployment(cinderName).Spec.Template) {
			return errors.New("it still asks Keystone")
		}
		return nil
	})
	if err := isPublished(false); err != nil {
		t.Error(err)
	}
}

func TestAPICertificate_ComesAfterTheServiceAndOutlastsABadRenewal(t *testing.T) {
	t.Parallel()
	const annotation = "service.beta.openshift.io/serving-cert-secret-name"
	f := onHub(t)
	f.secrets()
	f.backend("nfs-a")
	f.cinder(func(cr *v1alpha1.Cinder) {
		cr.Spec.API = &v1alpha1.APISpec{
			TLS:     &v1alpha1.APITLSSpec{SecretRef: v1alpha1.SecretNameRefSpec{Name: "tls"}},
			Service: &v1alpha1.APIServiceSpec{Annotations: map[string]string{annotation: "tls", corev1.AnnotationLoadBalancerSourceRangesKey: "192.0.2.0/24"}},
		}
	})
	if service := f.apiService(); service.Annotations[annotation] != "tls" || *service.Spec.IPFamilyPolicy != corev1.IPFamilyPolicyPreferDualStack {
		t.Fatalf("the Service is %v", service)
	}
	ca := servertest.CA(t)
	pair := ca.Issue(t, "api", "cinder."+f.ns+".svc")
	f.secret("tls", map[string]string{"ca.crt": string(ca.CertPEM), corev1.TLSCertKey: string(pair.CertPEM), corev1.TLSPrivateKeyKey: string(pair.KeyPEM)})
	f.endJob(syncJob, true)
	f.awaitReady()
	before := f.deployment(cinderName).Generation

	other, err := servertest.NewAuthority()
	if err != nil {
		t.Fatal(err)
	}
	f.setSecret("tls", "ca.crt", string(other.CertPEM))
	f.awaitSays(v1alpha1.ConditionSecretsReady, metav1.ConditionFalse, v1alpha1.ReasonWaitingForCertificate, "unknown authority", "keeps its last certificate")
	if f.passes(); f.deployment(cinderName).Generation != before {
		t.Error("the API has restarted")
	}
}

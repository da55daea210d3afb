// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package network

import (
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
)

// BackendTLSPolicy renders the policy that lets a Gateway verify the API under a host name. The ConfigMap has the
// certificate authority, unless that is a public one. It also owns the policy.
func BackendTLSPolicy(c *v1alpha1.Cinder, hostname string, authority *corev1.ConfigMap) *gatewayv1.BackendTLSPolicy {
	validation := gatewayv1.BackendTLSPolicyValidation{Hostname: gatewayv1.PreciseHostname(hostname)}
	if authority.Data[v1alpha1.DefaultCABundleKey] == "" {
		validation.WellKnownCACertificates = new(gatewayv1.WellKnownCACertificatesSystem)
	} else {
		validation.CACertificateRefs = []gatewayv1.LocalObjectReference{{Kind: "ConfigMap", Name: gatewayv1.ObjectName(authority.Name)}}
	}
	return &gatewayv1.BackendTLSPolicy{
		APIVersion: gatewayv1.GroupVersion.String(), Kind: "BackendTLSPolicy",
		Name: c.Name, Namespace: c.TargetNamespace(), Labels: render.Labels(c.Name, render.ComponentAPI),
		OwnerReferences: []metav1.OwnerReference{{APIVersion: "v1", Kind: "ConfigMap", Name: authority.Name, UID: authority.UID}},
		Spec: gatewayv1.BackendTLSPolicySpec{
			TargetRefs: []gatewayv1.LocalPolicyTargetReferenceWithSectionName{{
				Kind: "Service", Name: gatewayv1.ObjectName(c.Name),
			}},
			Validation: validation,
		},
	}
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder

import (
	"context"
	"crypto/tls"
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/conf"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// reconcileAPICertificate copies the certificate of spec.api.tls into an immutable Secret. So a renewal is a rollout,
// and no pod gets a certificate that does not fit its key.
func reconcileAPICertificate(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	spec, base := p.Cinder.Spec.APITLS(), render.APICertificateBase(p.Cinder.Name)
	if spec == nil && p.Cinder.Paused() {
		return ctrl.Result{}, nil
	}
	if spec == nil {
		return ctrl.Result{}, p.Scope.DeleteUnusedRevisions(ctx, &corev1.Secret{}, base)
	}
	secret, message, err := p.ReadCredentials(ctx, spec.SecretRef.Name, corev1.TLSCertKey, corev1.TLSPrivateKeyKey)
	if err != nil {
		return ctrl.Result{}, err
	}
	if message != "" {
		return keepAPICertificate(ctx, p, message)
	}
	data, err := readAPICertificate(p, secret.Data)
	if err != nil {
		return keepAPICertificate(ctx, p,
			fmt.Sprintf("Secret %s/%s of spec.api.tls on %s is unusable: %s; correct or renew it", secret.Namespace, secret.Name, p.Target, err))
	}
	if p.Cinder.Paused() {
		return ctrl.Result{}, nil
	}
	if p.Facts.APICertificateName, err = p.ApplyRevision(ctx, base, pass.DerivedSecret(p.Cinder, base, data)); err != nil {
		return ctrl.Result{}, err
	}
	return ctrl.Result{}, p.Scope.PruneRevisions(ctx, &corev1.Secret{}, base, p.Facts.APICertificateName)
}

// keepAPICertificate lets the pass go on with the certificate that the pods have, so that they still get other credentials.
func keepAPICertificate(ctx context.Context, p *pass.Pass, problem string) (ctrl.Result, error) {
	live := &appsv1.Deployment{}
	if err := p.Scope.GetShared(ctx, p.Cinder.Name, live); client.IgnoreNotFound(err) != nil {
		return ctrl.Result{}, err
	}
	p.Facts.APICertificateName = workload.MountedAPICertificate(live.Spec.Template)
	if p.Facts.APICertificateName == "" || p.Cinder.Paused() {
		return p.WaitForSecrets(v1alpha1.ReasonWaitingForCertificate, problem)
	}
	p.Facts.CertificateProblem = problem + "; the API keeps its last certificate"
	return ctrl.Result{}, nil
}

// readAPICertificate notes the certificate and its authority in the facts, and returns the data of the copy.
func readAPICertificate(p *pass.Pass, data map[string][]byte) (map[string][]byte, error) {
	certificate, key := data[corev1.TLSCertKey], data[corev1.TLSPrivateKeyKey]
	pair, err := tls.X509KeyPair(certificate, key)
	if err != nil {
		return nil, err
	}
	// No probe verifies the certificate, so only this check tells that clients fail.
	if p.Now().After(pair.Leaf.NotAfter) {
		return nil, fmt.Errorf("the certificate has expired at %s", pair.Leaf.NotAfter.Format(time.RFC3339))
	}
	p.Facts.APICertificate = pair.Leaf
	if authority := data[v1alpha1.DefaultCABundleKey]; len(authority) > 0 {
		if p.Facts.APIAuthority, err = conf.CABundle(string(authority)); err != nil {
			return nil, fmt.Errorf("the key %q: %w", v1alpha1.DefaultCABundleKey, err)
		}
	}
	chain, err := conf.CABundle(string(certificate))
	return map[string][]byte{
		corev1.TLSCertKey: certificate, corev1.TLSPrivateKeyKey: key, render.KeyTrustedCertificates: []byte(chain + p.Facts.APIAuthority),
	}, err
}

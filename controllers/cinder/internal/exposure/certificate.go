// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package exposure

import (
	"context"
	"fmt"
	"net/url"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/inputs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/network"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// Certificate copies the certificate of spec.api.tls into an immutable Secret. So a renewal is a rollout,
// and no pod gets a certificate that does not fit its key.
func (s *Steps) Certificate(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	spec, base := p.Cinder.Spec.APITLS(), render.APICertificateBase(p.Cinder.Name)
	if spec == nil && p.Cinder.Paused() {
		return ctrl.Result{}, nil
	}
	if spec == nil {
		return ctrl.Result{}, p.Scope.DeleteUnusedRevisions(ctx, &corev1.Secret{}, base)
	}
	secret, message, err := inputs.Secret(ctx, p, spec.SecretRef.Name, corev1.TLSCertKey, corev1.TLSPrivateKeyKey)
	if err != nil {
		return ctrl.Result{}, err
	}
	if message != "" {
		return s.keepAPICertificate(ctx, p, message)
	}
	mounted, err := mountedAPICertificate(ctx, p)
	if err != nil {
		return ctrl.Result{}, err
	}
	next, err := parseAPICertificate(secret.Data)
	if err == nil && p.Now().After(next.leaf.NotAfter) {
		err = fmt.Errorf("the certificate has expired at %s", next.leaf.NotAfter.Format(time.RFC3339))
	}
	unusable := fmt.Sprintf("Secret %s/%s of spec.api.tls on %s is unusable", secret.Namespace, secret.Name, p.Target)
	if err != nil {
		return s.keepAPICertificate(ctx, p, fmt.Sprintf("%s: %s; correct or renew it", unusable, err))
	}
	if err := next.checkAsSuccessor(mounted.Data, apiNames(p.Cinder), p.Now()); err != nil {
		return s.keepAPICertificate(ctx, p, fmt.Sprintf("%s: %s; correct it, or delete Secret %s to use it anyway", unusable, err, mounted.Name))
	}
	s.certificate, s.authority = next.leaf, next.authority
	if p.Cinder.Paused() {
		return ctrl.Result{}, nil
	}
	if p.Facts.APICertificateName, err = p.ApplyRevision(ctx, base, pass.DerivedSecret(p.Cinder, base, next.data)); err != nil {
		return ctrl.Result{}, err
	}
	return ctrl.Result{}, p.Scope.PruneRevisions(ctx, &corev1.Secret{}, base, p.Facts.APICertificateName)
}

// mountedAPICertificate returns the copy that the API pods have. Its name is empty if they have none, and it has no data
// if somebody has deleted it.
func mountedAPICertificate(ctx context.Context, p *pass.Pass) (*corev1.Secret, error) {
	live := &appsv1.Deployment{}
	if err := p.Scope.GetShared(ctx, p.Cinder.Name, live); err != nil {
		return &corev1.Secret{}, client.IgnoreNotFound(err)
	}
	secret := &corev1.Secret{}
	if secret.Name = workload.MountedAPICertificate(live.Spec.Template); secret.Name == "" {
		return secret, nil
	}
	return secret, client.IgnoreNotFound(p.Scope.GetShared(ctx, secret.Name, secret))
}

// keepAPICertificate lets the pass go on with the certificate that the pods have, so that they still get other credentials.
func (s *Steps) keepAPICertificate(ctx context.Context, p *pass.Pass, problem string) (ctrl.Result, error) {
	mounted, err := mountedAPICertificate(ctx, p)
	switch {
	case err != nil:
		return ctrl.Result{}, err
	case p.Cinder.Paused():
		return inputs.Wait(p, v1alpha1.ReasonWaitingForCertificate, problem)
	case mounted.Name == "":
		// Some issuers act on an annotation of the Service.
		if _, err := ApplyService(ctx, p); err != nil {
			return ctrl.Result{}, err
		}
		return inputs.WaitIfNew(p, v1alpha1.ReasonWaitingForCertificate, problem)
	}
	p.Facts.APICertificateName = mounted.Name
	s.certificateProblem = problem + "; the API keeps its last certificate"
	p.PollAfter(p.Intervals.SecretPolling) // time alone can make a certificate valid
	return ctrl.Result{}, nil
}

// serviceNames returns the long and the short host name of the API's Service.
func serviceNames(cr *v1alpha1.Cinder) []string {
	service := network.ServiceHost(cr)
	return []string{service, strings.TrimSuffix(service, ".cluster.local")}
}

// apiNames returns the host names under which clients reach the API.
func apiNames(cr *v1alpha1.Cinder) []string {
	names := serviceNames(cr)
	if catalog := cr.Spec.Registration; catalog != nil {
		for _, address := range []v1alpha1.CatalogURL{catalog.PublicURL, catalog.InternalURL} {
			if parsed, err := url.Parse(string(address)); err == nil && parsed.Host != "" {
				names = append(names, parsed.Hostname())
			}
		}
	}
	return names
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package targets

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/rand"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/internal/plugin/cli"
)

// annotationRegistration is the annotation with the ID of the registration that a token or the binding
// of a user belongs to. A cluster can be registered on two hubs, or twice on one hub. The ID makes sure
// that each registration deletes only its own objects.
const annotationRegistration = "cinder.openstack.c5c3.io/registration"

// newToken creates a Secret that Kubernetes fills with a token of the account. Every run creates a
// new token, so that the operator can switch to it before the old token is deleted.
func (a *access) newToken(ctx context.Context, registration string) (*corev1.Secret, error) {
	s := a.token.DeepCopy()
	s.Name += "-" + rand.String(5)
	s.Annotations[annotationRegistration] = registration
	if err := a.target.Create(ctx, s, cli.FieldOwner); err != nil {
		return nil, fmt.Errorf("create Secret %s/%s on the target: %w", s.Namespace, s.Name, err)
	}
	return s, nil
}

// filled returns an empty string once the Secret contains the token, and a description of the
// problem before.
func (a *access) filled(ctx context.Context, s *corev1.Secret) (lacks string, err error) {
	if err := a.target.Get(ctx, client.ObjectKeyFromObject(s), s); err != nil {
		return "", fmt.Errorf("get Secret %s/%s on the target: %w", s.Namespace, s.Name, err)
	}
	if len(s.Data[corev1.ServiceAccountTokenKey]) == 0 {
		return fmt.Sprintf("Secret %s/%s on the target has no token. Check the log of the target's kube-controller-manager, which writes the token", s.Namespace, s.Name), nil
	}
	return "", nil
}

// tokens returns the tokens of the account. ours are the tokens that the plugin created for this
// registration. others may belong to another hub, or to a registration that somebody wrote by hand.
func (a *access) tokens(ctx context.Context, registration string) (ours, others []corev1.Secret, err error) {
	list := &corev1.SecretList{}
	if err := a.target.List(ctx, list, client.InNamespace(accountNamespace), client.MatchingFields{"type": string(corev1.SecretTypeServiceAccountToken)}); err != nil {
		return nil, nil, fmt.Errorf("list the Secrets in namespace %s on the target: %w", accountNamespace, err)
	}
	for _, s := range list.Items {
		switch {
		case s.Annotations[corev1.ServiceAccountNameKey] != accountName:
		case s.Annotations[annotationRegistration] == registration:
			ours = append(ours, s)
		default:
			others = append(others, s)
		}
	}
	return ours, others, nil
}

// revoke deletes the Secrets of the tokens, which makes the tokens invalid. It keeps the Secret
// with the name keep.
func (a *access) revoke(ctx context.Context, tokens []corev1.Secret, keep string) error {
	for i := range tokens {
		s := &tokens[i]
		if s.Name == keep {
			continue
		}
		if err := a.target.Delete(ctx, s, client.Preconditions{UID: &s.UID}); client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("delete the old token, Secret %s/%s on the target: %w", s.Namespace, s.Name, err)
		}
	}
	return nil
}

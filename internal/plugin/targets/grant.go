// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package targets

import (
	"context"
	"time"

	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// grantTimeout limits how long register waits for the token of the account, and for its
// permissions.
const grantTimeout = 30 * time.Second

// grant gives the operator its roles on the target. It then checks the permissions with the
// credential that the operator will use.
func (r *register) grant(ctx context.Context) error {
	switch r.authentication {
	case v1alpha1.AuthenticationHubToken:
		user, err := r.tryHubToken(ctx)
		if err != nil {
			return err
		}
		r.account.bindTo(user, r.id)
	case v1alpha1.AuthenticationImpersonation:
		r.account.bindTo(v1alpha1.ImpersonatedUser, r.id)
	case v1alpha1.AuthenticationKubeconfig:
		return inOrder(ctx, r.applyAccount, r.createToken, r.checkPermissions)
	}
	return inOrder(ctx, r.applyAccount, r.checkPermissions)
}

func (r *register) applyAccount(ctx context.Context) error {
	if err := applyAll(ctx, r.target, r.account.objects); err != nil {
		return err
	}
	if r.account.user != "" {
		r.progress.Done("Bound the operator's roles to %s on the target", r.account.subject())
	} else {
		r.progress.Done("Applied %s and its roles on the target", r.account.subject())
	}
	return nil
}

// createToken creates a token of the ServiceAccount, and puts it into the registration.
func (r *register) createToken(ctx context.Context) error {
	secret, err := r.account.newToken(ctx, r.id)
	if err != nil {
		return err
	}
	err = r.progress.Wait(ctx, grantTimeout, "a token of the account", func(ctx context.Context) (string, error) {
		return r.account.filled(ctx, secret)
	})
	if err != nil {
		return err
	}
	r.token = secret.Name
	r.endpoint.token = string(secret.Data[corev1.ServiceAccountTokenKey])
	r.wanted.Token = r.endpoint.token
	return r.registration.connectTo(r.endpoint)
}

func (r *register) checkPermissions(ctx context.Context) error {
	as, err := r.found.as(r.wanted)
	if err != nil {
		return err
	}
	err = r.progress.Wait(ctx, grantTimeout, "the permissions of the account", func(ctx context.Context) (string, error) {
		return r.account.permitted(ctx, as)
	})
	if err != nil {
		return err
	}
	has, lacks, err := served(as.RESTMapper())
	if err != nil {
		return err
	}
	r.progress.Done("The account has all permissions that the operator needs, in %s", listOr(r.limits(), "all namespaces"))
	r.progress.Done("Optional APIs of the target: %s. Not served: %s", listOr(has, "none"), listOr(lacks, "none"))
	return nil
}

// tidy deletes the previous tokens and bindings of this registration. It also removes permissions in
// namespaces that the registration does not list, unless the account has tokens of other registrations.
func (r *register) tidy(ctx context.Context) error {
	if _, err := r.account.unbindUsers(ctx, r.id); err != nil {
		return err
	}
	ours, others, err := r.account.tokens(ctx, r.id)
	if err != nil {
		return err
	}
	if r.token == "" {
		return r.removeStoredTokens(ctx, ours, others)
	}
	if err := r.account.revoke(ctx, ours, r.token); err != nil {
		return err
	}
	if len(others) == 0 {
		return r.account.narrow(ctx)
	}
	r.progress.Warn("The account has other tokens on the target, so it keeps its previous permissions: %s. Delete these Secrets if no other hub uses them, and run the command again", secretNames(others))
	return nil
}

// removeStoredTokens revokes the tokens of a registration that needs none. It deletes the ServiceAccount
// first, because only the tokens tell a repeated run that this registration has used it.
func (r *register) removeStoredTokens(ctx context.Context, ours, others []corev1.Secret) error {
	if len(others) > 0 {
		r.progress.Warn("The account %s/%s on the target has other tokens that never expire: %s. Delete these Secrets if no other hub uses them", accountNamespace, accountName, secretNames(others))
	}
	if len(ours) == 0 {
		if r.registration.exists && r.previous == v1alpha1.AuthenticationKubeconfig {
			r.progress.Warn("The previous credential is still valid, because this command did not create it. Backups of the hub contain it, so revoke it on the target")
		}
		return nil
	}
	if len(others) == 0 {
		old, err := newAccess(r.target, nil)
		if err != nil {
			return err
		}
		if err := old.remove(ctx); err != nil {
			return err
		}
	}
	if err := r.account.revoke(ctx, ours, ""); err != nil {
		return err
	}
	r.progress.Done("Revoked the previous token on the target")
	return nil
}

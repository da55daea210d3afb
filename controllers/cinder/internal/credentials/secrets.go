// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package credentials

import (
	"context"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/inputs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/references"
	"c5c3.io/cinder-operator/internal/render/urls"
)

// serviceUser names the service user in the warning about its password.
const serviceUser = "the service user"

// Secrets waits for the secret store and the credentials, and renders the Secret of the
// service user.
func (s *Steps) Secrets(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	for _, part := range []func(context.Context, *pass.Pass) (ctrl.Result, error){
		s.awaitSecretStore, s.awaitDatabaseSecret, s.Exposure.Certificate, awaitLockServerSecrets, applyAPIKeys, s.applyServiceUser,
	} {
		if res, err := part(ctx, p); err != nil || !res.IsZero() {
			return res, err
		}
	}
	return ctrl.Result{}, nil
}

func (s *Steps) awaitSecretStore(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	reason, message, err := s.checkSecretStore(ctx, p)
	if err != nil || reason == "" {
		return ctrl.Result{}, err
	}
	return inputs.WaitIfNew(p, reason, message)
}

func (s *Steps) awaitDatabaseSecret(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	spec := &p.Cinder.Spec.Database
	keys := render.DatabaseKeys(spec)
	secret, message, err := inputs.Secret(ctx, p, spec.SecretRef.Name, keys...)
	if err != nil {
		return ctrl.Result{}, err
	}
	if message != "" {
		return inputs.WaitIfNew(p, v1alpha1.ReasonWaitingForDBCredentials, message) // the next step looks for the copy
	}
	if !render.CreatesDatabaseUser(spec) {
		s.NoteStrayCharacters(p, secret.Name, render.KeyUsername, strings.TrimSpace(string(secret.Data[render.KeyUsername])))
	}
	if spec.TLS.IgnoresCA() {
		s.Note(fmt.Sprintf("the CA of spec.database.tls is unused, because the mode %s accepts any server; set spec.database.tls.mode to verify-full", spec.TLS.Mode))
	}
	key := keys[len(keys)-1]
	s.warnOfLineBreak(p, userPassword{Of: "the database", Secret: secret.Name, Key: key, Value: string(secret.Data[key])})
	return ctrl.Result{}, nil
}

// applyAPIKeys renders the Secret with the keys of the API. They follow from the key of the digests, so they change only
// together with the digests that restart the pods.
func applyAPIKeys(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	data := map[string][]byte{}
	for _, name := range []string{render.KeyAPIAccess, render.KeyTokenCache} {
		// Annotations show the digests of credentials. No credential equals this text: an environment variable has no null byte.
		key, err := p.Digest(ctx, "\x00"+name)
		if err != nil {
			return ctrl.Result{}, err
		}
		data[name] = []byte(key)
	}
	_, err := pass.Apply(ctx, p, pass.DerivedSecret(p.Cinder, render.APIKeysName(p.Cinder.Name), data))
	return ctrl.Result{}, err
}

// awaitLockServerSecrets ends the pass while a certificate of the lock server is missing, because new pods could not mount it.
// Without the URL, installed services go on with the copy in their configuration.
func awaitLockServerSecrets(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	for _, ref := range references.OfCinder(&p.Cinder.Spec) {
		if ref.Use != references.LockServer && ref.Use != references.LockServerTLS {
			continue
		}
		_, message, err := inputs.Secret(ctx, p, ref.Name, ref.Key)
		if err != nil {
			return ctrl.Result{}, err
		}
		if message == "" {
			continue
		}
		if ref.Use == references.LockServerTLS || p.Cinder.Status.InstalledRelease == "" {
			return inputs.Wait(p, v1alpha1.ReasonConfigError, ref.Field()+": "+message)
		}
		inputs.UseCopy(p, v1alpha1.ReasonConfigError, ref.Field()+": "+message)
	}
	return ctrl.Result{}, nil
}

// checkSecretStore checks the secret store. If it returns an empty reason, the pass can go on. The
// default store counts only if the operator can see it: External Secrets may be installed for other
// workloads, and this Cinder then needs only its Secrets.
func (s *Steps) checkSecretStore(ctx context.Context, p *pass.Pass) (reason, message string, err error) {
	store, explicit := p.Cinder.Spec.EffectiveSecretStore()
	gvk := inputs.ExternalSecrets.WithKind(string(store.Kind))
	served, err := p.Target.Serves(gvk)
	if err != nil {
		return "", "", fmt.Errorf("ask whether %s serves %s: %w", p.Target, gvk.Kind, err)
	}
	canSeeDefault := served && s.Namespace == ""
	if !explicit && !canSeeDefault {
		return "", "", nil
	}
	if s.Namespace != "" && store.Kind == v1alpha1.SecretStoreKindCluster {
		return v1alpha1.ReasonClusterSecretStoreUnsupported,
			fmt.Sprintf("the operator is limited to the namespace %s and cannot read ClusterSecretStore %q; name a SecretStore in spec.secretStoreRef", s.Namespace, store.Name), nil
	}
	key := types.NamespacedName{Name: store.Name}
	if store.Kind == v1alpha1.SecretStoreKindNamespaced {
		key.Namespace = p.Cinder.TargetNamespace()
	}
	obj, message, err := inputs.Reference(ctx, p, gvk, key)
	if err != nil {
		return "", "", err
	}
	if obj == nil && !explicit {
		return "", "", nil
	}
	if message == "" {
		ready, why := inputs.ReadyCondition(obj)
		if ready {
			return "", "", nil
		}
		message = fmt.Sprintf("%s %q on %s is not ready: %s", store.Kind, store.Name, p.Target, why)
	}
	return v1alpha1.ReasonSecretStoreNotReady, message, nil
}

// applyServiceUser renders the Secret from which the services read the password of the service
// user. The password is escaped, because oslo.config substitutes dollar signs also in environment
// variables.
func (s *Steps) applyServiceUser(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	user := p.Cinder.Spec.EffectiveServiceUser()
	if user == nil {
		s.warnOfLineBreak(p, userPassword{Of: serviceUser}) // ends an earlier warning
		for _, name := range []string{render.ServiceUserName(p.Cinder.Name), render.ServiceUserFallbackName(p.Cinder.Name)} {
			if err := p.DeleteChild(ctx, &corev1.Secret{Name: name, Namespace: p.Cinder.TargetNamespace()}); err != nil {
				return ctrl.Result{}, err
			}
		}
		return ctrl.Result{}, nil
	}
	secret, message, err := inputs.Secret(ctx, p, user.SecretRef.Name, user.SecretRef.Key)
	if err != nil {
		return ctrl.Result{}, err
	}
	var password string
	if message == "" {
		password = string(secret.Data[user.SecretRef.Key])
		s.warnOfLineBreak(p, userPassword{Of: serviceUser, Secret: secret.Name, Key: user.SecretRef.Key, Value: password})
	} else {
		if password, err = inputs.Copy(ctx, p, render.ServiceUserSecret(p.Cinder), render.KeyPassword); err != nil {
			return ctrl.Result{}, err
		}
		if password == "" {
			return inputs.Wait(p, v1alpha1.ReasonWaitingForServiceUserCredentials, message)
		}
		inputs.UseCopy(p, v1alpha1.ReasonWaitingForServiceUserCredentials, message)
	}
	derived := pass.DerivedSecret(p.Cinder, render.ServiceUserSecret(p.Cinder), map[string][]byte{render.KeyPassword: []byte(urls.EscapeEnv(password))})
	if p.Facts.AuthtokenHash, err = p.Digest(ctx, password); err != nil {
		return ctrl.Result{}, err
	}
	_, err = pass.Apply(ctx, p, derived)
	return ctrl.Result{}, err
}

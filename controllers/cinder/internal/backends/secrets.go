// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package backends

import (
	"context"
	"errors"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render/conf"
)

// credentialState is what the condition CredentialsReady of a backend means for its Cinder.
type credentialState int

const (
	// credentialsWaiting: the credentials are missing or unusable. The configuration is not
	// rendered.
	credentialsWaiting credentialState = iota
	// credentialsReady: the configuration can be rendered.
	credentialsReady
	// credentialsUnknown: the credentials could not be read. The service keeps its configuration.
	credentialsUnknown
)

func credentialStateOf(conds []metav1.Condition) (credentialState, string) {
	c := meta.FindStatusCondition(conds, v1alpha1.ConditionCredentialsReady)
	if c == nil {
		return credentialsUnknown, "its credentials have not been looked at yet"
	}
	switch {
	case c.Status == metav1.ConditionTrue:
		return credentialsReady, ""
	case c.Status == metav1.ConditionFalse && c.Reason == v1alpha1.ReasonWaitingForCredentials:
		return credentialsWaiting, c.Message
	}
	return credentialsUnknown, c.Message
}

// CredentialsText returns all that a Cinder reads from the status of a backend.
func CredentialsText(conds []metav1.Condition) string {
	state, why := credentialStateOf(conds)
	return fmt.Sprint(state, " ", why)
}

// sweepSecretRevisions deletes the Secrets whose base name starts with prefix and is not in keep,
// if no pod template mounts them. A later step deletes the Deployment, or renders it without the
// Secret. A pass that waits for the database does not reach that step, so the Secret has to wait,
// too. The change of the Deployment starts the next pass.
func sweepSecretRevisions(ctx context.Context, p *pass.Pass, prefix string, keep map[string]bool) error {
	bases, err := p.Scope.RevisionBases(ctx, &corev1.Secret{})
	if err != nil {
		return err
	}
	var errs []error
	for _, base := range bases {
		if strings.HasPrefix(base, prefix) && !keep[base] {
			errs = append(errs, p.Scope.DeleteUnusedRevisions(ctx, &corev1.Secret{}, base))
		}
	}
	return errors.Join(errs...)
}

// applySecret renders the files of a backend and applies them as a revision of base. A problem of the
// backend is returned as text, because it must not stop the other backends. The key may have changed
// since the satellite controller checked it, so it can be missing or unusable.
func applySecret(ctx context.Context, p *pass.Pass, base string, pool *v1alpha1.RBDPoolSpec, files func(key string) (map[string]string, error)) (name, key, problem string, err error) {
	if pool != nil {
		at := types.NamespacedName{Namespace: p.Cinder.Namespace, Name: pool.KeySecretRef.Name}
		secret, err := p.Target.Inputs().Secret(ctx, at)
		if apierrors.IsNotFound(err) {
			return "", "", fmt.Sprintf("Secret %q, which carries the %s, does not exist on %s", at.Name, conf.UserKey, p.Target), nil
		}
		if err != nil {
			return "", "", "", fmt.Errorf("get Secret %s on %s: %w", at, p.Target, err)
		}
		raw, ok := secret.Data[conf.UserKey]
		if !ok {
			return "", "", fmt.Sprintf("Secret %q carries no %s", at.Name, conf.UserKey), nil
		}
		if key, err = conf.CephKey(at.Name, raw); err != nil {
			return "", "", err.Error(), nil //nolint:nilerr // a problem of the backend
		}
	}
	texts, err := files(key)
	if err != nil {
		return "", "", err.Error(), nil //nolint:nilerr // a problem of the backend
	}
	// With stringData, server-side apply would not own the stored keys.
	data := map[string][]byte{}
	for file, text := range texts {
		data[file] = []byte(text)
	}
	name, err = p.ApplyRevision(ctx, base, pass.DerivedSecret(p.Cinder, base, data))
	return name, key, "", err
}

// warnSkipped warns about a backend that cannot be rendered, and returns the text for the condition.
func warnSkipped(p *pass.Pass, event, kind, name, problem string) string {
	p.Warn(pass.Warning{Reason: event, Subject: name, Related: p.BackendRef(kind, name), Note: fmt.Sprintf("%s %s is skipped: %s", kind, name, problem)})
	return "skipped: " + problem
}

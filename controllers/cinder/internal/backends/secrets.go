// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package backends

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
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
		return credentialsUnknown, "its credentials have not been checked yet"
	}
	switch {
	case c.Status == metav1.ConditionTrue:
		return credentialsReady, ""
	case c.Status == metav1.ConditionFalse && c.Reason == v1alpha1.ReasonWaitingForCredentials:
		// Ready also has the next step.
		if ready := meta.FindStatusCondition(conds, v1alpha1.ConditionReady); ready != nil && ready.Reason == v1alpha1.ReasonNotAllReady {
			return credentialsWaiting, ready.Message
		}
		return credentialsWaiting, c.Message
	}
	return credentialsUnknown, c.Message
}

// servedCredentials is credentialStateOf for a backend that may be served with an earlier spec. Its status says nothing
// about that spec, so the step reads the credentials itself.
func servedCredentials(name string, conds []metav1.Condition, earlier []string) (credentialState, string) {
	if slices.Contains(earlier, name) {
		return credentialsReady, ""
	}
	return credentialStateOf(conds)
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

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package pass

import (
	"context"

	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/internal/redact"
)

// Redactor returns a Redactor for the Secrets of this Cinder. If they cannot be read, no message of a
// pod may be used.
func (p *Pass) Redactor(ctx context.Context) (*redact.Redactor, error) {
	return p.redactorFrom(ctx, &redact.Cache{})
}

func (p *Pass) redactorFrom(ctx context.Context, cache *redact.Cache) (*redact.Redactor, error) {
	var list corev1.SecretList
	if err := p.Scope.ListShared(ctx, &list, nil); err != nil {
		return nil, err
	}
	var credentials []string
	for i := range list.Items {
		credentials = append(credentials, redact.InSecret(list.Items[i].Data)...)
	}
	return cache.New(credentials, redact.Names(p.Cinder, p.Backends, p.BackupBackends)...), nil
}

// RedactWithSecrets makes Redact hide the values of the Cinder's Secrets too. Without access to them, it still hides
// what looks like a credential, because the status must say that the cluster is unavailable.
func (p *Pass) RedactWithSecrets(ctx context.Context) {
	withoutSecrets, cache := p.Redact, &redact.Cache{}
	p.Redact = func(message string) string {
		if p.Scope == nil {
			return withoutSecrets(message)
		}
		// The pass may have created a Secret since the last message.
		hide, err := p.redactorFrom(ctx, cache)
		if err != nil {
			LogUnread(ctx, err)
			return withoutSecrets(message)
		}
		return hide.Message(message)
	}
}

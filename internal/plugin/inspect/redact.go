// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package inspect

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/catalog"
	"c5c3.io/cinder-operator/internal/redact"
)

// readCredentials reads the credentials in the Secrets that the operator has rendered. A user who may
// not read them still gets the status: the messages of the pods are open to that user anyway.
func (s *Subject) readCredentials(ctx context.Context, opts ...client.ListOption) {
	list := &corev1.SecretList{}
	s.unseen("Secrets on "+s.On.String()+", whose values the messages above may quote", s.On.List(ctx, list, opts...))
	for i := range list.Items {
		s.credentials = append(s.credentials, redact.InSecret(list.Items[i].Data)...)
	}
}

// Redact replaces the known credentials of the Cinder with ***, and also text that looks like one.
func (s *Subject) Redact(text string) string {
	var known []string
	if s.Cinder != nil {
		for section, options := range s.Cinder.Spec.ExtraConfig {
			known = append(known, redact.InSection(section, options)...)
		}
	}
	for i := range s.Backends {
		known = append(known, redact.InSection(s.Backends[i].Name, s.Backends[i].Spec.ExtraOptions)...)
	}
	for i := range s.BackupBackends {
		known = append(known, redact.InSection(catalog.DefaultSection, s.BackupBackends[i].Spec.ExtraOptions)...)
	}
	return redact.New(append(known, s.credentials...)).Text(text)
}

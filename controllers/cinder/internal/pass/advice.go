// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package pass

import (
	"fmt"

	"c5c3.io/cinder-operator/api/admission"
	"c5c3.io/cinder-operator/internal/advice"
)

// ServedSpecs returns the Cinder with its backends, as this pass serves them.
func (p *Pass) ServedSpecs() admission.Specs {
	return admission.Specs{Cinder: p.Cinder, Backends: p.Backends, BackupBackends: p.BackupBackends}
}

// NoteStrayCharacters adds a note to SecretsReady if a credential has characters that the user probably does not see.
func (p *Pass) NoteStrayCharacters(secret, key, value string) {
	subject := fmt.Sprintf("the credential in key %q of Secret %s/%s on %s", key, p.Cinder.Namespace, secret, p.Target)
	p.Facts.CredentialNotes = append(p.Facts.CredentialNotes, advice.StrayCharacters(subject, value)...)
}

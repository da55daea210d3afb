// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package change

import (
	"context"
	"strings"

	"k8s.io/apimachinery/pkg/types"

	"c5c3.io/cinder-operator/api/admission"
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/crdschema"
	"c5c3.io/cinder-operator/internal/render"
)

// labelLength is the length of the digest in a label, whose value has at most 63 characters.
const labelLength = 40

// Proof is what the operator knows about the applied specs without the record. Whoever may write Secrets on the
// target cluster can edit the record, so its specs count only with a proof.
type Proof struct {
	// Revision and Digest are those of the status. They differ while the operator replaces the record, and after an
	// operator without digests has run. Then each of them counts.
	Revision, Digest string
	// HasScheduler says that the scheduler's Deployment exists, and Label is its label. It counts if the hub has no status:
	// whoever may edit a Deployment needs no record to run a pod.
	HasScheduler bool
	Label        string
	// Key is a secret of the Cinder on its cluster, so that nobody can compare the label with guesses. It is empty
	// if the scheduler or that secret is missing.
	Key string
}

// LabelFor returns the label that confirms the specs with this digest.
func (p Proof) LabelFor(digest string) string { return render.Digest(p.Key, digest)[:labelLength] }

func (p Proof) exists() bool { return p.Revision != "" || p.Label != "" }

// Confirms reports whether the specs with this digest are the applied ones.
func (p Proof) Confirms(digest string) bool {
	if p.Revision == "" {
		return p.Label == p.LabelFor(digest)
	}
	if digest == p.Digest {
		return true
	}
	revisionDiffers := !strings.HasPrefix(p.Digest, p.Revision)
	return revisionDiffers && strings.HasPrefix(digest, p.Revision)
}

// Trusts reports whether a hub has admitted the specs of a record, which have this digest.
func (p Proof) Trusts(digest string, recorded, wanted Specs, c *v1alpha1.Cinder) bool {
	if p.Confirms(digest) || digest == wanted.Digest() {
		return true
	}
	// The hub is new, and an operator without the label has served the Cinder last.
	return !p.exists() && p.HasScheduler && valid(recorded.WithImmediate(&c.Spec).Objects(c))
}

// valid reports whether a hub would admit the specs: by their schemas, and by the rules of the webhooks.
func valid(s admission.Specs) bool {
	inSchema := func(kind, name string, spec any) bool {
		return crdschema.Check(context.Background(), kind, types.NamespacedName{Namespace: s.Cinder.Namespace, Name: name}, spec) == nil
	}
	for _, b := range s.Backends {
		_, errs := admission.ValidateCinderBackend(&b, nil, admission.CinderBackendFacts{})
		if len(errs) > 0 || !inSchema(v1alpha1.KindCinderBackend, b.Name, b.Spec) {
			return false
		}
	}
	for _, b := range s.BackupBackends {
		_, errs := admission.ValidateCinderBackupBackend(&b, nil, admission.CinderBackupBackendFacts{})
		if len(errs) > 0 || !inSchema(v1alpha1.KindCinderBackupBackend, b.Name, b.Spec) {
			return false
		}
	}
	_, errs := admission.ValidateCinder(s.Cinder, nil, admission.CinderFacts{})
	return len(errs) == 0 && inSchema(v1alpha1.KindCinder, s.Cinder.Name, s.Cinder.Spec)
}

// RecordFromStatus returns what the status knows of a record that is lost: the changes of the specs that have begun.
func RecordFromStatus(status *v1alpha1.CinderStatus) Record {
	for _, shown := range []*v1alpha1.ChangeStatus{status.Change, status.PreviousChange} {
		if !shown.Waits() {
			return Record{Change: fromStatus(shown)}
		}
	}
	return Record{}
}

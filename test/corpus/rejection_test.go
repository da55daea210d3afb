// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package corpus

import (
	"slices"
	"testing"
)

const (
	schemaCorpora  = "invalid-*-schema"
	webhookCorpora = "invalid-*-cr"
	// chainsawCorpus is the corpus that Chainsaw sends in test/e2e/admission.
	chainsawCorpus = "invalid-cinderbackupbackend-cr"
)

func TestCorpus_IsRejectedByTheSchemaOrTheWebhooks(t *testing.T) {
	for kind, constraints := range loadSchemas(t) {
		var updates, others []Request
		for _, r := range Rejections(t, "invalid-"+kind+"-schema") {
			if r.Verb == Update {
				updates = append(updates, r)
			} else {
				others = append(others, r)
			}
		}
		t.Run("schema of "+kind, func(t *testing.T) {
			// The updates pass the defaulting webhooks, which must not hide a violation of the schema.
			wantCovered(t, constraints, slices.Concat(
				Send(t, hub.Client, newNamespace(t, schemaOnly), others),
				Send(t, hub.Client, newNamespace(t, withWebhooks), updates),
			))
		})
	}
	t.Run("webhooks", func(t *testing.T) {
		requests := slices.DeleteFunc(Rejections(t, webhookCorpora), func(r Request) bool { return r.Folder() == chainsawCorpus })
		Send(t, hub.Client, newNamespace(t, withWebhooks), requests)
	})
}

// A rejection does not show that the rest of a manifest is valid, because the API server may skip
// the CEL rules. It also does not show that the schema accepts the last value within a bound.
func TestCorpus_IsAcceptedByTheSchemaAfterItsCorrection(t *testing.T) {
	Send(t, hub.Client, newNamespace(t, schemaOnly), Corrections(t, schemaCorpora))
}

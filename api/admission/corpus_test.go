// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/util/validation/field"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/corpus"
)

// schemaCorpora have one manifest for each rule of the schemas, with its field and message.
// No webhook refuses a TargetCluster or a CinderRollout.
const schemaCorpora = "invalid-cinder*-schema"

// validateRequest returns the violations of a request.
func validateRequest(t *testing.T, r corpus.Request) (field.ErrorList, error) {
	t.Helper()
	switch r.Kind() {
	case "cinder":
		obj, old, err := decode(r, &v1alpha1.Cinder{}, &v1alpha1.Cinder{})
		if err != nil {
			return nil, err
		}
		_, errs := ValidateCinder(obj, old, CinderFacts{})
		return errs, nil
	case "cinderbackend":
		obj, old, err := decode(r, &v1alpha1.CinderBackend{}, &v1alpha1.CinderBackend{})
		if err != nil {
			return nil, err
		}
		_, errs := ValidateCinderBackend(obj, old, CinderBackendFacts{})
		return errs, nil
	case "cinderbackupbackend":
		obj, old, err := decode(r, &v1alpha1.CinderBackupBackend{}, &v1alpha1.CinderBackupBackend{})
		if err != nil {
			return nil, err
		}
		_, errs := ValidateCinderBackupBackend(obj, old, CinderBackupBackendFacts{})
		return errs, nil
	}
	t.Fatalf("no kind %q", r.Kind())
	return nil, nil
}

func decode[T any](r corpus.Request, obj, old *T) (*T, *T, error) {
	if r.Verb == corpus.Create {
		return obj, nil, decodeAsServer(r.Manifest, obj)
	}
	if err := decodeAsServer(*r.Before, old); err != nil {
		return nil, nil, err
	}
	return obj, old, decodeAsServer(r.Manifest, obj)
}

// decodeAsServer decodes a manifest through JSON, like a request. So no value is converted to a
// string.
func decodeAsServer(manifest corpus.Manifest, into any) error {
	content, err := json.Marshal(manifest.Object)
	if err != nil {
		return err
	}
	return json.Unmarshal(content, into)
}

// ofTheSpec returns one request for each case, except the cases of the status and of CinderRollout.
func ofTheSpec(requests []corpus.Request) []corpus.Request {
	return slices.DeleteFunc(requests, func(r corpus.Request) bool {
		return r.Kind() == "cinderrollout" || r.Verb == corpus.UpdateStatus || r.Verb == corpus.Update && !r.Transition
	})
}

// The schema writes the key of a map like a field.
var mapKey = regexp.MustCompile(`\[([^\]0-9][^\]]*)\]`)

func schemaPath(path string) string { return mapKey.ReplaceAllString(path, ".$1") }

// A stored object may be older than a rule of its schema. The webhooks get it with each update.
func TestCorpus_WebhooksTakeWhatSchemasReject(t *testing.T) {
	decoded := 0
	for _, r := range ofTheSpec(corpus.Rejections(t, schemaCorpora)) {
		if _, err := validateRequest(t, r); err == nil {
			decoded++
		}
	}
	if decoded == 0 {
		t.Error("no manifest has reached the rules")
	}
}

// An API server answers most of these cases from the schema, so it cannot show that the webhook has the rules too.
func TestCorpus_TheWebhookOfBackupTargetsRejectsWithoutTheSchema(t *testing.T) {
	elsewhere := func(rule string) bool {
		return slices.Contains([]string{"cinder-immutable", "type-immutable", "one-per-cinder"}, rule)
	}
	for _, r := range corpus.Rejections(t, "invalid-cinderbackupbackend-cr") {
		if slices.ContainsFunc(r.Rules, elsewhere) {
			continue
		}
		t.Run(r.Name(), func(t *testing.T) {
			errs, err := validateRequest(t, r)
			if err != nil {
				t.Fatal(err)
			}
			for _, expected := range r.Expect {
				if path, _, _ := strings.Cut(expected, ": "); !has(errs, strings.ReplaceAll(path, `\n`, "\n")) {
					t.Errorf("no violation is at %s; they are:\n%s", path, list(errs))
				}
			}
		})
	}
}

func has(errs field.ErrorList, expected string) bool {
	path, message, _ := strings.Cut(expected, ": ")
	for _, err := range errs {
		if (err.Field == path || schemaPath(err.Field) == path) && strings.Contains(err.ErrorBody(), message) {
			return true
		}
	}
	return false
}

func list(errs field.ErrorList) string {
	var b strings.Builder
	for _, err := range errs {
		b.WriteString(err.Error() + "\n")
	}
	return b.String()
}

// beyondSchemas lists the corrected manifests that the schemas accept and only admission refuses.
var beyondSchemas = map[string]string{
	"invalid-cinder-schema/129-extra-config-value-type.yaml": "spec.extraConfig[no_such_section][key]: no such option in the cinder 2026.1 option catalog",
	"invalid-cinder-schema/190-maintenance-too-long.yaml":    "spec.maintenance.windows[0].timeZone: unknown time zone",
	"invalid-cinder-schema/197-corrections-too-many.yaml":    "spec.corrections.disabled: no such correction",
	"invalid-cinder-schema/198-correction-too-long.yaml":     "spec.corrections.disabled: no such correction",
	"invalid-cinderbackend-schema/06-cinder-too-long.yaml":   "metadata.name: name and cinderRef.name must together be at most 47 characters",
}

func TestCorpus_OnlyWebhooksRejectWhatSchemasAccept(t *testing.T) {
	for _, r := range ofTheSpec(corpus.Corrections(t, schemaCorpora)) {
		t.Run(r.Name(), func(t *testing.T) {
			errs, err := validateRequest(t, r)
			if err != nil {
				t.Fatal(err)
			}
			if expected, ok := beyondSchemas[r.File]; ok {
				if len(errs) != 1 || !has(errs, expected) {
					t.Errorf("the one violation is not %q:\n%s", expected, list(errs))
				}
				return
			}
			if len(errs) > 0 {
				t.Errorf("rejected:\n%s", list(errs))
			}
		})
	}
}

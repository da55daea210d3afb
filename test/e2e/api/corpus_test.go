// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package api

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"
)

const (
	updateSuffix = ".update.yaml"
	statusSuffix = ".status.yaml"
)

// manifestCase is one case of test/corpus. The folder invalid-KIND-schema contains a rejected
// manifest for each rule of the schema. The folder valid-KIND-schema contains a valid manifest with
// the same name.
//
// The comments "# expect: FIELD: MESSAGE" at the head of a rejected manifest name each cause of the
// rejection. The test sends NAME.update.yaml as an update of NAME.yaml, and NAME.status.yaml as an
// update of its status.
type manifestCase struct {
	kind   string // the middle part of the folder's name, such as cinderbackend
	name   string // the file's name without its suffix
	object *unstructured.Unstructured
	update *unstructured.Unstructured // sent as an update, or nil
	status *unstructured.Unstructured // sent as an update of the status, or nil
	expect []string                   // "FIELD: MESSAGE" of each expected cause
}

func TestInvalidManifests_AreRejectedForTheirReason(t *testing.T) {
	covered := map[string]map[constraintKey]bool{}
	schemas := loadSchemas(t)
	for _, c := range loadCases(t, "invalid") {
		t.Run(c.kind+"/"+c.name, func(t *testing.T) {
			if len(c.expect) == 0 {
				t.Fatal("the manifest has no \"# expect: FIELD: MESSAGE\" comment")
			}
			err := c.send(t)
			if err == nil {
				t.Fatalf("the API server accepted a manifest that must be rejected with %q", c.expect)
			}
			found, err := causes(err)
			if err != nil {
				t.Fatal(err)
			}
			for _, expected := range c.expect {
				if !slices.ContainsFunc(found, func(cause metav1.StatusCause) bool { return matches(cause, expected) }) {
					t.Errorf("no cause is %q; the causes are %q", expected, found)
				}
			}
			for _, cause := range found {
				if !slices.ContainsFunc(c.expect, func(expected string) bool { return matches(cause, expected) }) {
					t.Errorf("the manifest does not expect this cause: %s: %s", cause.Field, cause.Message)
				}
			}
			if covered[c.kind] == nil {
				covered[c.kind] = map[constraintKey]bool{}
			}
			for _, constraint := range schemas[c.kind] {
				if slices.ContainsFunc(found, constraint.hitBy) {
					covered[c.kind][constraint.key()] = true
				}
			}
		})
	}

	for kind, constraints := range schemas {
		t.Run(kind+"/has a rejected manifest for each rule of its schema", func(t *testing.T) {
			missing := map[constraintKey]constraint{}
			for _, constraint := range constraints {
				if !covered[kind][constraint.key()] {
					missing[constraint.key()] = constraint
				}
			}
			for _, key := range slices.SortedFunc(maps.Keys(missing), func(a, b constraintKey) int { return strings.Compare(a.String(), b.String()) }) {
				t.Errorf("no manifest in invalid-%s-schema is rejected by %s at %s", kind, key, missing[key].path)
			}
		})
	}
}

func TestEveryValidManifestIsAccepted(t *testing.T) {
	for _, c := range loadCases(t, "valid") {
		t.Run(c.kind+"/"+c.name, func(t *testing.T) {
			if len(c.expect) != 0 {
				t.Fatalf("a valid manifest expects %q", c.expect)
			}
			if err := c.send(t); err != nil {
				t.Fatalf("the API server rejected a valid manifest: %v", err)
			}
		})
	}
}

func TestInvalidManifests_HaveAValidCounterpart(t *testing.T) {
	names := func(validity string) map[string]bool {
		out := map[string]bool{}
		for _, c := range loadCases(t, validity) {
			out[c.kind+"/"+c.name] = true
		}
		return out
	}
	invalid, valid := names("invalid"), names("valid")
	for name := range invalid {
		if !valid[name] {
			t.Errorf("invalid manifest %s has no valid counterpart with the same name", name)
		}
	}
	for name := range valid {
		if !invalid[name] {
			t.Errorf("valid manifest %s has no invalid counterpart with the same name", name)
		}
	}
}

// matches reports whether a cause has the field of an expectation "FIELD: MESSAGE" and contains its
// message.
func matches(cause metav1.StatusCause, expected string) bool {
	field, message, ok := strings.Cut(expected, ": ")
	return ok && cause.Field == field && strings.Contains(cause.Message, message)
}

// loadCases reads the folders of the "invalid" or the "valid" cases. The file name of a case starts
// with a number. Chainsaw uses the other files.
func loadCases(t *testing.T, validity string) []manifestCase {
	t.Helper()
	files, err := filepath.Glob(lab.Root("test", "corpus", validity+"-*-schema", "[0-9]*.yaml"))
	if err != nil {
		t.Fatalf("list the %s manifests: %v", validity, err)
	}
	var cases []manifestCase
	for _, file := range files {
		if strings.HasSuffix(file, updateSuffix) || strings.HasSuffix(file, statusSuffix) {
			continue
		}
		folder := filepath.Base(filepath.Dir(file))
		c := manifestCase{
			kind: strings.TrimSuffix(strings.TrimPrefix(folder, validity+"-"), "-schema"),
			name: strings.TrimSuffix(filepath.Base(file), ".yaml"),
		}
		c.object = c.read(t, file)
		stem := strings.TrimSuffix(file, ".yaml")
		if _, err := os.Stat(stem + updateSuffix); err == nil {
			c.update = c.read(t, stem+updateSuffix)
		}
		if _, err := os.Stat(stem + statusSuffix); err == nil {
			c.status = c.read(t, stem+statusSuffix)
		}
		cases = append(cases, c)
	}
	if len(cases) == 0 {
		t.Fatalf("test/corpus has no %s manifests", validity)
	}
	return cases
}

// read parses one manifest and adds its expectations to the case.
func (c *manifestCase) read(t *testing.T, file string) *unstructured.Unstructured {
	t.Helper()
	raw, err := os.ReadFile(file)
	if err != nil {
		t.Fatalf("read %s: %v", file, err)
	}
	object := &unstructured.Unstructured{}
	if err := yaml.UnmarshalStrict(raw, &object.Object); err != nil {
		t.Fatalf("parse %s: %v", file, err)
	}
	object.SetNamespace("default") // the manifests name no namespace
	for lines := bufio.NewScanner(bytes.NewReader(raw)); lines.Scan() && (lines.Text() == "" || strings.HasPrefix(lines.Text(), "#")); {
		if expected, ok := strings.CutPrefix(lines.Text(), "# expect: "); ok {
			c.expect = append(c.expect, expected)
		}
	}
	return object
}

// send sends the requests of the case and returns the error of the last one. It deletes the created
// object. An error of an earlier request fails the test.
func (c *manifestCase) send(t *testing.T) error {
	t.Helper()
	hub, object := lab.Hub.Client, c.object.DeepCopy()
	err := hub.Create(t.Context(), object, client.FieldValidation(metav1.FieldValidationStrict))
	if err == nil {
		defer func() {
			if err := hub.Delete(t.Context(), object); err != nil {
				t.Errorf("delete %s: %v", c.name, err)
			}
		}()
	}
	if c.update == nil && c.status == nil {
		return err
	}
	if err != nil {
		t.Fatalf("create the object to update: %v", err)
	}
	if c.update != nil {
		next := c.update.DeepCopy()
		next.SetResourceVersion(object.GetResourceVersion())
		return hub.Update(t.Context(), next, client.FieldValidation(metav1.FieldValidationStrict))
	}
	next := c.status.DeepCopy()
	next.SetResourceVersion(object.GetResourceVersion())
	return hub.Status().Update(t.Context(), next, &client.SubResourceUpdateOptions{
		UpdateOptions: *(&client.UpdateOptions{}).ApplyOptions([]client.UpdateOption{client.FieldValidation(metav1.FieldValidationStrict)}),
	})
}

// causes returns the causes of a rejection, one for each violated rule. If the schema rejects an
// object, the API server skips the CEL rules and adds a note about this. causes omits that note.
func causes(err error) ([]metav1.StatusCause, error) {
	status := apierrors.APIStatus(nil)
	if !errors.As(err, &status) || !apierrors.IsInvalid(err) || status.Status().Details == nil {
		return nil, fmt.Errorf("not a rejection by the schema: %w", err)
	}
	var out []metav1.StatusCause
	for _, cause := range status.Status().Details.Causes {
		if !strings.Contains(cause.Message, "some validation rules were not checked") {
			out = append(out, cause)
		}
	}
	return out, nil
}

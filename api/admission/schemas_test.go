// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"sigs.k8s.io/yaml"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// schemaNode is a field of a schema.
type schemaNode struct {
	apiextensionsv1.JSONSchemaProps
	path string
	// rules are the CEL rules that report at this field, or at the map that contains it.
	rules []apiextensionsv1.ValidationRule
}

// schemaNodes returns the fields of all CRDs, except for the conditions, which only the operator writes.
func schemaNodes(t *testing.T) []schemaNode {
	t.Helper()
	files, err := filepath.Glob(filepath.Join("..", "..", "config", "crd", "*.yaml"))
	if err != nil || len(files) == 0 {
		t.Fatalf("there are no CRDs: %v", err)
	}
	var nodes []schemaNode
	rules := map[string][]apiextensionsv1.ValidationRule{}
	var walk func(path string, s apiextensionsv1.JSONSchemaProps)
	walk = func(path string, s apiextensionsv1.JSONSchemaProps) {
		for _, rule := range s.XValidations {
			rules[path+rule.FieldPath] = append(rules[path+rule.FieldPath], rule)
		}
		nodes = append(nodes, schemaNode{s, path, rules[path]})
		for name, property := range s.Properties {
			if name != "conditions" {
				walk(path+"."+name, property)
			}
		}
		if s.Items != nil {
			walk(path+"[]", *s.Items.Schema)
		}
		if values := s.AdditionalProperties; values != nil && values.Schema != nil {
			rules[path+".*"] = slices.Clone(rules[path])
			walk(path+".*", *values.Schema)
		}
	}
	for _, file := range files {
		content, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		crd := &apiextensionsv1.CustomResourceDefinition{}
		if err := yaml.Unmarshal(content, crd); err != nil {
			t.Fatal(err)
		}
		walk(crd.Spec.Names.Singular, *crd.Spec.Versions[0].Schema.OpenAPIV3Schema)
	}
	return nodes
}

// The API server answers a missed pattern only with the expression.
func TestSchemas_SayEachPatternInWords(t *testing.T) {
	for _, node := range schemaNodes(t) {
		explains := func(rule apiextensionsv1.ValidationRule) bool {
			if node.XIntOrString {
				isQuantity := strings.Contains(rule.Rule, "isQuantity(") && strings.Contains(rule.Message, "such as")
				// Kubernetes 1.31 to 1.33 refuse a rule that repeats the pattern of a percentage, for its cost.
				isPercentage := strings.HasSuffix(node.Pattern, "%$") && strings.HasPrefix(rule.Message, "must ")
				return isQuantity || isPercentage
			}
			return rule.Rule == "self.matches(r'"+node.Pattern+"')" && strings.HasPrefix(rule.Message, "must ")
		}
		// Only the operator writes times and capacities.
		generated := node.Format == "date-time" || strings.HasSuffix(node.path, ".capacity.size")
		if node.Pattern != "" && !generated && !slices.ContainsFunc(node.rules, explains) {
			t.Errorf("%s has the pattern %s, but no CEL rule that repeats it with a message that begins with \"must\"", node.path, node.Pattern)
		}
	}
}

func TestReservedPodKeys_AreTheSameInEveryFieldOfTheSchema(t *testing.T) {
	keys := map[string]bool{
		"app.kubernetes.io/name": true, "app.kubernetes.io/instance": true, "app.kubernetes.io/component": true,
		"app.kubernetes.io/managed-by": true, "pod-template-hash": true, "job-name": true, "controller-uid": true,
		"batch.kubernetes.io/job-name": true, "c5c3.io/a": true, "cinder.openstack.c5c3.io/a": true,
		"app.kubernetes.io/part-of": false, "example.org/job-name": false, "not-c5c3.io/a": false,
	}
	fields := 0
	for _, node := range schemaNodes(t) {
		if !strings.HasSuffix(node.path, ".podLabels") && !strings.HasSuffix(node.path, ".podAnnotations") {
			continue
		}
		fields++
		if len(node.rules) != 1 {
			t.Fatalf("%s has %d CEL rules, want 1", node.path, len(node.rules))
		}
		inSchema := regexp.MustCompile(strings.TrimSuffix(strings.TrimPrefix(node.rules[0].Rule, "self.all(k, !k.matches(r'"), "'))"))
		for key, want := range keys {
			if schema, operator := inSchema.MatchString(key), v1alpha1.ReservedPodKey(key); schema != want || operator != want {
				t.Errorf("%s: the schema reserves %s: %t, the operator: %t, want %t", node.path, key, schema, operator, want)
			}
		}
	}
	if fields != 16 {
		t.Errorf("%d fields have labels or annotations for pods, want 16", fields)
	}
}

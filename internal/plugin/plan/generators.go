// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package plan

import (
	"bytes"
	"fmt"
	"strconv"
	"unicode/utf8"

	"k8s.io/apimachinery/pkg/util/yaml"
)

// credentials returns the texts with which an error may reveal a value of a generator.
func (d *disk) credentials() (found []string) {
	for _, content := range d.files {
		for documents := yaml.NewYAMLToJSONDecoder(bytes.NewReader(content)); ; {
			var document any
			if documents.Decode(&document) != nil {
				break // Kustomize cannot read the rest either
			}
			found = append(found, literalsIn("", document)...)
		}
		// Kustomize quotes a line of an env file that is not UTF-8, as a text and as numbers.
		for line := range bytes.Lines(content) {
			if line = bytes.TrimSuffix(bytes.TrimSuffix(line, []byte("\n")), []byte("\r")); !utf8.Valid(line) {
				quoted := strconv.Quote(string(line))
				found = append(found, string(line), quoted[1:len(quoted)-1], fmt.Sprint(line))
			}
		}
	}
	return found
}

// literalsIn returns each literal with its key, so that it is also found if its value is short.
func literalsIn(field string, value any) (found []string) {
	switch v := value.(type) {
	case string:
		if field == "literals" {
			return []string{v}
		}
	case []any:
		for _, item := range v {
			found = append(found, literalsIn(field, item)...)
		}
	case map[string]any:
		for key, item := range v {
			found = append(found, literalsIn(key, item)...)
		}
	}
	return found
}

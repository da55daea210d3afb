// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package plan

import (
	"bytes"
	"fmt"
	"iter"
	"slices"

	"go.yaml.in/yaml/v3"
)

// The limits of what aliases may add to one file. Kustomize copies each alias, and has no limit of its own.
const (
	maxAliasValues = 100_000
	maxAliasBytes  = 4 << 20
)

// documentsOf ends at the first invalid document. The reader of the file reports that error.
func documentsOf(content []byte) iter.Seq[*yaml.Node] {
	return func(yield func(*yaml.Node) bool) {
		for decoder := yaml.NewDecoder(bytes.NewReader(content)); ; {
			var document yaml.Node
			if decoder.Decode(&document) != nil || !yield(&document) {
				return
			}
		}
	}
}

type size struct{ values, bytes int }

// aliases measures a file without expanding it.
type aliases struct {
	// anchors has each anchor whose end was read.
	anchors map[*yaml.Node]size
	added   size
}

// checkAliases refuses a file that would fill the memory.
func checkAliases(content []byte) error {
	return (&aliases{anchors: map[*yaml.Node]size{}}).check(content)
}

func (a *aliases) check(content []byte) error {
	if !bytes.ContainsRune(content, '&') || !bytes.ContainsRune(content, '*') {
		return nil
	}
	for document := range documentsOf(content) {
		if _, err := a.measure(document, ""); err != nil {
			return err
		}
	}
	return nil
}

// inlineYAML are the fields of a kustomization whose texts Kustomize parses.
var inlineYAML = []string{"patch", "patches", "patchesStrategicMerge", "generators", "transformers", "validators"}

func (a *aliases) measure(n *yaml.Node, field string) (size, error) {
	if n.Kind == yaml.AliasNode {
		copied, complete := a.anchors[n.Alias]
		a.added = size{a.added.values + copied.values, a.added.bytes + copied.bytes}
		switch {
		case !complete:
			return copied, fmt.Errorf("line %d: the alias *%s is inside its own anchor; move the anchor to the shared part", n.Line, n.Value)
		case a.added.values > maxAliasValues, a.added.bytes > maxAliasBytes:
			return copied, fmt.Errorf("line %d: the aliases of a file may add at most %d values and %d MiB; use fewer, or split the file", n.Line, maxAliasValues, maxAliasBytes>>20)
		}
		return copied, nil
	}
	total := size{1, len(n.Value)}
	if slices.Contains(inlineYAML, field) {
		if err := a.check([]byte(n.Value)); err != nil {
			return total, fmt.Errorf("the text in line %d: %w", n.Line, err)
		}
	}
	for i, child := range n.Content {
		name := field
		if n.Kind == yaml.MappingNode {
			name = n.Content[i&^1].Value
		}
		part, err := a.measure(child, name)
		if err != nil {
			return total, err
		}
		total = size{total.values + part.values, total.bytes + part.bytes}
	}
	if n.Anchor != "" {
		a.anchors[n] = total
	}
	return total, nil
}

// checkKeys refuses a manifest with a repeated key, as Kustomize and Flux do. kubectl takes the last value without a word.
func checkKeys(content []byte) error {
	for document := range documentsOf(content) {
		root := document.Content[0]
		if isManifest := slices.ContainsFunc(root.Content, func(n *yaml.Node) bool { return n.Value == "kind" }); !isManifest {
			continue
		}
		if err := repeatedKey(root); err != nil {
			return err
		}
	}
	return nil
}

func repeatedKey(n *yaml.Node) error {
	lines := map[string]int{}
	for i, child := range n.Content {
		if isKey := n.Kind == yaml.MappingNode && i%2 == 0; isKey && child.Kind == yaml.ScalarNode {
			if first, repeated := lines[child.Value]; repeated {
				return fmt.Errorf("line %d: the key %q is repeated, so line %d has no effect; join the two, or begin a new object with ---", child.Line, child.Value, first)
			}
			lines[child.Value] = child.Line
		}
		if err := repeatedKey(child); err != nil {
			return err
		}
	}
	return nil
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package crdschema

import (
	"fmt"
	"reflect"
	"slices"

	structural "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"
)

// Field is a value in the spec of an object.
type Field struct {
	// Path is as in the errors of the schema, such as spec.volumeTypes[0].name.
	Path   string
	Schema *structural.Structural
	// Stored is the same field of the old object, or nil.
	Value, Stored any
	// Merged says that server-side apply merges the field with the stored one. It replaces atomic fields, and all in them.
	Merged bool
	// Parent has the field under Name. It is nil for the item of a list.
	Parent map[string]any
	Name   string
	Set    func(value any)
}

// Walk visits each known field of the spec, in no fixed order. old may be nil.
func (s *Schema) Walk(u, old *unstructured.Unstructured, visit func(Field)) {
	root := Field{Path: "spec", Schema: new(s.structure.Properties["spec"]), Value: u.Object["spec"], Merged: true}
	if old != nil {
		root.Stored = old.Object["spec"]
	}
	root.walk(visit)
}

func (f Field) walk(visit func(Field)) {
	enter := func(child Field) {
		child.Merged = f.Merged && mergesItsParts(child.Schema)
		visit(child)
		child.walk(visit)
	}
	switch value := f.Value.(type) {
	case map[string]any:
		stored, _ := f.Stored.(map[string]any)
		for name, item := range value {
			if schema := f.schemaOf(name); schema != nil {
				enter(Field{Path: f.Path + "." + name, Schema: schema, Value: item, Stored: stored[name], Parent: value, Name: name, Set: func(v any) { value[name] = v }})
			}
		}
	case []any:
		for i := 0; i < len(value) && f.Schema.Items != nil; i++ {
			enter(Field{Path: fmt.Sprintf("%s[%d]", f.Path, i), Schema: f.Schema.Items, Value: value[i], Stored: f.storedItem(i, value[i]), Set: func(v any) { value[i] = v }})
		}
	}
}

func mergesItsParts(s *structural.Structural) bool {
	if s.Type == "array" {
		return ptr.Deref(s.XListType, "") == "map"
	}
	return s.Type == "object" && ptr.Deref(s.XMapType, "") != "atomic"
}

func (f Field) schemaOf(name string) *structural.Structural {
	if schema, ok := f.Schema.Properties[name]; ok {
		return &schema
	}
	if f.Schema.AdditionalProperties != nil {
		return f.Schema.AdditionalProperties.Structural
	}
	return nil
}

// storedItem finds an item by the keys of its list, or else by its position.
func (f Field) storedItem(i int, item any) any {
	stored, _ := f.Stored.([]any)
	if keys := f.Schema.XListMapKeys; len(keys) > 0 {
		fields, _ := item.(map[string]any)
		i = slices.IndexFunc(stored, func(other any) bool {
			others, _ := other.(map[string]any)
			return !slices.ContainsFunc(keys, func(key string) bool { return !reflect.DeepEqual(fields[key], others[key]) })
		})
	}
	if i < 0 || i >= len(stored) {
		return nil
	}
	return stored[i]
}

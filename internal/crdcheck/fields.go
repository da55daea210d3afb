// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package crdcheck

import (
	"encoding/json"
	"reflect"
	"strings"
)

// schema contains the parts of an OpenAPI schema that decide which fields the API server keeps.
type schema struct {
	Properties           map[string]*schema `json:"properties"`
	Items                *schema            `json:"items"`
	AdditionalProperties *schema            `json:"additionalProperties"`
	PreserveUnknown      bool               `json:"x-kubernetes-preserve-unknown-fields"`
}

var marshaler = reflect.TypeFor[json.Marshaler]()

// missing returns the fields of t that the schema lacks, as JSON paths that start with path. It
// does not return the fields below a missing field.
func (s *schema) missing(t reflect.Type, path string) []string {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	if s == nil || s.PreserveUnknown || reflect.PointerTo(t).Implements(marshaler) {
		return nil
	}
	switch t.Kind() {
	case reflect.Slice:
		return s.Items.missing(t.Elem(), path+"[]")
	case reflect.Map:
		return s.AdditionalProperties.missing(t.Elem(), path+".*")
	case reflect.Struct:
		return s.missingOfStruct(t, path)
	}
	return nil
}

func (s *schema) missingOfStruct(t reflect.Type, path string) []string {
	var out []string
	for field := range t.Fields() {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		switch {
		case name == "-":
		case name == "":
			// JSON puts the fields of an embedded struct at the level of the outer struct.
			out = append(out, s.missing(field.Type, path)...)
		case s.Properties[name] == nil:
			out = append(out, path+"."+name)
		default:
			out = append(out, s.Properties[name].missing(field.Type, path+"."+name)...)
		}
	}
	return out
}

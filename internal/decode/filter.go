// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package decode

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/util/validation/field"
)

// The errors must fit into a condition or an event.
const (
	maxErrors = 5
	maxQuoted = 64
)

var (
	quantityType    = reflect.TypeFor[resource.Quantity]()
	bytesType       = reflect.TypeFor[[]byte]()
	unmarshalerType = reflect.TypeFor[json.Unmarshaler]()
)

// filter walks a document along its Go type, and drops the values that the type cannot hold.
type filter struct {
	skipped field.ErrorList
	// found counts the errors below each top-level field, so that one part cannot hide those of another.
	found map[string]int
}

// value returns the part of raw that fits t, or nil.
func (f *filter) value(raw json.RawMessage, t reflect.Type, path *field.Path) any {
	switch {
	case t.Kind() == reflect.Pointer:
		return f.value(raw, t.Elem(), path)
	case t == bytesType, reflect.PointerTo(t).Implements(unmarshalerType):
		return f.scalar(raw, t, path)
	case t.Kind() == reflect.Struct, t.Kind() == reflect.Map:
		return f.object(raw, t, path)
	case t.Kind() == reflect.Slice:
		return f.list(raw, t, path)
	}
	return f.scalar(raw, t, path)
}

func (f *filter) object(raw json.RawMessage, t reflect.Type, path *field.Path) any {
	var members map[string]json.RawMessage
	if json.Unmarshal(raw, &members) != nil {
		return f.skip(path, field.OmitValueType{}, "must be an object")
	}
	if members == nil {
		return raw
	}
	kept := map[string]any{}
	for _, name := range slices.Sorted(maps.Keys(members)) {
		var value any
		if t.Kind() == reflect.Map {
			value = f.value(members[name], t.Elem(), path.Key(shorten(name)))
		} else if member := fieldType(t, name); member != nil {
			value = f.value(members[name], member, path.Child(name))
		}
		if value != nil {
			kept[name] = value
		}
	}
	return kept
}

func (f *filter) list(raw json.RawMessage, t reflect.Type, path *field.Path) any {
	var items []json.RawMessage
	if json.Unmarshal(raw, &items) != nil {
		return f.skip(path, field.OmitValueType{}, "must be a list")
	}
	if items == nil {
		return raw
	}
	kept := make([]any, len(items))
	for i, item := range items {
		kept[i] = f.value(item, t.Elem(), path.Index(i))
	}
	return kept
}

func (f *filter) scalar(raw json.RawMessage, t reflect.Type, path *field.Path) any {
	costly := t == quantityType && hasCostlyNumber(raw)
	if !costly && utiljson.Unmarshal(raw, reflect.New(t).Interface()) == nil {
		return raw
	}
	if t.Kind() == reflect.String {
		// An option can hold a credential.
		return f.skip(path, field.OmitValueType{}, "must be a string")
	}
	return f.skip(path, shorten(strings.Trim(string(raw), `"`)), "must be "+expected(t))
}

func (f *filter) skip(path *field.Path, value any, detail string) any {
	part := path.Root().String()
	f.found[part]++
	if f.found[part] <= maxErrors {
		f.skipped = append(f.skipped, field.Invalid(path, value, detail))
	}
	return nil
}

// expected describes the values of a type.
func expected(t reflect.Type) string {
	switch t {
	case quantityType:
		return "a quantity such as 500m, 2Gi or 1e9, with at most 100 characters and a whole exponent from -999 to 999"
	case reflect.TypeFor[intstr.IntOrString]():
		return "a string or a 32-bit integer"
	case reflect.TypeFor[metav1.Time]():
		return "a time such as 2026-01-31T12:00:00Z"
	case bytesType:
		return "in base64"
	}
	if t.Kind() == reflect.Int32 || t.Kind() == reflect.Int64 {
		return fmt.Sprintf("a %d-bit integer", t.Bits())
	}
	return "of type " + t.Kind().String()
}

// fieldType returns the type of the field of a struct that has this name in JSON, or nil.
func fieldType(t reflect.Type, name string) reflect.Type {
	var promoted reflect.Type
	for member := range t.Fields() {
		tag, _, _ := strings.Cut(member.Tag.Get("json"), ",")
		inner := member.Type
		if inner.Kind() == reflect.Pointer {
			inner = inner.Elem()
		}
		switch {
		case member.Anonymous && tag == "" && inner.Kind() == reflect.Struct:
			promoted = cmp.Or(promoted, fieldType(inner, name))
		case member.IsExported() && tag != "-" && cmp.Or(tag, member.Name) == name:
			return member.Type
		}
	}
	return promoted
}

func shorten(text string) string {
	if len(text) <= maxQuoted {
		return text
	}
	return strings.ToValidUTF8(text[:maxQuoted], "") + "..."
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
)

// schema is the OpenAPI schema of a CRD or the JSON schema of a chart.
type schema = map[string]any

const (
	crdPrefix = "CRD "

	celRules       = "x-kubernetes-validations"
	preservesOther = "x-kubernetes-preserve-unknown-fields"
)

// asSchema returns nil, which accepts everything, if value is no object.
func asSchema(value any) schema {
	s, _ := value.(schema)
	return s
}

// asList treats a single value as a list of one.
func asList(value any) []any {
	if list, ok := value.([]any); ok || value == nil {
		return list
	}
	return []any{value}
}

// withoutTexts deletes the descriptions and messages from a schema, and returns it.
func withoutTexts(s schema) schema {
	for keyword, value := range s {
		switch keyword {
		case "description", "title", "example", "examples", "externalDocs", "deprecated", "$comment", "$schema":
			delete(s, keyword)
		case "properties", "patternProperties", "definitions", "$defs":
			for _, property := range asSchema(value) {
				withoutTexts(asSchema(property))
			}
		case "items", "additionalProperties", "propertyNames", "not", "allOf", "anyOf", "oneOf", "if", "then", "else":
			for _, sub := range asList(value) {
				withoutTexts(asSchema(sub))
			}
		case celRules:
			var rules []any
			for _, item := range asList(value) {
				rule := strings.Join(strings.Fields(fmt.Sprint(asSchema(item)["rule"])), " ")
				if asSchema(item)["optionalOldSelf"] == true {
					rule += " (optionalOldSelf)"
				}
				rules = append(rules, rule)
			}
			s[keyword] = rules
		}
	}
	return s
}

// compareSchemas returns the changes that may refuse, drop or alter a value that a release accepted.
// compareNames reports a CRD or chart that is gone.
func compareSchemas(released, now map[string]schema) (breaks []string) {
	for _, name := range slices.Sorted(maps.Keys(released)) {
		if current, ok := now[name]; ok {
			c := comparison{oldRoot: released[name], newRoot: current, prunes: strings.HasPrefix(name, crdPrefix)}
			for _, b := range c.compare("", c.oldRoot, c.newRoot) {
				breaks = append(breaks, name+" "+b)
			}
		}
	}
	return breaks
}

type comparison struct {
	oldRoot, newRoot schema
	// prunes is true for a CRD: the API server drops unknown fields, but Helm accepts them.
	prunes bool
}

func (c comparison) compare(path string, old, now schema) (breaks []string) {
	old, now = resolve(c.oldRoot, old), resolve(c.newRoot, now)
	report := func(format string, args ...any) {
		breaks = append(breaks, "."+strings.TrimPrefix(path, ".")+": "+fmt.Sprintf(format, args...))
	}
	for _, keyword := range keysOf(old, now) {
		was, is := old[keyword], now[keyword]
		switch keyword {
		case "definitions", "$defs": // compared where they are used
		case "properties":
			breaks = append(breaks, c.compareProperties(path, old, now)...)
		case "items", "additionalProperties", "propertyNames":
			_, tuple := is.([]any)
			switch {
			case is == false && was != false, tuple && !reflect.DeepEqual(was, is), c.prunes && is == nil:
				report("%s changed from %s to %s", keyword, show(was), show(is))
			case was != false:
				suffix := map[string]string{"items": "[]", "additionalProperties": ".*", "propertyNames": " (keys)"}[keyword]
				breaks = append(breaks, c.compare(path+suffix, asSchema(was), asSchema(is))...)
			}
		case "required":
			for _, name := range missing(is, was) {
				report("field %s became required", name)
			}
		case celRules:
			for _, rule := range missing(is, was) {
				if !impliedBy(old, rule) {
					report("new or changed CEL rule: %s", rule)
				}
			}
		default:
			if !c.accepts(keyword, was, is) {
				report("%s changed from %s to %s", keyword, show(was), show(is))
			}
		}
	}
	return breaks
}

func (c comparison) compareProperties(path string, old, now schema) (breaks []string) {
	was, is, other := asSchema(old["properties"]), asSchema(now["properties"]), old["additionalProperties"]
	acceptedOther := other != false && (!c.prunes || other != nil || old[preservesOther] == true)
	for _, name := range keysOf(was, is) {
		switch field := path + "." + name; {
		case is[name] == nil, is[name] == false && was[name] != false:
			breaks = append(breaks, field+": removed")
		case was[name] != nil:
			breaks = append(breaks, c.compare(field, asSchema(was[name]), asSchema(is[name]))...)
		case acceptedOther: // users of the release could already set the new field
			breaks = append(breaks, c.compare(field, asSchema(other), asSchema(is[name]))...)
		}
	}
	return breaks
}

// accepts reports whether the new value of a keyword keeps all that the old value allowed. A nil
// value means that the keyword is absent.
func (c comparison) accepts(keyword string, was, is any) bool {
	if reflect.DeepEqual(was, is) {
		return true
	}
	switch keyword {
	case "default", "x-kubernetes-list-map-keys", "x-kubernetes-embedded-resource":
		return false
	case "x-kubernetes-list-type":
		return (was == nil || was == "atomic") && (is == nil || is == "atomic")
	case "x-kubernetes-map-type":
		return was != "atomic" && is != "atomic"
	case "nullable", preservesOther, "x-kubernetes-int-or-string":
		return was != true
	case "uniqueItems", "exclusiveMinimum", "exclusiveMaximum":
		return is == nil || is == false
	}
	if was == nil || is == nil {
		return is == nil
	}
	oldBound, _ := was.(float64)
	newBound, _ := is.(float64)
	switch keyword {
	case "minimum", "minLength", "minItems", "minProperties":
		return newBound < oldBound
	case "maximum", "maxLength", "maxItems", "maxProperties":
		return newBound > oldBound
	case "pattern":
		return includes(fmt.Sprint(is), fmt.Sprint(was))
	case "enum", "type":
		return len(missing(was, is)) == 0
	case "anyOf":
		return !slices.ContainsFunc(asList(was), func(old any) bool {
			return !slices.ContainsFunc(asList(is), func(now any) bool { return len(c.compare("", asSchema(old), asSchema(now))) == 0 })
		})
	}
	return false
}

// resolve follows a reference such as #/definitions/limits. Keywords beside the reference stay.
func resolve(root, s schema) schema {
	ref, _ := s["$ref"].(string)
	pointer, local := strings.CutPrefix(ref, "#/")
	if !local {
		return s
	}
	target := root
	for key := range strings.SplitSeq(pointer, "/") {
		target = asSchema(target[key])
	}
	merged := maps.Clone(s)
	delete(merged, "$ref")
	maps.Copy(merged, resolve(root, target))
	return merged
}

// missing returns the items of the list from that the list in lacks.
func missing(from, in any) []any {
	return slices.DeleteFunc(slices.Clone(asList(from)), func(item any) bool {
		return slices.ContainsFunc(asList(in), func(other any) bool { return reflect.DeepEqual(item, other) })
	})
}

func keysOf(a, b schema) []string {
	keys := slices.AppendSeq(slices.Collect(maps.Keys(a)), maps.Keys(b))
	slices.Sort(keys)
	return slices.Compact(keys)
}

func show(value any) string {
	if value == nil {
		return "none"
	}
	return toJSON(value)
}

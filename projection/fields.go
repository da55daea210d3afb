// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package projection

import (
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"slices"
	"strings"
)

// fieldPath leads to a field. Its elements are the names of fields, the keys of maps and the results of itemName.
type fieldPath []string

func (p fieldPath) child(name string) fieldPath { return append(slices.Clip(p), name) }

// in reports whether the path ends with an entry of one of the named lists or maps.
func (p fieldPath) in(names ...string) bool { return len(p) > 1 && slices.Contains(names, p[len(p)-2]) }

// digestLength is the number of characters that one field takes in AnnotationIntentFields.
const digestLength = 4

// digest must not change: AnnotationIntentFields stores it.
func (p fieldPath) digest() string {
	sum := sha256.Sum256([]byte(strings.Join(p, "\x00")))
	return base64.RawURLEncoding.EncodeToString(sum[:])[:digestLength]
}

// itemName identifies the item of a list. It gives the same result for the item and for its key in the managed fields.
func itemName(item map[string]any) string {
	for _, key := range []string{"mountPath", "containerPort", "port", "topologyKey", "ip", "uid", "name"} {
		if value, ok := item[key]; ok {
			return fmt.Sprint(value)
		}
	}
	return ""
}

// listFields returns the value of AnnotationIntentFields for an apply configuration. Of the items of a list, only
// a container has fields of its own, which keeps the value short.
func listFields(payload map[string]any) string {
	var digests []string
	var walk func(at fieldPath, value any)
	walk = func(at fieldPath, value any) {
		digests = append(digests, at.digest())
		switch value := value.(type) {
		case map[string]any:
			for name, field := range value {
				walk(at.child(name), field)
			}
		case []any:
			for _, element := range value {
				item, _ := element.(map[string]any)
				path := at.child(itemName(item))
				switch {
				case path.in("containers"):
					walk(path, item)
				case !path.in("ownerReferences"):
					digests = append(digests, path.digest())
				}
			}
		}
	}
	walk(nil, payload)
	slices.Sort(digests)
	return strings.Join(slices.Compact(digests), "")
}

// listedIn returns a function that reports whether a value of AnnotationIntentFields has a field.
func listedIn(list string) func(fieldPath) bool {
	digests := map[string]bool{}
	for digest := range slices.Chunk([]byte(list), digestLength) {
		digests[string(digest)] = true
	}
	return func(at fieldPath) bool { return digests[at.digest()] }
}

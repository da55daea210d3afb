// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package decode

import (
	"encoding/json"
	"errors"
	"reflect"

	utiljson "k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/util/validation/field"
)

// JSON decodes a JSON object into the struct or map that into points to. It ignores unknown fields.
// The error names the fields whose values cannot be decoded; into is incomplete then.
func JSON(data []byte, into any) error {
	skipped, err := Partial(data, into)
	if err != nil {
		return err
	}
	return skipped.ToAggregate()
}

// Partial is like JSON, but leaves out the values that cannot be decoded, and returns errors for the
// first few below each top-level field. An item of a list keeps its place, as a zero value. err means that
// data is no JSON object.
func Partial(data []byte, into any) (skipped field.ErrorList, err error) {
	if !hasCostlyNumber(data) && utiljson.Unmarshal(data, into) == nil {
		return nil, nil
	}
	if json.Unmarshal(data, &map[string]json.RawMessage{}) != nil {
		return nil, errors.New("the document is not a valid JSON object")
	}
	target := reflect.ValueOf(into).Elem()
	target.SetZero()
	f := filter{found: map[string]int{}}
	rest, err := json.Marshal(f.value(data, target.Type(), nil))
	if err != nil {
		return nil, err
	}
	return f.skipped, utiljson.Unmarshal(rest, into)
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package webhooks

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/util/validation/field"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// validateDecoded refuses the values that could not be decoded, and otherwise runs the rules. An update
// may keep such a value, so that the user can still pause the object or end its deletion protection.
func (v validator[T]) validateDecoded(ctx context.Context, obj, old T) ([]string, field.ErrorList, error) {
	undecoded, stored := v1alpha1.DecodeErrorsOf(obj), v1alpha1.DecodeErrorsOf(old)
	var errs field.ErrorList
	for _, e := range undecoded.In("spec") {
		if !slices.Contains(stored, e) {
			errs = append(errs, &field.Error{Type: field.ErrorTypeInvalid, Field: e.Field, BadValue: e.Value, Detail: e.Detail})
		}
	}
	if len(errs) > 0 {
		return nil, errs, nil
	}
	warnings, errs, err := v.validate(ctx, obj, old)
	kept := undecoded.Spec()
	if kept == nil || err != nil {
		return warnings, errs, err
	}
	// The rules miss the kept value, so only the errors that this update adds count.
	_, before, err := v.validate(ctx, old, old)
	known := map[string]bool{}
	for _, e := range before {
		known[e.Error()] = true
	}
	errs = slices.DeleteFunc(errs, func(e *field.Error) bool { return known[e.Error()] })
	return append(warnings, kept.Error()), errs, err
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package webhooks

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"reflect"

	apiequality "k8s.io/apimachinery/pkg/api/equality"
	"sigs.k8s.io/controller-runtime/pkg/client"
	crwebhook "sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"c5c3.io/cinder-operator/api/admission"
	"c5c3.io/cinder-operator/api/v1alpha1"
)

// defaulters are the mutating webhooks, by kind.
var defaulters = map[string]crwebhook.Handler{
	v1alpha1.KindCinder:              newDefaulter(admission.DefaultCinder, func(obj *v1alpha1.Cinder) any { return obj.Spec }),
	v1alpha1.KindCinderBackend:       newDefaulter(admission.DefaultCinderBackend, func(obj *v1alpha1.CinderBackend) any { return obj.Spec }),
	v1alpha1.KindCinderBackupBackend: newDefaulter(admission.DefaultCinderBackupBackend, func(obj *v1alpha1.CinderBackupBackend) any { return obj.Spec }),
}

// defaulter sets the defaults in a request, and changes nothing else. It accepts an object that it
// cannot decode: the API server validates the schema afterwards, and returns a more precise error.
type defaulter[T client.Object] struct {
	empty func() T
	fill  func(T)
	spec  func(T) any
}

func newDefaulter[T any, P interface {
	*T
	client.Object
}](fill func(P), spec func(P) any) defaulter[P] {
	return defaulter[P]{empty: func() P { return new(T) }, fill: fill, spec: spec}
}

// Handle implements crwebhook.Handler.
func (d defaulter[T]) Handle(_ context.Context, req crwebhook.Request) crwebhook.Response {
	obj := d.empty()
	if json.Unmarshal(req.Object.Raw, obj) != nil || v1alpha1.DecodeErrorsOf(obj).Spec() != nil {
		return crwebhook.Allowed("")
	}
	// Do not change an update with an unchanged spec. New defaults would increase the generation,
	// although the user only changed a label or removed a finalizer.
	if len(req.OldObject.Raw) > 0 {
		old := d.empty()
		if err := json.Unmarshal(req.OldObject.Raw, old); err != nil {
			return crwebhook.Errored(http.StatusInternalServerError, fmt.Errorf("decode the stored object: %w", err))
		}
		if apiequality.Semantic.DeepEqual(d.spec(obj), d.spec(old)) {
			return crwebhook.Allowed("")
		}
	}
	filled := obj.DeepCopyObject().(T)
	d.fill(filled)
	answer, err := transfer(req.Object.Raw, obj, filled)
	if err != nil {
		return crwebhook.Errored(http.StatusInternalServerError, fmt.Errorf("fill in the defaults: %w", err))
	}
	return crwebhook.PatchResponseFromRaw(req.Object.Raw, answer)
}

// transfer applies the differences between before and after to the JSON document of before. The
// JSON of after cannot be used: it contains an empty value for each missing required field, and the
// schema would report a different error.
func transfer(document []byte, before, after any) ([]byte, error) {
	var raw, from, to map[string]any
	fromText, err := json.Marshal(before)
	if err != nil {
		return nil, err
	}
	toText, err := json.Marshal(after)
	if err != nil {
		return nil, err
	}
	if err := errors.Join(json.Unmarshal(document, &raw), json.Unmarshal(fromText, &from), json.Unmarshal(toText, &to)); err != nil {
		return nil, err
	}
	transferFields(raw, from, to)
	return json.Marshal(raw)
}

func transferFields(raw, from, to map[string]any) {
	for name, value := range to {
		old, had := from[name]
		if reflect.DeepEqual(old, value) {
			continue
		}
		given, ok := raw[name]
		switch fields, nested := value.(map[string]any); {
		case !had:
			raw[name] = value
		case nested && !ok:
			// The document has no such block. The Go object has it only because the type of the
			// field is not a pointer.
		case nested:
			part, isPart := given.(map[string]any)
			oldFields, wasPart := old.(map[string]any)
			if isPart && wasPart {
				transferFields(part, oldFields, fields)
			}
		default:
			raw[name] = value
		}
	}
}

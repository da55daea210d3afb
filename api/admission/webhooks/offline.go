// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package webhooks

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	jsonpatch "github.com/evanphx/json-patch/v5"
	"sigs.k8s.io/controller-runtime/pkg/client"
	crwebhook "sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"c5c3.io/cinder-operator/api/admission"
	"c5c3.io/cinder-operator/api/v1alpha1"
)

// Default returns the JSON of an object as the mutating webhook of its kind leaves it, without a server. old is the JSON
// of the stored object, or empty.
func Default(ctx context.Context, kind string, document, old []byte) ([]byte, error) {
	handler, ok := defaulters[kind]
	if !ok {
		return document, nil
	}
	var req crwebhook.Request
	req.Object.Raw, req.OldObject.Raw = document, old
	response := handler.Handle(ctx, req)
	switch {
	case !response.Allowed:
		return nil, errors.New(response.Result.Message)
	case len(response.Patches) == 0:
		return document, nil
	}
	text, err := json.Marshal(response.Patches)
	if err != nil {
		return nil, err
	}
	patch, err := jsonpatch.DecodePatch(text)
	if err != nil {
		return nil, err
	}
	return patch.Apply(document)
}

// Validate returns the answer of the validating webhook for an object, without a server. old is the stored object, or nil.
// The warnings do not begin with the object. The error of an invalid object is a status with its causes.
func (o Options) Validate(ctx context.Context, obj, old client.Object) ([]string, error) {
	switch obj := obj.(type) {
	case *v1alpha1.Cinder:
		return validator[*v1alpha1.Cinder]{v1alpha1.KindCinder, o, o.cinder}.offline(ctx, obj, old)
	case *v1alpha1.CinderBackend:
		return validator[*v1alpha1.CinderBackend]{v1alpha1.KindCinderBackend, o, o.cinderBackend}.offline(ctx, obj, old)
	case *v1alpha1.CinderBackupBackend:
		return validator[*v1alpha1.CinderBackupBackend]{v1alpha1.KindCinderBackupBackend, o, o.cinderBackupBackend}.offline(ctx, obj, old)
	case *v1alpha1.CinderRollout:
		return admission.RolloutWarnings(obj, admission.CinderRolloutFacts{Namespace: o.RolloutNamespace}), nil
	}
	return nil, nil
}

func (v validator[T]) offline(ctx context.Context, obj T, old client.Object) (warnings []string, err error) {
	if stored, ok := old.(T); ok {
		warnings, err = v.ValidateUpdate(ctx, stored, obj)
	} else {
		warnings, err = v.ValidateCreate(ctx, obj)
	}
	for i := range warnings {
		warnings[i] = strings.TrimPrefix(warnings[i], fmt.Sprintf("%s %s: ", v.kind, client.ObjectKeyFromObject(obj)))
	}
	return warnings, err
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package crdschema

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"sync"

	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	structural "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel/model"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/defaulting"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/listtype"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/objectmeta"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/pruning"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/validation"
	apivalidation "k8s.io/apimachinery/pkg/api/validation"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/validation/field"
	celconfig "k8s.io/apiserver/pkg/apis/cel"
	"k8s.io/apiserver/pkg/cel/common"
	"sigs.k8s.io/yaml"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/config"
)

// Schema is the CustomResourceDefinition of one kind. It runs the stages of the API server in their order. The
// server's own strategy cannot be used, because its package needs the storage layer and the client of etcd.
type Schema struct {
	structure *structural.Structural
	openAPI   validation.SchemaValidator
	rules     *cel.Validator
}

// loaded has a function for each kind that was asked for. A schema takes memory, so it is compiled at its first use.
var loaded sync.Map

// Of returns the schema of a kind.
func Of(kind string) (*Schema, error) {
	once, _ := loaded.LoadOrStore(kind, sync.OnceValues(func() (*Schema, error) { return load(kind) }))
	return once.(func() (*Schema, error))()
}

// Check returns an error unless the schema of a kind accepts a new object with this spec.
func Check(ctx context.Context, kind string, name types.NamespacedName, spec any) error {
	s, err := Of(kind)
	if err != nil {
		return err
	}
	text, err := json.Marshal(map[string]any{
		"apiVersion": v1alpha1.GroupVersion.String(), "kind": kind, "spec": spec,
		"metadata": map[string]string{"namespace": name.Namespace, "name": name.Name},
	})
	if err != nil {
		return err
	}
	u := &unstructured.Unstructured{}
	if err := u.UnmarshalJSON(text); err != nil {
		return err
	}
	if _, err := s.Decode(u); err != nil {
		return err
	}
	return s.Validate(ctx, u, nil).ToAggregate()
}

func load(kind string) (*Schema, error) {
	text, err := config.CRDs.ReadFile("crd/" + v1alpha1.GroupName + "_" + strings.ToLower(kind) + "s.yaml")
	if err != nil {
		return nil, err
	}
	var crd apiextensionsv1.CustomResourceDefinition
	if err := yaml.Unmarshal(text, &crd); err != nil {
		return nil, err
	}
	props, s := &apiextensions.JSONSchemaProps{}, &Schema{}
	if err := apiextensionsv1.Convert_v1_JSONSchemaProps_To_apiextensions_JSONSchemaProps(crd.Spec.Versions[0].Schema.OpenAPIV3Schema, props, nil); err != nil {
		return nil, err
	}
	if s.structure, err = structural.NewStructural(props); err != nil {
		return nil, err
	}
	s.rules = cel.NewValidator(s.structure, true, celconfig.PerCallLimit)
	s.openAPI, _, err = validation.NewSchemaValidator(props)
	return s, err
}

// Decode prunes an object and sets its defaults. It returns the paths of the unknown fields.
func (s *Schema) Decode(u *unstructured.Unstructured) (unknown []string, err error) {
	meta, _, unknown, err := objectmeta.GetObjectMetaWithOptions(u.Object, objectmeta.ObjectMetaOptions{ReturnUnknownFieldPaths: true})
	if err != nil {
		return nil, fmt.Errorf("%w; write the values of labels and annotations in quotes", err)
	}
	unknown = append(unknown, pruning.PruneWithOptions(u.Object, s.structure, true, structural.UnknownFieldPathOptions{TrackUnknownFieldPaths: true})...)
	defaulting.PruneNonNullableNullsWithoutDefaults(u.Object, s.structure)
	defaulting.Default(u.Object, s.structure)
	return unknown, objectmeta.SetObjectMeta(u.Object, meta)
}

// Validate checks a new object, or an update of old. An update may keep a value that is invalid.
func (s *Schema) Validate(ctx context.Context, u, old *unstructured.Unstructured) field.ErrorList {
	errs := apivalidation.ValidateObjectMetaAccessor(u, true, apivalidation.NameIsDNSSubdomain, field.NewPath("metadata"))
	var stored any
	var options []cel.Option
	if old == nil {
		errs = append(errs, validation.ValidateCustomResource(nil, u.Object, s.openAPI)...)
	} else {
		pair := common.NewCorrelatedObject(u.Object, old.Object, &model.Structural{Structural: s.structure})
		stored, options = old.Object, []cel.Option{cel.WithRatcheting(pair)}
		errs = append(errs, validation.ValidateCustomResourceUpdate(nil, u.Object, old.Object, s.openAPI, validation.WithRatcheting(pair))...)
	}
	if old == nil || len(listtype.ValidateListSetsAndMaps(nil, s.structure, old.Object)) == 0 {
		errs = append(errs, listtype.ValidateListSetsAndMaps(nil, s.structure, u.Object)...)
	}
	if slices.ContainsFunc(errs, skipsRules) {
		return errs
	}
	broken, _ := s.rules.Validate(ctx, nil, s.structure, u.Object, stored, celconfig.RuntimeCELCostBudget, options...)
	return append(errs, broken...)
}

// skipsRules reports whether the API server runs no CEL rule after this error.
func skipsRules(e *field.Error) bool {
	return slices.Contains([]field.ErrorType{
		field.ErrorTypeNotSupported, field.ErrorTypeRequired, field.ErrorTypeTooLong, field.ErrorTypeTooMany, field.ErrorTypeTypeInvalid,
	}, e.Type)
}

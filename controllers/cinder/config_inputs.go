// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder

import (
	"cmp"
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/conf"
)

// configError says that the configuration cannot be rendered until the user changes the spec or an
// object that it names.
type configError struct{ message string }

func (e *configError) Error() string { return e.message }

// configInput is a key of a ConfigMap or a Secret that a field of the spec names.
type configInput struct {
	field     string
	secret    bool
	name, key string
}

func (in configInput) describe(p *pass.Pass) string {
	kind := "ConfigMap"
	if in.secret {
		kind = "Secret"
	}
	return fmt.Sprintf("%s %s/%s of %s", kind, p.Cinder.Namespace, in.name, in.field)
}

// read returns the value from the cluster of the children.
func (in configInput) read(ctx context.Context, p *pass.Pass) (string, error) {
	value, found, err := in.get(ctx, p)
	switch {
	case apierrors.IsNotFound(err):
		return "", &configError{fmt.Sprintf("%s does not exist on %s; create it with a value under %q", in.describe(p), p.Target, in.key)}
	case err != nil:
		return "", fmt.Errorf("get %s on %s: %w", in.describe(p), p.Target, err)
	case !found && in.secret:
		return "", &configError{fmt.Sprintf("%s on %s has no value under %q; add it", in.describe(p), p.Target, in.key)}
	case !found:
		return "", &configError{fmt.Sprintf("%s on %s has no key %q; add it", in.describe(p), p.Target, in.key)}
	}
	return value, nil
}

func (in configInput) get(ctx context.Context, p *pass.Pass) (value string, found bool, err error) {
	name := types.NamespacedName{Namespace: p.Cinder.Namespace, Name: in.name}
	if in.secret {
		secret, err := p.Target.Inputs().Secret(ctx, name)
		if err != nil {
			return "", false, err
		}
		// An empty credential is a mistake, such as an unset shell variable.
		raw := secret.Data[in.key]
		return string(raw), len(raw) > 0, nil
	}
	configMap, err := p.Target.Inputs().ConfigMap(ctx, name)
	if err != nil {
		return "", false, err
	}
	value, found = configMap.Data[in.key]
	return value, found, nil
}

// readPolicyFile reads the policy file from the ConfigMap of spec.policyOverrides.
func readPolicyFile(ctx context.Context, p *pass.Pass) (string, error) {
	overrides := p.Cinder.Spec.PolicyOverrides
	if overrides == nil || overrides.ConfigMapRef == nil {
		return "", nil
	}
	return configInput{field: "spec.policyOverrides", name: overrides.ConfigMapRef.Name, key: render.KeyPolicy}.read(ctx, p)
}

// readCABundle reads the certificates of spec.caBundle.
func readCABundle(ctx context.Context, p *pass.Pass) (string, error) {
	spec := p.Cinder.Spec.CABundle
	if spec == nil {
		return "", nil
	}
	ref := cmp.Or(spec.SecretRef, spec.ConfigMapRef)
	if ref == nil {
		return "", &configError{"spec.caBundle names no certificates; set secretRef or configMapRef"}
	}
	in := configInput{field: "spec.caBundle", secret: spec.SecretRef != nil, name: ref.Name, key: cmp.Or(ref.Key, v1alpha1.DefaultCABundleKey)}
	file, err := in.read(ctx, p)
	if err != nil {
		return "", err
	}
	bundle, err := conf.CABundle(file)
	if err != nil {
		return "", &configError{fmt.Sprintf("the key %q of %s on %s: %s", in.key, in.describe(p), p.Target, err)}
	}
	return bundle, nil
}

// readSecretOptions reads the values of spec.secretConfig.
func readSecretOptions(ctx context.Context, p *pass.Pass) (map[conf.SecretOption]string, error) {
	values := map[conf.SecretOption]string{}
	for _, option := range conf.SecretOptions(&p.Cinder.Spec) {
		value, err := configInput{field: option.Field(), secret: true, name: option.Ref.Name, key: option.Ref.Key}.read(ctx, p)
		if err != nil {
			return nil, err
		}
		values[option] = value
	}
	return values, nil
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package configuration

import (
	"context"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/assembly"
	"c5c3.io/cinder-operator/internal/render/conf"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// checkNameTemplates returns an assembly.InvalidError if secretConf has a name template that no service has.
// The schema refuses each change of a template in the spec, but it cannot read Secrets.
func checkNameTemplates(ctx context.Context, p *pass.Pass, secretConf string) error {
	for _, option := range conf.SecretOptions(&p.Cinder.Spec) {
		isTemplate := option.Name == v1alpha1.OptionVolumeNameTemplate || option.Name == v1alpha1.OptionSnapshotNameTemplate
		if !isTemplate {
			continue
		}
		mounted, err := mountedValues(ctx, p, option.Name)
		if err != nil {
			return err
		}
		if len(mounted) > 0 && !slices.Contains(mounted, conf.DefaultOption(secretConf, option.Name)) {
			return &assembly.InvalidError{Message: fmt.Sprintf("%s: the key %q of Secret %s has another template than the services, so Cinder would not find "+
				"its data on the storage; restore the former value", option.Field(), option.Ref.Key, option.Ref.Name)}
		}
	}
	return nil
}

// mountedValues returns the values of an option of [DEFAULT] in the revisions of secret.conf that Deployments mount.
func mountedValues(ctx context.Context, p *pass.Pass, option string) ([]string, error) {
	var live appsv1.DeploymentList
	if err := p.Scope.ListShared(ctx, &live, nil); err != nil {
		return nil, err
	}
	var values []string
	for i := range live.Items {
		name := workload.MountedSecretConfig(live.Items[i].Spec.Template)
		if name == "" {
			continue
		}
		var secret corev1.Secret
		if err := p.Scope.Get(ctx, name, &secret); apierrors.IsNotFound(err) {
			continue
		} else if err != nil {
			return nil, err
		}
		if value := conf.DefaultOption(string(secret.Data[render.KeySecretConf]), option); value != "" {
			values = append(values, value)
		}
	}
	return values, nil
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package deployments

import (
	"context"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/assembly"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// Assemble returns a service as it is applied over its live Deployment; see assembly.Service.Over.
func Assemble(ctx context.Context, p *pass.Pass, s assembly.Service) (assembly.Service, error) {
	if p.Facts.KeepsOldConfig {
		// The services can mount different revisions, and none must go back to an older one.
		live, err := cachedChildren{ctx, p}.Deployment(s.Name)
		if err != nil {
			return s, err
		}
		if live != nil {
			s.Facts.ConfigMapName, s.Facts.ConfigKeys = workload.MountedConfig(live.Spec.Template)
			s.Facts.SecretConfigName = workload.MountedSecretConfig(live.Spec.Template)
		}
	}
	if p.Facts.Waits && p.InRollingUpdate() {
		return s.BeforeItsTurn(cachedChildren{ctx, p})
	}
	return s.Over(cachedChildren{ctx, p})
}

// cachedChildren implements assembly.Children. The cache may not show the configuration that this pass has
// applied yet, so that one comes from the facts.
type cachedChildren struct {
	ctx context.Context
	p   *pass.Pass
}

// Deployment implements assembly.Children.
func (c cachedChildren) Deployment(name string) (*appsv1.Deployment, error) {
	live := &appsv1.Deployment{}
	if err := c.p.Scope.GetShared(c.ctx, name, live); err != nil {
		return nil, client.IgnoreNotFound(err)
	}
	return live, nil
}

// ConfigMap implements assembly.Children.
func (c cachedChildren) ConfigMap(name string) (map[string]string, error) {
	if f := &c.p.Facts; name == f.ConfigMapName && f.Config != nil {
		return f.Config, nil
	}
	live := &corev1.ConfigMap{}
	if err := c.p.Scope.Get(c.ctx, name, live); err != nil || !live.DeletionTimestamp.IsZero() {
		return nil, client.IgnoreNotFound(err)
	}
	return live.Data, nil
}

// Secret implements assembly.Children.
func (c cachedChildren) Secret(name string) (map[string][]byte, error) {
	if f := &c.p.Facts; name == f.SecretConfigName && f.SecretConf != "" {
		return map[string][]byte{render.KeySecretConf: []byte(f.SecretConf)}, nil
	}
	live := &corev1.Secret{}
	if err := c.p.Scope.Get(c.ctx, name, live); err != nil || !live.DeletionTimestamp.IsZero() {
		return nil, client.IgnoreNotFound(err)
	}
	return live.Data, nil
}

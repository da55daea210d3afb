// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package pass

import (
	"context"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/conf"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/internal/storage"
)

// FactsForDeployment returns the facts for the Deployment of one process. A changed ConfigMap or
// Secret gets a new name, and a new name in the pod template restarts the pods. So the Deployment
// keeps the mounted revision as long as this process would read the same values from the new one. A
// needless restart would wait for running work.
func (p *Pass) FactsForDeployment(ctx context.Context, process v1alpha1.Component, deployment string) (render.Facts, error) {
	facts := p.Facts.Facts
	config, err := p.configOfProcess(ctx, facts.ConfigMapName, facts.SecretConfigName)
	if err != nil {
		return facts, err
	}
	if config != nil && !conf.ReadsIdentity(process, config[render.KeyCinderConf]) {
		facts.AuthtokenHash = ""
	}
	live := &appsv1.Deployment{}
	if err := p.Scope.Get(ctx, deployment, live); err != nil {
		return facts, client.IgnoreNotFound(err)
	}
	name, keys := workload.MountedConfig(live.Spec.Template)
	if secret := workload.MountedSecretConfig(live.Spec.Template); name != facts.ConfigMapName || secret != facts.SecretConfigName {
		mounted, err := p.configOfProcess(ctx, name, secret)
		if err != nil {
			return facts, err
		}
		if config != nil && mounted != nil && conf.SameFor(process, mounted, config) {
			facts.ConfigMapName, facts.ConfigKeys, facts.SecretConfigName = name, keys, secret
		}
	}
	if process == v1alpha1.ComponentBackup {
		facts.Backends, err = p.KeepRevisions(ctx, facts.Backends, deployment)
	}
	return facts, err
}

// configOfProcess returns what a process reads from a revision of the shared configuration and a
// revision of secret.conf; nil if one of them does not exist or is being deleted.
func (p *Pass) configOfProcess(ctx context.Context, configMap, secret string) (map[string]string, error) {
	config, err := p.configRevision(ctx, configMap)
	if err != nil || config == nil || secret == "" {
		return config, err
	}
	text := p.Facts.SecretConf
	if secret != p.Facts.SecretConfigName || text == "" {
		live := &corev1.Secret{}
		if err := p.Scope.Get(ctx, secret, live); err != nil || !live.DeletionTimestamp.IsZero() {
			return nil, client.IgnoreNotFound(err)
		}
		text = string(live.Data[render.KeySecretConf])
	}
	return conf.WithSecret(config, text), nil
}

// configRevision returns the content of a revision of the shared configuration; nil if it does not
// exist or is being deleted.
func (p *Pass) configRevision(ctx context.Context, name string) (map[string]string, error) {
	if name == p.Facts.ConfigMapName && p.Facts.Config != nil {
		return p.Facts.Config, nil
	}
	if name == "" {
		return nil, nil
	}
	live := &corev1.ConfigMap{}
	err := p.Scope.Get(ctx, name, live)
	if apierrors.IsNotFound(err) || err == nil && !live.DeletionTimestamp.IsZero() {
		return nil, nil
	}
	return live.Data, err
}

// KeepRevisions keeps the Secrets of other backends that a Deployment mounts, as long as the files of
// their data path are unchanged. The Deployment reads nothing else from them.
func (p *Pass) KeepRevisions(ctx context.Context, backends []render.Backend, deployment string) ([]render.Backend, error) {
	if len(backends) == 0 {
		return nil, nil
	}
	live := &appsv1.Deployment{}
	if err := p.Scope.Get(ctx, deployment, live); err != nil {
		return backends, client.IgnoreNotFound(err)
	}
	kept := slices.Clone(backends)
	for name := range workload.MountedFiles(live.Spec.Template) {
		for i, b := range backends {
			if name == b.SecretName || !IsRevision(name, render.BackendBase(p.Cinder.Name, b.Name)) {
				continue
			}
			secret := &corev1.Secret{}
			if err := p.Scope.Get(ctx, name, secret); client.IgnoreNotFound(err) != nil {
				return nil, err
			}
			differs := func(f storage.File) bool { return f.Content == "" || f.Content != string(secret.Data[f.Key]) }
			if secret.DeletionTimestamp.IsZero() && !slices.ContainsFunc(b.DataPath.Files, differs) {
				kept[i].SecretName = name
			}
		}
	}
	return kept, nil
}

// IsRevision reports whether name is a revision of base, that is the base and a hash. The name of
// another backend that begins with base is not one.
func IsRevision(name, base string) bool {
	digest, ok := strings.CutPrefix(name, base+"-")
	return ok && digest != "" && !strings.Contains(digest, "-")
}

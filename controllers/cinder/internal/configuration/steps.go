// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package configuration

import (
	"context"
	"errors"
	"maps"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/controllers/cinder/internal/credentials"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/assembly"
	"c5c3.io/cinder-operator/internal/render/references"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// Steps is the step of this package, for one pass.
type Steps struct {
	// Credentials gets the notes for SecretsReady, and sets it.
	Credentials *credentials.Steps
	// SetupOptions returns the options that the setup Jobs have confirmed.
	SetupOptions func(context.Context, *pass.Pass) (map[string]string, error)
}

// Run renders the shared configuration. After an error the pods keep their last
// configuration, so that later steps can still change everything else.
func (s *Steps) Run(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	// The pods and Jobs of all later steps mount the scripts. Without them, new pods could not
	// start.
	if err := ApplyScripts(ctx, p); err != nil {
		return ctrl.Result{}, err
	}
	err := s.renderConfig(ctx, p)
	if err != nil && p.Facts.ConfigMapName == "" && !pass.EndsPass(err) {
		err = errors.Join(err, keepMountedConfig(ctx, p))
	}
	if !pass.EndsPass(err) {
		err = errors.Join(err, DeleteOldConfigMaps(ctx, p))
	}
	return ctrl.Result{}, err
}

// renderConfig renders the shared configuration into an immutable ConfigMap, and its credentials into
// an immutable Secret. If the spec cannot be rendered, the pods keep their last configuration and the
// pass goes on.
func (s *Steps) renderConfig(ctx context.Context, p *pass.Pass) error {
	config, err := s.sharedConfig(ctx, p)
	if invalid, ok := errors.AsType[*assembly.InvalidError](err); ok {
		s.Credentials.ReportInvalidConfig(p, invalid)
		return keepMountedConfig(ctx, p)
	}
	if err != nil {
		return err
	}
	s.reportExtraConfig(p, config.Extra)
	if p.Facts.HoldsConfig() {
		s.Credentials.Report(p, "the credentials are in place, and the configuration waits for the check of the image")
		return keepMountedConfig(ctx, p)
	}
	base := render.ConfigBase(p.Cinder.Name)
	if err := applyConfig(ctx, p, config, base, render.SecretConfigBase(p.Cinder.Name)); err != nil {
		return err
	}
	if err := errors.Join(
		p.Scope.PruneRevisions(ctx, &corev1.ConfigMap{}, base, p.Facts.ConfigMapName),
		pruneSecretConfig(ctx, p),
	); err != nil {
		return err
	}
	s.Credentials.Report(p, "credentials and configuration are in place")
	return nil
}

// pruneSecretConfig deletes old revisions of secret.conf. It keeps no history after the last credential
// has left the spec.
func pruneSecretConfig(ctx context.Context, p *pass.Pass) error {
	base := render.SecretConfigBase(p.Cinder.Name)
	if p.Facts.SecretConfigName == "" {
		return p.Scope.DeleteUnusedRevisions(ctx, &corev1.Secret{}, base)
	}
	return p.Scope.PruneRevisions(ctx, &corev1.Secret{}, base, p.Facts.SecretConfigName)
}

// applyConfig applies the revisions of a configuration, and notes them in the facts.
func applyConfig(ctx context.Context, p *pass.Pass, config assembly.Config, base, secretBase string) (err error) {
	data, secretConf := config.Files, config.SecretConf
	secretName := ""
	if secretConf != "" {
		secret := pass.DerivedSecret(p.Cinder, secretBase, map[string][]byte{render.KeySecretConf: []byte(secretConf)})
		if secretName, err = p.ApplyRevision(ctx, secretBase, secret); err != nil {
			return err
		}
	}
	name, err := p.ApplyRevision(ctx, base, &corev1.ConfigMap{
		Name: base, Namespace: p.Cinder.TargetNamespace(), Labels: render.CommonLabels(p.Cinder.Name),
		Data: data,
	})
	if err != nil {
		return err
	}
	p.Facts.ConfigMapName, p.Facts.Config = name, data
	p.Facts.SecretConfigName, p.Facts.SecretConf = secretName, secretConf
	p.Facts.SecretPorts, p.Facts.LockScheme = config.SecretPorts, config.LockScheme
	p.Facts.ConfigKeys = slices.Sorted(maps.Keys(data))
	return nil
}

// sharedConfig reads the inputs of the shared configuration, and renders it.
func (s *Steps) sharedConfig(ctx context.Context, p *pass.Pass) (_ assembly.Config, err error) {
	if p.Facts.CacheServers, err = memcachedServers(ctx, p); err != nil {
		return assembly.Config{}, err
	}
	if p.Facts.SetupOptions, err = s.SetupOptions(ctx, p); err != nil {
		return assembly.Config{}, err
	}
	config, err := assembly.SharedConfig(p.Cinder, p.Facts.Facts, func(ref references.Reference) (string, error) {
		return s.readConfigInput(ctx, p, ref)
	})
	if err != nil {
		return assembly.Config{}, err
	}
	return config, checkNameTemplates(ctx, p, config.SecretConf)
}

// keepMountedConfig uses the configuration that the API mounts, or else the scheduler. There is none before the
// first install.
func keepMountedConfig(ctx context.Context, p *pass.Pass) error {
	p.Facts.KeepsOldConfig = true
	var live appsv1.Deployment
	err := p.Scope.GetShared(ctx, p.Cinder.Name, &live)
	if apierrors.IsNotFound(err) {
		err = p.Scope.GetShared(ctx, render.SchedulerName(p.Cinder.Name), &live)
	}
	if err != nil {
		return client.IgnoreNotFound(err)
	}
	p.Facts.ConfigMapName, p.Facts.ConfigKeys = workload.MountedConfig(live.Spec.Template)
	p.Facts.SecretConfigName = workload.MountedSecretConfig(live.Spec.Template)
	return nil
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"context"
	"regexp"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"c5c3.io/cinder-operator/controllers/cinder/internal/deployments"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/conf"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// tenantIDs matches the value of the Job for the internal tenant.
var tenantIDs = regexp.MustCompile(`^([\w.@-]{1,64}) ([\w.@-]{1,64})$`)

// Options returns Facts.SetupOptions. An option that no Job has confirmed keeps the value that the pods have.
func (r *Reconciler) Options(ctx context.Context, p *pass.Pass) (map[string]string, error) {
	options := map[string]string{}
	for name, value := range r.confirmedOptions(ctx, p) {
		var err error
		if value == "" {
			value, err = mountedOption(ctx, p, name)
		}
		if err != nil {
			return nil, err
		}
		if value != "" {
			options[name] = value
		}
	}
	return options, nil
}

// confirmedOptions has each option that the spec asks for. Its value is empty until a Job has confirmed it, and
// after a failed read, which Run reports.
func (r *Reconciler) confirmedOptions(ctx context.Context, p *pass.Pass) map[string]string {
	resultsOf := func(t task) []result {
		last, err := r.lastRun(ctx, p, t)
		pass.LogUnread(ctx, err)
		return last.results
	}
	options := map[string]string{}
	if name := p.Cinder.Spec.DefaultVolumeType; name != "" {
		options[render.OptionDefaultVolumeType] = ""
		t, names := volumeTypesTask(p)
		for i, result := range resultsOf(t) {
			if names[i] == name && result.Refusal == "" {
				options[render.OptionDefaultVolumeType] = string(name)
			}
		}
	}
	if p.Cinder.Spec.InternalProjectName() != "" {
		var project, user string
		for _, result := range resultsOf(internalTenantTask(p)) {
			if ids := tenantIDs.FindStringSubmatch(result.Value); ids != nil {
				project, user = ids[1], ids[2]
			}
		}
		options[render.OptionInternalProject] = project
		options[render.OptionInternalUser] = user
	}
	return options
}

// readerOf returns a Deployment that reads an option, or nil. The other ones may mount an older configuration.
func readerOf(ctx context.Context, p *pass.Pass, option string) (*appsv1.Deployment, error) {
	names := []string{p.Cinder.Name}
	if option != render.OptionDefaultVolumeType {
		names = nil
		for _, b := range p.Facts.VolumeBackends {
			if action := p.Facts.ActionOf(b); action == pass.Serve || action == pass.KeepConfig {
				names = append(names, render.VolumeName(p.Cinder.Name, b.Name))
			}
		}
	}
	all, err := deployments.List(ctx, p)
	if i := slices.IndexFunc(all, func(d appsv1.Deployment) bool { return slices.Contains(names, d.Name) }); i >= 0 {
		return &all[i], err
	}
	return nil, err
}

func mountedOption(ctx context.Context, p *pass.Pass, name string) (string, error) {
	reader, err := readerOf(ctx, p, name)
	if err != nil || reader == nil {
		return "", err
	}
	mounted, _ := workload.MountedConfig(reader.Spec.Template)
	config := &corev1.ConfigMap{}
	err = p.Scope.GetShared(ctx, mounted, config)
	if apierrors.IsNotFound(err) {
		_, err = p.GetLive(ctx, mounted, config)
	}
	return conf.DefaultOption(config.Data[render.KeyCinderConf], name), err
}

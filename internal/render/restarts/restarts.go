// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package restarts

import (
	"cmp"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"

	"c5c3.io/cinder-operator/api/admission"
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/address"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/conf"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/internal/storage"
)

// Of returns the services that exist before and after a change, and restart: api, scheduler,
// volume-<backend> and backup, in this order. A backup service that stops counts too, because it may
// have running work. The error says why specs cannot be rendered.
func Of(before, after admission.Specs) ([]string, error) {
	after.Backends = withServedImages(after, before.Backends)
	is, err := processes(after)
	if err != nil {
		return nil, err
	}
	was, err := processes(before)
	if err != nil {
		return nil, fmt.Errorf("the stored spec is invalid, so the services run with an earlier one: %w", err)
	}
	upgrade := before.Cinder.Spec.OpenStackRelease != after.Cinder.Spec.OpenStackRelease
	var names []string
	for _, p := range is {
		i := slices.IndexFunc(was, func(old process) bool { return old.name() == p.name() })
		if i >= 0 && (upgrade || !equality.Semantic.DeepEqual(was[i].template, p.template) || !conf.SameFor(p.component, was[i].config, p.config)) {
			names = append(names, p.name())
		}
	}
	if isBackup := func(p process) bool { return p.component == v1alpha1.ComponentBackup }; slices.ContainsFunc(was, isBackup) && !slices.ContainsFunc(is, isBackup) {
		names = append(names, render.ComponentBackup)
	}
	return names, nil
}

// process is one service. Its template does not depend on the revision of the shared configuration.
type process struct {
	component v1alpha1.Component
	template  corev1.PodTemplateSpec
	config    map[string]string
}

func (p process) name() string { return p.template.Labels[render.LabelComponent] }

func processes(s admission.Specs) ([]process, error) {
	c := s.Cinder
	config, err := sharedConfig(c)
	if err != nil {
		return nil, err
	}
	var all []process
	add := func(component v1alpha1.Component, deployment func(render.Facts) *appsv1.Deployment) {
		f := credentials(c)
		if !conf.ReadsIdentity(component, config[render.KeyCinderConf]) {
			f.AuthtokenHash = ""
		}
		all = append(all, process{component, deployment(f).Spec.Template, config})
	}
	add(v1alpha1.ComponentAPI, func(f render.Facts) *appsv1.Deployment { return workload.API(c, f) })
	add(v1alpha1.ComponentScheduler, func(f render.Facts) *appsv1.Deployment { return workload.Scheduler(c, f) })

	specs := slices.SortedFunc(slices.Values(s.Backends), func(a, b v1alpha1.CinderBackend) int { return cmp.Compare(a.Name, b.Name) })
	backends := make([]render.Backend, len(specs))
	for i := range specs {
		b := &specs[i]
		backends[i], err = backend(b.Name, storage.ForBackend(b), func(v storage.Values) (map[string]string, error) { return conf.Backend(c, b, v) })
		if err != nil {
			return nil, fmt.Errorf("CinderBackend %s: %w", b.Name, err)
		}
		backends[i].Image, backends[i].Deployment = b.Spec.Image, b.Spec.Deployment
	}
	var dataPaths []render.Backend
	for i, source := range backends {
		dataPaths = append(dataPaths, mountedBy(source, source.DataPath))
		for _, other := range backends {
			if other.Name != source.Name && slices.Contains(specs[i].Spec.MigrateTo, other.Name) {
				source.Destinations = append(source.Destinations, mountedBy(other, source.NeedsFor(other.Plan)))
			}
		}
		add(v1alpha1.ComponentVolume, func(f render.Facts) *appsv1.Deployment { return workload.Volume(c, f, source) })
	}

	targets := slices.DeleteFunc(slices.Clone(s.BackupBackends), func(b v1alpha1.CinderBackupBackend) bool { return b.DeletionTimestamp != nil })
	if len(targets) != 1 {
		return all, nil
	}
	b := &targets[0]
	target, err := backend(b.Name, storage.ForBackup(b), func(v storage.Values) (map[string]string, error) { return conf.Backup(c, b, v) })
	if err != nil {
		return nil, fmt.Errorf("CinderBackupBackend %s: %w", b.Name, err)
	}
	add(v1alpha1.ComponentBackup, func(f render.Facts) *appsv1.Deployment {
		f.Backends, f.Backup = dataPaths, &target
		d, _ := workload.Backup(c, f)
		return d
	})
	return all, nil
}

// credentials returns facts whose digests change with the fields that lead to each credential.
func credentials(c *v1alpha1.Cinder) render.Facts {
	db, bus := &c.Spec.Database, &c.Spec.Messaging
	id, _ := address.DatabaseID(c)
	f := render.Facts{
		DBConnectionHash: standIn(id, db.Managed(), db.SecretRef.Name, db.SecretRef.EffectiveKey("password"), db.EffectiveCredentialsMode()),
	}
	if ref := bus.ClusterRef; ref != nil {
		f.TransportURLHash = standIn(ref.Name)
	}
	if db.TLS.Enabled() {
		f.DBConnectionHash += string(db.TLS.EffectiveMode())
	}
	if ref := bus.SecretRef; ref != nil {
		f.TransportURLHash = standIn(ref.Name, ref.EffectiveKey(render.KeyTransportURL))
	}
	if user := c.Spec.EffectiveServiceUser(); user != nil {
		f.AuthtokenHash = standIn(user.SecretRef)
	}
	return f
}

func sharedConfig(c *v1alpha1.Cinder) (map[string]string, error) {
	var f render.Facts
	if ca := c.Spec.CABundle; ca != nil && cmp.Or(ca.SecretRef, ca.ConfigMapRef) != nil {
		ref := cmp.Or(ca.SecretRef, ca.ConfigMapRef)
		f.CABundle = standIn(ca.SecretRef != nil, ref.Name, cmp.Or(ref.Key, v1alpha1.DefaultCABundleKey))
	}
	policy := ""
	if overrides := c.Spec.PolicyOverrides; overrides != nil && overrides.ConfigMapRef != nil {
		policy = fmt.Sprintf("file_%s: ''", standIn(overrides.ConfigMapRef.Name))
	}
	values := map[conf.SecretOption]string{}
	for _, option := range conf.SecretOptions(&c.Spec) {
		values[option] = standIn(option.Ref)
	}
	shared, _, err := conf.Shared(c, f, policy)
	if err != nil {
		return nil, err
	}
	secret, err := conf.Secret(&c.Spec, values)
	return conf.WithSecret(shared, secret), err
}

// backend returns a backend whose Secret has another name whenever it has another content.
func backend(name string, driver storage.Driver, files func(storage.Values) (map[string]string, error)) (render.Backend, error) {
	values := storage.Values{}
	for _, ref := range driver.Secrets() {
		values[ref.KeyRefSpec] = standIn(ref.KeyRefSpec)
	}
	data, err := files(values)
	if err != nil {
		return render.Backend{}, err
	}
	return render.Backend{Name: name, SecretName: standIn(name, data), Plan: driver.Plan(values)}, nil
}

// mountedBy returns a backend as another service mounts it. That service keeps the Secret while the files
// that it needs stay the same.
func mountedBy(b render.Backend, needs storage.Needs) render.Backend {
	b.DataPath, b.SecretName = needs, standIn(b.Name, needs.Files)
	return b
}

// standIn returns a word that depends on the values.
func standIn(values ...any) string { return render.Digest(fmt.Sprintf("%v", values)) }

// withServedImages returns the backends with the images of their pods. A service does not change to
// an image of another release than its Cinder runs.
func withServedImages(s admission.Specs, before []v1alpha1.CinderBackend) []v1alpha1.CinderBackend {
	backends := slices.Clone(s.Backends)
	for i := range backends {
		b := &backends[i]
		j := slices.IndexFunc(before, func(old v1alpha1.CinderBackend) bool { return old.Name == b.Name })
		if j >= 0 && b.ImageMismatch(s.Cinder.Spec.OpenStackRelease) != "" {
			b.Spec.Image = before[j].Spec.Image
		}
	}
	return backends
}

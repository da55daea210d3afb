// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package assembly

import (
	"cmp"
	"slices"

	appsv1 "k8s.io/api/apps/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/conf"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/internal/storage"
)

// Children reads the children of a Cinder by name. Each method returns nil for an object that does not exist.
// A ConfigMap or a Secret that is being deleted counts as such. The caller must not change the results.
type Children interface {
	// Deployment returns a Deployment.
	Deployment(name string) (*appsv1.Deployment, error)
	// ConfigMap returns the data of a ConfigMap.
	ConfigMap(name string) (map[string]string, error)
	// Secret returns the data of a Secret.
	Secret(name string) (map[string][]byte, error)
}

// Over returns the service as it is applied over its Deployment. A changed ConfigMap or Secret gets a new
// name, and a new name in the pod template restarts the pods. So the service keeps a mounted revision as long
// as its process would read the same values from the new one. A needless restart would wait for running work.
func (s Service) Over(children Children) (Service, error) {
	config, err := configOf(children, s.Facts.ConfigMapName, s.Facts.SecretConfigName)
	if err != nil {
		return s, err
	}
	if config != nil && !conf.ReadsIdentity(s.Component, config[render.KeyCinderConf]) {
		s.Facts.AuthtokenHash = ""
	}
	if s.Cinder.Spec.Coordination != nil {
		s.Facts.LockServer = conf.LockServer(config[render.KeyCinderConf])
	}
	live, err := children.Deployment(s.Name)
	if err != nil || live == nil {
		return s, err
	}
	if config == nil {
		s.Facts.LockServer = workload.LockServer(live)
	}
	if err := s.keepConfig(children, live, config); err != nil {
		return s, err
	}
	switch s.Component {
	case v1alpha1.ComponentAPI:
		s.Facts.APIOpenUndecided = workload.OpenUndecided(live.Spec.Template)
	case v1alpha1.ComponentVolume:
		s.keepImage(live)
		s.Backend.Destinations, err = s.keepDataPaths(children, live, s.Backend.Destinations)
	case v1alpha1.ComponentBackup:
		s.Facts.Backends, err = s.keepDataPaths(children, live, s.Facts.Backends)
	}
	return s, err
}

// BeforeItsTurn is Over for a service that an upgrade has not reached. It keeps its image, or gets the installed one.
func (s Service) BeforeItsTurn(children Children) (Service, error) {
	live, err := children.Deployment(s.Name)
	if err != nil {
		return s, err
	}
	image, known := render.InstalledImage(s.Cinder)
	if live != nil {
		image, known = imageOf(live), true
	}
	hadTurn := image.Reference() == cmp.Or(s.Backend.Image, &s.Cinder.Spec.Image).Reference()
	// Nothing records the former image of a backend that has its own.
	hasFormer := live != nil || s.Backend.Image == nil
	if known && hasFormer && !hadTurn {
		s.Cinder, s.Backend.Image = new(*s.Cinder), nil
		s.Cinder.Spec.Image, s.Cinder.Spec.OpenStackRelease = image, cmp.Or(image.Release(), s.Cinder.Status.InstalledRelease)
	}
	return s.Over(children)
}

func (s *Service) keepConfig(children Children, live *appsv1.Deployment, config map[string]string) error {
	name, keys := workload.MountedConfig(live.Spec.Template)
	secret := workload.MountedSecretConfig(live.Spec.Template)
	if name == s.Facts.ConfigMapName && secret == s.Facts.SecretConfigName {
		return nil
	}
	mounted, err := configOf(children, name, secret)
	if config != nil && mounted != nil && conf.SameFor(s.Component, mounted, config) {
		s.Facts.ConfigMapName, s.Facts.ConfigKeys, s.Facts.SecretConfigName = name, keys, secret
	}
	return err
}

// configOf returns what a process reads from a revision of the shared configuration and a revision of
// secret.conf; nil if one of them does not exist.
func configOf(children Children, configMap, secret string) (map[string]string, error) {
	if configMap == "" {
		return nil, nil
	}
	config, err := children.ConfigMap(configMap)
	if err != nil || config == nil || secret == "" {
		return config, err
	}
	data, err := children.Secret(secret)
	if err != nil || data == nil {
		return nil, err
	}
	return conf.WithSecret(config, string(data[render.KeySecretConf])), nil
}

// keepImage keeps a volume service from an image of another release than its Cinder runs. A newer service
// would not work with the schema, and an older one would pin the RPC version of all others.
func (s *Service) keepImage(live *appsv1.Deployment) {
	if s.Backend.Image == nil || s.Backend.Image.Release() == s.Cinder.Spec.OpenStackRelease {
		return
	}
	s.Backend.Image = new(imageOf(live))
}

func imageOf(live *appsv1.Deployment) v1alpha1.ImageSpec {
	image := render.ParseImage(workload.AppliedImage(live))
	image.PullPolicy = workload.OwnContainer(&live.Spec.Template.Spec).ImagePullPolicy
	return image
}

// keepDataPaths keeps the Secrets of other backends that the pods mount, as long as the files of their data
// path are unchanged. The pods read nothing else from them.
func (s *Service) keepDataPaths(children Children, live *appsv1.Deployment, backends []render.Backend) ([]render.Backend, error) {
	if len(backends) == 0 {
		return nil, nil
	}
	kept := slices.Clone(backends)
	for name := range workload.MountedFiles(live.Spec.Template) {
		for i, b := range backends {
			if name == b.SecretName || !render.IsRevision(name, render.BackendBase(s.Cinder.Name, b.Name)) {
				continue
			}
			data, err := children.Secret(name)
			if err != nil {
				return nil, err
			}
			differs := func(f storage.File) bool { return f.Content == "" || f.Content != string(data[f.Key]) }
			if data != nil && !slices.ContainsFunc(b.DataPath.Files, differs) {
				kept[i].SecretName = name
			}
		}
	}
	return kept, nil
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	appsv1 "k8s.io/api/apps/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// DefaultCinder sets the defaults that a user wants to see in the object, such as replicas, uWSGI
// and logging options, and the service user. The renderer resolves all other defaults and never
// writes them to the object.
func DefaultCinder(obj *v1alpha1.Cinder) {
	spec := &obj.Spec
	fill(&spec.Cache.Backend, v1alpha1.DefaultCacheBackend)

	ensure(&spec.API)
	ensure(&spec.Scheduler)
	ensure(&spec.Volume)
	ensure(&spec.Backup)
	defaultReplicas(&spec.API.Deployment, v1alpha1.DefaultAPIReplicas)
	defaultReplicas(&spec.Scheduler.Deployment, v1alpha1.DefaultReplicas)
	for _, d := range []**v1alpha1.DeploymentSpec{&spec.Volume.Deployment, &spec.Backup.Deployment} {
		defaultReplicas(d, v1alpha1.DefaultReplicas)
		if (*d).Strategy == nil {
			(*d).Strategy = &appsv1.DeploymentStrategy{Type: appsv1.RecreateDeploymentStrategyType}
		}
	}

	ensure(&spec.API.UWSGI)
	uwsgi := spec.EffectiveUWSGI()
	spec.API.UWSGI.Processes = new(uwsgi.Processes)
	spec.API.UWSGI.Threads = new(uwsgi.Threads)
	spec.API.UWSGI.HTTPKeepAlive = new(uwsgi.HTTPKeepAlive)

	ensure(&spec.Logging)
	logging := spec.EffectiveLogging()
	spec.Logging.Format, spec.Logging.Level, spec.Logging.Debug = logging.Format, logging.Level, new(logging.Debug)

	if user := spec.ServiceUser; user != nil {
		// A name keeps the white space around it. A GitOps tool would report a trimmed name as drift.
		defaults := spec.EffectiveServiceUser()
		fill(&user.Username, defaults.Username)
		fill(&user.ProjectName, defaults.ProjectName)
		fill(&user.UserDomainName, defaults.UserDomainName)
		fill(&user.ProjectDomainName, defaults.ProjectDomainName)
		fill(&user.SecretRef.Key, defaults.SecretRef.Key)
	}
	if spec.SecretStoreRef != nil {
		fill(&spec.SecretStoreRef.Kind, v1alpha1.SecretStoreKindCluster)
	}
}

// DefaultCinderBackend sets the defaults of the mount options or the cluster name. The schema of an
// older chart may not set them.
func DefaultCinderBackend(obj *v1alpha1.CinderBackend) {
	if nfs := obj.Spec.NFS; nfs != nil {
		fill(&nfs.MountOptions, v1alpha1.DefaultNFSMountOptions)
	}
	if rbd := obj.Spec.RBD; rbd != nil {
		rbd.ClusterName = rbd.EffectiveClusterName()
	}
}

// DefaultCinderBackupBackend sets the defaults of the file size, the compression, and the mount
// options or the cluster name. The schema of an older chart may not set them.
func DefaultCinderBackupBackend(obj *v1alpha1.CinderBackupBackend) {
	obj.Spec.FileSize = new(obj.Spec.EffectiveFileSize())
	obj.Spec.Compression = obj.Spec.EffectiveCompression()
	if nfs := obj.Spec.NFS; nfs != nil {
		fill(&nfs.MountOptions, v1alpha1.DefaultNFSMountOptions)
	}
	if rbd := obj.Spec.RBD; rbd != nil {
		rbd.ClusterName = rbd.EffectiveClusterName()
	}
}

func defaultReplicas(d **v1alpha1.DeploymentSpec, replicas int32) {
	ensure(d)
	if (*d).Replicas == nil {
		(*d).Replicas = new(replicas)
	}
}

// ensure replaces a missing block with an empty one.
func ensure[T any](block **T) {
	if *block == nil {
		*block = new(T)
	}
}

func fill[T ~string](to *T, value T) {
	if *to == "" {
		*to = value
	}
}

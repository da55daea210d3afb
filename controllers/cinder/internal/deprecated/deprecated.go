// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package deprecated

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
)

// Facts were the inputs of the renderers.
type Facts struct {
	ConfigMapName, InstalledRelease                                  string
	DBConnectionHash, AuthtokenHash, TransportURLHash, MigrationHash string
	ConfigKeys, CacheServers                                         []string
	BrokerPort                                                       int32
	BrokerPorts                                                      []int32
	Backends                                                         []Backend
	Backup                                                           *BackupTarget
	PullPolicy                                                       corev1.PullPolicy
	LiveReplicas                                                     *int32
}

// Backend was a volume backend with a rendered Secret.
type Backend struct {
	Name, SecretName string
	NFS              *v1alpha1.NFSBackendSpec
	RBD              *v1alpha1.RBDBackendSpec
	KeyDigest        string
}

// BackupTarget was a backup target with a rendered Secret.
type BackupTarget struct {
	Name, SecretName string
	NFS              *v1alpha1.NFSBackupBackendSpec
	RBD              *v1alpha1.RBDBackupBackendSpec
	KeyDigest        string
}

// SortedBackends returns the backends sorted by name.
func (f Facts) SortedBackends() []Backend {
	return slices.SortedFunc(slices.Values(f.Backends), func(a, b Backend) int { return strings.Compare(a.Name, b.Name) })
}

// EffectiveBrokerPort returns the port of the message broker.
func (f Facts) EffectiveBrokerPort() int32 { return f.current().EffectiveBrokerPort() }

// EffectiveBrokerPorts returns all ports of the message broker.
func (f Facts) EffectiveBrokerPorts() []int32 { return f.current().EffectiveBrokerPorts() }

// EffectiveCacheServers returns the memcached servers of the Cinder.
func (f Facts) EffectiveCacheServers(c *v1alpha1.Cinder) []string {
	return f.current().EffectiveCacheServers(c)
}

func (f Facts) current() render.Facts {
	return render.Facts{BrokerPort: f.BrokerPort, BrokerPorts: f.BrokerPorts, CacheServers: f.CacheServers}
}

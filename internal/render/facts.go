// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package render

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render/urls"
	"c5c3.io/cinder-operator/internal/storage"
)

// Facts are the inputs of the renderers that the spec of a Cinder does not contain. Earlier steps
// of the reconcile collect them. A renderer only reads them.
type Facts struct {
	// ConfigMapName is the name of the immutable ConfigMap with the shared configuration.
	ConfigMapName string
	// ConfigKeys are the keys of that ConfigMap, in any order. The list may contain scheduler.conf.
	// An empty list means cinder.conf only.
	ConfigKeys []string
	// SecretConfigName is the name of the immutable Secret with the options that are credentials. It
	// is empty if the Cinder has no such option.
	SecretConfigName string
	// SecretConf is the content of that Secret, or empty if it is not known. It must stay in memory.
	SecretConf string
	// ScriptKeys has the key of each file in the ConfigMap with the scripts, by its path. Without it, a pod
	// template names no file. Such a template does not depend on the scripts, and is only good for comparisons.
	ScriptKeys map[string]string
	// CABundle has the certificates of spec.caBundle in PEM format.
	CABundle string

	// APICertificateName is the name of the immutable Secret with the certificate of spec.api.tls.
	APICertificateName string

	// APIOpenUndecided says that the live API serves everybody, although no spec has asked for that. Package assembly sets it.
	APIOpenUndecided bool

	// SetupOptions are the options of [DEFAULT] that a setup Job must confirm first: OptionDefaultVolumeType,
	// OptionInternalProject and OptionInternalUser.
	SetupOptions map[string]string

	// These fields are digests of the credentials that the services use. AuthtokenHash is empty
	// without Keystone.
	DBConnectionHash string
	AuthtokenHash    string
	TransportURLHash string
	// MigrationHash is the digest of the database URL that the db-sync Job uses. It differs from
	// DBConnectionHash only while the schema of a new database is migrated.
	MigrationHash string

	// DatabasePort is the port that the services connect to. Zero means the port of spec.database.
	DatabasePort int32
	// BrokerPort is the port of the message broker that the readiness probes check. Zero means
	// 5672.
	BrokerPort int32
	// BrokerPorts are all ports of the message broker. An empty list means BrokerPort only.
	BrokerPorts []int32
	// SecretPorts are the ports of the bus for notifications and of the lock server.
	SecretPorts []int32
	// LockScheme is the scheme of the lock server's URL, if this pass has rendered one.
	LockScheme string

	// Replica is the Index of the replica to render, and LockServer its value of AnnotationLockServer. Package
	// assembly sets them.
	Replica    int
	LockServer string

	// CacheServers are the memcached servers from the status of a managed Memcached, as host:port.
	// An empty list means the servers of spec.cache.
	CacheServers []string
	// InstalledRelease is status.installedRelease. It is empty before the first schema migration.
	InstalledRelease string

	// Backends are the volume backends that have a rendered Secret, in any order.
	Backends []Backend
	// Backups are the backup targets that have a rendered Secret, sorted by their zones.
	Backups []Backend
	// Staged says that the services do not have the spec of a Job yet, so the Secret of its service user may not exist.
	Staged bool
	// MigrationSecret has the URL of the next database for a data check, if the Secret of the services lacks it.
	MigrationSecret string

	// TestsVolumes says that the Job of the volume test must be able to reach the API.
	TestsVolumes bool

	// PullPolicy overrides the pull policy of images. The default is Always for a tag and
	// IfNotPresent for a digest.
	PullPolicy corev1.PullPolicy
	// LiveReplicas is the replica count of the live API Deployment, or nil if the Deployment does
	// not exist. The renderer uses it only with autoscaling, because the HorizontalPodAutoscaler
	// then owns the replica count.
	LiveReplicas *int32
}

// The keys of Facts.SetupOptions.
const (
	OptionDefaultVolumeType = "default_volume_type"
	OptionInternalProject   = "cinder_internal_tenant_project_id"
	OptionInternalUser      = "cinder_internal_tenant_user_id"
)

// Backend is a volume backend or a backup target that has a rendered Secret.
type Backend struct {
	storage.Plan

	// Name is the name of the CinderBackend or CinderBackupBackend.
	Name string
	// SecretName is the name of the immutable Secret with the configuration.
	SecretName string
	// Location is where that configuration keeps the data. It is set only if this pass has rendered it.
	Location v1alpha1.DataLocation
	// Destinations are the backends to which volumes can move. The DataPath of each is what this
	// backend needs of it.
	Destinations []Backend
	// Zone is the availability zone. It is empty for the backup target of all other zones.
	Zone string
	// AdditionalBackends are the backends of other zones that a backup target reaches.
	AdditionalBackends []string
	// Image and Deployment override the settings of the Cinder for the service. Each may be nil.
	Image      *v1alpha1.ImageSpec
	Deployment *v1alpha1.BackendDeploymentSpec
	// Replicas is the number of pods of a volume service; zero means one. Names are those of the first pod.
	Replicas int
	Names    v1alpha1.BackendNames
}

// AllStorage returns the volume backends and the backup targets.
func (f Facts) AllStorage() []Backend { return slices.Concat(f.Backends, f.Backups) }

// SortedBackends returns the backends sorted by name.
func (f Facts) SortedBackends() []Backend {
	return slices.SortedFunc(slices.Values(f.Backends), func(a, b Backend) int { return strings.Compare(a.Name, b.Name) })
}

// EffectiveDatabasePort returns the port of the database that the services connect to.
func (f Facts) EffectiveDatabasePort(c *v1alpha1.Cinder) int32 {
	return cmp.Or(f.DatabasePort, c.Spec.Database.EffectivePort())
}

// EffectiveBrokerPort returns the port of the message broker that the readiness probes check.
func (f Facts) EffectiveBrokerPort() int32 { return cmp.Or(f.BrokerPort, urls.DefaultBrokerPort) }

// EffectiveBrokerPorts returns all ports of the message broker, sorted and without duplicates.
func (f Facts) EffectiveBrokerPorts() []int32 {
	ports := append([]int32{f.EffectiveBrokerPort()}, f.BrokerPorts...)
	slices.Sort(ports)
	return slices.Compact(ports)
}

// EffectiveCacheServers returns the memcached servers of the Cinder, as host:port.
func (f Facts) EffectiveCacheServers(c *v1alpha1.Cinder) []string {
	if len(f.CacheServers) > 0 {
		return f.CacheServers
	}
	return c.Spec.Cache.EffectiveServers()
}

// Digest returns the hex SHA-256 of the parts. It hashes the length of each part before the part,
// so two different lists never give the same input. Anyone who sees a digest can test guesses of
// the parts. So the digest of a credential must stay in memory. Use projection.Scope.Digest for a
// digest that is written to an object.
func Digest(parts ...string) string {
	h := sha256.New()
	for _, part := range parts {
		h.Write(binary.LittleEndian.AppendUint64(nil, uint64(len(part))))
		h.Write([]byte(part))
	}
	return hex.EncodeToString(h.Sum(nil))
}

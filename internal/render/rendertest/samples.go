// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package rendertest

import (
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/storage"
)

// Namespace is the namespace of all samples.
const Namespace = "openstack"

// Cinder returns a Cinder without Keystone. It sets only the required fields.
func Cinder() *v1alpha1.Cinder {
	return &v1alpha1.Cinder{
		Name: "cinder", Namespace: Namespace,
		Spec: v1alpha1.CinderSpec{
			OpenStackRelease: "2026.1",
			Image:            v1alpha1.ImageSpec{Repository: "registry.example.org/openstack/cinder", Tag: "2026.1"},
			Database: v1alpha1.DatabaseSpec{
				Host: "db.example.org", Database: "cinder", SecretRef: v1alpha1.SecretRefSpec{Name: "cinder-db"},
			},
			Cache:     v1alpha1.CacheSpec{ClusterRef: &v1alpha1.ClusterRefSpec{Name: "memcached"}},
			Messaging: v1alpha1.MessagingSpec{SecretRef: &v1alpha1.SecretRefSpec{Name: "cinder-bus"}},
		},
	}
}

// KeystoneCinder returns the sample Cinder with Keystone.
func KeystoneCinder() *v1alpha1.Cinder {
	c := Cinder()
	c.Spec.KeystoneEndpoint = "http://keystone.openstack.svc:5000/v3"
	c.Spec.KeystonePublicEndpoint = "https://keystone.example.org/v3"
	c.Spec.Region = "RegionOne"
	c.Spec.ServiceUser = &v1alpha1.ServiceUserSpec{SecretRef: v1alpha1.SecretRefSpec{Name: "cinder-service"}}
	return c
}

// FullCinder returns a Cinder with every field that affects a configuration file.
func FullCinder() *v1alpha1.Cinder {
	c := KeystoneCinder()
	c.Spec.Cache = v1alpha1.CacheSpec{Servers: []string{"mc-0.example.org:11211", "mc-1.example.org:11212"}}
	c.Spec.GlanceEndpoint = "http://glance.openstack.svc:9292"
	c.Spec.InternalTenant = &v1alpha1.InternalTenantSpec{ProjectID: "p-1", UserID: "u-1"}
	c.Spec.KeyManager = &v1alpha1.KeyManagerSpec{
		Type:     v1alpha1.KeyManagerBarbican,
		Barbican: &v1alpha1.BarbicanSpec{Endpoint: "http://barbican.openstack.svc:9311"},
	}
	c.Spec.Logging = &v1alpha1.LoggingSpec{
		Format:          v1alpha1.LogFormatJSON,
		Level:           v1alpha1.LogLevelWarning,
		PerLoggerLevels: map[string]v1alpha1.LogLevel{"cinder.volume": v1alpha1.LogLevelDebug, "sqlalchemy": v1alpha1.LogLevelError},
	}
	c.Spec.PolicyOverrides = &v1alpha1.PolicySpec{
		Rules: map[string]v1alpha1.PolicyRule{"volume:create": "role:member", "volume:delete": "role:admin or \"x\":%(y)s"},
	}
	c.Spec.Messaging.TLS = &v1alpha1.MessagingTLSSpec{CABundleSecretRef: v1alpha1.SecretRefSpec{Name: "bus-ca"}}
	c.Spec.Database.TLS = &v1alpha1.DatabaseTLSSpec{
		Mode:                v1alpha1.DatabaseTLSVerifyFull,
		CABundleSecretRef:   &v1alpha1.SecretRefSpec{Name: "db-ca", Key: "bundle.pem"},
		ClientCertSecretRef: &v1alpha1.SecretRefSpec{Name: "db-client"},
	}
	c.Spec.ExtraConfig = map[string]map[string]string{
		"DEFAULT":            {"debug": "true", "my_ip": "$host", "transport_url": "rabbit://dropped"},
		"Keystone_Authtoken": {"region_name": "Other", "password": "dropped"},
		"backend_defaults":   {"volume_clear": "none"},
	}
	return c
}

// NFSBackend returns an NFS backend of the sample Cinder.
func NFSBackend(name string) *v1alpha1.CinderBackend {
	return &v1alpha1.CinderBackend{
		Name: name, Namespace: Namespace, UID: "5d8c9e6e-0000-4000-8000-000000000001",
		Spec: v1alpha1.CinderBackendSpec{
			CinderRef: v1alpha1.CinderRefSpec{Name: "cinder"},
			Type:      v1alpha1.CinderBackendTypeNFS,
			NFS: &v1alpha1.NFSBackendSpec{
				Server: "nfs-server.openstack.svc.cluster.local", Path: "/volumes"},
		},
	}
}

// RBDBackend returns an RBD backend of the sample Cinder.
func RBDBackend(name string) *v1alpha1.CinderBackend {
	return &v1alpha1.CinderBackend{
		Name: name, Namespace: Namespace,
		Spec: v1alpha1.CinderBackendSpec{
			CinderRef: v1alpha1.CinderRefSpec{Name: "cinder"},
			Type:      v1alpha1.CinderBackendTypeRBD,
			RBD: &v1alpha1.RBDBackendSpec{
				RBDPoolSpec: Pool("volumes", "cinder", "10.244.0.0/16"),
				SecretUUID:  "457eb676-33da-42ec-9a8c-9293d545c337",
			},
		},
	}
}

// NFSBackup returns an NFS backup target of the sample Cinder.
func NFSBackup(name string) *v1alpha1.CinderBackupBackend {
	return &v1alpha1.CinderBackupBackend{
		Name: name, Namespace: Namespace,
		Spec: v1alpha1.CinderBackupBackendSpec{
			CinderRef: v1alpha1.CinderRefSpec{Name: "cinder"},
			Type:      v1alpha1.CinderBackupBackendTypeNFS,
			NFS: &v1alpha1.NFSBackupBackendSpec{
				Server: "nfs-server.openstack.svc.cluster.local", Path: "/backups"},
			FileSize: new(int64(52428800)),
		},
	}
}

// RBDBackup returns an RBD backup target of the sample Cinder.
func RBDBackup(name string) *v1alpha1.CinderBackupBackend {
	return &v1alpha1.CinderBackupBackend{
		Name: name, Namespace: Namespace,
		Spec: v1alpha1.CinderBackupBackendSpec{
			CinderRef: v1alpha1.CinderRefSpec{Name: "cinder"},
			Type:      v1alpha1.CinderBackupBackendTypeRBD,
			RBD: &v1alpha1.RBDBackupBackendSpec{
				RBDPoolSpec: Pool("backups", "cinder-backup", "10.244.0.0/16", "10.96.0.0/12"),
			},
		},
	}
}

// S3Backup returns an S3 backup target of the sample Cinder, with a private CA.
func S3Backup(name string) *v1alpha1.CinderBackupBackend {
	b := NFSBackup(name)
	b.Spec.Type, b.Spec.NFS = v1alpha1.CinderBackupBackendTypeS3, nil
	b.Spec.S3 = &v1alpha1.S3BackupBackendSpec{
		Endpoint: "https://s3.example.org:8443", Bucket: "backups", Region: "north",
		CredentialsSecretRef: v1alpha1.SecretNameRefSpec{Name: "s3"}, CABundleSecretRef: &v1alpha1.KeyRefSpec{Name: "ca"},
	}
	return b
}

// SwiftBackup returns a Swift backup target of the sample Cinder.
func SwiftBackup(name string) *v1alpha1.CinderBackupBackend {
	b := NFSBackup(name)
	b.Spec.Type, b.Spec.NFS = v1alpha1.CinderBackupBackendTypeSwift, nil
	b.Spec.Swift = &v1alpha1.SwiftBackupBackendSpec{
		AuthURL: "http://keystone.example.org:5001/v3", Username: "cinder", ProjectName: "storage", ProjectDomainName: "service",
		Container: "backups", CredentialsSecretRef: v1alpha1.SecretNameRefSpec{Name: "swift"},
	}
	return b
}

// Pool returns a sample Ceph pool.
func Pool(pool, user string, networks ...v1alpha1.CIDR) v1alpha1.RBDPoolSpec {
	return v1alpha1.RBDPoolSpec{
		Pool: pool, User: user, Networks: networks,
		Monitors:     []v1alpha1.CephHost{"rook-ceph-mon-a.rook-ceph.svc.cluster.local"},
		KeySecretRef: v1alpha1.SecretNameRefSpec{Name: "ceph-client-" + user},
	}
}

// Values returns the credentials of a driver. Each has the same value.
func Values(driver storage.Driver, value string) storage.Values {
	values := storage.Values{}
	for _, ref := range driver.Secrets() {
		values[ref.KeyRefSpec] = value
	}
	return values
}

// Backend returns a volume backend whose configuration is in the given Secret.
func Backend(b *v1alpha1.CinderBackend, secretName, key string) render.Backend {
	driver := storage.ForBackend(b)
	return render.Backend{Name: b.Name, SecretName: secretName, Plan: driver.Plan(Values(driver, key))}
}

// BackupTargets returns one backup target, whose configuration is in the given Secret.
func BackupTargets(b *v1alpha1.CinderBackupBackend, secretName, key string) []render.Backend {
	driver := storage.ForBackup(b)
	return []render.Backend{{Name: b.Name, SecretName: secretName, Plan: driver.Plan(Values(driver, key)), Zone: b.Zone()}}
}

// Facts returns the facts of the sample Cinder, without backends.
func Facts() render.Facts {
	return render.Facts{
		ConfigMapName:    "cinder-config-0123456789",
		ConfigKeys:       []string{render.KeySchedulerConf, render.KeyCinderConf},
		DBConnectionHash: "aaaa",
		MigrationHash:    "aaaa",
		TransportURLHash: "bbbb",
		BrokerPort:       5672,
		InstalledRelease: "2026.1",
	}
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package render

import "c5c3.io/cinder-operator/internal/storage"

// Directories and files inside the pods.
const (
	ConfigDir  = "/etc/cinder/cinder.conf.d"
	SharedConf = ConfigDir + "/" + KeyCinderConf
	// DefaultConf is the path where Cinder looks for its configuration by default.
	DefaultConf     = "/etc/cinder/" + KeyCinderConf
	SecretConfigDir = "/etc/cinder/secret.conf.d"
	SchedulerDir    = "/etc/cinder/scheduler.conf.d"
	BackendsDir     = storage.BackendsDir
	VolumeDir       = "/etc/cinder/volume.conf.d"
	BackupDir       = "/etc/cinder/backup.conf.d"
	ReplicaDir      = "/etc/cinder/replica.conf.d"
	ScriptsDir      = "/etc/cinder/scripts"
	// HostCommandsDir has the commands that run on the node. The script start puts it on PATH.
	HostCommandsDir = "/etc/cinder/host-commands"
	StateDir        = storage.StateDir
	ConversionDir   = StateDir + "/conversion"
	TempDir         = "/tmp"
	// ImageDir is the directory of the image with the OpenStack code and its data files.
	ImageDir = "/var/lib/openstack"

	DatabaseTLSDir  = "/etc/cinder-db-tls"
	DatabaseCAFile  = DatabaseTLSDir + "/ca.crt"
	DatabaseCert    = DatabaseTLSDir + "/tls.crt"
	DatabaseKeyFile = DatabaseTLSDir + "/tls.key"

	// FormerDatabaseTLSDir has these files for the database that a Cinder leaves.
	FormerDatabaseTLSDir = "/etc/cinder-former-db-tls"

	BrokerCADir  = "/etc/rabbitmq-ca"
	BrokerCAFile = BrokerCADir + "/ca.crt"

	NotificationsCADir  = "/etc/notifications-ca"
	NotificationsCAFile = NotificationsCADir + "/ca.crt"

	LockServerTLSDir  = "/etc/lock-server-tls"
	APICertificateDir = "/etc/cinder-api-tls"
	KeystoneAdminDir  = "/etc/keystone-admin"
)

// Keys of the ConfigMap with the shared configuration.
const (
	KeyCinderConf    = "cinder.conf"
	KeySchedulerConf = "scheduler.conf"
	KeyLogging       = "logging.ini"
	KeyPolicy        = "policy.yaml"
	KeyCABundle      = "ca-bundle.crt"
)

// KeySecretConf is the key of the immutable Secret with the options that are credentials.
const KeySecretConf = "secret.conf"

// Keys of the immutable Secrets with the configuration of a backend or a backup target.
const (
	KeyBackendConf = "backend.conf"
	KeyVolumeConf  = "volume.conf"
	KeyBackupConf  = "backup.conf"
)

// Keys of the derived Secrets.
const (
	// KeyConnection is the database URL of the services. KeyMigration is the database URL of the
	// schema migration. They differ while the schema of a new database is migrated.
	KeyConnection   = "connection"
	KeyMigration    = "migration"
	KeyTransportURL = "transport_url"
	KeyPassword     = "password"
)

// KeyTrustedCertificates has the certificate of the API and its authority, in the Secret with that certificate.
const KeyTrustedCertificates = "trusted.crt"

// APIPort is the port of the API on the pods and on the Service.
const APIPort int32 = 8776

// HealthPath is the path of the API's health check. It needs no authentication.
const HealthPath = "/healthcheck"

// Scheme returns the scheme of the API's URLs.
func Scheme(tls bool) string {
	if tls {
		return "https"
	}
	return "http"
}

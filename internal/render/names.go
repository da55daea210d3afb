// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package render

import (
	"crypto/sha256"
	"encoding/hex"
	"strings"
	"time"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// Limits on the length of names.
const (
	// MaxName is the maximum length of a DNS label and of a label value.
	MaxName = 63
	// MaxCronJobName is the maximum length of the name of a CronJob. The CronJob controller appends
	// a suffix to it for each Job.
	MaxCronJobName = 52
	// MaxBase is the maximum length of the base name of an immutable object. An object name has at
	// most 253 characters, and the digest of the revision needs 11 of them.
	MaxBase = 253 - 1 - 10
)

// hashLength is the length of the digest in a shortened name.
const hashLength = 8

// FitName joins the parts with dashes. If the name is longer than limit, FitName cuts it and
// appends a digest of the full name. So different long names stay different, and the same parts
// always give the same name.
func FitName(limit int, parts ...string) string {
	name := strings.Join(parts, "-")
	if len(name) <= limit {
		return name
	}
	sum := sha256.Sum256([]byte(name))
	digest := hex.EncodeToString(sum[:])[:hashLength]
	return strings.TrimRight(name[:limit-hashLength-1], "-.") + "-" + digest
}

// The functions below return the names of the children of a Cinder. The children of the API have
// the name of the Cinder itself.

// SchedulerName returns the name of the scheduler Deployment.
func SchedulerName(cinder string) string { return FitName(MaxName, cinder, "scheduler") }

// VolumeName returns the name of the Deployment for the volume service of a backend.
func VolumeName(cinder, backend string) string {
	return Replica{Cinder: cinder, Backend: backend}.Name()
}

// ReporterName returns the name of the Deployment and the Service of the reporter.
func ReporterName(cinder string) string { return FitName(MaxName, cinder, "reporter") }

// ReportTokenText is the text whose keyed digest is the token for the reporter. So the token needs no Secret of its
// own, and survives the hub. Annotations show the digests of credentials, so no credential may equal this text.
const ReportTokenText = "token of the report\n"

// APIKeysName returns the name of the Secret with KeyAPIAccess and KeyTokenCache.
func APIKeysName(cinder string) string { return cinder + "-api-keys" }

const (
	// KeyAPIAccess lets our Jobs call an API without Keystone.
	KeyAPIAccess = "access"
	// KeyTokenCache signs and encrypts the tokens in memcached.
	KeyTokenCache = "token-cache"
)

// ConfigBase returns the base name of the immutable ConfigMaps with the shared configuration.
func ConfigBase(cinder string) string { return cinder + "-config" }

// SecretConfigBase returns the base name of the immutable Secrets with the options that are
// credentials.
func SecretConfigBase(cinder string) string { return cinder + "-secret-config" }

// StagedBase is the base name of the ConfigMaps and Secrets for Jobs that run with specs which the services do not have yet.
func StagedBase(cinder string) string { return cinder + "-staged" }

// AppliedName returns the name of the Secret with the specs that were applied last.
func AppliedName(cinder string) string { return cinder + "-applied" }

// ScriptFilesName returns the name of the ConfigMap with the scripts for the pods. It does not begin with
// OldScriptsName, so that an earlier operator leaves it alone after a rollback.
func ScriptFilesName(cinder string) string { return cinder + "-script-files" }

// OldScriptsName returns the name of the ConfigMaps in which earlier operators store the scripts, without the
// digest of their version.
func OldScriptsName(cinder string) string { return cinder + "-scripts" }

// BackendBase returns the base name of the immutable Secrets of a backend.
func BackendBase(cinder, backend string) string { return FitName(MaxBase, cinder, "backend", backend) }

// BackupBase returns the base name of the immutable Secrets of a backup target.
func BackupBase(cinder, target string) string { return FitName(MaxBase, cinder, "backup", target) }

// DBConnectionName returns the name of the derived Secret with the database URL.
func DBConnectionName(cinder string) string { return cinder + "-db-connection" }

// TransportURLName returns the name of the derived Secret with the transport URL.
func TransportURLName(cinder string) string { return cinder + "-transport-url" }

// ServiceUserName returns the name of the derived Secret with the password of the service user.
func ServiceUserName(cinder string) string { return cinder + "-service-user" }

// ServiceUserFallbackName replaces ServiceUserName if the user's own Secret has that name.
func ServiceUserFallbackName(cinder string) string { return ServiceUserName(cinder) + "-escaped" }

// ServiceUserSecret returns the name of the Secret from which the pods read the password of the service user.
func ServiceUserSecret(c *v1alpha1.Cinder) string {
	name := ServiceUserName(c.Name)
	if user := c.Spec.ServiceUser; user != nil && user.SecretRef.Name == name {
		return ServiceUserFallbackName(c.Name)
	}
	return name
}

// DBSyncName returns the name of the Job that migrates the schema.
func DBSyncName(cinder string) string { return FitName(MaxName, cinder, "db-sync") }

// DBExpandName returns the name of the Job for the expand phase of an upgrade.
func DBExpandName(cinder string) string { return FitName(MaxName, cinder, "db-expand") }

// DBMigrateName returns the name of the Job for the migrate phase of an upgrade.
func DBMigrateName(cinder string) string { return FitName(MaxName, cinder, "db-migrate") }

// DBContractName returns the name of the Job for the contract phase of an upgrade.
func DBContractName(cinder string) string { return FitName(MaxName, cinder, "db-contract") }

// DBCheckName returns the name of the Job that reads the schema after a stop.
func DBCheckName(cinder string) string { return FitName(MaxName, cinder, "db-check") }

// DataCheckName returns the name of a Job that looks for data at a new location.
func DataCheckName(cinder, subject string) string {
	return FitName(MaxName, cinder, "data-check", subject)
}

// ImageCheckName returns the name of the Job that checks an image, or only one feature of it.
func ImageCheckName(cinder, image string, feature ...string) string {
	return FitName(MaxName, cinder, "image-check", strings.Join(append([]string{Digest(image)[:8]}, feature...), "-"))
}

// DBBackupName returns the name of a Job that backs up the database before a migration. It leaves room for a prefix, so
// that the Job which restores the backup can be named after it.
func DBBackupName(cinder string, at time.Time) string {
	const prefix, stamp = "restore-", "-20060102-150405"
	return FitName(MaxName-len(prefix+stamp), cinder, "db-backup") + at.UTC().Format(stamp)
}

// DBPurgeName returns the name of the CronJob that purges deleted rows.
func DBPurgeName(cinder string) string { return FitName(MaxCronJobName, cinder, "db-purge") }

// UsageAuditName returns the name of the CronJob of the usage audit.
func UsageAuditName(cinder string) string { return FitName(MaxCronJobName, cinder, "usage-audit") }

// VolumeTestName returns the name of the Job that creates and deletes a volume on each backend.
func VolumeTestName(cinder string) string { return FitName(MaxName, cinder, "selftest") }

// BackupTestName returns the name of the Job that tests a backup target.
func BackupTestName(cinder, target string) string {
	return FitName(MaxName, cinder, "backup-test", target)
}

// The setup Jobs. Each value is the end of the Job's name.
const (
	SetupRegistration   = "registration"
	SetupVolumeTypes    = "volume-types"
	SetupInternalTenant = "internal-tenant"
)

// SetupName returns the name of a setup Job.
func SetupName(cinder, task string) string { return FitName(MaxName, cinder, task) }

// APICertificateBase returns the base name of the immutable Secrets with the certificate of the API.
func APICertificateBase(cinder string) string { return cinder + "-api-certificate" }

// APIAuthorityName returns the name of the ConfigMap with which a Gateway verifies the API.
func APIAuthorityName(cinder string) string { return cinder + "-api-authority" }

// ServiceRemoveName returns the name of the Job that removes the volume service of a backend from
// the service registry.
func ServiceRemoveName(cinder, backend string) string {
	return FitName(MaxName, cinder, backend, "service-remove")
}

// BackupCleanupName returns the name of the Job that removes a removed backup service from the
// service registry.
func BackupCleanupName(cinder string) string { return FitName(MaxName, cinder, "backup-cleanup") }

// ReplicaCleanupName returns the name of the Job that removes former replicas from the service registry.
func ReplicaCleanupName(cinder string) string { return FitName(MaxName, cinder, "replica-cleanup") }

// BackendUsageName returns the name of the Job that counts the volumes of a backend.
func BackendUsageName(cinder, backend string) string {
	return FitName(MaxName, cinder, backend, "usage")
}

// AlternativeName returns the name for a Job whose usual name another owner has. Dashes make the names of a detach
// ambiguous: the backend b-c of the Cinder a has those of the backend c of the Cinder a-b.
func AlternativeName(cinder, job string) string {
	return FitName(MaxName, job, Digest(cinder)[:hashLength])
}

// SchedulerHost returns the host name of the scheduler in the service registry of Cinder.
func SchedulerHost(cinder string) string { return cinder + "-scheduler" }

// IsRevision reports whether name is a revision of base, that is the base and a hash. The name of
// another backend that begins with base is not one.
func IsRevision(name, base string) bool {
	digest, ok := strings.CutPrefix(name, base+"-")
	return ok && digest != "" && !strings.Contains(digest, "-")
}

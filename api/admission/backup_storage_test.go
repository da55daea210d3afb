// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// backupWith returns a backup target with these fields of the spec, in YAML. Later fields replace earlier ones.
func backupWith(t *testing.T, fields ...string) *v1alpha1.CinderBackupBackend {
	t.Helper()
	obj := newBackup("backups")
	obj.Spec.RBD = nil
	for _, text := range fields {
		if err := yaml.UnmarshalStrict([]byte(text), &obj.Spec); err != nil {
			t.Fatal(err)
		}
	}
	return obj
}

const (
	onNFS   = "{type: NFS, nfs: {server: nfs, path: /backups}}"
	onRBD   = "{type: RBD, rbd: {pool: backups, user: u, monitors: [mon-a, mon-b], networks: [10.0.0.0/8], keySecretRef: {name: k}}}"
	onS3    = "{type: S3, s3: {endpoint: 'https://s3', bucket: old}}"
	onSwift = "{type: Swift, swift: {authURL: 'https://keystone/v3', username: u, projectName: p, container: old}}"
)

func oneOrNone(warning string) []string {
	if warning == "" {
		return nil
	}
	return []string{warning}
}

func TestValidateCinderBackupBackend_WarnsOfAChangeThatStrandsBackups(t *testing.T) {
	for _, c := range []struct{ before, change, warning string }{
		{onNFS, "nfs: {server: NFS., path: /backups/, mountOptions: soft}", ""},
		{onNFS, "nfs: {server: other}", "spec.nfs: existing backups are on nfs:/backups, and cannot be restored"},
		{onNFS, "nfs: {path: /backups/new}", "spec.nfs: existing backups are on nfs:/backups,"},
		{onRBD, "rbd: {user: other, monitors: ['mon-b:3300', mon-c]}", ""},
		{onRBD, "rbd: {monitors: [mon-c]}", "spec.rbd.monitors: existing backups are on the Ceph cluster of the old monitors"},
		{onRBD, "rbd: {pool: new}", "spec.rbd.pool: existing backups stay in backups,"},
		{onS3, "s3: {endpoint: 'https://S3:443/', region: north, credentialsSecretRef: {name: other}}", ""},
		{onS3, "s3: {endpoint: 'https://other', bucket: new}", "spec.s3.endpoint: existing backups are on https://s3,"},
		{onS3, "s3: {endpoint: 'https://s3:9000'}", "spec.s3.endpoint: "},
		{onS3, "s3: {bucket: new}", "spec.s3.bucket: existing backups stay in old,"},
		{onSwift, "swift: {username: other, projectDomainName: Default}", ""},
		{onSwift, "swift: {authURL: 'https://other/v3'}", "spec.swift.authURL: existing backups are on the Swift of https://keystone/v3,"},
		{onSwift, "swift: {projectName: other}", "spec.swift.projectName: existing backups are on the account of the project p,"},
		{onSwift, "swift: {projectDomainName: other}", "spec.swift.projectDomainName: "},
		{onSwift, "swift: {container: new}", "spec.swift.container: existing backups stay in old,"},
	} {
		t.Run(c.change, func(t *testing.T) {
			warnings, errs := ValidateCinderBackupBackend(backupWith(t, c.before, c.change), backupWith(t, c.before), CinderBackupBackendFacts{})
			wantErrors(t, errs, nil)
			wantWarnings(t, warnings, oneOrNone(c.warning))
		})
	}
}

func TestValidateCinderBackend_WarnsOfAChangeThatStrandsVolumes(t *testing.T) {
	for _, c := range []struct {
		before          *v1alpha1.CinderBackend
		change, warning string
	}{
		{newNFSBackend(), "nfs: {server: other}", "spec: the export nfs:/volumes is removed"},
		{newRBDBackend(), "rbd: {user: other}", ""},
		{newRBDBackend(), "rbd: {pool: new}", `spec.rbd.pool: the operator moves no volumes, and holds this change unless they are all in the pool "new";`},
		{newRBDBackend(), "rbd: {monitors: [mon-c]}", "spec.rbd.monitors: all monitors are new"},
	} {
		t.Run(c.change, func(t *testing.T) {
			changed := c.before.DeepCopy()
			if err := yaml.UnmarshalStrict([]byte(c.change), &changed.Spec); err != nil {
				t.Fatal(err)
			}
			warnings, errs := ValidateCinderBackend(changed, c.before, CinderBackendFacts{})
			wantErrors(t, errs, nil)
			wantWarnings(t, warnings, oneOrNone(c.warning))
		})
	}
}

func TestValidate_WarnsOfBackupsOnTheStorageOfTheVolumes(t *testing.T) {
	const export = "spec.nfs: CinderBackend nfs-a and CinderBackupBackend backups share an export"
	for _, c := range []struct{ base, change, warning string }{
		{onNFS, "nfs: {server: NFS, path: /volumes/}", export},
		{onNFS, "nfs: {path: /volumes/backups}", export},
		{onNFS, "nfs: {path: /}", export},
		{onNFS, "nfs: {path: /volumes-2}", ""},
		{onNFS, "nfs: {server: other, path: /volumes}", ""},
		{onNFS, "{nfs: {path: /volumes}, cinderRef: {name: other}}", ""},
		{onRBD, "rbd: {pool: volumes}", "spec.rbd: CinderBackend rbd-a and CinderBackupBackend backups share a pool"},
		{onRBD, "rbd: {pool: volumes, monitors: [mon-c]}", ""},
		{onRBD, "rbd: {pool: backups}", ""},
	} {
		t.Run(c.change, func(t *testing.T) {
			target, backends := backupWith(t, c.base, c.change), []v1alpha1.CinderBackend{*newNFSBackend(), *newRBDBackend()}
			warnings, _ := ValidateCinderBackupBackend(target, nil, CinderBackupBackendFacts{Backends: backends})
			wantWarnings(t, warnings, oneOrNone(c.warning))
			warnings = nil
			for i := range backends {
				more, _ := ValidateCinderBackend(&backends[i], nil, CinderBackendFacts{BackupBackends: &v1alpha1.CinderBackupBackendList{Items: []v1alpha1.CinderBackupBackend{*target}}})
				warnings = append(warnings, more...)
			}
			wantWarnings(t, warnings, oneOrNone(c.warning))
			// An update that leaves the storage alone does not repeat the warning.
			warnings, _ = ValidateCinderBackupBackend(target, target.DeepCopy(), CinderBackupBackendFacts{Backends: backends})
			wantWarnings(t, warnings, nil)
		})
	}
}

func TestValidateCinderBackupBackend_NamesACredentialButNotItsValue(t *testing.T) {
	obj := backupWith(t, onS3, "extraOptions: {backup_s3_sse_customer_key: made-up, backup_s3_timeout: '30'}")
	warnings, _ := ValidateCinderBackupBackend(obj, nil, CinderBackupBackendFacts{})
	wantWarnings(t, warnings, []string{"spec.extraOptions[backup_s3_sse_customer_key]: this option may hold a credential"})
	if strings.Contains(warnings[0], "made-up") {
		t.Errorf("the warning has the value: %s", warnings[0])
	}
}

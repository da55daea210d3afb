// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package conf

import (
	"cmp"
	"strings"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
)

// Location returns where a service keeps its data, from the Secret of its backend or backup target. It returns the zero value for the
// driver of a vendor. The row of a backup names its bucket or container, so these do not count.
func Location(secret map[string][]byte) v1alpha1.DataLocation {
	text := string(secret[render.KeyBackendConf]) + string(secret[render.KeyBackupConf])
	option := func(name string) string { return firstOption(text, name) }
	switch cmp.Or(option("backup_driver"), option("volume_driver")) {
	case "cinder.volume.drivers.rbd.RBDDriver":
		return cephLocation(option("rbd_pool"), secret)
	case "cinder.backup.drivers.ceph.CephBackupDriver":
		return cephLocation(option("backup_ceph_pool"), secret)
	case "cinder.volume.drivers.nfs.NfsDriver":
		return v1alpha1.DataLocation{Storage: "NFS", Addresses: strings.Fields(string(secret["shares"]))}
	case "cinder.backup.drivers.nfs.NFSBackupDriver":
		return v1alpha1.DataLocation{Storage: "NFS", Addresses: []string{option("backup_share")}}
	case "cinder.backup.drivers.s3.S3BackupDriver":
		return v1alpha1.DataLocation{Storage: "S3", Addresses: []string{option("backup_s3_endpoint_url")}}
	case "cinder.backup.drivers.swift.SwiftBackupDriver":
		project := option("backup_swift_project_domain") + "/" + option("backup_swift_project")
		return v1alpha1.DataLocation{Storage: "Swift project " + project, Addresses: []string{option("backup_swift_auth_url")}}
	}
	return v1alpha1.DataLocation{}
}

func cephLocation(pool string, secret map[string][]byte) v1alpha1.DataLocation {
	location := v1alpha1.DataLocation{Storage: "Ceph pool " + pool}
	if monitors := firstOption(string(secret["ceph.conf"]), "mon_host"); monitors != "" {
		location.Monitors = strings.Split(monitors, ",")
	}
	return location
}

// firstOption reads a file that the operator has rendered, and ignores its sections.
func firstOption(text, name string) string {
	_, rest, _ := strings.Cut(text, "\n"+name+" = ")
	value, _, _ := strings.Cut(rest, "\n")
	return value
}

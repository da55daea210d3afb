// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package storage

import (
	"crypto/md5"
	"encoding/hex"
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"unicode"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

const (
	volumeMounts = StateDir + "/mnt"
	backupMounts = StateDir + "/backup_mount"
)

type nfs struct{ export v1alpha1.NFSExportSpec }

// Secrets is empty, because the pods mount an export with their own identity.
func (nfs) Secrets() []SecretRef { return nil }

// hostName matches the same server names as the schema, except names that start with a dash. The
// mount command on the node would read such a name as an option.
var hostName = regexp.MustCompile(`^[A-Za-z0-9.][A-Za-z0-9.-]*$`)

// Validate refuses an export that does not fit a shares file. Cinder cuts a line of that file at the
// first space, and reads a line that starts with `#` as a comment.
func (n nfs) Validate(Values) error {
	return validateExport("spec.nfs", n.export)
}

func validateExport(field string, export v1alpha1.NFSExportSpec) error {
	switch line := export.Export(); {
	case strings.ContainsFunc(line, unicode.IsControl):
		return errors.New(field + ": server or path contains a control character")
	case strings.ContainsFunc(line, unicode.IsSpace), strings.HasPrefix(line, "#"):
		return errors.New(field + `: server or path contains white space or starts with "#"`)
	case !hostName.MatchString(export.Server):
		return errors.New(field + ".server is neither a host name nor an IPv4 address")
	case !strings.HasPrefix(export.Path, "/"):
		return errors.New(field + ".path is not absolute")
	}
	return nil
}

// plan mounts the export where Cinder expects it: below base, in a directory that is named after
// the MD5 of `server:path`. This digest has no security purpose.
func (n nfs) plan(class, volumePrefix, base string) Plan {
	sum := md5.Sum([]byte(n.export.Export()))
	hash := hex.EncodeToString(sum[:])
	plan := Plan{
		Class:  class,
		Pod:    Needs{Exports: []Export{{NFSExportSpec: n.export, Volume: volumePrefix + hash, MountPath: base + "/" + hash}}},
		Egress: Egress{Protocol: "NFS", Ports: []PortRange{{First: 2049}}},
	}
	if denied := n.export.DeniedMountOptions(); len(denied) > 0 {
		plan.Ignored = []string{fmt.Sprintf("a part of spec.nfs.mountOptions is ignored: %q is not allowed; remove it", strings.Join(denied, ","))}
	}
	return plan
}

type nfsVolumes struct {
	nfs

	backend string
}

// Plan lists the export in a shares file.
func (n nfsVolumes) Plan(Values) Plan {
	shares := File{Key: "shares", Path: BackendsDir + "/" + n.backend + ".shares", Content: n.export.Export() + "\n"}
	plan := n.plan("cinder.volume.drivers.nfs.NfsDriver", "export-", volumeMounts)
	plan.Options = []Option{
		{Name: "nas_secure_file_operations", Value: "true"},
		{Name: "nas_secure_file_permissions", Value: "true"},
		{Name: "nfs_mount_options", Value: n.export.EffectiveMountOptions()},
		{Name: "nfs_mount_point_base", Value: volumeMounts},
		{Name: "nfs_qcow2_volumes", Value: "false"},
		{Name: "nfs_shares_config", Value: shares.Path},
		{Name: "nfs_snapshot_support", Value: "false"},
		{Name: "nfs_sparsed_volumes", Value: "true"},
	}
	plan.Pod.Files, plan.DataPath.Exports = []File{shares}, plan.Pod.Exports
	plan.Probe = Probe{ProbeSharesFile, []string{"nfs_shares_config", "nfs_mount_point_base"}}
	return plan
}

type nfsBackups struct {
	nfs

	spec *v1alpha1.CinderBackupBackendSpec
}

// Plan names the export in an option, because the backup driver reads no shares file.
func (n nfsBackups) Plan(Values) Plan {
	plan := n.plan("cinder.backup.drivers.nfs.NFSBackupDriver", "backup-export-", backupMounts)
	plan.Options = []Option{
		{Name: "backup_compression_algorithm", Value: string(n.spec.EffectiveCompression())},
		{Name: "backup_file_size", Value: strconv.FormatInt(n.spec.EffectiveFileSize(), 10)},
		{Name: "backup_mount_options", Value: n.export.EffectiveMountOptions()},
		{Name: "backup_mount_point_base", Value: backupMounts},
		{Name: "backup_share", Value: n.export.Export()},
	}
	plan.Probe = Probe{ProbeExport, []string{"backup_share", "backup_mount_point_base"}}
	return plan
}

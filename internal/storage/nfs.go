// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package storage

import (
	"cmp"
	"crypto/md5"
	"encoding/hex"
	"errors"
	"fmt"
	"net/netip"
	"regexp"
	"strconv"
	"strings"
	"unicode"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// NFSClass is the volume driver of the type NFS.
const NFSClass = "cinder.volume.drivers.nfs.NfsDriver"

const (
	keyShares    = "shares"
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
	address, err := netip.ParseAddr(export.Server)
	isAddress := err == nil && address.Zone() == ""
	switch line := export.Export(); {
	case strings.ContainsFunc(line, unicode.IsControl):
		return errors.New(field + ": server or path contains a control character")
	case strings.ContainsFunc(line, unicode.IsSpace), strings.HasPrefix(line, "#"):
		return errors.New(field + `: server or path contains white space or starts with "#"`)
	case !isAddress && !hostName.MatchString(export.Server):
		return errors.New(field + ".server is neither a host name nor an IP address")
	case !strings.HasPrefix(export.Path, "/"):
		return errors.New(field + ".path is not absolute")
	}
	return nil
}

// mount puts the export where Cinder expects it: below base, in a directory that is named after
// the MD5 of `server:path`. This digest has no security purpose.
func (n nfs) mount(volumePrefix, base string) Export {
	sum := md5.Sum([]byte(n.export.Export()))
	hash := hex.EncodeToString(sum[:])
	return Export{NFSExportSpec: n.export, Volume: volumePrefix + hash, MountPath: base + "/" + hash}
}

func (n nfs) plan(class string) Plan {
	return Plan{Class: class, Egress: Egress{Protocol: "NFS", Ports: []PortRange{{First: 2049}}}, Ignored: n.ignored("spec.nfs")}
}

func (n nfs) ignored(field string) []string {
	if denied := n.export.DeniedMountOptions(); len(denied) > 0 {
		return []string{fmt.Sprintf("a part of %s.mountOptions is ignored: %q is not allowed; remove it", field, strings.Join(denied, ","))}
	}
	return nil
}

// addShares mounts the exports of a volume backend, and lists them in a shares file. It returns the path
// of that file.
func (p *Plan) addShares(backend string, exports []v1alpha1.NFSExportSpec) string {
	shares := File{Key: keyShares, Path: BackendsDir + "/" + backend + ".shares"}
	for _, export := range exports {
		shares.Content += export.Export() + "\n"
		p.Pod.Exports = append(p.Pod.Exports, nfs{export}.mount("export-", volumeMounts))
	}
	p.Pod.Files, p.DataPath.Exports = append(p.Pod.Files, shares), p.Pod.Exports
	return shares.Path
}

type nfsVolumes struct {
	nfs

	backend *v1alpha1.CinderBackend
}

// Validate checks each export.
func (n nfsVolumes) Validate(values Values) error {
	err := n.nfs.Validate(values)
	for field, other := range n.additional {
		err = cmp.Or(err, validateExport(field, other.export))
	}
	return err
}

// additional yields the additional exports, each with its field.
func (n nfsVolumes) additional(yield func(string, nfs) bool) {
	for i, export := range n.backend.Spec.Exports() {
		if i > 0 && !yield(fmt.Sprintf("spec.nfs.additionalExports[%d]", i-1), nfs{export}) {
			return
		}
	}
}

// Plan implements Driver.
func (n nfsVolumes) Plan(Values) Plan {
	plan := n.plan(NFSClass)
	shares := plan.addShares(n.backend.Name, n.backend.Spec.Exports())
	for field, other := range n.additional {
		plan.Ignored = append(plan.Ignored, other.ignored(field)...)
	}
	// With snapshots, the driver starts only if it may run commands as root. The script sudo runs them
	// as the service's own user.
	snapshots := orEmpty(n.backend.Spec.NFS).Snapshots
	plan.Options = []Option{
		{Name: "nas_secure_file_operations", Value: strconv.FormatBool(!snapshots)},
		{Name: "nas_secure_file_permissions", Value: "true"},
		{Name: "nfs_mount_options", Value: n.export.EffectiveMountOptions()},
		{Name: "nfs_mount_point_base", Value: volumeMounts},
		{Name: "nfs_qcow2_volumes", Value: "false"},
		{Name: "nfs_shares_config", Value: shares},
		{Name: "nfs_snapshot_support", Value: strconv.FormatBool(snapshots)},
		{Name: "nfs_sparsed_volumes", Value: "true"},
	}
	plan.Place = Place{Kind: "NFS", AddressFile: keyShares}
	plan.Probe = Probe{ProbeSharesFile, []string{"nfs_shares_config", "nfs_mount_point_base"}}
	return plan
}

type nfsBackups struct {
	nfs

	spec *v1alpha1.CinderBackupBackendSpec
}

// Plan names the export in an option, because the backup driver reads no shares file.
func (n nfsBackups) Plan(Values) Plan {
	plan := n.plan("cinder.backup.drivers.nfs.NFSBackupDriver")
	plan.Pod.Exports = []Export{n.mount("backup-export-", backupMounts)}
	plan.Options = []Option{
		{Name: "backup_compression_algorithm", Value: string(n.spec.EffectiveCompression())},
		{Name: "backup_file_size", Value: strconv.FormatInt(n.spec.EffectiveFileSize(), 10)},
		{Name: "backup_mount_options", Value: n.export.EffectiveMountOptions()},
		{Name: "backup_mount_point_base", Value: backupMounts},
		{Name: "backup_share", Value: n.export.Export()},
	}
	plan.Place = Place{Kind: "NFS", AddressOption: "backup_share"}
	plan.Probe = Probe{ProbeExport, []string{"backup_share", "backup_mount_point_base"}}
	return plan
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

// The options of a backend's section that belong to the operator, whatever the driver.
var ownedBackendOptions = []string{
	"volume_driver", "volume_backend_name", "backend_host",
	"image_volume_cache_enabled", "image_volume_cache_max_size_gb", "image_volume_cache_max_count",
}

// The same for the configuration of a backup target, which is part of [DEFAULT]. It must not set two more options there:
// config_source fetches configuration for any section from a URL, and log_config_append (earlier: log_config) runs Python
// code from a file, and users can put files on the export.
var ownedBackupOptions = []string{"backup_driver", "host", "backup_use_same_host", "config_source", "log_config_append", "log_config"}

// The options of cinder.conf that extraConfig cannot set: a credential in a ConfigMap, or a value without which no process
// starts.
var rejectedExtraConfig = map[string][]string{
	"DEFAULT":            {"auth_strategy", "api_paste_config", "transport_url"},
	"database":           {"connection"},
	"keystone_authtoken": {"password"},
	"service_user":       {"password"},
	"nova":               {"password"},
	"cinder_sys_admin":   {"helper_command", "capabilities"},
	"privsep_osbrick":    {"helper_command", "capabilities"},
}

// What an export may be mounted with: the options of nfs(5), and those of every file system that change nothing but this
// mount. The node runs the mount command as root. There X-mount.subdir mounts a folder of the node itself, mounthost and
// clientaddr speak for other hosts, and bg lets a pod start without its export.
var mountOptions = strings.Fields(`
	ac acdirmax acdirmin acl acregmax acregmin actimeo cto fg fsc hard intr local_lock lock lookupcache max_connect migration
	minorversion mountport mountproto mountvers namlen nconnect nfsvers noac noacl nocto nofsc nointr nolock nomigration
	nordirplus noresvport nosharecache nosoftreval notrunkdiscovery port proto rdirplus rdma resvport retrans retry rsize sec
	sharecache sloppy soft softerr softreval tcp timeo trunkdiscovery udp vers write wsize xprtsec
	_netdev async atime context defaults diratime dirsync lazytime noatime nodev nodiratime noexec nofail nolazytime
	norelatime nostrictatime nosuid relatime ro rw strictatime sync`)

// StorageBlock is the field of a spec that describes one type of storage.
//
// +kubebuilder:object:generate=false
type StorageBlock struct {
	// Type is the value of spec.type.
	Type string
	// Set reports whether the spec has the field.
	Set bool
	// owned are the options of the driver that the operator sets, separated by white space.
	owned string
}

// Field returns the name of the field.
func (b StorageBlock) Field() string { return strings.ToLower(b.Type) }

// StorageBlocks has one entry for each type of storage.
//
// +kubebuilder:object:generate=false
type StorageBlocks []StorageBlock

// Of returns the block of a type. The block of an unknown type is not set.
func (l StorageBlocks) Of(typ string) StorageBlock {
	if i := slices.IndexFunc(l, func(b StorageBlock) bool { return b.Type == typ }); i >= 0 {
		return l[i]
	}
	return StorageBlock{Type: typ}
}

// DeniedExtraOptions returns the extraOptions that a backend of this type cannot set, because the operator
// sets them. Admission refuses them, and the renderer ignores them if an object bypassed admission.
func (t CinderBackendType) DeniedExtraOptions() []string {
	return slices.Concat(ownedBackendOptions, strings.Fields(new(CinderBackendSpec).StorageBlocks().Of(string(t)).owned))
}

// DeniedExtraOptions returns the extraOptions that a backup target of this type cannot set, because the operator
// sets them. Admission refuses them, and the renderer ignores them if an object bypassed admission.
func (t CinderBackupBackendType) DeniedExtraOptions() []string {
	return slices.Concat(ownedBackupOptions, strings.Fields(new(CinderBackupBackendSpec).StorageBlocks().Of(string(t)).owned))
}

// RejectsExtraConfig reports whether extraConfig cannot set the option. Section names compare in lower case, DEFAULT alone
// as it is; option names are case-sensitive.
func RejectsExtraConfig(section, option string) bool {
	if section != "DEFAULT" {
		section = strings.ToLower(section)
	}
	return slices.Contains(rejectedExtraConfig[section], option)
}

// RejectsSecretConfig reports whether secretConfig cannot set the option. It can set one more option than extraConfig:
// the password of a separate user for the calls to Nova.
func RejectsSecretConfig(section, option string) bool {
	return RejectsExtraConfig(section, option) && !isNovaPassword(section, option)
}

func isNovaPassword(section, option string) bool {
	return strings.EqualFold(section, "nova") && option == "password"
}

// HasNovaPassword reports whether secretConfig has a password for the calls to Nova. Otherwise these calls use the
// password of the service user.
func (s *CinderSpec) HasNovaPassword() bool {
	for section, options := range s.SecretConfig {
		for option := range options {
			if isNovaPassword(section, option) {
				return true
			}
		}
	}
	return false
}

// reference is how oslo.config finds the options that a value refers to. `$$` stands for `$`.
var reference = regexp.MustCompile(`(?i)\$(?:\$|\{?([_a-z][._a-z0-9]*))`)

// defaultCredentials are the credentials that the operator sets in the section DEFAULT.
var defaultCredentials = []string{"transport_url", "backup_s3_store_access_key", "backup_s3_store_secret_key", "backup_swift_key"}

// RefersToCredential reports whether a value of extraOptions refers to an option that may hold a credential of the Cinder:
// one of the section DEFAULT, such as transport_url, or any option of another section, such as `${database.connection}`. Cinder would put the credential in
// place of the reference, and log it or send it to wherever the option says. Admission refuses such an option, and the
// renderer leaves it out.
func RefersToCredential(value string) bool {
	for _, match := range reference.FindAllStringSubmatch(strings.ReplaceAll(value, `\$`, "$$"), -1) {
		if slices.Contains(defaultCredentials, match[1]) || strings.Contains(match[1], ".") {
			return true
		}
	}
	return false
}

// FixedOption is an option of [DEFAULT] that has a field in the spec of a Cinder.
//
// +kubebuilder:object:generate=false
type FixedOption struct {
	// Name is the name of the option, and Default is Cinder's default.
	Name, Default string
	// Value is the value of the field. It is empty if the field is not set.
	Value string
}

// The options that FixedOptions returns.
const (
	OptionVolumeNameTemplate   = "volume_name_template"
	OptionSnapshotNameTemplate = "snapshot_name_template"
	OptionStorageZone          = "storage_availability_zone"
)

// FixedOptions returns the options of spec.nameTemplates and spec.availabilityZone.
func (s *CinderSpec) FixedOptions() []FixedOption {
	templates := cmp.Or(s.NameTemplates, &NameTemplates{})
	return []FixedOption{
		{OptionVolumeNameTemplate, "volume-%s", string(templates.Volume)},
		{OptionSnapshotNameTemplate, "snapshot-%s", string(templates.Snapshot)},
		{OptionStorageZone, "nova", string(s.AvailabilityZone)},
	}
}

// Unquote returns the value of an option as oslo.config reads it: without white space and one pair of quotes around it.
func Unquote(value string) string {
	value = strings.TrimSpace(value)
	if last := len(value) - 1; last > 0 && value[0] == value[last] && strings.ContainsAny(value[:1], `"'`) {
		return value[1:last]
	}
	return value
}

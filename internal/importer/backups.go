// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/ini"
)

// backupDrivers has the options of [DEFAULT] that each backup driver reads, by its module.
var backupDrivers = map[string]*regexp.Regexp{
	"ceph":  whole(`backup_ceph_.*|restore_discard_excess_bytes`),
	"nfs":   whole(`backup_(share|mount_.*|file_size|container|sha_block_size_bytes|enable_progress_timer|compression_algorithm)`),
	"s3":    whole(`backup_(s3_.*|compression_algorithm)`),
	"swift": whole(`backup_(swift_.*|compression_algorithm)|swift_catalog_info|keystone_catalog_info`),
	"":      whole(`backup_(driver|posix_path|gcs_.*)|glusterfs_backup_.*`),
}

var compressions = map[string]string{"off": "none", "no": "none", "gzip": "zlib", "bzip2": "bz2"}

// backups makes one backup target for each zone. A single target has no zone, so that it serves all volumes
// and inherits the old backups.
func (c *converter) backups() {
	zones := map[string][]*service{}
	for _, s := range c.running("backup", func(s *service) bool { return s.get(defaults, "backup_driver") != "" || s.role() == "backup" }) {
		zone := cmp.Or(s.get(defaults, v1alpha1.OptionStorageZone), "nova")
		zones[zone] = append(zones[zone], s)
	}
	for _, zone := range slices.Sorted(maps.Keys(zones)) {
		s := scopeOf(zones[zone], defaults)
		b := &v1alpha1.CinderBackupBackend{TypeMeta: typeMeta(v1alpha1.KindCinderBackupBackend), ObjectMeta: metav1.ObjectMeta{Namespace: c.Cinder.Namespace}}
		b.Name, b.Spec.CinderRef.Name = c.objectName("backups"), c.Cinder.Name
		if len(zones) > 1 {
			b.Name, b.Spec.AvailabilityZone = c.objectName("backups-"+zone), v1alpha1.AvailabilityZone(zone)
			s.field(v1alpha1.OptionStorageZone)
		}
		module := backupModule(s.get("backup_driver"))
		c.expectOneStore(b.Kind+"/"+b.Name, zones[zone])
		if c.backupStorage(b, module, zones[zone][0], s) {
			s.field("backup_driver")
			s.drop(slices.DeleteFunc(b.Spec.Type.DeniedExtraOptions(), func(name string) bool { return !backupDrivers[module].MatchString(name) })...)
			c.backupOptions(b, backupDrivers[module], s)
			c.out.BackupBackends = append(c.out.BackupBackends, *b)
			if b.Spec.AvailabilityZone != "" {
				c.handOverBackups(b, zones[zone])
			}
		}
	}
	c.zonesWithoutBackups()
	main := c.section(defaults)
	for _, options := range backupDrivers {
		maps.DeleteFunc(main, func(name string, _ []*option) bool { return options.MatchString(name) })
	}
}

func backupModule(driver string) string {
	module, _, _ := strings.Cut(strings.TrimPrefix(cmp.Or(driver, "swift"), "cinder.backup.drivers."), ".")
	return module
}

// expectOneStore reports the services whose backups are not in the store of the first, which the target has.
func (c *converter) expectOneStore(object string, services []*service) {
	first := services[0]
	module := backupModule(first.get(defaults, "backup_driver"))
	address := map[string]string{"nfs": "backup_share", "s3": "backup_s3_endpoint_url", "swift": "backup_swift_auth_url"}[module]
	confPath := func(s *service) string { return cmp.Or(s.get(defaults, "backup_ceph_conf"), "/etc/ceph/ceph.conf") }
	remedy := "its backups cannot be restored, because a zone has one target and the import took that of " + first.name + "; " +
		"give each store its own storage_availability_zone in the files, and import again"
	for _, other := range services[1:] {
		switch {
		case backupModule(other.get(defaults, "backup_driver")) != module:
			c.lacks(object, "the backup_driver of "+other.name, remedy)
		case other.get(defaults, address) != first.get(defaults, address):
			c.lacks(object, "the "+address+" of "+other.name, remedy)
		case module == "ceph":
			if file := c.otherCluster(first, other, confPath); file != "" {
				c.lacks(object, "the Ceph cluster of "+file, remedy)
			}
		}
	}
}

func (c *converter) zonesWithoutBackups() {
	var zones []string
	for _, b := range c.out.Backends {
		zone := cmp.Or(b.Spec.AvailabilityZone, c.spec.AvailabilityZone, "nova")
		if !slices.ContainsFunc(c.out.BackupBackends, func(target v1alpha1.CinderBackupBackend) bool {
			return cmp.Or(target.Spec.AvailabilityZone, zone) == zone
		}) {
			zones = append(zones, string(zone))
		}
	}
	if slices.Sort(zones); len(zones) > 0 {
		c.decide("no backup target serves the volumes in %s; to back them up, add the files of their cinder-backup or a CinderBackupBackend", strings.Join(slices.Compact(zones), ", "))
	}
}

// handOverBackups asks for the step without which a target with a zone has none of the old backups.
func (c *converter) handOverBackups(b *v1alpha1.CinderBackupBackend, services []*service) {
	for _, from := range services {
		host, hint := scopeOf([]*service{from}, defaults).changed("host", "it is in the command for the old backups"), ""
		if host == "" {
			host, hint = "HOST", ", with the HOST of "+from.name+" from `openstack volume service list`"
		}
		c.decide("%s/%s: to restore its old backups, run this after the move%s: cinder-manage backup update_backup_host --currenthost %s --newhost %s",
			b.Kind, b.Name, hint, shellWord(host), render.BackupHost(c.Cinder.Name, string(b.Spec.AvailabilityZone)))
	}
}

// backupStorage fills the block of the driver. It returns false if no type fits.
func (c *converter) backupStorage(b *v1alpha1.CinderBackupBackend, module string, from *service, s scope) bool {
	object, spec := b.Kind+"/"+b.Name, &b.Spec
	credential := func(key, option string) v1alpha1.SecretNameRefSpec {
		return v1alpha1.SecretNameRefSpec{Name: c.secret(b.Name, key, s.use(option, InSecret, ""), option)}
	}
	ca := func(option string) *v1alpha1.KeyRefSpec {
		if file := s.use(option, InSecret, noteFile); file != "" {
			return &v1alpha1.KeyRefSpec{Name: c.fileSecret(b.Name, keyCA, file)}
		}
		return nil
	}
	sizeOption := "backup_" + module + "_object_size"
	switch {
	case module == "ceph":
		pool := v1alpha1.RBDPoolSpec{Pool: cmp.Or(s.field("backup_ceph_pool"), "backups"), User: cmp.Or(s.field("backup_ceph_user"), "cinder")}
		pool = c.ceph(object, from, pool, s.use("backup_ceph_conf", Field, noteCephConf), "")
		spec.Type, spec.RBD = v1alpha1.CinderBackupBackendTypeRBD, &v1alpha1.RBDBackupBackendSpec{RBDPoolSpec: pool}
		return true
	case module == "nfs":
		spec.Type, spec.NFS, sizeOption = v1alpha1.CinderBackupBackendTypeNFS, &v1alpha1.NFSBackupBackendSpec{}, "backup_file_size"
		if parts := share.FindStringSubmatch(s.field("backup_share")); len(parts) > 0 {
			spec.NFS.Server, spec.NFS.Path = parts[1], parts[2]
		}
		if spec.NFS.MountOptions = s.field("backup_mount_options"); spec.NFS.MountOptions == "" {
			c.decide("%s: %s", object, noteMount)
		}
		if s.get(sizeOption) == "" {
			c.decide("%s: old backups have chunks of 1.9 GiB; to restore them, give spec.backup.deployment of the Cinder 6Gi of memory", object)
		}
	case module == "s3":
		credential("accessKey", "backup_s3_store_access_key")
		spec.Type, spec.S3 = v1alpha1.CinderBackupBackendTypeS3, &v1alpha1.S3BackupBackendSpec{
			Endpoint: v1alpha1.ServerURL(s.field("backup_s3_endpoint_url")), Bucket: cmp.Or(s.field("backup_s3_store_bucket"), "volumebackups"),
			CredentialsSecretRef: credential("secretKey", "backup_s3_store_secret_key"), CABundleSecretRef: ca("backup_s3_ca_cert_file"),
		}
	case module == "swift" && s.get("backup_swift_auth") == "single_user":
		s.field("backup_swift_auth")
		s.use("backup_swift_url", Decision, "the backup service takes the address of Swift from the catalog; check that it is the same")
		spec.Type, spec.Swift = v1alpha1.CinderBackupBackendTypeSwift, &v1alpha1.SwiftBackupBackendSpec{
			AuthURL: v1alpha1.ServerURL(cmp.Or(s.field("backup_swift_auth_url"), c.spec.KeystoneEndpoint)), Username: s.field("backup_swift_user"),
			UserDomainName: s.field("backup_swift_user_domain"), ProjectDomainName: s.field("backup_swift_project_domain"),
			ProjectName: cmp.Or(s.field("backup_swift_project"), s.get("backup_swift_tenant")), Container: cmp.Or(s.field("backup_swift_container"), "volumebackups"),
			CredentialsSecretRef: credential("swiftPassword", "backup_swift_key"), CABundleSecretRef: ca("backup_swift_ca_cert_file"),
		}
	default:
		const note = "there is no backup target, and old backups cannot be restored after the move: only Ceph, NFS, S3 and Swift with backup_swift_auth = single_user are supported"
		if s.use("backup_driver", Decision, note) == "" {
			c.decide(note)
		}
		return false
	}
	if size, err := strconv.ParseInt(s.get(sizeOption), 10, 64); err == nil {
		s.field(sizeOption)
		spec.FileSize = &size
	}
	name := strings.ToLower(s.changed("backup_compression_algorithm", "it is spec.compression"))
	spec.Compression = v1alpha1.BackupCompression(cmp.Or(compressions[name], name))
	return true
}

// backupOptions passes on the other options of the driver. Only the Cinder can take credentials.
func (c *converter) backupOptions(b *v1alpha1.CinderBackupBackend, ofDriver *regexp.Regexp, s scope) {
	for _, name := range slices.DeleteFunc(s.names(), func(name string) bool { return !ofDriver.MatchString(name) }) {
		trial := b.DeepCopy()
		trial.Spec.ExtraOptions = map[string]string{name: ini.Literal(s.get(name))}
		switch {
		case !c.passes(s, defaults, name, c.newWarnings(b, trial)):
		case s[name][0].isCredential():
			c.setSecret(defaults, name, s.use(name, InSecret, ""))
		default:
			b.Spec.ExtraOptions = with(b.Spec.ExtraOptions, name, ini.Literal(s.use(name, Passed, "")))
		}
	}
}

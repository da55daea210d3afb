// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/catalog"
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render/ini"
	"c5c3.io/cinder-operator/internal/storage"
)

const lvmClass = "cinder.volume.drivers.lvm.LVMVolumeDriver"

// defaultBackendNames are the names that the drivers report without volume_backend_name.
var defaultBackendNames = map[string]string{storage.RBDClass: "RBD", storage.NFSClass: "Generic_NFS", lvmClass: "LVM"}

// running returns the services that have an option and may have a role. Other services count only if none does.
func (c *converter) running(role string, has func(*service) bool) []*service {
	all := slices.DeleteFunc(slices.Clone(c.services), func(s *service) bool { return !has(s) })
	if own := slices.DeleteFunc(slices.Clone(all), func(s *service) bool { return cmp.Or(s.role(), role) != role }); len(own) > 0 {
		return own
	}
	return all
}

// backends makes one backend for each section and host. The members of a cluster share one.
func (c *converter) backends() {
	var sections []string
	for _, s := range c.services {
		sections = append(sections, list(s.get(defaults, "enabled_backends"))...)
	}
	if sections = slices.Compact(slices.Sorted(slices.Values(sections))); len(sections) > maxBackends {
		c.err = fmt.Errorf("enabled_backends has more than %d sections; import only those that have volumes", maxBackends)
		return
	}
	for _, section := range sections {
		groups := map[string][]*service{}
		for _, s := range c.running("volume", func(s *service) bool { return slices.Contains(list(s.get(defaults, "enabled_backends")), section) }) {
			owner := cmp.Or(s.get(defaults, "cluster"), s.get(catalog.SectionName(section), "backend_host"), s.get(defaults, "host"))
			groups[owner] = append(groups[owner], s)
		}
		for _, owner := range slices.Sorted(maps.Keys(groups)) {
			c.backend(section, groups[owner])
		}
	}
	if len(sections) == 0 {
		c.lacks("", "a CinderBackend", "add the files of cinder-volume, which have enabled_backends")
	}
}

func (c *converter) backend(section string, services []*service) {
	own, main := scopeOf(services, catalog.SectionName(section)), scopeOf(services, defaults)
	b := &v1alpha1.CinderBackend{TypeMeta: typeMeta(v1alpha1.KindCinderBackend), ObjectMeta: metav1.ObjectMeta{Name: c.objectName(section), Namespace: c.Cinder.Namespace}}
	object, spec := b.Kind+"/"+b.Name, &b.Spec
	if len(own) == 0 {
		c.lacks(object, "spec", "add the file with the section ["+section+"]")
		return
	}
	spec.CinderRef.Name, spec.Names = c.Cinder.Name, &v1alpha1.BackendNames{Section: section, Host: own.field("backend_host")}
	if spec.Names.Host == "" {
		if len(services) > 1 && main.get("host") == "" && main.get("cluster") == "" {
			c.decide("%s: %d services have this section and name no host; if they do not share their storage, as with LVM, "+
				"add [DEFAULT] host to each file and import again, and otherwise assign all their volumes to one host after the move", object, len(services))
		}
		spec.Names.Host = cmp.Or(main.changed("host", "it is spec.names.host of the backends"), c.Host)
	}
	if spec.Names.Host == "" {
		c.lacks(object, "spec.names.host", "set --host to the part before the @ in `openstack volume service list`")
	}
	main.changed("enabled_backends", "each backend has its own service")
	s := scopeOf(services, backendDefaults)
	delete(s, "backend_host") // Cinder reads it only in the section of a backend
	maps.Copy(s, own)
	class := cmp.Or(s.field("volume_driver"), lvmClass)
	if class != storage.NFSClass { // this driver does not start in a cluster
		spec.Names.Cluster = main.field("cluster")
	}
	if spec.Names.VolumeBackendName = cmp.Or(s.field("volume_backend_name"), defaultBackendNames[class]); spec.Names.VolumeBackendName == "" {
		c.decide("%s: its driver chose the name by which volume types select it; write that name into spec.names.volumeBackendName", object)
	}
	if spec.AvailabilityZone = v1alpha1.AvailabilityZone(s.field("backend_availability_zone")); spec.AvailabilityZone == "" {
		spec.AvailabilityZone = c.otherZone(main)
	}
	if isTrue(s.get("image_volume_cache_enabled")) {
		s.field("image_volume_cache_enabled")
		spec.ImageVolumeCache = &v1alpha1.ImageVolumeCacheSpec{Enabled: true, MaxSizeGB: s.limit("image_volume_cache_max_size_gb"), MaxCount: s.limit("image_volume_cache_max_count")}
	}
	switch {
	case class == storage.RBDClass:
		spec.Type, spec.RBD = v1alpha1.CinderBackendTypeRBD, &v1alpha1.RBDBackendSpec{SecretUUID: s.field("rbd_secret_uuid")}
		pool := v1alpha1.RBDPoolSpec{Pool: cmp.Or(s.field("rbd_pool"), "rbd"), User: cmp.Or(s.field("rbd_user"), "admin"), ClusterName: s.field("rbd_cluster_name")}
		spec.RBD.RBDPoolSpec = c.ceph(object, services[0], pool, s.use("rbd_ceph_conf", Field, noteCephConf), s.use("rbd_keyring_conf", InSecret, noteFile))
		c.expectOnePool(object, catalog.SectionName(section), services)
		if dataPool := s.changed("rbd_data_pool", "it is rbd_default_data_pool in spec.rbd.clientOptions"); dataPool != "" {
			spec.RBD.ClientOptions = with(spec.RBD.ClientOptions, "rbd_default_data_pool", v1alpha1.CephOptionValue(dataPool))
		}
	case class == storage.NFSClass && !isTrue(s.get("nfs_qcow2_volumes")) && !isFalse(s.get("nfs_sparsed_volumes")):
		spec.Type, spec.NFS = v1alpha1.CinderBackendTypeNFS, &v1alpha1.NFSBackendSpec{Snapshots: isTrue(s.field("nfs_snapshot_support"))}
		if exports := c.exports(object, "spec.nfs", services[0], s); len(exports) > 0 {
			spec.NFS.NFSExportSpec, spec.NFS.AdditionalExports = v1alpha1.NFSExportSpec(exports[0]), append(spec.NFS.AdditionalExports, exports[1:]...)
		}
		if !isTrue(cmp.Or(s.get("nas_secure_file_permissions"), "true")) {
			s.use("nas_secure_file_permissions", Decision, "new files get the mode 0660, so the hypervisors must be in the group of the pods")
		}
	default:
		spec.Type, spec.Driver = v1alpha1.CinderBackendTypeDriver, &v1alpha1.DriverBackendSpec{Class: class}
		if class == storage.NFSClass || s.get("nfs_shares_config") != "" || s.get("nas_share_path") != "" {
			spec.Driver.Exports = c.exports(object, "spec.driver.exports", services[0], s)
		} else {
			c.decide("%s: to copy images and backups over iSCSI, Fibre Channel or NVMe, and for LVM, set spec.driver.hostAccess", object)
		}
	}
	s.drop(spec.Type.DeniedExtraOptions()...)
	c.driverOptions(b, class, services, s)
	c.out.Backends = append(c.out.Backends, *b)
}

// expectOnePool reports the services whose volumes are not in the pool of the first, which the backend has.
func (c *converter) expectOnePool(object, section string, services []*service) {
	get := func(s *service, name, fallback string) string {
		return cmp.Or(s.get(section, name), s.get(backendDefaults, name), fallback)
	}
	confPath := func(s *service) string {
		return get(s, "rbd_ceph_conf", "/etc/ceph/"+get(s, "rbd_cluster_name", "ceph")+".conf")
	}
	remedy := "its service has the section and the host of " + services[0].name + ", so its volumes would be out of reach; " +
		"give that service and its volumes another backend_host, and import again"
	for _, other := range services[1:] {
		if file := c.otherCluster(services[0], other, confPath); file != "" {
			c.lacks(object, "the Ceph cluster of "+file, remedy)
		} else if get(other, "rbd_pool", "rbd") != get(services[0], "rbd_pool", "rbd") {
			c.lacks(object, "the rbd_pool of "+other.name, remedy)
		}
	}
}

// otherZone returns the zone of a service, unless it is that of the Cinder.
func (c *converter) otherZone(main scope) v1alpha1.AvailabilityZone {
	zone := v1alpha1.AvailabilityZone(cmp.Or(main.get(v1alpha1.OptionStorageZone), "nova"))
	if zone == cmp.Or(c.spec.AvailabilityZone, "nova") {
		main.field(v1alpha1.OptionStorageZone)
		return ""
	}
	main.changed(v1alpha1.OptionStorageZone, "it is spec.availabilityZone of the backends")
	return zone
}

// share matches a line of a shares file, which may end with mount options.
var share = regexp.MustCompile(`^\[?(\S+?)\]?:(/\S*)(?:\s+-o\s*(\S+))?$`)

func (c *converter) exports(object, field string, from *service, s scope) (exports []v1alpha1.DriverExport) {
	const note = "it is part of the exports"
	var lines string
	options := s.changed("nfs_mount_options", note)
	if s.get("nas_host") != "" && s.get("nas_share_path") != "" {
		lines = s.changed("nas_host", note) + ":" + s.changed("nas_share_path", note)
		options = cmp.Or(strings.TrimSpace(strings.TrimPrefix(s.changed("nas_mount_options", note), "-o")), options)
	} else {
		lines, _ = c.content(from, cmp.Or(s.changed("nfs_shares_config", note), "/etc/cinder/nfs_shares"))
	}
	for line := range strings.Lines(decode(lines)) {
		line = strings.TrimSpace(line)
		if parts := share.FindStringSubmatch(line); len(parts) > 0 && line[0] != '#' {
			if innerCredential.MatchString(parts[3]) {
				c.lacks(object, field, "remove the credential from the mount options of the shares file")
				continue
			}
			exports = append(exports, v1alpha1.DriverExport{Server: parts[1], Path: parts[2], MountOptions: strings.Trim(options+","+parts[3], ",")})
		} else if line != "" && line[0] != '#' {
			c.lacks(object, field, "write each line of the shares file as SERVER:/PATH, with an optional -o OPTIONS")
		}
	}
	if len(exports) == 0 {
		c.lacks(object, field, "copy the file of nfs_shares_config into "+from.dir)
	}
	if slices.ContainsFunc(exports, func(e v1alpha1.DriverExport) bool { return e.MountOptions == "" }) {
		c.decide("%s: %s", object, noteMount)
	}
	return exports
}

const noteMount = "an export without mountOptions is mounted with NFS 4.1; set them if the server lacks that version"

// driverOptions passes on the options of a backend that have no field.
func (c *converter) driverOptions(b *v1alpha1.CinderBackend, class string, services []*service, s scope) {
	driver, section := b.Spec.Driver, backendDefaults
	if driver != nil {
		section = ""
		c.extraSections(b, services, s)
	}
	bare := b.DeepCopy()
	for _, name := range s.names() {
		trial := bare.DeepCopy()
		trial.Spec.ExtraOptions = map[string]string{name: ini.Literal(s.get(name))}
		warnings := c.newWarnings(bare, trial)
		repeats := len(s[name][0].values) > 1 && c.catalog.Repeats(backendDefaults, name)
		onlyInSecret := repeats || needsSecret(s[name][0])
		switch {
		case driver == nil && !c.catalog.DriverOption(class, name):
			s.use(name, Decision, "Cinder "+c.catalog.Release()+" has no such option for this driver; if your image adds it, add it to spec.extraOptions")
		case driver != nil && path.IsAbs(s.get(name)) && len(warnings) > 0 && c.find(services[0], s.get(name)) != "":
			secret := c.fileSecret("backend-"+b.Name, name, s.use(name, InSecret, noteFile))
			driver.Files = append(driver.Files, v1alpha1.DriverFile{Name: name, Option: name, SecretRef: v1alpha1.KeyRefSpec{Name: secret}})
		case driver != nil && onlyInSecret:
			driver.SecretOptions = append(driver.SecretOptions, c.secretOptions("backend-"+b.Name, "", s, name)...)
		case onlyInSecret:
			s.use(name, Decision, "it repeats or may have a credential, so it needs the type Driver with spec.driver.secretOptions")
		case !c.passes(s, section, name, warnings):
		default:
			b.Spec.ExtraOptions = with(b.Spec.ExtraOptions, name, ini.Literal(s.use(name, Passed, "")))
		}
	}
}

// needsSecret reports whether the option of a driver has a credential.
func needsSecret(o *option) bool {
	if o.value() == "" {
		return false
	}
	return o.secret || innerCredential.MatchString(o.value()) || catalog.IsDriverCredential(o.Name, o.value())
}

// secretOptions keeps all values of an option that can repeat.
func (c *converter) secretOptions(backend, prefix string, s scope, name string) (options []v1alpha1.DriverSecretOption) {
	values := s[name][0].values
	if !c.catalog.Repeats(backendDefaults, name) {
		values = values[len(values)-1:]
	}
	s.use(name, InSecret, "")
	for i, value := range values {
		key := strings.TrimSuffix(fmt.Sprint(prefix, name, ".", i+1), ".1")
		options = append(options, v1alpha1.DriverSecretOption{Name: name, SecretRef: v1alpha1.KeyRefSpec{Name: c.secret(backend, key, value, key), Key: key}})
	}
	return options
}

// extraSections copies the sections that the options of a driver name: replication targets and fabrics.
func (c *converter) extraSections(b *v1alpha1.CinderBackend, services []*service, s scope) {
	names := list(services[0].get("fc-zone-manager", "fc_fabric_names"))
	for _, o := range s["replication_device"] {
		for _, entry := range list(strings.Join(o.values, ",")) {
			if id, ok := strings.CutPrefix(entry, "backend_id:"); ok {
				names = append(names, strings.TrimSpace(id))
			}
		}
	}
	for _, name := range slices.Compact(slices.Sorted(slices.Values(names))) {
		section, options := v1alpha1.DriverSection{Name: name}, scopeOf(services, catalog.SectionName(name))
		if len(options) == 0 {
			continue
		}
		for _, option := range options.names() {
			if needsSecret(options[option][0]) {
				section.SecretOptions = append(section.SecretOptions, c.secretOptions("backend-"+b.Name, name+".", options, option)...)
			} else {
				section.Options = with(section.Options, option, ini.Literal(options.use(option, Passed, "")))
			}
		}
		b.Spec.Driver.ExtraSections = append(b.Spec.Driver.ExtraSections, section)
	}
}

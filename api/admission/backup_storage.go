// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"maps"
	"net/netip"
	"net/url"
	"path"
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation/field"

	"c5c3.io/cinder-operator/api/catalog"
	"c5c3.io/cinder-operator/api/v1alpha1"
)

// objectStorage has the rules for S3 and Swift that the schema lacks.
func (c *check) objectStorage(path *field.Path, spec *v1alpha1.CinderBackupBackendSpec) {
	if spec.S3 != nil {
		c.serverPort(path.Child("s3", "endpoint"), spec.S3.Endpoint)
	}
	if swift := spec.Swift; swift != nil {
		at := path.Child("swift")
		c.serverPort(at.Child("authURL"), swift.AuthURL)
		c.noControl(at.Child("username"), swift.Username, swift.Username)
		c.noControl(at.Child("userDomainName"), swift.UserDomainName, swift.UserDomainName)
		c.noControl(at.Child("projectName"), swift.ProjectName, swift.ProjectName)
		c.noControl(at.Child("projectDomainName"), swift.ProjectDomainName, swift.ProjectDomainName)
	}
	if spec.S3 == nil && spec.Swift == nil {
		return
	}
	for _, name := range slices.Sorted(maps.Keys(spec.ExtraOptions)) {
		if !slices.Contains(spec.Type.DeniedExtraOptions(), name) && catalog.IsCredential(catalog.DefaultSection, name, spec.ExtraOptions[name]) {
			c.warn("%s: this option may hold a credential, and anyone who can read this CinderBackupBackend can see it; move it to spec.secretConfig of the Cinder",
				path.Child("extraOptions").Key(name))
		}
	}
}

func (c *check) serverPort(path *field.Path, server v1alpha1.ServerURL) {
	if server.Port() == 0 {
		c.invalid(path, withoutPassword(string(server)), "the port must be between 1 and 65535")
	}
}

// strandedBackups warns if a backup target may get another place. Cinder stores only the pool, bucket or
// container of a backup. It takes the rest of the address from its current configuration.
func (c *check) strandedBackups(path *field.Path, now, before *v1alpha1.CinderBackupBackendSpec) {
	const (
		lost = "%s: existing backups are on %s, and cannot be restored or deleted unless the new value leads to the same data; the operator holds the change until it finds them there"
		kept = "%s: existing backups stay in %s, and Cinder needs it to restore or delete them; keep it and the access to it, and make new full backups"
	)
	switch {
	case now.NFS != nil && before.NFS != nil:
		if exportOf(now.NFS.NFSExportSpec) != exportOf(before.NFS.NFSExportSpec) {
			c.warn(lost, path.Child("nfs"), before.NFS.Export())
		}
	case now.RBD != nil && before.RBD != nil:
		if !shareAMonitor(now.RBD.RBDPoolSpec, before.RBD.RBDPoolSpec) {
			c.warn(lost, path.Child("rbd", "monitors"), "the Ceph cluster of the old monitors")
		} else if now.RBD.Pool != before.RBD.Pool {
			c.warn(kept, path.Child("rbd", "pool"), before.RBD.Pool)
		}
	case now.S3 != nil && before.S3 != nil:
		if !sameServer(now.S3.Endpoint, before.S3.Endpoint) {
			c.warn(lost, path.Child("s3", "endpoint"), before.S3.Endpoint)
		} else if now.S3.Bucket != before.S3.Bucket {
			c.warn(kept, path.Child("s3", "bucket"), before.S3.Bucket)
		}
	case now.Swift != nil && before.Swift != nil:
		switch at, is, was := path.Child("swift"), now.Swift, before.Swift; {
		case !sameServer(is.AuthURL, was.AuthURL):
			c.warn(lost, at.Child("authURL"), "the Swift of "+was.AuthURL)
		case is.ProjectName != was.ProjectName:
			c.warn(lost, at.Child("projectName"), "the account of the project "+was.ProjectName)
		case is.EffectiveProjectDomainName() != was.EffectiveProjectDomainName():
			c.warn(lost, at.Child("projectDomainName"), "the account of a project in the domain "+was.EffectiveProjectDomainName())
		case is.Container != was.Container:
			c.warn(kept, at.Child("container"), was.Container)
		}
	}
}

func sameServer(a, b v1alpha1.ServerURL) bool {
	first, errFirst := url.Parse(string(a))
	second, errSecond := url.Parse(string(b))
	if errFirst != nil || errSecond != nil {
		return a == b
	}
	sameAddress := strings.EqualFold(first.Hostname(), second.Hostname()) && a.Port() == b.Port()
	return sameAddress && path.Clean("/"+first.Path) == path.Clean("/"+second.Path)
}

// exportOf returns one spelling of an export. It ends with a slash.
func exportOf(n v1alpha1.NFSExportSpec) string {
	n.Server = strings.ToLower(strings.TrimSuffix(n.Server, "."))
	if address, err := netip.ParseAddr(n.Server); err == nil {
		n.Server = address.String()
	}
	n.Path = strings.TrimSuffix(path.Clean(n.Path), "/") + "/"
	return n.Export()
}

func exportsOf(spec *v1alpha1.CinderBackendSpec) (exports []string) {
	for _, export := range spec.Exports() {
		exports = append(exports, exportOf(export))
	}
	return exports
}

func shareAMonitor(a, b v1alpha1.RBDPoolSpec) bool {
	host := func(monitor v1alpha1.CephHost) string {
		name, _ := v1alpha1.SplitCephAddress(monitor.Addresses()[0])
		return strings.ToLower(name)
	}
	return slices.ContainsFunc(a.Monitors, func(first v1alpha1.CephHost) bool {
		return slices.ContainsFunc(b.Monitors, func(second v1alpha1.CephHost) bool { return host(first) == host(second) })
	})
}

// AsksForBackends reports whether ValidateCinderBackupBackend needs the CinderBackends of the namespace.
func AsksForBackends(obj, old *v1alpha1.CinderBackupBackend) bool {
	if old == nil {
		return obj.Spec.NFS != nil || obj.Spec.RBD != nil
	}
	return !reflect.DeepEqual(obj.Spec.NFS, old.Spec.NFS) || !reflect.DeepEqual(obj.Spec.RBD, old.Spec.RBD)
}

// AsksForBackupBackends reports whether ValidateCinderBackend needs the CinderBackupBackends of the namespace.
func AsksForBackupBackends(obj, old *v1alpha1.CinderBackend) bool {
	if old == nil {
		return len(exportsOf(&obj.Spec)) > 0 || obj.Spec.RBD != nil
	}
	return !slices.Equal(exportsOf(&obj.Spec), exportsOf(&old.Spec)) || !reflect.DeepEqual(obj.Spec.RBD, old.Spec.RBD)
}

// sharedStorage warns if the volumes and the backups of a Cinder are on the same export or in the same pool.
func (c *check) sharedStorage(backend *v1alpha1.CinderBackend, target *v1alpha1.CinderBackupBackend) {
	if backend.Spec.CinderRef != target.Spec.CinderRef || target.DeletionTimestamp != nil {
		return
	}
	const shared = "%s: CinderBackend %s and CinderBackupBackend %s share %s, so one failure destroys volumes and backups; put the backups on another storage"
	volumes, backups := &backend.Spec, &target.Spec
	if backups.NFS != nil && slices.ContainsFunc(exportsOf(volumes), func(a string) bool {
		b := exportOf(backups.NFS.NFSExportSpec)
		return strings.HasPrefix(a, b) || strings.HasPrefix(b, a)
	}) {
		c.warn(shared, "spec.nfs", backend.Name, target.Name, "an export")
	}
	bothOnCeph := volumes.RBD != nil && backups.RBD != nil
	if bothOnCeph && volumes.RBD.Pool == backups.RBD.Pool && shareAMonitor(volumes.RBD.RBDPoolSpec, backups.RBD.RBDPoolSpec) {
		c.warn(shared, "spec.rbd", backend.Name, target.Name, "a pool")
	}
}

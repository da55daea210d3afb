// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"path"
	"slices"
	"strings"

	"c5c3.io/cinder-operator/api/catalog"
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/storage"
)

// The operator cannot look into an image. It assumes these files, and any file below these directories.
var (
	imageFiles = []string{"/etc/ssl/certs/ca-certificates.crt", "/etc/cinder/resource_filters.json", "/etc/cinder/rootwrap.conf"}
	imageTrees = []string{render.ImageDir, "/bin", "/sbin", "/usr/bin", "/usr/sbin", "/usr/lib"}
)

// emptyDirs are writable, and empty when a pod starts.
var emptyDirs = []string{render.StateDir, render.TempDir}

// podFiles describes the file system of a pod.
type podFiles struct {
	files []string
	// readOnly and writable are directories whose content is unknown.
	readOnly, writable []string
	// defaults are the user's options in [DEFAULT], to which a path can refer.
	defaults map[string]string
	// remedy says how the user adds a file. It is empty if no field does that.
	remedy string
}

func podFilesOf(spec *v1alpha1.CinderSpec, plans ...storage.Plan) *podFiles {
	p := &podFiles{
		files:    append(slices.Clone(imageFiles), render.SharedConf),
		readOnly: slices.Clone(imageTrees),
		writable: []string{"/dev", "/proc"},
		defaults: spec.ExtraConfig[catalog.DefaultSection],
	}
	tls := spec.Database.TLS
	for file, mounted := range map[string]bool{
		render.ConfigDir + "/" + render.KeyCABundle: spec.CABundle != nil,
		render.ConfigDir + "/" + render.KeyPolicy:   spec.PolicyOverrides != nil,
		render.ConfigDir + "/" + render.KeyLogging:  spec.EffectiveLogging().Format == v1alpha1.LogFormatJSON,
		render.BrokerCAFile:                         spec.Messaging.TLS != nil,
		render.NotificationsCAFile:                  spec.Notifications != nil && spec.Notifications.TLS != nil,
		render.DatabaseCAFile:                       tls.Enabled() && tls.CABundleSecretRef != nil,
		render.DatabaseCert:                         tls.Enabled() && tls.ClientCertSecretRef != nil,
		render.DatabaseKeyFile:                      tls.Enabled() && tls.ClientCertSecretRef != nil,
	} {
		if mounted {
			p.files = append(p.files, file)
		}
	}
	for _, plan := range plans {
		p.add(plan.Pod)
	}
	return p
}

func (p *podFiles) add(needs storage.Needs) {
	for _, file := range needs.Files {
		p.files = append(p.files, file.Path)
	}
	for _, export := range needs.Exports {
		p.writable = append(p.writable, export.MountPath)
	}
	if needs.Host == nil {
		return
	}
	for _, mount := range needs.Host.HostPaths {
		if mount.ReadOnly {
			p.readOnly = append(p.readOnly, mount.Path)
		} else {
			p.writable = append(p.writable, mount.Path)
		}
	}
}

func (p *podFiles) canRead(name string) bool {
	return within(name, p.readOnly) || p.canWriteIn(name) ||
		slices.ContainsFunc(p.files, func(file string) bool { return name == file || name == path.Dir(file) })
}

// canWriteIn reports whether a directory exists and is writable.
func (p *podFiles) canWriteIn(dir string) bool {
	return slices.Contains(emptyDirs, dir) || within(dir, p.writable)
}

func (p *podFiles) canCreate(name string) bool {
	return within(name, emptyDirs) || within(name, p.writable)
}

func within(name string, dirs []string) bool {
	return slices.ContainsFunc(dirs, func(dir string) bool { return strings.HasPrefix(name+"/", path.Clean(dir)+"/") })
}

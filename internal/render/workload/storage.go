// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/storage"
)

// NFSDriver is the name of the CSI driver that mounts the NFS exports. The pods mount nothing
// themselves.
const NFSDriver = "nfs.csi.k8s.io"

// Conflict means that two backends need different things at the same path of a pod: files with
// different content, or one export with different mount options. The first backend keeps the path.
type Conflict struct {
	// File is the path of the file, or Export is the export as `server:path`.
	File, Export  string
	Kept, Dropped render.Backend
	// MovedTo is the other path at which the pod has the file of Dropped, if any.
	MovedTo string
}

type pathOwner struct {
	backend render.Backend
	content string
}

// claim reports whether a path was free. The API server refuses a pod that has a path twice.
func (m *mounts) claim(at, content string, conflict Conflict) bool {
	owner, taken := m.owners[at]
	if !taken {
		m.owners[at] = pathOwner{conflict.Dropped, content}
	} else if owner.content != content {
		conflict.Kept = owner.backend
		m.conflicts = append(m.conflicts, conflict)
	}
	return !taken
}

func (m *mounts) addExports(b render.Backend, exports []storage.Export) {
	for _, export := range exports {
		options := export.EffectiveMountOptions()
		if m.claim(export.MountPath, options, Conflict{Export: export.Export(), Dropped: b}) {
			m.add(export.Volume, export.MountPath, false, corev1.VolumeSource{CSI: &corev1.CSIVolumeSource{
				Driver: NFSDriver, ReadOnly: new(false),
				VolumeAttributes: map[string]string{"server": export.Server, "share": export.Path, "mountOptions": options},
			}})
		}
	}
}

// addFiles adds files from the Secret of b.
func (m *mounts) addFiles(b render.Backend, files []storage.File) {
	for _, file := range files {
		if m.claim(file.Path, cmp.Or(file.Identity, file.Content), Conflict{File: file.Path, Dropped: b}) {
			m.addItem(b, path.Dir(file.Path), file.Key, path.Base(file.Path))
		}
	}
}

// addItem mounts a key of the Secret of b below dir. Each such directory is one projected volume, unless the pod
// already mounts that Secret there.
func (m *mounts) addItem(b render.Backend, dir, key, below string) {
	item := corev1.KeyToPath{Key: key, Path: below}
	i := slices.IndexFunc(m.mounts, func(mount corev1.VolumeMount) bool { return mount.MountPath == dir })
	if i < 0 {
		i = len(m.volumes)
		m.add(path.Base(dir), dir, true, projected(nil))
	}
	if own := m.volumes[i].Secret; own != nil {
		own.Items = append(own.Items, item)
	} else if p := m.volumes[i].Projected; len(p.Sources) > 0 && p.Sources[len(p.Sources)-1].Secret.Name == b.SecretName {
		last := p.Sources[len(p.Sources)-1].Secret
		last.Items = append(last.Items, item)
	} else {
		p.Sources = append(p.Sources, projectedSecret(b.SecretName, item))
	}
}

// destinationPrefix starts the name of a volume with the export of another backend.
const destinationPrefix = "to-"

// addVolumeStorage adds what a volume service needs for its own storage, and then for its destinations.
func (m *mounts) addVolumeStorage(b render.Backend) {
	m.addNeeds(b, b.Pod, "")
	for _, destination := range b.Destinations {
		m.addNeeds(destination, destination.DataPath, destinationPrefix)
	}
}

func (m *mounts) addNeeds(b render.Backend, needs storage.Needs, volumePrefix string) {
	for _, export := range needs.Exports {
		export.Volume = volumePrefix + export.Volume
		m.addExports(b, []storage.Export{export})
	}
	m.addFiles(b, needs.Files)
	// A destination must not make a pod privileged.
	mayUseHost := volumePrefix != destinationPrefix || len(m.host) > 0
	if needs.Host != nil && mayUseHost {
		m.host = append(m.host, needs.Host)
	}
	for _, variable := range needs.Env {
		if !slices.Contains(m.env, variable) {
			m.env = append(m.env, variable)
		}
	}
}

// DestinationConflicts returns the conflicts in the pod of a volume service.
func DestinationConflicts(b render.Backend) []Conflict {
	m := &mounts{owners: map[string]pathOwner{}}
	m.addVolumeStorage(b)
	return m.conflicts
}

// MountedFiles returns the keys and paths of the files that a pod mounts, by the name of their Secret.
func MountedFiles(template corev1.PodTemplateSpec) map[string][]storage.File {
	files := map[string][]storage.File{}
	add := func(volume, secret string, items []corev1.KeyToPath) {
		for _, item := range items {
			files[secret] = append(files[secret], storage.File{Key: item.Key, Path: path.Join(mountPath(template, volume), item.Path)})
		}
	}
	for _, v := range template.Spec.Volumes {
		if v.Secret != nil {
			add(v.Name, v.Secret.SecretName, v.Secret.Items)
		}
		for _, source := range ptr.Deref(v.Projected, corev1.ProjectedVolumeSource{}).Sources {
			if source.Secret != nil {
				add(v.Name, source.Secret.Name, source.Secret.Items)
			}
		}
	}
	return files
}

func mountPath(template corev1.PodTemplateSpec, volume string) string {
	for _, mount := range OwnContainer(&template.Spec).VolumeMounts {
		if mount.Name == volume {
			return mount.MountPath
		}
	}
	return ""
}

// exportMountPath matches the paths at which Cinder looks for an export. Others may have added NFS volumes to a pod.
var exportMountPath = regexp.MustCompile(`/[0-9a-f]{32}$`)

// KeptBackend returns b with the mounts of its live Deployment, for a backend that keeps its last
// configuration. The mounts that the spec asks for may not fit that configuration. data is the
// content of the Secret of b.
func KeptBackend(b render.Backend, template corev1.PodTemplateSpec, data map[string][]byte) render.Backend {
	planned, dataPath, fastPath := b.Pod.Files, b.DataPath.Files, b.FastPath.Files
	b.Pod.Files, b.DataPath.Files, b.FastPath.Files, b.Pod.Exports = nil, nil, nil, nil
	for _, file := range MountedFiles(template)[b.SecretName] {
		file.Content = string(data[file.Key])
		sameKey := func(f storage.File) bool { return f.Key == file.Key }
		if i := slices.IndexFunc(planned, sameKey); i >= 0 {
			file.Identity = planned[i].Identity
		}
		if !slices.Contains([]string{render.KeyBackendConf, render.KeyVolumeConf, render.KeyBackupConf}, file.Key) {
			b.Pod.Files = append(b.Pod.Files, file)
		}
		if slices.ContainsFunc(dataPath, sameKey) {
			b.DataPath.Files = append(b.DataPath.Files, file)
		}
		if slices.ContainsFunc(fastPath, sameKey) {
			b.FastPath.Files = append(b.FastPath.Files, file)
		}
	}
	for _, v := range template.Spec.Volumes {
		at := mountPath(template, v.Name)
		isNFS := v.CSI != nil && v.CSI.Driver == NFSDriver
		if isNFS && !strings.HasPrefix(v.Name, destinationPrefix) && exportMountPath.MatchString(at) {
			of := v.CSI.VolumeAttributes
			export := v1alpha1.NFSExportSpec{Server: of["server"], Path: of["share"], MountOptions: of["mountOptions"]}
			b.Pod.Exports = append(b.Pod.Exports, storage.Export{NFSExportSpec: export, Volume: v.Name, MountPath: at})
		}
	}
	b.DataPath.Exports = b.Pod.Exports
	return b
}

// KeptBackup is KeptBackend for a backup target. Its pod also mounts the exports of the backends.
func KeptBackup(b render.Backend, template corev1.PodTemplateSpec, data map[string][]byte) render.Backend {
	b = KeptBackend(b, template, data)
	b.DataPath.Exports = nil
	b.Pod.Exports = slices.DeleteFunc(b.Pod.Exports, func(e storage.Export) bool { return !strings.HasPrefix(e.Volume, ownExports[AuditBackups]) })
	return b
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"path"
	"slices"

	appsv1 "k8s.io/api/apps/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/scripts"
	"c5c3.io/cinder-operator/internal/storage"
)

// Backup renders the Deployment for the backup service of a target. The pod also gets the data path of each
// backend that the target reaches, because the backup service reads the volumes itself.
func Backup(c *v1alpha1.Cinder, f render.Facts, target render.Backend) (*appsv1.Deployment, []Conflict) {
	c = withBackupOverrides(c, target)
	backends, hosts := f.ReachedBy(target), []string{}
	m := serviceMounts(c, f)
	m.add(volumeBackupConfig, render.BackupDir, true, secret(target.SecretName, sameName(render.KeyBackupConf)))
	for _, b := range backends {
		m.addExports(b, b.DataPath.Exports)
	}
	m.addNeeds(target, target.Pod, "")
	for _, b := range backends {
		hosts = append(hosts, b.Names.Host+"@"+b.Names.Section)
		m.addFiles(b, b.DataPath.Files)
		m.addDisplacedKeyrings(b, hosts[len(hosts)-1])
		if access := b.DataPath.Host; access != nil && access.Backups {
			m.host = append(m.host, access)
		}
	}
	m.env = append(m.env, fewArenas, memoryVariable(c.Spec.EffectiveResources(v1alpha1.ComponentBackup), v1alpha1.DefaultBackupMemory))
	if target.Zone != "" {
		m.env = append(m.env, JSONVariable("CINDER_BACKUP_BACKENDS", hosts))
	}
	m.addScripts(c, f, scripts.Pod{Component: v1alpha1.ComponentBackup, Storage: target.Probe.Test})
	r := render.Replica{Cinder: c.Name, Zone: target.Zone, Index: f.Replica}
	s := storageService(c, f, v1alpha1.ComponentBackup, r, render.BackupHost(c.Name, target.Zone))
	dirs := m.addReplicaConf(s, backupReplicaConf(r), render.BackupDir)
	return busService(c, f, s, m, ContainerBackup, dirs...), m.conflicts
}

// addDisplacedKeyrings mounts a keyring whose path has another key in a folder of its backend. Most sites have the same user in
// each of their Ceph clusters. The backup service looks there first.
func (m *mounts) addDisplacedKeyrings(b render.Backend, host string) {
	for i, conflict := range m.conflicts {
		j := slices.IndexFunc(b.DataPath.Files, func(f storage.File) bool { return f.Path == conflict.File })
		if conflict.Dropped.Name != b.Name || j < 0 || !storage.IsKeyring(conflict.File) {
			continue
		}
		dir, below := path.Dir(conflict.File), path.Join("backends", host, path.Base(conflict.File))
		m.addItem(b, dir, b.DataPath.Files[j].Key, below)
		m.conflicts[i].MovedTo = path.Join(dir, below)
	}
}

// withBackupOverrides returns the Cinder as the backup service of a target sees it.
func withBackupOverrides(shared *v1alpha1.Cinder, target render.Backend) *v1alpha1.Cinder {
	c := *shared
	c.Spec = *c.Spec.WithBackupDeployment(target.Deployment)
	return &c
}

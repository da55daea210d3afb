// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/scripts"
)

// Names of the containers.
const (
	ContainerAPI       = "cinder-api"
	ContainerScheduler = "cinder-scheduler"
	ContainerVolume    = "cinder-volume"
	ContainerBackup    = "cinder-backup"
)

// start is the script that starts every service.
const start = render.ScriptsDir + "/start"

// fewArenas is for services with many threads. By default malloc creates an arena for each thread. These
// arenas would keep the memory of requests that ended long ago.
var fewArenas = corev1.EnvVar{Name: "MALLOC_ARENA_MAX", Value: "2"}

// busService renders the Deployment of a process that gets its work from the message bus. Its container
// has the name of its command. It reads the shared configuration first, and then the files in dirs.
func busService(c *v1alpha1.Cinder, f render.Facts, s service, m *mounts, command string, dirs ...string) *appsv1.Deployment {
	s.volumes, s.container = m.volumes, corev1.Container{
		Name:           command,
		Command:        append([]string{start, command}, sharedConfAlone()...),
		Env:            append(busEnv(c, f), m.env...),
		ReadinessProbe: busReady(),
		VolumeMounts:   m.mounts,
	}
	for _, dir := range dirs {
		s.container.Command = append(s.container.Command, "--config-dir", dir)
	}
	return withHostAccess(c, f, deployment(c, f, s), m.host)
}

// sharedConfAlone returns the arguments of a process that reads only cinder.conf and secret.conf.
// They name the directory of secret.conf also if it is empty. Without --config-dir, oslo.config would
// search for directories in the home directory and in /etc.
func sharedConfAlone() []string {
	return []string{"--config-file", render.SharedConf, "--config-dir", render.SecretConfigDir}
}

// Scheduler renders the Deployment of the scheduler. The scheduler needs no Service, because it
// gets its work from the message bus.
func Scheduler(c *v1alpha1.Cinder, f render.Facts) *appsv1.Deployment {
	m := serviceMounts(c, f)
	m.add(volumeSchedulerConfig, render.SchedulerDir, true, configMap(f.ConfigMapName, sameName(render.KeySchedulerConf)))
	m.addScripts(c, f, scripts.Pod{Component: v1alpha1.ComponentScheduler})
	s := service{name: render.SchedulerName(c.Name), component: v1alpha1.ComponentScheduler, label: render.ComponentScheduler}
	s.replicas = c.Spec.EffectiveReplicas(s.component)
	return busService(c, f, s, m, ContainerScheduler, render.SchedulerDir)
}

// Volume renders the Deployment for the volume service of a backend.
func Volume(c *v1alpha1.Cinder, f render.Facts, backend render.Backend) *appsv1.Deployment {
	c = withOverrides(c, backend)
	m := serviceMounts(c, f)
	m.add(volumeBackendConfig, render.BackendsDir, true, secret(backend.SecretName, sameName(render.KeyBackendConf)))
	m.add(volumeVolumeConfig, render.VolumeDir, true, secret(backend.SecretName, sameName(render.KeyVolumeConf)))
	m.addImageConversion(c)
	m.addVolumeStorage(backend)
	resources := volumeResources(c, backend)
	m.env = append(m.env, fewArenas, memoryVariable(resources, v1alpha1.DefaultMemory))
	m.addScripts(c, f, scripts.Pod{Component: v1alpha1.ComponentVolume, Storage: backend.Probe.Test})
	r := render.Replica{Cinder: c.Name, Backend: backend.Name, Index: f.Replica}
	s := storageService(c, f, v1alpha1.ComponentVolume, r, backend.Names.Host+"@"+backend.Names.Section)
	dirs := m.addReplicaConf(s, volumeReplicaConf(c, backend, r), render.BackendsDir, render.VolumeDir)
	d := busService(c, f, s, m, ContainerVolume, dirs...)
	d.Spec.Template.Spec.Containers[0].Resources = resources
	return d
}

// withOverrides returns the Cinder as the volume service of a backend sees it.
func withOverrides(shared *v1alpha1.Cinder, backend render.Backend) *v1alpha1.Cinder {
	c := *shared
	if backend.Image != nil {
		c.Spec.Image = *backend.Image
	}
	if backend.Deployment != nil {
		volume := ptr.Deref(c.Spec.Volume, v1alpha1.VolumeSpec{})
		volume.Deployment = backend.Deployment.Over(volume.Deployment)
		c.Spec.Volume = &volume
	}
	return &c
}

func volumeResources(c *v1alpha1.Cinder, backend render.Backend) corev1.ResourceRequirements {
	if len(backend.Destinations) > 0 {
		return c.Spec.EffectiveMigrationResources()
	}
	return c.Spec.EffectiveResources(v1alpha1.ComponentVolume)
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package assembly

import (
	appsv1 "k8s.io/api/apps/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// Service is all that the Deployment of one process is rendered from.
type Service struct {
	Cinder    *v1alpha1.Cinder
	Component v1alpha1.Component
	// Name is the name of the Deployment.
	Name  string
	Facts render.Facts
	// Backend is the backend of a volume service, or the target of a backup service.
	Backend render.Backend
}

// API returns the API of a Cinder.
func API(c *v1alpha1.Cinder, f render.Facts) Service {
	return Service{Cinder: c, Component: v1alpha1.ComponentAPI, Name: c.Name, Facts: f}
}

// Scheduler returns the scheduler of a Cinder.
func Scheduler(c *v1alpha1.Cinder, f render.Facts) Service {
	return Service{Cinder: c, Component: v1alpha1.ComponentScheduler, Name: render.SchedulerName(c.Name), Facts: f}
}

// Volume returns the volume service of a backend.
func Volume(c *v1alpha1.Cinder, f render.Facts, b render.Backend) Service {
	return Service{Cinder: c, Component: v1alpha1.ComponentVolume, Name: render.VolumeName(c.Name, b.Name), Facts: f, Backend: b}
}

// Backup returns the backup service of a target.
func Backup(c *v1alpha1.Cinder, f render.Facts, target render.Backend) Service {
	return Service{Cinder: c, Component: v1alpha1.ComponentBackup, Name: render.BackupReplica(c.Name, target.Zone).Name(), Facts: f, Backend: target}
}

// FirstReplica returns the first replica of a volume service or of a backup service.
func (s Service) FirstReplica() render.Replica {
	if s.Component == v1alpha1.ComponentBackup {
		return render.BackupReplica(s.Cinder.Name, s.Backend.Zone)
	}
	return render.Replica{Cinder: s.Cinder.Name, Backend: s.Backend.Name}
}

// Replicas returns the number of Deployments of the service.
func (s Service) Replicas() int {
	if s.Component == v1alpha1.ComponentBackup {
		return s.Cinder.Spec.BackupReplicas()
	}
	return max(s.Backend.Replicas, 1)
}

// Replica returns one replica of a volume service or of a backup service. Call it before Over.
func (s Service) Replica(r render.Replica) Service {
	s.Name, s.Facts.Replica = r.Name(), r.Index
	return s
}

// Render returns the Deployment. Call Over first.
func (s Service) Render() *appsv1.Deployment {
	d, _ := s.RenderWithConflicts()
	return d
}

// RenderWithConflicts also returns the files and exports that the backup service leaves out.
func (s Service) RenderWithConflicts() (*appsv1.Deployment, []workload.Conflict) {
	switch s.Component {
	case v1alpha1.ComponentAPI:
		return workload.API(s.Cinder, s.Facts), nil
	case v1alpha1.ComponentScheduler:
		return workload.Scheduler(s.Cinder, s.Facts), nil
	case v1alpha1.ComponentVolume:
		return workload.Volume(s.Cinder, s.Facts, s.Backend), nil
	}
	return workload.Backup(s.Cinder, s.Facts, s.Backend)
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package livepods

import (
	"context"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/podstatus"
	"c5c3.io/cinder-operator/internal/render"
)

func memoryKills(p *pass.Pass, pods []corev1.Pod) (kills []pass.MemoryKill) {
	for i := range pods {
		if at, killed := podstatus.LastMemoryKill(&pods[i]); killed && pods[i].Labels[render.LabelInstance] == p.Cinder.Name {
			kills = append(kills, pass.MemoryKill{Component: pods[i].Labels[render.LabelComponent], Time: at})
		}
	}
	return kills
}

// MemoryLimit says where the user sets the memory of a workload.
type MemoryLimit struct {
	// Workload is its name in the status, and Title its name in a sentence. Replicas share both.
	Workload, Title string
	// Field is the path of the limit. It names the object, unless that is the Cinder.
	Field string
}

const memory = ".resources.limits.memory"

// MemoryLimitOf returns the limit for a value of render.LabelComponent. It is unknown for a backend that is gone or cannot be read.
func MemoryLimitOf(ctx context.Context, p *pass.Pass, component string) (_ MemoryLimit, known bool) {
	if limit, known := memoryLimit(p.Cinder.Name, component, nil); known {
		for _, t := range p.BackupBackends {
			ownsLimit := t.Spec.Deployment != nil && t.Spec.Deployment.Resources != nil
			if ownsLimit && render.BackupReplica(p.Cinder.Name, t.Zone()).Component() == limit.Workload {
				limit.Field = "spec.deployment" + memory + " of CinderBackupBackend " + t.Name
			}
		}
		return limit, true
	}
	// Not every pass has read the backends, and p.Backends may have earlier specs than those that the user edits.
	var backends v1alpha1.CinderBackendList
	pass.LogUnread(ctx, p.Hub.List(ctx, &backends, client.InNamespace(p.Cinder.Namespace)))
	return memoryLimit(p.Cinder.Name, component, backends.Items)
}

func memoryLimit(cinder, component string, backends []v1alpha1.CinderBackend) (_ MemoryLimit, known bool) {
	isReplicaOf := func(backend string) bool {
		return slices.ContainsFunc(render.AllReplicas(cinder, backend), func(r render.Replica) bool { return r.Component() == component })
	}
	switch zone, isBackup := render.BackupZoneOf(component); {
	case component == render.ComponentAPI:
		return MemoryLimit{component, "the API", "spec.api.deployment" + memory}, true
	case component == render.ComponentScheduler:
		return MemoryLimit{component, "the scheduler", "spec.scheduler.deployment" + memory}, true
	case component == render.ComponentReporter:
		return MemoryLimit{component, "the reporter", "spec.reporter" + memory}, true
	case component == render.ComponentJob:
		return MemoryLimit{component, "a Job", "spec.jobs" + memory}, true
	case isBackup:
		service := render.BackupReplica(cinder, zone).Component()
		return MemoryLimit{service, strings.TrimSpace("the backup service " + zone), "spec.backup.deployment" + memory}, true
	}
	for i := range backends {
		if b := &backends[i]; b.Spec.CinderRef.Name == cinder && isReplicaOf(b.Name) {
			field := "spec.volume.deployment" + memory
			if d := b.Spec.Deployment; d != nil && d.Resources != nil {
				field = "spec.deployment" + memory + " of CinderBackend " + b.Name
			}
			return MemoryLimit{"volume-" + b.Name, "the volume service " + b.Name, field}, true
		}
	}
	return MemoryLimit{}, false
}

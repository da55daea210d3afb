// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package state

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/livepods"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/report"
)

const (
	// killRetention is how long the status names a kill for memory.
	killRetention = time.Hour
	// killResolution keeps a service that is killed every few seconds from causing as many status writes.
	killResolution = 5 * time.Minute
)

// updateMemoryKills writes status.memoryKills and their warnings. The pods show a killed container, and the report shows
// a killed child process. Only time removes an entry, so it outlives the pod, a failed read and a restart of the operator.
func (r *Steps) updateMemoryKills(ctx context.Context, p *pass.Pass) {
	cr := p.Cinder
	var found []v1alpha1.MemoryKillStatus
	for _, kill := range slices.Concat(p.Facts.MemoryKills, reportedKills(cr, r.Reports.Last(cr))) {
		if limit, known := livepods.MemoryLimitOf(ctx, p, kill.Component); known {
			found = append(found, v1alpha1.MemoryKillStatus{
				Workload: limit.Workload, Time: metav1.NewTime(kill.Time),
				Message: fmt.Sprintf("a process of %s was killed for lack of memory, so its work may have failed; raise %s", limit.Title, limit.Field),
			})
		}
	}
	cr.Status.MemoryKills = mergeKills(cr.Status.MemoryKills, found, p.TargetNow())
	p.KeepWarnings(v1alpha1.EventOutOfMemory, func(workload string) bool { return indexOfKill(cr.Status.MemoryKills, workload) >= 0 })
	for _, kill := range cr.Status.MemoryKills {
		p.Warn(pass.Warning{Reason: v1alpha1.EventOutOfMemory, Subject: kill.Workload, Note: kill.Message, Related: &corev1.ObjectReference{
			APIVersion: v1alpha1.GroupVersion.String(), Kind: v1alpha1.KindCinder, Namespace: cr.Namespace, Name: cr.Name,
			FieldPath: "status.memoryKills{" + kill.Workload + "}",
		}})
	}
}

// reportedKills returns at most one kill for each service of the Cinder. The report may be old or nil.
func reportedKills(cr *v1alpha1.Cinder, r *report.Report) (kills []pass.MemoryKill) {
	if r == nil || len(r.MemoryKills.Items) == 0 {
		return nil
	}
	add := func(component, binary string, s service) {
		var last uint32
		for _, item := range r.MemoryKills.Items {
			if item.Binary == binary && s.has(item.Host) {
				last = max(last, item.Time)
			}
		}
		if last > 0 {
			kills = append(kills, pass.MemoryKill{Component: component, Time: time.Unix(int64(last), 0)})
		}
	}
	add(render.ComponentAPI, report.BinaryAPI, service{host: cr.Name})
	add(render.ComponentScheduler, report.BinaryScheduler, service{host: render.SchedulerHost(cr.Name)})
	for _, b := range cr.Status.EffectiveBackupServices() {
		add(render.BackupReplica(cr.Name, b.AvailabilityZone).Component(), report.BinaryBackup, service{host: render.BackupHost(cr.Name, b.AvailabilityZone)})
	}
	for _, b := range cr.Status.VolumeServices {
		add(render.VolumeComponent(b.Backend), report.BinaryVolume, service{host: b.Host})
	}
	return kills
}

// mergeKills returns one recent kill for each workload, sorted by workload.
func mergeKills(stored, found []v1alpha1.MemoryKillStatus, now time.Time) (merged []v1alpha1.MemoryKillStatus) {
	for _, kill := range slices.Concat(stored, found) {
		switch i := indexOfKill(merged, kill.Workload); {
		case now.Sub(kill.Time.Time).Abs() >= killRetention: // a time far in the future would never expire
		case i < 0:
			merged = append(merged, kill)
		case kill.Time.Sub(merged[i].Time.Time) >= killResolution:
			merged[i] = kill
		default:
			merged[i].Message = kill.Message // a backend may have got its own resources
		}
	}
	slices.SortFunc(merged, func(a, b v1alpha1.MemoryKillStatus) int { return cmp.Compare(a.Workload, b.Workload) })
	return merged
}

func indexOfKill(kills []v1alpha1.MemoryKillStatus, workload string) int {
	return slices.IndexFunc(kills, func(k v1alpha1.MemoryKillStatus) bool { return k.Workload == workload })
}

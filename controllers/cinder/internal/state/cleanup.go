// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package state

import (
	"context"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"c5c3.io/cinder-operator/api/admission"
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/deployments"
	"c5c3.io/cinder-operator/controllers/cinder/internal/jobs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/livepods"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/jobstatus"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/internal/report"
)

// cleanupRetry is the time after which an ended Job runs again, if the row is still there.
const cleanupRetry = 10 * time.Minute

// removeBackupRow runs a Job while the report shows the row of a backup service that does not exist. It
// waits until the row is down, because a running service would write it again.
func (r *Steps) removeBackupRow(ctx context.Context, p *pass.Pass) error {
	if p.Cinder.Spec.ReporterEnabled() {
		last := r.Reports.Last(p.Cinder)
		if last == nil || !last.Services.Fresh(p.Now()) {
			return nil
		}
		for _, row := range last.Services.Items {
			zone, isOwn := render.BackupZoneOfHost(p.Cinder.Name, row.Host)
			if !isOwn || row.Binary != report.BinaryBackup || last.Services.Row(row.Binary, row.Host).Up || needsBackupRow(p, zone) {
				continue
			}
			switch err := p.Scope.Get(ctx, render.BackupReplica(p.Cinder.Name, zone).Name(), &appsv1.Deployment{}); {
			case apierrors.IsNotFound(err):
				return runCleanup(ctx, p, workload.BackupCleanup(p.Cinder, p.Facts.Facts, row.Host), v1alpha1.EventBackupCleanupFailed, "the backup service "+row.Host)
			case err != nil:
				return err
			}
		}
	}
	return endCleanup(ctx, p, render.BackupCleanupName(p.Cinder.Name), v1alpha1.EventBackupCleanupFailed)
}

// needsBackupRow is also true for one of several targets that cannot run. Without its row, Cinder would give its work to another one.
func needsBackupRow(p *pass.Pass, zone string) bool {
	mayRun := len(p.Facts.Backups) > 0 || len(admission.BackupsByZone(p.BackupBackends)) > 1
	return mayRun && p.HasBackupTarget(zone)
}

// removeReplicaRows runs a Job while the report shows rows of former replicas. The Job also ends their work, so a
// missing heartbeat is not enough: their pods must be gone.
func (r *Steps) removeReplicaRows(ctx context.Context, p *pass.Pass) error {
	last := r.Reports.Last(p.Cinder)
	if last == nil || !last.Services.Fresh(p.Now()) {
		return nil
	}
	var hosts []string
	for _, row := range last.Services.Items {
		if row.Up || render.FirstHost(row.Host) == row.Host || isWantedReplica(p, row.Host) {
			continue
		}
		runs, err := replicaMayRun(ctx, p, row.Host)
		if err != nil {
			return err
		}
		if !runs {
			hosts = append(hosts, row.Host)
		}
		if len(hosts) == maxListed {
			break // this bounds the reads, and the next Job takes the others
		}
	}
	if len(hosts) == 0 {
		return endCleanup(ctx, p, render.ReplicaCleanupName(p.Cinder.Name), v1alpha1.EventReplicaCleanupFailed)
	}
	return runCleanup(ctx, p, workload.ReplicaCleanup(p.Cinder, p.Facts.Facts, hosts), v1alpha1.EventReplicaCleanupFailed, list(hosts, ", "))
}

func isWantedReplica(p *pass.Pass, host string) bool {
	among := func(first string, count int) bool {
		return slices.ContainsFunc(render.Replicas("", "", count), func(r render.Replica) bool { return r.Host(first) == host })
	}
	for _, b := range p.Facts.VolumeBackends {
		if count, _ := b.EffectiveReplicas(&p.Cinder.Spec); among(b.ServiceHost(), count) {
			return true
		}
	}
	return slices.ContainsFunc(p.Facts.Backups, func(t render.Backend) bool {
		return among(render.BackupHost(p.Cinder.Name, t.Zone), p.Cinder.Spec.BackupReplicas())
	})
}

func replicaMayRun(ctx context.Context, p *pass.Pass, host string) (bool, error) {
	label := render.HostLabel(host)
	live, err := deployments.List(ctx, p)
	if err != nil || slices.ContainsFunc(live, func(d appsv1.Deployment) bool { return d.Spec.Template.Labels[render.LabelReplicaHost] == label }) {
		return true, err
	}
	// Another Cinder in the namespace can use the same host name in its own database.
	pods, err := livepods.ListRaw(ctx, p, map[string]string{render.LabelInstance: p.Cinder.Name, render.LabelReplicaHost: label})
	return len(pods) > 0, err
}

func endCleanup(ctx context.Context, p *pass.Pass, job, event string) error {
	p.Warn(pass.Warning{Reason: event})
	return jobs.Delete(ctx, p, job)
}

func runCleanup(ctx context.Context, p *pass.Pass, intent *batchv1.Job, event, rows string) error {
	job, err := jobs.Ensure(ctx, p, intent)
	if err != nil || !jobstatus.Ended(job) {
		return err
	}
	if jobstatus.Failed(job) {
		failure := jobs.Failure(ctx, p, job).Within("Job "+job.Name+" could not remove "+rows+" from the database (", "); it runs again in 10 minutes")
		p.Warn(pass.Warning{Reason: event, Note: failure.Message})
	}
	if !jobs.Due(p, job, cleanupRetry) {
		return nil
	}
	return jobs.Delete(ctx, p, job.Name)
}

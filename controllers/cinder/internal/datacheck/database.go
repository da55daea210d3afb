// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package datacheck

import (
	"context"
	"slices"
	"strings"
	"time"

	"c5c3.io/cinder-operator/controllers/cinder/internal/jobs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/jobstatus"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/assembly"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/internal/upgrade"
)

// maxAge is how long before the end of the migration the rows may have been compared. The services write on meanwhile.
const maxAge = 5 * time.Minute

func databaseJob(cinder, backend string) string {
	return render.DataCheckName(cinder, strings.TrimSuffix("db-"+backend, "-"))
}

// Database says whether the services must keep the database that was migrated last. One Job compares the rows of both.
func Database(ctx context.Context, p *pass.Pass) (Hold, error) {
	m := move{subject: "the database", objects: "volumes, snapshots and backups", repair: repairByCopy}
	if m.from, m.to = upgrade.DatabaseChange(p.Cinder); m.from == m.to || m.accepted(p.Cinder) {
		return Hold{}, nil
	}
	job, err := ensure(ctx, p, databaseJob(p.Cinder.Name, ""), m.id(p.Cinder), workload.MoveDatabase, assembly.Scheduler(p.Cinder, p.Facts.Facts))
	if err != nil {
		return Hold{}, err
	}
	if resultOf(ctx, p, job).unchecked > 0 {
		return m.askTheStorage(ctx, p)
	}
	migration, err := jobs.Get(ctx, p, render.DBSyncName(p.Cinder.Name))
	if err != nil {
		return Hold{}, err
	}
	if jobstatus.Succeeded(job) && jobstatus.Succeeded(migration) && jobstatus.EndTime(migration).Sub(jobstatus.EndTime(job)) > maxAge {
		return m.holdFor(ctx, p, nil), jobs.Delete(ctx, p, job.Name)
	}
	return m.holdFor(ctx, p, job), nil
}

// askTheStorage is for a former database that is lost. Each backend has a Job, and they run one after the other.
func (m move) askTheStorage(ctx context.Context, p *pass.Pass) (Hold, error) {
	for _, b := range p.Facts.SortedBackends() {
		moves := workload.MoveDatabase
		if i := slices.IndexFunc(p.Facts.StorageMoves, func(other pass.StorageMove) bool { return other.Backend == b.Name }); i >= 0 {
			b, moves = p.Facts.StorageMoves[i].Next, workload.MoveBoth
		}
		b.Destinations = nil
		job, err := ensure(ctx, p, databaseJob(p.Cinder.Name, b.Name), m.id(p.Cinder), moves, assembly.Volume(p.Cinder, p.Facts.Facts, b))
		if err != nil {
			return Hold{}, err
		}
		if hold := m.holdFor(ctx, p, job); hold.Holds() {
			return hold, nil
		}
	}
	return Hold{}, nil
}

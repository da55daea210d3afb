// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package checks

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/configuration"
	"c5c3.io/cinder-operator/controllers/cinder/internal/inputs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/jobs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/address"
	"c5c3.io/cinder-operator/internal/change"
	"c5c3.io/cinder-operator/internal/jobstatus"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/assembly"
	"c5c3.io/cinder-operator/internal/render/conf"
	"c5c3.io/cinder-operator/internal/render/scripts"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/internal/upgrade"
)

// replicaOf returns the first replica of the service of a backend or a backup target.
func replicaOf(cinder, object string) render.Replica {
	backend, _ := change.BackendOf(object)
	zone, _ := change.BackupZoneOf(object)
	return render.Replica{Cinder: cinder, Backend: backend, Zone: zone}
}

func storageJob(cinder, object string) string {
	return render.DataCheckName(cinder, replicaOf(cinder, object).Component())
}

func databaseJob(cinder, backend string) string {
	return render.DataCheckName(cinder, strings.TrimSuffix("db-"+backend, "-"))
}

// storage checks that the service of an object would find its data after the step. begun says that the change has begun.
func (r *Run) storage(ctx context.Context, object string, s step, begun bool) []change.Check {
	next := s.next.storage[object]
	if next == nil {
		r.keepJob(storageJob(r.p.Cinder.Name, object))
		return nil
	}
	former := r.formerLocation(ctx, object, next.Location)
	if !next.Location.Leaves(former) {
		return nil
	}
	m := backupMove(next.Zone)
	if backend, isBackend := change.BackendOf(object); isBackend {
		m = move{
			subject: "CinderBackend " + backend, objects: "volumes and snapshots", condition: v1alpha1.ConditionBackendsReady,
			repair: "detach the volumes, " + repairByCopy, writers: "servers write to the former pool",
		}
		if hasExports := len(former.Addresses) > 0; hasExports {
			m.repair = repairByMigration
		}
	}
	m.from, m.to = former.String(), cmp.Or(next.Location.String(), next.Class)
	return r.lookInStorage(ctx, object, m, s, begun)
}

// lookInStorage runs the Job that looks for the data of an object at its next place.
func (r *Run) lookInStorage(ctx context.Context, object string, m move, s step, begun bool) []change.Check {
	p, name := r.p, storageJob(r.p.Cinder.Name, object)
	wanted := s.wanted.Objects(p.Cinder).Cinder
	if m = m.on(wanted); m.accepted(p.Cinder) {
		return nil
	}
	job := dataJob{name: name, object: object, storage: object, moves: workload.MoveStorage, begun: begun}
	from, to := upgrade.DatabaseChange(wanted)
	job.nextDatabase = from != to
	// The Job needs the rows of the next database. They are there when that has passed its own check.
	hasPassed := !begun && !wanted.Spec.Database.Managed() && address.SameDatabase(wanted, &s.next.Cinder)
	if job.nextDatabase && !hasPassed {
		r.keepJob(name)
		return []change.Check{{
			Object: object, ID: m.id, Condition: m.condition, Reason: v1alpha1.ReasonDataCheckInProgress,
			Message: fmt.Sprintf("%s yet: a Job will look for the %s there, when the next database is ready", m.held(), m.objects),
		}}
	}
	return r.verdict(ctx, m, r.needData(ctx, job, m, s))
}

// database checks that another database has the rows of the one that was migrated last.
func (r *Run) database(ctx context.Context, s step, begun bool) []change.Check {
	cr := r.p.Cinder
	m := move{
		subject: "the database", objects: "volumes, snapshots and backups", writers: "the services write to the former database",
		repair: repairByCopy, condition: v1alpha1.ConditionDatabaseReady,
	}
	m.from, m.to = upgrade.DatabaseChange(s.next.cinder)
	if m = m.on(s.next.cinder); m.from == m.to || m.accepted(cr) {
		return nil
	}
	job := dataJob{name: databaseJob(cr.Name, ""), object: change.CinderObject, moves: workload.MoveDatabase, nextDatabase: true, begun: begun}
	rows := r.needData(ctx, job, m, s)
	if findingOf(ctx, r.p, rows).unchecked == 0 {
		return r.verdict(ctx, m, rows)
	}
	if reportsArrive(cr) {
		// The Job runs again, or its old result would count when the reporter is away for any other reason.
		rows.outdated = rows.outdated || jobs.Due(r.p, rows.Job, maxAge)
		return []change.Check{m.notLost(cr, rows)}
	}
	var checks []change.Check
	if rows.outdated {
		checks = append(checks, change.Check{Object: job.object, ID: m.id, Condition: m.condition, Reason: v1alpha1.ReasonDataCheckInProgress, Outdated: true})
	}
	return append(checks, r.askTheStorage(ctx, job, m, s)...)
}

// askTheStorage is for a former database that is lost. Each backend looks for its volumes, at the place that the commit gives it.
func (r *Run) askTheStorage(ctx context.Context, job dataJob, m move, s step) (checks []change.Check) {
	s.next = r.render(ctx, change.Specs{Cinder: s.next.Cinder, Backends: s.wanted.Backends})
	for _, b := range s.next.backends {
		job.name, job.storage, job.moves = databaseJob(r.p.Cinder.Name, b.Name), change.BackendObject(b.Name), workload.MoveDatabase
		next := s.next.storage[job.storage]
		if next == nil {
			r.keepJob(job.name)
			checks = append(checks, change.Check{
				Object: job.object, ID: m.id, Condition: m.condition, Reason: v1alpha1.ReasonDataCheckInProgress,
				Message: fmt.Sprintf("the former database cannot be read, so each backend must look for its volumes, but CinderBackend %s is not usable; "+
					"its conditions say why. To go on without this check, even if Cinder loses volumes, run on the hub: %s", b.Name, m.acceptCommand(r.p.Cinder)),
			})
			continue
		}
		if _, runs := s.running.Backends[b.Name]; !runs && next.Image != nil {
			continue // its own image must get no credentials yet
		}
		if next.Location.Leaves(r.formerLocation(ctx, job.storage, next.Location)) {
			job.moves = workload.MoveBoth
		}
		checks = append(checks, r.verdict(ctx, m, r.needData(ctx, job, m, s))...)
	}
	return checks
}

// dataJob describes the Job of a data check.
type dataJob struct {
	// object waits for the Job. storage is the object whose storage the Job reads, or empty.
	name, object, storage string
	moves                 workload.Move
	// nextDatabase says that the Job reads the database of the next specs, and not that of the services.
	nextDatabase, begun bool
	// removed says that storage is a backup target that goes. The Job only looks for its rows.
	removed bool
}

func (j dataJob) comparesDatabases() bool { return j.storage == "" }

func (r *Run) needData(ctx context.Context, j dataJob, m move, s step) *task {
	var t *task
	t = r.need(ctx, j.name, m.id, func(ctx context.Context, turn bool) (*batchv1.Job, error) {
		hadTurn := t.Job != nil && !workload.IsEarly(t.Job)
		return r.stageData(ctx, j, m.id, s, !turn && !hadTurn)
	})
	t.object, t.begun = j.object, j.begun
	if t.Job != nil {
		t.outdated = isOutdated(t.Phase, findingOf(ctx, r.p, t), r.age(ctx, j, t), workload.IsEarly(t.Job))
	}
	return t
}

// age returns the age of a result. After the start of a change, that of a storage counts twice as long, so that it does not expire
// while the pods get it. That of a database is as old as it was at the end of the migration. But if the services have run during
// the migration, the two databases are compared again: the former one may take writes by now that the new one lacks.
func (r *Run) age(ctx context.Context, j dataJob, t *task) time.Duration {
	end := jobs.EndTime(r.p, t.Job)
	switch {
	case !t.begun:
		return r.p.Now().Sub(end)
	case t.object != change.CinderObject:
		return r.p.Now().Sub(end) / 2
	}
	migration, err := jobs.Get(ctx, r.p, render.DBSyncName(r.p.Cinder.Name))
	again := j.comparesDatabases() && !r.p.Facts.Down
	if r.failed(err) || !jobstatus.Succeeded(migration) {
		if again && t.Phase == jobs.Succeeded {
			r.p.Facts.ComparesAgain = true
		}
		return 0
	}
	age := jobstatus.EndTime(migration).Sub(jobstatus.EndTime(t.Job)) // both by the clock of the cluster
	if age > 0 && again {
		age += maxAge // too old, however short the migration was
	}
	return age
}

// stageData applies the configuration of a data check, and renders its Job. Before the turn, that Job runs the images that the
// services have, because it gets credentials.
func (r *Run) stageData(ctx context.Context, j dataJob, id string, s step, early bool) (*batchv1.Job, error) {
	p, specs := r.p, s.next.Specs
	needsAccount := j.begun && j.nextDatabase
	if p.Cinder.Status.Stop != nil {
		return nil, nil // a restore may still run
	}
	if needsAccount && !p.Facts.HasAccount {
		return nil, nil
	}
	if early {
		specs = specs.WithImagesOf(s.running.Specs)
	}
	if !j.nextDatabase {
		specs.Cinder.Database = p.Cinder.Spec.Database
	}
	staged, next := r.render(ctx, specs), p.With(specs)
	f := &next.Facts.Facts
	f.Backends, f.Backups, f.ScriptKeys = nil, nil, scripts.Keys()
	request := workload.AuditRequest{Part: workload.AuditDatabase, Backends: workload.BackendsByService(staged.backends), Moves: j.moves, Early: early}
	if zone, isBackup := change.BackupZoneOf(j.storage); isBackup {
		request.Part, request.Target = workload.AuditBackups, workload.AuditTargetOf(zone)
		request.Target.Removed = j.removed
	}
	if !j.comparesDatabases() && !j.removed {
		b := staged.storage[j.storage]
		if b == nil {
			return nil, nil // its Secret has just changed
		}
		var err error
		if b.SecretName, err = r.stageSecret(ctx, b.files); err != nil {
			return nil, err
		}
		if backend, isBackend := change.BackendOf(j.storage); isBackend {
			request.Part, request.Backend, f.Backends = workload.AuditVolumes, backend, []render.Backend{b.Backend}
		} else {
			f.Backups = []render.Backend{b.Backend}
		}
	}
	if j.nextDatabase {
		if err := r.stageDatabase(ctx, next, j.begun); err != nil {
			return nil, err
		}
	}
	if err := configuration.Stage(ctx, p, next, j.name); err != nil {
		return nil, err
	}
	service := assembly.Scheduler(next.Cinder, *f)
	switch {
	case len(f.Backends) > 0:
		service = assembly.Volume(next.Cinder, *f, f.Backends[0])
	case len(f.Backups) > 0:
		service = assembly.Backup(next.Cinder, *f, f.Backups[0])
	}
	rendered := service.Render()
	if j.comparesDatabases() {
		var former appsv1.Deployment
		switch err := p.Scope.GetShared(ctx, rendered.Name, &former); {
		case apierrors.IsNotFound(err):
			former = *rendered
		case err != nil:
			return nil, err
		}
		request.Former = &former.Spec.Template.Spec
		request.ReportInterval = max(conf.ReportInterval(&p.Cinder.Spec), conf.ReportInterval(&next.Cinder.Spec))
	}
	return workload.DataCheck(next.Cinder, *f, j.name, id, rendered, request)
}

func (r *Run) stageSecret(ctx context.Context, data map[string][]byte) (name string, _ error) {
	base := render.StagedBase(r.p.Cinder.Name)
	r.p.Facts.StagedJobs = append(r.p.Facts.StagedJobs, base) // it stays even if a later part of the Job fails
	return r.p.ApplyRevision(ctx, base, pass.DerivedSecret(r.p.Cinder, base, data))
}

// stageDatabase gives a Job the connection to the next database. The Secret of the services has it only after the start of the change.
func (r *Run) stageDatabase(ctx context.Context, next *pass.Pass, begun bool) error {
	if begun {
		next.Facts.DatabasePort = r.p.Facts.NextDatabasePort
		return nil
	}
	spec := &next.Cinder.Spec.Database
	secret, problem, err := inputs.Secret(ctx, next, spec.SecretRef.Name, render.DatabaseKeys(spec)...)
	if err != nil || problem != "" {
		return cmp.Or(err, errors.New(problem))
	}
	db := assembly.Database(next.Cinder, secret.Data)
	url, err := db.URL()
	if err != nil {
		return fmt.Errorf("spec.database: %w", err)
	}
	next.Facts.DatabasePort = db.Port
	next.Facts.MigrationSecret, err = r.stageSecret(ctx, map[string][]byte{render.KeyMigration: []byte(url)})
	return err
}

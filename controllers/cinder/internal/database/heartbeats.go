// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package database

import (
	"cmp"
	"context"
	"regexp"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	"k8s.io/apimachinery/pkg/api/meta"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/checks"
	"c5c3.io/cinder-operator/controllers/cinder/internal/deployments"
	"c5c3.io/cinder-operator/controllers/cinder/internal/jobs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/advice"
	"c5c3.io/cinder-operator/internal/jobstatus"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/internal/upgrade"
)

// syncJob renders the db-sync Job. On a new database, the Job first looks for the heartbeats of other
// services. If it finds some, another Job replaces it after a pause.
func syncJob(ctx context.Context, p *pass.Pass) (*batchv1.Job, error) {
	if !upgrade.UsesNewDatabase(p.Cinder) {
		return workload.DBSync(p.Cinder, p.Facts.Facts, migratableSchemas(p.Cinder)...), nil
	}
	last, err := jobs.Get(ctx, p, render.DBSyncName(p.Cinder.Name))
	if err != nil {
		return nil, err
	}
	last = cmp.Or(last, &batchv1.Job{})
	lastCheck := last.Annotations[render.AnnotationLastCheck]
	// The checks can go on for days, so an outage of the database must not end them.
	metOutage := repeatsCheck(p, last) && jobstatus.Failed(last) && jobs.Failure(ctx, p, last).Cause == v1alpha1.CauseDatabaseUnreachable
	again := workload.FoundHeartbeats(last) || metOutage
	if again && jobs.Due(p, last, p.Intervals.DatabaseWait) {
		lastCheck = jobs.RepetitionKey(last)
	}
	own, err := ownHosts(ctx, p)
	if err != nil {
		return nil, err
	}
	return workload.FirstDBSync(p.Cinder, p.Facts.Facts, own, lastCheck), nil
}

// repeatsCheck reports whether a db-sync Job follows one that has found heartbeats.
func repeatsCheck(p *pass.Pass, job *batchv1.Job) bool {
	return job.Annotations[render.AnnotationLastCheck] != "" || checks.InTakeover(p.Cinder)
}

// checksAgain reports whether the next look for heartbeats is under way.
func checksAgain(p *pass.Pass, job *batchv1.Job) bool {
	if job == nil {
		return true
	}
	return repeatsCheck(p, job) && !jobstatus.Ended(job) && job.Status.Failed == 0
}

// ownHosts returns the hosts of the installed services. A new address may lead to the database that they use, or to
// its replica.
func ownHosts(ctx context.Context, p *pass.Pass) ([]string, error) {
	if p.Cinder.Status.InstalledRelease == "" {
		return nil, nil
	}
	live, err := deployments.List(ctx, p)
	if err != nil {
		return nil, err
	}
	own := []string{render.SchedulerHost(p.Cinder.Name)}
	add := func(first render.Replica, host string) {
		for _, r := range first.All() {
			if r.Index == 0 || slices.ContainsFunc(live, func(d appsv1.Deployment) bool { return d.Name == r.Name() }) {
				own = append(own, r.Host(host))
			}
		}
	}
	// A removed target may still run, and a new one may not run yet.
	zones := []string{""}
	for i := range p.BackupBackends {
		zones = append(zones, render.ZoneLabel(p.BackupBackends[i].Zone()))
	}
	for i := range live {
		zone, _ := render.BackupZoneOf(live[i].Labels[render.LabelComponent])
		zones = append(zones, zone)
	}
	for _, zone := range slices.Compact(slices.Sorted(slices.Values(zones))) {
		add(render.BackupReplica(p.Cinder.Name, zone), render.BackupHost(p.Cinder.Name, zone))
	}
	for _, b := range p.Facts.VolumeBackends {
		add(render.Replica{Cinder: p.Cinder.Name, Backend: b.Name}, b.ServiceHost())
	}
	return own, nil
}

// serviceLine matches a service in the termination message of check_heartbeats.py. Other text is not quoted.
var serviceLine = regexp.MustCompile(`(?m)^cinder-[a-z]{1,20} [\w.:@-]{1,255}$`)

// reportHeartbeats sets DatabaseReady and returns true if the last check has found other services. The
// condition stays as it is during the next check. job is nil while it is being replaced.
func reportHeartbeats(ctx context.Context, p *pass.Pass, job *batchv1.Job) bool {
	const typ, reason = v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonDatabaseInUse
	if job != nil && workload.FoundHeartbeats(job) {
		output, err := jobs.Output(ctx, p, job)
		pass.LogUnread(ctx, err)
		found := "services of another Cinder"
		if names := serviceLine.FindAllString(output, 5); len(names) > 0 {
			found += ", such as " + strings.Join(names, ", ")
		}
		p.SetFalse(typ, reason, "at the last check, the database had heartbeats from %s; stop them, or name another database in spec.database. "+
			"The operator goes on by itself 150 seconds after the last heartbeat%s", found, takeoverAdvice(p))
		return true
	}
	if checksAgain(p, job) && p.HadReason(typ, reason) {
		p.SetFalse(typ, reason, "%s", meta.FindStatusCondition(p.Stored, typ).Message)
		return true
	}
	return false
}

// takeoverAdvice says what may not work after a takeover, as a suffix for a message.
func takeoverAdvice(p *pass.Pass) string {
	notes := advice.Takeover(p.Specs())
	switch {
	case meta.IsStatusConditionTrue(*p.Conditions(), v1alpha1.ConditionTakeoverReady):
		notes = slices.Insert(notes, 0, "the names fit, and the condition TakeoverReady has the details")
	case checks.InTakeover(p.Cinder):
		notes = slices.Insert(notes, 0, "wait until the condition TakeoverReady is True, or this Cinder does not start")
	}
	if len(notes) == 0 || p.Cinder.Status.InstalledRelease != "" {
		return ""
	}
	return ". Before you stop them: " + strings.Join(notes, "; ")
}

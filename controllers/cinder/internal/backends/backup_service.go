// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package backends

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	ctrl "sigs.k8s.io/controller-runtime"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/controllers/cinder/internal/readiness"
	"c5c3.io/cinder-operator/internal/change"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/assembly"
	"c5c3.io/cinder-operator/internal/render/workload"
)

var backupServiceReady = readiness.Condition{
	Type: v1alpha1.ConditionBackupServiceReady, Ready: v1alpha1.ReasonBackupServiceReady,
	Waiting: v1alpha1.ReasonWaitingForBackupService, Message: "the backup service is available",
}

// BackupServiceObserver checks the Deployments of the backup services.
var BackupServiceObserver = backupServiceReady.Observer(func(ctx context.Context, children *readiness.Children) (string, error) {
	cr := children.Cinder
	var replicas []render.Replica
	for _, b := range cr.Status.EffectiveBackupServices() {
		replicas = append(replicas, render.BackupReplica(cr.Name, b.AvailabilityZone).First(cr.Spec.BackupReplicas())...)
	}
	return missingReplicas(ctx, children, replicas)
})

// RunBackupService applies the Deployments of each rendered backup target, and deletes all other backup Deployments.
func (r *Reconciler) RunBackupService(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	errs := []error{stopReplicas(ctx, p, func(d *appsv1.Deployment) bool {
		zone, isBackup := render.BackupZoneOf(d.Labels[render.LabelComponent])
		return isBackup && !slices.ContainsFunc(p.Facts.Backups, func(t render.Backend) bool { return render.ZoneLabel(t.Zone) == zone })
	})}
	var messages []string
	var conflicts []workload.Conflict
	var services []v1alpha1.BackupServiceStatus
	anyFrozen := false
	for _, target := range p.Facts.Backups {
		services = append(services, v1alpha1.BackupServiceStatus{Backend: target.Name, AvailabilityZone: target.Zone})
		replicas := replicaRun{
			p: p, service: assembly.Backup(p.Cinder, p.Facts.Facts, target), frozen: p.Facts.Actions[change.BackupObject(target.Zone)] == pass.Freeze,
		}
		missing, err := replicas.run(ctx)
		errs, conflicts, anyFrozen = append(errs, err), append(conflicts, replicas.conflicts...), anyFrozen || replicas.frozen
		switch {
		case missing.Message == "":
		case slices.ContainsFunc(append(p.Facts.ReachedBy(target), target), mountsExport):
			messages = append(messages, WithNFSDriverHint(ctx, p, []string{missing.Message}, missing)...)
		default:
			messages = append(messages, missing.Message)
		}
	}
	for _, t := range p.BackupBackends {
		isListed := func(s v1alpha1.BackupServiceStatus) bool { return s.AvailabilityZone == t.Zone() }
		if p.Facts.Hold(change.BackupObject(t.Zone())) != nil && !slices.ContainsFunc(services, isListed) {
			services = append(services, v1alpha1.BackupServiceStatus{Backend: t.Name, AvailabilityZone: t.Zone()})
			messages = append(messages, "the backup service of "+t.Name+" starts when its check has passed; UpToDate says more")
		}
	}
	if p.Cinder.Status.BackupServices = nil; slices.ContainsFunc(services, func(s v1alpha1.BackupServiceStatus) bool { return s.AvailabilityZone != "" }) {
		p.Cinder.Status.BackupServices = services
	}
	if err := errors.Join(errs...); err != nil {
		return ctrl.Result{}, err
	}
	note := ""
	if !anyFrozen { // otherwise the conflicts are unknown
		note = warnOfMountConflicts(p, conflicts)
	}
	switch {
	case len(services) > 0:
		backupServiceReady.Report(p, strings.Join(messages, "; "), note)
	case len(p.BackupBackends) > 0:
		p.SetTrue(backupServiceReady.Type, v1alpha1.ReasonBackupNotConfigured, noBackupService+"; BackupBackendReady says why")
	default:
		p.SetTrue(backupServiceReady.Type, v1alpha1.ReasonBackupNotConfigured, noBackupService)
	}
	return ctrl.Result{}, nil
}

const noBackupService = "no CinderBackupBackend is in use, so no backup service runs"

// warnOfMountConflicts warns about mount options and files for which a backup pod has
// those of another backend at the same path. It returns the text for the message
// of the condition.
func warnOfMountConflicts(p *pass.Pass, conflicts []workload.Conflict) string {
	var texts []string
	lasts := map[[2]string]bool{}
	for _, c := range conflicts {
		reason, kept := v1alpha1.EventCephKeyringConflict, "backend"
		if slices.ContainsFunc(p.Facts.Backups, func(t render.Backend) bool { return t.SecretName == c.Kept.SecretName }) {
			kept = "backup target"
		}
		note := fmt.Sprintf("%s carries the key of %s %q: that of backend %q is left out", c.File, kept, c.Kept.Name, c.Dropped.Name)
		switch {
		case c.MovedTo != "":
			note = fmt.Sprintf("%s carries the key of %s %q: backups of backend %q use its own key in %s", c.File, kept, c.Kept.Name, c.Dropped.Name, c.MovedTo)
		case c.Export != "":
			reason = v1alpha1.EventSharedExportOptionsIgnored
			note = fmt.Sprintf("export %s is mounted once, with the options of CinderBackend %s: the mount options of %s are ignored", c.Export, c.Kept.Name, c.Dropped.Name)
		}
		if lasts[[2]string{reason, c.Dropped.Name}] {
			continue // a second note would replace the first one in each pass
		}
		p.Warn(pass.Warning{Reason: reason, Subject: c.Dropped.Name, Note: note, Related: p.BackendRef(v1alpha1.KindCinderBackend, c.Dropped.Name)})
		texts, lasts[[2]string{reason, c.Dropped.Name}] = append(texts, note), true
	}
	for _, reason := range []string{v1alpha1.EventSharedExportOptionsIgnored, v1alpha1.EventCephKeyringConflict} {
		p.KeepWarnings(reason, func(backend string) bool { return lasts[[2]string{reason, backend}] })
	}
	return strings.Join(texts, "; ")
}

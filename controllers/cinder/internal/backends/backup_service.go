// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package backends

import (
	"context"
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

// BackupServiceObserver checks the Deployments of the backup service.
var BackupServiceObserver = backupServiceReady.Observer(func(ctx context.Context, children *readiness.Children) (string, error) {
	return missingReplicas(ctx, children, "", children.Cinder.Spec.BackupReplicas())
})

// RunBackupService applies the backup Deployments if a backup target is rendered, and deletes
// them otherwise.
func (r *Reconciler) RunBackupService(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	if p.Facts.Backup == nil {
		isBackup := func(d *appsv1.Deployment) bool { return render.IsReplicaOf(d.Name, p.Cinder.Name, "") }
		if err := stopReplicas(ctx, p, isBackup); err != nil {
			return ctrl.Result{}, err
		}
		warnOfMountConflicts(p, nil)
		if p.Facts.Hold(change.BackupObject) != nil {
			p.SetFalse(backupServiceReady.Type, backupServiceReady.Waiting, "the backup service starts when its check has passed; UpToDate says more")
			return ctrl.Result{}, nil
		}
		message := "no CinderBackupBackend is in use, so no backup service runs"
		if len(p.BackupBackends) > 0 {
			message += "; BackupBackendReady says why"
		}
		p.SetTrue(backupServiceReady.Type, v1alpha1.ReasonBackupNotConfigured, message)
		return ctrl.Result{}, nil
	}
	replicas := replicaRun{p: p, service: assembly.Backup(p.Cinder, p.Facts.Facts), frozen: p.Facts.Actions[change.BackupObject] == pass.Freeze}
	missing, err := replicas.run(ctx)
	if err != nil {
		return ctrl.Result{}, err
	}
	messages := []string{missing.Message}
	if missing.Message != "" && slices.ContainsFunc(p.Facts.AllStorage(), mountsExport) {
		messages = WithNFSDriverHint(ctx, p, messages, missing)
	}
	note := ""
	if !replicas.frozen { // otherwise the conflicts are unknown
		note = warnOfMountConflicts(p, replicas.conflicts)
	}
	backupServiceReady.Report(p, strings.Join(messages, "; "), note)
	return ctrl.Result{}, nil
}

// warnOfMountConflicts warns about mount options and keyrings that the backup pod cannot use,
// because another backend has different ones for the same path. It returns the text for the message
// of the condition.
func warnOfMountConflicts(p *pass.Pass, conflicts []workload.Conflict) string {
	var texts []string
	lasts := map[[2]string]bool{}
	for _, c := range conflicts {
		reason, kept := v1alpha1.EventCephKeyringConflict, "backend"
		if c.Kept.SecretName == p.Facts.Backup.SecretName {
			kept = "backup target"
		}
		note := fmt.Sprintf("%s carries the key of %s %q: that of backend %q is left out", c.File, kept, c.Kept.Name, c.Dropped.Name)
		if c.Export != "" {
			reason = v1alpha1.EventSharedExportOptionsIgnored
			note = fmt.Sprintf("export %s is mounted once, with the options of CinderBackend %s: the mount options of %s are ignored", c.Export, c.Kept.Name, c.Dropped.Name)
		}
		p.Warn(pass.Warning{Reason: reason, Subject: c.Dropped.Name, Note: note, Related: p.BackendRef(v1alpha1.KindCinderBackend, c.Dropped.Name)})
		texts, lasts[[2]string{reason, c.Dropped.Name}] = append(texts, note), true
	}
	for _, reason := range []string{v1alpha1.EventSharedExportOptionsIgnored, v1alpha1.EventCephKeyringConflict} {
		p.KeepWarnings(reason, func(backend string) bool { return lasts[[2]string{reason, backend}] })
	}
	return strings.Join(texts, "; ")
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package backends

import (
	"context"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/assembly"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// RunBackupService applies the backup Deployment if a backup target is rendered, and deletes
// it otherwise.
func (r *Reconciler) RunBackupService(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	name := render.BackupName(p.Cinder.Name)
	if p.Facts.Backup == nil {
		if err := deleteBackupDeployment(ctx, p, name); err != nil {
			return ctrl.Result{}, err
		}
		warnOfMountConflicts(p, nil)
		p.SetTrue(BackupService.Condition, v1alpha1.ReasonBackupNotConfigured, "no CinderBackupBackend is in use, so no backup service runs")
		return ctrl.Result{}, nil
	}
	live, conflicts, err := applyBackupDeployment(ctx, p, name)
	missing, err := p.AppliedRollout(ctx, live, err)
	if err != nil {
		return ctrl.Result{}, err
	}
	messages := []string{missing.Message}
	if missing.Message != "" && slices.ContainsFunc(p.Facts.AllStorage(), mountsExport) {
		messages = WithNFSDriverHint(ctx, p, messages, missing)
	}
	return p.Report(BackupService, strings.Join(messages, "; "), warnOfMountConflicts(p, conflicts)), nil
}

// deleteBackupDeployment deletes the Deployment in the foreground, that is after its pod. Otherwise
// a new Deployment could start a second pod with the same host name.
func deleteBackupDeployment(ctx context.Context, p *pass.Pass, name string) error {
	live := &appsv1.Deployment{}
	err := p.Scope.Get(ctx, name, live)
	if err == nil && live.DeletionTimestamp.IsZero() {
		_, err = p.Scope.Delete(ctx, live, metav1.DeletePropagationForeground)
	}
	return client.IgnoreNotFound(err)
}

func applyBackupDeployment(ctx context.Context, p *pass.Pass, name string) (*appsv1.Deployment, []workload.Conflict, error) {
	if p.Facts.FrozenBackup {
		live := &appsv1.Deployment{}
		return live, nil, p.Scope.Get(ctx, name, live)
	}
	backup, err := p.Assemble(ctx, assembly.Backup(p.Cinder, p.Facts.Facts))
	if err != nil {
		return nil, nil, err
	}
	intent, conflicts := backup.RenderWithConflicts()
	live, err := p.ApplyService(ctx, intent)
	return live, conflicts, err
}

// warnOfMountConflicts warns about mount options and keyrings that the backup pod cannot use,
// because another backend has different ones for the same path. It returns the text for the message
// of the condition.
func warnOfMountConflicts(p *pass.Pass, conflicts []workload.Conflict) string {
	if p.Facts.FrozenBackup {
		// The pod was not rendered in this pass, so its conflicts are not known.
		return ""
	}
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

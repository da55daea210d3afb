// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package backends

import (
	"context"
	"fmt"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render"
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
		warnOfMountConflicts(p, workload.Notes{})
		p.SetTrue(BackupService.Condition, v1alpha1.ReasonBackupNotConfigured, "no backup target is rendered, so no backup service runs")
		return ctrl.Result{}, nil
	}
	live, notes, err := applyBackupDeployment(ctx, p, name)
	missing, err := p.AppliedRollout(ctx, live, err)
	if err != nil {
		return ctrl.Result{}, err
	}
	messages := []string{missing.Message}
	if missing.Message != "" && mountsNFS(p.Facts.Facts) {
		messages = WithNFSDriverHint(ctx, p, messages, missing)
	}
	return p.Report(BackupService, strings.Join(messages, "; "), warnOfMountConflicts(p, notes)), nil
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

func applyBackupDeployment(ctx context.Context, p *pass.Pass, name string) (*appsv1.Deployment, workload.Notes, error) {
	if p.Facts.FrozenBackup {
		live := &appsv1.Deployment{}
		return live, workload.Notes{}, p.Scope.Get(ctx, name, live)
	}
	facts, err := p.FactsForDeployment(ctx, v1alpha1.ComponentBackup, name)
	if err != nil {
		return nil, workload.Notes{}, err
	}
	intent, notes := workload.Backup(p.Cinder, facts)
	live, err := pass.Apply(ctx, p, intent)
	return live, notes, err
}

// warnOfMountConflicts warns about mount options and keyrings that the backup pod cannot use,
// because another backend has different ones for the same path. It returns the text for the message
// of the condition.
func warnOfMountConflicts(p *pass.Pass, notes workload.Notes) string {
	if p.Facts.FrozenBackup {
		// The pod was not rendered in this pass, so its conflicts are not known.
		return ""
	}
	var texts []string
	lasts := map[[2]string]bool{}
	warn := func(reason, backend, note string) {
		p.Warn(pass.Warning{Reason: reason, Subject: backend, Note: note, Related: p.BackendRef(v1alpha1.KindCinderBackend, backend)})
		texts, lasts[[2]string{reason, backend}] = append(texts, note), true
	}
	for _, s := range notes.SharedExports {
		warn(v1alpha1.EventSharedExportOptionsIgnored, s.Ignored,
			fmt.Sprintf("export %s is mounted once, with the options of CinderBackend %s: those of %s are ignored", s.Export, s.Kept, s.Ignored))
	}
	for _, c := range notes.KeyringConflicts {
		warn(v1alpha1.EventCephKeyringConflict, c.Backend, fmt.Sprintf("%s carries the key of %s: that of %s is left out", c.Path, c.Kept, c.Dropped))
	}
	for _, reason := range []string{v1alpha1.EventSharedExportOptionsIgnored, v1alpha1.EventCephKeyringConflict} {
		p.KeepWarnings(reason, func(backend string) bool { return lasts[[2]string{reason, backend}] })
	}
	return strings.Join(texts, "; ")
}

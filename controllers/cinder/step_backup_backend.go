// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder

import (
	"context"
	"errors"
	"fmt"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/conf"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// reconcileBackupBackend renders the configuration of the only attached backup target with usable
// credentials. Like the Backends step, it ends the pass only on a rebuilt hub.
func (r *Reconciler) reconcileBackupBackend(ctx context.Context, p *Pass) (ctrl.Result, error) {
	p.satellitesUnknown = true
	targets, err := r.listBackupBackends(ctx, p.Cinder)
	if err != nil {
		return ctrl.Result{}, err
	}
	missing, err := p.backupServiceWithoutBackend(ctx, targets)
	if err != nil {
		return ctrl.Result{}, err
	}
	if missing != "" {
		p.setFalse(v1alpha1.ConditionBackupBackendReady, v1alpha1.ReasonWaitingForBackupBackend, "%s", missing)
		return ctrl.Result{RequeueAfter: r.Intervals.SecretPolling}, nil
	}
	choice, fault := selectBackupTarget(targets), ""
	var projectErr, holdErr error
	if choice.target != nil {
		fault, projectErr = r.applyBackupSecret(ctx, p, choice.target)
	}
	switch {
	case endsPass(projectErr):
		return ctrl.Result{}, projectErr
	case projectErr != nil:
		// It keeps its last configuration, as after a failed read of its credentials.
		choice.unknown = append(choice.unknown, choice.target)
		holdErr = r.freezeBackup(ctx, p, []*v1alpha1.CinderBackupBackend{choice.target})
	case len(choice.ready) == 0:
		holdErr = r.freezeBackup(ctx, p, choice.unknown)
	}
	if holdErr != nil {
		return ctrl.Result{}, holdErr
	}
	p.satellitesUnknown = false
	if err := errors.Join(projectErr, sweepBackupSecrets(ctx, p, choice.unknown)); err != nil {
		return ctrl.Result{}, err
	}
	r.setBackupBackendReady(p, choice, fault)
	return ctrl.Result{}, nil
}

// sweepBackupSecrets deletes outdated Secrets of the rendered target, and all Secrets of other
// targets. It keeps those of a target that could not be read or rendered, because its Deployment
// may be created next.
func sweepBackupSecrets(ctx context.Context, p *Pass, unknown []*v1alpha1.CinderBackupBackend) error {
	keep := map[string]bool{}
	for _, t := range unknown {
		keep[render.BackupBase(p.Cinder.Name, t.Name)] = true
	}
	var pruneErr error
	if backup := p.Facts.Backup; backup != nil {
		base := render.BackupBase(p.Cinder.Name, backup.Name)
		keep[base] = true
		if !p.Facts.FrozenBackup {
			pruneErr = p.Scope.PruneRevisions(ctx, &corev1.Secret{}, base, backup.SecretName)
		}
	}
	return errors.Join(pruneErr, sweepSecretRevisions(ctx, p, render.BackupBase(p.Cinder.Name, ""), keep))
}

func (r *Reconciler) listBackupBackends(ctx context.Context, cr *v1alpha1.Cinder) ([]v1alpha1.CinderBackupBackend, error) {
	var list v1alpha1.CinderBackupBackendList
	if err := r.hub.List(ctx, &list, client.InNamespace(cr.Namespace), client.MatchingFields{IndexCinderRef: cr.Name}); err != nil {
		return nil, fmt.Errorf("list the CinderBackupBackends of Cinder %s/%s: %w", cr.Namespace, cr.Name, err)
	}
	var attached []v1alpha1.CinderBackupBackend
	for i := range list.Items {
		if list.Items[i].DeletionTimestamp.IsZero() {
			attached = append(attached, list.Items[i])
		}
	}
	return sortedByName(attached, func(b *v1alpha1.CinderBackupBackend) string { return b.Name }), nil
}

// backupSelection is the backup target to use, and the state of the others.
type backupSelection struct {
	// target is the one to render; nil if there is none or more than one.
	target *v1alpha1.CinderBackupBackend
	// ready, waiting and unknown list the targets by the state of their credentials.
	ready, waiting []string
	unknown        []*v1alpha1.CinderBackupBackend
}

// selectBackupTarget returns the only target with usable credentials. With several it selects none.
func selectBackupTarget(targets []v1alpha1.CinderBackupBackend) backupSelection {
	var c backupSelection
	for i := range targets {
		t := &targets[i]
		switch state, why := credentialStateOf(t.Status.Conditions); state {
		case credentialsReady:
			c.ready = append(c.ready, t.Name)
			c.target = t
		case credentialsUnknown:
			c.unknown = append(c.unknown, t)
			c.waiting = append(c.waiting, fmt.Sprintf("%s (%s)", t.Name, why))
		default:
			c.waiting = append(c.waiting, fmt.Sprintf("%s (%s)", t.Name, why))
		}
	}
	if len(c.ready) > 1 {
		c.target = nil
	}
	return c
}

// applyBackupSecret renders the configuration of the target and applies its Secret. It returns a
// fault of the target as text.
func (r *Reconciler) applyBackupSecret(ctx context.Context, p *Pass, t *v1alpha1.CinderBackupBackend) (fault string, err error) {
	var pool *v1alpha1.RBDPoolSpec
	if t.Spec.Type == v1alpha1.CinderBackupBackendTypeRBD && t.Spec.RBD != nil {
		pool = &t.Spec.RBD.RBDPoolSpec
	}
	key, fault, err := cephKey(ctx, p, pool)
	if err != nil {
		return "", err
	}
	var files map[string]string
	if fault == "" {
		files, fault = renderFault(conf.Backup(p.Cinder.Name, t, key))
	}
	if fault != "" {
		r.warnSkipped(p, v1alpha1.ConditionBackupBackendReady, EventCinderBackupBackendSkipped, v1alpha1.KindCinderBackupBackend, t.Name, fault)
		return fault, nil
	}
	base := render.BackupBase(p.Cinder.Name, t.Name)
	name, err := applyRevision(ctx, p, base, derivedSecret(p.Cinder, base, secretData(files)))
	if err != nil {
		return "", err
	}
	p.Facts.Backup = render.NewBackupTarget(t, name, key)
	return "", nil
}

// freezeBackup keeps the Deployment of a target that could not be read or rendered as it is.
func (r *Reconciler) freezeBackup(ctx context.Context, p *Pass, unknown []*v1alpha1.CinderBackupBackend) error {
	if len(unknown) == 0 {
		return nil
	}
	var live appsv1.Deployment
	err := p.Scope.Get(ctx, render.BackupName(p.Cinder.Name), &live)
	if apierrors.IsNotFound(err) {
		return nil
	}
	if err != nil {
		return err
	}
	secret := workload.MountedBackup(live.Spec.Template)
	for _, t := range unknown {
		if isRevision(secret, render.BackupBase(p.Cinder.Name, t.Name)) {
			// The Deployment is not rendered in this pass, so the key is not needed.
			p.Facts.Backup = render.NewBackupTarget(t, secret, "")
			p.Facts.FrozenBackup, p.Facts.HeldBackup = true, true
			return nil
		}
	}
	return nil
}

func (r *Reconciler) setBackupBackendReady(p *Pass, c backupSelection, fault string) {
	typ := v1alpha1.ConditionBackupBackendReady
	switch {
	case fault != "":
		p.setFalse(typ, v1alpha1.ReasonWaitingForBackupBackend, "waiting for CinderBackupBackend: %s", skippedMessage(c.target.Name, fault))
	case c.target != nil:
		p.setTrue(typ, v1alpha1.ReasonBackupBackendProjected, fmt.Sprintf("CinderBackupBackend %s is rendered", c.target.Name))
	case len(c.ready) > 1:
		p.setFalse(typ, v1alpha1.ReasonMultipleBackupBackends, "more than one CinderBackupBackend is ready, so none is rendered; delete all but one of %s", strings.Join(c.ready, ", "))
	case p.Facts.FrozenBackup && p.hadResult(typ):
		// A read failed: keep the last status.
	case len(c.waiting) > 0:
		p.setFalse(typ, v1alpha1.ReasonWaitingForBackupBackend, "waiting for CinderBackupBackend: %s", strings.Join(c.waiting, ", "))
	default:
		p.setTrue(typ, v1alpha1.ReasonNoBackupBackend, "no CinderBackupBackend is attached")
	}
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package backends

import (
	"context"
	"errors"
	"fmt"
	"strings"

	ctrl "sigs.k8s.io/controller-runtime"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/change"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/assembly"
)

// ConfigureBackupBackend renders the configuration of the only attached backup target with usable
// credentials. Like ConfigureBackends, it ends the pass only on a rebuilt hub.
func (r *Reconciler) ConfigureBackupBackend(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	p.Facts.BackendsUnknown = true
	targets := p.BackupBackends
	missing, err := backupServiceWithoutBackend(ctx, p)
	if err != nil {
		return ctrl.Result{}, err
	}
	if missing != "" {
		p.SetFalse(v1alpha1.ConditionBackupBackendReady, v1alpha1.ReasonWaitingForBackupBackend, "%s", missing)
		return ctrl.Result{RequeueAfter: p.Intervals.SecretPolling}, nil
	}
	choice := selectBackupTarget(targets, p.Facts.EarlierBackupBackends)
	s, err := backupService(ctx, p, choice)
	if err != nil {
		return ctrl.Result{}, err
	}
	p.Facts.BackendsUnknown = false
	// The Deployment of a target that could not be read may be created next.
	keepSecrets, keepWarnings := map[string]bool{}, map[string]bool{}
	for _, t := range choice.unknown {
		keepSecrets[render.BackupBase(p.Cinder.Name, t.Name)], keepWarnings[t.Name] = true, true
	}
	fault := ""
	if s != nil {
		if s.settle(ctx, p) {
			p.Facts.Backup = &s.config
		}
		keepSecrets[s.Base], keepWarnings[s.Name] = s.state.config != configInvalid, s.state.config != configRendered
		fault, err = s.problem, s.err
	}
	p.KeepWarnings(v1alpha1.EventCinderBackupBackendSkipped, func(name string) bool { return keepWarnings[name] })
	if err := errors.Join(err, sweepSecretRevisions(ctx, p, render.BackupBase(p.Cinder.Name, ""), keepSecrets)); err != nil {
		return ctrl.Result{}, err
	}
	setBackupBackendReady(p, choice, fault)
	return ctrl.Result{}, nil
}

// backupService inspects the service of the chosen target. Without one, it returns that of a target which could not be read, or nil.
func backupService(ctx context.Context, p *pass.Pass, choice backupSelection) (*service, error) {
	inspect := func(t *v1alpha1.CinderBackupBackend, credentials credentialState) (*service, error) {
		s := &service{Storage: assembly.BackupStorage(p.Cinder, t), object: change.BackupObject, deployment: render.BackupName(p.Cinder.Name), state: serviceState{backup: true}}
		err := s.inspect(ctx, p, credentials)
		if s.skipped && len(p.Facts.EarlierBackupBackends) > 0 {
			s.state.config = configUnknown // the waiting edit may have replaced its Secret
		}
		return s, err
	}
	if choice.target != nil {
		return inspect(choice.target, credentialsReady)
	}
	if len(choice.ready) > 1 {
		return nil, nil
	}
	for _, t := range choice.unknown {
		if s, err := inspect(t, credentialsUnknown); err != nil || s.state.mounted != mountedNone {
			return s, err
		}
	}
	return nil, nil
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
func selectBackupTarget(targets []v1alpha1.CinderBackupBackend, earlier []string) backupSelection {
	var c backupSelection
	for i := range targets {
		t := &targets[i]
		state, why := servedCredentials(t.Name, t.Status.Conditions, earlier)
		if err := t.DecodeErrors.Spec(); err != nil {
			state, why = credentialsUnknown, err.Error()
		}
		switch state {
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

func setBackupBackendReady(p *pass.Pass, c backupSelection, fault string) {
	typ := v1alpha1.ConditionBackupBackendReady
	switch {
	case fault != "":
		p.SetFalse(typ, v1alpha1.ReasonWaitingForBackupBackend, "waiting for CinderBackupBackend: %s (%s)", c.target.Name, fault)
	case c.target != nil:
		p.SetTrue(typ, v1alpha1.ReasonBackupBackendProjected, fmt.Sprintf("CinderBackupBackend %s is rendered", c.target.Name))
	case len(c.ready) > 1:
		p.SetFalse(typ, v1alpha1.ReasonMultipleBackupBackends, "more than one CinderBackupBackend is ready, so none is used; delete all but one of %s", strings.Join(c.ready, ", "))
	case p.Facts.Actions[change.BackupObject] == pass.Freeze && p.HadResult(typ):
		// A read failed: keep the last status.
	case len(c.waiting) > 0:
		p.SetFalse(typ, v1alpha1.ReasonWaitingForBackupBackend, "waiting for CinderBackupBackend: %s", strings.Join(c.waiting, ", "))
	default:
		p.SetTrue(typ, v1alpha1.ReasonNoBackupBackend, "no CinderBackupBackend is attached")
	}
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package backends

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	ctrl "sigs.k8s.io/controller-runtime"

	"c5c3.io/cinder-operator/api/admission"
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/change"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/assembly"
)

// ConfigureBackupBackend renders the configuration of the only backup target of each zone with usable
// credentials. Like ConfigureBackends, it ends the pass only on a rebuilt hub.
func (r *Reconciler) ConfigureBackupBackend(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	p.Facts.BackendsUnknown = true
	missing, err := backupServicesWithoutBackend(ctx, p)
	if err != nil {
		return ctrl.Result{}, err
	}
	if missing != "" {
		p.SetFalse(v1alpha1.ConditionBackupBackendReady, v1alpha1.ReasonWaitingForBackupBackend, "%s", missing)
		return ctrl.Result{RequeueAfter: p.Intervals.SecretPolling}, nil
	}
	var choices []backupSelection
	var errs []error
	keepSecrets, keepWarnings := map[string]bool{}, map[string]bool{}
	byZone := admission.BackupsByZone(p.BackupBackends)
	for _, zone := range slices.Sorted(maps.Keys(byZone)) {
		choice := selectBackupTarget(byZone[zone], p.Facts.EarlierBackupBackends)
		s, target, err := backupService(ctx, p, choice)
		if err != nil {
			return ctrl.Result{}, err
		}
		// The Deployment of a target that could not be read may be created next.
		for _, t := range choice.unknown {
			keepSecrets[render.BackupBase(p.Cinder.Name, t.Name)], keepWarnings[t.Name] = true, true
		}
		if s != nil {
			if s.settle(ctx, p) {
				p.Facts.Backups = append(p.Facts.Backups, assembly.WithBackupOverrides(s.config, target))
			}
			keepSecrets[s.Base], keepWarnings[s.Name] = s.state.config != configInvalid, s.state.config != configRendered
			choice.fault, choice.frozen, errs = s.problem, p.Facts.Actions[s.object] == pass.Freeze, append(errs, s.err)
		}
		choices = append(choices, choice)
	}
	p.Facts.BackendsUnknown = false
	p.KeepWarnings(v1alpha1.EventCinderBackupBackendSkipped, func(name string) bool { return keepWarnings[name] })
	if err := errors.Join(append(errs, sweepSecretRevisions(ctx, p, render.BackupBase(p.Cinder.Name, ""), keepSecrets))...); err != nil {
		return ctrl.Result{}, err
	}
	setBackupBackendReady(p, choices...)
	return ctrl.Result{}, nil
}

// backupService inspects the service of the chosen target. Without one, it returns that of a target which could not be read, or nil.
func backupService(ctx context.Context, p *pass.Pass, choice backupSelection) (*service, *v1alpha1.CinderBackupBackend, error) {
	inspect := func(t *v1alpha1.CinderBackupBackend, credentials credentialState) (*service, error) {
		s := &service{
			Storage: assembly.BackupStorage(p.Cinder, t), object: change.BackupObject(t.Zone()),
			deployment: render.BackupReplica(p.Cinder.Name, t.Zone()).Name(), state: serviceState{backup: true},
		}
		err := s.inspect(ctx, p, credentials)
		if s.skipped && slices.Contains(p.Facts.EarlierBackupBackends, t.Name) {
			s.state.config = configUnknown // the waiting edit may have replaced its Secret
		}
		return s, err
	}
	if choice.target != nil {
		s, err := inspect(choice.target, credentialsReady)
		return s, choice.target, err
	}
	if len(choice.ready) > 1 {
		return nil, nil, nil
	}
	for _, t := range choice.unknown {
		if s, err := inspect(t, credentialsUnknown); err != nil || s.state.mounted != mountedNone {
			return s, t, err
		}
	}
	return nil, nil, nil
}

// backupSelection is the backup target to use in a zone, and the state of the others.
type backupSelection struct {
	// target is the one to render; nil if there is none or more than one.
	target *v1alpha1.CinderBackupBackend
	// ready, waiting and unknown list the targets by the state of their credentials.
	ready, waiting []string
	unknown        []*v1alpha1.CinderBackupBackend
	// fault says why target is not rendered. frozen says that the Deployment of the zone stays as it is.
	fault  string
	frozen bool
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

func setBackupBackendReady(p *pass.Pass, zones ...backupSelection) {
	const typ = v1alpha1.ConditionBackupBackendReady
	var rendered, several, waiting []string
	unread := false
	for _, c := range zones {
		switch {
		case c.fault != "":
			waiting = append(waiting, fmt.Sprintf("%s (%s)", c.target.Name, c.fault))
		case c.target != nil:
			rendered = append(rendered, fmt.Sprintf("CinderBackupBackend %s is rendered%s", c.target.Name, reachNote(p, c.target)))
		case len(c.ready) > 1:
			several = append(several, "more than one CinderBackupBackend is ready, so none is used; delete all but one of "+strings.Join(c.ready, ", "))
		case c.frozen && p.HadResult(typ):
			unread = true
		default:
			waiting = append(waiting, c.waiting...)
		}
	}
	switch {
	case len(several) > 0:
		p.SetFalse(typ, v1alpha1.ReasonMultipleBackupBackends, "%s", strings.Join(several, ". "))
	case len(waiting) > 0:
		p.SetFalse(typ, v1alpha1.ReasonWaitingForBackupBackend, "waiting for CinderBackupBackend: %s", strings.Join(waiting, ", "))
	case unread:
		// A read failed: keep the last status.
	case len(rendered) > 0:
		p.SetTrue(typ, v1alpha1.ReasonBackupBackendProjected, pass.WithNote(strings.Join(rendered, "; "), unservedNote(p)))
	default:
		p.SetTrue(typ, v1alpha1.ReasonNoBackupBackend, "no CinderBackupBackend is attached")
	}
}

// reachNote names a zone or a backend that may be misspelled. Both can also be created later.
func reachNote(p *pass.Pass, t *v1alpha1.CinderBackupBackend) (note string) {
	inZone := func(b v1alpha1.CinderBackend) bool { return b.EffectiveZone(&p.Cinder.Spec) == t.Zone() }
	if t.Zone() != "" && !slices.ContainsFunc(p.Backends, inZone) {
		note = fmt.Sprintf(" (no CinderBackend is in its zone %q)", t.Zone())
	}
	for _, name := range t.Spec.AdditionalBackends {
		if !slices.ContainsFunc(p.Backends, func(b v1alpha1.CinderBackend) bool { return b.Name == name }) {
			note += fmt.Sprintf(" (its additional backend %q is not attached)", name)
		}
	}
	return note
}

// unservedNote names the backends whose volumes have no target of their own.
func unservedNote(p *pass.Pass) string {
	var names []string
	for i := range p.Backends {
		zone := p.Backends[i].EffectiveZone(&p.Cinder.Spec)
		if !slices.ContainsFunc(p.BackupBackends, func(t v1alpha1.CinderBackupBackend) bool { return t.Zone() == "" || t.Zone() == zone }) {
			names = append(names, p.Backends[i].Name)
		}
	}
	if len(names) == 0 {
		return ""
	}
	return "the zone of these CinderBackends has no backup target: " + strings.Join(names, ", ")
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package applied

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/equality"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/change"
	"c5c3.io/cinder-operator/internal/upgrade"
)

// UseSpecs gives the specs of the plan to the steps, and to the observers after them. It returns false if no step may run.
func (r *Run) UseSpecs(ctx context.Context) (bool, error) {
	p := r.p
	if cr := p.Cinder; r.plan.Specs == nil {
		if cr.Status.Stop != nil {
			// A rollout skips a Cinder that has not started, so waiting does not help.
			p.SetUnknown(v1alpha1.ConditionSecretsReady, v1alpha1.ReasonStopped, fmt.Sprintf("this Cinder cannot start, because a change waits, and the specs "+
				"from before that change are lost; revert the change, or run: kubectl cinder apply-now %s -n %s", cr.Name, cr.Namespace))
		}
		return false, nil
	}
	served := *r.plan.Specs
	if r.plan.Served != nil {
		served, p.Next = *r.plan.Served, r.plan.Specs
	}
	p.UseSpec(served.Cinder)
	useBackends(p, served)
	useBackupBackends(p, served)
	running := r.plan.Record.Running()
	isWritten := running == nil || running.Written
	p.Keep, r.unwritten = r.keep, !isWritten && p.Next == nil
	p.Facts.CopyMayNotFit = r.unwritten && slices.ContainsFunc(running.Changed, func(field string) bool {
		return strings.HasPrefix(field, "spec.") && field != "spec.image" && field != "spec.openStackRelease"
	})
	r.checked.Begun(ctx, served, isWritten && !upgrade.MigratesFirst(p.Cinder))
	return r.checked.Err() == nil, r.checked.Err()
}

// useBackends leaves a backend whose detach has begun as it is. It is in no specs.
func useBackends(p *pass.Pass, specs change.Specs) {
	var backends []v1alpha1.CinderBackend
	for _, b := range p.Backends {
		spec, served := specs.Backends[b.Name]
		if served {
			if !equality.Semantic.DeepEqual(spec, b.Spec) {
				p.Facts.EarlierBackends = append(p.Facts.EarlierBackends, b.Name)
			}
			// The comparison takes an empty nodeSelector for a missing one, but the pod differs.
			b.Spec, b.DeletionTimestamp = spec, nil
		}
		if served || !b.DeletionTimestamp.IsZero() {
			backends = append(backends, b)
		}
	}
	p.Backends = backends
}

func useBackupBackends(p *pass.Pass, specs change.Specs) {
	backups := specs.Objects(p.Cinder).BackupBackends
	for i, b := range backups {
		same := func(live v1alpha1.CinderBackupBackend) bool {
			if live.Name != b.Name {
				return false
			}
			return live.DecodeErrors.Spec() != nil || equality.Semantic.DeepEqual(live.Spec, b.Spec)
		}
		if j := slices.IndexFunc(p.BackupBackends, same); j >= 0 {
			backups[i] = p.BackupBackends[j]
		} else {
			p.Facts.EarlierBackupBackends = append(p.Facts.EarlierBackupBackends, b.Name)
		}
	}
	p.BackupBackends = backups
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"context"
	"fmt"
	"reflect"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/placement"
)

// describe writes the entries of the namespace.
func (n *namespace) describe(ctx context.Context, f *fleet) error {
	members := map[key][]key{}
	for _, k := range sortedKeys(n.answers) {
		members[n.answers[k].owner] = append(members[n.answers[k].owner], k)
	}
	for k := range n.stored {
		if k.kind == v1alpha1.KindCinder && members[k] == nil {
			members[k] = nil // a rollout may change it
		}
	}
	for _, owner := range sortedKeys(members) {
		e := &Entry{Kind: owner.kind, Namespace: n.name, Name: owner.name}
		for _, k := range members[owner] {
			n.describeObject(e, k, f)
		}
		if owner.kind == v1alpha1.KindCinder {
			if err := n.describeCinder(ctx, e, f); err != nil {
				return fmt.Errorf("describe Cinder %s/%s: %w", n.name, e.Name, err)
			}
		}
		switch {
		case len(e.Refusals) > 0:
			e.Result = Refusal
		case len(e.Losses) > 0:
			e.Result = Loss
		case !reflect.ValueOf(e.Effect).IsZero():
			e.Result = Change
		case owner.kind == v1alpha1.KindCinder:
			n.unchanged++
			continue
		default:
			continue
		}
		n.entries = append(n.entries, *e)
	}
	return nil
}

func (e *Entry) step(reason, object, format string, args ...any) {
	e.Steps = append(e.Steps, Finding{Reason: reason, Object: object, Message: fmt.Sprintf(format, args...)})
}

func (e *Entry) warn(reason, object, message string) {
	e.Warnings = append(e.Warnings, Finding{Reason: reason, Object: object, Message: message})
}

func (e *Entry) addValues(k key, values []Value) {
	for _, v := range values {
		v.Object = k.object()
		e.Values = append(e.Values, v)
	}
}

// describeObject adds the answer to one request. An object that does not change has no warnings about its fields.
func (n *namespace) describeObject(e *Entry, k key, f *fleet) {
	a, before, after := n.answers[k], n.before[k], n.stored[k]
	for _, refusal := range a.refusals {
		refusal.Object = k.object()
		e.Refusals = append(e.Refusals, refusal)
	}
	if a.skipped != "" && before != nil && n.prunes(k) {
		e.lose(ManifestSkipped, k.object(), "the manifest %s; with pruning, that deletes the object", a.skipped)
	} else if a.skipped != "" {
		e.warn(ManifestSkipped, k.object(), "the manifest "+a.skipped)
	}
	var values []Value
	switch {
	case a.deletes:
		n.describeDeletion(e, k, f)
	case len(a.refusals) > 0:
	case before == nil && k.kind == v1alpha1.KindCinder:
		f.describeCreation(e, n.stored.cinder(k.name))
	case k.kind == v1alpha1.KindCinderRollout && f.rolloutsUnknown: // the hub may have it already
	case before == nil:
		e.step(Create, k.object(), "the object is new")
		// New regions share an entry only without their values.
		if isNewRegion := k.isBackend() && n.before[a.owner] == nil; !isNewRegion {
			values = valuesBetween(nil, after.typed)
		}
	default:
		if values = valuesBetween(before.typed, after.typed); len(values)+len(a.variables.changedFrom(n.oldVariables[k])) == 0 {
			return
		}
	}
	e.addValues(k, values)
	e.warnOfVariables(k, a, n.oldVariables[k])
	for _, path := range a.emptyKeys {
		e.warn(EmptyKey, k.object(), path+": has no value; "+refusedByApply)
	}
	for _, warning := range a.warnings {
		e.warn("", k.object(), warning)
	}
	if after == nil || after == before {
		return
	}
	if rollout, ok := after.typed.(*v1alpha1.CinderRollout); ok {
		if _, invalid := placement.WavesOf(rollout); invalid != nil {
			e.warn(InvalidRollout, "", invalid.Error()+"; the rollout stops until you correct it")
		}
		for i, w := range rollout.Spec.Waves {
			if isEmpty := f.trials[waveKey{rollout.Name, i + 1}].Cinders == 0; isEmpty && len(f.trials) > 0 {
				e.warn(EmptyWave, "", "the plan finds no Cinder in the wave "+w.Name+"; check its namespaces and its selector")
			}
		}
	}
	if k.isBackend() && n.stored[a.owner] == nil && n.answers[a.owner] == nil {
		e.warn(CinderMissing, k.object(), "spec.cinderRef: the plan finds no Cinder of this name in the namespace, so it cannot say what the change does")
	}
}

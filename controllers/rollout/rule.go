// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/placement"
)

const (
	defaultSettleTime       = 5 * time.Minute
	defaultProgressDeadline = time.Hour
)

// operatorUpdateSpec is the spec with which the operator creates its own rollout.
func operatorUpdateSpec() v1alpha1.CinderRolloutSpec {
	limit := intstr.FromInt32(3)
	return v1alpha1.CinderRolloutSpec{
		Namespaces: []string{"*"}, SettleTime: "10s", ProgressDeadline: "30m",
		Waves: []v1alpha1.RolloutWave{{Name: "default", MaxConcurrent: &limit, Soak: "1m"}},
	}
}

// wave is a wave with its defaults, and with its Cinders.
type wave struct {
	placement.Wave
	// source is the rollout whose spec has the wave.
	source                 *v1alpha1.CinderRollout
	position               int
	settle, deadline, soak time.Duration
	suspended              bool
	// earlier are the waves before it in the same spec.
	earlier []*wave

	members []*member
	// changed says that a member has had a change in this run.
	changed bool
	// examples are the members that can be evidence for later waves. fields are the fields that members have changed in
	// this run.
	examples []*member
	fields   map[uint32]bool
	// images are those that the members run, as in placement.Trial.
	images map[string]bool
	// untried is true if a member has a change with unknown fields that has not succeeded. Example: a user edits a
	// paused Cinder.
	untried bool
}

// wavesOf returns the waves of a rollout, including the last wave for the Cinders that no other wave selects. The error
// reports the first invalid field.
func wavesOf(r *v1alpha1.CinderRollout) (waves []*wave, invalid error) {
	specs, invalid := placement.WavesOf(r)
	for i, spec := range specs {
		w := &wave{
			Wave: spec, source: r, position: i, earlier: slices.Clone(waves), suspended: placement.IsSuspended(r), soak: spec.Soak.Or(0),
			settle: r.Spec.SettleTime.Or(defaultSettleTime), deadline: r.Spec.ProgressDeadline.Or(defaultProgressDeadline),
		}
		waves = append(waves, w)
	}
	return waves, invalid
}

// plan returns the waves of the rollout in their order, and the same waves by the name of the rollout that defines them.
//
// An update of the operator uses the waves of all rollouts. Example: A and B each define canary and prod. The order is
// A/canary, B/canary, A/prod, B/prod, then the last waves of A and B. The waves of operator-update come at the end, for
// the Cinders that follow no rollout.
func plan(in *input) (ordered []*wave, bySource map[string][]*wave, invalid error) {
	own, invalid := wavesOf(in.rollout)
	bySource = map[string][]*wave{in.rollout.Name: own}
	if !in.operatorUpdate() {
		return own, bySource, invalid
	}
	var last []*wave
	for _, r := range in.rollouts {
		if r.Name == in.rollout.Name {
			continue
		}
		waves, err := wavesOf(r)
		invalid = cmp.Or(invalid, err)
		for _, w := range waves {
			w.Name, w.MaxFailures = r.Name+"/"+w.Name, 0
			w.suspended = w.suspended || placement.IsSuspended(in.rollout)
			w.soak, w.deadline = w.Soak.Or(own[0].soak), r.Spec.ProgressDeadline.Or(own[0].deadline)
		}
		bySource[r.Name] = waves
		ordered, last = append(ordered, waves[:len(waves)-1]...), append(last, waves[len(waves)-1])
	}
	slices.SortStableFunc(ordered, func(a, b *wave) int { return cmp.Compare(a.position, b.position) })
	return slices.Concat(ordered, last, own), bySource, invalid
}

// place returns the first wave that selects the Cinder. If that depends on labels which are unknown, it
// returns the last wave and false.
func place(waves []*wave, cinder *v1alpha1.Cinder, clusters map[string]labels.Set) (*wave, bool) {
	if found := placement.Candidates(waves, cinder, clusters); len(found) == 1 {
		return found[0], true
	}
	return waves[len(waves)-1], false
}

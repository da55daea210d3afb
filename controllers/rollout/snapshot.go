// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"fmt"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/placement"
)

// snapshot is an immutable copy of the rollouts that the hub has stored.
type snapshot struct {
	// problem says why the operator has no rollouts, and what to do. unknown says that some may exist.
	problem string
	unknown bool

	byName map[string]*stored
	sorted []*v1alpha1.CinderRollout
	claims placement.Claims
}

type stored struct {
	*v1alpha1.CinderRollout
	records map[uint64]record
}

func newStored(r *v1alpha1.CinderRollout) *stored {
	records, _ := decode(r.Status.Record) // without records, no change begins
	return &stored{r, records}
}

func newSnapshot(byName map[string]*stored) *snapshot {
	s := &snapshot{byName: maps.Clone(byName)}
	for _, name := range slices.Sorted(maps.Keys(byName)) {
		s.sorted = append(s.sorted, byName[name].CinderRollout)
	}
	s.claims = placement.ClaimsOf(s.sorted)
	return s
}

func (s *snapshot) change(cinder *v1alpha1.Cinder, id string) Verdict {
	r := s.byName[s.claims.Of(cinder.Namespace)]
	if r == nil {
		return Verdict{Released: true, Unknown: s.unknown, Message: s.problem}
	}
	return r.verdict(cinder, id, r)
}

func (s *snapshot) operatorUpdate(cinder *v1alpha1.Cinder, id string) Verdict {
	r, users := s.byName[v1alpha1.OperatorUpdateRollout], s.byName[s.claims.Of(cinder.Namespace)]
	switch {
	case s.problem != "":
		return Verdict{Unknown: s.unknown, Message: s.problem}
	case r == nil:
		return Verdict{Rollout: v1alpha1.OperatorUpdateRollout, Message: "the operator has not created CinderRollout " + v1alpha1.OperatorUpdateRollout +
			" yet; if this lasts, the log of the operator says why"}
	}
	if users != nil && placement.IsSuspended(users.CinderRollout) {
		return r.verdict(cinder, id, users)
	}
	return r.verdict(cinder, id, r)
}

// verdict answers for one change from the stored record. It reads the suspension from the annotation of suspender, so a
// suspension takes effect before the status shows it. suspender is r, or for an update of the operator the suspended
// rollout of the Cinder's namespace.
func (r *stored) verdict(cinder *v1alpha1.Cinder, id string, suspender *stored) Verdict {
	rec := r.records[digest(string(cinder.UID))]
	v := Verdict{Rollout: r.Name, VolumeTest: rec.testRequest()}
	if r.Status.Phase != "" {
		v.UID = r.UID
	}
	passesStop := rec.isRepair() && rec.State != failed
	if rec.Change != changeDigest(id) || int(rec.Wave) >= len(r.Status.Waves) {
		passesStop, rec = rec.unrepaired(), record{}
	}
	suspended := placement.IsSuspended(suspender.CinderRollout)
	suspendedBeforeBegin := suspended && !rec.has(begun)
	switch {
	case id == "":
	case rec.has(goAhead) && !suspendedBeforeBegin:
		v.Released = true
	case r.Status.Phase == v1alpha1.RolloutStopped && !passesStop:
		v.Reason, v.Message = v1alpha1.WaitRolloutStopped, r.stopMessage()
	case suspended:
		v.Reason = v1alpha1.WaitRolloutSuspended
		v.Message = fmt.Sprintf("the rollout %s is suspended; to go on, an administrator runs: %s", suspender.Name, command("resume", suspender.CinderRollout))
	default:
		v.Reason, v.Message = r.waitOf(rec)
	}
	return v
}

func (r *stored) stopMessage() string {
	if ready := meta.FindStatusCondition(r.Status.Conditions, v1alpha1.ConditionReady); ready != nil && ready.Reason == string(v1alpha1.StopInvalidRule) {
		return fmt.Sprintf("the rollout %s is stopped, because its spec is invalid; an administrator must correct it, see: %s", r.Name, command("status", r.CinderRollout))
	}
	cause := "a Cinder has failed; an administrator must fix or revert the change, or go on with"
	if r.Status.StopCause == v1alpha1.StopProgressUnknown {
		cause = "its status was lost; an administrator must check the Cinders that have the change, and then run"
	}
	return fmt.Sprintf("the rollout %s is stopped, because %s: %s", r.Name, cause, command("resume", r.CinderRollout))
}

// waitOf says why a rollout that is neither stopped nor suspended gives no go-ahead. The record may be empty.
func (r *stored) waitOf(rec record) (reason, message string) {
	withheld := func(w why) string {
		return fmt.Sprintf("wave %s of CinderRollout %s gives no go-ahead: %s", r.Status.Waves[rec.Wave].Name, r.Name, reasons[w])
	}
	approve, see := "; an administrator runs: "+command("approve", r.CinderRollout), "; see: "+command("status", r.CinderRollout)
	switch rec.Why {
	case whyApproval, whyImage, whySuspect, whyOtherRollout, whyOverlap, whyEmptyWave, whyUnhealthyWave, whyNoEvidence:
		return v1alpha1.WaitForApproval, withheld(rec.Why) + approve
	}
	if rec.has(named) { // the Cinder is skipped
		return v1alpha1.WaitForApproval, withheld(whyApproval) + approve
	}
	switch rec.Why {
	case whySettling, whyEarlierWave, whySlot, whyNoCluster, whyLate:
		return "", withheld(rec.Why) + see
	}
	// The Cinder was not ready for a go-ahead, and its own status says why.
	return "", fmt.Sprintf("CinderRollout %s has not given its go-ahead yet", r.Name) + see
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package change

import (
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// rolloutMemory is how long a Cinder on a rebuilt hub expects its CinderRollout, while no change waits.
const rolloutMemory = 24 * time.Hour

// Rollout is the CinderRollout that a Cinder follows.
type Rollout struct {
	// Name is empty if there is none. UID is empty until the rollout has a status.
	Name string
	UID  types.UID
	// Unknown says that the operator cannot read CinderRollouts, so one may exist although Name is empty.
	Unknown bool
}

// GoAhead says what the change with an ID waits for. It returns nil if the change may begin.
type GoAhead func(id string) *v1alpha1.ChangeWait

// rebuiltHub reports whether the record has followed a rollout for an earlier Cinder of this name.
func (in *Input) rebuiltHub() bool {
	return in.Record.Rollout != "" && in.Record.RolloutOf != in.Cinder.UID
}

// noteRollout writes the rollout of the Cinder into the next record. A rebuilt hub may get its Cinders first, so
// they expect their earlier rollout.
func (in *Input) noteRollout(next *Record) {
	remembered := in.Record.Change.Waits() || in.Now.Sub(in.Cinder.CreationTimestamp.Time) < rolloutMemory
	expected := in.rebuiltHub() && remembered
	switch {
	case in.Rollout.Name != "":
		next.Rollout, next.RolloutUID, next.RolloutOf = in.Rollout.Name, in.Rollout.UID, in.Cinder.UID
	case !in.Rollout.Unknown && !expected:
		next.forgetRollout()
	}
}

func (r *Record) forgetRollout() { r.Rollout, r.RolloutUID, r.RolloutOf = "", "", "" }

// rolloutOf returns the rollout for which a change waits, or nil. last and shown are the change that it replaces, in the
// record and in the status. An edit does not free a change from its rollout.
func (in *Input) rolloutOf(next *Record, last *Change, shown *v1alpha1.ChangeStatus) *v1alpha1.ChangeRollout {
	var waitsFor v1alpha1.ChangeRollout
	waitsAlready := last.Waits() || shown.Waits()
	switch {
	case last.Waits() && last.Rollout != nil:
		waitsFor = *last.Rollout
	case shown.Waits() && shown.Rollout != nil:
		waitsFor = *shown.Rollout
	case waitsAlready && in.Record.Rollout != "":
		waitsFor = v1alpha1.ChangeRollout{Name: in.Record.Rollout, UID: in.Record.RolloutUID}
	case next.Rollout != "":
		waitsFor = v1alpha1.ChangeRollout{Name: next.Rollout, UID: next.RolloutUID}
	default:
		return nil
	}
	if in.Rollout.Name == waitsFor.Name && in.rebuiltHub() {
		// The new rollout stops by itself, because the change is older than the hub.
		waitsFor.UID, waitsFor.State = "", ""
	}
	return in.Rollout.compare(waitsFor)
}

// compare returns the rollout for which a change has begun to wait, with the state that follows from the current one.
func (r Rollout) compare(waitsFor v1alpha1.ChangeRollout) *v1alpha1.ChangeRollout {
	switch {
	case r.Name == "" && r.Unknown:
	case r.Name == "":
		waitsFor.State = v1alpha1.RolloutMissing
	case r.Name != waitsFor.Name, waitsFor.State != "", r.UID != "" && waitsFor.UID != "" && r.UID != waitsFor.UID:
		waitsFor.State = v1alpha1.RolloutReplaced
	case waitsFor.UID == "":
		waitsFor.UID = r.UID
	}
	return &waitsFor
}

// unlessForgotten returns nil if an administrator has freed the change from its missing rollout.
func (in *Input) unlessForgotten(waitsFor *v1alpha1.ChangeRollout, id string) *v1alpha1.ChangeRollout {
	if waitsFor != nil && waitsFor.State == v1alpha1.RolloutMissing && in.annotated(v1alpha1.AnnotationForgetRollout, id) {
		return nil
	}
	return waitsFor
}

// goAheadFor asks the rollout, unless the one that holds the change cannot answer.
func (in *Input) goAheadFor(c *Change, ask GoAhead) *v1alpha1.ChangeWait {
	switch {
	case c.Rollout != nil && c.Rollout.State == v1alpha1.RolloutMissing:
		return &v1alpha1.ChangeWait{Message: fmt.Sprintf("this Cinder has followed CinderRollout %[1]s, which is missing or does not name its namespace; "+
			"an administrator must restore it, or run: kubectl cinder rollout forget %[1]s", c.Rollout.Name)}
	case c.Rollout != nil && in.Rollout.Name == "":
		return &v1alpha1.ChangeWait{Message: fmt.Sprintf("the operator cannot read CinderRollout %s; an administrator must update its permissions", c.Rollout.Name)}
	case ask == nil:
		return nil
	}
	return ask(c.ID)
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package change

import (
	"maps"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
)

// RecordKey is the key of the Record in its Secret.
const RecordKey = "applied.json"

// Record is what the operator has applied last. Later versions of the operator read its JSON, so it may only gain fields.
type Record struct {
	// Specs is nil if they are unknown, or if TooLarge says that they did not fit.
	Specs    *Specs `json:"specs,omitempty"`
	TooLarge bool   `json:"tooLarge,omitempty"`
	// Former are the specs that the services keep until the schema is migrated for Specs, or nil.
	Former *Specs `json:"former,omitempty"`
	// Installing says that the services have never been available.
	Installing bool `json:"installing,omitempty"`
	// Started says that the API has wanted pods since the last stop.
	Started bool    `json:"started,omitempty"`
	Change  *Change `json:"change,omitempty"`
	// Previous has begun, and Change waits behind it.
	Previous *Change `json:"previousChange,omitempty"`
	Update   *Change `json:"operatorUpdate,omitempty"`
	// Unattached are the new CinderBackends that wait with the change.
	Unattached []string `json:"unattached,omitempty"`
	// Rollout and RolloutUID are the CinderRollout that the Cinder with the UID RolloutOf has followed.
	Rollout    string    `json:"rollout,omitempty"`
	RolloutUID types.UID `json:"rolloutUID,omitempty"`
	RolloutOf  types.UID `json:"rolloutOf,omitempty"`
	// Templates has an entry for the Deployment of each service.
	Templates map[string]Template `json:"templates,omitempty"`
}

// Template is what the operator knows about the pod template of one Deployment.
type Template struct {
	// Operator is the version of the operator that has compared the template with its own.
	Operator string `json:"operator"`
	// Kept is a digest of the template, if that operator would change it.
	Kept string `json:"kept,omitempty"`
	// Intent is a digest of the template that it would apply. If this changes, an input has changed.
	Intent string `json:"intent,omitempty"`
	// Waiting is a digest of the template, while its service waits for a change that has begun. If they differ, somebody has edited it.
	Waiting string `json:"waiting,omitempty"`
}

// Change is a change of the specs, or an update of the operator.
type Change struct {
	v1alpha1.ChangeStatus `json:",inline"`
	// Revision is the revision of the new specs, or the version of the operator.
	Revision string `json:"revision"`
	// From is the revision of the specs before the change. It is empty if they are unknown.
	From string `json:"from,omitempty"`
	// IdleSince is the start of the wait for running work.
	IdleSince metav1.Time `json:"idleSince,omitzero"`
	// WasAvailable says that the services were available when the change began. If they are not now, the
	// change may be the cause.
	WasAvailable bool `json:"wasAvailable,omitempty"`
	// Written says that all Deployments have got the change.
	Written bool `json:"written,omitempty"`
	// Fault says that the last pass has seen pods of the running change fail.
	Fault bool `json:"fault,omitempty"`
	// Partial marks the part of a change that was applied without its upgrade.
	Partial bool `json:"partial,omitempty"`

	// AfterFailure says that the change has arrived while the running one failed, so it may be the repair.
	AfterFailure bool `json:"afterFailure,omitempty"`
	// RequestedAs is the ID in the annotation apply-now, if this change is the rest of that one.
	RequestedAs string `json:"requestedAs,omitempty"`
	// TurnSince is the time since which the change waits only for checks. Due has the IDs of the checks that have had their turn.
	TurnSince metav1.Time `json:"turnSince,omitzero"`
	Due       []string    `json:"due,omitempty"`
	// Note is a warning for the message of UpToDate.
	Note string `json:"-"`
}

// Waits reports whether there is a change that has not begun.
func (c *Change) Waits() bool { return c != nil && c.ChangeStatus.Waits() }

// InProgress reports whether there is a change that has begun and not ended.
func (c *Change) InProgress() bool { return c != nil && c.State == v1alpha1.ChangeInProgress }

// Running returns the change of the specs that is in progress, or nil.
func (r *Record) Running() *Change {
	switch {
	case r.Change.InProgress():
		return r.Change
	case r.Previous.InProgress():
		return r.Previous
	}
	return nil
}

// clone returns a record whose changes and templates can be edited.
func (r *Record) clone() Record {
	out := *r
	for _, c := range []**Change{&out.Change, &out.Previous, &out.Update} {
		if *c != nil {
			*c = new(**c)
		}
	}
	out.Templates = maps.Clone(r.Templates)
	return out
}

// ID includes the time, so that an approval or an annotation does not count for the same change at a later time.
func ID(revision string, since metav1.Time) string {
	return render.Digest(revision, since.UTC().Format(time.RFC3339))[:revisionLength]
}

// nextChange returns the change with this revision. It keeps the ID and the time of a change that waits already.
func (in *Input) nextChange(last *Change, shown *v1alpha1.ChangeStatus, revision string) *Change {
	c := &Change{Revision: revision}
	c.Since = metav1.NewTime(in.Now.Truncate(time.Second))
	switch {
	case last.Waits() && last.Revision == revision:
		c.Since = last.Since
	case last.Waits() && last.Since.Before(&in.Cinder.CreationTimestamp):
		// The time tells a rollout that a change has waited before the hub was rebuilt.
		c.Since = last.Since
	case shown.Waits() && shown.ID == ID(revision, shown.Since):
		c.Since = shown.Since
	}
	c.ID = ID(revision, c.Since)
	if !last.Waits() || last.ID != c.ID {
		return c
	}
	c.AfterFailure, c.RequestedAs, c.TurnSince = last.AfterFailure, last.RequestedAs, last.TurnSince
	// A pause or an outage starts the wait for running work over.
	if shown != nil && shown.State == last.State {
		c.IdleSince = last.IdleSince
	}
	return c
}

// replaceChange keeps a running change beside one that waits.
func (r *Record) replaceChange(c *Change) {
	switch {
	case !c.Waits():
		r.Previous = nil
	case r.Change.InProgress():
		r.Previous = r.Change
	}
	r.Change = c
}

// dropWaitingChange forgets a change that the user has reverted before it began.
func (r *Record) dropWaitingChange() {
	if r.Change.Waits() {
		r.Change, r.Previous = r.Previous, nil
	}
}

// waitAgain makes the running change a waiting one. It keeps its ID, so that a rollout does not count its values as tested.
func (r *Record) waitAgain() {
	if r.Change.InProgress() {
		r.Change.State = v1alpha1.ChangeUpgradeHeld
	}
	r.Previous = nil
}

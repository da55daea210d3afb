// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"slices"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/change"
)

// Result sums up a plan or an entry.
type Result string

// The results, from the least to the most serious.
const (
	NoChange Result = "NoChange"
	Change   Result = "Change"
	Loss     Result = "Loss"
	Refusal  Result = "Refusal"
)

// Results returns all results, from the least to the most serious.
func Results() []Result { return []Result{NoChange, Change, Loss, Refusal} }

func (r Result) severity() int { return slices.Index(Results(), r) }

// Plan is the result of Of. Its JSON is the output of the plugin, so it may only gain fields.
type Plan struct {
	Result Result `json:"result"`
	// Entries has the Cinders and the CinderRollouts that change, the most serious first.
	Entries []Entry `json:"entries"`
	// Unchanged is the number of the other Cinders.
	Unchanged int `json:"unchanged"`
	// Unknown lists what the plan cannot know.
	Unknown []string `json:"unknown"`
	// Ignored has the new files that the plan has left out because of a .sourceignore. The caller sets it.
	Ignored []string `json:"ignored,omitempty"`
	// Warnings are about files, and not about one entry. The caller sets them.
	Warnings []string `json:"warnings,omitempty"`
	// Credentials are those that the manifests have. A message may quote them, so the caller must hide them.
	Credentials []string `json:"-"`
}

// Entry is the plan for a Cinder with its backends, or for a CinderRollout.
type Entry struct {
	Kind      string `json:"kind"`
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	Effect    `json:",inline"`
	// Schedule says when the change begins. It is nil if the change does not wait.
	Schedule *Schedule `json:"schedule,omitempty"`
}

// Effect is the part of an entry that is the same in regions with the same edit.
type Effect struct {
	Result   Result    `json:"result"`
	Losses   []Finding `json:"losses,omitempty"`
	Refusals []Finding `json:"refusals,omitempty"`
	Warnings []Finding `json:"warnings,omitempty"`
	// Steps, Values, Restarts and Checks leave out the objects that the hub refuses.
	Steps  []Finding               `json:"steps,omitempty"`
	Values []Value                 `json:"values,omitempty"`
	Checks []change.PredictedCheck `json:"checks,omitempty"`
	// Restarts is empty if running services keep their pods. It is nil if that is unknown, or if none run.
	Restarts []string `json:"restarts,omitzero"`
}

// Finding is a loss, a refusal, a warning or a step.
type Finding struct {
	// Reason is empty for the refusals and the warnings that have the words of the hub.
	Reason string `json:"reason,omitempty"`
	// Object is a backend, such as CinderBackend/rbd-a. It is empty for the object of the entry.
	Object string `json:"object,omitempty"`
	// Field is the refused field, if the hub names one.
	Field   string `json:"field,omitempty"`
	Message string `json:"message"`
}

// The reasons of losses.
const (
	CinderDeleted       = "CinderDeleted"
	DatabaseDropped     = "DatabaseDropped"
	BackendDeleted      = "BackendDeleted"
	BackupTargetDeleted = "BackupTargetDeleted"
	KeystoneRemoved     = "KeystoneRemoved"
	RolloutLeft         = "RolloutLeft"
	SuccessorMissing    = "SuccessorMissing"
	FixedFieldChanged   = "FixedFieldChanged"
	RegistrationRemoved = "RegistrationRemoved"
	// ManifestSkipped is also a warning, for an object that the tool does not create.
	ManifestSkipped = "ManifestSkipped"
	// NamespaceNotAllowed is a loss for a successor, and otherwise a warning.
	NamespaceNotAllowed = "NamespaceNotAllowed"
)

// EmptyKey is the reason of a refusal that only server-side apply gets. It is a warning if the old manifest has the key too.
const EmptyKey = "EmptyKey"

// The reasons of the warnings that no webhook gives.
const (
	EmptyWave            = "EmptyWave"
	SharedDatabase       = "SharedDatabase"
	APIOpened            = "APIOpened"
	SuccessorDiffers     = "SuccessorDiffers"
	CheckSkipped         = "CheckSkipped"
	Paused               = "Paused"
	CinderMissing        = "CinderMissing"
	InvalidRollout       = "InvalidRollout"
	RestartsUnknown      = "RestartsUnknown"
	SuccessorUnconfirmed = "SuccessorUnconfirmed"
	BackendMissing       = "BackendMissing"
	EmptyZone            = "EmptyZone"
	Variable             = "Variable"
)

// The reasons of steps.
const (
	Create         = "Create"
	Delete         = "Delete"
	Stop           = "Stop"
	Start          = "Start"
	Upgrade        = "Upgrade"
	UpgradeHeld    = "UpgradeHeld"
	UpgradeAbort   = "UpgradeAbort"
	Downgrade      = "Downgrade"
	Migration      = "Migration"
	ChangeJoined   = "ChangeJoined"
	ChangeReverted = "ChangeReverted"
	WaveChanged    = "WaveChanged"
)

// Value is a field that changes.
type Value struct {
	// Object is as in a Finding.
	Object string `json:"object,omitempty"`
	Field  string `json:"field"`
	// From and To are nil if the field is not set. They have no credential.
	From any `json:"from"`
	To   any `json:"to"`
	// AtOnce says that this value does not wait for the schedule of its entry.
	AtOnce bool `json:"atOnce,omitempty"`
}

// Schedule is what a change waits for.
type Schedule struct {
	// Blocked is Paused or Stopped if the change waits for the end of that state.
	Blocked v1alpha1.ChangeState `json:"blocked,omitempty"`
	// Rollout is empty if the Cinder follows none, or if RolloutUnknown says that the rollouts could not be read.
	Rollout        string `json:"rollout,omitempty"`
	RolloutUnknown bool   `json:"rolloutUnknown,omitempty"`
	// RolloutHeld is Suspended or Stopped if the rollout lets no change begin.
	RolloutHeld v1alpha1.RolloutPhase `json:"rolloutHeld,omitempty"`
	// Waves has the wave of the Cinder. If the labels of its cluster are unknown, it has each possible one.
	Waves   []Wave                       `json:"waves,omitempty"`
	Windows []v1alpha1.MaintenanceWindow `json:"windows,omitempty"`
	// NextWindow is the start of the open window, or else of the next one.
	NextWindow  string            `json:"nextWindow,omitempty"`
	WaitForIdle v1alpha1.Duration `json:"waitForIdle,omitempty"`
}

// Wave is a wave of a rollout.
type Wave struct {
	Name string `json:"name"`
	// Position is 1 for the first wave.
	Position int `json:"position"`
	// Selector selects the labels of the clusters.
	Selector      string            `json:"selector,omitempty"`
	NeedsApproval bool              `json:"needsApproval"`
	Soak          v1alpha1.Duration `json:"soak,omitempty"`
	// ApprovalReason says why an approval is needed, if the wave itself requires none.
	ApprovalReason string `json:"approvalReason,omitempty"`
}

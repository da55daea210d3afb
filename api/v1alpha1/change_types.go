// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// Duration is a length of time in days, hours, minutes and seconds, such as 1d, 4h,
// 90m or 1h30m. A day has 24 hours.
//
// +kubebuilder:validation:MaxLength=20
// +kubebuilder:validation:XValidation:rule=`size(self) > 0 && self.matches(r'^([0-9]{1,3}d)?([0-9]{1,4}h)?([0-9]{1,5}m)?([0-9]{1,6}s)?$')`,message="must be a duration in days, hours, minutes and seconds, such as 1d, 4h, 90m or 1h30m"
type Duration string

// Or returns the duration, or the default if it is not set.
func (d Duration) Or(def time.Duration) time.Duration {
	days, rest, found := strings.Cut(string(d), "d")
	if found {
		rest = cmp.Or(rest, "0s")
	} else {
		days, rest = "0", string(d)
	}
	count, err := strconv.ParseUint(days, 10, 16)
	if err != nil {
		return def
	}
	value, err := time.ParseDuration(rest)
	if err != nil {
		return def
	}
	return time.Duration(count)*24*time.Hour + value
}

// MaintenanceSpec says when a change may restart pods or migrate the schema.
// Until then the Cinder runs with the specs that were applied last.
type MaintenanceSpec struct {
	// windows are the times at which such a change may begin. A change that has begun
	// runs to its end. Without windows, it may begin at any time. At most 8.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	Windows []MaintenanceWindow `json:"windows,omitempty"`

	// waitForIdle is the longest time that such a change waits for running work, such
	// as a backup. It needs the reporter: without a report, the change waits for the
	// whole time. By default a change does not wait for running work, and a stop waits
	// for one hour.
	// +optional
	WaitForIdle Duration `json:"waitForIdle,omitempty"`

	// sequentialUpgrades allows only an upgrade to the next release. The operator then
	// holds one from a .1 release to the next .1 release, with the reason
	// UpgradePathInvalid. An upgrade that has begun continues. Defaults to false.
	// +optional
	SequentialUpgrades *bool `json:"sequentialUpgrades,omitempty"`
}

// MaintenanceWindow is a time that repeats.
type MaintenanceWindow struct {
	// schedule says when the window opens, as a cron expression with five fields, such
	// as "0 2 * * 6" for 02:00 on Saturdays. Sunday is 0 or 7.
	// +required
	// +kubebuilder:validation:MaxLength=128
	Schedule string `json:"schedule"`

	// duration is how long the window stays open, such as 4h or 1d. At least 1m.
	// +required
	Duration Duration `json:"duration"`

	// timeZone is the time zone of the schedule, such as Europe/Berlin. Defaults to
	// UTC.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	TimeZone string `json:"timeZone,omitempty"`
}

// ChangeState says what a change waits for, or how far it is. While a change is not applied, its state is
// also the reason of the condition UpToDate.
type ChangeState string

// The states of a change. It passes the window first, then its wave, and then the wait for running work.
const (
	// ChangeUpgradeHeld means that the release cannot be installed, or that only a check keeps the change from beginning.
	// WaitsFor says why.
	ChangeUpgradeHeld ChangeState = ReasonUpgradeHeld
	// ChangeInvalidWindow means that a maintenance window has an invalid schedule or time zone.
	ChangeInvalidWindow ChangeState = ReasonInvalidWindow
	// ChangeWaitingForWindow means that no maintenance window is open.
	ChangeWaitingForWindow ChangeState = ReasonWaitingForWindow
	// ChangeWaitingForWave means that a CinderRollout has not let the change begin.
	ChangeWaitingForWave ChangeState = ReasonWaitingForWave
	// ChangeWaitingForIdle means that Cinder has running work, or that no report says so.
	ChangeWaitingForIdle ChangeState = ReasonWaitingForIdle
	// ChangePaused means that the Cinder is paused.
	ChangePaused ChangeState = ReasonPaused
	// ChangeStopped means that the Cinder is stopped.
	ChangeStopped ChangeState = ReasonStopped
	// ChangeTargetClusterUnavailable means that the operator cannot reach the cluster.
	ChangeTargetClusterUnavailable ChangeState = ReasonTargetClusterUnavailable
	// ChangeInProgress means that the change has begun, and that a migration or a rollout has not ended.
	ChangeInProgress ChangeState = ReasonChangeInProgress
	// ChangeApplied means that all services have been available with the change.
	ChangeApplied ChangeState = "Applied"
)

// ChangeStatus is a change that restarts pods, migrates the schema or changes volume types.
type ChangeStatus struct {
	// id identifies the change. A change that is edited while it waits gets a new ID.
	// To apply a waiting change at once, set the annotation
	// cinder.openstack.c5c3.io/apply-now to this value.
	// +optional
	ID string `json:"id,omitempty"`

	// state is ChangeInProgress or Applied, or says what the change waits for:
	// WaitingForWindow, WaitingForWave, WaitingForIdle, InvalidWindow, UpgradeHeld,
	// Paused, Stopped or TargetClusterUnavailable.
	// +optional
	State ChangeState `json:"state,omitempty"`

	// waitsFor lists all that keeps the change from beginning, the most serious first.
	// +optional
	// +listType=atomic
	WaitsFor []ChangeWait `json:"waitsFor,omitempty"`

	// since is the time at which the operator saw the change first.
	// +optional
	Since metav1.Time `json:"since,omitzero"`

	// until is the end of the wait, if it is known: the time at which the next window
	// opens, or at which the wait for running work ends.
	// +optional
	Until *metav1.Time `json:"until,omitempty"`

	// changed names what differs from the specs that were applied before: fields of the
	// Cinder, such as spec.image, and its backends, such as CinderBackend/nfs-a.
	// +optional
	// +listType=atomic
	Changed []string `json:"changed,omitempty"`

	// restarts names the services that the change restarts: api, scheduler,
	// volume-<backend> and backup.
	// +optional
	// +listType=atomic
	Restarts []string `json:"restarts,omitempty"`

	// values are the single values that the change sets or removes. A CinderRollout
	// compares them, to tell a fix or a revert from the change that failed. The list is
	// empty if the values are unknown or more than 64, or if one of them is a credential.
	// +optional
	// +listType=atomic
	Values []ChangedValue `json:"values,omitempty"`

	// rollout is the CinderRollout that the Cinder followed when the change began to
	// wait.
	// +optional
	Rollout *ChangeRollout `json:"rollout,omitempty"`
}

// Reasons in status.change.waitsFor that say more than WaitingForWave.
const (
	WaitRolloutStopped   = "RolloutStopped"
	WaitRolloutSuspended = "RolloutSuspended"
	WaitForApproval      = "WaitingForApproval"
)

// ChangeWait is one cause for which a change waits.
type ChangeWait struct {
	// reason is a state of a change, such as WaitingForWindow, or RolloutStopped,
	// RolloutSuspended or WaitingForApproval. For a check, it is the reason of a
	// condition, such as ImageCheckFailed.
	// +optional
	Reason string `json:"reason,omitempty"`

	// message describes the cause and the next step.
	// +optional
	Message string `json:"message,omitempty"`

	// check is set if the cause is a check that has not passed. The annotation apply-now
	// skips no check.
	// +optional
	Check *ChangeCheck `json:"check,omitempty"`
}

// ChangeCheck is a check that has not passed.
type ChangeCheck struct {
	// object keeps its applied spec until the check passes: Cinder,
	// CinderBackend/<name> or CinderBackupBackend.
	// +optional
	Object string `json:"object,omitempty"`

	// failed is true if the check does not pass until somebody acts.
	// +optional
	Failed bool `json:"failed,omitempty"`

	// condition is the type of the condition that is False because of this check. It is
	// empty until the window and the wave of the change have come.
	// +optional
	Condition string `json:"condition,omitempty"`
}

// Skippable reports whether the annotation apply-now ends this wait.
func (w ChangeWait) Skippable() bool {
	switch w.Reason {
	case ReasonUpgradeHeld, ReasonPaused, ReasonStopped, ReasonTargetClusterUnavailable:
		return false
	}
	return w.Check == nil
}

// ChangedValue is one value that a change sets or removes.
type ChangedValue struct {
	// field is the path of the value, such as spec.image.tag or
	// CinderBackend/nfs-a.nfs.path. A list is one value.
	// +optional
	Field string `json:"field,omitempty"`

	// from is a digest of the earlier value.
	// +optional
	From string `json:"from,omitempty"`

	// to is a digest of the new value. It is the same for each Cinder that gets this
	// value, whatever the names of its backends are.
	// +optional
	To string `json:"to,omitempty"`
}

// ChangeRolloutState says what has happened to the CinderRollout of a waiting change.
type ChangeRolloutState string

// The states of the CinderRollout of a change. The state is empty while the Cinder follows that rollout.
const (
	// RolloutMissing means that the rollout is deleted or does not name the namespace, and that no other one does.
	RolloutMissing ChangeRolloutState = "Missing"
	// RolloutReplaced means that the Cinder follows another rollout, or has done so since the change began to wait.
	RolloutReplaced ChangeRolloutState = "Replaced"
)

// ChangeRollout is the CinderRollout of a change.
type ChangeRollout struct {
	// name is the name of the CinderRollout.
	// +optional
	Name string `json:"name,omitempty"`

	// uid is the UID of the CinderRollout.
	// +optional
	UID types.UID `json:"uid,omitempty"`

	// state is Missing if the Cinder follows no rollout any more, and Replaced if it
	// follows another one. In both cases the change waits for an administrator.
	// +optional
	State ChangeRolloutState `json:"state,omitempty"`
}

// Waits reports whether there is a change that has not begun.
func (c *ChangeStatus) Waits() bool {
	return c != nil && c.State != ChangeInProgress && c.State != ChangeApplied
}

// DueChecks returns the checks that have not passed, once the change waits only for its checks. Example: an image check
// is not due while the change still waits for its window.
func (c *ChangeStatus) DueChecks() (due []ChangeWait) {
	if !c.Waits() {
		return nil
	}
	for _, w := range c.WaitsFor {
		if w.Check != nil && w.Check.Condition != "" {
			due = append(due, w)
		}
	}
	return due
}

// ShowsCheck reports whether the condition is about a check of the waiting change, and not about the running services.
// Example: the reason ImageCheckFailed is about the new image, and the old pods still work.
func (s *CinderStatus) ShowsCheck(c metav1.Condition) bool {
	return slices.ContainsFunc(s.Change.DueChecks(), func(w ChangeWait) bool {
		return w.Check.Condition == c.Type && w.Reason == c.Reason
	})
}

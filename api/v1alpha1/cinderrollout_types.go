// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// OperatorUpdateRollout is the name of the CinderRollout that the operator creates for its own updates.
const OperatorUpdateRollout = "operator-update"

// RestWave is the name of the last wave, which has the Cinders that no other wave selects.
const RestWave = "rest"

// CinderRolloutSpec says in which order changes reach a set of Cinders.
type CinderRolloutSpec struct {
	// namespaces are the hub namespaces whose Cinders follow this rollout. "*" means
	// all. Other patterns do not work. At most 256.
	// +required
	// +listType=set
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=256
	// +kubebuilder:validation:items:MaxLength=63
	// +kubebuilder:validation:items:XValidation:rule=`self == '*' || self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')`,message="must be the name of a namespace, or * for all; patterns do not work"
	Namespaces []string `json:"namespaces"`

	// settleTime is how long no new change must arrive before a wave begins, because
	// Git delivers a change to many Cinders in any order. Defaults to 5m.
	// +optional
	SettleTime Duration `json:"settleTime,omitempty"`

	// progressDeadline is the time in which a changed Cinder must be ready again.
	// Otherwise it has failed. Defaults to 1h.
	// +optional
	ProgressDeadline Duration `json:"progressDeadline,omitempty"`

	// waves run one after the other. A Cinder belongs to the first wave that selects it.
	// The other Cinders form a last wave. At most 16.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=16
	Waves []RolloutWave `json:"waves,omitempty"`
}

// RolloutApproval says whether a wave needs an approval.
//
// +kubebuilder:validation:Enum=Required;NotRequired
type RolloutApproval string

// The values of RolloutApproval.
const (
	ApprovalRequired    RolloutApproval = "Required"
	ApprovalNotRequired RolloutApproval = "NotRequired"
)

// RolloutEvidence says how a Cinder shows that its change is good.
//
// +kubebuilder:validation:Enum=Health;Volume
type RolloutEvidence string

// The values of RolloutEvidence.
const (
	// EvidenceHealth means that the Cinder is ready, with its services up.
	EvidenceHealth RolloutEvidence = "Health"
	// EvidenceVolume means that it also creates and deletes a volume on each backend.
	EvidenceVolume RolloutEvidence = "Volume"
)

// RolloutWave is a set of Cinders that get a change before those of later waves.
type RolloutWave struct {
	// name is the name of the wave. The name rest is reserved for the last wave.
	// +required
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:XValidation:rule=`self != 'rest' && self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')`,message="must consist of lower-case letters, digits and inner hyphens, and must not be rest, which is the name of the last wave"
	Name string `json:"name"`

	// clusterSelector selects Cinders by the labels of their TargetCluster. The hub has
	// no labels. By default the wave selects all clusters.
	// +optional
	ClusterSelector *metav1.LabelSelector `json:"clusterSelector,omitempty"`

	// namespaces limits the wave to the Cinders of these hub namespaces.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=256
	// +kubebuilder:validation:items:MaxLength=63
	// +kubebuilder:validation:items:XValidation:rule=`self == '*' || self.matches(r'^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')`,message="must be the name of a namespace, or * for all; patterns do not work"
	Namespaces []string `json:"namespaces,omitempty"`

	// The pattern cannot be in the CEL rule: Kubernetes 1.31 to 1.33 ignore the maxLength of an
	// int-or-string when they estimate the cost, and would refuse the CRD.

	// maxConcurrent is how many Cinders of the wave change at once: a number, or a
	// percentage of the wave such as 10%. Defaults to 1.
	// +optional
	// +kubebuilder:validation:XIntOrString
	// +kubebuilder:validation:MaxLength=4
	// +kubebuilder:validation:Pattern=`^([1-9][0-9]?|100)%$`
	// +kubebuilder:validation:XValidation:rule=`type(self) != int || self >= 1`,message="must be a number of at least 1, or a percentage from 1% to 100%"
	MaxConcurrent *intstr.IntOrString `json:"maxConcurrent,omitempty"`

	// soak is how long each changed Cinder must stay ready, with its services up, before
	// the next wave begins. Defaults to 0s.
	// +optional
	Soak Duration `json:"soak,omitempty"`

	// evidence is Volume if each changed Cinder must create and delete a volume on each
	// backend before its soak. Its service user needs the role admin. Defaults to Health.
	// +optional
	Evidence RolloutEvidence `json:"evidence,omitempty"`

	// approval is Required if an administrator must approve the changes of this wave.
	// Defaults to NotRequired.
	// +optional
	Approval RolloutApproval `json:"approval,omitempty"`

	// maxFailures is how many Cinders of the wave may fail. One more stops the rollout.
	// Defaults to 0.
	// +optional
	// +kubebuilder:validation:Minimum=0
	MaxFailures int32 `json:"maxFailures,omitempty"`
}

// RolloutPhase says what a rollout does.
type RolloutPhase string

// The phases of a rollout.
const (
	// RolloutIdle means that no change waits, apart from those of skipped Cinders.
	RolloutIdle RolloutPhase = "Idle"
	// RolloutSettling means that changes are still arriving.
	RolloutSettling RolloutPhase = "Settling"
	// RolloutWaitingForApproval means that the current wave needs an approval.
	RolloutWaitingForApproval RolloutPhase = "WaitingForApproval"
	// RolloutProgressing means that Cinders of the current wave change, or wait for their windows.
	RolloutProgressing RolloutPhase = "Progressing"
	// RolloutSoaking means that the Cinders of the current wave have changed, and must stay ready.
	RolloutSoaking RolloutPhase = "Soaking"
	// RolloutSuspended means that an administrator has suspended the rollout.
	RolloutSuspended RolloutPhase = "Suspended"
	// RolloutStopped means that the rollout lets no change begin until a repair succeeds or an administrator resumes it.
	RolloutStopped RolloutPhase = "Stopped"
)

// RolloutStopCause says why a rollout is stopped.
type RolloutStopCause string

// The causes of the phase Stopped. Each is also the reason of the condition Ready. In the other phases,
// that reason is the phase.
const (
	// StopTooManyFailures means that more Cinders of a wave have failed than its maxFailures allows.
	StopTooManyFailures RolloutStopCause = "TooManyFailures"
	// StopProgressUnknown means that changes waited before the rollout was created, as on a rebuilt hub.
	StopProgressUnknown RolloutStopCause = "ProgressUnknown"
	// StopInvalidRule means that the spec is invalid. The rollout goes on when the spec is corrected.
	StopInvalidRule RolloutStopCause = "InvalidRule"
)

// RolloutCinderState says how far the change of one Cinder is.
type RolloutCinderState string

// The states of a Cinder in a rollout.
const (
	RolloutCinderWaiting  RolloutCinderState = "Waiting"
	RolloutCinderUpdating RolloutCinderState = "Updating"
	RolloutCinderSoaking  RolloutCinderState = "Soaking"
	RolloutCinderUpdated  RolloutCinderState = "Updated"
	RolloutCinderFailed   RolloutCinderState = "Failed"
	RolloutCinderSkipped  RolloutCinderState = "Skipped"
)

// RolloutCounts counts the Cinders that have a change.
type RolloutCounts struct {
	// waiting is the number of Cinders whose change has no go-ahead.
	// +optional
	Waiting int32 `json:"waiting"`

	// updating is the number of Cinders that change or soak.
	// +optional
	Updating int32 `json:"updating"`

	// updated is the number of Cinders that have their change.
	// +optional
	Updated int32 `json:"updated"`

	// failed is the number of Cinders that the change has made unready.
	// +optional
	Failed int32 `json:"failed"`

	// skipped is the number of Cinders for which no wave waits, such as paused ones.
	// +optional
	Skipped int32 `json:"skipped"`
}

// RolloutWaveStatus is the progress of one wave.
type RolloutWaveStatus struct {
	// name is the name of the wave.
	// +optional
	Name string `json:"name,omitempty"`

	// cinders is the number of Cinders in the wave, with or without a change.
	// +optional
	Cinders int32 `json:"cinders"`

	// changed is true if a Cinder of the wave has had a change in this run, also if
	// that change was reverted or that Cinder is gone.
	// +optional
	Changed bool `json:"changed,omitempty"`

	// RolloutCounts count those with a change.
	RolloutCounts `json:",inline"`
}

// RolloutCinderStatus is the progress of one Cinder.
type RolloutCinderStatus struct {
	// namespace is the namespace of the Cinder.
	// +optional
	Namespace string `json:"namespace,omitempty"`

	// name is the name of the Cinder.
	// +optional
	Name string `json:"name,omitempty"`

	// uid is the UID of the Cinder.
	// +optional
	UID types.UID `json:"uid,omitempty"`

	// wave is the name of its wave.
	// +optional
	Wave string `json:"wave,omitempty"`

	// change is the ID of its change.
	// +optional
	Change string `json:"change,omitempty"`

	// state is Waiting, Updating, Soaking, Updated, Failed or Skipped.
	// +optional
	State RolloutCinderState `json:"state,omitempty"`

	// since is the time at which the Cinder got this state.
	// +optional
	Since metav1.Time `json:"since,omitzero"`

	// reason says why the Cinder waits, has failed or is skipped.
	// +optional
	Reason string `json:"reason,omitempty"`

	// needsApproval is true if status.approvalID stands for the change of this Cinder.
	// +optional
	NeedsApproval bool `json:"needsApproval,omitempty"`
}

// RolloutResult says how a run has ended.
type RolloutResult string

// The results of a run.
const (
	// RolloutSucceeded means that no Cinder has failed.
	RolloutSucceeded RolloutResult = "Succeeded"
	// RolloutHadFailures means that a Cinder has failed in the run, even if it was repaired.
	RolloutHadFailures RolloutResult = "HadFailures"
	// RolloutReverted means that no Cinder has failed, and that all changes were reverted.
	RolloutReverted RolloutResult = "Reverted"
)

// RolloutRun is the time from the first change that arrives at an idle rollout until the rollout is idle again.
type RolloutRun struct {
	// startTime is the time at which the first change arrived.
	// +optional
	StartTime metav1.Time `json:"startTime,omitzero"`

	// endTime is the time at which the rollout became idle.
	// +optional
	EndTime *metav1.Time `json:"endTime,omitempty"`

	// result is Succeeded, HadFailures or Reverted.
	// +optional
	Result RolloutResult `json:"result,omitempty"`

	// firstFailure says which Cinder has failed first, and why.
	// +optional
	FirstFailure string `json:"firstFailure,omitempty"`

	// RolloutCounts count the Cinders at the end of the run.
	RolloutCounts `json:",inline"`
}

// CinderRolloutStatus is the progress of the current changes, or of the last ones.
type CinderRolloutStatus struct {
	// observedGeneration is the generation of the spec that this status describes.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// phase is Idle, Settling, WaitingForApproval, Progressing, Soaking, Suspended or
	// Stopped.
	// +optional
	Phase RolloutPhase `json:"phase,omitempty"`

	// wave is the name of the current wave.
	// +optional
	Wave string `json:"wave,omitempty"`

	// until is the time at which settling or soaking ends.
	// +optional
	Until *metav1.Time `json:"until,omitempty"`

	// RolloutCounts count the Cinders of all waves.
	RolloutCounts `json:",inline"`

	// approvalID identifies the changes that need an approval. To approve them, set the
	// annotation cinder.openstack.c5c3.io/approve to this value.
	// +optional
	ApprovalID string `json:"approvalID,omitempty"`

	// stopID identifies the cause of the phase Stopped. To go on, set the annotation
	// cinder.openstack.c5c3.io/resume to this value.
	// +optional
	StopID string `json:"stopID,omitempty"`

	// stopCause is TooManyFailures or ProgressUnknown while stopID is set.
	// +optional
	StopCause RolloutStopCause `json:"stopCause,omitempty"`

	// resumeTime is the time at which an administrator resumed the rollout last.
	// +optional
	ResumeTime *metav1.Time `json:"resumeTime,omitempty"`

	// run is the current run. It ends when the rollout is idle, unless all its Cinders were skipped.
	// +optional
	Run *RolloutRun `json:"run,omitempty"`

	// lastRun is the last run that has ended. It stays until the next run ends.
	// +optional
	LastRun *RolloutRun `json:"lastRun,omitempty"`

	// values has the values that the changes of this run set, and those that have
	// failed, in a compact form that only the operator reads.
	// +optional
	Values []byte `json:"values,omitempty"`

	// record has the go-aheads, approvals and results of all Cinders, in a compact form
	// that only the operator reads.
	// +optional
	Record []byte `json:"record,omitempty"`

	// waves are the waves in their order.
	// +optional
	// +listType=atomic
	Waves []RolloutWaveStatus `json:"waves,omitempty"`

	// cinders are the Cinders that have a change. If there are more than 200, the list
	// prefers failed, updating and skipped ones. The counts include all.
	// +optional
	// +listType=atomic
	Cinders []RolloutCinderStatus `json:"cinders,omitempty"`

	// conditions has Ready, which is False while the rollout is stopped or invalid. Its
	// message says what the rollout does, and what to do next.
	// +optional
	// +listType=map
	// +listMapKey=type
	Conditions []metav1.Condition `json:"conditions,omitempty"`
}

// CinderRollout is a standing rule for a fleet: a change that restarts the pods
// of a Cinder waits until the wave of that Cinder begins. It changes no spec.
// Administrators create it in the namespace of the registrations.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:path=cinderrollouts,singular=cinderrollout,scope=Namespaced,categories=openstack
// +kubebuilder:printcolumn:name="Phase",type=string,JSONPath=`.status.phase`
// +kubebuilder:printcolumn:name="Wave",type=string,JSONPath=`.status.wave`
// +kubebuilder:printcolumn:name="Waiting",type=integer,JSONPath=`.status.waiting`
// +kubebuilder:printcolumn:name="Updating",type=integer,JSONPath=`.status.updating`
// +kubebuilder:printcolumn:name="Updated",type=integer,JSONPath=`.status.updated`
// +kubebuilder:printcolumn:name="Failed",type=integer,JSONPath=`.status.failed`
// +kubebuilder:printcolumn:name="Skipped",type=integer,JSONPath=`.status.skipped`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:printcolumn:name="Message",type=string,priority=1,JSONPath=`.status.conditions[?(@.type=='Ready')].message`
type CinderRollout struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the standard object metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec is the rule.
	// +required
	Spec CinderRolloutSpec `json:"spec"`

	// status is the observed progress.
	// +optional
	// +kubebuilder:default={observedGeneration:-1}
	Status CinderRolloutStatus `json:"status,omitempty"`

	// DecodeErrors are the stored values that this copy lacks. They are no part of the API.
	DecodeErrors DecodeErrors `json:"-"`
}

// CinderRolloutList is a list of CinderRollouts.
//
// +kubebuilder:object:root=true
type CinderRolloutList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`

	// items are the CinderRollouts.
	Items []CinderRollout `json:"items"`
}

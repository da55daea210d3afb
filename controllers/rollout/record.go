// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"crypto/sha256"
	"encoding/binary"
	"time"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// record is all that a rollout remembers of one Cinder. status.record stores the constants below by
// their numbers: the next version of the operator reads them, so only append constants.
type record struct {
	// Cinder and Change are digests of the UID and of the ID of the change.
	Cinder uint64
	Change uint32
	State  state
	Why    why
	Flags  flag
	// Wave is the index in status.waves.
	Wave uint16
	// Since is the time of the State, in Unix seconds.
	Since uint32
	// Turn is the time at which the change began to wait only for its maintenance window or for running work, in Unix
	// seconds, or zero. Later waves wait at most longestWait from then.
	Turn uint32
}

type state uint8

const (
	waiting state = iota
	updating
	soaking
	updated
	failed
	skipped
	// past is the state of a change of an earlier run. Without its record, the rollout would treat the change as new.
	past
)

var stateNames = map[state]v1alpha1.RolloutCinderState{
	waiting: v1alpha1.RolloutCinderWaiting, updating: v1alpha1.RolloutCinderUpdating, soaking: v1alpha1.RolloutCinderSoaking,
	updated: v1alpha1.RolloutCinderUpdated, failed: v1alpha1.RolloutCinderFailed, skipped: v1alpha1.RolloutCinderSkipped,
}

// flag is a set of facts about a Cinder and its current change, one bit each.
type flag uint32

const (
	// goAhead allows the change to begin. Example: the wave has a free slot, and the window of the Cinder is open.
	goAhead flag = 1 << iota

	// begun means that the status of the Cinder no longer shows the change as waiting. Example: the Cinder has used its
	// go-ahead, or an urgent change has begun without one.
	begun

	// named means that status.approvalID includes the change. Example: three changes of prod wait for an approval. All
	// three are named, and one approval releases them.
	named

	// approved means that an administrator has approved the change while it was named. Example: the annotation for an
	// approval has the value of status.approvalID. An edit of the change clears the flag.
	approved

	// unhealthy means that the Cinder was unhealthy before its change. Its result is neither a failure nor evidence.
	// Example: its storage was already down when the new image arrived.
	unhealthy

	// follows means that the change replaces one that began on a healthy Cinder and has not succeeded. Example: a user
	// sets tag 3 while the Cinder still soaks with tag 2.
	follows

	// repair means that the change fixes or reverts a failed change, so it may begin in a stopped rollout. Example:
	// canary fails with tag 2, and a user sets tag 1 again.
	repair

	// accepted means that an administrator has resumed the rollout after the Cinder failed. Example: canary fails
	// because of a local outage. After the resume, that failure no longer counts against maxFailures.
	accepted

	// suspect means that the change may contain a value that has stopped the rollout, and status.values cannot show
	// that. The change needs an approval. Example: the values of the change were unknown at the stop, or the list was
	// full.
	suspect

	// unsettled means that the change waits for settleTime, because more changes may arrive. Example: Flux applies one
	// commit to 50 Cinders, and has not reached canary yet.
	unsettled

	// late means that the Cinder has not used its go-ahead in time. It loses its slot, and tries again when no other
	// change runs. Example: its change still waits at the progress deadline.
	late

	// withoutEvidence means that a named change lacks evidence, so its approval also sets waived. Example: prod asks for
	// an approval because canary has no Cinder.
	withoutEvidence

	// waived allows the change to begin without evidence. Example: an administrator approves prod although canary has no
	// Cinder, or resumes the rollout while the change waits. endWaivers clears the flag.
	waived

	// early cancels the flag repair, because the change cannot be meant as a fix. Example: a user sets tag 3 while tag 2
	// is rolled out, and tag 2 fails afterwards. An edit that leaves a failed check failed is early too.
	early

	// valuesLost means that the Cinder has had several changes in this run, and some of their values are unknown. It is
	// then evidence only for the values of its current change. Example: its rows did not fit into status.values.
	valuesLost

	// leftOver means that the change had no evidence when its run ended, so it needs an approval in later runs too.
	// Example: canary has reverted an image, and a paused Cinder of prod still waits with it.
	leftOver

	// testRequested asks the Cinder to run the volume test. Example: the wave needs a volume as evidence, and the Cinder
	// is healthy with its applied change.
	testRequested

	// failingRequests means that requests of users failed already before the change, so they do not fail the soak.
	// Example: VolumesHealthy had the reason RequestsFailing while the change waited.
	failingRequests

	// failedCheck means that the Cinder has failed in a check, before its change began. Example: the image check fails.
	// The flag stays until a change begins, or an edit replaces the check.
	failedCheck

	// retry means that the change is tried again without an edit, so its success does not count as that of a fix.
	// Example: the image check fails during an outage of the registry, and passes later with the same image.
	retry

	// wider means that a repair sets a field which the failed change did not set, so it waits for its wave while the services
	// are up. Example: the check of a new backend has failed, and a user sets another image.
	wider

	// addsRelease cancels the flag repair, because the change brings a release which the failed one did not. Example: the
	// check of a new backend has failed, and the next commit upgrades the fleet.
	addsRelease
)

// why says why a Cinder waits, has failed or is skipped.
type why uint8

const (
	whyNone why = iota
	whyStopped
	whySuspended
	whySettling
	whyEarlierWave
	whyApproval
	whyImage
	whySuspect
	whyWindow
	whySlot
	whyIdle
	whyPaused
	whyUnreachable
	whyNoCluster
	whyUpgradeHeld
	whyInvalidWindow
	whyLongWindow
	whyLate
	whyUnhealthy
	whyNoReport
	whyDeadline
	whySchema
	whySoak
	whyOtherRollout
	whyOverlap
	whyEmptyWave
	whyUnhealthyWave
	whyNoEvidence
	whyNoRollout
	whyVolumeTypes
	whyCinderStopped
	whyDBBackup
	whyTesting
	whyTestFailed
	whyTestDeadline
	whyLoadBalancer
	whyImageCheck
	whyRequests
	whyDataCheck
	whyChecking
	whyCheckDeadline
)

var reasons = map[why]string{
	whyStopped:       "the rollout is stopped",
	whySuspended:     "the rollout is suspended",
	whySettling:      "changes are still arriving",
	whyEarlierWave:   "an earlier wave has not ended",
	whyApproval:      "the change needs an approval",
	whyImage:         "no earlier wave runs this image, so the change needs an approval",
	whySuspect:       "its values have stopped the rollout, so the change needs an approval",
	whyWindow:        "no maintenance window is open",
	whySlot:          "the wave has no free slot",
	whyIdle:          "the change waits for running work",
	whyPaused:        "the Cinder is paused",
	whyCinderStopped: "the Cinder is stopped",
	whyUnreachable:   "its cluster is unavailable",
	whyNoCluster:     "its TargetCluster is missing, so its wave is unknown",
	whyUpgradeHeld:   "its change is held; UpToDate says why",
	whyInvalidWindow: "a maintenance window is invalid",
	whyLongWindow:    "no maintenance window has let the change begin for 8 days",
	whyLate:          "the change did not begin after its go-ahead, so it comes last",
	whyUnhealthy:     "the Cinder was unhealthy before its change",
	whyNoReport:      "its health is unknown",
	whyDeadline:      "it was not ready, with its services up, within the progress deadline",
	whySchema:        "the migration of the schema has failed",
	whyDBBackup:      "the backup of its database has failed",
	whyImageCheck:    "the check of its image has failed",
	whyDataCheck:     "the check of its data has failed",
	whyChecking:      "a check of its change has not passed yet",
	whyCheckDeadline: "a check of its change has not passed within the progress deadline",
	whyRequests:      "requests of its users have failed during the soak",
	whyVolumeTypes:   "its volume types could not be applied",
	whyTesting:       "its volume test has no result yet",
	whyTestFailed:    "its volume test has failed",
	whyTestDeadline:  "its volume test had no result within the progress deadline",
	whyLoadBalancer:  "its load balancer has no address, or the wrong class",
	whySoak:          "it became unhealthy during the soak",
	whyOtherRollout:  "the change has waited for another rollout, so it needs an approval",
	whyOverlap:       "a second rollout names its namespace and would hold it, so the change needs an approval",
	whyEmptyWave:     "an earlier wave has no Cinder, so the change needs an approval",
	whyUnhealthyWave: "an earlier wave has no healthy Cinder, so the change needs an approval",
	whyNoEvidence:    "the change has not succeeded in an earlier wave, so it needs an approval",
	whyNoRollout:     "the rollout that gave it its wave is missing",
}

func (r *record) has(f flag) bool { return r.Flags&f != 0 }

func (r *record) mark(f flag, on bool) {
	r.Flags &^= f
	if on {
		r.Flags |= f
	}
}

func (r *record) set(s state, w why, now time.Time) {
	if r.State != s {
		r.State, r.Since = s, unix(now)
	}
	r.Why = w
}

// unrepaired reports whether a change of the Cinder has failed, and no later one has succeeded.
func (r *record) unrepaired() bool {
	underRepair := r.has(repair) && r.State != updated && r.State != past
	return r.State == failed || underRepair
}

// isRepair reports whether the change may be the answer to a failure of the Cinder. A stop lets it pass.
func (r *record) isRepair() bool { return r.has(repair) && !r.has(early|addsRelease) }

// neededFix reports whether the change replaces another one that has not succeeded.
func (r *record) neededFix() bool { return r.has(follows|repair) && !r.has(retry) }

func (r *record) since() time.Time { return time.Unix(int64(r.Since), 0) }

func unix(t time.Time) uint32 { return uint32(t.Unix()) }

func digest(text string) uint64 {
	sum := sha256.Sum256([]byte(text))
	return binary.BigEndian.Uint64(sum[:])
}

func changeDigest(id string) uint32 { return uint32(digest(id)) }

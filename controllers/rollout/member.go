// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/placement"
)

const (
	// graceTime is how long the rollout tolerates a symptom that may be harmless. Example: a health check fails because
	// the cluster is going down, or a new scheduler does not know all backends yet. Within this time, the operator marks
	// the cluster as unavailable, and the scheduler learns the backends.
	graceTime = 2 * time.Minute
	// silenceTime is the time after which a Cinder without a report counts as unhealthy before its change.
	silenceTime = 10 * time.Minute
)

// member is a Cinder that follows the rollout.
type member struct {
	// record is valid if recorded is true.
	record
	recorded bool

	cinder *v1alpha1.Cinder
	// wave is only a guess if placed is false.
	wave   *wave
	placed bool
	// change is the change that this rollout follows. other is the update of the operator if change is a change of the
	// specs, and the reverse. Both may be nil.
	change, other *v1alpha1.ChangeStatus
	// next is a change that waits while the rollout follows the previous one to its end, or nil.
	next *v1alpha1.ChangeStatus
	// values has the values of change. rows has the values of all changes of the Cinder in this run.
	values values
	rows   []row
	// hasFailed says that the Cinder has failed with the values failedWith.
	hasFailed  bool
	failedWith values
	// away says why the Cinder cannot change now.
	away why
}

func newMember(cinder *v1alpha1.Cinder, operatorUpdate bool, records map[uint64]record) *member {
	m := &member{cinder: cinder, change: cinder.Status.Change, other: cinder.Status.OperatorUpdate}
	key := digest(string(cinder.UID))
	m.record, m.recorded = records[key]
	m.Cinder = key
	switch previous := cinder.Status.PreviousChange; {
	case operatorUpdate:
		m.change, m.other = m.other, m.change
	case previous != nil && m.recorded && m.Change == changeDigest(previous.ID):
		m.change, m.next = previous, m.change
	}
	return m
}

// follow sets the change that the rollout tracks for this Cinder.
func (m *member) follow(change *v1alpha1.ChangeStatus) {
	m.change, m.values = change, valuesOf(change)
	m.away = m.whyAway()
}

func (m *member) whyAway() why {
	switch cinder := m.cinder; {
	case cinder.Stopped(), cinder.Status.Stop != nil, m.in(v1alpha1.ChangeStopped):
		return whyCinderStopped
	case cinder.Paused(), cinder.Status.Paused, m.in(v1alpha1.ChangePaused):
		return whyPaused
	case cinder.Status.Reason == v1alpha1.ReasonTargetClusterUnavailable, m.in(v1alpha1.ChangeTargetClusterUnavailable):
		return whyUnreachable
	case !m.placed:
		return whyNoCluster
	case m.releaseHeld():
		return whyUpgradeHeld
	case m.in(v1alpha1.ChangeInvalidWindow):
		return whyInvalidWindow
	case m.change.Waits() && m.change.Rollout != nil && m.change.Rollout.State == v1alpha1.RolloutMissing:
		return whyNoRollout
	}
	return whyNone
}

// recovered reports whether the change before the waiting one has ended, and the Cinder is healthy.
func (m *member) recovered() bool {
	previous := m.cinder.Status.PreviousChange
	ended := previous == nil || previous.State == v1alpha1.ChangeApplied
	servesVolumes := !m.failsTest() && !m.failsRequests()
	return ended && m.healthy() && servesVolumes
}

// noteRequests records whether requests of users fail before the change. Without a report, the flag keeps its value.
func (m *member) noteRequests() {
	if c := m.condition(v1alpha1.ConditionVolumesHealthy); c.Status != metav1.ConditionUnknown {
		m.mark(failingRequests, c.Reason == v1alpha1.ReasonRequestsFailing)
	}
}

// failsRequests reports whether requests fail, and did not when the change began.
func (m *member) failsRequests() bool {
	return m.condition(v1alpha1.ConditionVolumesHealthy).Reason == v1alpha1.ReasonRequestsFailing && !m.has(failingRequests)
}

// upgraded reports whether the Cinder has finished an upgrade in this run. Its spec may be reverted since.
func (m *member) upgraded() bool {
	inChange := m.change != nil && slices.Contains(m.change.Changed, releaseField)
	rows := m.followedRows()
	i := slices.IndexFunc(rows, func(r row) bool { return r.Field == changeDigest(releaseField) })
	installed, wanted := m.cinder.Status.InstalledRelease, m.cinder.Spec.OpenStackRelease
	switch {
	case m.is(past), i < 0 && !inChange:
		return false
	case installed != wanted:
		return installed > wanted
	case i < 0:
		return !m.has(follows) // with follows, the change has aborted the upgrade
	}
	return !rows[i].reverted()
}

func (m *member) in(s v1alpha1.ChangeState) bool { return m.change != nil && m.change.State == s }

func (m *member) is(s state) bool { return m.recorded && m.State == s }

func (m *member) applied() bool { return m.change == nil || m.in(v1alpha1.ChangeApplied) }

func (m *member) otherInProgress() bool {
	return m.other != nil && m.other.State == v1alpha1.ChangeInProgress
}

// failing reports whether the Cinder counts against maxFailures.
func (m *member) failing() bool {
	return m.recorded && !m.has(accepted) && m.unrepaired()
}

func (m *member) image() string { return placement.ImageOf(m.cinder) }

func (m *member) setsImage() bool { return m.change != nil && placement.SetsImage(m.change.Changed) }

// runsImage reports whether the Cinder is healthy with the image of its spec.
func (m *member) runsImage() bool {
	c := m.cinder
	// status.change may lack the last edit, for example if the cluster is unavailable or the pass has ended early.
	// status.schema shows the image that the Cinder really got, except after an aborted upgrade.
	if s := c.Status.Schema; s != nil && s.Release == c.Status.InstalledRelease && s.Image != c.Spec.Image.Reference() {
		return false
	}
	if m.away != whyNone || m.next != nil || !m.healthy() {
		return false
	}
	return !m.change.Waits() || !m.setsImage()
}

func (m *member) condition(typ string) metav1.Condition {
	if c := meta.FindStatusCondition(m.cinder.Status.Conditions, typ); c != nil {
		return *c
	}
	return metav1.Condition{Status: metav1.ConditionUnknown}
}

// ready returns Ready for the current generation, as it would be without the checks of a waiting change.
func (m *member) ready() metav1.Condition {
	ready := m.condition(v1alpha1.ConditionReady)
	ready.Reason = m.cinder.Status.Reason
	if ready.ObservedGeneration != m.cinder.Generation || ready.Reason == v1alpha1.ReasonPending {
		return metav1.Condition{Status: metav1.ConditionUnknown}
	}
	if !slices.ContainsFunc(m.cinder.Status.Conditions, m.cinder.Status.ShowsCheck) {
		return ready
	}
	for _, typ := range v1alpha1.CinderSubConditions() {
		if c := m.condition(typ); c.Status != metav1.ConditionTrue && !m.cinder.Status.ShowsCheck(c) {
			return c
		}
	}
	return metav1.Condition{Status: metav1.ConditionTrue}
}

func (m *member) servicesUp() metav1.Condition {
	if !m.cinder.Spec.ReporterEnabled() {
		return metav1.Condition{Status: metav1.ConditionTrue}
	}
	return m.condition(v1alpha1.ConditionServicesUp)
}

// volumeTypes returns the condition VolumeTypesReady if this run changes the volume types, and otherwise True. Example:
// Cinder refused a volume type last week. That does not fail today's change of the image.
func (m *member) volumeTypes() metav1.Condition {
	const field = "spec.volumeTypes"
	inChange := m.change != nil && slices.Contains(m.change.Changed, field)
	changed := m.hasRow(changeDigest(field)) || inChange
	c := meta.FindStatusCondition(m.cinder.Status.Conditions, v1alpha1.ConditionVolumeTypesReady)
	if c == nil || !changed || m.is(past) {
		return metav1.Condition{Status: metav1.ConditionTrue}
	}
	return *c
}

// lacksLoadBalancer reports whether the Cinder has a load balancer that is not ready. Ready does not include that.
func (m *member) lacksLoadBalancer() bool {
	return m.condition(v1alpha1.ConditionLoadBalancerReady).Status == metav1.ConditionFalse
}

func (m *member) healthy() bool {
	if m.lacksLoadBalancer() {
		return false
	}
	return m.ready().Status == metav1.ConditionTrue && m.servicesUp().Status == metav1.ConditionTrue && m.volumeTypes().Status == metav1.ConditionTrue
}

// unhealthyBefore reports whether the Cinder is already unhealthy while its change waits.
//
// Short symptoms do not count, because the rollout ignores the failure of an unhealthy Cinder. Example: one health check
// of canary times out, and then the change breaks canary. The rollout must still stop. A briefly missing report does not
// count either: all reporters restart after an update of the operator.
func (m *member) unhealthyBefore(now time.Time) bool {
	up := m.servicesUp()
	silent := up.Status == metav1.ConditionUnknown && !up.LastTransitionTime.IsZero() && now.Sub(up.LastTransitionTime.Time) > silenceTime
	at, broken := m.brokenAt()
	brokenByNow := broken && !now.Before(at)
	return brokenByNow || silent
}

// brokenAt returns the time from which the Cinder counts as broken, and false if no condition is False.
func (m *member) brokenAt() (time.Time, bool) {
	if m.lacksLoadBalancer() {
		return time.Time{}, true
	}
	if ready := m.ready(); ready.Status == metav1.ConditionFalse {
		switch ready.Reason {
		case v1alpha1.ReasonReconcileError, v1alpha1.ReasonCapabilityProbeFailed,
			v1alpha1.ReasonConnectionFailed, v1alpha1.ReasonHealthCheckTimeout, v1alpha1.ReasonHealthCheckFailed:
			return ready.LastTransitionTime.Add(graceTime), true
		}
		return time.Time{}, true
	}
	up := m.servicesUp()
	if up.Reason == v1alpha1.ReasonBackendUnknownToScheduler {
		return up.LastTransitionTime.Add(graceTime), true
	}
	return time.Time{}, up.Status == metav1.ConditionFalse
}

// symptom returns the reason of the condition that keeps the Cinder from being healthy.
func (m *member) symptom() string {
	if m.failedInTest() {
		return m.testMessage()
	}
	if m.Why == whyRequests {
		return "VolumesHealthy: " + v1alpha1.ReasonRequestsFailing
	}
	if m.ready().Status != metav1.ConditionTrue || m.has(failedCheck) {
		return "Ready: " + m.cinder.Status.Reason
	}
	if up := m.servicesUp(); up.Status != metav1.ConditionTrue {
		return "ServicesUp: " + up.Reason
	}
	if types := m.volumeTypes(); types.Status != metav1.ConditionTrue {
		return "VolumeTypesReady: " + types.Reason
	}
	if m.lacksLoadBalancer() {
		return "LoadBalancerReady: " + m.condition(v1alpha1.ConditionLoadBalancerReady).Reason
	}
	return "UpToDate: " + m.condition(v1alpha1.ConditionUpToDate).Reason
}

// jobFailure returns which Job of the running change has failed. It ignores a Job that could not connect to the
// database.
func (m *member) jobFailure() why {
	for _, typ := range []string{v1alpha1.ConditionDatabaseReady, v1alpha1.ConditionBackendsReady, v1alpha1.ConditionBackupBackendReady} {
		c := m.condition(typ)
		if c.ObservedGeneration != m.cinder.Generation || m.cinder.Status.CauseOf(typ) == v1alpha1.CauseDatabaseUnreachable || m.cinder.Status.ShowsCheck(c) {
			continue
		}
		switch c.Reason {
		case v1alpha1.ReasonDBSyncFailed, v1alpha1.ReasonExpandFailed, v1alpha1.ReasonMigrateFailed, v1alpha1.ReasonContractFailed,
			v1alpha1.ReasonSchemaEmpty, v1alpha1.ReasonSchemaOlder, v1alpha1.ReasonSchemaNewer:
			return whySchema
		}
		if failure := checkFailures[c.Reason]; failure != whyNone {
			return failure
		}
	}
	return whyNone
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"context"
	"fmt"
	"time"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

const (
	// rolloutNamespace has the Cinders that follow a CinderRollout.
	rolloutNamespace = "production"
	// changedGracePeriod is the change that waits. The API pods show whether they have it.
	changedGracePeriod = int64(77)
)

// updateWithWaitingChanges lets the release store a change that waits for a window, and one that
// waits for a stopped rollout. This tree must hold both until an administrator lets them go.
func (u *operatorUpdate) updateWithWaitingChanges() {
	windowed := harness.Cinder(updateNamespace, "windowed", target)
	// The window opens in about half a year.
	closed := fmt.Sprintf("0 2 1 %d *", time.Now().AddDate(0, 6, 0).Month())
	windowed.Spec.Maintenance = &v1alpha1.MaintenanceSpec{Windows: []v1alpha1.MaintenanceWindow{{Schedule: closed, Duration: "1h"}}}
	u.lab.Namespace(u, rolloutNamespace, u.lab.Hub)
	first, second := harness.Cinder(rolloutNamespace, "first", ""), harness.Cinder(rolloutNamespace, "second", "")
	u.cinders = []*v1alpha1.Cinder{windowed, first, second}
	for _, c := range u.cinders {
		nfs, backup := u.deployWithKeystone(c)
		u.all = append(u.all, nfs, backup, c)
	}
	open := harness.Cinder(updateNamespace, "open", target)
	u.lab.Deploy(u, open)
	u.lab.WaitReady(u, harness.ReadyTimeout, open)
	u.waitHealthy()

	rollout, failed, held := u.stopRollout(first, second)
	u.changeGracePeriod(windowed)
	u.lab.WaitFor(u, harness.ReadyTimeout, windowed, harness.UpToDate(v1alpha1.ReasonWaitingForWindow))
	u.lab.WaitFor(u, harness.ReadyTimeout, held, harness.UpToDate(v1alpha1.ReasonWaitingForWave))
	waiting := []*v1alpha1.Cinder{windowed.DeepCopy(), held.DeepCopy()}
	stopped := rollout.DeepCopy()
	pods := map[*v1alpha1.Cinder]map[types.UID]runningPod{windowed: u.runningPods(windowed), held: u.runningPods(held)}

	u.updateCharts()
	// An update of a CRD ends the watches of its kind, so the histories begin after it.
	cinders := harness.Record[*v1alpha1.Cinder](u, u.lab.Hub, &v1alpha1.CinderList{})
	rollouts := harness.Record[*v1alpha1.CinderRollout](u, u.lab.Hub, &v1alpha1.CinderRolloutList{})
	u.replaceOperator(u.current)
	for _, c := range u.cinders {
		u.waitForPass(c)
	}
	if held.Status.OperatorUpdate != nil {
		// A stopped rollout holds no update of the operator. The new pods get the specs that were applied last.
		u.lab.WaitRollout(u, operatorUpdateRollout(), "restarts the Cinders without a window", func(s *v1alpha1.CinderRolloutStatus) bool {
			return harness.RolloutState(s, failed) == v1alpha1.RolloutCinderUpdated && harness.RolloutState(s, held) == v1alpha1.RolloutCinderUpdated
		})
		delete(pods, held)
	}
	u.waitHealthy()
	u.closeAfterDecision(open)
	// After an edit, the status of the rollout is that of the new operator.
	harness.Change(u, u.lab.Hub, rollout, func(r *v1alpha1.CinderRollout) { r.Spec.ProgressDeadline = "31m" })
	u.lab.WaitRollout(u, rollout, "shows the edit", func(*v1alpha1.CinderRolloutStatus) bool { return true })

	harness.Consistently(u, 3*time.Second, "the changes wait", func(context.Context) error {
		for c, before := range pods {
			if diff := cmp.Diff(before, u.runningPods(c)); diff != "" {
				return fmt.Errorf("the pods of Cinder %s changed (-before +now):\n%s", c.Name, diff)
			}
		}
		return nil
	})
	for _, c := range waiting {
		u.expectGracePeriod(c, false)
		cinders.Replay(u, stillWaits(c))
	}
	u.expectGracePeriod(failed, true)
	rollouts.Replay(u, stillStopped(stopped))

	u.Log("resume the rollout, and open the window")
	harness.Change(u, u.lab.Hub, rollout, func(r *v1alpha1.CinderRollout) {
		metav1.SetMetaDataAnnotation(&r.ObjectMeta, v1alpha1.AnnotationResume, stopped.Status.StopID)
	})
	harness.Change(u, u.lab.Hub, windowed, func(c *v1alpha1.Cinder) { c.Spec.Maintenance.Windows[0].Schedule = "* * * * *" })
	for _, was := range waiting {
		c := was.DeepCopy()
		u.lab.WaitFor(u, 2*harness.ReadyTimeout, c, harness.UpToDate(v1alpha1.ReasonUpToDate))
		if change := c.Status.Change; change == nil || change.ID != was.Status.Change.ID || change.State != v1alpha1.ChangeApplied {
			u.Errorf("Cinder %s has the change %+v, want %s applied", c.Name, change, was.Status.Change.ID)
		}
		u.expectGracePeriod(c, true)
	}
	u.lab.WaitRollout(u, rollout, "ends", func(s *v1alpha1.CinderRolloutStatus) bool {
		return s.Phase == v1alpha1.RolloutIdle && s.RolloutCounts == v1alpha1.RolloutCounts{Updated: 2}
	})
}

// closeAfterDecision checks that the update leaves an API without Keystone open until its spec decides.
func (u *operatorUpdate) closeAfterDecision(c *v1alpha1.Cinder) {
	u.Helper()
	isOpen := func() bool {
		api := &appsv1.Deployment{}
		u.clusterOf(c).Get(u, client.ObjectKeyFromObject(c), api)
		return workload.OpenUndecided(api.Spec.Template)
	}
	u.waitForPass(c)
	if !isOpen() {
		u.Fatalf("the update has closed the API of Cinder %s, and its clients fail", c.Name)
	}
	u.lab.WaitFor(u, harness.ReadyTimeout, c, harness.Want{Type: v1alpha1.ConditionAPIProtected, Status: metav1.ConditionFalse, Message: "spec.api.allowUnauthenticated"})
	u.lab.WaitFor(u, harness.ReadyTimeout, c, harness.UpToDate(v1alpha1.ReasonUpgradeHeld))
	harness.Change(u, u.lab.Hub, c, func(c *v1alpha1.Cinder) { c.Spec.API.AllowUnauthenticated = new(false) })
	u.lab.WaitFor(u, 2*harness.ReadyTimeout, c, harness.UpToDate(v1alpha1.ReasonUpToDate))
	if isOpen() {
		u.Errorf("the API of Cinder %s is still open", c.Name)
	}
}

// stopRollout changes two Cinders in a new rollout, which stops because the first pods hang. The
// failed Cinder then recovers, and the change of the other one is held.
func (u *operatorUpdate) stopRollout(a, b *v1alpha1.Cinder) (r *v1alpha1.CinderRollout, failed, held *v1alpha1.Cinder) {
	u.Helper()
	r = &v1alpha1.CinderRollout{
		Namespace: harness.ClustersNamespace, Name: rolloutNamespace,
		Spec: v1alpha1.CinderRolloutSpec{
			Namespaces: []string{rolloutNamespace}, SettleTime: "1s", ProgressDeadline: "30m",
			Waves: []v1alpha1.RolloutWave{{Name: "all", Soak: "1s"}},
		},
	}
	u.lab.Hub.Create(u, r)
	u.lab.WaitRollout(u, r, "is idle", func(s *v1alpha1.CinderRolloutStatus) bool { return s.Phase == v1alpha1.RolloutIdle })
	release := u.lab.Hub.HoldNewPods(u, servicePodsIn(rolloutNamespace))
	u.changeGracePeriod(a)
	u.changeGracePeriod(b)
	u.lab.WaitRollout(u, r, "begins with one Cinder", func(s *v1alpha1.CinderRolloutStatus) bool {
		return s.RolloutCounts == v1alpha1.RolloutCounts{Updating: 1, Waiting: 1}
	})
	failed, held = a, b
	if harness.RolloutState(&r.Status, a) == v1alpha1.RolloutCinderWaiting {
		failed, held = b, a
	}
	// A Cinder that misses the deadline before its change has begun is skipped, and is no failure.
	u.lab.WaitFor(u, harness.ReadyTimeout, failed, harness.UpToDate(v1alpha1.ReasonChangeInProgress))
	for _, deadline := range []v1alpha1.Duration{"1s", r.Spec.ProgressDeadline} {
		harness.Change(u, u.lab.Hub, r, func(r *v1alpha1.CinderRollout) { r.Spec.ProgressDeadline = deadline })
		u.lab.WaitRollout(u, r, "is stopped", func(s *v1alpha1.CinderRolloutStatus) bool {
			return s.Phase == v1alpha1.RolloutStopped && s.RolloutCounts == v1alpha1.RolloutCounts{Failed: 1, Waiting: 1}
		})
	}
	release()
	u.lab.WaitFor(u, harness.ReadyTimeout, failed, harness.UpToDate(v1alpha1.ReasonUpToDate))
	u.waitHealthy()
	return r, failed, held
}

// waitHealthy waits until all resources are Ready, and all Cinders show their reports.
func (u *operatorUpdate) waitHealthy() {
	u.Helper()
	for _, obj := range u.all {
		u.lab.WaitReady(u, harness.ReadyTimeout, obj)
	}
	for _, c := range u.cinders {
		u.lab.WaitReported(u, c)
	}
}

func (u *operatorUpdate) changeGracePeriod(c *v1alpha1.Cinder) {
	u.Helper()
	harness.Change(u, u.lab.Hub, c, func(c *v1alpha1.Cinder) {
		c.Spec.API = &v1alpha1.APISpec{Deployment: &v1alpha1.DeploymentSpec{TerminationGracePeriodSeconds: new(changedGracePeriod)}}
	})
}

// expectGracePeriod checks that all API pods of a Cinder have the change, or that none has it.
func (u *operatorUpdate) expectGracePeriod(c *v1alpha1.Cinder, changed bool) {
	u.Helper()
	var api []*corev1.Pod
	for _, pod := range u.clusterOf(c).ServicePods(u, c) {
		if pod.Labels["app.kubernetes.io/component"] == "api" {
			api = append(api, pod)
		}
	}
	if len(api) == 0 {
		u.Fatalf("Cinder %s has no API pod", c.Name)
	}
	for _, pod := range api {
		if seconds := ptr.Deref(pod.Spec.TerminationGracePeriodSeconds, 0); (seconds == changedGracePeriod) != changed {
			u.Errorf("the pod %s has a grace period of %d seconds; it must have the change: %t", pod.Name, seconds, changed)
		}
	}
}

// stillWaits returns a check that each version of a Cinder has the waiting change and the applied specs of was.
func stillWaits(was *v1alpha1.Cinder) func(*v1alpha1.Cinder, map[client.ObjectKey]*v1alpha1.Cinder) error {
	return func(c *v1alpha1.Cinder, _ map[client.ObjectKey]*v1alpha1.Cinder) error {
		switch change := c.Status.Change; {
		case c.UID != was.UID:
		case !change.Waits() || change.ID != was.Status.Change.ID:
			return fmt.Errorf("the change is %+v, want %+v", change, was.Status.Change)
		case c.Status.AppliedRevision != was.Status.AppliedRevision:
			return fmt.Errorf("the applied revision is %s, want %s", c.Status.AppliedRevision, was.Status.AppliedRevision)
		}
		return nil
	}
}

// stillStopped returns a check that each version of a rollout has the stop and the counts of was.
func stillStopped(was *v1alpha1.CinderRollout) func(*v1alpha1.CinderRollout, map[client.ObjectKey]*v1alpha1.CinderRollout) error {
	return func(r *v1alpha1.CinderRollout, _ map[client.ObjectKey]*v1alpha1.CinderRollout) error {
		s, want := &r.Status, &was.Status
		if r.UID == was.UID && (s.Phase != want.Phase || s.StopID != want.StopID || s.StopCause != want.StopCause || s.RolloutCounts != want.RolloutCounts) {
			return fmt.Errorf("the status is %+v, want %+v", s, want)
		}
		return nil
	}
}

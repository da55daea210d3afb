// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package plugin_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// In this file no operator runs: the tests write each status, so that they can hold it at any point.

// newRollout creates the CinderRollout production in a namespace.
func newRollout(t *testing.T, namespace string, status v1alpha1.CinderRolloutStatus) *v1alpha1.CinderRollout {
	t.Helper()
	r := &v1alpha1.CinderRollout{Namespace: namespace, Name: "production"}
	r.Spec.Namespaces = []string{"*"}
	lab.Hub.Create(t, r)
	t.Cleanup(func() { lab.Remove(t, r) })
	setRollout(t, r, status)
	return r
}

func setRollout(t *testing.T, r *v1alpha1.CinderRollout, status v1alpha1.CinderRolloutStatus) {
	t.Helper()
	lab.Hub.Get(t, client.ObjectKeyFromObject(r), r)
	r.Status = status
	r.Status.ObservedGeneration = r.Generation
	if err := lab.Hub.Client.Status().Update(t.Context(), r); err != nil {
		t.Fatal(err)
	}
}

func inPhase(phase v1alpha1.RolloutPhase, message string) v1alpha1.CinderRolloutStatus {
	ready := metav1.Condition{Type: v1alpha1.ConditionReady, Status: metav1.ConditionTrue, Reason: string(phase), Message: message, LastTransitionTime: metav1.Now()}
	status := v1alpha1.CinderRolloutStatus{Phase: phase, Wave: "europe"}
	switch phase {
	case v1alpha1.RolloutStopped:
		ready.Status, status.StopID = metav1.ConditionFalse, "stop-1"
	case v1alpha1.RolloutWaitingForApproval:
		status.ApprovalID = "approval-1"
	}
	status.Conditions = []metav1.Condition{ready}
	return status
}

// stoppedIn returns a status with a Cinder in each state.
func stoppedIn(namespace string) v1alpha1.CinderRolloutStatus {
	status := inPhase(v1alpha1.RolloutStopped, "1 Cinder of wave europe has failed")
	status.RolloutCounts = v1alpha1.RolloutCounts{Waiting: 2, Updated: 2, Failed: 1, Skipped: 1}
	status.LastRun = &v1alpha1.RolloutRun{
		StartTime: metav1.Now(), EndTime: new(metav1.Now()), Result: v1alpha1.RolloutHadFailures,
		FirstFailure: "Cinder " + namespace + "/paris is not ready", Updated: 7, Skipped: 1,
	}
	status.Waves = []v1alpha1.RolloutWaveStatus{
		{Name: "canary", Cinders: 1, Updated: 1},
		{Name: "europe", Cinders: 4, Waiting: 1, Updated: 1, Failed: 1, Skipped: 1},
		{Name: "rest", Cinders: 3, Waiting: 1},
	}
	for _, c := range [][4]string{
		{"lab", "canary", "Updated"}, {"berlin", "europe", "Updated"}, {"oslo", "europe", "Waiting"}, {"rome", "europe", "Skipped", "the Cinder is paused"},
		{"paris", "europe", "Failed", "the image\ndoes not exist"}, {"tokyo", "rest", "Waiting"},
	} {
		status.Cinders = append(status.Cinders, v1alpha1.RolloutCinderStatus{
			Namespace: namespace, Name: c[0], Wave: c[1], State: v1alpha1.RolloutCinderState(c[2]), Reason: c[3], Change: "change-1", Since: metav1.Now(),
		})
	}
	return status
}

// expect checks the exit code of a command, and a part of its output.
func expect(t *testing.T, got result, code int, text string) {
	t.Helper()
	if got.Code != code || !strings.Contains(got.both(), text) {
		t.Errorf("got %d:\n%s\nwant %d and %q", got.Code, got.both(), code, text)
	}
}

// answer runs a command. When the command has set the annotation to the value, it calls operator.
func answer(t *testing.T, obj client.Object, key, value string, operator func(), args ...string) result {
	t.Helper()
	ended := make(chan result, 1)
	go func() { ended <- run(t, args...) }()
	awaitAnnotation(t, obj, key, value)
	operator()
	return <-ended
}

func awaitAnnotation(t *testing.T, obj client.Object, key, value string) {
	t.Helper()
	harness.Eventually(t, 30*time.Second, "the command sets "+key, func(ctx context.Context) error {
		err := lab.Hub.Client.Get(ctx, client.ObjectKeyFromObject(obj), obj)
		if err == nil && obj.GetAnnotations()[key] != value {
			err = errors.New("its value is " + obj.GetAnnotations()[key])
		}
		return err
	})
}

func TestRolloutStatus(t *testing.T) {
	// The operators of other tests leave their own rollout in the namespace of the registrations.
	if err := lab.Hub.Client.DeleteAllOf(t.Context(), &v1alpha1.CinderRollout{}, client.InNamespace(harness.ClustersNamespace)); err != nil {
		t.Fatal(err)
	}
	r := newRollout(t, harness.ClustersNamespace, stoppedIn("openstack"))
	for file, args := range map[string][]string{"list.txt": nil, "stopped.txt": {"production"}, "stopped.json": {"production", "-o", "json"}} {
		got := run(t, append([]string{"rollout", "status"}, args...)...)
		expect(t, got, cli.ExitOK, "production")
		golden(t, "rollout/"+file, got.both())
	}
	if got := run(t, "health").Out; !strings.Contains(got, "Warning: CinderRollout c5c3-clusters/production is stopped: 1 Cinder of wave europe has failed") {
		t.Errorf("health says:\n%s", got)
	}
	expect(t, run(t, "__complete", "rollout", "approve", "p"), cli.ExitOK, "production\n")
	expect(t, run(t, "rollout", "status", "other"), cli.ExitFailed, `"other" not found in namespace c5c3-clusters`)
	expect(t, run(t, "rollout", "status", "--as", "tenant"), cli.ExitFailed, "Rollouts are for the administrators")
	expect(t, run(t, "rollout", "aprove", "production"), cli.ExitFailed, "unknown command")

	for phase, code := range map[v1alpha1.RolloutPhase]int{v1alpha1.RolloutIdle: 0, v1alpha1.RolloutStopped: 2, v1alpha1.RolloutWaitingForApproval: 3} {
		setRollout(t, r, inPhase(phase, "why"))
		expect(t, run(t, "rollout", "status", "production", "--wait"), code, "CinderRollout production is "+string(phase))
	}
	setRollout(t, r, inPhase(v1alpha1.RolloutSoaking, "why"))
	expect(t, run(t, "rollout", "status", "production", "--wait", "--timeout", "10ms"), cli.ExitFailed, "timed out after 10ms: CinderRollout production is Soaking")
}

func TestRolloutApprove(t *testing.T) {
	ns := lab.Namespace(t, "rollout-approve")
	withChanges(t, ns, "oslo", waiting("change-1", v1alpha1.ChangeWaitingForWave), nil)
	r := newRollout(t, ns, inPhase(v1alpha1.RolloutIdle, "no change waits"))
	approve := []string{"rollout", "approve", "production", "-n", ns}
	expect(t, run(t, approve...), cli.ExitFailed, "nothing to approve: CinderRollout production is Idle")

	status := inPhase(v1alpha1.RolloutWaitingForApproval, "wave europe needs an approval")
	status.Cinders = stoppedIn(ns).Cinders
	status.Cinders[2].NeedsApproval, status.Cinders[3].NeedsApproval, status.Waiting = true, true, 300
	setRollout(t, r, status)
	golden(t, "rollout/approve-dry-run.txt", run(t, append(approve, "--dry-run")...).both())
	expect(t, run(t, append(approve, "--id", "approval-0")...), cli.ExitFailed, "asks for the approval approval-1")
	viewer(t, "approver")
	expect(t, run(t, append(approve, "--as", "approver")...), cli.ExitFailed, "Ask an administrator")
	if lab.Hub.Get(t, client.ObjectKeyFromObject(r), r); len(r.Annotations) > 0 {
		t.Fatalf("annotations without an approval: %v", r.Annotations)
	}

	status.ApprovalID = "approval-2"
	got := answer(t, r, v1alpha1.AnnotationApprove, "approval-1", func() {
		// The phase is from before the approval, so a wait must not end with it.
		expect(t, run(t, "rollout", "status", "production", "-n", ns, "--wait", "--timeout", "10ms"), cli.ExitFailed, "Waiting for the operator")
		setRollout(t, r, status)
	}, approve...)
	expect(t, got, cli.ExitFailed, "has other changes by now")
	got = answer(t, r, v1alpha1.AnnotationApprove, "approval-2", func() { setRollout(t, r, inPhase(v1alpha1.RolloutProgressing, "")) }, approve...)
	expect(t, got, cli.ExitOK, "CinderRollout production is approved.")
	if r.Generation != 1 {
		t.Errorf("the spec has the generation %d", r.Generation)
	}
}

func TestRolloutSuspendAndResume(t *testing.T) {
	ns := lab.Namespace(t, "rollout-suspend")
	r := newRollout(t, ns, inPhase(v1alpha1.RolloutProgressing, ""))
	resume := []string{"rollout", "resume", "production", "-n", ns}
	expect(t, run(t, resume...), cli.ExitFailed, "nothing to resume")

	suspended := inPhase(v1alpha1.RolloutSuspended, "")
	suspended.StopID = "stop-1"
	got := answer(t, r, v1alpha1.AnnotationSuspended, "true", func() { setRollout(t, r, suspended) }, "rollout", "suspend", "production", "-n", ns)
	expect(t, got, cli.ExitOK, "Next: kubectl cinder rollout resume production -n "+ns)

	got = answer(t, r, v1alpha1.AnnotationSuspended, "", func() { setRollout(t, r, stoppedIn(ns)) }, resume...)
	expect(t, got, cli.ExitFailed, "CinderRollout production is stopped")
	if len(r.Annotations) > 0 {
		t.Errorf("the end of the suspension accepted failures that nobody has seen: %v", r.Annotations)
	}

	got = answer(t, r, v1alpha1.AnnotationResume, "stop-1", func() { setRollout(t, r, inPhase(v1alpha1.RolloutProgressing, "")) }, resume...)
	expect(t, got, cli.ExitOK, "the image does not exist")
}

func TestRolloutStatus_AnotherRolloutSuspendsTheOperatorUpdate(t *testing.T) {
	ns := lab.Namespace(t, "rollout-held")
	newRollout(t, ns, inPhase(v1alpha1.RolloutIdle, ""))
	expect(t, run(t, "rollout", "suspend", "production", "-n", ns, "--wait=false"), cli.ExitOK, "is suspended")
	update := &v1alpha1.CinderRollout{Namespace: ns, Name: v1alpha1.OperatorUpdateRollout}
	update.Spec.Namespaces = []string{"*"}
	lab.Hub.Create(t, update)
	t.Cleanup(func() { lab.Remove(t, update) })
	setRollout(t, update, inPhase(v1alpha1.RolloutSuspended, ""))
	const next = "Next: kubectl cinder rollout resume production"
	expect(t, run(t, "rollout", "status", update.Name, "-n", ns, "--wait", "--timeout", "30s"), 3, next)
	expect(t, run(t, "rollout", "resume", update.Name, "-n", ns), cli.ExitFailed, next)
}

func TestRolloutAndApplyNow_WithTheOperator(t *testing.T) {
	edge := lab.Targets["edge-1"]
	ns := lab.Namespace(t, "rollout-operator", edge)
	r := &v1alpha1.CinderRollout{Namespace: harness.ClustersNamespace, Name: "live"}
	r.Spec = v1alpha1.CinderRolloutSpec{Namespaces: []string{ns}, SettleTime: "0s", Waves: []v1alpha1.RolloutWave{{Name: "all", Approval: v1alpha1.ApprovalRequired}}}
	lab.Hub.Create(t, r)
	t.Cleanup(func() { lab.Remove(t, r) })
	lab.StartOperator(t, harness.QuickProbes()...)
	lab.Register(t, "edge-1", edge)
	cinder := harness.Cinder(ns, "cinder", "edge-1")
	lab.Deploy(t, cinder)
	lab.WaitReady(t, harness.ReadyTimeout, cinder)
	edit := func(value string) {
		lab.Run(t, "kubectl", harness.HubName, "--", "patch", "cinder", "cinder", "-n", ns, "--type=merge", "-p", `{"spec":{"extraConfig":{"DEFAULT":{"quota_volumes":"`+value+`"}}}}`)
	}

	edit("11")
	harness.Eventually(t, time.Minute, "the rollout needs an approval", func(context.Context) error {
		if got := run(t, "rollout", "status", "live", "--wait", "--timeout", "1m"); got.Code != 3 {
			return errors.New(got.both())
		}
		return nil
	})
	viewer(t, "reviewer")
	expect(t, run(t, "rollout", "approve", "live", "--dry-run", "--as", "reviewer"), cli.ExitOK, "quota_volumes: <unknown> -> \"11\"\n  Its old values are unknown")
	expect(t, run(t, "rollout", "approve", "live"), cli.ExitOK, ":\n  spec.extraConfig.DEFAULT.quota_volumes: <unset> -> \"11\"\n  It does not migrate the database.")
	expect(t, run(t, "rollout", "status", "live", "--wait", "--timeout", "3m"), cli.ExitOK, "[##########]")

	expect(t, run(t, "rollout", "suspend", "live"), cli.ExitOK, "is suspended")
	edit("12")
	expect(t, run(t, "apply-now", "cinder", "-n", ns), cli.ExitOK, "restarts: api")
	expect(t, run(t, "status", "cinder", "-n", ns, "--wait", "--timeout", "3m"), cli.ExitOK, "UpToDate is True")
	expect(t, run(t, "rollout", "resume", "live"), cli.ExitOK, "is resumed")
}

func waiting(id string, state v1alpha1.ChangeState) *v1alpha1.ChangeStatus {
	return &v1alpha1.ChangeStatus{ID: id, State: state, Since: metav1.Now(), Changed: []string{"spec.image"}, Restarts: []string{"api", "volume-nfs"}}
}

// withChanges creates a ready Cinder with a change and an operator update. Each may be nil.
func withChanges(t *testing.T, namespace, name string, change, update *v1alpha1.ChangeStatus) *v1alpha1.Cinder {
	t.Helper()
	status := v1alpha1.CinderStatus{Change: change, OperatorUpdate: update, InstalledRelease: "2026.1", Conditions: []metav1.Condition{
		{Type: v1alpha1.ConditionReady, Status: metav1.ConditionTrue, Reason: v1alpha1.ReasonAllReady, ObservedGeneration: 1, LastTransitionTime: metav1.Now()},
	}}
	if change != nil && change.State != v1alpha1.ChangeApplied {
		status.Conditions = append(status.Conditions, metav1.Condition{
			Type: v1alpha1.ConditionUpToDate, Status: metav1.ConditionFalse, Reason: string(change.State), Message: "the words of the operator", LastTransitionTime: metav1.Now(),
		})
	}
	cinder := harness.Cinder(namespace, name, "")
	cinder.Annotations = nil
	withStatus(t, cinder, status)
	return cinder
}

func TestStatus_AWaitingChangeIsNoFault(t *testing.T) {
	ns := lab.Namespace(t, "status-change")
	change := waiting("change-1", v1alpha1.ChangeWaitingForWindow)
	change.Until = new(metav1.Now())
	withChanges(t, ns, "waits", change, &v1alpha1.ChangeStatus{ID: "update-1", State: v1alpha1.ChangeWaitingForWave, Restarts: []string{"scheduler"}})
	withChanges(t, ns, "runs", waiting("change-2", v1alpha1.ChangeInProgress), nil)
	withChanges(t, ns, "done", waiting("change-3", v1alpha1.ChangeApplied), nil)
	withChanges(t, ns, "invalid", waiting("change-4", v1alpha1.ChangeInvalidWindow), nil)

	golden(t, "status/changes.txt", run(t, "status", "-n", ns).Out)
	golden(t, "status/change.txt", run(t, "status", "waits", "-n", ns).Out)
	golden(t, "status/change-json.txt", run(t, "status", "waits", "-n", ns, "-o", "json").Out)
	expect(t, run(t, "status", "waits", "-n", ns, "--wait"), cli.ExitOK, "is ready, but its change is not applied: it waits for a maintenance window, until ")
	expect(t, run(t, "status", "runs", "-n", ns, "--wait", "--timeout", "2s"), cli.ExitFailed, "2s")
	lab.Run(t, "kubectl", harness.HubName, "--", "patch", "cinder", "invalid", "-n", ns, "--type=merge", "-p",
		`{"spec":{"maintenance":{"windows":[{"schedule":"at night","duration":"1h"}]}}}`)
	if got := run(t, "health").Out; strings.Contains(got, ns+"/waits") || !strings.Contains(got, "Warning: Cinder "+ns+"/invalid has an invalid maintenance window") {
		t.Errorf("health says:\n%s", got)
	}
}

func TestApplyNow(t *testing.T) {
	ns := lab.Namespace(t, "apply-now")
	update := func() *v1alpha1.ChangeStatus { return waiting("update-1", v1alpha1.ChangeWaitingForWave) }
	applyNow := func(name string, args ...string) []string {
		return append([]string{"apply-now", name, "-n", ns}, args...)
	}

	withChanges(t, ns, "done", waiting("change-1", v1alpha1.ChangeApplied), nil)
	expect(t, run(t, applyNow("done")...), cli.ExitFailed, "nothing waits")
	withChanges(t, ns, "held", waiting("change-1", v1alpha1.ChangeUpgradeHeld), nil)
	expect(t, run(t, applyNow("held")...), cli.ExitFailed, "cannot begin: the upgrade is held")
	withChanges(t, ns, "update", nil, update())
	expect(t, run(t, applyNow("update")...), cli.ExitFailed, "only its operator update waits")
	edited := withChanges(t, ns, "edited", waiting("change-1", v1alpha1.ChangeWaitingForWindow), nil)
	lab.Run(t, "kubectl", harness.HubName, "--", "patch", "cinder", edited.Name, "-n", ns, "--type=merge", "-p", `{"spec":{"maintenance":{"waitForIdle":"1h"}}}`)
	expect(t, run(t, applyNow("edited", "--timeout", "10ms")...), cli.ExitFailed, "waiting for the operator to read the spec")

	both := withChanges(t, ns, "both", waiting("change-1", v1alpha1.ChangeWaitingForWindow), update())
	golden(t, "apply-now-dry-run.txt", run(t, applyNow("both", "--dry-run")...).both())
	if lab.Hub.Get(t, client.ObjectKeyFromObject(both), both); len(both.Annotations) > 0 {
		t.Fatalf("a dry run has set %v", both.Annotations)
	}
	becomes := func(change *v1alpha1.ChangeStatus) func() {
		return func() {
			both.Status.Change = change
			if err := lab.Hub.Client.Status().Update(t.Context(), both); err != nil {
				t.Error(err)
			}
		}
	}
	got := answer(t, both, v1alpha1.AnnotationApplyNow, "change-1", becomes(waiting("change-2", v1alpha1.ChangeWaitingForWindow)), applyNow("both")...)
	expect(t, got, cli.ExitFailed, "was edited or reverted")
	expect(t, run(t, applyNow("both", "--operator-update", "--wait=false")...), cli.ExitOK, "The change still waits")
	got = answer(t, both, v1alpha1.AnnotationApplyNow, "change-2,update-1", becomes(waiting("change-2", v1alpha1.ChangeInProgress)), applyNow("both")...)
	expect(t, got, cli.ExitOK, "It has begun")
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

const (
	checkRuns  = v1alpha1.ReasonImageCheckInProgress
	checkFails = v1alpha1.ReasonImageCheckFailed
	checkEnded = ""
)

func (f *fleet) check(reason string) { f.checkOf("a1", reason) }

// checkOf shows a check of a waiting change whose turn has come, or its end.
func (f *fleet) checkOf(name, reason string) {
	c := f.cinder(name)
	for _, typ := range v1alpha1.CinderSubConditions() {
		f.setCondition(name, typ, isTrue, "Test")
	}
	if reason == checkEnded {
		f.health(name, isTrue, isTrue)
		if c.Status.Change.Waits() {
			c.Status.Change.State, c.Status.Change.WaitsFor = v1alpha1.ChangeWaitingForWave, nil
		}
		return
	}
	check := &v1alpha1.ChangeCheck{Object: "Cinder", Failed: strings.HasSuffix(reason, "Failed"), Condition: v1alpha1.ConditionDatabaseReady}
	c.Status.Change.WaitsFor = []v1alpha1.ChangeWait{{Reason: reason, Check: check}}
	f.health(name, isFalse, isTrue)
	f.setCondition(name, check.Condition, isFalse, reason)
	c.Status.Reason = reason
}

// hold gives an edit to the Cinders, and lets only a check hold it when a1 has its go-ahead.
func (f *fleet) hold(names, fields, reason string) {
	f.edit(names, fields)
	f.wait(settle)
	f.set("a1", v1alpha1.ChangeUpgradeHeld)
	f.check(reason)
	f.decide()
}

// split begins and applies the change of a1 without one field, which a running check holds as the next change.
func (f *fleet) split(field string) {
	s, status := f.specsOf("a1"), &f.cinder("a1").Status
	rest, kept := status.Change, s.applied[field]
	f.set("a1", v1alpha1.ChangeApplied)
	s.applied[field] = kept
	rest.Changed = slices.DeleteFunc(rest.Changed, func(name string) bool { return name == "spec."+field })
	rest.Values = slices.DeleteFunc(rest.Values, func(v v1alpha1.ChangedValue) bool { return v.Field == "spec."+field })
	f.editRunning("a1", "")
	f.check(checkRuns)
	f.decide()
}

func TestDecide_Checks(t *testing.T) {
	stories := []story{
		{"a check before the turn is ignored", "a1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.change("a1", "bad")
			f.cinder("a1").Status.Change.WaitsFor = []v1alpha1.ChangeWait{{Reason: checkFails, Check: &v1alpha1.ChangeCheck{Failed: true}}}
			f.wait(settle)
			f.want(progressing, "a1")
		}},
		{"a next change that cannot begin is no promise of a repair", "a1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.hold("a1", "image=next", checkFails)
			f.edit("a1", "image=earlier")
			f.check(checkEnded)
			f.set("a1", v1alpha1.ChangeUpgradeHeld)
			f.decide()
			if message := f.rollout.Status.Conditions[0].Message; !strings.Contains(message, "cannot begin") {
				f.Errorf("the rollout says: %s", message)
			}
		}},
		{"a running check keeps the slot, and is no bad health", "a1 a2 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.hold("a1 a2 b1", "image=new", checkRuns)
			f.wait(time.Minute)
			f.want(progressing, "a1")
			f.check(checkEnded)
			f.begin("a1")
			f.wait(defaultProgressDeadline)
			f.want(stopped, "")
		}},
		{"a held release is skipped", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.hold("a1 b1", "image=new", checkRuns)
			change := f.cinder("a1").Status.Change
			change.WaitsFor = append(change.WaitsFor, v1alpha1.ChangeWait{Reason: v1alpha1.ReasonUpgradeHeld})
			f.wait(day)
			f.want(approving, "")
			f.wantCounts(counts{Waiting: 1, Skipped: 1})
		}},
		{"a check that hangs fails at the deadline, also after the window", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.hold("a1 b1", "image=typo", checkRuns)
			f.set("a1", v1alpha1.ChangeWaitingForWindow)
			f.wait(defaultProgressDeadline - time.Second)
			f.want(progressing, "a1")
			f.wait(day)
			f.want(stopped, "a1")
			f.wantMessage("has not passed within the progress deadline; fix")
		}},
		{"a Cinder that is unhealthy beside its check is no failure", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.hold("a1 b1", "image=new", checkRuns)
			f.check(checkFails)
			f.setCondition("a1", v1alpha1.ConditionSchedulerReady, isFalse, "Test")
			f.wait(day)
			f.wantCounts(counts{Waiting: 1, Skipped: 1})
		}},
		{"a corrected edit is a repair", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.hold("a1 b1", "image=bad", checkFails)
			f.change("a1 b1", "fixed")
			f.check(checkEnded)
			f.want(stopped, "a1")
			f.apply("a1")
			f.wait(settle)
			f.want(progressing, "b1")
		}},
		{"an edit that leaves the check failed is none", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.hold("a1 b1", "image=bad", checkFails)
			f.edit("a1 b1", "debug=on")
			f.check(checkFails)
			f.wait(day)
			f.want(stopped, "")
			f.wantMessage("has left the failed check as it was")
			f.change("a1 b1", "fixed")
			f.check(checkEnded)
			f.wait(settle)
			f.want(stopped, "a1")
		}},
		{"after a resume, such an edit waits for its wave", "a1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.hold("a1", "image=bad", checkFails)
			f.resume()
			f.want(idle, "a1")
			f.edit("a1", "debug=on")
			f.check(checkFails)
			f.want(settling, "")
			f.wait(settle)
			f.want(idle, "a1")
		}},
		{"a check that passes later lets the rollout go on, also with regional values", "a1 b1 r1", func(f *fleet, a, _ *v1alpha1.RolloutWave) {
			a.Soak = "10m"
			f.edit("r1", "host=r")
			f.hold("a1 b1", "host=a", checkFails)
			f.check(checkEnded)
			f.want(stopped, "a1")
			f.wantMessage("the check has passed since")
			f.apply("a1")
			f.want(stopped, "")
			f.wait(10 * time.Minute)
			f.want(progressing, "b1")
			f.apply("b1")
			f.want(progressing, "r1")
		}},
		{"a resume accepts the check, and not a later failure", "a1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.hold("a1", "image=bad", checkFails)
			f.resume()
			f.decide()
			f.check(checkEnded)
			f.begin("a1")
			f.want(progressing, "")
			f.wait(defaultProgressDeadline)
			f.want(stopped, "")
		}},
		{"a revert ends the stop, and the failed values stay suspect", "a1 a2", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.hold("a1 a2", "image=bad", checkFails)
			f.change("a1", "old")
			f.check(checkEnded)
			f.want(approving, "")
			f.wantMessage("a change that has stopped this rollout")
			f.change("a2", "old")
			f.want(idle, "")
		}},
		{"a change that goes back to waiting has not tried its values", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.edit("a1 b1", "image=new debug=on")
			f.wait(settle)
			f.cinder("a1").Status.Change.State = v1alpha1.ChangeInProgress
			f.decide()
			f.set("a1", v1alpha1.ChangeUpgradeHeld)
			f.decide()
			f.change("a1", "old")
			f.wait(settle)
			f.apply("a1")
			f.want(approving, "")
			f.wantMessage("has taken and kept")
		}},
		{"the check of a spec does not fail an update of the operator", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.hold("a1", "image=bad", checkFails)
			f.updateOperator()
			f.wait(settle)
			f.set("a1", v1alpha1.ChangeInProgress)
			f.want(progressing, "")
			f.set("a1", v1alpha1.ChangeApplied)
			f.wait(time.Minute)
			f.want(progressing, "b1")
		}},
	}
	for reason, text := range map[string]string{checkFails: "image", v1alpha1.ReasonDataCheckFailed: "data", v1alpha1.ReasonDBBackupFailed: "database"} {
		stories = append(stories, story{reason + " stops the rollout, also after the window", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.hold("a1 b1", "image=bad", reason)
			f.want(stopped, "a1")
			f.set("a1", v1alpha1.ChangeWaitingForWindow)
			f.wait(2 * longestWait)
			f.wantMessage(fmt.Sprintf("of its %s has failed; fix", text))
		}})
	}
	for _, typ := range []string{v1alpha1.ConditionDatabaseReady, v1alpha1.ConditionBackendsReady, v1alpha1.ConditionBackupBackendReady} {
		stories = append(stories, story{"missing data in " + typ + " fails a running change", "a1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.edit("a1", "host=a")
			f.wait(settle)
			f.setCondition("a1", typ, metav1.ConditionFalse, v1alpha1.ReasonDataCheckFailed)
			f.begin("a1")
			f.wantMessage("the check of its data has failed")
		}})
	}
	tell(t, stories)
}

func TestDecide_TheHeldRemainderOfACommit(t *testing.T) {
	const soak = 10 * time.Minute
	// Each region has a host of its own, and that of a1 is held.
	start := func(f *fleet) {
		f.rollout.Spec.Waves[0].Soak = "10m"
		f.edit("a1", "debug=on host=a")
		f.edit("b1", "debug=on host=b")
		f.wait(settle)
		f.split("host")
		f.want(inSoak, "")
	}
	revert := func(f *fleet) {
		status := &f.cinder("a1").Status
		f.edit("a1", "host=")
		status.Change, status.PreviousChange = status.PreviousChange, nil
		f.check(checkEnded)
	}
	succeed := func(f *fleet) {
		f.Helper()
		f.apply("a1")
		f.wait(soak)
		f.want(progressing, "b1")
	}
	stories := []story{
		{"is the next change when its check passes", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			start(f)
			f.wait(soak)
			f.check(checkEnded)
			f.want(progressing, "a1")
			succeed(f)
		}},
		{"is no evidence if it is reverted", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			start(f)
			revert(f)
			f.wait(day)
			f.want(approving, "")
		}},
		{"fails if its check hangs", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			start(f)
			f.wait(soak + defaultProgressDeadline)
			f.want(stopped, "a1")
		}},
	}
	for name, repair := range map[string]func(*fleet){
		"a later pass": func(f *fleet) { f.check(checkEnded); f.want(stopped, "a1"); succeed(f) },
		"a corrected edit": func(f *fleet) {
			f.edit("a1 b1", "host=fixed")
			f.check(checkEnded)
			f.want(stopped, "a1")
			succeed(f)
		},
		"a revert": func(f *fleet) { revert(f); f.edit("b1", "host="); f.wait(soak); f.want(progressing, "b1") },
	} {
		stories = append(stories, story{"stops the rollout until " + name, "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			start(f)
			f.check(v1alpha1.ReasonDataCheckFailed)
			f.want(stopped, "")
			f.wantMessage("the check of its data has failed; fix")
			repair(f)
		}})
	}
	tell(t, stories)
}

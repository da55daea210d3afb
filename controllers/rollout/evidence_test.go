// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// apply lets changes begin and succeed that have, or need, no go-ahead.
func (f *fleet) apply(names string) {
	f.begin(names)
	f.finish(names)
}

// failWith lets a1 fail with an edit that waits at these Cinders.
func (f *fleet) failWith(names, fields string) {
	f.Helper()
	f.edit(names, fields)
	f.wait(settle)
	f.begin("a1")
	f.wait(defaultProgressDeadline)
	f.want(stopped, "")
}

// pauseUnread shows the change of a paused Cinder, whose values the operator does not compare.
func (f *fleet) pauseUnread(name string) {
	f.set(name, v1alpha1.ChangePaused)
	f.cinder(name).Status.Change.Values = nil
}

// editRunning gives a Cinder a change that waits behind its running one.
func (f *fleet) editRunning(name, fields string) {
	running := f.cinder(name).Status.Change
	f.edit(name, fields)
	f.cinder(name).Status.PreviousChange = running
}

// dropNext reverts the change that waits behind the running one.
func (f *fleet) dropNext(name string) {
	status := &f.cinder(name).Status
	status.Change, status.PreviousChange = status.PreviousChange, nil
}

func TestDecide_Evidence(t *testing.T) {
	tell(t, []story{
		{"a change for one region needs no canary", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.edit("b1", "debug=on")
			f.wait(settle)
			f.want(progressing, "b1")
		}},
		{"but it needs a healthy one", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.disconnect("a1")
			f.edit("b1", "debug=on")
			f.wait(day)
			f.want(approving, "")
			f.wantMessage("wave a has no healthy Cinder")
			f.health("a1", isTrue, isTrue)
			f.want(progressing, "b1")
		}},
		{"an empty wave is no evidence", "b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.change("b1", "new")
			f.wait(day)
			f.wantMessage("wave a has no Cinder")
			f.overrule()
			f.want(progressing, "b1")
		}},
		{"nor for an update of the operator", "b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.updateOperator()
			f.wait(day)
			f.overrule()
			f.want(progressing, "b1")
		}},
		{"regions may have values of their own", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.edit("a1", "host=a")
			f.edit("b1", "host=b")
			f.wait(settle)
			f.apply("a1")
			f.want(progressing, "b1")
		}},
		{"a canary that is reverted while it waits", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.edit("a1 b1", "debug=on")
			f.want(settling, "")
			f.edit("a1", "debug=")
			f.wait(day)
			f.want(approving, "")
			f.rollout.Spec.Waves[0].Name = "renamed"
			f.want(approving, "")
		}},
		{"a canary that is reverted before it fails", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.edit("a1 b1", "debug=on")
			f.wait(settle)
			f.begin("a1")
			f.edit("a1", "debug=")
			f.apply("a1")
			f.want(approving, "")
			f.edit("a1", "other=1")
			f.wait(settle)
			f.apply("a1")
			f.want(approving, "")
		}},
		{"a canary whose change ends without its held upgrade", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.change("a1 b1", "new")
			f.wait(settle)
			f.begin("a1")
			f.specsOf("a1").applied["image"] = "old"
			f.editRunning("a1", "image=new")
			f.set("a1", v1alpha1.ChangeUpgradeHeld)
			ended := f.cinder("a1").Status.PreviousChange
			ended.State, ended.Changed, ended.Values = v1alpha1.ChangeApplied, nil, nil
			f.health("a1", isTrue, isTrue)
			f.wait(day)
			f.want(approving, "")
			f.set("a1", v1alpha1.ChangeWaitingForWave)
			f.wait(settle)
			f.apply("a1")
			f.want(progressing, "b1")
		}},
		{"a canary that is reverted after its success takes the go-ahead back", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.edit("a1 b1", "debug=on")
			f.wait(settle)
			f.apply("a1")
			f.want(progressing, "b1")
			f.edit("a1", "debug=")
			f.want(settling, "")
			f.apply("a1")
			f.want(approving, "")
		}},
		{"a revert is evidence for the same revert", "a1 b1 r1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.edit("a1 b1 r1", "debug=on")
			f.wait(settle)
			f.apply("a1")
			f.apply("b1")
			f.edit("a1 b1 r1", "debug=")
			f.wait(settle)
			f.apply("a1")
			f.want(progressing, "b1")
		}},
		{"a reverted canary has had a change, also for another field", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.failWith("a1", "debug=on")
			f.edit("b1", "host=b")
			f.edit("a1", "debug=")
			f.apply("a1")
			f.wait(day)
			f.want(approving, "")
		}},
		{"the success of another change does not replace the canary", "a1 a2 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.edit("a1 b1", "debug=on")
			f.set("a1", v1alpha1.ChangePaused)
			f.edit("a2", "host=a")
			f.wait(settle)
			f.apply("a2")
			f.want(approving, "")
		}},
		{"a fix before the deadline is evidence only together with the fix", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.edit("a1 b1", "debug=on")
			f.wait(settle)
			f.begin("a1")
			f.edit("a1", "memory=more")
			f.apply("a1")
			f.want(approving, "")
			f.edit("b1", "memory=more")
			f.wait(settle)
			f.want(progressing, "b1")
		}},
		{"nor if the values of the paused canary are unknown", "a1 a2 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.edit("a1 b1", "debug=on")
			f.pauseUnread("a1")
			f.edit("a2", "host=a")
			f.wait(settle)
			f.apply("a2")
			f.want(approving, "")
		}},
		{"a canary that was edited twice in a pause is evidence for exactly its values", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			for _, fields := range []string{"release=next", "image=next"} {
				f.edit("a1 b1", fields)
				f.pauseUnread("a1")
				f.decide()
			}
			f.edit("a1", "")
			f.wait(settle)
			f.apply("a1")
			f.want(progressing, "b1")
		}},
		{"a resume does not cover a later revert", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.edit("a1 b1", "debug=on")
			f.decide()
			f.rollout.Status.Record = nil
			f.want(stopped, "")
			f.resume()
			f.wait(settle)
			f.begin("a1")
			f.edit("a1", "debug=")
			f.apply("a1")
			f.want(approving, "")
		}},
		{"a Cinder that has recovered from a tolerated failure needs evidence again", "a1 b1", func(f *fleet, _, b *v1alpha1.RolloutWave) {
			b.MaxFailures = 1
			f.edit("b1", "debug=on")
			f.wait(settle)
			f.begin("b1")
			f.wait(day)
			f.finish("b1")
			f.change("b1", "new")
			f.wait(settle)
			f.want(approving, "")
		}},
		{"regions may replace their backends", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.edit("a1 b1", "backends=replaced")
			for _, c := range f.cinders {
				c.Status.Change.Values = []v1alpha1.ChangedValue{
					{Field: "CinderBackend/new.nfs.server", To: "new-" + c.Name}, {Field: "CinderBackend/old.nfs.server", From: "old-" + c.Name},
				}
			}
			f.wait(settle)
			f.apply("a1")
			f.want(progressing, "b1")
		}},
		{"a canary that has got the update with another restart is not reverted", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.updateOperator()
			f.decide()
			f.cinder("a1").Status.OperatorUpdate = nil
			f.wait(settle)
			f.want(progressing, "b1")
		}},
		{"a skipped Cinder gains no evidence by an edit", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.edit("a1 b1", "debug=on")
			f.set("b1", v1alpha1.ChangePaused)
			f.decide()
			f.edit("a1", "debug=")
			f.want(idle, "")
			f.edit("b1", "host=b")
			f.wait(settle)
			f.want(approving, "")
		}},
		{"a skipped Cinder gains no evidence by a later run", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.edit("a1 b1", "debug=on")
			f.set("b1", v1alpha1.ChangePaused)
			f.wait(settle)
			f.apply("a1")
			for _, fields := range []string{"debug=", "host=a"} {
				f.want(idle, "")
				f.edit("a1", fields)
				f.wait(settle)
				f.apply("a1")
			}
			f.set("b1", v1alpha1.ChangeWaitingForWave)
			f.overrule()
			f.want(progressing, "b1")
		}},
	})
}

func TestDecide_FailedValues(t *testing.T) {
	tell(t, []story{
		{"they need an approval whatever else is edited", "a1 a2", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.edit("a2", "host=b")
			f.failWith("a1", "host=a")
			f.edit("a1", "host=")
			f.apply("a1")
			f.edit("a2", "debug=on")
			f.wait(day)
			f.wantMessage("a change that has stopped this rollout")
			f.overrule()
			f.want(progressing, "a2")
		}},
		{"also if they arrive in a later run", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.failWith("a1", "debug=on")
			f.edit("a1", "debug=")
			f.apply("a1")
			f.want(idle, "")
			f.edit("b1", "debug=on")
			f.wait(day)
			f.want(approving, "")
		}},
		{"an approval from before the stop does not cover them", "a1 a2", func(f *fleet, a, _ *v1alpha1.RolloutWave) {
			a.Approval = v1alpha1.ApprovalRequired
			f.edit("a1 a2", "debug=on")
			f.wait(settle)
			f.overrule()
			f.decide()
			f.begin("a1")
			f.wait(defaultProgressDeadline)
			f.edit("a1", "debug=")
			f.apply("a1")
			f.want(approving, "")
		}},
		{"the correction of one value clears the others", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.failWith("a1 b1", "release=next image=typo")
			f.edit("a1 b1", "image=next")
			f.apply("a1")
			f.wait(settle)
			f.want(progressing, "b1")
		}},
		{"an added option does not clear them, also if it is edited", "a1 a2", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.failWith("a1", "debug=on")
			f.edit("a1", "memory=more")
			f.begin("a1")
			f.edit("a1", "memory=most")
			f.apply("a1")
			f.edit("a2", "debug=on")
			f.wait(day)
			f.want(approving, "")
		}},
		{"nor does a correction that is dropped before it runs", "a1 a2", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.failWith("a1", "debug=on")
			f.edit("a1", "debug=")
			f.apply("a1")
			f.edit("a1", "debug=on")
			f.wait(settle)
			f.overrule()
			f.want(progressing, "a1")
			f.begin("a1")
			f.edit("a1", "memory=more")
			f.begin("a1")
			f.editRunning("a1", "debug=off")
			f.decide()
			f.dropNext("a1")
			f.finish("a1")
			f.edit("a2", "debug=on")
			f.wait(day)
			f.want(approving, "")
		}},
		{"unknown values count as failed", "a1 a2", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.edit("a2", "host=b")
			f.cinder("a2").Status.Change.Values = nil
			f.failWith("a1", "debug=on")
			f.edit("a1", "debug=")
			f.apply("a1")
			f.want(approving, "")
		}},
	})
}

func TestDecide_AChangeBehindARunningOne(t *testing.T) {
	running := func(f *fleet) {
		f.change("a1 b1", "new")
		f.wait(settle)
		f.apply("a1")
		f.begin("b1")
		f.change("a1", "newer")
		f.editRunning("b1", "image=newer")
		f.wait(settle)
	}
	tell(t, []story{
		{"waits for its canary", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			running(f)
			f.cinder("b1").Status.PreviousChange.State = v1alpha1.ChangeApplied
			f.health("b1", isTrue, isTrue)
			f.want(progressing, "a1")
			f.apply("a1")
			f.want(progressing, "b1")
		}},
		{"hides no failure, and is no repair", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			running(f)
			f.apply("a1")
			f.wait(defaultProgressDeadline)
			f.want(stopped, "")
			f.wantMessage("it is no repair")
			f.edit("b1", "image=old")
			f.want(stopped, "b1")
		}},
		{"is a repair if the running one is a repair that has not helped", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.failWith("a1 b1", "debug=on")
			f.edit("a1", "debug=wrong")
			f.begin("a1")
			f.editRunning("a1", "debug=")
			f.want(stopped, "a1")
		}},
		{"is a repair if it arrives after the failure, and waits for its window", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.failCanary("a1 b1")
			f.change("b1", "fixed")
			f.editRunning("a1", "image=fixed")
			f.set("a1", v1alpha1.ChangeWaitingForWindow)
			f.wait(day)
			f.wantMessage("the rollout goes on by itself")
			f.apply("a1")
			f.want(progressing, "b1")
		}},
		{"does not become a repair by an edit after the Cinder has recovered", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			running(f)
			f.apply("a1")
			f.wait(defaultProgressDeadline)
			f.cinder("b1").Status.PreviousChange.State = v1alpha1.ChangeApplied
			f.health("b1", isTrue, isTrue)
			f.edit("b1", "debug=on")
			f.wait(day)
			f.want(stopped, "")
		}},
	})
}

func TestDecide_AnEditThatTheCanaryDropsUntriedNeedsAnApproval(t *testing.T) {
	dropped := func(fields string) func(*fleet, *v1alpha1.RolloutWave, *v1alpha1.RolloutWave) {
		return func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.edit("a1 b1", "threads=4")
			f.wait(settle)
			f.begin("a1")
			f.want(progressing, "")
			f.editRunning("a1", fields)
			f.edit("b1", fields)
			f.wait(settle)
			f.dropNext("a1")
			f.finish("a1")
			f.want(approving, "")
		}
	}
	tell(t, []story{
		{"another value", "a1 b1", dropped("threads=8")},
		{"another field", "a1 b1", dropped("debug=on")},
	})
}

func TestDecide_OtherRollouts(t *testing.T) {
	heldBy := func(f *fleet, held v1alpha1.ChangeRollout) {
		f.edit("a1", "debug=on")
		f.cinder("a1").Status.Change.Rollout = &held
		f.wait(day)
	}
	tell(t, []story{
		{"a change of a rollout with the same name needs an approval", "a1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			heldBy(f, v1alpha1.ChangeRollout{Name: "production", UID: "deleted"})
			f.overrule()
			f.want(progressing, "a1")
		}},
		{"a rollout whose status is lost stops", "a1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			heldBy(f, v1alpha1.ChangeRollout{Name: "production", UID: f.rollout.UID})
			f.want(stopped, "")
			f.resume()
			f.want(progressing, "a1")
		}},
		{"so does one whose record is lost", "a1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.edit("a1", "debug=on")
			f.want(settling, "")
			f.rollout.Status.Record = nil
			f.want(stopped, "")
		}},
		{"a second rollout does not end a suspension", "a1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.annotate(v1alpha1.AnnotationSuspended, "true")
			first := f.rollout
			f.rollout = f.addRollout("hotfix", first.Spec)
			f.edit("a1", "debug=on")
			f.wait(day)
			f.want(approving, "")
			f.wantMessage("CinderRollout production also names")
			clear(first.Annotations)
			f.want(progressing, "a1")
		}},
	})
}

func TestDecide_KeepsTheResultOfTheLastRun(t *testing.T) {
	f := newFleet(t, "a1 b1")
	want := func(result v1alpha1.RolloutResult, updated int32, start time.Time) {
		t.Helper()
		f.decide()
		if run := f.rollout.Status.LastRun; run == nil || run.Result != result || run.Updated != updated || !run.StartTime.Equal(new(metav1.NewTime(start))) {
			t.Fatalf("the last run is %+v, want %s with %d updated since %s", run, result, updated, start)
		}
	}
	start := f.now
	f.failCanary("a1 b1")
	f.change("a1 b1", "old")
	f.apply("a1")
	want(v1alpha1.RolloutHadFailures, 1, start)

	f.change("a1 b1", "new")
	want(v1alpha1.RolloutHadFailures, 1, start)
	start = f.now
	f.wait(settle)
	f.apply("a1")
	f.apply("b1")
	want(v1alpha1.RolloutSucceeded, 2, start)

	f.change("a1", "newer")
	f.decide()
	f.change("a1", "new")
	want(v1alpha1.RolloutReverted, 0, f.now)

	start = f.now
	f.now = f.now.Add(time.Minute)
	f.change("a1", "bad")
	f.set("a1", v1alpha1.ChangePaused)
	want(v1alpha1.RolloutReverted, 0, start)

	start = f.now
	f.set("a1", v1alpha1.ChangeWaitingForWave)
	f.wait(settle)
	f.begin("a1")
	f.wait(defaultProgressDeadline)
	f.resume()
	want(v1alpha1.RolloutHadFailures, 0, start)
	f.rollout.Spec.Waves[0].Soak = "1m"
	f.finish("a1")
	f.wait(time.Minute)
	want(v1alpha1.RolloutHadFailures, 1, start)
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

const (
	idle        = v1alpha1.RolloutIdle
	settling    = v1alpha1.RolloutSettling
	approving   = v1alpha1.RolloutWaitingForApproval
	progressing = v1alpha1.RolloutProgressing
	inSoak      = v1alpha1.RolloutSoaking
	suspended   = v1alpha1.RolloutSuspended
	stopped     = v1alpha1.RolloutStopped
)

type (
	counts = v1alpha1.RolloutCounts
	story  struct {
		name, cinders string
		// run gets the waves a and b of the spec.
		run func(f *fleet, a, b *v1alpha1.RolloutWave)
	}
)

func tell(t *testing.T, stories []story) {
	for _, s := range stories {
		t.Run(s.name, func(t *testing.T) {
			f := newFleet(t, s.cinders)
			s.run(f, &f.rollout.Spec.Waves[0], &f.rollout.Spec.Waves[1])
		})
	}
}

func atOnce(n string) *intstr.IntOrString { return new(intstr.Parse(n)) }

func TestDecide_Order(t *testing.T) {
	tell(t, []story{
		{"waves follow each other, within their limits", "a1 b1 b2 b3 r1", func(f *fleet, a, b *v1alpha1.RolloutWave) {
			a.Soak, b.Soak, b.MaxConcurrent = "1h", "1h", atOnce("50%")
			f.want(idle, "")
			f.change("a1 b1 b2 b3 r1", "new")
			f.want(settling, "")
			f.wait(settle)
			f.want(progressing, "a1")
			f.finish("a1")
			f.wait(time.Hour - time.Second)
			f.want(inSoak, "")
			f.wait(time.Second)
			f.want(progressing, "b1 b2")
			f.finish("b1")
			f.want(progressing, "b2 b3")
			f.finish("b2 b3")
			f.wait(time.Hour)
			f.want(progressing, "r1")
			f.finish("r1")
			f.want(idle, "")
			f.wantCounts(counts{Updated: 5})
			if !f.due.IsZero() {
				f.Errorf("an idle rollout has a timer for %s", f.due)
			}
			f.change("a1", "")
			f.want(settling, "")
			f.wantCounts(counts{Waiting: 1})
		}},
		{"one Cinder goes alone if the canary is skipped", "a1 b1 b2 b3", func(f *fleet, _, b *v1alpha1.RolloutWave) {
			b.MaxConcurrent, b.Soak = atOnce("3"), "10m"
			f.change("a1 b1 b2 b3", "new")
			f.set("a1", v1alpha1.ChangePaused)
			f.wait(settle)
			f.overrule()
			f.want(progressing, "b1")
			f.finish("b1")
			f.want(inSoak, "")
			f.wait(10 * time.Minute)
			f.want(progressing, "b2 b3")
			f.finish("b2 b3")
			f.wait(10 * time.Minute)
			f.want(idle, "")
			f.wantCounts(counts{Updated: 3, Skipped: 1})
			f.set("a1", v1alpha1.ChangeWaitingForWave)
			f.want(progressing, "a1")
		}},
		{"the success of another change is no proof for an image", "a1 a2 a3", func(f *fleet, a, _ *v1alpha1.RolloutWave) {
			a.MaxConcurrent = atOnce("3")
			f.change("a1", "")
			f.change("a2 a3", "new")
			f.wait(settle)
			f.finish("a1")
			f.want(progressing, "a2")
		}},
		{"a paused Cinder is no proof for the image of its spec", "a1 b1 b2", func(f *fleet, _, b *v1alpha1.RolloutWave) {
			b.MaxConcurrent = atOnce("2")
			f.change("a1 b1 b2", "new")
			f.wait(settle)
			f.finish("a1")
			f.cinder("a1").Status.Paused, f.cinder("a1").Spec.Image.Tag = true, "bad"
			f.change("b1 b2", "bad")
			f.wait(settle)
			f.overrule()
			f.want(progressing, "b1")
		}},
		{"an image waits for the canary however late Git is", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.change("b1", "new")
			f.wait(day)
			f.want(approving, "")
			f.cinder("a1").Spec.Image.Repository = "mirror.example.org/cinder"
			f.change("a1", "new")
			f.wait(settle)
			f.want(progressing, "a1")
			f.finish("a1")
			f.want(progressing, "b1")
		}},
		{"a canary whose status lacks its last edit does not run the new image", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			c := f.cinder("a1")
			c.Status.Schema = &v1alpha1.SchemaStatus{Image: c.Spec.Image.Reference(), Release: c.Status.InstalledRelease}
			f.change("b1", "new")
			f.wait(settle)
			c.Spec.Image.Tag = "new"
			f.want(approving, "")
			c.Status.Schema.Release = "2026.2" // after an aborted upgrade, no image migrates the schema
			f.want(progressing, "b1")
		}},
		{"an unhealthy canary vouches for no image, and an approval ends the wait", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.cinder("a1").Spec.Image.Tag = "new"
			f.health("a1", isFalse, isFalse)
			f.change("b1", "new")
			f.wait(settle)
			f.want(approving, "")
			f.approve()
			f.want(progressing, "b1")
		}},
		{"another image with the same tag needs an approval", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.cinder("b1").Spec.Image.Repository = "registry.example.org/patched"
			f.change("b1", "")
			f.cinder("b1").Status.Change.Changed = []string{"spec.image"}
			f.wait(settle)
			f.want(approving, "")
		}},
		{"an approval for a later wave does not cover a tenant's own image", "a1 b1 r1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.change("b1", "mine")
			f.change("r1", "")
			f.wait(settle)
			f.overrule()
			f.want(progressing, "r1")
			f.finish("r1")
			f.approve()
			f.want(progressing, "b1")
		}},
		{"an earlier wave goes first again", "a1 b1 b2", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.change("b1 b2", "")
			f.wait(30 * time.Minute)
			f.change("a1", "")
			f.finish("b1")
			f.wait(settle)
			f.want(progressing, "a1")
		}},
		{"a tenant who edits every minute holds nobody for long", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.change("b1", "")
			for range 15 {
				f.change("a1", "")
				f.want(settling, "")
				f.wait(time.Minute)
			}
			f.overrule()
			f.want(progressing, "b1")
		}},
		{"an approval covers only the changes that it named", "a1 a2 a3", func(f *fleet, a, _ *v1alpha1.RolloutWave) {
			a.Approval = v1alpha1.ApprovalRequired
			f.change("a1 a2", "")
			f.wait(settle)
			f.want(approving, "")
			f.approve()
			f.change("a1 a3", "")
			f.wait(settle)
			f.want(progressing, "a2")
			f.finish("a2")
			f.want(approving, "")
			f.approve()
			f.want(progressing, "a1")
		}},
		{"a change with a go-ahead that is edited starts over", "a1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.change("a1", "new")
			f.wait(settle)
			f.want(progressing, "a1")
			f.change("a1", "newer")
			f.want(settling, "")
			f.cinder("a1").Status.Change = nil
			f.want(idle, "")
			f.wantCounts(counts{})
		}},
		{"a new leader waits for fresh statuses", "a1 b1", func(f *fleet, a, _ *v1alpha1.RolloutWave) {
			a.Soak = "1h"
			f.change("a1 b1", "new")
			f.wait(settle)
			f.finish("a1")
			f.now = f.now.Add(day)
			f.started = f.now
			f.want(inSoak, "")
			f.wait(warmUp)
			f.want(progressing, "b1")
		}},
	})
}

func TestDecide_Failures(t *testing.T) {
	tell(t, []story{
		{"the deadline stops the rollout until it is resumed", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.failCanary("a1 b1")
			f.wantMessage("Cinder openstack/a1 has failed")
			f.annotate(v1alpha1.AnnotationResume, "an earlier stop")
			f.finish("a1")
			f.want(stopped, "")
			f.resume()
			f.want(progressing, "b1")
		}},
		{"a failed schema Job counts at once, unless the database was unreachable", "a1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.change("a1", "bad")
			f.wait(settle)
			s := &f.cinder("a1").Status
			meta.SetStatusCondition(&s.Conditions, metav1.Condition{Type: v1alpha1.ConditionDatabaseReady, Status: isFalse, Reason: v1alpha1.ReasonExpandFailed, ObservedGeneration: 1})
			s.Causes = []v1alpha1.ConditionCause{{Condition: v1alpha1.ConditionDatabaseReady, Cause: v1alpha1.CauseDatabaseUnreachable}}
			f.begin("a1")
			f.want(progressing, "")
			s.Causes = nil
			f.want(stopped, "")
		}},
		{"a failed backup of the database counts at once", "a1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.change("a1", "new")
			f.wait(settle)
			failure := metav1.Condition{Type: v1alpha1.ConditionDatabaseReady, Status: isFalse, Reason: v1alpha1.ReasonDBBackupFailed, ObservedGeneration: 1}
			meta.SetStatusCondition(&f.cinder("a1").Status.Conditions, failure)
			f.begin("a1")
			f.want(stopped, "")
			f.wantMessage("the backup of its database has failed")
		}},
		{"a Cinder that stops in its change is neither a failure nor evidence", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.change("a1 b1", "new")
			f.wait(settle)
			f.begin("a1")
			f.cinder("a1").Spec.Stopped = new(true)
			f.health("a1", isFalse, isUnknown)
			f.wait(day)
			f.want(approving, "")
			f.wantCounts(counts{Waiting: 1, Skipped: 1})
		}},
		{"Unknown in the soak is neither success nor failure, and False is a failure", "a1 b1", func(f *fleet, a, _ *v1alpha1.RolloutWave) {
			a.Soak = "10m"
			f.change("a1 b1", "new")
			f.wait(settle)
			f.finish("a1")
			f.health("a1", isTrue, isUnknown)
			f.wait(20 * time.Minute)
			f.want(inSoak, "")
			f.health("a1", isTrue, isFalse)
			f.want(stopped, "")
		}},
		{"success needs the current generation, and no report without a reporter", "a1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.change("a1", "new")
			f.wait(settle)
			f.set("a1", v1alpha1.ChangeApplied)
			c := f.cinder("a1")
			c.Generation, c.Spec.Reporter = 2, &v1alpha1.ReporterSpec{Enabled: new(false)}
			f.want(progressing, "")
			f.health("a1", isTrue, isUnknown)
			f.want(idle, "")
		}},
		{"maxFailures tolerates so many", "a1 a2 a3", func(f *fleet, a, _ *v1alpha1.RolloutWave) {
			a.MaxFailures = 1
			f.change("a1 a2 a3", "bad")
			f.wait(settle)
			f.begin("a1")
			f.wait(time.Hour)
			f.want(progressing, "a2")
			f.begin("a2")
			f.wait(time.Hour)
			f.want(stopped, "")
		}},
		{"a Cinder that was unhealthy is no failure and no proof", "a1 a2 b1 b2", func(f *fleet, _, b *v1alpha1.RolloutWave) {
			b.MaxConcurrent = atOnce("2")
			f.health("a1", isFalse, isFalse)
			f.health("a2", isTrue, isFalse)
			f.change("a1 a2 b1 b2", "new")
			f.wait(settle)
			f.begin("a1")
			f.wait(unhealthySlotTime)
			f.want(progressing, "a2")
			f.finish("a2")
			f.overrule()
			f.want(progressing, "b1")
			f.wantCounts(counts{Waiting: 1, Updating: 1, Updated: 1, Skipped: 1})
		}},
		{"one slow health check does not excuse the canary", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.change("a1 b1", "bad")
			f.wait(settle - time.Second)
			f.health("a1", isFalse, isTrue)
			f.cinder("a1").Status.Reason = v1alpha1.ReasonHealthCheckTimeout
			f.wait(time.Second)
			f.want(progressing, "a1")
			f.begin("a1")
			f.wait(day)
			f.want(stopped, "")
		}},
		{"a fix passes the stop, and its success ends it", "a1 b1", func(f *fleet, a, _ *v1alpha1.RolloutWave) {
			a.Soak = "10m"
			f.change("a1 b1", "bad")
			f.wait(settle)
			f.finish("a1")
			f.health("a1", isFalse, isFalse)
			f.want(stopped, "")
			f.change("a1 b1", "fixed")
			f.want(stopped, "a1")
			f.finish("a1")
			f.want(stopped, "")
			f.wait(10 * time.Minute)
			f.want(progressing, "b1")
		}},
		{"a reverted canary is no proof for the image that waits elsewhere", "a1 a2 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.failCanary("a1 a2 b1")
			f.change("a1", "old")
			f.begin("a1")
			f.finish("a1")
			f.wait(day)
			f.want(approving, "")
			f.wantMessage("a change that has stopped this rollout")
			f.cinder("a2").Status.Change, f.cinder("a2").Spec.Image.Tag = nil, "old"
			f.want(approving, "")
		}},
		{"a later wave does not clear the image that has stopped the rollout", "a1 a2 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.failCanary("a1 a2 b1")
			f.change("a1", "old")
			f.finish("a1")
			f.finish("b1")
			f.want(approving, "")
		}},
		{"a revert before the deadline is no proof", "a1 a2 a3", func(f *fleet, a, _ *v1alpha1.RolloutWave) {
			a.MaxConcurrent = atOnce("3")
			f.change("a1 a2 a3", "")
			f.wait(settle)
			f.begin("a1")
			f.change("a1", "")
			f.finish("a1")
			f.want(progressing, "a2")
		}},
		{"a pause does not save a broken canary from its deadline", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.change("a1 b1", "bad")
			f.wait(settle)
			f.begin("a1")
			f.cinder("a1").Status.Paused = true
			f.want(progressing, "")
			f.wait(defaultProgressDeadline)
			f.want(stopped, "")
			f.resume()
			f.want(progressing, "b1")
		}},
		{"only the first edit of a running change gets a new deadline", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.change("a1 b1", "bad")
			f.wait(settle)
			for range 3 {
				f.change("a1", "")
				f.begin("a1")
				f.want(progressing, "")
				f.wait(50 * time.Minute)
			}
			f.want(stopped, "")
		}},
		{"an abort in two steps is a repair", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.failCanary("a1 b1")
			f.change("a1 b1", "old")
			f.set("a1", v1alpha1.ChangeUpgradeHeld)
			f.want(stopped, "")
			f.cinder("a1").Status.Change, f.cinder("b1").Status.Change = nil, nil
			f.want(stopped, "")
			f.health("a1", isTrue, isTrue)
			f.want(idle, "")
		}},
		{"a change that began without a go-ahead counts", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.change("a1 b1", "bad")
			f.want(settling, "")
			f.begin("b1")
			f.wait(time.Hour)
			f.want(stopped, "")
		}},
		{"changes from before the rollout do not count", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.change("a1 b1", "new")
			f.set("a1", v1alpha1.ChangeApplied)
			f.rollout.CreationTimestamp.Time = f.now.Add(time.Second)
			f.begin("b1")
			f.wait(day)
			f.want(idle, "")
			f.wantCounts(counts{Skipped: 1})
		}},
		{"a canary that is Ready when its rollout is created was not unhealthy", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.edit("a1", "debug=on")
			f.set("a1", v1alpha1.ChangeInProgress)
			f.now = f.now.Add(time.Minute)
			f.rollout.CreationTimestamp.Time = f.now
			f.decide()
			f.edit("a1 b1", "threads=2")
			f.apply("a1")
			f.wait(settle)
			f.want(progressing, "b1")
		}},
		{"nor was one that was restarting then", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.edit("a1 b1", "debug=on")
			f.rollout.CreationTimestamp.Time = f.now.Add(time.Second)
			f.begin("a1")
			f.finish("a1")
			f.wait(settle)
			f.want(progressing, "b1")
		}},
		{"one that is healthy only after its change is no evidence without a soak", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.edit("a1 b1", "debug=on")
			f.rollout.CreationTimestamp.Time = f.now.Add(time.Second)
			f.begin("a1")
			f.set("a1", v1alpha1.ChangeApplied)
			f.wait(settle)
			f.finish("a1")
			f.want(approving, "")
		}},
		{"an urgent change does not inherit bad health that has ended", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.health("a1", isFalse, isFalse)
			f.edit("a1", "debug=on")
			f.wait(settle)
			f.begin("a1")
			f.edit("a1 b1", "threads=2")
			f.set("a1", v1alpha1.ChangeInProgress)
			f.health("a1", isTrue, isTrue)
			f.wait(settle)
			f.finish("a1")
			f.want(progressing, "b1")
		}},
		{"failing requests fail a soak, also after a resume", "a1 b1", func(f *fleet, a, _ *v1alpha1.RolloutWave) {
			a.Soak = "10m"
			f.change("a1 b1", "bad")
			f.wait(settle)
			f.apply("a1")
			f.setCondition("a1", v1alpha1.ConditionVolumesHealthy, isFalse, v1alpha1.ReasonWorkStuck)
			f.want(inSoak, "")
			f.setCondition("a1", v1alpha1.ConditionVolumesHealthy, isFalse, v1alpha1.ReasonRequestsFailing)
			f.want(stopped, "")
			f.wantMessage("requests of its users have failed during the soak; fix")
			f.resume()
			f.wait(time.Minute)
			f.wantCounts(counts{Failed: 1, Updating: 1})
		}},
		{"requests that failed before the change do not", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.change("a1 b1", "new")
			f.decide()
			f.setCondition("a1", v1alpha1.ConditionVolumesHealthy, isFalse, v1alpha1.ReasonRequestsFailing)
			f.wait(settle)
			f.apply("a1")
			f.want(progressing, "b1")
		}},
		{"a stop says which Cinders have recovered", "a1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.failCanary("a1")
			f.wantMessage("progress deadline; fix")
			f.finish("a1")
			f.wantMessage("progress deadline, but it has recovered; fix")
		}},
		{"a stop says which Cinders have upgraded, also after a revert", "a1 b1 b2", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			setRelease := func(release string) {
				f.edit("a1 b1 b2", "openStackRelease="+strings.TrimPrefix(release, "2026.1"))
				for _, c := range f.cinders {
					c.Spec.OpenStackRelease = release
				}
			}
			want := func() {
				f.Helper()
				f.decide()
				if got := f.rollout.Status.Conditions[0].Message; !strings.HasSuffix(got, "keep their release and image: openstack/a1 runs 2026.2") {
					f.Fatalf("the message is %q, want only a1 as upgraded", got)
				}
			}
			setRelease("2026.2")
			f.wait(settle)
			f.cinder("a1").Status.InstalledRelease = "2026.2"
			f.apply("a1")
			f.begin("b1")
			f.wait(defaultProgressDeadline)
			want()
			setRelease("2026.1")
			f.set("a1", v1alpha1.ChangeUpgradeHeld)
			want()
		}},
		{"a downgrade that waits behind a running change is no upgrade", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.cinder("a1").Status.InstalledRelease = "2026.2"
			f.edit("a1 b1", "debug=on")
			f.wait(settle)
			f.begin("a1 b1")
			f.wait(defaultProgressDeadline - time.Minute)
			f.finish("a1")
			f.edit("a1", "threads=4")
			f.begin("a1")
			f.editRunning("a1", "openStackRelease=2026.1")
			f.cinder("a1").Spec.OpenStackRelease = "2026.1"
			f.wait(time.Minute)
			f.want(stopped, "")
			if got := f.rollout.Status.Conditions[0].Message; strings.Contains(got, "have upgraded") {
				f.Fatalf("the message is %q, want no Cinder as upgraded", got)
			}
		}},
		{"a rebuilt hub begins stopped, once", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.want(idle, "")
			for _, name := range []string{"b1", "a1"} {
				f.change(name, "")
				f.cinder(name).Status.Change.Since.Time = f.started.Add(-day)
				if name == "b1" {
					f.want(stopped, "")
					f.resume()
					f.want(progressing, "b1")
				}
			}
			f.finish("b1")
			f.want(progressing, "a1")
		}},
	})
}

func TestDecide_Skipping(t *testing.T) {
	tell(t, []story{
		{"held upgrades and invalid windows are skipped", "a1 a2 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.change("a1 a2 b1", "new")
			f.set("a1", v1alpha1.ChangeUpgradeHeld)
			f.set("a2", v1alpha1.ChangeInvalidWindow)
			f.wait(settle)
			f.overrule()
			f.want(progressing, "b1")
			f.wantCounts(counts{Updating: 1, Skipped: 2})
		}},
		{"a cluster that goes down in its soak is skipped, and soaks again", "a1 b1", func(f *fleet, a, _ *v1alpha1.RolloutWave) {
			a.Soak = "1h"
			f.change("a1 b1", "new")
			f.wait(settle)
			f.finish("a1")
			f.health("a1", isFalse, isTrue)
			f.cinder("a1").Status.Reason = v1alpha1.ReasonHealthCheckTimeout
			f.wait(time.Minute)
			f.disconnect("a1")
			f.want(progressing, "")
			f.wait(settle)
			f.overrule()
			f.want(progressing, "b1")
			f.finish("b1")
			f.wait(day)
			f.want(idle, "")
			f.finish("a1")
			f.want(inSoak, "")
		}},
		{"a closed window takes no slot, and holds later waves for 8 days", "a1 a2 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.change("a1 a2 b1", "new")
			f.set("a1", v1alpha1.ChangeWaitingForWindow)
			f.wait(settle)
			f.want(progressing, "a2")
			f.finish("a2")
			f.wait(7 * day)
			f.change("a1", "")
			f.set("a1", v1alpha1.ChangeWaitingForWindow)
			f.want(settling, "")
			f.wait(day)
			f.want(progressing, "b1")
			f.finish("b1")
			f.set("a1", v1alpha1.ChangeWaitingForWave)
			f.want(progressing, "a1")
		}},
		{"a go-ahead ends with the window, and with a suspension", "a1 a2", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.change("a1 a2", "new")
			f.wait(settle)
			f.set("a1", v1alpha1.ChangeWaitingForIdle)
			f.want(progressing, "a1")
			f.set("a1", v1alpha1.ChangeWaitingForWindow)
			f.want(progressing, "a2")
			f.set("a1", v1alpha1.ChangeWaitingForWave)
			f.want(progressing, "a2")
			f.annotate(v1alpha1.AnnotationSuspended, "true")
			f.want(suspended, "")
			f.wantCounts(counts{Waiting: 2})
		}},
		{"a Cinder that does not use its go-ahead comes last", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.change("a1 b1", "new")
			f.wait(settle)
			f.set("a1", v1alpha1.ChangeWaitingForIdle)
			f.wait(longestWait + lateSlotTime)
			f.overrule()
			f.want(progressing, "b1")
			f.finish("b1")
			f.want(idle, "a1")
		}},
		{"running work keeps a slot that another Cinder needs only until the deadline", "a1 a2 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.change("a1 a2 b1", "new")
			f.wait(settle)
			f.set("a1", v1alpha1.ChangeWaitingForIdle)
			f.wait(defaultProgressDeadline + lateSlotTime)
			f.want(progressing, "a2")
			f.set("a2", v1alpha1.ChangeWaitingForIdle)
			f.wait(day)
			f.want(progressing, "a2")
		}},
		{"a change that begins as its go-ahead ends is still alone", "a1 a2", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.change("a1 a2", "new")
			f.wait(settle)
			f.want(progressing, "a1")
			f.wait(defaultProgressDeadline)
			f.want(progressing, "")
			f.begin("a1")
			f.wait(lateSlotTime)
			f.wantCounts(counts{Updating: 1, Waiting: 1})
		}},
		{"an edit does not extend the wait for running work", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.change("b1", "")
			for range 2 {
				f.change("a1", "")
				f.wait(settle)
				f.want(progressing, "a1")
				f.set("a1", v1alpha1.ChangeWaitingForIdle)
				f.wait(longestWait / 2)
			}
			f.overrule()
			f.want(progressing, "b1")
		}},
		{"a Cinder without a TargetCluster is in no wave", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			labels := f.clusters["a1"]
			delete(f.clusters, "a1")
			f.change("a1 b1", "new")
			f.wait(settle)
			f.overrule()
			f.want(progressing, "b1")
			f.finish("b1")
			f.want(idle, "")
			f.clusters["a1"] = labels
			f.want(progressing, "a1")
		}},
		{"an edited Cinder on an unavailable cluster is listed", "a1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.disconnect("a1")
			f.want(idle, "")
			f.wantCounts(counts{Skipped: 1})
		}},
	})
}

func TestDecide_Rules(t *testing.T) {
	tell(t, []story{
		{"an invalid selector holds until it is corrected", "a1", func(f *fleet, _, b *v1alpha1.RolloutWave) {
			b.ClusterSelector.MatchExpressions = []metav1.LabelSelectorRequirement{{Key: "wave", Operator: "Like"}}
			f.change("a1", "new")
			f.wait(settle)
			f.want(stopped, "")
			f.wantMessage("spec.waves[1].clusterSelector")
			b.ClusterSelector.MatchExpressions = nil
			f.want(progressing, "a1")
		}},
		{"a namespace follows the first rollout that names it", "a1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.addRollout("all", v1alpha1.CinderRolloutSpec{Namespaces: []string{"*"}})
			f.change("a1", "new")
			f.want(settling, "")
			f.addRollout("first", f.rollout.Spec)
			f.wait(settle)
			f.want(idle, "")
			f.wantMessage(`namespace "openstack" follows CinderRollout first`)
		}},
		{"it says what selects no Cinder", "b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.wait(settle)
			f.wantMessage("wave a selects no Cinder")
			f.rollout.Spec.Namespaces = []string{"typo"}
			f.wait(settle)
			f.wantMessage("spec.namespaces selects no Cinder")
		}},
		{"it names a pattern beside a namespace", "a1 b1", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.rollout.Spec.Namespaces = []string{"openstack", "region-*"}
			f.wait(settle)
			f.wantMessage(`spec.namespaces[1]: "region-*" is not the name of a namespace`)
		}},
		{"a wave can select by namespace", "a1 b1", func(f *fleet, a, _ *v1alpha1.RolloutWave) {
			a.Namespaces = []string{"staging"}
			f.change("a1 b1", "new")
			f.wait(settle)
			f.overrule()
			f.want(progressing, "b1")
		}},
	})
}

func TestDecide_OperatorUpdate(t *testing.T) {
	tell(t, []story{
		{"one goes first, then three, and a failure stops it", "r1 r2 r3 r4 r5 r6", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.rollouts = nil
			f.health("r1", isFalse, isFalse)
			f.health("r2", isTrue, isUnknown)
			f.updateOperator()
			f.wait(10 * time.Second)
			f.want(progressing, "r2")
			f.finish("r2")
			f.wait(time.Minute)
			f.want(progressing, "r3 r4 r5")
			f.finish("r3")
			f.health("r3", isFalse, isFalse)
			f.want(stopped, "")
			if v := newSnapshot(map[string]*stored{f.rollout.Name: newStored(f.rollout)}).change(f.cinder("r6"), "spec"); !v.Released {
				f.Errorf("the update holds a change of a spec: %+v", v)
			}
		}},
		{"it has the waves of all rollouts, by position", "a1 a2 b1 r1 r2", func(f *fleet, a, b *v1alpha1.RolloutWave) {
			a.Soak, b.Approval = "1h", v1alpha1.ApprovalRequired
			production := f.rollout
			f.cinder("a2").Namespace, f.cinder("r2").Namespace = "test", "other"
			f.addRollout("test", v1alpha1.CinderRolloutSpec{Namespaces: []string{"test"}, Waves: []v1alpha1.RolloutWave{selecting("a")}})
			f.updateOperator()
			production.Annotations[v1alpha1.AnnotationSuspended] = "true"
			f.wait(settle)
			f.want(suspended, "")
			clear(production.Annotations)
			f.want(progressing, "a1")
			f.finish("a1")
			f.wait(time.Hour)
			f.want(progressing, "a2")
			f.finish("a2")
			f.wait(time.Minute)
			f.want(approving, "")
			var names []string
			for _, w := range f.rollout.Status.Waves {
				names = append(names, w.Name)
			}
			if got, want := strings.Join(names, " "), "production/a test/a production/b production/rest default"; got != want {
				f.Errorf("the waves are %q, want %q", got, want)
			}
		}},
		{"a tenant's own change does not stop it", "r1 r2", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.rollouts = nil
			f.updateOperator()
			f.wait(time.Minute)
			f.cinder("r1").Status.Change = &v1alpha1.ChangeStatus{State: v1alpha1.ChangeInProgress}
			f.begin("r1")
			f.wait(unhealthySlotTime)
			f.want(progressing, "r2")
		}},
		{"created late it goes on, but not after a Cinder has broken", "r1 r2", func(f *fleet, _, _ *v1alpha1.RolloutWave) {
			f.rollouts = nil
			f.updateOperator()
			f.rollout.CreationTimestamp.Time = f.now
			f.wait(time.Minute)
			f.want(progressing, "r1")
			f.begin("r1")
			f.rollout.Status = v1alpha1.CinderRolloutStatus{}
			f.want(stopped, "")
		}},
	})
}

func TestDecide_KeepsALargeFleetWithinTheLimitOfEtcd(t *testing.T) {
	var names []string
	for i := range 5000 {
		names = append(names, fmt.Sprintf("a%042d", i))
	}
	f := newFleet(t, strings.Join(names, " "))
	for _, c := range f.cinders {
		c.Status.Change = &v1alpha1.ChangeStatus{ID: c.Name, State: v1alpha1.ChangeWaitingForWave, Since: metav1.NewTime(f.now)}
	}
	f.decide()
	f.begin(names[4999])
	f.wantCounts(counts{Waiting: 4999, Updating: 1})
	data, err := json.Marshal(f.rollout)
	if listed := f.rollout.Status.Cinders; err != nil || len(data) > 300<<10 || len(listed) != maxListed || listed[0].Name != names[4999] {
		t.Errorf("the rollout has %d bytes (%v) and lists %d Cinders, first %s", len(data), err, len(listed), listed[0].Name)
	}
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/change"
	"c5c3.io/cinder-operator/internal/placement"
	"c5c3.io/cinder-operator/test/testutil/soak"
)

// TestRandomDays_AChangeBeginsOnlyOnEvidenceOrOnAWord couples the decisions of the Cinders with that of the rollout.
// A model stands for the pods: they fail with a label whose value begins with "bad". Checks hang, fail and pass at random.
func TestRandomDays_AChangeBeginsOnlyOnEvidenceOrOnAWord(t *testing.T) {
	reasons := map[string]int{}
	first, seeds := uint64(0), uint64(20)
	if soak.Enabled() {
		first, seeds = soak.Seed(t), 500
	}
	for seed := first; seed < first+seeds; seed++ {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			w := newWorld(t, seed, reasons)
			for range 50 {
				w.step()
				w.settle()
				w.wantFailedChecksCounted()
			}
		})
	}
	for _, reason := range []string{"evidence", "word", "repair", "no rollout", "apply-now", "upgrade"} {
		if reasons[reason] == 0 {
			t.Errorf("no change has begun by %s, so the test shows nothing about it", reason)
		}
	}
	if reasons[checkFails] == 0 {
		t.Error("no check has failed, so the test shows nothing about checks")
	}
}

type world struct {
	*fleet
	random  *rand.Rand
	sites   []*site
	history []string
	reasons map[string]int
}

// site is a Cinder with its record, and with what the test knows about it.
type site struct {
	*v1alpha1.Cinder
	record change.Record
	// runs are the labels of the pods, before those of the last change, and had all values that the spec has had.
	runs, before map[string]string
	had          map[string]bool
	away, busy   bool
	busySince    time.Time
	// broken says that no change has succeeded since one has failed.
	broken bool
	// heldBy are the rollouts that the waiting change has followed, and word is the ID that an administrator has let go.
	heldBy map[types.UID]bool
	word   string
	// check is the reason of the check of each waiting change.
	check string
	// release is that of the pods. tried has the labels that its changes have set at their turn, since the last success.
	release string
	tried   map[string]bool
}

var releases = []string{"2025.1", "2025.2", "2026.1", "2026.2"}

func newWorld(t *testing.T, seed uint64, reasons map[string]int) *world {
	w := &world{fleet: newFleet(t, "a1 a2 b1 r1"), random: rand.New(rand.NewPCG(seed, 0)), reasons: reasons}
	w.rollout.Spec.Waves[0].Soak = "10m"
	for _, c := range w.cinders {
		c.Annotations, c.Spec.OpenStackRelease, c.Status.InstalledRelease = map[string]string{}, releases[0], releases[0]
		c.Spec.Database = v1alpha1.DatabaseSpec{Host: "db.example.org", Database: "cinder", SecretRef: v1alpha1.SecretRefSpec{Name: "db"}}
		c.Spec.Cache.Servers, c.Spec.Messaging.SecretRef = []string{"cache.example.org:11211"}, &v1alpha1.SecretRefSpec{Name: "bus"}
		for _, typ := range v1alpha1.CinderSubConditions() {
			c.Status.Conditions = append(c.Status.Conditions, metav1.Condition{Type: typ, Status: isTrue})
		}
		w.sites = append(w.sites, &site{Cinder: c, had: map[string]bool{}, heldBy: map[types.UID]bool{}, release: releases[0], tried: map[string]bool{}})
	}
	w.settle()
	return w
}

func (w *world) note(format string, args ...any) {
	w.history = append(w.history, fmt.Sprintf(format, args...))
}

func (w *world) step() {
	s := w.sites[w.random.IntN(len(w.sites))]
	switch n := w.random.IntN(112); {
	case n >= 107:
		w.nextRelease()
	case n >= 100:
		w.applyNow(s)
	case n < 18:
		w.editSome()
	case n < 26:
		w.note("revert %s", s.Name)
		s.Spec.PodLabels = s.before
		if s.Status.Change.Waits() {
			s.Spec.PodLabels = s.runs
		}
	case n < 32:
		s.check = []string{checkRuns, checkFails, checkEnded, checkEnded}[w.random.IntN(4)]
		w.note("the check of %s is %q", s.Name, s.check)
	case n < 50:
		w.note("the pods start")
		for _, s := range w.sites {
			s.busy = false
		}
	case n < 78:
		d := []time.Duration{time.Minute, 11 * time.Minute, 2 * time.Hour}[w.random.IntN(3)]
		w.note("wait %s", d)
		w.now = w.now.Add(d)
	case n < 84:
		s.away = !s.away && n < 82
		w.note("%s is away: %t", s.Name, s.away)
	case n < 92:
		w.editRollout()
	default:
		w.giveWord(s)
	}
}

// editSome gives a new value to all Cinders, or to some.
func (w *world) editSome() {
	w.ids++
	key, value, all := fmt.Sprint("key", w.random.IntN(2)), fmt.Sprint("good", w.ids), w.random.IntN(3) > 0
	if w.random.IntN(4) == 0 {
		value = fmt.Sprint("bad", w.ids)
	}
	for _, s := range w.sites {
		if all || w.random.IntN(2) == 0 {
			w.note("%s gets %s=%s", s.Name, key, value)
			labels := map[string]string{}
			maps.Copy(labels, s.Spec.PodLabels)
			labels[key], s.had[value] = value, true
			s.Spec.PodLabels = labels
			w.mayPassCheck(s)
		}
	}
}

// applyNow lets one Cinder go ahead of its wave. If its check fails, the next commit follows.
func (w *world) applyNow(s *site) {
	if !s.Status.Change.Waits() {
		w.editSome()
		w.settle()
	}
	if !s.Status.Change.Waits() {
		return
	}
	s.check = []string{checkFails, checkFails, checkEnded}[w.random.IntN(3)]
	w.note("apply-now for %s, whose check is %q", s.Name, s.check)
	s.Annotations[v1alpha1.AnnotationApplyNow] = s.Status.Change.ID
	if w.settle(); s.check == checkFails {
		w.editSome()
	}
}

func (w *world) nextRelease() {
	next := releases[min(slices.Index(releases, w.sites[0].Spec.OpenStackRelease)+1, len(releases)-1)]
	w.note("all get the release %s", next)
	for _, s := range w.sites {
		s.Spec.OpenStackRelease = next
		w.mayPassCheck(s)
	}
}

// mayPassCheck lets some edits end a failed check.
func (w *world) mayPassCheck(s *site) {
	if s.check == checkFails && w.random.IntN(2) == 0 {
		w.note("the check of %s passes", s.Name)
		s.check = checkEnded
	}
}

func (w *world) editRollout() {
	w.ids++
	create := func(name string) {
		w.rollout = w.addRollout(name, *w.rollout.Spec.DeepCopy())
		w.rollout.UID, w.rollout.CreationTimestamp = types.UID(fmt.Sprint(w.ids)), metav1.NewTime(w.now)
	}
	switch n := w.random.IntN(6); {
	case n == 0 || len(w.rollouts) == 0:
		w.note("replace the rollouts")
		w.rollouts = nil
		create("production")
	case n == 1:
		w.note("delete the rollouts")
		w.rollouts = nil
	case n == 2 && len(w.rollouts) == 1:
		w.note("add a second rollout")
		create("hotfix")
	case n == 3:
		w.note("suspend")
		w.annotate(v1alpha1.AnnotationSuspended, "true")
	default:
		label := []string{"a", "a", "typo"}[w.random.IntN(3)]
		w.note("the canary wave selects %s", label)
		w.rollout.Spec.Waves[0].ClusterSelector = selecting(label).ClusterSelector
	}
}

func (w *world) giveWord(one *site) {
	status := w.rollout.Status
	for _, s := range w.sites {
		named := slices.ContainsFunc(status.Cinders, func(c v1alpha1.RolloutCinderStatus) bool { return c.Name == s.Name && c.NeedsApproval })
		switch c := s.Status.Change; {
		case !c.Waits():
		case len(w.rollouts) == 0 && s == one:
			s.word, s.Annotations[v1alpha1.AnnotationForgetRollout] = c.ID, c.ID
		case len(w.rollouts) > 0 && (named || status.StopID != ""):
			s.word = c.ID
		}
	}
	w.note("approve, resume, or forget for %s", one.Name)
	delete(w.rollout.Annotations, v1alpha1.AnnotationSuspended)
	w.approve()
	w.resume()
}

// settle lets the Cinders and the rollout answer each other.
func (w *world) settle() {
	for range 3 {
		byName := map[string]*stored{}
		for _, r := range w.rollouts {
			byName[r.Name] = newStored(r)
		}
		for _, s := range w.sites {
			w.reconcile(s, newSnapshot(byName))
		}
		followed := w.rollout
		for _, w.rollout = range w.rollouts {
			w.decide()
		}
		w.rollout = followed
	}
}

func isBad(labels map[string]string) bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(labels)), func(v string) bool { return strings.HasPrefix(v, "bad") })
}

func (s *site) works() bool { return !s.away && !s.busy && !isBad(s.runs) }

func (w *world) reconcile(s *site, gate *snapshot) {
	if len(w.rollouts) > 0 {
		s.heldBy[w.rollout.UID] = true
	}
	v := gate.change(s.Cinder, "")
	wanted, rollout := change.Specs{Cinder: s.Spec}, change.Rollout{Name: v.Rollout, UID: v.UID}
	if s.away {
		w.disconnect(s.Name)
		blocked := change.Blocked{Now: w.now, Status: &s.Status, Revision: wanted.Revision(), Rollout: rollout, State: v1alpha1.ChangeTargetClusterUnavailable}
		w.show(s, blocked.Changes())
		return
	}
	in := &change.Input{
		Now: w.now, Cinder: s.Cinder, Wanted: wanted, Record: s.record, HasRecord: true,
		Services: map[string]string{s.Name: "api"}, Rollout: rollout,
		ChangeGoAhead: func(id string) *v1alpha1.ChangeWait {
			if answer := gate.change(s.Cinder, id); !answer.Released {
				return &v1alpha1.ChangeWait{Reason: answer.Reason, Message: answer.Message}
			}
			return nil
		},
		Check: func(applied, wanted change.Specs) (change.Specs, []change.Check) {
			if s.check == checkEnded || applied.Revision() == wanted.Revision() {
				return wanted, nil
			}
			return applied, []change.Check{{
				Object: change.CinderObject, ID: wanted.Revision(), Condition: v1alpha1.ConditionDatabaseReady,
				Reason: s.check, Message: "by the test", Failed: s.check == checkFails,
			}}
		},
	}
	plan := change.Decide(in)
	labels, release, edited := plan.Specs.Cinder.PodLabels, plan.Specs.Cinder.OpenStackRelease, s.editedLabels()
	if !maps.Equal(labels, s.runs) || release != s.release {
		w.note("%s begins %v with %s", s.Name, labels, release)
		reason := w.whyItMayBegin(s, plan.Record.Change.ID, release != s.release)
		if reason == "" {
			w.Fatalf("the change has begun without evidence and without a word:\n%s", strings.Join(w.history, "\n"))
		}
		w.reasons[reason]++
		if !s.busy {
			s.busySince = w.now
		}
		s.before, s.runs, s.busy = s.runs, labels, true
		s.release, s.Status.InstalledRelease = release, release
	}
	for _, key := range edited {
		s.tried[key] = s.tried[key] || plan.Turn
	}
	s.record = plan.After(in, change.Outcome{Written: !s.busy, Works: s.works(), Fault: !s.busy && isBad(s.runs)})
	s.Status.AppliedRevision = plan.Specs.Revision()
	w.show(s, s.record)
	if s.record.Change.Waits() && s.record.Change.WaitsFor[0].Message == "" {
		w.Fatalf("the change of %s waits without a message", s.Name)
	}
	health := isFalse
	if s.works() {
		health = isTrue
	}
	w.health(s.Name, health, health)
	if w.setCondition(s.Name, v1alpha1.ConditionDatabaseReady, isTrue, "Test"); len(plan.Due) > 0 {
		w.setCondition(s.Name, v1alpha1.ConditionDatabaseReady, isFalse, s.check)
	}
	state := w.stateOf(s)
	// A member with a change behind the failed one shows as waiting.
	overdue := s.busy && w.now.Sub(s.busySince) >= defaultProgressDeadline
	crashes := !s.busy && isBad(s.runs)
	if overdue || crashes || state == v1alpha1.RolloutCinderFailed {
		s.broken = true
	} else if state == v1alpha1.RolloutCinderUpdated {
		s.broken = false
		clear(s.tried)
	}
}

func (s *site) editedLabels() []string {
	return slices.DeleteFunc([]string{"key0", "key1"}, func(key string) bool { return s.Spec.PodLabels[key] == s.runs[key] })
}

// wantFailedChecksCounted fails if a Cinder with a failed check does not count as failed. A Cinder that was unhealthy
// before its change never does.
func (w *world) wantFailedChecksCounted() {
	if len(w.rollouts) != 1 {
		return
	}
	records, _ := decode(w.rollout.Status.Record)
	for _, s := range w.sites {
		if s.away || checkFailure(s.Status.Change) == whyNone {
			continue
		}
		r := records[digest(string(s.UID))]
		if r.has(unhealthy) && !s.works() {
			continue
		}
		w.reasons[checkFails]++
		if !r.unrepaired() {
			w.Fatalf("the check of %s has failed, and its record is %+v:\n%s", s.Name, r, strings.Join(w.history, "\n"))
		}
	}
}

// show writes the changes to the status, and forgets the rollouts of a change that no longer waits for one. A change
// that an administrator has freed from its missing rollout may still wait for its check.
func (w *world) show(s *site, changes change.Record) {
	s.Status.Change, s.Status.PreviousChange = statusOf(changes.Change), statusOf(changes.Previous)
	c := s.Status.Change
	if !c.Waits() {
		clear(s.heldBy)
	} else if len(w.rollouts) == 0 && s.Annotations[v1alpha1.AnnotationForgetRollout] == c.ID {
		clear(s.heldBy)
	}
}

func (w *world) stateOf(s *site) v1alpha1.RolloutCinderState {
	for _, c := range w.rollout.Status.Cinders {
		if c.Name == s.Name {
			return c.State
		}
	}
	return ""
}

func statusOf(c *change.Change) *v1alpha1.ChangeStatus {
	if c == nil {
		return nil
	}
	return c.DeepCopy()
}

// whyItMayBegin is the rule, from what the test knows. It returns an empty text if the rule is broken.
func (w *world) whyItMayBegin(s *site, id string, upgrades bool) string {
	overdue := s.busy && w.now.Sub(s.busySince) >= defaultProgressDeadline
	failed := w.stateOf(s) == v1alpha1.RolloutCinderFailed || s.broken || overdue
	setsMore := slices.ContainsFunc(s.editedLabels(), func(key string) bool { return !s.tried[key] })
	isSmallOrUrgent := !setsMore || !s.works()
	reverts := s.record.Running() != nil && onlyTakesBack(s)
	halted := slices.ContainsFunc(w.rollouts, func(r *v1alpha1.CinderRollout) bool { return placement.IsSuspended(r) || r.Status.StopID != "" })
	switch {
	case len(s.heldBy) == 0:
		return "no rollout"
	case s.Annotations[v1alpha1.AnnotationApplyNow] == id:
		return "apply-now"
	case !upgrades && failed && isSmallOrUrgent, !upgrades && reverts:
		return "repair"
	case s.word == id:
		return "word"
	case len(w.rollouts) == 0, len(s.heldBy) > 1:
		return ""
	case failed: // a stop lets it pass, but it waits for its wave
	case halted && w.rollout == w.rollouts[len(w.rollouts)-1], halted && s.record.Running() == nil:
		return ""
	}
	for _, wave := range w.rollout.Spec.Waves {
		letter := wave.ClusterSelector.MatchLabels["wave"]
		if letter == s.Name[:1] {
			break
		}
		hasRelease := func(other *site) bool { return other.Name[:1] == letter && other.works() && other.release > s.release }
		lacksRelease := upgrades && !slices.ContainsFunc(w.sites, hasRelease)
		if lacksRelease || !w.hasTried(letter, s) {
			return ""
		}
	}
	if upgrades {
		return "upgrade"
	}
	return "evidence"
}

func onlyTakesBack(s *site) bool {
	for _, key := range []string{"key0", "key1"} {
		if value := s.Spec.PodLabels[key]; value != s.runs[key] && value != s.before[key] {
			return false
		}
	}
	return true
}

// hasTried reports whether a wave has a healthy Cinder, and whether each new value that it has got still works there.
// A Cinder that has never had the value may stand in with a value of its own.
func (w *world) hasTried(letter string, s *site) bool {
	wave := slices.DeleteFunc(slices.Clone(w.sites), func(other *site) bool { return other.Name[:1] != letter })
	for key, value := range s.Spec.PodLabels {
		got := func(other *site) bool { return other.had[value] }
		keeps := func(other *site) bool {
			return other.works() && (other.runs[key] == value || !got(other) && other.runs[key] != "")
		}
		isNew := value != s.runs[key] && value != s.before[key]
		if isNew && slices.ContainsFunc(wave, got) && !slices.ContainsFunc(wave, keeps) {
			return false
		}
	}
	return slices.ContainsFunc(wave, (*site).works)
}

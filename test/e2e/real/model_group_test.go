// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"
)

const (
	// groupSize seeds run side by side, so that they share their waits. Each of their rounds has the fault of one seed.
	groupSize = 5
	// comparedRounds is the number of rounds that run with the corrections on and off.
	comparedRounds = 3
	// stuckAfter ends the wait for rows that do not change while the corrections are off.
	stuckAfter = 45 * time.Second
)

func firstOfGroup(seed int) int { return seed - (seed-1)%groupSize }

// group runs seeds in lockstep. A seed that fails drops out.
type group struct {
	*modelLab
	t     *testing.T
	seeds []*seedRun
}

// withGroup starts a subtest for each seed that -run selects, gives the Cinder its setup, and prepares the seeds.
func (l *modelLab) withGroup(t *testing.T, setup modelSetup, seeds []int, run func(*group)) {
	t.Helper()
	g := &group{modelLab: l, t: t}
	for _, seed := range seeds {
		s := &seedRun{plan: newPlan(seed), seed: seed, uncorrected: setup.uncorrected, outcomes: outcomes{}, steps: make(chan func()), ended: make(chan struct{})}
		g.seeds = append(g.seeds, s)
		go func() {
			defer close(s.ended)
			t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
				s.t, s.project = t, projectOf(t)
				s.fixture = l.client(t, s.project)
				defer func() {
					if t.Failed() {
						s.explain(l.logs)
					}
				}()
				for step := range s.steps {
					step()
				}
			})
		}()
		defer func() {
			close(s.steps)
			<-s.ended
		}()
	}
	if g.each(func(*seedRun) {}); len(g.running()) == 0 {
		return
	}
	l.use(t, setup)
	for n := range g.seeds[0].preparation {
		g.play(fmt.Sprint("preparation ", n+1), false, func(s *seedRun) script { return s.preparation[n] })
	}
	run(g)
}

// start gives a step to each running seed, and returns the wait for its end.
func (g *group) start(step func(*seedRun)) (wait func()) {
	var busy sync.WaitGroup
	for _, s := range g.seeds {
		busy.Add(1)
		select {
		case s.steps <- func() { defer busy.Done(); step(s) }:
		case <-s.ended:
			busy.Done()
		}
	}
	return busy.Wait
}

func (g *group) each(step func(*seedRun)) { g.start(step)() }

func (g *group) running() []*seedRun {
	return filter(g.seeds, func(s *seedRun) bool { return s.t != nil && !s.t.Failed() })
}

// play runs a round without a fault.
func (g *group) play(title string, mayFail bool, next func(*seedRun) script) {
	g.each(func(s *seedRun) { s.begin(title, next(s)) })
	if !slices.ContainsFunc(g.running(), func(s *seedRun) bool { return len(s.requests) > 0 }) {
		return
	}
	g.each(func(s *seedRun) { s.send(0, func() {}) })
	g.settle(time.Now())
	g.each(func(s *seedRun) { s.judge(mayFail) })
}

// settle reads the rows until all seeds are at rest, or their time is over.
func (g *group) settle(repaired time.Time) {
	var last []string
	changed := time.Now()
	for tick := time.Tick(2 * time.Second); ; <-tick {
		var unrest []string
		rows := g.readRows(g.t)
		for _, s := range g.running() {
			s.rows = rows[s.project]
			unrest = append(unrest, s.unrest()...)
		}
		if !slices.Equal(unrest, last) {
			last, changed = unrest, time.Now()
		}
		if len(unrest) == 0 || time.Since(repaired) > timeout || g.setup.uncorrected && time.Since(changed) > stuckAfter {
			return
		}
	}
}

// playWithFault runs the round that has the fault of a seed. That seed itself need not run.
func (g *group) playWithFault(owner int) {
	if len(g.running()) == 0 {
		return
	}
	round, fault, r := owner-firstOfGroup(owner), faultOf(owner), rand.New(rand.NewPCG(uint64(owner), 2))
	title := fmt.Sprintf("round %d, %s", round+1, fault.name)
	spread, delay := fault.timing()
	g.each(func(s *seedRun) { s.begin(title, s.rounds[round]) })
	g.keepLogs(g.logs)

	answer, answered := context.WithTimeout(g.t.Context(), spread+10*time.Second)
	defer answered()
	wait := g.start(func(s *seedRun) { s.send(spread, answered) })
	<-answer.Done()
	time.Sleep(time.Duration(r.Float64() * float64(delay)))
	struck := time.Now()
	g.t.Logf("%s %s", struck.UTC().Format(time.TimeOnly), title)
	g.broken = true
	fault.strike(g.fixture, g.t, r)
	if fault.planned {
		g.waitServices(g.t)
	}
	repaired := time.Now()
	wait()
	g.settle(repaired)
	rested := time.Now()
	g.waitServices(g.t)
	g.broken = false
	g.each(func(s *seedRun) { s.judge(!fault.planned) })
	g.t.Logf("repaired after %.0f s, at rest %.0f s later; %s", repaired.Sub(struck).Seconds(), rested.Sub(repaired).Seconds(), g.count(title))
	g.deleteWhere("deletion of errors after "+title, func(i *item) bool { return isError(i.status) })
	if !g.fewAudits {
		g.expectNoNewFindings(g.t)
	}
}

// count sums up the outcomes of the rounds whose titles have a prefix.
func (g *group) count(prefix string) string {
	all, failed := 0, 0
	for _, s := range g.seeds {
		for name, outcome := range s.outcomes {
			if strings.HasPrefix(name, prefix) {
				all++
				failed += min(len(outcome), 1)
			}
		}
	}
	return fmt.Sprintf("%d of %d requests have failed", failed, all)
}

func (g *group) deleteWhere(title string, wanted func(*item) bool) {
	g.play(title, false, func(s *seedRun) script {
		return deletions(filter(s.items, func(i *item) bool { return i.status != gone && wanted(i) }))
	})
}

// finish checks the bytes of everything that is available, and deletes it. Nothing may be left then.
func (g *group) finish() {
	g.each(func(s *seedRun) {
		s.title = "last check"
		s.readAll(s.items)
	})
	g.play("copies of snapshots and backups", false, func(s *seedRun) script { return s.proofs() })
	g.deleteWhere("deletion of copies and backups", func(i *item) bool { return i.collection == "backups" || i.isVolume() && !i.kept })
	g.deleteWhere("deletion of snapshots", func(i *item) bool { return !i.isVolume() })
	g.deleteWhere("deletion of the sources", func(*item) bool { return true })
	g.expectNoNewFindings(g.t)
}

// survivesFaults runs the first rounds of seeds that belong to one group.
func (l *modelLab) survivesFaults(t *testing.T, setup modelSetup, seeds []int, rounds int) {
	l.withGroup(t, setup, seeds, func(g *group) {
		for round := range rounds {
			g.playWithFault(firstOfGroup(seeds[0]) + round)
		}
		g.finish()
	})
}

// compares runs seeds without faults. With the corrections on, it adds their outcomes to corrected. With
// the corrections off, it compares with those, and leaves everything behind.
func (l *modelLab) compares(t *testing.T, setup modelSetup, seeds []int, corrected map[int]outcomes) {
	l.withGroup(t, setup, seeds, func(g *group) {
		for round := range comparedRounds {
			g.play(fmt.Sprint("round ", round+1), true, func(s *seedRun) script { return s.rounds[round] })
		}
		t.Log(g.count("round"))
		if !setup.uncorrected {
			for _, s := range g.running() {
				corrected[s.seed] = s.outcomes
			}
			g.deleteWhere("deletion of errors", func(i *item) bool { return isError(i.status) })
			// The last deletions would hide a usage that is too low, because it stops at zero.
			g.expectNoNewFindings(t)
			g.finish()
			return
		}
		g.each(func(s *seedRun) {
			if !slices.Contains(slices.Collect(maps.Values(s.outcomes)), "") {
				s.t.Error("nothing has succeeded without the corrections, so the comparison proves nothing")
			}
			for name, outcome := range s.outcomes {
				if with := corrected[s.seed][name]; outcome == "" && with != "" {
					s.suspects = append(s.suspects, uuidPattern.FindAllString(with, -1)...)
					s.t.Errorf("%s succeeds without the corrections, and fails with them: %s", name, with)
				}
			}
		})
	})
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package change

import (
	"cmp"
	"slices"
	"testing"
	"time"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

var (
	imageRuns   = Check{Object: CinderObject, ID: "image", Condition: v1alpha1.ConditionDatabaseReady, Reason: v1alpha1.ReasonImageCheckInProgress, Runs: true}
	imageFails  = Check{Object: CinderObject, ID: "image", Condition: v1alpha1.ConditionDatabaseReady, Reason: v1alpha1.ReasonImageCheckFailed, Failed: true}
	dataRuns    = Check{Object: BackendObject("a"), ID: "data", Condition: v1alpha1.ConditionBackendsReady, Reason: v1alpha1.ReasonDataCheckInProgress, Runs: true}
	dataFails   = Check{Object: BackendObject("a"), ID: "data", Condition: v1alpha1.ConditionBackendsReady, Reason: v1alpha1.ReasonDataCheckFailed, Failed: true}
	dataIsStale = Check{Object: BackendObject("a"), ID: "data", Condition: v1alpha1.ConditionBackendsReady, Reason: v1alpha1.ReasonDataCheckInProgress, Outdated: true}
)

// moveBackend attaches a backend, and then edits its export.
func (s *site) moveBackend(check Check) {
	at := func(path string) []v1alpha1.CinderBackend {
		return []v1alpha1.CinderBackend{{Name: "a", Spec: v1alpha1.CinderBackendSpec{
			Type: v1alpha1.CinderBackendTypeNFS, NFS: &v1alpha1.NFSBackendSpec{Server: "nas.example.org", Path: path},
		}}}
	}
	s.Backends = at("/former")
	s.pass(done)
	s.Backends, s.open = at("/next"), []Check{check}
}

func (s *site) wantExport(want string) {
	s.Helper()
	if got := s.plan.Specs.Backends["a"].NFS.Path; got != want {
		s.Fatalf("the plan has the export %s, want %s", got, want)
	}
}

// wantWaits compares the reasons. One that has its condition ends with an exclamation mark.
func (s *site) wantWaits(want ...string) {
	s.Helper()
	var got []string
	for _, w := range s.Record.Change.WaitsFor {
		if w.Check != nil && w.Check.Condition != "" {
			w.Reason += "!"
		}
		got = append(got, w.Reason)
	}
	if !slices.Equal(got, want) {
		s.Fatalf("the change waits for %v, want %v", got, want)
	}
}

func TestDecide_WithChecks(t *testing.T) {
	tell(t, map[string]func(*site){
		"all causes are listed, and a check has its condition from the turn on": func(s *site) {
			s.follow()
			s.closeWindow()
			s.release("2026.2")
			s.open, s.rolloutReason = []Check{imageFails}, v1alpha1.WaitRolloutStopped
			s.want(forWindow, "2026.1/")
			s.wantWaits("ImageCheckFailed", "RolloutStopped", "WaitingForWindow")
			s.Cinder.Spec.Maintenance, s.goAhead = nil, s.Record.Change.ID
			s.want(isHeld, "2026.1/")
			s.wantWaits("ImageCheckFailed!")
			s.closeWindow()
			s.want(forWindow, "2026.1/")
			s.wantWaits("ImageCheckFailed!", "WaitingForWindow")
		},
		"apply-now skips no check, and counts when it has passed": func(s *site) {
			s.closeWindow()
			s.release("2026.2")
			s.open = []Check{imageRuns}
			s.begin()
			s.want(isHeld, "2026.1/")
			s.open = nil
			s.want(runs, "2026.2/")
		},
		"the rest of a commit waits for its wave, and keeps the ID of the go-ahead": func(s *site) {
			s.follow()
			s.moveBackend(dataFails)
			s.label("a")
			s.want(forWave, "2026.1/")
			s.goAhead = s.Record.Change.ID
			s.want(forWave, "2026.1/a")
			s.wantExport("/former")
			if part := s.Record.Previous; part.ID != s.goAhead || !slices.Equal(part.Changed, []string{"spec.podLabels"}) {
				s.Fatalf("the part that has begun is %+v", part)
			}
			s.open = nil
			s.want(forWave, "2026.1/a")
			s.wantExport("/former")
		},
		"the rest waits a moment for a running check, and apply-now counts for both parts": func(s *site) {
			s.closeWindow()
			s.moveBackend(dataRuns)
			s.label("a")
			s.begin()
			s.want(isHeld, "2026.1/")
			s.Now = s.Now.Add(s.CheckWait)
			s.want(isHeld, "2026.1/a")
			s.open = nil
			s.want(runs, "2026.1/a")
			s.wantExport("/next")
		},
		"a held edit makes no later one urgent": func(s *site) {
			s.moveBackend(dataFails)
			s.want(isHeld, "2026.1/")
			s.closeWindow()
			s.release("2026.2")
			s.want(forWindow, "2026.1/")
		},
		"a revert passes beside a held edit": func(s *site) {
			s.moveBackend(dataFails)
			s.label("a")
			s.want(isHeld, "2026.1/a")
			s.closeWindow()
			s.label("")
			s.want(forWindow, "2026.1/")
		},
		"an old result counts only before the turn": func(s *site) {
			s.closeWindow()
			s.moveBackend(dataIsStale)
			s.want(forWindow, "2026.1/")
			s.wantWaits("WaitingForWindow")
			s.Cinder.Spec.Maintenance = nil
			s.want(isHeld, "2026.1/")
			s.wantWaits("DataCheckInProgress!")
		},
		"a repeated check does not start the wait for running work over": func(s *site) {
			s.moveBackend(dataIsStale)
			s.Cinder.Spec.Maintenance = &v1alpha1.MaintenanceSpec{WaitForIdle: "1h"}
			s.want(v1alpha1.ChangeWaitingForIdle, "2026.1/")
			s.Now = s.Now.Add(time.Hour)
			s.want(isHeld, "2026.1/")
			s.open = nil
			s.want(runs, "2026.1/")
		},
		"an upgrade waits for the image of a held backend": func(s *site) {
			s.moveBackend(dataFails)
			s.Backends[0].Spec.Image = &v1alpha1.ImageSpec{Repository: "registry.example.org/vendor", Tag: "2026.2"}
			s.release("2026.2")
			s.want(isHeld, "2026.1/")
		},
		"a fix without the upgrade does not wait for the check of the image": func(s *site) {
			s.closeWindow()
			s.release("2026.2")
			s.label("fix")
			s.open = []Check{imageFails}
			s.pass(Outcome{})
			s.annotate(v1alpha1.AnnotationApplyNowWithoutUpgrade)
			s.want(forWindow, "2026.1/fix")
		},
	})
}

func TestDecide_DuringAMigration(t *testing.T) {
	wantServed := func(s *site, want string) {
		s.Helper()
		s.pass(Outcome{})
		specs := cmp.Or(s.plan.Served, s.plan.Specs).Cinder
		if got := specs.Image.Tag + "/" + specs.PodLabels["change"]; got != want {
			s.Fatalf("the services get %s, want %s", got, want)
		}
	}
	begin := func(s *site) {
		s.Cinder.Spec.Image.Tag = "2026.1-p1"
		s.label("a")
		wantServed(s, "2026.1/")
	}
	tell(t, map[string]func(*site){
		"the services keep their specs until it has ended, also through a corrected tag": func(s *site) {
			begin(s)
			s.Cinder.Spec.Image.Tag = "2026.1-p2"
			wantServed(s, "2026.1/")
			s.Cinder.Status.Schema.Image = s.Cinder.Spec.Image.Reference()
			wantServed(s, "2026.1-p2/a")
		},
		"a later change reaches them with the installed image": func(s *site) {
			begin(s)
			s.label("b")
			wantServed(s, "2026.1/b")
		},
		"the revert of its image takes no new image of a backend along": func(s *site) {
			s.moveBackend(Check{})
			begin(s)
			s.closeWindow()
			s.Cinder.Spec.Image.Tag, s.Backends[0].Spec.Image = "2026.1", &v1alpha1.ImageSpec{Repository: "registry.example.org/vendor", Tag: "2026.1"}
			s.want(forWindow, "2026.1-p1/a")
		},
		"without the former specs, they keep the installed image": func(s *site) {
			begin(s)
			s.Record.Former = nil
			wantServed(s, "2026.1/a")
		},
	})
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package change

import (
	"fmt"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/address"
	"c5c3.io/cinder-operator/internal/render/rendertest"
)

const (
	forWindow = v1alpha1.ChangeWaitingForWindow
	forWave   = v1alpha1.ChangeWaitingForWave
	runs      = v1alpha1.ChangeInProgress
	isHeld    = v1alpha1.ChangeUpgradeHeld
)

var done = Outcome{Written: true, Works: true}

func tell(t *testing.T, stories map[string]func(*site)) {
	for name, story := range stories {
		t.Run(name, func(t *testing.T) { story(newSite(t)) })
	}
}

func (s *site) wantWhy(part string) {
	s.Helper()
	if why := fmt.Sprint(s.Record.Change.WaitsFor); !strings.Contains(why, part) {
		s.Fatalf("the change waits because %q, want %q in it", why, part)
	}
}

func TestDecide_AMoveAfterAStop(t *testing.T) {
	move := func(s *site) (formerHost string) {
		s.closeWindow()
		s.follow()
		status := &s.Cinder.Status
		former, _ := address.DatabaseID(s.Cinder)
		status.Schema = &v1alpha1.SchemaStatus{Database: former}
		status.Stop, status.Conditions = &v1alpha1.StopStatus{StoppedAt: &metav1.Time{Time: s.Now}}, nil
		formerHost, s.Cinder.Spec.Database.Host = s.Cinder.Spec.Database.Host, "copy"
		s.want(runs, "2026.1/")
		return formerHost
	}
	tell(t, map[string]func(*site){
		"a repair begins at once, until the new database is migrated": func(s *site) {
			move(s)
			s.label("repair")
			s.want(runs, "2026.1/repair")
			s.Cinder.Status.Stop = nil
			s.Cinder.Status.Schema.Database, _ = address.DatabaseID(s.Cinder)
			s.label("later")
			s.want(forWindow, "2026.1/repair")
		},
		"a revert after the check of the schema begins at once, but no upgrade": func(s *site) {
			former := move(s)
			s.Cinder.Status.Stop, s.Cinder.Spec.Database.Host = nil, former
			s.release("2026.2")
			s.want(forWindow, "2026.1/")
			if host := s.plan.Specs.Cinder.Database.Host; host != former {
				s.Errorf("the plan serves the database on %s", host)
			}
		},
	})
}

func TestDecide_AMoveOfTheBackupsAfterAStop(t *testing.T) {
	type spec = v1alpha1.CinderBackupBackendSpec
	s3 := func(endpoint v1alpha1.ServerURL, bucket string) spec {
		return spec{Type: v1alpha1.CinderBackupBackendTypeS3, S3: &v1alpha1.S3BackupBackendSpec{Endpoint: endpoint, Bucket: bucket}}
	}
	swift := func(project string) spec {
		return spec{Type: v1alpha1.CinderBackupBackendTypeSwift, Swift: &v1alpha1.SwiftBackupBackendSpec{AuthURL: "https://keystone.example.org", ProjectName: project}}
	}
	for name, c := range map[string]struct {
		from, to spec
		want     v1alpha1.ChangeState
	}{
		"another endpoint": {s3("https://a.example.org", "a"), s3("https://b.example.org", "a"), runs},
		"another project":  {swift("a"), swift("b"), runs},
		"another type":     {s3("https://a.example.org", "a"), swift("a"), runs},
		"another bucket":   {s3("https://a.example.org", "a"), s3("https://a.example.org", "b"), forWindow},
	} {
		t.Run(name, func(t *testing.T) {
			s := newSite(t)
			s.backups = []v1alpha1.CinderBackupBackend{{Name: "backups", Spec: c.from}}
			s.pass(done)
			s.closeWindow()
			s.Cinder.Status.Stop, s.backups[0].Spec = &v1alpha1.StopStatus{StoppedAt: &metav1.Time{Time: s.Now}}, c.to
			s.want(c.want, "2026.1/")
		})
	}
}

func TestDecide_WithoutARollout(t *testing.T) {
	tell(t, map[string]func(*site){
		"a change waits for its window, and a revert ends it": func(s *site) {
			s.closeWindow()
			s.label("a")
			s.want(forWindow, "2026.1/")
			s.wantWhy("22:00 Asia/Tokyo")
			s.label("")
			s.want("", "2026.1/")
		},
		"the installation ends as soon as the status is Ready": func(s *site) {
			s.closeWindow()
			s.Record.Installing = true
			s.Cinder.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionReady, Status: metav1.ConditionTrue}}
			s.label("a")
			s.want(forWindow, "2026.1/")
		},
		"an invalid window holds it": func(s *site) {
			s.closeWindow()
			s.Cinder.Spec.Maintenance.Windows[0].TimeZone = "Europe/Bonn"
			s.label("a")
			s.want(v1alpha1.ChangeInvalidWindow, "2026.1/")
			s.wantWhy("spec.maintenance.windows[0].timeZone")
		},
		"only a repair passes during a change": func(s *site) {
			s.closeWindow()
			s.label("bad")
			s.begin()
			s.label("other")
			s.want(forWindow, "2026.1/bad")
			s.pass(Outcome{Fault: true})
			s.want(forWindow, "2026.1/bad")
			s.pass(Outcome{Fault: true})
			s.label("good")
			s.want(runs, "2026.1/good")
			s.pass(done)
			s.label("next")
			s.want(forWindow, "2026.1/good")
		},
		"a change during an upgrade waits": func(s *site) {
			s.closeWindow()
			s.beginUpgrade()
			s.label("a")
			s.want(forWindow, "2026.2/")
		},
		"a repair brings no new release": func(s *site) {
			s.closeWindow()
			s.label("bad")
			s.begin()
			s.pass(Outcome{Fault: true})
			s.label("good")
			s.release("2026.2")
			s.want(forWindow, "2026.1/good")
		},
		"an annotation does not count for the same change again": func(s *site) {
			s.closeWindow()
			s.beginUpgrade()
			s.release("2026.1")
			s.want(runs, "2026.1/")
			s.Cinder.Status.UpgradePhase = ""
			s.pass(done)
			s.release("2026.2")
			s.want(forWindow, "2026.1/")
		},
		"the deletion of a backend ends with its detach": func(s *site) {
			s.label("a")
			s.pass(Outcome{})
			s.Record.Change.Changed = []string{"CinderBackend/old"}
			s.pass(Outcome{Written: true, Works: true, Detaching: []string{"old"}})
			s.want(runs, "2026.1/a")
			s.pass(Outcome{Written: true, Works: true, Detaching: []string{"other"}})
			s.want(v1alpha1.ChangeApplied, "2026.1/a")
		},
		"an upgrade that has begun needs a new window after a stop": func(s *site) {
			s.closeWindow()
			s.release("2026.2")
			s.begin()
			s.Cinder.Spec.Reporter, s.Cinder.Status.Stop = nil, &v1alpha1.StopStatus{}
			delete(s.Cinder.Annotations, v1alpha1.AnnotationApplyNow)
			s.want(forWindow, "2026.1/")
		},
		"a held upgrade holds the other fields": func(s *site) {
			s.release("2027.2")
			s.label("a")
			s.want(isHeld, "2026.1/")
		},
	})
}

func TestDecide_BehindARunningChange(t *testing.T) {
	tell(t, map[string]func(*site){
		"a later image waits, and the upgrade goes on": func(s *site) {
			s.follow()
			s.beginUpgrade()
			s.Cinder.Spec.Image.Tag = "2026.2-untested"
			s.want(forWave, "2026.2/")
			s.pass(Outcome{Fault: true})
			s.want(forWave, "2026.2/")
			s.pass(done)
			if previous := s.Record.Previous; previous == nil || previous.State != v1alpha1.ChangeApplied {
				s.Fatalf("the previous change is %+v", previous)
			}
			s.goAhead = s.Record.Change.ID
			s.want(runs, "2026.2-untested/")
		},
		"a change waits again if its upgrade is held before the first phase": func(s *site) {
			s.follow()
			s.release("2026.2")
			s.label("a")
			s.begin()
			id := s.Record.Change.ID
			s.findStaleServices()
			s.pass(done)
			s.want(isHeld, "2026.1/")
			if s.Record.Change.ID != id || s.Record.Previous != nil {
				s.Fatalf("the changes are %+v and %+v, want only the same one", s.Record.Change, s.Record.Previous)
			}
		},
		"an abort acts at once": func(s *site) {
			s.follow()
			s.beginUpgrade()
			s.Record.Former, s.Cinder.Spec.OpenStackRelease = nil, "2026.1"
			s.label("a")
			s.want(runs, "2026.2/a")
			s.Cinder.Status.UpgradePhase, s.InstalledImage = "", nil
			s.want(isHeld, "2026.2/a")
			s.release("2026.1")
			s.want(runs, "2026.1/a")
		},
		"a revert acts at once": func(s *site) {
			s.follow()
			s.label("a")
			s.begin()
			s.label("")
			s.want(runs, "2026.1/")
		},
		"also if the values are unknown": func(s *site) {
			s.follow()
			s.label("a")
			s.begin()
			s.Record.Change.Values = nil
			s.label("")
			s.want(runs, "2026.1/")
		},
		"the repair of failing pods acts at once": func(s *site) {
			s.follow()
			s.closeWindow()
			s.label("bad")
			s.begin()
			s.pass(Outcome{Fault: true})
			s.label("good")
			s.want(runs, "2026.1/good")
		},
		"the same release again after half an abort waits for its wave": func(s *site) {
			s.follow()
			s.beginUpgrade()
			s.Record.Former, s.Cinder.Spec.OpenStackRelease = nil, "2026.1"
			s.want(runs, "2026.2/")
			s.Cinder.Status.UpgradePhase, s.InstalledImage = "", nil
			s.release("2026.2")
			s.want(forWave, "2026.2/")
		},
	})
}

func TestDecide_WhenTheRolloutChanges(t *testing.T) {
	waiting := func(s *site) {
		s.follow()
		s.label("a")
		s.want(forWave, "2026.1/")
	}
	wantState := func(s *site, want v1alpha1.ChangeRolloutState) {
		s.Helper()
		s.want(forWave, "2026.1/")
		if held := s.Record.Change.Rollout; held.Name != "production" || held.State != want {
			s.Fatalf("the change waits for %+v, want the state %q", held, want)
		}
	}
	tell(t, map[string]func(*site){
		"a missing rollout holds the change through an edit, until it is forgotten": func(s *site) {
			waiting(s)
			s.Rollout = Rollout{}
			wantState(s, v1alpha1.RolloutMissing)
			s.wantWhy("kubectl cinder rollout forget production")
			s.label("b")
			wantState(s, v1alpha1.RolloutMissing)
			s.closeWindow()
			s.annotate(v1alpha1.AnnotationForgetRollout)
			s.want(forWindow, "2026.1/")
			s.Cinder.Spec.Maintenance = nil
			s.want(runs, "2026.1/b")
		},
		"a change after the deletion does not wait": func(s *site) {
			s.follow()
			s.Rollout = Rollout{}
			s.label("a")
			s.want(runs, "2026.1/a")
		},
		"a rollout that cannot be read is not missing": func(s *site) {
			waiting(s)
			s.Rollout = Rollout{Unknown: true}
			s.annotate(v1alpha1.AnnotationForgetRollout)
			wantState(s, "")
		},
		"a new rollout of the same name is another one": func(s *site) {
			waiting(s)
			s.Rollout.UID = "2"
			wantState(s, v1alpha1.RolloutReplaced)
		},
		"a rebuilt hub adopts the rollout of the same name": func(s *site) {
			waiting(s)
			s.Cinder.UID, s.Cinder.Status.Change, s.Rollout = "second", nil, Rollout{}
			wantState(s, v1alpha1.RolloutMissing)
			s.Rollout = Rollout{Name: "production", UID: "2"}
			wantState(s, "")
		},
		"a record of the first format names the rollout": func(s *site) {
			waiting(s)
			s.Record.Change.Rollout, s.Record.RolloutUID, s.Cinder.Status.Change.Rollout, s.Rollout = nil, "", nil, Rollout{}
			wantState(s, v1alpha1.RolloutMissing)
		},
	})
}

func TestDecide_WithoutTheUpgrade(t *testing.T) {
	tell(t, map[string]func(*site){
		"the upgrade goes on waiting through an edit, a repair and a revert": func(s *site) {
			s.closeWindow()
			s.release("2026.2")
			s.label("fix")
			s.want(forWindow, "2026.1/")
			id := s.Record.Change.ID
			s.annotate(v1alpha1.AnnotationApplyNowWithoutUpgrade)
			s.want(forWindow, "2026.1/fix")
			if s.Record.Change.ID != id || !s.Record.Previous.InProgress() {
				s.Fatalf("the changes are %+v and %+v", s.Record.Change, s.Record.Previous)
			}
			s.label("better")
			s.want(forWindow, "2026.1/fix")
			s.pass(Outcome{Fault: true})
			s.label("repair")
			s.want(forWindow, "2026.1/repair")
			s.label("fix")
			s.want(forWindow, "2026.1/fix")
		},
		"a change that has none begins": func(s *site) {
			s.follow()
			s.label("fix")
			s.pass(Outcome{})
			s.annotate(v1alpha1.AnnotationApplyNowWithoutUpgrade)
			s.want(runs, "2026.1/fix")
		},
	})
}

func TestDecide_WithoutTheRecord(t *testing.T) {
	tell(t, map[string]func(*site){
		"the status confirms unchanged specs": func(s *site) {
			s.follow()
			s.loseRecord()
			s.want("", "2026.1/")
		},
		"a waiting upgrade is served with the installed image": func(s *site) {
			s.follow()
			s.release("2026.2")
			s.loseRecord()
			s.want(forWave, "2026.1/")
		},
		"another waiting change keeps its ID and its values, and nothing is served": func(s *site) {
			s.follow()
			s.label("a")
			s.pass(Outcome{})
			s.goAhead = s.Record.Change.ID
			s.loseRecord()
			s.Rollout = Rollout{}
			s.want(forWave, "nothing")
			if values := s.Record.Change.Values; len(values) != 1 {
				s.Fatalf("the change has the values %v", values)
			}
			s.Rollout = Rollout{Name: "production", UID: "1"}
			s.want(runs, "2026.1/a")
		},
		"lost children do not end the wait for a rollout": func(s *site) {
			s.follow()
			s.label("a")
			s.pass(Outcome{})
			s.loseRecord()
			s.Services = nil
			s.want(forWave, "nothing")
		},
	})
}

func TestProof_Trusts(t *testing.T) {
	s := newSite(t)
	applied := s.Wanted
	edited, wanted, invalid := applied, applied, applied
	edited.Cinder.ServiceAccountName, wanted.Cinder.Region, invalid.Cinder.OpenStackRelease = "other", "two", "none"
	byWebhook, backend, target := applied, applied, applied
	byWebhook.Cinder.Region = "one\n[database]"
	backend.Backends = map[string]v1alpha1.CinderBackendSpec{"a": {CinderRef: v1alpha1.CinderRefSpec{Name: s.Cinder.Name}, Type: v1alpha1.CinderBackendTypeNFS}}
	s3 := rendertest.S3Backup("s3").Spec
	s3.S3.Bucket = "two words"
	target.BackupBackends = map[string]v1alpha1.CinderBackupBackendSpec{"s3": s3}
	status, label := Proof{Revision: applied.Revision(), Digest: applied.Digest()}, Proof{HasScheduler: true, Label: Proof{}.LabelFor(applied.Digest())}
	announced := Proof{Revision: applied.Revision(), Digest: edited.Digest()}
	for name, c := range map[string]struct {
		proof    Proof
		recorded Specs
		want     bool
	}{
		"the status has the digest":                  {status, applied, true},
		"the status has another digest":              {status, edited, false},
		"only the start of the digest is the same":   {Proof{Revision: applied.Revision(), Digest: applied.Revision() + "0"}, applied, false},
		"the specs are those on the hub":             {status, wanted, true},
		"an earlier operator has written the status": {Proof{Revision: applied.Revision()}, applied, true},
		"a crash before the record was replaced":     {announced, applied, true},
		"a crash after it":                           {announced, edited, true},
		"a label does not overrule the status":       {Proof{Revision: status.Revision, Digest: status.Digest, Label: Proof{}.LabelFor(edited.Digest())}, edited, false},
		"a rebuilt hub finds the label":              {label, applied, true},
		"a rebuilt hub finds another label":          {label, edited, false},
		"a rebuilt hub finds no label":               {Proof{HasScheduler: true}, edited, true},
		"no label, and a webhook refuses the specs":  {Proof{HasScheduler: true}, byWebhook, false},
		"no label, and a schema refuses a backend":   {Proof{HasScheduler: true}, backend, false},
		"no label, and a schema refuses a target":    {Proof{HasScheduler: true}, target, false},
		"no label, and invalid specs":                {Proof{HasScheduler: true}, invalid, false},
		"a record for a Cinder that has never run":   {Proof{}, edited, false},
	} {
		if got := c.proof.Trusts(c.recorded.Digest(), c.recorded, wanted, s.Cinder); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

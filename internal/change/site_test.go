// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package change

import (
	"slices"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/admission"
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/address"
	"c5c3.io/cinder-operator/internal/render/rendertest"
	"c5c3.io/cinder-operator/internal/upgrade"
)

// site is an installed Cinder with its record. pass feeds each plan into the next input, as the controller does.
type site struct {
	*testing.T
	Input
	plan    Plan
	backups []v1alpha1.CinderBackupBackend
	// goAhead is the ID for which the rollout has given its go-ahead.
	goAhead, rolloutReason string
	// open are the checks that hold their object if it is edited.
	open []Check
}

func newSite(t *testing.T) *site {
	s := &site{T: t}
	s.Now, s.Cinder = time.Date(2026, 7, 4, 3, 0, 0, 0, time.UTC), rendertest.Cinder()
	s.Cinder.UID, s.Cinder.Status.InstalledRelease = "first", "2026.1"
	s.Cinder.Spec.Reporter = &v1alpha1.ReporterSpec{Enabled: new(false)}
	s.Cinder.Annotations = map[string]string{}
	database, _ := address.DatabaseID(s.Cinder)
	s.Cinder.Status.Schema = &v1alpha1.SchemaStatus{Database: database, Image: s.Cinder.Spec.Image.Reference(), Release: "2026.1"}
	s.Services, s.InstalledImage = map[string]string{"cinder": "api", "cinder-scheduler": "scheduler"}, new(s.Cinder.Spec.Image)
	for _, typ := range v1alpha1.CinderSubConditions() {
		s.Cinder.Status.Conditions = append(s.Cinder.Status.Conditions, metav1.Condition{Type: typ, Status: metav1.ConditionTrue})
	}
	s.ChangeGoAhead = func(id string) *v1alpha1.ChangeWait {
		if id == s.goAhead {
			return nil
		}
		return &v1alpha1.ChangeWait{Reason: s.rolloutReason, Message: "no go-ahead"}
	}
	s.Check, s.CheckWait = s.check, 30*time.Second
	s.pass(Outcome{})
	return s
}

func (s *site) pass(o Outcome) {
	s.Now = s.Now.Add(time.Second)
	s.Wanted, s.Upgrade = SpecsOf(admission.Specs{Cinder: s.Cinder.DeepCopy(), Backends: s.Backends, BackupBackends: s.backups}), upgrade.Of(s.Cinder, s.Backends)
	s.plan = Decide(&s.Input)
	s.Record, s.HasRecord = s.plan.After(&s.Input, o), true
	status := &s.Cinder.Status
	status.Change, status.PreviousChange = nil, nil
	if c := s.Record.Change; c != nil {
		status.Change = c.DeepCopy()
	}
	if c := s.Record.Previous; c != nil {
		status.PreviousChange = c.DeepCopy()
	}
	if specs := s.Record.Specs; specs != nil {
		s.Proof = Proof{Revision: specs.Revision(), Digest: specs.Digest()}
	}
}

func (s *site) check(applied, wanted Specs) (passed Specs, open []Check) {
	passed = wanted
	for _, c := range s.open {
		sameImage := applied.Cinder.Image == wanted.Cinder.Image
		needless := c.ID == "image" && sameImage
		if slices.Contains(applied.ChangedObjects(wanted), c.Object) && !needless {
			passed, open = passed.WithObject(c.Object, applied), append(open, c)
		}
	}
	return passed, open
}

// want runs a pass, and checks the state of the change. served is the tag and the label of the plan, or "nothing".
func (s *site) want(state v1alpha1.ChangeState, served string) {
	s.Helper()
	s.pass(Outcome{})
	got, change := "nothing", Change{}
	if specs := s.plan.Specs; specs != nil {
		got = specs.Cinder.Image.Tag + "/" + specs.Cinder.PodLabels["change"]
	}
	if s.Record.Change != nil {
		change = *s.Record.Change
	}
	if change.State != state || got != served {
		s.Fatalf("the change is %q (%+v) and the plan serves %s; want %q and %s", change.State, change.WaitsFor, got, state, served)
	}
}

func (s *site) label(value string) {
	s.Cinder.Spec.PodLabels = map[string]string{"change": value}
	if value == "" {
		s.Cinder.Spec.PodLabels = nil
	}
}

func (s *site) release(release string) {
	s.Cinder.Spec.OpenStackRelease, s.Cinder.Spec.Image.Tag = release, release
}

func (s *site) annotate(key string) { s.Cinder.Annotations[key] = "other, " + s.Record.Change.ID }

func (s *site) closeWindow() {
	s.Cinder.Spec.Maintenance = &v1alpha1.MaintenanceSpec{Windows: []v1alpha1.MaintenanceWindow{{Schedule: "0 22 * * *", Duration: "1h", TimeZone: "Asia/Tokyo"}}}
}

func (s *site) follow() {
	s.Rollout = Rollout{Name: "production", UID: "1"}
	s.pass(Outcome{})
}

// begin applies the edited spec at once.
func (s *site) begin() {
	s.pass(Outcome{})
	s.annotate(v1alpha1.AnnotationApplyNow)
	s.pass(Outcome{})
}

func (s *site) beginUpgrade() {
	s.release("2026.2")
	s.begin()
	s.Cinder.Status.UpgradePhase, s.Cinder.Status.TargetRelease = v1alpha1.UpgradePhaseExpanding, "2026.2"
}

func (s *site) findStaleServices() {
	s.Cinder.Spec.Reporter = nil
	meta.SetStatusCondition(&s.Cinder.Status.Conditions, metav1.Condition{
		Type: v1alpha1.ConditionUpgradeable, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonStaleServices,
	})
}

func (s *site) loseRecord() { s.Record, s.HasRecord = RecordFromStatus(&s.Cinder.Status), false }

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func TestOf(t *testing.T) {
	type given struct {
		cinder   v1alpha1.Cinder
		backends []v1alpha1.CinderBackend
	}
	type edits = []func(*given)
	installed := func(release string) func(*given) {
		return func(g *given) { g.cinder.Status.InstalledRelease = release }
	}
	tag := func(tag string) func(*given) { return func(g *given) { g.cinder.Spec.Image.Tag = tag } }
	release := func(release string) func(*given) {
		return func(g *given) { g.cinder.Spec.OpenStackRelease, g.cinder.Spec.Image.Tag = release, release }
	}
	report := func(status metav1.ConditionStatus, reason string) func(*given) {
		return func(g *given) {
			g.cinder.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionUpgradeable, Status: status, Reason: reason}}
		}
	}
	next := release("2026.2")
	running := func(g *given) {
		g.cinder.Status.UpgradePhase, g.cinder.Status.TargetRelease = v1alpha1.UpgradePhaseMigrating, "2026.2"
	}
	moved := func(g *given) { g.cinder.Status.Schema = &v1alpha1.SchemaStatus{Database: "old:3306/cinder"} }
	oldBackend := func(g *given) {
		g.backends = []v1alpha1.CinderBackend{{Spec: v1alpha1.CinderBackendSpec{Image: &v1alpha1.ImageSpec{Tag: "2026.1"}}}}
	}
	stale, silent := report(metav1.ConditionFalse, v1alpha1.ReasonStaleServices), report(metav1.ConditionUnknown, v1alpha1.ReasonReportUnavailable)
	noReport := report(metav1.ConditionUnknown, v1alpha1.ReasonPending)
	waited := func(g *given) {
		g.cinder.Status.Warnings = []v1alpha1.WarningStatus{{Reason: v1alpha1.EventStaleServices}}
	}
	ignored := func(g *given) {
		g.cinder.Annotations = map[string]string{v1alpha1.AnnotationIgnoreStaleServices: "true"}
	}
	noReporter := func(g *given) { g.cinder.Spec.Reporter = &v1alpha1.ReporterSpec{Enabled: new(false)} }
	stopped := func(g *given) { g.cinder.Status.Stop = &v1alpha1.StopStatus{StoppedAt: new(metav1.Unix(0, 0))} }
	accepted := func(value string) func(*given) {
		return func(g *given) { g.cinder.Annotations = map[string]string{v1alpha1.AnnotationAcceptDatabase: value} }
	}
	sequential := func(g *given) { g.cinder.Spec.Maintenance = &v1alpha1.MaintenanceSpec{SequentialUpgrades: new(true)} }
	skipping := func(g *given) {
		g.cinder.Status.UpgradePhase, g.cinder.Status.TargetRelease = v1alpha1.UpgradePhaseMigrating, "2026.1"
	}
	oldDigest := func(g *given) {
		g.cinder.Spec.Image.Digest = "sha256:01"
		g.cinder.Status.Schema = &v1alpha1.SchemaStatus{Image: g.cinder.Spec.Image.Reference()}
	}
	unchecked := func(g *given) { g.cinder.Annotations = map[string]string{v1alpha1.AnnotationSkipImageCheck: "true"} }
	back, restored := release("2025.1"), accepted("Current@1970-01-01T00:00:00Z")
	for name, c := range map[string]struct {
		given        edits
		action       Action
		reason, says string
	}{
		"a first installation":                    {edits{installed("")}, Sync, "", ""},
		"a first installation of another image":   {edits{installed(""), tag("2026.2")}, Hold, v1alpha1.ReasonImageReleaseMismatch, "spec.image.tag"},
		"a phase without an installed release":    {edits{installed(""), next, running}, Sync, "", ""},
		"another image of the same release":       {edits{tag("2026.1-p1"), stale}, Sync, "", ""},
		"the next release with the old digest":    {edits{oldDigest, next}, Hold, v1alpha1.ReasonImageReleaseMismatch, "spec.image.digest"},
		"the same without the image check":        {edits{oldDigest, next, unchecked, noReporter}, Start, "", ""},
		"another database":                        {edits{moved}, Sync, "", ""},
		"only the image":                          {edits{tag("2026.2")}, Hold, v1alpha1.ReasonImageReleaseMismatch, "spec.image.tag"},
		"only the release":                        {edits{next, tag("2026.1")}, Hold, v1alpha1.ReasonImageReleaseMismatch, "spec.image.tag"},
		"the next release":                        {edits{next}, Start, "", ""},
		"a skipped release":                       {edits{release("2027.2")}, Hold, v1alpha1.ReasonUpgradePathInvalid, "2027.1 first"},
		"the next .1 release":                     {edits{release("2027.1")}, Start, "", ""},
		"a refused skip":                          {edits{release("2027.1"), sequential}, Hold, v1alpha1.ReasonUpgradePathInvalid, "2026.2 first"},
		"a longer refused skip":                   {edits{release("2027.2"), sequential}, Hold, v1alpha1.ReasonUpgradePathInvalid, "2026.2 first"},
		"the next release without skips":          {edits{next, sequential}, Start, "", ""},
		"a skip that is refused too late":         {edits{installed("2025.1"), skipping, sequential}, Continue, "", ""},
		"a downgrade":                             {edits{release("2025.2")}, Hold, v1alpha1.ReasonDowngradeNotSupported, "2026.1"},
		"a return after a restore":                {edits{back, stopped, restored}, GoBack, "", ""},
		"a return without a stop":                 {edits{back, restored}, Hold, v1alpha1.ReasonDowngradeNotSupported, "2026.1"},
		"an acceptance of an earlier stop":        {edits{back, stopped, accepted("Current@1969-01-01T00:00:00Z")}, Hold, v1alpha1.ReasonDowngradeNotSupported, "--accept-database"},
		"a return with a later backend":           {edits{back, stopped, restored, oldBackend}, Hold, v1alpha1.ReasonImageReleaseMismatch, "CinderBackend"},
		"an acceptance is no upgrade":             {edits{next, stopped, restored}, Hold, v1alpha1.ReasonPending, "started again"},
		"an installed release of no form":         {edits{installed("latest")}, Hold, v1alpha1.ReasonVersionParseError, "latest"},
		"the next release with another database":  {edits{next, moved}, Hold, v1alpha1.ReasonUpgradePathInvalid, "old:3306/cinder"},
		"a backend with the old image":            {edits{next, oldBackend}, Hold, v1alpha1.ReasonImageReleaseMismatch, "CinderBackend"},
		"stale services":                          {edits{next, stale}, Hold, v1alpha1.ReasonStaleServices, v1alpha1.AnnotationIgnoreStaleServices},
		"stale services that are ignored":         {edits{next, stale, ignored}, Start, "", ""},
		"the reporter fails":                      {edits{next, silent}, Start, "", ""},
		"the reporter fails after stale services": {edits{next, silent, waited}, Hold, v1alpha1.ReasonStaleServices, "no report"},
		"the first report is not there":           {edits{next, noReport}, Hold, v1alpha1.ReasonPending, "first report"},
		"the reporter is off":                     {edits{next, noReport, noReporter}, Start, "", ""},
		"a running upgrade":                       {edits{next, running, stale, oldBackend}, Continue, "", ""},
		"its image is taken back":                 {edits{next, running, tag("2026.1")}, Hold, v1alpha1.ReasonImageReleaseMismatch, "spec.image.tag"},
		"it gets another target":                  {edits{release("2027.1"), running, tag("2026.2")}, Hold, v1alpha1.ReasonUpgradeTargetChanged, "2026.1 to abort"},
		"it gets another database":                {edits{next, running, moved}, Hold, v1alpha1.ReasonUpgradeTargetChanged, "old:3306/cinder"},
		"its release is taken back":               {edits{running, tag("2026.2"), moved}, Abort, "", ""},
	} {
		t.Run(name, func(t *testing.T) {
			g := &given{}
			base := edits{installed("2026.1"), release("2026.1"), report(metav1.ConditionTrue, v1alpha1.ReasonNoStaleServices)}
			for _, edit := range append(base, c.given...) {
				edit(g)
			}
			if got := Of(&g.cinder, g.backends); got.Action != c.action || got.Reason != c.reason || !strings.Contains(got.Message, c.says) {
				t.Errorf("got %+v, want %s %s with %q", got, c.action, c.reason, c.says)
			}
		})
	}
}

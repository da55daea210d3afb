// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"fmt"
	"testing"
)

func withCorrections(t *testing.T, part string) *Report {
	t.Helper()
	return mustParse(t, `{"version":1,"services":{"ageSeconds":0},"pools":{"ageSeconds":0},"work":{"ageSeconds":0},"corrections":`+part+`}`)
}

func TestParse_KeepsOnlySafeCorrections(t *testing.T) {
	r := withCorrections(t, `{"ageSeconds":0,"items":[{"binary":"sh","hosts":["a"],"active":["x"]},
		{"binary":"cinder-api","hosts":["a b","a"],"active":["y","x","y"],"missing":["\u001b[0m",""],"disabled":["z"]}]}`)
	if got, want := fmt.Sprint(r.Corrections.Items), "[{cinder-api [a] [x y] [] [z] }]"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestParse_KeepsOnlyASafeVersion(t *testing.T) {
	for version, want := range map[string]string{`null`: "", `"28.0.1.dev7"`: "28.0.1.dev7", `"28\u001b[0m"`: InvalidVersion} {
		r := withCorrections(t, `{"items":[{"binary":"cinder-api","version":`+version+`}]}`)
		if got := r.Corrections.Items[0].Version; got != want {
			t.Errorf("%s becomes %q, want %q", version, got, want)
		}
	}
}

func TestReport_Complete_WaitsForCorrectionsOnlyIfTheReporterHasThem(t *testing.T) {
	const unread, failed = `{"intervalSeconds":10}`, `{"intervalSeconds":10,"error":"database"}`
	for part, want := range map[string]bool{`null`: true, unread: false, failed: true, `{"intervalSeconds":10,"ageSeconds":0}`: true} {
		if got := withCorrections(t, part).Complete(); got != want {
			t.Errorf("%s: complete is %t", part, got)
		}
	}
	if !withCorrections(t, `null`).Or(withCorrections(t, failed)).Complete() {
		t.Error("an older reporter that replaces a newer one is never complete")
	}
}

func TestReport_Or_KeepsTheCorrectionsAndTheSummary(t *testing.T) {
	earlier := withCorrections(t, `{"intervalSeconds":10,"ageSeconds":5,"items":[{"binary":"cinder-api","hosts":["a"],"missing":["x"]}]}`)
	if r := withCorrections(t, `{"intervalSeconds":10}`).Or(earlier); r.Summary(now) != earlier.Summary(now) {
		t.Errorf("a restart of the reporter changes the corrections to %+v", r.Corrections)
	}
	if r := withCorrections(t, `{"intervalSeconds":10,"ageSeconds":5}`).Or(earlier); r.Summary(now) == earlier.Summary(now) {
		t.Error("other corrections have the same summary")
	}
}

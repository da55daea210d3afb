// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/gophercloud/gophercloud/v2/openstack/image/v2/images"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

const (
	mayFailFile = "testdata/tempest-may-fail.txt"
	// minPassed is a little below the usual count, so that a test which Tempest removes does not matter.
	minPassed = 200
)

func (f *fixture) servesTempest(t *testing.T) {
	mayFail := readMayFail(t)
	f.deploy(t)
	// The volume types of the tests of groups name no backend, so the scheduler may choose NFS.
	for _, name := range []string{"nfs-a", "nfs-b"} {
		harness.Change(t, f.lab.Hub, &v1alpha1.CinderBackend{ObjectMeta: named(name)}, func(b *v1alpha1.CinderBackend) { b.Spec.NFS.Snapshots = true })
	}
	f.allowMigration(t, "rbd-a", "nfs-a") // testdata/start/tempest.sh names this pair
	f.startGlance(t)
	public := createImage(t, f.glance(t, f.keystone), images.ImageVisibilityPublic)
	member := f.logInAs(t, "member", "member", "tenant")

	t.Run("a member's volume from a public image is a clone", func(t *testing.T) { f.clonesAnImage(t, public, member) })
	t.Run("a member's volume from a private image is a clone", func(t *testing.T) {
		f.clonesAnImage(t, createImage(t, f.glance(t, member), images.ImageVisibilityPrivate), member)
	})
	t.Run("tempest.api.volume", func(t *testing.T) {
		picked := os.Getenv("TEMPEST_TESTS")
		results := f.runTempest(t, public, picked)
		t.Logf("the tests have ended with %v", countStatuses(results))
		problems := unexpectedFailures(results, mayFail)
		if picked == "" {
			problems = append(problems, missingTests(results, mayFail, minPassed)...)
		}
		for _, problem := range problems {
			t.Error(problem)
		}
	})
}

// tempestResult is the end of one test, or of the setup or cleanup of a class. Status is a status of subunit.
type tempestResult struct{ Name, Status string }

// runTempest runs testdata/start/tempest.sh with its arguments.
func (f *fixture) runTempest(t *testing.T, args ...string) []tempestResult {
	t.Helper()
	f.startPod(t, "tempest")
	// Most tests use the default type, and need snapshots.
	f.declareTypes(t, v1alpha1.VolumeTypeSpec{Name: "__DEFAULT__", Backend: "rbd-a"})
	f.waitSetUp(t, v1alpha1.ConditionVolumeTypesReady)
	cmd := f.slowKubectl(t, append([]string{"exec", "tempest", "--", "bash", "/start/tempest.sh"}, args...)...)
	cmd.Stderr = t.Output()
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("run Tempest: %v", err)
	}
	var results []tempestResult
	if err := json.Unmarshal(out, &results); err != nil || len(results) == 0 {
		t.Fatalf("Tempest has printed no results: %v\n%s", err, out)
	}
	return results
}

// mayFailLine has the name of a test, and the only cause that is accepted.
var mayFailLine = regexp.MustCompile(`^(\S+) +# fault of Cinder: \S`)

// readMayFail returns the full names of the tests that may fail.
func readMayFail(t *testing.T) []string {
	t.Helper()
	text, err := os.ReadFile(mayFailFile)
	if err != nil {
		t.Fatal(err)
	}
	var names []string
	for line := range strings.Lines(string(text)) {
		if found := mayFailLine.FindStringSubmatch(line); found != nil {
			names = append(names, "tempest.api.volume."+found[1])
		} else if line != "\n" && !strings.HasPrefix(line, "#") {
			t.Fatalf("%s: the line %q needs a test and its cause; the head of the file says how to write them", mayFailFile, line)
		}
	}
	return names
}

func countStatuses(results []tempestResult) map[string]int {
	counts := map[string]int{}
	for _, r := range results {
		counts[r.Status]++
	}
	return counts
}

// unexpectedFailures names the tests that have failed or not ended, and are not in mayFail.
func unexpectedFailures(results []tempestResult, mayFail []string) []string {
	var problems []string
	for _, r := range results {
		if r.Status != "success" && r.Status != "skip" && (r.Status != "fail" || !slices.Contains(mayFail, r.Name)) {
			problems = append(problems, fmt.Sprintf("%s has the status %s", r.Name, r.Status))
		}
	}
	return problems
}

// missingTests finds a run that passes only because it has left tests out.
func missingTests(results []tempestResult, mayFail []string, minPassed int) []string {
	var problems []string
	if passed := countStatuses(results)["success"]; passed < minPassed {
		problems = append(problems, fmt.Sprintf("%d tests have passed, want at least %d", passed, minPassed))
	}
	for _, name := range mayFail {
		if !slices.ContainsFunc(results, func(r tempestResult) bool { return r.Name == name && r.Status != "skip" }) {
			problems = append(problems, fmt.Sprintf("%s is in %s, and has not run", name, mayFailFile))
		}
	}
	return problems
}

func TestTempestVerdict(t *testing.T) {
	const class = "setUpClass (c)"
	for name, c := range map[string]struct {
		changed map[string]string
		want    []string
	}{
		"a listed test fails":        {},
		"a listed test passes":       {map[string]string{"listed": "success"}, nil},
		"another test fails":         {map[string]string{"other": "fail"}, []string{"other has the status fail"}},
		"the setup of a class fails": {map[string]string{class: "fail"}, []string{class + " has the status fail"}},
		"a listed test does not end": {map[string]string{"listed": "inprogress"}, []string{"listed has the status inprogress"}},
		"a listed test is skipped":   {map[string]string{"listed": "skip"}, []string{"listed is in " + mayFailFile + ", and has not run"}},
		"too few tests run":          {map[string]string{"good": "skip"}, []string{"0 tests have passed, want at least 1"}},
	} {
		t.Run(name, func(t *testing.T) {
			statuses := map[string]string{"good": "success", "other": "skip", "listed": "fail"}
			maps.Copy(statuses, c.changed)
			var results []tempestResult
			for name, status := range statuses {
				results = append(results, tempestResult{name, status})
			}
			mayFail := []string{"listed"}
			if got := append(unexpectedFailures(results, mayFail), missingTests(results, mayFail, 1)...); !slices.Equal(got, c.want) {
				t.Errorf("the problems are %q, want %q", got, c.want)
			}
		})
	}
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"encoding/json"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render/scripts"
	"c5c3.io/cinder-operator/internal/storage"
)

// scriptedPods returns a pod of each kind and storage, without options and with all of them. A name begins with the kind.
func scriptedPods() map[string]scripts.Pod {
	pods := map[string]scripts.Pod{"reporter": {Script: scripts.Reporter}}
	for suffix, on := range map[string]bool{"": false, " with all options": true} {
		add := func(pod scripts.Pod) {
			pod.Notifications, pod.Coordination, pod.IgnoresGlanceRegion = on, on, on
			pods[strings.TrimSpace(string(pod.Component)+" "+string(pod.Storage))+suffix] = pod
		}
		add(scripts.Pod{Component: v1alpha1.ComponentAPI, Keystone: on, AuditLog: on})
		add(scripts.Pod{Component: v1alpha1.ComponentScheduler})
		for _, probe := range []storage.ProbeTest{storage.ProbeNone, storage.ProbeSharesFile, storage.ProbeCephPool} {
			add(scripts.Pod{Component: v1alpha1.ComponentVolume, Storage: probe, HostAccess: on})
		}
		for _, probe := range []storage.ProbeTest{storage.ProbeExport, storage.ProbeCephPool, storage.ProbeS3, storage.ProbeSwift} {
			add(scripts.Pod{Component: v1alpha1.ComponentBackup, Storage: probe, HostAccess: on})
		}
	}
	return pods
}

// scriptsOf returns the keys of the scripts of each pod, which have a digest of their content. The golden files lack
// them, so the code of the tree is asked. replaced has other files for some paths of the tree, which stays unchanged.
func scriptsOf(t *testing.T, tree string, replaced map[string]string) (keys map[string][]string) {
	t.Helper()
	files := map[string]string{filepath.Join(tree, "hack", "script-keys", "main.go"): lab.Root("test", "e2e", "lifecycle", "testdata", "script-keys", "main.go")}
	for path, file := range replaced {
		files[filepath.Join(tree, path)] = file
	}
	encode := func(value any) string {
		text, err := json.Marshal(value)
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	overlay := temporaryFile(t, encode(map[string]any{"Replace": files}))
	cmd := exec.CommandContext(t.Context(), "go", "run", "-overlay", overlay, "./hack/script-keys", encode(scriptedPods()))
	// The race detector switches cgo on, for which Go would compile the libraries again.
	cmd.Dir, cmd.Env, cmd.Stderr = tree, append(os.Environ(), "CGO_ENABLED=0"), os.Stderr
	out, err := cmd.Output()
	if err == nil {
		err = json.Unmarshal(out, &keys)
	}
	if err != nil {
		t.Fatalf("list the scripts of %s: %v", tree, err)
	}
	return keys
}

func temporaryFile(t *testing.T, content string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

// changedScripts returns one difference for each kind of pod that has other scripts.
func changedScripts(before, now map[string][]string) map[string]string {
	changes := map[string]string{}
	for _, pod := range slices.Sorted(maps.Keys(now)) {
		if diff := cmp.Diff(before[pod], now[pod]); diff != "" {
			changes[strings.Fields(pod)[0]] = "the scripts of the pod " + pod + ":\n" + diff
		}
	}
	return changes
}

func TestChangelog_NoticesAChangedScript(t *testing.T) {
	other := temporaryFile(t, "# another script")
	replaced := map[string]string{}
	// Only a Job runs the last one.
	for _, script := range []string{"cinder_health/objects.py", "reporter/server.py", scripts.BackendUsage} {
		replaced["pods/src/"+script] = other
	}
	changes := changedScripts(scriptsOf(t, lab.Root(), nil), scriptsOf(t, lab.Root(), replaced))
	if got, want := slices.Sorted(maps.Keys(changes)), []string{"backup", "reporter"}; !slices.Equal(got, want) {
		t.Errorf("the pods %v restart, want %v", got, want)
	}
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package scripts_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render/rendertest"
	"c5c3.io/cinder-operator/internal/render/scripts"
	"c5c3.io/cinder-operator/internal/storage"
)

const sources = "../../../pods/src"

// mount writes the files of some pods into a folder, as the kubelet does.
func mount(t *testing.T, pods ...scripts.Pod) string {
	t.Helper()
	dir, data := t.TempDir(), scripts.ConfigMap(rendertest.Cinder()).Data
	for _, pod := range pods {
		for _, item := range pod.Items(scripts.Keys()) {
			file := filepath.Join(dir, item.Path)
			if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
				t.Fatal(err)
			}
			if err := os.WriteFile(file, []byte(data[item.Key]), 0o600); err != nil {
				t.Fatal(err)
			}
		}
	}
	return dir
}

// python runs Python in a folder, and returns both of its outputs.
func python(t *testing.T, dir string, args ...string) (string, error) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), "python3", append([]string{"-B"}, args...)...)
	cmd.Dir = dir
	out, err := cmd.CombinedOutput()
	return string(out), err
}

// somePods returns pods that together run each Python file.
func somePods() []scripts.Pod {
	var pods []scripts.Pod
	for _, component := range []v1alpha1.Component{v1alpha1.ComponentAPI, v1alpha1.ComponentScheduler, v1alpha1.ComponentVolume, v1alpha1.ComponentBackup} {
		for _, probe := range []storage.ProbeTest{storage.ProbeExport, storage.ProbeCephPool, storage.ProbeSwift} {
			pods = append(pods, scripts.Pod{Component: component, Storage: probe, Keystone: true, AuditLog: true, Notifications: true, IgnoresGlanceRegion: true})
		}
	}
	for _, program := range []string{
		scripts.BackendUsage, scripts.CheckSchema, scripts.Purge, scripts.RemoveReplicas, scripts.UsageAudit, scripts.Reporter, scripts.Setup,
	} {
		pods = append(pods, scripts.Pod{Script: program})
	}
	return pods
}

func TestPack_KeepsTheCodeOfEachFileInItsPlace(t *testing.T) {
	if out, err := python(t, ".", "testdata/compare.py", sources, mount(t, somePods()...)); err != nil {
		t.Errorf("error %v:\n%s", err, out)
	}
}

func TestPack_APodFindsOnlyItsOwnCorrections(t *testing.T) {
	pod := scripts.Pod{Component: v1alpha1.ComponentVolume, Storage: storage.ProbeCephPool}
	var want []string
	for _, correction := range v1alpha1.Corrections() {
		if pod.Runs(correction.Name) {
			want = append(want, correction.Name)
		}
	}
	slices.Sort(want)
	out, err := python(t, mount(t, pod), "-c", "from corrections import _loader; print(*sorted(dict(_loader.corrections())))")
	if err != nil || !slices.Equal(strings.Fields(out), want) {
		t.Errorf("error %v, and the corrections\n%swant %v", err, out, want)
	}
}

func TestPack_EachPodFindsItsModules(t *testing.T) {
	for _, pod := range somePods() {
		var modules []string
		for _, file := range pod.Paths() {
			// The import of cinder_audit would start the API.
			if module, ok := strings.CutSuffix(file, ".py"); ok && !strings.HasPrefix(file, "cinder_audit/") {
				modules = append(modules, strings.ReplaceAll(strings.TrimSuffix(module, "/__init__"), "/", "."))
			}
		}
		const program = "import importlib.util, sys; sys.exit([m for m in sys.argv[1:] if not importlib.util.find_spec(m)] or 0)"
		if out, err := python(t, mount(t, pod), append([]string{"-c", program}, modules...)...); err != nil {
			t.Errorf("%+v: error %v:\n%s", pod, err, out)
		}
	}
}

func TestPack_NoScriptLooksForTheFileOfAPackedModule(t *testing.T) {
	pods := somePods()
	dir := mount(t, pods...)
	comment := regexp.MustCompile(`(?m)^\s*#.*`)
	var packed []string
	content := map[string]string{}
	for _, pod := range pods {
		for _, file := range pod.Paths() {
			if text, err := os.ReadFile(filepath.Join(dir, file)); err == nil {
				content[file] = comment.ReplaceAllString(string(text), "")
			} else {
				packed = append(packed, file)
			}
		}
	}
	if len(packed) == 0 {
		t.Fatal("no module is packed")
	}
	for file, text := range content {
		if i := slices.IndexFunc(packed, func(module string) bool { return strings.Contains(text, module) }); i >= 0 {
			t.Errorf("%s names %s, which is not a file in a pod", file, packed[i])
		}
	}
}

// The script start runs the readiness check of an API if it finds the file health.
func TestPack_AnAPIHasTheFileHealthOnlyWithKeystone(t *testing.T) {
	for _, keystone := range []bool{true, false} {
		_, err := os.Stat(filepath.Join(mount(t, scripts.Pod{Component: v1alpha1.ComponentAPI, Keystone: keystone}), "health"))
		if exists := err == nil; exists != keystone {
			t.Errorf("Keystone is %t, and the file exists: %t", keystone, exists)
		}
	}
}

func TestPack_ATracebackShowsTheLinesOfTheRepository(t *testing.T) {
	dir := mount(t, somePods()...)
	for name, tc := range map[string]struct {
		file string
		args []string
	}{
		"the main thread": {"corrections/_patch.py", []string{"-c", "from corrections._patch import need; need(None, None)"}},
		"another thread": {"corrections/_patch.py", []string{"-c",
			"from corrections._patch import need; import threading; threading.Thread(target=need, args=(None, None)).start()"}},
		"a program": {"cinder_setup/__main__.py", []string{"-m", "cinder_setup", "no-such-task"}},
	} {
		t.Run(name, func(t *testing.T) {
			// frame returns what the traceback says about the packed module.
			frame := func(dir string) []string {
				out, _ := python(t, dir, tc.args...)
				_, rest, found := strings.Cut(out, tc.file+`", line`)
				if !found {
					t.Fatalf("the traceback lacks the module:\n%s", out)
				}
				return strings.SplitN(rest, "\n", 3)[:2]
			}
			if got, want := frame(dir), frame(sources); !slices.Equal(got, want) {
				t.Errorf("the traceback has %q, want %q", got, want)
			}
		})
	}
}

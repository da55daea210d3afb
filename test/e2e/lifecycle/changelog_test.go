// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/yaml"
)

// releases returns the names in hack/releases.txt, the newest last.
func releases(t *testing.T) (names []string) {
	t.Helper()
	list, err := os.ReadFile(lab.Root("hack", "releases.txt"))
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(list)) {
		if fields := strings.Fields(line); len(fields) > 0 && !strings.HasPrefix(line, "#") {
			names = append(names, fields[0])
		}
	}
	return names
}

// released returns the folder with a release. hack/release.sh builds it.
func released(t *testing.T, name string) string {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), lab.Root("hack", "release.sh"), name)
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	if err != nil {
		if exit := (*exec.ExitError)(nil); errors.As(err, &exit) && exit.ExitCode() == 3 {
			t.Skip("this clone is shallow and lacks the commit of the release: git fetch --unshallow")
		}
		t.Fatalf("hack/release.sh: %v", err)
	}
	return strings.TrimSpace(string(out))
}

// announcesRestarts reports whether a section of the changelog above that of the release announces restarts.
func announcesRestarts(t *testing.T, release string) bool {
	t.Helper()
	changelog, err := os.ReadFile(lab.Root("CHANGELOG.md"))
	if err != nil {
		t.Fatal(err)
	}
	heading := "## [" + strings.TrimPrefix(release, "v") + "]"
	newer, _, found := strings.Cut(string(changelog), "\n"+heading)
	if !found || !strings.Contains(newer, "\n## [Unreleased]\n") {
		t.Fatalf(`CHANGELOG.md needs the heading "## [Unreleased]", and below it %q`, heading)
	}
	restarts := false
	for _, version := range strings.Split(newer, "\n## [")[1:] {
		_, section, listed := strings.Cut(version, "\n### Restarts\n")
		if !listed {
			name, _, _ := strings.Cut(version, "]")
			t.Fatalf(`CHANGELOG.md has no section "Restarts" under %q`, name)
		}
		section, _, _ = strings.Cut(section, "\n### ")
		restarts = restarts || strings.TrimSpace(section) != "- none"
	}
	return restarts
}

// A pod restarts when its template or a configuration file changes. The golden files contain both.
func TestChangelog_AnnouncesRestarts(t *testing.T) {
	names := releases(t)
	newest := names[len(names)-1]
	if announcesRestarts(t, newest) {
		return
	}
	before, now := filepath.Join(released(t, newest), "source"), lab.Root()
	compared := 0
	err := fs.WalkDir(os.DirFS(before), "internal/render", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || !strings.Contains(path, "/testdata/") {
			return err
		}
		old, current := restartingPart(t, filepath.Join(before, path)), restartingPart(t, filepath.Join(now, path))
		if old == nil || current == nil {
			return nil
		}
		compared++
		if diff := cmp.Diff(old, current); diff != "" {
			t.Errorf("%s changed since the release, so pods restart when the operator is updated. Name the pods in CHANGELOG.md, "+
				"under Unreleased, Restarts (-released +now):\n%s", path, diff)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	if compared < 10 {
		t.Errorf("only %d golden files were compared", compared)
	}
}

// restartingPart returns the part of a golden file whose change restarts pods, or nil.
func restartingPart(t *testing.T, path string) any {
	t.Helper()
	content, err := os.ReadFile(path)
	if os.IsNotExist(err) {
		return nil
	}
	if err != nil {
		t.Fatal(err)
	}
	if filepath.Ext(path) == ".conf" {
		return string(content)
	}
	deployment := appsv1.Deployment{}
	if filepath.Ext(path) != ".yaml" || yaml.Unmarshal(content, &deployment) != nil || deployment.Kind != "Deployment" {
		return nil
	}
	return deployment.Spec.Template
}

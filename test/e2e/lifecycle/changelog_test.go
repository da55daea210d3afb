// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"errors"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/yaml"
)

// releases returns the names of the releases, the newest last. A version counts as soon as a commit closes it in the changelog.
func releases(t *testing.T) (names []string) {
	t.Helper()
	list, err := exec.CommandContext(t.Context(), lab.Root("hack", "release.sh"), "--list").Output()
	if err != nil {
		t.Fatalf("hack/release.sh --list: %v", err)
	}
	for line := range strings.Lines(string(list)) {
		if fields := strings.Fields(line); len(fields) > 0 {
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
		if exit, ok := errors.AsType[*exec.ExitError](err); ok && exit.ExitCode() == 3 {
			t.Skip("this clone is shallow and lacks the commit of the release: git fetch --unshallow")
		}
		t.Fatalf("hack/release.sh: %v", err)
	}
	return strings.TrimSpace(string(out))
}

// The kinds of pods, as their label and the changelog name them.
var (
	serviceKinds = []string{"api", "scheduler", "volume", "backup"}
	podKinds     = append(slices.Clone(serviceKinds), "reporter")
)

// announcedRestarts returns the kinds of pods that the sections of the changelog above that of the release name.
func announcedRestarts(t *testing.T, release string) (kinds []string) {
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
	for _, version := range strings.Split(newer, "\n## [")[1:] {
		_, section, listed := strings.Cut(version, "\n### Restarts\n")
		if !listed {
			name, _, _ := strings.Cut(version, "]")
			t.Fatalf(`CHANGELOG.md has no section "Restarts" under %q`, name)
		}
		section, _, _ = strings.Cut(section, "\n### ")
		kinds = append(kinds, kindsIn(section)...)
	}
	return kinds
}

func kindsIn(text string) []string {
	return slices.DeleteFunc(slices.Clone(podKinds), func(kind string) bool {
		return !regexp.MustCompile(`(?i)\b(every pod|` + kind + `)\b`).MatchString(text)
	})
}

func TestChangelog_KindsIn(t *testing.T) {
	for text, want := range map[string][]string{
		"- none": nil,
		"- The API and the backup pods. Volumes stay attached.": {"api", "backup"},
		"- Every pod of every Cinder restarts once.":            podKinds,
	} {
		if got := kindsIn(text); !slices.Equal(got, want) {
			t.Errorf("%q names %v, want %v", text, got, want)
		}
	}
}

// A pod restarts when its template, a configuration file or one of its scripts changes. The announcement of one
// kind of pod does not cover another one.
func TestChangelog_AnnouncesRestarts(t *testing.T) {
	names := releases(t)
	newest := names[len(names)-1]
	announced := announcedRestarts(t, newest)
	before, now := filepath.Join(released(t, newest), "source"), lab.Root()
	for _, changes := range []map[string]string{changedGoldenFiles(t, before, now), changedScripts(scriptsOf(t, before, nil), scriptsOf(t, now, nil))} {
		for _, kind := range slices.Sorted(maps.Keys(changes)) {
			if !slices.Contains(announced, kind) {
				t.Errorf("the %s pods restart in an update from %s. Name them in CHANGELOG.md, under Unreleased, Restarts (-released +now):\n%s",
					kind, newest, changes[kind])
			}
		}
	}
}

// changedGoldenFiles returns the differences between two trees, by the kind of pod that they restart.
func changedGoldenFiles(t *testing.T, before, now string) map[string]string {
	t.Helper()
	changes, compared := map[string]string{}, 0
	err := fs.WalkDir(os.DirFS(before), "internal/render", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || !strings.Contains(path, "/testdata/") {
			return err
		}
		old, _ := restartingPart(t, before, path)
		current, kinds := restartingPart(t, now, path)
		if old == nil || current == nil {
			return nil
		}
		compared++
		if diff := cmp.Diff(old, current); diff != "" {
			for _, kind := range kinds {
				changes[kind] += path + ":\n" + diff
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	if compared < 10 {
		t.Errorf("only %d golden files were compared", compared)
	}
	return changes
}

// restartingPart returns the part of a golden file whose change restarts pods, or nil, and the kinds of these pods.
func restartingPart(t *testing.T, tree, path string) (part any, kinds []string) {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(tree, path))
	if os.IsNotExist(err) {
		return nil, nil
	}
	if err != nil {
		t.Fatal(err)
	}
	switch file, isConfig := strings.CutPrefix(path, "internal/render/conf/testdata/"); {
	case !isConfig:
	case strings.HasPrefix(file, "backend/"):
		return string(content), []string{"volume"}
	case strings.HasPrefix(file, "backup/"):
		return string(content), []string{"backup"}
	case strings.HasSuffix(file, "/scheduler.conf"):
		return string(content), []string{"scheduler"}
	default:
		return string(content), serviceKinds
	}
	deployment := appsv1.Deployment{}
	if filepath.Ext(path) != ".yaml" || yaml.Unmarshal(content, &deployment) != nil || deployment.Kind != "Deployment" {
		return nil, nil
	}
	// The component of a volume service ends with the name of its backend.
	kind, _, _ := strings.Cut(deployment.Spec.Template.Labels["app.kubernetes.io/component"], "-")
	return deployment.Spec.Template, []string{kind}
}

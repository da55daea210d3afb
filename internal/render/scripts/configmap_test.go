// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package scripts_test

import (
	"maps"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/util/validation"

	"c5c3.io/cinder-operator/internal/render/rendertest"
	"c5c3.io/cinder-operator/internal/render/scripts"
)

func TestConfigMap_KeysDependOnTheirOwnFileAlone(t *testing.T) {
	data := scripts.ConfigMap(rendertest.Cinder(), "cinder@nfs-a").Data
	if len(data) != len(scripts.Keys()) {
		t.Errorf("the ConfigMap has %d keys for %d files", len(data), len(scripts.Keys()))
	}
	for path, key := range scripts.Keys() {
		if problems := validation.IsConfigMapKey(key); len(problems) > 0 {
			t.Errorf("the key %s is invalid: %v", key, problems)
		}
		if path != "detaching" && (key != scripts.Key(path, data[key]) || key == scripts.Key(path, data[key]+"#")) {
			t.Errorf("the key %s does not follow from the content of %s", key, path)
		}
	}
	if got := data["detaching"]; got != "cinder@nfs-a\n" {
		t.Errorf("the file detaching is %q", got)
	}
}

// Pods may wait with the files of the version before, and even with those of the one before that.
func TestConfigMap_HasRoomForTheLastTwoReleases(t *testing.T) {
	releases, err := os.ReadFile("../../../hack/releases.txt")
	if err != nil {
		t.Fatal(err)
	}
	lines := strings.Split(strings.TrimSpace(string(releases)), "\n")
	data, old := scripts.ConfigMap(rendertest.Cinder()).Data, map[string]string{}
	// The reporter and the Jobs do not wait. Version 0.2.0 has its scripts beside the Go files.
	notKept := regexp.MustCompile(`/(reporter|cinder_setup|cinder_jobs|testdata)/|\.go$`)
	for _, line := range lines[len(lines)-2:] {
		name, commit, _ := strings.Cut(line, " ")
		list, err := exec.CommandContext(t.Context(), "git", "ls-tree", "-r", "--name-only", "--full-tree", commit, "pods/src", "internal/render/scripts").Output()
		if err != nil {
			t.Skipf("this clone lacks the release %s: %v", name, err)
		}
		for _, path := range slices.DeleteFunc(strings.Fields(string(list)), notKept.MatchString) {
			content, err := exec.CommandContext(t.Context(), "git", "show", commit+":"+path).Output()
			if err != nil {
				t.Fatal(err)
			}
			// An unchanged file has the same key, and needs no room.
			if key := scripts.Key(strings.TrimPrefix(path, "pods/src/"), string(content)); data[key] == "" {
				old[key] = string(content)
			}
		}
	}
	scripts.AddOld(data, old, scripts.OldKeys(old))
	if got := scripts.OldKeys(data); len(got) == 0 || !slices.Equal(got, slices.Sorted(maps.Keys(old))) {
		t.Errorf("only %d of %d old files fit", len(got), len(old))
	}
}

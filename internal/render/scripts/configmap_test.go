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

func TestConfigMap_HasAValidKeyForEachFile(t *testing.T) {
	data := scripts.ConfigMap(rendertest.Cinder(), "cinder@nfs-a").Data
	keys := slices.Compact(slices.Sorted(maps.Values(scripts.Keys())))
	if got := slices.Sorted(maps.Keys(data)); !slices.Equal(got, keys) {
		t.Errorf("the ConfigMap has the keys %v, want %v", got, keys)
	}
	for _, key := range keys {
		if problems := validation.IsConfigMapKey(key); len(problems) > 0 {
			t.Errorf("the key %s is invalid: %v", key, problems)
		}
	}
	if key := scripts.Keys()["start"]; key != scripts.Key("start", data[key]) || key == scripts.Key("start", data[key]+"#") {
		t.Errorf("the key %s does not follow from its content", key)
	}
	if got := data["detaching"]; got != "cinder@nfs-a\n" {
		t.Errorf("the file detaching is %q", got)
	}
}

// Pods may wait with the files of earlier versions, and Kubernetes refuses more than 1 MiB.
func TestConfigMap_HasRoomForFourMoreVersions(t *testing.T) {
	size := 0
	for key, content := range scripts.ConfigMap(rendertest.Cinder()).Data {
		size += len(key) + len(content)
	}
	if limit := 1 << 20 / 5; size > limit {
		t.Errorf("the ConfigMap has %d bytes, want at most %d", size, limit)
	}
}

// The versions 0.3.0 and 0.4.0 have a key for each file, without compression.
func TestConfigMap_HasRoomForBothReleasesWithoutArchives(t *testing.T) {
	releases, err := os.ReadFile("../../../hack/releases.txt")
	if err != nil {
		t.Fatal(err)
	}
	data, old := scripts.ConfigMap(rendertest.Cinder()).Data, map[string]string{}
	// The reporter and the Jobs do not wait.
	notKept := regexp.MustCompile(`/(reporter|cinder_setup|cinder_jobs)/`)
	for _, line := range regexp.MustCompile(`(?m)^v0\.[34]\.0 .*`).FindAllString(string(releases), -1) {
		name, commit, _ := strings.Cut(line, " ")
		list, err := exec.CommandContext(t.Context(), "git", "ls-tree", "-r", "--name-only", "--full-tree", commit, "pods/src").Output()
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

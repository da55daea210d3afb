// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package scripts_test

import (
	"maps"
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
func TestConfigMap_HasRoomForTwoOtherVersions(t *testing.T) {
	data, old := scripts.ConfigMap(rendertest.Cinder()).Data, map[string]string{}
	for path, key := range scripts.Keys() {
		// The reporter and the Jobs do not wait.
		if strings.HasPrefix(path, "reporter/") || strings.HasPrefix(path, "cinder_setup/") || strings.HasPrefix(path, "cinder_jobs/") {
			continue
		}
		content := data[key]
		old[scripts.Key(key, "first")], old[scripts.Key(key, "second")] = content, content
	}
	scripts.AddOld(data, old, scripts.OldKeys(old))
	if got := scripts.OldKeys(data); !slices.Equal(got, slices.Sorted(maps.Keys(old))) {
		t.Errorf("only %d of %d old files fit", len(got), len(old))
	}
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package conf_test

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/conf"
	"c5c3.io/cinder-operator/internal/render/rendertest"
	"c5c3.io/cinder-operator/internal/storage"
)

var says = regexp.MustCompile(`(?m)^# protects: .*\n# says: (.+)$`)

// Some manifests of the rejection corpora have a mark: they could harm other users. They may bypass
// the webhooks and the schema, so the text "attacker" in them must never be rendered.
func TestWhatProtectsOthersIsNotRendered(t *testing.T) {
	files, err := filepath.Glob("../../../test/corpus/invalid-*/[0-9]*.yaml")
	if err != nil {
		t.Fatal(err)
	}
	checked := 0
	for _, file := range files {
		raw, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		mark := says.FindSubmatch(raw)
		if mark == nil || strings.Contains(file, "gateway") { // The gateway is not part of the configuration.
			continue
		}
		checked++
		data, message := rendered(t, file, raw)
		if strings.Contains(joined(data), "attacker") {
			t.Errorf("%s is rendered:\n%s", file, joined(data))
		}
		if want := string(mark[1]); !strings.Contains(message, want) {
			t.Errorf("%s: the status says %q, want %q", file, message, want)
		}
	}
	if checked < 50 {
		t.Errorf("only %d manifests protect others", checked)
	}
}

// rendered returns the files for a manifest, and the message about options that are left out.
func rendered(t *testing.T, file string, raw []byte) (data map[string]string, message string) {
	t.Helper()
	parse := func(into any) {
		if err := yaml.Unmarshal(raw, into); err != nil {
			t.Fatalf("%s: %v", file, err)
		}
	}
	var err error
	switch {
	case strings.Contains(file, "invalid-cinder-"):
		var c v1alpha1.Cinder
		parse(&c)
		var extra conf.Extra
		data, extra, err = conf.Shared(&c, render.Facts{}, "")
		message = strings.Join(extra.Overridden, " ")
	case strings.Contains(file, "invalid-cinderbackend-"):
		var b v1alpha1.CinderBackend
		parse(&b)
		data, err = conf.Backend(rendertest.Cinder(), &b, rendertest.Values(storage.ForBackend(&b), cephKey))
		message = conf.LeftOutOfBackend(&b)
	default:
		var b v1alpha1.CinderBackupBackend
		parse(&b)
		data, err = conf.Backup(rendertest.Cinder(), &b, rendertest.Values(storage.ForBackup(&b), cephKey))
		message = conf.LeftOutOfBackup(&b)
	}
	if err != nil {
		message += err.Error()
	}
	return data, message
}

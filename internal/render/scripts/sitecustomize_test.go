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
)

// The libraries here are mocks: their Cinder has none of the names that the corrections need.
// TestCorrections of test/e2e/real has the real ones.
func TestStart_RunsAServiceWhoseCinderDoesNotFit(t *testing.T) {
	for _, onlyCompiled := range []bool{false, true} {
		i := newImage(t)
		i.write("python/sitecustomize.py", "print('the image is customized')")
		i.write("python/oslo_log/__init__.py", "")
		i.write("python/oslo_log/log.py", "import logging\ndef setup(conf, product_name): logging.basicConfig(level='INFO')")
		i.write("python/cinder/__init__.py", "")
		i.write("python/cinder/utils.py", "def temporary_chown(path): return 'as in Cinder'")
		i.write("python/cinder/service.py", "class Service: pass")
		if onlyCompiled {
			compile := exec.CommandContext(t.Context(), "sh", "-c", "python3 -m compileall -q -b cinder oslo_log && rm cinder/*.py oslo_log/*.py")
			compile.Dir = filepath.Join(i.root, "python")
			if out, err := compile.CombinedOutput(); err != nil {
				t.Fatalf("%v\n%s", err, out)
			}
		}
		i.write("usr/bin/cinder-service", `#!/usr/bin/env python3
from oslo_log import log
log.setup(None, 'cinder')
from cinder import utils
print('the service runs with', type(utils.temporary_chown('/')).__name__)
`)
		env := []string{"PYTHONPATH=" + filepath.Join(i.root, "python"), "CINDER_CORRECTIONS_SERVICE=cinder-backup", "CINDER_CORRECTIONS_DISABLED=backup-wait"}
		got, err := i.run("usr/bin", env, "start", "cinder-service")
		if err == nil || !strings.Contains(got, "the guard restore can neither protect data nor refuse") {
			t.Errorf("only compiled files: %t: a guard that cannot refuse must stop the service (error %v):\n%s", onlyCompiled, err, got)
		}
		env[len(env)-1] += ",restore"
		got, err = i.run("usr/bin", env, "start", "cinder-service")
		for _, want := range []string{
			"the image is customized",
			"correction file-owners is active",
			"correction backup-wait is disabled",
			"correction heartbeat-record is missing, because the image lacks the function Service.report_state",
			"ERROR:cinder.corrections:correction luks-length is missing",
			"the service runs with nullcontext",
		} {
			if err != nil || !strings.Contains(got, want) {
				t.Errorf("only compiled files: %t: the output lacks %q (error %v):\n%s", onlyCompiled, want, err, got)
			}
		}
	}
}

// The modules, the list of the API and the reference page must say the same.
func TestCorrections_AreListedInTheAPIAndOnTheirPage(t *testing.T) {
	out, err := exec.CommandContext(t.Context(), "python3", "-B", "-c", `
from corrections import _loader
for name, c in _loader.corrections():
    services = [s.removeprefix("cinder-") for s in c.services + ("volume",) * bool(c.driver)]
    print(name, c.refuse is not None, ", ".join(services), ", ".join(c.releases), *c.bugs, sep="|")`).CombinedOutput()
	page, readErr := os.ReadFile("../../../docs/reference/corrections.md")
	if err != nil || readErr != nil {
		t.Fatalf("%v, %v\n%s", err, readErr, out)
	}
	for line := range strings.Lines(string(out)) {
		fields := strings.Split(strings.TrimSpace(line), "|")
		name, guard, services, releases, bugs := fields[0], fields[1] == "True", fields[2], fields[3], fields[4:]
		var components []v1alpha1.Component
		for service := range strings.SplitSeq(services, ", ") {
			components = append(components, v1alpha1.Component(service))
		}
		if c, _ := v1alpha1.CorrectionNamed(name); c.Guard != guard || !slices.Equal(c.Components, components) {
			t.Errorf("the module of %s runs in %s and is a guard: %t; the API has %+v", name, services, guard, c)
		}
		row := regexp.MustCompile("(?m)^\\| \\[?`" + name + "`.*$").Find(page)
		for _, want := range append([]string{"| " + services + " |", "| " + releases + " |"}, bugs...) {
			if !strings.Contains(string(row), want) {
				t.Errorf("the row of %s on its page lacks %q", name, want)
			}
		}
	}
}

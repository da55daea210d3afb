// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package scripts_test

import (
	"os/exec"
	"strings"
	"testing"
)

func TestHealth_EnablesAServiceWhoseBackendIsAttachedAgain(t *testing.T) {
	const ours = "the backend is being detached"
	for name, c := range map[string]struct {
		reason    string
		detaching []string
		want      string
	}{
		"the operator disabled it":              {ours, nil, "0 None"},
		"another backend is being detached":     {ours, []string{"cinder@nfs-b"}, "0 None"},
		"the backend is still being detached":   {ours, []string{"cinder@nfs-a", "cinder@nfs-b"}, "1 " + ours},
		"a person disabled it":                  {"disk replacement", nil, "1 disk replacement"},
		"a person disabled it without a reason": {"", nil, "1 "},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := newPod(t, "cinder-volume")
			p.mkdir(p.export)
			p.write("scripts", mounted(c.detaching, kinds["cinder-volume"]))
			p.start("DISABLED_REASON=" + c.reason)
			p.eventually("")
			query := exec.CommandContext(t.Context(), "python3", "-c",
				"import sqlite3, sys; print(*sqlite3.connect(sys.argv[1]).execute('SELECT disabled, disabled_reason FROM services').fetchone())", p.dir+"/tmp/database")
			if got, err := query.CombinedOutput(); err != nil || strings.TrimSuffix(string(got), "\n") != c.want {
				t.Errorf("disabled and its reason are %q (%v), want %q", got, err, c.want)
			}
		})
	}
}

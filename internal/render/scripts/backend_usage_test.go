// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package scripts_test

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/scripts"
)

// cinderModules replaces the Python modules of Cinder that the script imports. STATE has the
// volumes and snapshots of the host, or a database error.
var cinderModules = map[string]string{
	"oslo_config/__init__.py": "",
	"oslo_config/cfg.py": `
def CONF(arguments, project):
    assert arguments == ['--config-file', '/c.conf'] and project == 'cinder', arguments
`,
	"cinder/__init__.py":        "",
	"cinder/common/__init__.py": "",
	"cinder/common/config.py":   "",
	"cinder/context.py":         "def get_admin_context(): return 'admin'\n",
	"cinder/exception.py":       "class ServiceNotFound(Exception): pass\n",
	"cinder/db/__init__.py":     "", // since release 2026.2; before, it had all names of cinder.db.api
	"cinder/db/api.py": `
import os
def volume_data_get_for_host(context, host, count_only):
    if '_replica' in host:
        return int(os.environ['STATE'].endswith(host))
    assert (context, host, count_only) == ('admin', 'cinder@nfs-a', True)
    state = os.environ['STATE']
    if not state[0].isdigit():
        raise RuntimeError(state)
    return int(state.split()[0])
`,
	"cinder/objects.py": `
import os
from datetime import datetime, timedelta, timezone
from cinder import exception
def register_all(): pass
class Service:
    cluster_name = None
    disabled = os.environ.get('SERVICE') == 'disabled'
    def get_by_args(context, host, binary):
        if os.environ.get('SERVICE') == 'missing':
            raise exception.ServiceNotFound()
        assert (host, binary) == ('cinder@nfs-a', 'cinder-volume')
        return Service()
    def save(self):
        print('disabled: %s, %s' % (self.disabled, self.disabled_reason))
class Volume:
    def __init__(self, id, hours):
        self.id, self.updated_at = id, datetime.now(timezone.utc) - timedelta(hours=hours)
class VolumeList:
    def get_all(context, filters):
        if filters == {'migration_status': ['starting', 'migrating']}:
            return [Volume('direct', 1), Volume('copied', 1), Volume('stuck', 25)] * (os.environ['STATE'] == '0 0 migrating')
        return [Volume('copy', 1)] * (filters == {'migration_status': 'target:copied'})
class Snapshot:
    def __init__(self, id): self.id = id
class SnapshotList:
    def get_all(context, filters, marker, limit, sort_keys, sort_dirs):
        if '_replica' in filters['host']:
            return []
        assert filters == {'host': 'cinder@nfs-a'} and sort_keys == ['id']
        first = 0 if marker is None else marker + 1
        return [Snapshot(i) for i in range(first, int(os.environ['STATE'].split()[1]))][:limit]
`,
}

func TestBackendUsage_CountsAfterTheServiceIsDisabled(t *testing.T) {
	const disabled = "disabled: True, the backend is being detached\n"
	for name, c := range map[string]struct {
		state, service string
		output         string
		message        string
		exit           int
	}{
		"nothing is left":            {state: "0 0", output: disabled, message: "volumes=0 snapshots=0"},
		"a volume is left":           {state: "1 0", output: disabled, message: "volumes=1 snapshots=0", exit: 10},
		"a volume may be on its way": {state: "0 0 migrating", output: disabled, message: "volumes=0 snapshots=0 migrations=1", exit: 10},
		"the last replica has one":   {state: "0 0 " + render.Replica{Index: v1alpha1.MaxReplicas - 1}.Host("cinder@nfs-a"), output: disabled, message: "volumes=1 snapshots=0", exit: 10},
		"more than a page":           {state: "2 2001", output: disabled, message: "volumes=2 snapshots=2001", exit: 10},
		"somebody has disabled it":   {state: "0 0", service: "disabled", message: "volumes=0 snapshots=0"},
		"no service was ever there":  {state: "3 0", service: "missing", message: "volumes=3 snapshots=0", exit: 10},
		"a failed count is no zero":  {state: "Lost connection\n[SQL: SELECT 1]", output: disabled, message: "error: RuntimeError: Lost connection", exit: 1},
		"an error with the URL":      {state: "no mysql+pymysql://u:p%40ss@db/cinder", output: disabled, message: "error: RuntimeError: no ***", exit: 1},
		"an error with the password": {state: "u may not use p@ss", output: disabled, message: "error: RuntimeError: u may not use ***", exit: 1},
	} {
		t.Run(name, func(t *testing.T) {
			i := newImage(t, scripts.Pod{Script: "backend-usage"})
			for path, text := range cinderModules {
				i.write("modules/"+path, text)
			}
			message := filepath.Join(i.root, "termination-log")
			got, err := i.run("usr/bin", []string{
				"PYTHONPATH=" + filepath.Join(i.root, "modules"), "PYTHONDONTWRITEBYTECODE=1", "TERMINATION_LOG=" + message,
				"OS_DATABASE__CONNECTION=mysql+pymysql://u:p%40ss@db/cinder", "STATE=" + c.state, "SERVICE=" + c.service,
			}, "backend-usage", "cinder@nfs-a", "--config-file", "/c.conf")
			exit := 0
			if exited := new(exec.ExitError); errors.As(err, &exited) {
				exit = exited.ExitCode()
			}
			if got != c.output+c.message+"\n" || exit != c.exit {
				t.Errorf("exit %d with %q, want %d with %q", exit, got, c.exit, c.output+c.message)
			}
			if raw, err := os.ReadFile(message); err != nil || strings.TrimSpace(string(raw)) != c.message {
				t.Errorf("the termination message is %q (%v), want %q", raw, err, c.message)
			}
		})
	}
}

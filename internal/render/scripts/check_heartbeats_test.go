// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package scripts_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// mockDatabase stands for SQLAlchemy. TestSmallCinder and TestTakeover in test/e2e/real have the real one.
const mockDatabase = `
import contextlib, datetime, itertools, os, types
pool, text, reads = types.SimpleNamespace(NullPool=None), str, itertools.count()
state = os.environ['STATE']
def rows():
    read = next(reads)
    if state == 'outage' and read > 0:
        raise TimeoutError('no answer from ' + os.environ['OS_DATABASE__CONNECTION'])
    # The clocks of the services are years off.
    return [
        (1, 'cinder-volume', 'old@rbd', read * (state == 'running'), datetime.datetime(2000, 1, 1)),
        (2, 'cinder-backup', 'ours', read, datetime.datetime(2000, 1, 1)),
    ] + [(3, 'cinder-backup', 'ahead', 1, datetime.datetime(2100, 1, 1))] * (state == 'stopped')
def inspect(connection):
    return types.SimpleNamespace(get_table_names=lambda: [] if state == 'empty' else ['services'])
def create_engine(url, poolclass):
    connection = types.SimpleNamespace(execute=lambda query: types.SimpleNamespace(fetchall=rows))
    return types.SimpleNamespace(connect=lambda: contextlib.nullcontext(connection))
`

func TestCheckHeartbeats_RunsTheCommandOnlyAfterSilence(t *testing.T) {
	for state, want := range map[string]struct {
		code int
		says string
	}{
		"empty":   {0, "migrated"},
		"stopped": {0, "migrated"},
		"running": {10, "cinder-volume old@rbd"},
		"outage":  {1, "DBConnectionError: no answer from ***"},
	} {
		t.Run(state, func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			if err := os.WriteFile(filepath.Join(dir, "sqlalchemy.py"), []byte(mockDatabase), 0o600); err != nil {
				t.Fatal(err)
			}
			cmd := exec.CommandContext(t.Context(), "python3", "check-heartbeats", "ours", "echo", "migrated")
			cmd.Env = append(os.Environ(), "PYTHONPATH="+dir, "STATE="+state, "CINDER_HEARTBEAT_SILENCE=1",
				"TERMINATION_LOG="+filepath.Join(dir, "message"), "OS_DATABASE__CONNECTION=mysql://cinder:secret@db/cinder")
			out, _ := cmd.CombinedOutput()
			if code := cmd.ProcessState.ExitCode(); code != want.code || !strings.HasSuffix(string(out), want.says+"\n") {
				t.Errorf("the script ends with %d and says %q, want %+v", code, out, want)
			}
		})
	}
}

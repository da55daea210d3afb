// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// row is a volume, a snapshot or a backup in the database, or a quota with a reservation. The API hides temporary rows.
type row struct {
	Collection, Project, ID, Name, Status string
	Temporary                             int
	// Note is only for the reader of a failure.
	Note string
}

const rowsQuery = `START TRANSACTION;
SELECT JSON_OBJECT('collection', 'volumes', 'project', project_id, 'id', id, 'name', display_name, 'status', status,
  'temporary', IF(use_quota, 0, 1), 'note', CONCAT_WS(' ', host, previous_status, updated_at)) FROM volumes WHERE NOT deleted ORDER BY id;
SELECT JSON_OBJECT('collection', 'snapshots', 'project', project_id, 'id', id, 'name', display_name, 'status', status,
  'temporary', IF(use_quota, 0, 1), 'note', CONCAT_WS(' ', volume_id, updated_at)) FROM snapshots WHERE NOT deleted ORDER BY id;
SELECT JSON_OBJECT('collection', 'backups', 'project', project_id, 'id', id, 'name', display_name, 'status', status,
  'note', CONCAT_WS(' ', host, updated_at, fail_reason)) FROM backups WHERE NOT deleted ORDER BY id;
SELECT JSON_OBJECT('collection', 'quotas', 'project', project_id, 'name', resource) FROM reservations WHERE NOT deleted ORDER BY id;
COMMIT`

// readRows returns the rows of one moment, by project.
func (f *fixture) readRows(t *testing.T) map[string][]row {
	t.Helper()
	rows := map[string][]row{}
	for line := range strings.Lines(f.smallSQL(t, rowsQuery)) {
		var r row
		if err := json.Unmarshal([]byte(line), &r); err != nil {
			t.Fatalf("read the row %q: %v", line, err)
		}
		rows[r.Project] = append(rows[r.Project], r)
	}
	return rows
}

func (r row) isQuota() bool { return r.Collection == "quotas" }

func (r row) isPassing() bool { return !r.isQuota() && r.Status != "available" && !isError(r.Status) }

func (r row) is(i *item) bool { return r.Collection == i.collection && r.Name == i.name }

func isError(status string) bool { return strings.HasPrefix(status, "error") }

var uuidPattern = regexp.MustCompile(`[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}`)

// keepLogs links the logs of all containers into a folder, because the kubelet deletes them with their pod.
func (f *fixture) keepLogs(folder string) {
	paths, _ := filepath.Glob(f.lab.Path("logs", "*", "*", "pods", "*", "*", "*.log"))
	for _, path := range paths {
		kept := filepath.Join(folder, filepath.Base(filepath.Dir(filepath.Dir(path)))+"_"+filepath.Base(filepath.Dir(path))+"_"+filepath.Base(path))
		if err := os.Link(path, kept); err == nil || sameFile(path, kept) {
			continue
		}
		// The folder is on another file system. A missing log must not hide the result of the test.
		if text, err := os.ReadFile(path); err == nil {
			_ = os.WriteFile(kept, text, 0o600)
		}
	}
}

func sameFile(a, b string) bool {
	first, _ := os.Stat(a)
	second, _ := os.Stat(b)
	return os.SameFile(first, second)
}

// logLines returns the last lines of the kept logs that have one of the IDs, in the order of their times.
func logLines(folder string, ids []string) string {
	var lines []string
	paths, _ := filepath.Glob(filepath.Join(folder, "*.log"))
	for _, path := range paths {
		text, _ := os.ReadFile(path)
		_, name, _ := strings.Cut(filepath.Base(path), "_")
		pod, _, _ := strings.Cut(name, "_")
		for line := range strings.Lines(string(text)) {
			if slices.ContainsFunc(ids, func(id string) bool { return id != "" && strings.Contains(line, id) }) {
				at, rest, _ := strings.Cut(strings.TrimSpace(line), " ")
				lines = append(lines, fmt.Sprintf("%s %s %.600s", at, pod, rest))
			}
		}
	}
	slices.Sort(lines)
	return strings.Join(lines[max(0, len(lines)-60):], "\n")
}

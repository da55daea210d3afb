// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"context"
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"c5c3.io/cinder-operator/test/testutil/harness"
)

// row is a volume, a snapshot or a backup in the database, or the usage of a quota. The API hides temporary rows.
type row struct {
	Collection, Project, ID, Name, Status, Type string
	// Size is in_use for a quota.
	Size, Reserved, Temporary int
	// Note is only for the reader of a failure.
	Note string
}

const rowsQuery = `START TRANSACTION;
SELECT JSON_OBJECT('collection', 'volumes', 'project', project_id, 'id', v.id, 'name', display_name, 'status', status, 'type', t.name,
  'size', size, 'temporary', IF(use_quota, 0, 1), 'note', CONCAT_WS(' ', host, previous_status, v.updated_at))
  FROM volumes v LEFT JOIN volume_types t ON t.id = volume_type_id WHERE NOT v.deleted ORDER BY v.id;
SELECT JSON_OBJECT('collection', 'snapshots', 'project', project_id, 'id', s.id, 'name', display_name, 'status', status, 'type', t.name,
  'size', volume_size, 'temporary', IF(use_quota, 0, 1), 'note', CONCAT_WS(' ', volume_id, s.updated_at))
  FROM snapshots s LEFT JOIN volume_types t ON t.id = volume_type_id WHERE NOT s.deleted ORDER BY s.id;
SELECT JSON_OBJECT('collection', 'backups', 'project', project_id, 'id', id, 'name', display_name, 'status', status,
  'size', size, 'note', CONCAT_WS(' ', host, updated_at, fail_reason)) FROM backups WHERE NOT deleted ORDER BY id;
SELECT JSON_OBJECT('collection', 'quotas', 'project', project_id, 'name', resource, 'size', in_use, 'reserved', reserved)
  FROM quota_usages WHERE NOT deleted ORDER BY id;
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

// wrongQuotas compares the usages of a project with its other rows.
func wrongQuotas(rows []row) (wrong []string) {
	excess := map[string]int{}
	for _, r := range rows {
		switch {
		case r.isQuota():
			excess[r.Name] += r.Size
			if r.Reserved != 0 {
				wrong = append(wrong, fmt.Sprintf("the quota %s has %d reserved", r.Name, r.Reserved))
			}
		case r.Collection == "backups":
			excess["backups"]--
			excess["backup_gigabytes"] -= r.Size
		case r.Temporary == 0:
			for _, suffix := range []string{"", "_" + r.Type} {
				excess[r.Collection+suffix]--
				excess["gigabytes"+suffix] -= r.Size
			}
		}
	}
	for _, name := range slices.Sorted(maps.Keys(excess)) {
		if excess[name] != 0 {
			wrong = append(wrong, fmt.Sprintf("the usage of the quota %s is off by %+d", name, excess[name]))
		}
	}
	return wrong
}

var uuidPattern = regexp.MustCompile(`[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}`)

// storedNames lists the files and images of volumes and backups. Ceph's trash is no leak.
func (f *fixture) storedNames(t *testing.T) []string {
	t.Helper()
	names := strings.Fields(f.exec(t, "ceph-0", "sh", "-ec", "rbd ls volumes; rbd ls backups"))
	for _, export := range []string{f.export(modelNFS), f.lab.Path("exports", "nfs.example.org", smallBackups)} {
		must(t, filepath.WalkDir(export, func(path string, entry fs.DirEntry, err error) error {
			if err == nil && !entry.IsDir() {
				names = append(names, path)
			}
			if os.IsNotExist(err) {
				return nil
			}
			return err
		}))
	}
	return filter(names, uuidPattern.MatchString)
}

// expectNoNewNames ignores the names that an earlier failure has left.
func (f *fixture) expectNoNewNames(t *testing.T, before []string) {
	t.Helper()
	harness.Eventually(t, time.Minute, "no file and no image is left", harness.Seldom(func(context.Context) error {
		if left := filter(f.storedNames(t), func(name string) bool { return !slices.Contains(before, name) }); len(left) > 0 {
			return fmt.Errorf("the storage has %v", left)
		}
		return nil
	}))
}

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

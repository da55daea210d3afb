// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package dashboards checks what the tables and the numbers of the dashboards show. Prometheus answers their queries, and
// Grafana's library transforms and formats the answers.
package dashboards

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	promv1 "github.com/prometheus/client_golang/api/prometheus/v1"

	"c5c3.io/cinder-operator/test/testutil/harness"
)

const (
	root    = "../../.."
	results = "Results for users (10 minutes)"
)

func TestTables_KeepTheRowOfTheHubApart(t *testing.T) {
	useGrafanasLibrary(t)
	t.Run("only the hub has a backup", func(t *testing.T) {
		failedBackups := counter("creations_total", ofCinder("")+`,backend="ceph",kind="backup",result="failed"`, 0.1)
		shown := show(t, operator(1), cluster("frankfurt", 1), cinder(""), report(""), failedBackups, cinder("frankfurt"), report("frankfurt"))
		shown.want(t, results, []string{"Region", "New volumes", "Failed backups"}, "frankfurt|10|", "hub|10|100%")
	})
	t.Run("only the hub has a Cinder", func(t *testing.T) {
		shown := show(t, operator(1), cluster("frankfurt", 1), cinder(""), report(""))
		shown.want(t, "All regions", []string{"Region", "Connection", "Cinders"}, "frankfurt|connected|", "hub||1")
		shown.want(t, results, []string{"Region", "API requests"}, "hub|600")
		shown.want(t, "Releases", []string{"Region", "Release"}, "hub|2026.1")
		shown.want(t, "Fullest pools", []string{"Region", "Backend", "Full", "Size"}, "hub|ceph|75%|4 TiB")
	})
}

func TestTables_ShowUnknownAndNotZero(t *testing.T) {
	useGrafanasLibrary(t)
	t.Run("results", func(t *testing.T) {
		second := gauge("cinder_condition", `cinder="second",namespace="second",target_cluster="frankfurt",type="Ready"`, 1)
		shown := show(t, operator(1),
			cinder("frankfurt"), report("frankfurt"), second,
			cinder("milan"), // has never reported
			cinder("oslo"), report("oslo").ended(),
			cinder("paris"), report("paris").idle(),
		)
		shown.want(t, results, []string{"Region", "New volumes", "API requests", "Failed requests"},
			"frankfurt|10|600|0%", "milan|unknown|unknown|", "oslo|unknown|unknown|", "paris|0|0|")
		shown.want(t, results, []string{"Region", "Not reporting"}, "frankfurt|1", "milan|1", "oslo|1", "paris|0")
	})
	t.Run("the results of an earlier leader count", func(t *testing.T) {
		earlier := counter("api_requests_total", ofCinder("oslo")+`,operation="read",pod="earlier",result="failed"`, 60).ended()
		shown := show(t, operator(1), cinder("oslo"), report("oslo").idle(), earlier)
		shown.want(t, results, []string{"Region", "Failed requests"}, "oslo|100%")
	})
	t.Run("orphans", func(t *testing.T) {
		shown := show(t, operator(1), cluster("frankfurt", 1), orphans("frankfurt", 0), cluster("milan", 0),
			cluster("oslo", 0), orphans("oslo", 0), cluster("paris", 0), orphans("paris", 3))
		shown.want(t, "All regions", []string{"Region", "Orphaned objects"}, "frankfurt|0", "milan|unknown", "oslo|unknown", "paris|3")
		shown.wantNumber(t, "Orphaned objects", "3")
	})
	t.Run("all clusters are lost", func(t *testing.T) {
		shown := show(t, operator(1), cluster("oslo", 0), orphans("oslo", 0), cinder("oslo"), report("oslo").ended())
		for _, title := range []string{"Orphaned objects", "Services down", "Pools nearly full", "Stuck operations"} {
			shown.wantNumber(t, title, "unknown")
		}
	})
	t.Run("no replica leads", func(t *testing.T) {
		shown := show(t, operator(0))
		for _, title := range []string{"Regions with problems", "Clusters not connected", "Cinders not Ready", "Pending deletions"} {
			shown.wantNumber(t, title, "No data: does the operator run?")
		}
		shown.wantNumber(t, "Orphaned objects", "unknown")
	})
	t.Run("an empty fleet has zeros", func(t *testing.T) {
		shown := show(t, operator(1))
		for _, title := range []string{"Regions with problems", "Orphaned objects"} {
			shown.wantNumber(t, title, "0")
		}
	})
}

func TestTables_HaveALineForEachBackupTarget(t *testing.T) {
	useGrafanasLibrary(t)
	oslo := ofCinder("oslo")
	// The queries ask for a time 40 minutes ago.
	hoursAgo := func(n int) float64 {
		return float64(time.Now().Add(-40*time.Minute - time.Duration(n)*time.Hour).Unix())
	}
	target := func(name string, failed, restored float64) metrics {
		labels := oslo + `,backup_backend="` + name + `"`
		m := slices.Concat(gauge("backup_test_failed", labels, failed), gauge("service_state", oslo+`,service="backup",state="Down",backend="`+name+`"`, 1))
		if restored == 0 {
			return m
		}
		return append(m, gauge("backup_test_last_restore_timestamp_seconds", labels, restored)...)
	}
	shown := show(t, operator(1), cinder(""), cinder("oslo"), target("a", 0, hoursAgo(5)), target("b", 1, hoursAgo(48)), target("c", 0, 0),
		gauge("db_backup_timestamp_seconds", oslo, hoursAgo(3)), gauge("cinder_image_info", oslo+`,digest="sha256:1"`, 1))
	shown.want(t, "Backups", []string{"Region", "Target", "Test", "Last restore", "Last dump", "Digest of the API"},
		"hub||not tested|none|none|", "oslo|a|restored|5 hours|3 hours|sha256:1", "oslo|b|failed|2 days|3 hours|sha256:1", "oslo|c|no proof|none|3 hours|sha256:1")
	shown.want(t, "Services that take no work", []string{"Service", "Backend"}, "backup|a", "backup|b", "backup|c")
}

// A series has a sample each minute.
type series struct {
	name, labels     string
	first, perMinute float64
	minutes          int
}

type metrics []series

// minutes is the time for which Prometheus has samples.
const minutes = 20

func gauge(name, labels string, value float64) metrics {
	return metrics{{name: "cinder_operator_" + name, labels: labels, first: value, minutes: minutes}}
}

func counter(name, labels string, perMinute float64) metrics {
	m := gauge(name, labels, 100)
	m[0].perMinute = perMinute
	return m
}

// ended series are older than the 5 minutes that Prometheus looks back, but within the window of the results.
func (m metrics) ended() metrics {
	for i := range m {
		m[i].minutes -= 6
	}
	return m
}

func (m metrics) idle() metrics {
	for i := range m {
		m[i].perMinute = 0
	}
	return m
}

func operator(leads float64) metrics {
	return append(gauge("build_info", `version="1"`, 1),
		series{name: "leader_election_master_status", labels: `name="cinder-operator.c5c3.io"`, first: leads, minutes: minutes})
}

func cluster(name string, up float64) metrics {
	return gauge("target_cluster_up", `cluster="`+name+`"`, up)
}

func orphans(cluster string, count float64) metrics {
	return gauge("orphaned_children", `cluster="`+cluster+`"`, count)
}

// ofCinder returns the labels of the Cinder of a region. The hub is the region "".
func ofCinder(region string) string {
	return fmt.Sprintf(`cinder="cinder",namespace="openstack%s",target_cluster=%q`, region, region)
}

// cinder has the series that need no report.
func cinder(region string) metrics {
	c := ofCinder(region)
	return slices.Concat(gauge("cinder_condition", c+`,type="Ready"`, 1), gauge("cinder_info", c+`,release="2026.1"`, 1))
}

// report has one new volume and 60 requests a minute, and nothing fails.
func report(region string) metrics {
	c := ofCinder(region)
	backend := c + `,backend="ceph"`
	return slices.Concat(
		counter("api_requests_total", c+`,operation="read",result="succeeded"`, 60),
		counter("api_requests_total", c+`,operation="read",result="failed"`, 0),
		counter("creations_total", backend+`,kind="volume",result="succeeded"`, 1),
		counter("creations_total", backend+`,kind="volume",result="failed"`, 0),
		gauge("service_state", backend+`,service="volume",state="Up"`, 1),
		gauge("backend_capacity_bytes", backend, 4<<40),
		gauge("backend_free_bytes", backend, 1<<40),
		gauge("work_stuck", c+`,kind="volume"`, 0),
	)
}

// A panel is a table or a number, as hack/pictures/print.js prints it.
type panel struct {
	Title, NoValue string
	Columns        []struct{ Name string }
	Rows           [][]struct{ Text, Fill string }
}

type panels []panel

// show returns the panels of all dashboards for the given metrics.
func show(t *testing.T, all ...metrics) panels {
	t.Helper()
	start := time.Now().Add(-time.Hour).Truncate(time.Minute)
	var samples strings.Builder
	for _, s := range slices.Concat(all...) {
		for i := range s.minutes + 1 {
			fmt.Fprintf(&samples, "%s{%s} %g %d\n", s.name, s.labels, s.first+s.perMinute*float64(i), start.Unix()+60*int64(i))
		}
	}
	g := harness.Grafana{
		Prometheus: harness.StartPrometheusWithSamples(t, root, samples.String()+"# EOF\n"),
		Shown:      promv1.Range{Start: start, End: start.Add(minutes * time.Minute), Step: time.Minute},
	}
	var shown panels
	for _, d := range harness.ReadDashboards(t, root) {
		input, err := json.Marshal(map[string]any{"dashboard": d.Content, "data": g.Query(t, d)})
		if err != nil {
			t.Fatal(err)
		}
		node := exec.CommandContext(t.Context(), "node", filepath.Join(root, "hack", "pictures", "print.js"))
		node.Stdin, node.Stderr = bytes.NewReader(input), t.Output()
		out, err := node.Output()
		var more panels
		if err := errors.Join(err, json.Unmarshal(out, &more)); err != nil {
			t.Fatalf("print the dashboard %s: %v", d.UID, err)
		}
		shown = append(shown, more...)
	}
	shown.wantEmptyCellsWithoutColour(t)
	return shown
}

func useGrafanasLibrary(t *testing.T) {
	t.Helper()
	install := exec.CommandContext(t.Context(), filepath.Join(root, "hack", "pictures", "install.sh"))
	install.Stderr = t.Output()
	out, err := install.Output()
	if install.ProcessState.ExitCode() == 77 {
		t.Skip("left out: this machine cannot run Grafana's library")
	}
	if err != nil {
		t.Fatalf("install Grafana's library: %v", err)
	}
	t.Setenv("NODE_PATH", strings.TrimSpace(string(out)))
}

// Grafana fills an empty cell with the first colour of its column, and has a default for it.
func (all panels) wantEmptyCellsWithoutColour(t *testing.T) {
	t.Helper()
	for _, p := range all {
		for _, row := range p.Rows {
			for i, cell := range row {
				if strings.TrimSpace(cell.Text) == "" && !slices.Contains([]string{"", "#00000000"}, cell.Fill) {
					t.Errorf("panel %q: an empty cell of the column %s has the colour %s", p.Title, p.Columns[i].Name, cell.Fill)
				}
			}
		}
	}
}

// find returns the first panel with a title.
func (all panels) find(t *testing.T, title string) panel {
	t.Helper()
	i := slices.IndexFunc(all, func(p panel) bool { return p.Title == title })
	if i < 0 {
		t.Fatalf("there is no panel %q", title)
	}
	return all[i]
}

// want compares some columns of a table with rows in alphabetical order, whose cells are joined by "|".
func (all panels) want(t *testing.T, title string, columns []string, want ...string) {
	t.Helper()
	p := all.find(t, title)
	var got []string
	for _, row := range p.Rows {
		cells := slices.Repeat([]string{"no such column"}, len(columns))
		for i, column := range p.Columns {
			if at := slices.Index(columns, column.Name); at >= 0 {
				cells[at] = strings.TrimSpace(row[i].Text)
			}
		}
		got = append(got, strings.Join(cells, "|"))
	}
	slices.Sort(got)
	if !slices.Equal(got, want) {
		t.Errorf("panel %q, columns %q:\n got %q\nwant %q", title, columns, got, want)
	}
}

func (all panels) wantNumber(t *testing.T, title, want string) {
	t.Helper()
	p := all.find(t, title)
	got := p.NoValue
	if len(p.Rows) > 0 {
		got = p.Rows[0][0].Text
	}
	if got != want {
		t.Errorf("panel %q shows %q, want %q", title, got, want)
	}
}

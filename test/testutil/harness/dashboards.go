// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package harness

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	promv1 "github.com/prometheus/client_golang/api/prometheus/v1"
	"github.com/prometheus/common/model"
)

// Dashboard is a file of config/grafana, with the fields that define its data.
type Dashboard struct {
	// Content is the whole file.
	Content json.RawMessage `json:"-"`
	UID     string          `json:"uid"`
	Panels  []struct {
		ID      int `json:"id"`
		Title   string
		Targets []struct {
			RefID   string `json:"refId"`
			Expr    string
			Instant bool
		}
	}
	Templating struct{ List []DashboardVariable }
}

// DashboardVariable is a variable of a Dashboard.
type DashboardVariable struct{ Name, Type, Definition string }

// ReadDashboards returns the dashboards of the repository in the folder root.
func ReadDashboards(t testing.TB, root string) []Dashboard {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(root, "config", "grafana", "*.json"))
	if err != nil || len(files) == 0 {
		t.Fatalf("find the dashboards: %v, %d files", err, len(files))
	}
	var out []Dashboard
	for _, file := range files {
		content, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		d := Dashboard{Content: content}
		if err := json.Unmarshal(content, &d); err != nil {
			t.Fatalf("read %s: %v", file, err)
		}
		out = append(out, d)
	}
	return out
}

// Grafana runs the queries of dashboards in the same way as Grafana, for one range of time.
type Grafana struct {
	Prometheus *Prometheus
	Shown      promv1.Range
}

// Expand replaces the variables in an expression. The dashboard's own variables match every value.
func (g Grafana) Expand(expression string) string {
	return strings.NewReplacer(
		"$__rate_interval", "10s", "$__interval", fmt.Sprintf("%.0fs", g.Shown.Step.Seconds()),
		"$__range", fmt.Sprintf("%.0fs", g.Shown.End.Sub(g.Shown.Start).Seconds()),
		"$cluster", ".*", "$namespace", ".*", "$cinder", ".*",
	).Replace(expression)
}

// DashboardData has the results of the queries of a dashboard, for the programs in hack/pictures. Times are in seconds.
type DashboardData struct {
	From int64   `json:"from"`
	To   int64   `json:"to"`
	Step float64 `json:"step"`
	// Answers are by the ID of the panel and that of the query, such as "1A".
	Answers map[string]model.Value `json:"answers"`
}

// Query runs all queries of a dashboard.
func (g Grafana) Query(t testing.TB, d Dashboard) DashboardData {
	t.Helper()
	data := DashboardData{From: g.Shown.Start.Unix(), To: g.Shown.End.Unix(), Step: g.Shown.Step.Seconds(), Answers: map[string]model.Value{}}
	for _, p := range d.Panels {
		for _, q := range p.Targets {
			var value model.Value
			var err error
			if q.Instant {
				value, _, _, err = g.Prometheus.Query(t.Context(), g.Expand(q.Expr), g.Shown.End)
			} else {
				value, _, _, err = g.Prometheus.QueryRange(t.Context(), g.Expand(q.Expr), g.Shown)
			}
			if err != nil {
				t.Fatalf("%v in %s", err, g.Expand(q.Expr))
			}
			data.Answers[fmt.Sprint(p.ID, q.RefID)] = value
		}
	}
	return data
}

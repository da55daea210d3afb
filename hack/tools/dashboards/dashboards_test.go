// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/grafana/grafana-foundation-sdk/go/dashboard"
	"github.com/prometheus/prometheus/promql/parser"
)

const root = "../../.."

// exported are the labels of each metric of the operator, as the test of its reference finds them in a running operator.
func exported(t *testing.T) map[string][]string {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(root, "cmd", "cinder-operator", "testdata", "metrics.golden"))
	if err != nil {
		t.Fatal(err)
	}
	// These are the libraries' own.
	metrics := map[string][]string{
		"controller_runtime_reconcile_time_seconds_bucket": {"controller", "le"},
		"leader_election_master_status":                    {"name"},
		"workqueue_depth":                                  {"controller", "name", "priority"},
	}
	quoted := regexp.MustCompile("`([a-z_]+)`")
	for line := range strings.Lines(string(content)) {
		cells := strings.Split(line, "|")
		if len(cells) < 5 {
			t.Fatalf("this line of the reference has another form: %s", line)
		}
		var labels []string
		for _, label := range quoted.FindAllStringSubmatch(cells[3], -1) {
			labels = append(labels, label[1])
		}
		name := strings.Trim(cells[1], " `")
		if strings.TrimSpace(cells[2]) != "histogram" {
			metrics[name] = labels
			continue
		}
		metrics[name+"_sum"], metrics[name+"_count"], metrics[name+"_bucket"] = labels, labels, append(labels, "le")
	}
	return metrics
}

// checker finds the labels that the answer to an expression has, and complains about those that are asked for in vain.
type checker struct {
	metrics map[string][]string
	errs    []error
}

func (c *checker) want(have []string, labels ...string) {
	for _, label := range labels {
		if !slices.Contains(have, label) {
			c.errs = append(c.errs, fmt.Errorf("there is no label %q, only %v", label, have))
		}
	}
}

func (c *checker) labels(e parser.Expr) []string {
	switch e := e.(type) {
	case *parser.VectorSelector:
		have, ok := c.metrics[e.Name]
		if !ok {
			c.errs = append(c.errs, fmt.Errorf("the operator does not export the metric %q", e.Name))
			return nil
		}
		for _, m := range e.LabelMatchers {
			if m.Name != "__name__" {
				c.want(have, m.Name)
			}
		}
		return have
	case *parser.AggregateExpr:
		have := c.labels(e.Expr)
		c.want(have, e.Grouping...)
		if e.Op == parser.TOPK {
			return have
		}
		return e.Grouping
	case *parser.Call:
		if e.Func.Name != "label_replace" {
			return c.all(e)
		}
		have := c.labels(e.Args[0])
		text := func(i int) string { return e.Args[i].(*parser.StringLiteral).Val }
		if from := text(3); from != "" {
			c.want(have, from)
		}
		return append(slices.Clone(have), text(1))
	case *parser.BinaryExpr:
		left, right := c.labels(e.LHS), c.labels(e.RHS)
		if m := e.VectorMatching; m != nil && m.On {
			c.want(left, m.MatchingLabels...)
			c.want(right, m.MatchingLabels...)
		}
		if e.Op == parser.LOR {
			return append(slices.Clone(left), right...)
		}
		if left == nil {
			return right // a number stands on the left
		}
		return left
	}
	return c.all(e)
}

func (c *checker) all(e parser.Expr) (labels []string) {
	for child := range parser.ChildrenIter(e) {
		if child, ok := child.(parser.Expr); ok {
			labels = append(labels, c.labels(child)...)
		}
	}
	return labels
}

// check parses an expression as Prometheus does, and compares it with what is exported. The legend names labels of the answer.
func check(metrics map[string][]string, expression, legend string) error {
	// Grafana replaces a variable by a duration, or inside a string.
	filled := strings.NewReplacer("$__rate_interval", "1m", "$__interval", "1m", "$__range", "1h").Replace(expression)
	parsed, err := parser.NewParser(parser.Options{}).ParseExpr(filled)
	if err != nil {
		return err
	}
	c := &checker{metrics: metrics}
	have := c.labels(parsed)
	for _, label := range regexp.MustCompile(`{{ *(\w+) *}}`).FindAllStringSubmatch(legend, -1) {
		c.want(have, label[1])
	}
	return errors.Join(c.errs...)
}

func TestDashboardsAskForMetricsAndLabelsThatTheOperatorExports(t *testing.T) {
	metrics := exported(t)
	files, err := filepath.Glob(filepath.Join(root, "config", "grafana", "*.json"))
	if err != nil || len(files) != 2 {
		t.Fatalf("find the dashboards: %v, %v", err, files)
	}
	for _, file := range files {
		content, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		var d struct {
			Panels []struct {
				Title   string
				Targets []struct{ Expr, LegendFormat string }
			}
			Templating struct {
				List []struct{ Name, Type, Definition string }
			}
		}
		if err := json.Unmarshal(content, &d); err != nil {
			t.Fatalf("read %s: %v", file, err)
		}
		for _, p := range d.Panels {
			for _, q := range p.Targets {
				if err := check(metrics, q.Expr, q.LegendFormat); err != nil {
					t.Errorf("%s, panel %q: %v\n%s", filepath.Base(file), p.Title, err, q.Expr)
				}
			}
		}
		for _, v := range d.Templating.List {
			if v.Type != "query" {
				continue
			}
			parts := regexp.MustCompile(`^label_values\((.+), (\w+)\)$`).FindStringSubmatch(v.Definition)
			if parts == nil {
				t.Fatalf("variable %s asks for %q, want label_values", v.Name, v.Definition)
			}
			if err := check(metrics, parts[1], "{{"+parts[2]+"}}"); err != nil {
				t.Errorf("%s, variable %s: %v", filepath.Base(file), v.Name, err)
			}
		}
	}
}

// Grafana also shows the noValue of a panel in each empty cell whose column has none.
func TestNoCellShowsTheTextOfAnEmptyTable(t *testing.T) {
	for _, name := range []string{"cinder-fleet.json", "cinder-operator.json"} {
		var d struct {
			Panels []struct {
				Title           string
				Transformations []struct {
					Options struct{ RenameByName map[string]string }
				}
				FieldConfig dashboard.FieldConfigSource
			}
		}
		content, err := os.ReadFile(filepath.Join(root, "config", "grafana", name))
		if err := errors.Join(err, json.Unmarshal(content, &d)); err != nil {
			t.Fatal(err)
		}
		for _, p := range d.Panels {
			own := map[any]bool{}
			for _, override := range p.FieldConfig.Overrides {
				for _, v := range override.Properties {
					own[override.Matcher.Options] = own[override.Matcher.Options] || v.Id == "noValue" && v.Value != ""
				}
			}
			for _, transformation := range p.Transformations {
				for _, column := range transformation.Options.RenameByName {
					if !own[column] {
						t.Errorf("%s, panel %q: the column %s has no text for an empty cell", name, p.Title, column)
					}
				}
			}
		}
	}
}

func TestTheLinkToTheOtherDashboardIsInNoMenu(t *testing.T) {
	for _, builder := range []*dashboard.DashboardBuilder{fleet(), cinder()} {
		d, err := builder.Build()
		if err != nil || len(d.Links) != 1 || d.Links[0].Placement != nil {
			t.Errorf("the links are %+v, and the error is %v", d.Links, err)
		}
	}
}

func TestEveryRunbookThatADashboardNamesIsThere(t *testing.T) {
	for _, r := range remedies {
		if _, err := os.Stat(filepath.Join(root, "docs", "runbooks", r.runbook+".md")); err != nil {
			t.Error(err)
		}
	}
}

func TestAWrongMetricOrLabelIsFound(t *testing.T) {
	metrics := map[string][]string{"up": {"cluster"}}
	for expression, right := range map[string]bool{
		`up{cluster="a"}`:                     true,
		`sum by (cluster) (up) > 1`:           true,
		`topk(1, up)`:                         true,
		`up{`:                                 false,
		`down`:                                false,
		`up{region="a"}`:                      false,
		`sum by (region) (up)`:                false,
		`label_replace(up, "a", "", "b", "")`: false,
		`up unless on (region) up`:            false,
	} {
		if err := check(metrics, expression, "{{cluster}}"); (err == nil) != right {
			t.Errorf("%s: %v", expression, err)
		}
	}
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package alerts

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/reasons"
)

const root = "../../.."

type rules struct {
	Spec struct {
		Groups []struct {
			Name  string
			Rules []struct {
				Alert, Expr         string
				Labels, Annotations map[string]string
			}
		}
	}
}

// plain writes the rules in the format of Prometheus, without the Kubernetes object, and returns
// the file.
func plain(t *testing.T, folder string) (rules, string) {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(root, "config", "prometheus", "rules.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	var parsed rules
	var object struct{ Spec any }
	for _, into := range []any{&parsed, &object} {
		if err := yaml.Unmarshal(content, into); err != nil {
			t.Fatal(err)
		}
	}
	spec, err := yaml.Marshal(object.Spec)
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(folder, "rules.yaml")
	if err := os.WriteFile(file, spec, 0o600); err != nil {
		t.Fatal(err)
	}
	return parsed, file
}

func promtool(t *testing.T, args ...string) {
	t.Helper()
	tool := os.Getenv("PROMTOOL")
	if tool == "" {
		out, err := exec.CommandContext(t.Context(), filepath.Join(root, "hack", "tool.sh"), "promtool").Output()
		if err != nil {
			t.Fatalf("build promtool: %v", err)
		}
		tool = strings.TrimSpace(string(out))
	}
	if out, err := exec.CommandContext(t.Context(), tool, args...).CombinedOutput(); err != nil {
		t.Errorf("promtool %s: %v\n%s", strings.Join(args, " "), err, out)
	}
}

func TestAlerts_FireOnTimeAndNotBefore(t *testing.T) {
	folder := t.TempDir()
	parsed, file := plain(t, folder)
	promtool(t, "check", "rules", "--lint=all", "--lint-fatal", file)

	var tests []byte
	for _, name := range []string{"rules.test.yaml", "rules.days.test.yaml"} {
		content, err := os.ReadFile(filepath.Join(root, "config", "prometheus", name))
		if err != nil {
			t.Fatal(err)
		}
		cases := filepath.Join(folder, name)
		if err := os.WriteFile(cases, content, 0o600); err != nil {
			t.Fatal(err)
		}
		promtool(t, "test", "rules", cases)
		tests = append(tests, content...)
	}
	for _, group := range parsed.Spec.Groups {
		for _, rule := range group.Rules {
			if rule.Alert != "" && !strings.Contains(string(tests), "- name: "+rule.Alert+" fires ") {
				t.Errorf("rules.test.yaml has no test that says when %s fires", rule.Alert)
			}
		}
	}
}

func TestAlerts_SelectTheConditionsOfTheAPI(t *testing.T) {
	parsed, _ := plain(t, t.TempDir())
	expressions := map[string]string{}
	for _, group := range parsed.Spec.Groups {
		for _, rule := range group.Rules {
			expressions[rule.Alert] = rule.Expr
		}
	}
	for alert, types := range map[string][]string{
		"CinderNeedsAttention":  v1alpha1.CinderSubConditions(),
		"CinderNotReady":        v1alpha1.CinderSubConditions(),
		"CinderSetupIncomplete": v1alpha1.CinderOptionalConditions(),
	} {
		if want := `type=~"` + strings.Join(types, "|") + `"`; !strings.Contains(expressions[alert], want) {
			t.Errorf("%s must select %s", alert, want)
		}
	}
}

func TestAlerts_PageOnlyForTheOutagesOfTheTable(t *testing.T) {
	parsed, _ := plain(t, t.TempDir())
	severities := map[string]string{}
	for _, group := range parsed.Spec.Groups {
		for _, rule := range group.Rules {
			severities[rule.Alert] = rule.Labels["severity"]
		}
	}
	for _, row := range reasons.Table {
		want := "warning"
		if row.Kind == reasons.Outage {
			want = "critical"
		}
		if got := severities[row.Alert]; row.Alert != "" && got != want {
			t.Errorf("%s has the severity %q, but %v need %q", row.Alert, got, row.Reasons, want)
		}
	}
}

func TestAlerts_HaveAnActionAndARunbook(t *testing.T) {
	parsed, _ := plain(t, t.TempDir())
	pages := map[string]bool{}
	for _, group := range parsed.Spec.Groups {
		for _, rule := range group.Rules {
			if rule.Alert == "" {
				continue
			}
			if severity := rule.Labels["severity"]; severity != "critical" && severity != "warning" {
				t.Errorf("%s has the severity %q", rule.Alert, severity)
			}
			if rule.Annotations["summary"] == "" || !regexp.MustCompile(`Next.*: kubectl `).MatchString(rule.Annotations["description"]) {
				t.Errorf("%s lacks a summary, or a description with the next command", rule.Alert)
			}
			page := "docs/runbooks/" + rule.Alert + ".md"
			pages[filepath.Base(page)] = true
			if rule.Annotations["runbook_url"] != page {
				t.Errorf("%s has the runbook %q, want %q", rule.Alert, rule.Annotations["runbook_url"], page)
			}
			content, err := os.ReadFile(filepath.Join(root, page))
			if err != nil {
				t.Errorf("%s has no runbook: %v", rule.Alert, err)
				continue
			}
			for _, part := range []string{"# " + rule.Alert + "\n", "\n## Meaning\n", "\n## Impact\n", "\n## Diagnosis\n", "\n## Remedy\n"} {
				if !strings.Contains(string(content), part) {
					t.Errorf("%s lacks %q", page, strings.TrimSpace(part))
				}
			}
		}
	}
	entries, err := os.ReadDir(filepath.Join(root, "docs", "runbooks"))
	if err != nil {
		t.Fatal(err)
	}
	for _, entry := range entries {
		if !pages[entry.Name()] && entry.Name() != "README.md" {
			t.Errorf("docs/runbooks/%s belongs to no alert", entry.Name())
		}
	}
}

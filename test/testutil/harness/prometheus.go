// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package harness

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/prometheus/client_golang/api"
	promv1 "github.com/prometheus/client_golang/api/prometheus/v1"
	"github.com/prometheus/common/model"

	"c5c3.io/cinder-operator/test/testutil/apiservers"
)

// Prometheus is a Prometheus server that scrapes operators of the lab.
type Prometheus struct {
	promv1.API
	// URL is the address of the server.
	URL string

	targets string
}

// prometheusConfig uses the same scrape settings as the chart's ServiceMonitor. honor_labels keeps
// the metrics' own label namespace, which is the namespace of the Cinder.
const prometheusConfig = `
global: {scrape_interval: 2s, scrape_timeout: 2s, evaluation_interval: 1s}
rule_files: [rules-*.yaml]
scrape_configs:
- job_name: cinder-operator
  honor_labels: true
  file_sd_configs:
  - files: [targets.json]
`

// Access holds the settings for metrics that are served over TLS. The zero value is for metrics
// without TLS.
type Access struct {
	// CA is the CA of the operator's certificate. ServerName is the name in this certificate.
	CA         []byte
	ServerName string
	// Token is the token of an account that may read the metrics.
	Token []byte
}

// StartPrometheus starts a Prometheus server that scrapes the operator every 2 seconds and
// evaluates the given rule files. Each rule file must begin with "groups:". StartPrometheus returns
// after the first successful scrape. The server stops at the end of the test.
func (l *Lab) StartPrometheus(t testing.TB, op *Operator, rules ...string) *Prometheus {
	t.Helper()
	return l.StartPrometheusWith(t, op, Access{}, rules...)
}

// StartPrometheusWith does the same as StartPrometheus, for metrics that are served over TLS.
func (l *Lab) StartPrometheusWith(t testing.TB, op *Operator, access Access, rules ...string) *Prometheus {
	t.Helper()
	dir := t.TempDir()
	p := &Prometheus{targets: filepath.Join(dir, "targets.json")}
	files := map[string]string{"prometheus.yaml": prometheusConfig}
	if access.ServerName != "" {
		files["prometheus.yaml"] += fmt.Sprintf("  scheme: https\n  authorization: {credentials_file: token}\n  tls_config: {ca_file: ca.crt, server_name: %s}\n", access.ServerName)
		files["token"], files["ca.crt"] = string(access.Token), string(access.CA)
	}
	for i, content := range rules {
		files[fmt.Sprintf("rules-%d.yaml", i)] = content
	}
	for name, content := range files {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	p.Scrape(t, op)
	p.run(t, l.root, dir, `up{job="cinder-operator"} == 1`)
	return p
}

// StartPrometheusWithSamples starts a Prometheus server that scrapes nothing. It has the given
// samples, in the format OpenMetrics. root is the folder of the repository.
func StartPrometheusWithSamples(t testing.TB, root, samples string) *Prometheus {
	t.Helper()
	dir := t.TempDir()
	for name, content := range map[string]string{"prometheus.yaml": "", "samples": samples} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	load := exec.CommandContext(t.Context(), prometheusTool(t, root, "promtool"), "tsdb", "create-blocks-from", "openmetrics", "samples", "data")
	load.Dir = dir
	if out, err := load.CombinedOutput(); err != nil {
		t.Fatalf("load the samples: %v\n%s", err, out)
	}
	p := &Prometheus{}
	p.run(t, root, dir, "vector(1)")
	return p
}

// prometheusTool returns the path of prometheus or promtool. The variables PROMETHEUS and PROMTOOL can name it.
func prometheusTool(t testing.TB, root, name string) string {
	t.Helper()
	if binary := os.Getenv(strings.ToUpper(name)); binary != "" {
		return binary
	}
	out, err := exec.CommandContext(t.Context(), filepath.Join(root, "hack", "tool.sh"), name).Output()
	if err != nil {
		t.Fatalf("build %s: %v", name, err)
	}
	return strings.TrimSpace(string(out))
}

// run starts the server with the files in dir, and waits until the expression ready has a result.
func (p *Prometheus) run(t testing.TB, root, dir, ready string) {
	t.Helper()
	address := freeAddress(t)
	p.URL = "http://" + address
	client, err := api.NewClient(api.Config{Address: p.URL})
	if err != nil {
		t.Fatal(err)
	}
	p.API = promv1.NewAPI(client)
	cmd := exec.Command(prometheusTool(t, root, "prometheus"), "--config.file="+filepath.Join(dir, "prometheus.yaml"),
		"--storage.tsdb.path="+filepath.Join(dir, "data"), "--web.listen-address="+address, "--log.level=warn")
	var said strings.Builder
	cmd.Stdout, cmd.Stderr = &said, &said
	cmd.Env = append(os.Environ(), apiservers.OneCore)
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if err := cmd.Start(); err != nil {
		t.Fatalf("start Prometheus: %v", err)
	}
	exited := make(chan struct{})
	go func() {
		defer close(exited)
		_ = cmd.Wait()
	}()
	t.Cleanup(func() {
		_ = cmd.Process.Kill()
		<-exited
		if t.Failed() {
			t.Logf("Prometheus wrote:\n%s", said.String())
		}
	})
	Eventually(t, time.Minute, "Prometheus has a result for "+ready, func(ctx context.Context) error {
		select {
		case <-exited:
			t.Fatal("Prometheus ended")
		default:
		}
		found, err := p.ask(ctx, ready)
		if err == nil && len(found) == 0 {
			err = errors.New("there is none")
		}
		return err
	})
}

// Scrape replaces the list of operators that Prometheus scrapes.
func (p *Prometheus) Scrape(t testing.TB, operators ...*Operator) {
	t.Helper()
	type group struct {
		Targets []string          `json:"targets"`
		Labels  map[string]string `json:"labels"`
	}
	groups := []group{}
	for i, op := range operators {
		groups = append(groups, group{
			Targets: []string{op.metricsAt},
			Labels:  map[string]string{"namespace": SystemNamespace, "service": "cinder-operator-metrics", "pod": fmt.Sprintf("cinder-operator-%d", i)},
		})
	}
	content, err := json.Marshal(groups)
	if err != nil {
		t.Fatal(err)
	}
	// The rename is atomic, so Prometheus never reads an incomplete file.
	if err := os.WriteFile(p.targets+".new", content, 0o600); err != nil {
		t.Fatal(err)
	}
	if err := os.Rename(p.targets+".new", p.targets); err != nil {
		t.Fatal(err)
	}
}

// Ask returns the current result of a PromQL expression.
func (p *Prometheus) Ask(t testing.TB, expression string) model.Vector {
	t.Helper()
	found, err := p.ask(t.Context(), expression)
	if err != nil {
		t.Fatal(err)
	}
	return found
}

func (p *Prometheus) ask(ctx context.Context, expression string) (model.Vector, error) {
	value, _, _, err := p.Query(ctx, expression, time.Time{})
	if err != nil {
		return nil, fmt.Errorf("query %s: %w", expression, err)
	}
	vector, ok := value.(model.Vector)
	if !ok {
		return nil, fmt.Errorf("query %s: it answers a %s, want a vector", expression, value.Type())
	}
	return vector, nil
}

// WaitAlert waits until an alert with the given name and labels fires. pairs are label names and
// values in turn.
func (p *Prometheus) WaitAlert(t testing.TB, d time.Duration, name string, pairs ...string) promv1.Alert {
	t.Helper()
	var found promv1.Alert
	Eventually(t, d, fmt.Sprintf("the alert %s%v fires", name, pairs), func(ctx context.Context) error {
		all, err := p.Alerts(ctx)
		if err != nil {
			return err
		}
		for _, found = range all.Alerts {
			if found.State == promv1.AlertStateFiring && string(found.Labels[model.AlertNameLabel]) == name && includes(found.Labels, pairs) {
				return nil
			}
		}
		return fmt.Errorf("the alerts are %v", all.Alerts)
	})
	return found
}

func includes(labels model.LabelSet, pairs []string) bool {
	for i := 0; i+1 < len(pairs); i += 2 {
		if string(labels[model.LabelName(pairs[i])]) != pairs[i+1] {
			return false
		}
	}
	return true
}

// AlertRules returns the rules of config/prometheus as a rule file.
func (l *Lab) AlertRules(t testing.TB) string {
	t.Helper()
	content, err := os.ReadFile(l.Root("config", "prometheus", "rules.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	_, spec, found := strings.Cut(string(content), "\nspec:\n")
	if !found {
		t.Fatal("rules.yaml has no spec")
	}
	return spec
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package faults

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	promv1 "github.com/prometheus/client_golang/api/prometheus/v1"
	"github.com/prometheus/common/model"
	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

func TestEveryPanelOfTheDashboardsHasData(t *testing.T) {
	prometheus, start, storage := startTroubledFleet(t)
	pictures := os.Getenv("DASHBOARD_DATA")
	if pictures != "" {
		waitOldProblem(t, prometheus, storage)
	}
	harness.Eventually(t, 2*time.Minute, "a pool whose free space has shrunk", func(context.Context) error {
		storage.update(t)
		// The change is older than the step of the queries.
		if len(prometheus.Ask(t, `resets(cinder_operator_backend_free_bytes[10m] offset 4s) > 0`)) == 0 {
			return errors.New("there is none")
		}
		return nil
	})
	// One panel shows only conditions that have not been met for at least 20 s.
	harness.Eventually(t, time.Minute, "a condition that has not been met for 25 s", func(context.Context) error {
		if len(prometheus.Ask(t, `time() - max by (namespace, cinder, type) (cinder_operator_cinder_unmet_condition_timestamp_seconds{type!="Ready"}) > 25`)) == 0 {
			return errors.New("there is none")
		}
		return nil
	})
	now := time.Now()
	g := harness.Grafana{Prometheus: prometheus, Shown: promv1.Range{Start: start, End: now, Step: max(2*time.Second, now.Sub(start)/100).Round(time.Second)}}
	for _, d := range harness.ReadDashboards(t, lab.Root()) {
		for _, v := range d.Templating.List {
			// The namespace is that of the Cinders. Scrapes may add the namespace of the operator.
			want := map[string]model.LabelValues{
				"cluster": {"frankfurt", "milan", "oslo"}, "namespace": {"openstack"}, "cinder": {"archive", "cinder", "local", "volumes"},
			}[v.Name]
			if v.Name == "cluster" && d.UID == "cinder-operator" {
				want = model.LabelValues{"frankfurt", "oslo"} // no Cinder is in Milan
			}
			if v.Type != "query" {
				continue
			}
			if got := variableValues(t, g, v); !slices.Equal(got, want) {
				t.Errorf("dashboard %s: variable %s has the values %v, want %v", d.UID, v.Name, got, want)
			}
		}
		data := g.Query(t, d)
		for _, p := range d.Panels {
			for _, q := range p.Targets {
				value := data.Answers[fmt.Sprint(p.ID, q.RefID)]
				if !hasNumber(value) {
					t.Errorf("dashboard %s: query %s of the panel %q has no data: %s", d.UID, q.RefID, p.Title, value)
				}
				if shown := strings.Contains(value.String(), v1alpha1.ReasonWaitingForWave); shown != (p.Title == "Pending changes") {
					t.Errorf("dashboard %s: only \"Pending changes\" must show the waiting change, but the panel %q has %s", d.UID, p.Title, value)
				}
			}
		}
		if pictures != "" {
			saveData(t, filepath.Join(pictures, d.UID+".data.json"), data)
		}
	}
}

// startTroubledFleet starts a fleet with data for all panels, and a Prometheus server for it:
//   - Frankfurt has a ready Cinder with troubled storage and a change that waits for its wave, and one whose Service already exists.
//   - Oslo loses its connection twice.
//   - Milan never responds.
//   - The Cinder on the hub is in an upgrade.
func startTroubledFleet(t *testing.T) (prometheus *harness.Prometheus, since time.Time, storage *troubledStorage) {
	t.Helper()
	const ns = "openstack"
	frankfurt, oslo := lab.Targets["edge-1"], lab.Targets["edge-2"]
	createNamespace(t, ns, lab.Hub, frankfurt, oslo)
	op := lab.StartOperator(t, harness.QuickProbes()...)
	prometheus, since = lab.StartPrometheus(t, op), time.Now()
	lab.Register(t, "frankfurt", frankfurt)
	lab.Register(t, "oslo", oslo)
	lab.Register(t, "milan", frankfurt, harness.With(harness.Hole(t, "tcp")))

	healthy, conflicting := harness.Cinder(ns, "volumes", "frankfurt"), harness.Cinder(ns, "archive", "frankfurt")
	upgraded, lost := harness.Cinder(ns, "local", ""), harness.Cinder(ns, "cinder", "oslo")
	frankfurt.Create(t, &corev1.Service{
		Name: conflicting.Name, Namespace: ns,
		Spec: corev1.ServiceSpec{Ports: []corev1.ServicePort{{Port: 80}}},
	})
	lab.Deploy(t, lost)
	lab.Deploy(t, conflicting)
	held, _ := lab.Deploy(t, upgraded)
	storage = &troubledStorage{cluster: frankfurt, cinder: healthy, start: time.Now()}
	storage.update(t)
	t.Cleanup(func() { frankfurt.Report(t, ns) })
	lab.Deploy(t, healthy)
	for _, name := range []string{"fast", "old"} {
		createTemporary(t, lab.Hub, harness.Backend(healthy, name))
	}
	backend := harness.Backend(healthy, "ssd")
	lab.Hub.Create(t, backend)
	lab.WaitReady(t, harness.ReadyTimeout, backend)
	for _, c := range []*v1alpha1.Cinder{healthy, upgraded, lost} {
		lab.WaitReady(t, harness.ReadyTimeout, c)
	}

	lab.Run(t, "kubectl", frankfurt.Name, "--", "--namespace", ns, "create", "job", "purge", "--from=cronjob/volumes-db-purge")
	lab.Remove(t, backend)

	setJobEnd(t, lab.Hub, ns, "local-db-migrate", "--hold")
	createTemporary(t, lab.Hub, backupCronJob(upgraded))
	harness.Change(t, lab.Hub, upgraded, func(c *v1alpha1.Cinder) {
		c.Spec.OpenStackRelease, c.Spec.Image.Tag, c.Spec.DBBackup = "2026.2", "2026.2", &v1alpha1.DBBackupSpec{CronJobName: "dump"}
	})
	lab.WaitFor(t, harness.ReadyTimeout, upgraded, harness.Want{Type: v1alpha1.ConditionDatabaseReady, Reason: v1alpha1.ReasonMigrateInProgress})
	// The detach of this backend waits for the end of the upgrade.
	lab.Hub.Delete(t, held.DeepCopy())

	rollout := &v1alpha1.CinderRollout{
		Name: "production", Namespace: harness.ClustersNamespace,
		Spec: v1alpha1.CinderRolloutSpec{Namespaces: []string{ns}, SettleTime: "1h", Waves: []v1alpha1.RolloutWave{{Name: "regions"}}},
	}
	createTemporary(t, lab.Hub, rollout)
	lab.WaitReady(t, harness.ReadyTimeout, rollout)
	harness.Change(t, lab.Hub, healthy, func(c *v1alpha1.Cinder) { c.Spec.PodAnnotations = map[string]string{"example.org/changed": "true"} })
	lab.WaitFor(t, harness.ReadyTimeout, healthy, harness.Want{Type: v1alpha1.ConditionUpToDate, Reason: v1alpha1.ReasonWaitingForWave})

	t.Cleanup(func() { lab.Run(t, "start", oslo.Name) })
	for _, want := range []struct {
		command string
		up      float64
	}{{"kill", 0}, {"start", 1}, {"kill", 0}} {
		storage.update(t)
		lab.Run(t, want.command, oslo.Name)
		harness.Eventually(t, time.Minute, fmt.Sprintf("the metric of Oslo is %v after %s", want.up, want.command), func(context.Context) error {
			if up := prometheus.Ask(t, `cinder_operator_target_cluster_up{cluster="oslo"}`); len(up) != 1 || float64(up[0].Value) != want.up {
				return errors.New(up.String())
			}
			return nil
		})
	}
	return prometheus, since, storage
}

// troubledStorage is the report that the lab sends for a Cinder. Unlike the lab's own, it has pools that grow.
type troubledStorage struct {
	cluster        *harness.Cluster
	cinder         *v1alpha1.Cinder
	start, updated time.Time
}

// troubledReport has two pools that grow, a disabled backend, stuck and stranded volumes, and failures.
const troubledReport = `{"version": 1,
"services": {"ageSeconds": 3, "intervalSeconds": 10, "items": [
  {"binary": "cinder-scheduler", "host": "volumes-scheduler", "up": true},
  {"binary": "cinder-backup", "host": "volumes-backup", "up": true},
  {"binary": "cinder-volume", "host": "volumes@volumes-nfs", "up": true},
  {"binary": "cinder-volume", "host": "volumes@fast", "up": true},
  {"binary": "cinder-volume", "host": "volumes@old", "up": true, "disabled": true}]},
"pools": {"ageSeconds": 3, "intervalSeconds": 10, "items": [
  {"host": "volumes@volumes-nfs", "totalGiB": 204800, "freeGiB": %f, "provisionedGiB": 1200000, "provisionLimitGiB": 4096000},
  {"host": "volumes@fast", "totalGiB": 20480, "freeGiB": 12000, "provisionedGiB": %f, "provisionLimitGiB": 409600}]},
"work": {"ageSeconds": 12, "intervalSeconds": 30,
  "hosts": [{"host": "volumes@volumes-nfs", "volumes": 8412}, {"host": "volumes@fast", "volumes": 2960},
    {"host": "volumes@old", "volumes": 57}, {"host": "volumes@removed", "volumes": 3}],
  "states": [{"kind": "volume", "state": "creating", "count": %d, "stuck": 5}, {"kind": "volume", "state": "error", "count": 12}],
  "failures": {"noValidBackend": %d, "other": 1}},
"results": {"ageSeconds": 3, "intervalSeconds": 10, "items": [
  {"kind": "api", "name": "read", "totals": {"succeeded": %[5]d0, "upTo100": %[5]d0}},
  {"kind": "volume", "name": "volumes@volumes-nfs", "totals": {"succeeded": %[5]d, "upTo15000": %[5]d}},
  {"kind": "volume", "name": "volumes@fast", "totals": {"failed": %[6]d}, "recent": {"failed": %[6]d}},
  {"kind": "snapshot", "name": "volumes@fast", "totals": {"succeeded": %[6]d}},
  {"kind": "backup", "name": "volumes@fast", "totals": {"succeeded": %[6]d}}]}}`

// update gives the lab the figures of this moment, at most every 5 seconds.
func (s *troubledStorage) update(t *testing.T) {
	t.Helper()
	if time.Since(s.updated) < 5*time.Second {
		return
	}
	s.updated = time.Now()
	seconds := s.updated.Sub(s.start).Seconds()
	file := filepath.Join(t.TempDir(), "report.json")
	body := fmt.Appendf(nil, troubledReport, 18000-seconds/25, 290000+seconds/16, 6+int(seconds)%7, 2+int(seconds)/60, 1+int(seconds), int(seconds)/4)
	if err := os.WriteFile(file, body, 0o600); err != nil {
		t.Fatal(err)
	}
	s.cluster.Report(t, s.cinder.Namespace, "--pods", "app.kubernetes.io/instance="+s.cinder.Name, "--body", file)
}

// waitOldProblem waits until a problem is more than 5 minutes old. The dashboards count only such
// problems.
func waitOldProblem(t *testing.T, prometheus *harness.Prometheus, storage *troubledStorage) {
	t.Helper()
	harness.Eventually(t, 7*time.Minute, "a problem that is older than 5 minutes", func(context.Context) error {
		storage.update(t)
		if len(prometheus.Ask(t, `time() - cinder_operator_target_cluster_unmet_condition_timestamp_seconds{cluster="oslo"} > 310`)) == 0 {
			return errors.New("there is none")
		}
		return nil
	})
}

func hasNumber(value model.Value) bool {
	switch v := value.(type) {
	case model.Vector:
		for _, sample := range v {
			if !math.IsNaN(float64(sample.Value)) {
				return true
			}
		}
	case model.Matrix:
		for _, series := range v {
			for _, sample := range series.Values {
				if !math.IsNaN(float64(sample.Value)) {
					return true
				}
			}
		}
	}
	return false
}

var labelValues = regexp.MustCompile(`^label_values\((.+), (\w+)\)$`)

// variableValues returns the values that a user can select for a variable.
func variableValues(t *testing.T, g harness.Grafana, v harness.DashboardVariable) model.LabelValues {
	t.Helper()
	parts := labelValues.FindStringSubmatch(v.Definition)
	if parts == nil {
		t.Fatalf("variable %s has the definition %q, want label_values", v.Name, v.Definition)
	}
	found, _, _, err := g.Prometheus.LabelValues(t.Context(), parts[2], []string{g.Expand(parts[1])}, g.Shown.Start, g.Shown.End)
	if err != nil {
		t.Fatalf("%v for variable %s", err, v.Name)
	}
	return found
}

// saveData writes the results of a dashboard's queries for hack/dashboard-pictures.sh.
func saveData(t *testing.T, file string, data harness.DashboardData) {
	t.Helper()
	content, err := json.Marshal(data)
	if err == nil {
		err = os.WriteFile(file, content, 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package state

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/report"
)

const failedID = "0a0a0a0a-0000-4000-8000-000000000001"

func withResults(t *testing.T, items ...string) view {
	t.Helper()
	v := healthy()
	parsed, err := report.Parse([]byte(`{"version":1,"results":{"ageSeconds":0,"intervalSeconds":10,"items":[`+strings.Join(items, ",")+`]}}`), v.now)
	if err != nil {
		t.Fatal(err)
	}
	v.namespace, v.report.Results = "n", parsed.Results
	return v
}

func TestView_NamesAHighShareOfFailures(t *testing.T) {
	item := func(kind, name string, failed, succeeded int) string {
		return fmt.Sprintf(`{"kind":%q,"name":%q,"recent":{"failed":%d,"succeeded":%d},"example":%q}`, kind, name, failed, succeeded, failedID)
	}
	for name, c := range map[string]struct {
		items []string
		want  string
	}{
		"a quiet region":                {[]string{item("volume", "c@a", 4, 0), item("api", "read", 1, 0)}, "True"},
		"a low share":                   {[]string{item("api", "read", 9, 91)}, "True"},
		"few volumes without a backend": {[]string{item("volume", "", 5, 0), item("volume", "c@a", 0, 100)}, "True"},
		"one backend beside a busy one": {
			[]string{item("volume", "c@a", 10, 2), item("volume", "c_replica2@a", 10, 0), item("volume", "c@b", 0, 999)},
			"False 20 of 22 new volumes of CinderBackend a failed in the last 10 minutes; for the cause of one, run: kubectl cinder trace c " + failedID + " -n n",
		},
		"no backend":       {[]string{item("volume", "", 5, 0)}, "False 5 of 5 new volumes failed"},
		"all backends":     {[]string{item("backup", "c@a", 3, 0), item("backup", "c@b", 3, 0)}, "False 6 of 6 new backups failed"},
		"only attachments": {[]string{item("api", "attach", 5, 45), item("api", "read", 0, 999)}, "False 5 of 50 API requests to attach failed"},
		"an invalid ID":    {[]string{`{"kind":"snapshot","name":"$(x)","recent":{"failed":5},"example":"$(x)"}`}, "False 5 of 5 new snapshots failed in the last 10 minutes; see the runbook"},
	} {
		v := withResults(t, c.items...)
		is := v.volumesHealthy()
		if got := fmt.Sprint(is.Status, " ", is.Message); !strings.HasPrefix(got, c.want) {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
		if is.Status == metav1.ConditionFalse && v.report.Summary(v.now) == withResults(t).report.Summary(v.now) {
			t.Errorf("%s: the report starts no pass", name)
		}
		v.report.Results.ReadAt = v.now.Add(-time.Hour)
		if got := v.volumesHealthy(); got.Status != metav1.ConditionUnknown {
			t.Errorf("%s: old results give %+v", name, got)
		}
	}
}

func TestCollect_ExportsResultsAndThePause(t *testing.T) {
	v := withResults(t,
		`{"kind":"api","name":"list","totals":{"succeeded":6,"failed":1,"upTo100":1,"upTo2000":2,"slower":4,"milliseconds":61500}}`,
		`{"kind":"volume","name":"c_replica2@a","totals":{"failed":3}}`, `{"kind":"api","name":"text of a user","totals":{"failed":9}}`)
	c := &v1alpha1.Cinder{
		Name: "c", Annotations: map[string]string{v1alpha1.AnnotationPaused: "true"},
		Status: v1alpha1.CinderStatus{
			Services:       []v1alpha1.ServiceStatus{{Type: v1alpha1.ServiceVolume, Backend: "a"}},
			VolumeServices: []v1alpha1.VolumeServiceStatus{{Backend: "a", Host: "c@a"}},
		},
	}
	registry := prometheus.NewRegistry()
	registry.MustRegister(prometheus.CollectorFunc(func(to chan<- prometheus.Metric) { Collect(to, c, v.report, v.now) }))
	scrape := httptest.NewRecorder()
	promhttp.HandlerFor(registry, promhttp.HandlerOpts{}).ServeHTTP(scrape, httptest.NewRequestWithContext(t.Context(), http.MethodGet, "/", nil))
	text := regexp.MustCompile(`cinder_operator_|(cinder|namespace)="c?",|,?target_cluster=""`).ReplaceAllString(scrape.Body.String(), "")
	for _, want := range []string{
		`cinder_paused{} 1`,
		`api_requests_total{operation="list",result="failed"} 1`,
		`api_request_duration_seconds_bucket{operation="list",le="2"} 3`,
		`api_request_duration_seconds_count{operation="list"} 7`,
		`api_request_duration_seconds_sum{operation="list"} 61.5`,
		`creations_total{backend="a",kind="volume",result="failed"} 3`,
		`creations_total{backend="a",kind="backup",result="failed"} 0`,
	} {
		if !strings.Contains(text, "\n"+want+"\n") {
			t.Errorf("%s is missing in\n%s", want, text)
		}
	}
	if series := regexp.MustCompile(`(?m)^(api_|creations_|volume_creation_)`).FindAllString(text, -1); len(series) != 59 {
		t.Errorf("the results have %d series, want 59", len(series))
	}
}

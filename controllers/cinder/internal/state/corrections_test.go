// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package state

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/prometheus/client_golang/prometheus"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/report"
)

// correctionOf returns the name of a guard or a convenience that a component runs.
func correctionOf(component v1alpha1.Component, guard bool) []string {
	all := v1alpha1.Corrections()
	return []string{all[slices.IndexFunc(all, func(c v1alpha1.Correction) bool { return c.RunsIn(component) && c.Guard == guard })].Name}
}

func TestView_Corrections(t *testing.T) {
	guard, convenience := correctionOf(v1alpha1.ComponentVolume, true), correctionOf(v1alpha1.ComponentVolume, false)
	ofAPI := correctionOf(v1alpha1.ComponentAPI, false)
	type entries = []v1alpha1.CorrectionsStatus
	api := v1alpha1.CorrectionsStatus{Services: []string{"api"}, Missing: ofAPI}
	volumes := func(names ...string) v1alpha1.CorrectionsStatus {
		return v1alpha1.CorrectionsStatus{Services: names, Missing: guard, MissingGuards: guard, Disabled: convenience}
	}
	seen := entries{api, volumes("volume-a", "volume-b")}
	for name, c := range map[string]struct {
		change  func(*view)
		pending bool
		want    entries
	}{
		"known corrections of the own services": {func(*view) {}, false, seen},
		"services that differ": {func(v *view) {
			v.report.Corrections.Items[1].Hosts = []string{"c@a"}
			v.report.Corrections.Items[2] = report.CorrectionStates{Binary: report.BinaryVolume, Hosts: []string{"c@b"}, Active: guard}
		}, false, entries{api, volumes("volume-a"), {Services: []string{"volume-b"}, Active: guard}}},
		"a tested and an untested Cinder": {func(v *view) {
			v.report.Corrections.Items[0].Version, v.report.Corrections.Items[1].Version = "27.0.0", "28.1.0"
		}, false, entries{{Services: api.Services, Missing: ofAPI, UntestedVersion: "27.0.0"}, seen[1]}},
		"no ready pod":      {func(v *view) { v.apiReady, v.services[0].ready = false, false }, false, entries{volumes("volume-b")}},
		"an old report":     {func(v *view) { v.now = v.now.Add(time.Hour) }, false, nil},
		"an older reporter": {func(v *view) { v.report.Corrections = report.Corrections{} }, false, nil},
		"a pending fetch":   {func(v *view) { v.report = &report.Report{} }, true, seen},
		"a pending fetch without a ready pod": {
			func(v *view) { v.report, v.services[0].ready = &report.Report{}, false }, true, entries{api, volumes("volume-b")},
		},
	} {
		v := healthy()
		v.apiReady = true
		v.report.Corrections = report.Corrections{Part: v.report.Services.Part, Items: []report.CorrectionStates{
			{Binary: report.BinaryAPI, Hosts: []string{"c"}, Missing: ofAPI},
			{Binary: report.BinaryVolume, Hosts: []string{"c@a", "c@b", "other@a"}, Missing: guard, Disabled: convenience, Active: []string{"unknown"}},
			{Binary: report.BinaryScheduler, Hosts: []string{"c-scheduler"}, Missing: guard},
		}}
		c.change(&v)
		if diff := cmp.Diff(c.want, v.corrections(seen, c.pending)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestTestedMajors_AreThoseOfTheImages(t *testing.T) {
	list, err := os.ReadFile("../../../../images/cinder/releases.txt")
	if err != nil {
		t.Fatal(err)
	}
	var want []string
	for line := range strings.Lines(string(list)) {
		if fields := strings.Fields(line); len(fields) > 1 && fields[0] != "#" {
			want = append(want, fields[1])
		}
	}
	if !slices.Equal(testedMajors, want) {
		t.Errorf("testedMajors is %v, but the tests run with %v", testedMajors, want)
	}
}

// collector collects the metrics of a Cinder without a report.
type collector struct{ cinder *v1alpha1.Cinder }

func (collector) Describe(to chan<- *prometheus.Desc)   { Describe(to) }
func (c collector) Collect(to chan<- prometheus.Metric) { Collect(to, c.cinder, nil, time.Now()) }

func TestCollect_HasASeriesForEachMissingGuard(t *testing.T) {
	registry := prometheus.NewPedanticRegistry()
	registry.MustRegister(collector{&v1alpha1.Cinder{Status: v1alpha1.CinderStatus{Corrections: []v1alpha1.CorrectionsStatus{
		{Services: []string{"api"}, Missing: []string{"convenience"}, Disabled: []string{"guard"}},
		{Services: []string{"volume-nfs-a", "backup"}, Missing: []string{"guard", "convenience"}, MissingGuards: []string{"guard"}},
	}}}})
	families, err := registry.Gather()
	if err != nil || len(families) != 1 {
		t.Fatalf("got %v, %v", families, err)
	}
	var got []string
	for _, series := range families[0].GetMetric() {
		labels := map[string]string{}
		for _, label := range series.GetLabel() {
			labels[label.GetName()] = label.GetValue()
		}
		got = append(got, fmt.Sprintf("%s/%s/%s", labels["service"], labels["backend"], labels["correction"]))
	}
	if want := "backup//guard volume/nfs-a/guard"; strings.Join(got, " ") != want {
		t.Errorf("got %v, want %s", got, want)
	}
}

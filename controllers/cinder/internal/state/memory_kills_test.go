// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package state

import (
	"slices"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/report"
)

func TestMergeKills(t *testing.T) {
	type kills = []v1alpha1.MemoryKillStatus
	now := time.Unix(1e9, 0)
	kill := func(workload string, minutesAgo int) v1alpha1.MemoryKillStatus {
		return v1alpha1.MemoryKillStatus{Workload: workload, Time: metav1.NewTime(now.Add(-time.Duration(minutesAgo) * time.Minute))}
	}
	for name, c := range map[string]struct{ stored, found, want kills }{
		"a kill stays without its source": {kills{kill("job", 59)}, kills{kill("api", 0)}, kills{kill("api", 0), kill("job", 59)}},
		"it expires despite its source":   {kills{kill("api", 60)}, kills{kill("api", 60)}, nil},
		"a quick repetition is no change": {kills{kill("api", 4)}, kills{kill("api", 0), kill("api", 30)}, kills{kill("api", 4)}},
		"a later one moves the time":      {kills{kill("api", 5)}, kills{kill("api", 0)}, kills{kill("api", 0)}},
		"the clock of a node is ahead":    {nil, kills{kill("api", -1), kill("job", -600)}, kills{kill("api", -1)}},
	} {
		if got := mergeKills(c.stored, c.found, now); !slices.Equal(got, c.want) {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}

func TestReportedKills_AreTheLastOfEachOwnService(t *testing.T) {
	r, err := report.Parse([]byte(`{"version":1,"memoryKills":{"items":[
		{"binary":"cinder-volume","host":"c_replica2@a","time":9}, {"binary":"cinder-volume","host":"c@a","time":8},
		{"binary":"cinder-volume","host":"old@lvm","time":7}, {"binary":"cinder-api","host":"c","time":6}]}}`), time.Now())
	if err != nil {
		t.Fatal(err)
	}
	cr := &v1alpha1.Cinder{Name: "c"}
	cr.Status.VolumeServices = []v1alpha1.VolumeServiceStatus{{Backend: "a", Host: "c@a"}, {Backend: "b", Host: "c@b"}}
	want := []pass.MemoryKill{{Component: "api", Time: time.Unix(6, 0)}, {Component: "volume-a", Time: time.Unix(9, 0)}}
	if got := reportedKills(cr, r); !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

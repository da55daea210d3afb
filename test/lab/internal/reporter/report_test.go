// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package reporter

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func TestCompose_PlaysFaults(t *testing.T) {
	running := []service{
		{name: "scheduler", Binary: binaryScheduler, Host: "c-scheduler", Up: true},
		{name: "a", Binary: binaryVolume, Host: "c@a", Up: true},
		{name: "b", Binary: binaryVolume, Host: "c@b", Up: true},
	}
	report := func(faults ...string) string {
		body, err := json.Marshal(compose("edge-1", "c", running, Play{Faults: faults}))
		if err != nil {
			t.Fatal(err)
		}
		return string(body)
	}
	for fault, want := range map[string]struct {
		text  string
		pools int
	}{
		"down":             {`"host":"c@b","up":false`, 0},
		"down=a":           {`"host":"c@a","up":false`, 1},
		"down=scheduler":   {`"host":"c-scheduler","up":false`, 0},
		"disabled=a":       {`"host":"c@a","up":true,"disabled":true`, 1},
		"frozen=a":         {`"host":"c@a","up":true,"disabled":false,"frozen":true`, 1},
		"full=a":           {`"freeGiB":0,"full":true,"host":"c@a"`, 2},
		"no-pool":          {`"pools":{"ageSeconds":3,"error":null,"intervalSeconds":10,"items":[]`, 0},
		"read-only":        {`"readOnly":true`, 0},
		"silent-scheduler": {`"error":"scheduler"`, 0},
		"stuck":            {`"stuck":5`, 2},
		"stranded":         {`"host":"c@removed","volumes":3`, 2},
		"missing=x":        {`"hosts":["c@a"],"missing":["x"]`, 2},
		"stale-row":        {`"host":"old-host@lvm","up":false`, 2},
		"removed-backup":   {`"host":"c-backup","up":false`, 2},
	} {
		if err := (Play{Faults: []string{fault}}).Validate(); err != nil {
			t.Error(err)
		}
		if got := report(fault); !strings.Contains(got, want.text) || strings.Count(got, "totalGiB") != want.pools {
			t.Errorf("%s: want %s and %d pools in %s", fault, want.text, want.pools, got)
		}
		if strings.Contains(report(), want.text) {
			t.Errorf("the healthy report has %s", want.text)
		}
	}
}

func TestPlay_RefusesInvalidInput(t *testing.T) {
	for _, play := range []Play{{Faults: []string{"slow"}}, {Faults: []string{"down="}}, {Faults: []string{missing}}, {Faults: []string{"stuck=a"}}, {Faults: []string{stuck}, Body: []byte{}}} {
		if play.Validate() == nil {
			t.Errorf("%+v is accepted", play)
		}
	}
}

func TestIsUp_UntilAMinuteWithoutAReadyPod(t *testing.T) {
	lost := time.Now()
	d := &appsv1.Deployment{Status: appsv1.DeploymentStatus{Conditions: []appsv1.DeploymentCondition{
		{Type: appsv1.DeploymentAvailable, LastTransitionTime: metav1.NewTime(lost)},
	}}}
	if !isUp(d, lost.Add(59*time.Second)) || isUp(d, lost.Add(time.Minute)) {
		t.Error("the service does not go down a minute after its pod")
	}
	if d.Status.ReadyReplicas = 1; !isUp(d, lost.Add(time.Hour)) {
		t.Error("the service of a ready pod is down")
	}
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/plugin/inspect"
)

func TestStatus_NamesTheMemoryKillsOfAReadyCinder(t *testing.T) {
	at := metav1.NewTime(time.Now().Add(-20 * time.Minute))
	c := &v1alpha1.Cinder{Status: v1alpha1.CinderStatus{
		Conditions:  []metav1.Condition{{Type: v1alpha1.ConditionReady, Status: metav1.ConditionTrue}},
		MemoryKills: []v1alpha1.MemoryKillStatus{{Workload: "api", Time: at, Message: "raise one"}, {Workload: "backup", Time: at, Message: "raise two"}},
	}}
	text := Text(cli.New(genericiooptions.NewTestIOStreamsDiscard()), &inspect.Subject{Cinder: c})
	for _, want := range []string{"is ready, but has a problem: raise one", "backup ran out of memory 20m ago: raise two"} {
		if !strings.Contains(text, want) {
			t.Errorf("the output lacks %q:\n%s", want, text)
		}
	}
	if got := summarize(c); !got.Ready || len(got.MemoryKills) != 2 {
		t.Errorf("the JSON has %+v", got)
	}
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/plugin/output"
)

func TestViews_PrintOnlyWhatHasChanged(t *testing.T) {
	for name, tc := range map[string]struct {
		view    func(*subject) view
		redraws int
	}{"terminal": {(*subject).drawing, 2}, "pipe": {(*subject).lines, 0}} {
		t.Run(name, func(t *testing.T) {
			streams, _, out, _ := genericiooptions.NewTestIOStreams()
			s := &subject{env: cli.New(streams), CinderRollout: &v1alpha1.CinderRollout{}}
			s.Status.Phase = v1alpha1.RolloutProgressing
			show := tc.view(s)
			show("", false)
			show("", false)
			s.Status.Phase = v1alpha1.RolloutSoaking
			show("no answer", false)
			s.Status.Phase = v1alpha1.RolloutIdle
			show("", true)
			for text, want := range map[string]int{"is Progressing": 1, "is Soaking": 1, "no answer": 1, "is Idle": 1, "\x1b[J": tc.redraws} {
				if got := strings.Count(out.String(), text); got != want {
					t.Errorf("%q appears %d times, want %d:\n%q", text, got, want, out)
				}
			}
		})
	}
}

func TestShow_LeadsToTheCinderThatHasBeenUpdatingLongest(t *testing.T) {
	streams, _, out, _ := genericiooptions.NewTestIOStreams()
	s := &subject{env: cli.New(streams), CinderRollout: &v1alpha1.CinderRollout{}}
	s.Status.Phase = v1alpha1.RolloutProgressing
	s.Status.Cinders = []v1alpha1.RolloutCinderStatus{
		{Namespace: "edge-1", Name: "cinder", State: v1alpha1.RolloutCinderSoaking, Since: metav1.Unix(1, 0)},
		{Namespace: "edge-2", Name: "cinder", State: v1alpha1.RolloutCinderUpdating, Since: metav1.Unix(3, 0)},
		{Namespace: "edge-3", Name: "cinder", State: v1alpha1.RolloutCinderUpdating, Since: metav1.Unix(2, 0)},
	}
	s.show(out, output.Painter{})
	if want := "kubectl cinder status cinder -n edge-3\n"; !strings.Contains(out.String(), want) {
		t.Errorf("the output lacks %q:\n%s", want, out)
	}
}

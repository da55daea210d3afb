// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"strings"
	"testing"

	"k8s.io/cli-runtime/pkg/genericiooptions"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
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

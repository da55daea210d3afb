// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"testing"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func TestStatusOf_ComparesTheJobWithTheReport(t *testing.T) {
	names := []v1alpha1.OpenStackName{"fast"}
	applied := []result{{Value: "digest"}}
	for name, c := range map[string]struct {
		facts             typeFacts
		want              v1alpha1.VolumeTypeState
		refused, outdated bool
	}{
		"its backend is not attached": {facts: typeFacts{}, want: v1alpha1.VolumeTypeNoBackend, refused: true},
		"the Job runs":                {facts: typeFacts{names: names}, want: v1alpha1.VolumeTypePending},
		"Cinder refuses it": {
			facts: typeFacts{names: names, results: []result{{Refusal: "in use"}}, digests: map[string]string{"fast": "other"}},
			want:  v1alpha1.VolumeTypeRefused, refused: true,
		},
		"no new report exists": {facts: typeFacts{names: names, results: applied}, want: v1alpha1.VolumeTypeReady},
		"somebody has changed it": {
			facts: typeFacts{names: names, results: applied, digests: map[string]string{"fast": "other"}},
			want:  v1alpha1.VolumeTypePending, outdated: true,
		},
		"the result is lost with its pod": {
			facts: typeFacts{names: names, results: []result{{}}, digests: map[string]string{"fast": "digest"}},
			want:  v1alpha1.VolumeTypeReady, outdated: true,
		},
		"no backend serves it": {facts: typeFacts{names: names, results: applied, unserved: []string{"fast"}}, want: v1alpha1.VolumeTypeNoBackend},
	} {
		status, refused := c.facts.statusOf(v1alpha1.VolumeTypeSpec{Name: "fast"})
		if status.State != c.want || refused != c.refused || c.facts.anyOutdated() != c.outdated {
			t.Errorf("%s: the state is %s, refused is %t, and outdated is %t", name, status.State, refused, c.facts.anyOutdated())
		}
	}
}

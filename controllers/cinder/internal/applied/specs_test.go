// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package applied

import (
	"reflect"
	"slices"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/change"
)

func TestUseBackends_GivesTheStepsOnlyWhatIsApplied(t *testing.T) {
	spec := func(value string) v1alpha1.CinderBackendSpec {
		return v1alpha1.CinderBackendSpec{ExtraOptions: map[string]string{"option": value}}
	}
	backend := func(name, value string, deleted *metav1.Time) v1alpha1.CinderBackend {
		return v1alpha1.CinderBackend{Name: name, DeletionTimestamp: deleted, Spec: spec(value)}
	}
	now := new(metav1.Now())
	p := &pass.Pass{Backends: []v1alpha1.CinderBackend{
		backend("unchanged", "old", nil), backend("edited", "new", nil), backend("added", "new", nil),
		backend("deletion-waits", "old", now), backend("detaching", "old", now),
	}}
	useBackends(p, change.Specs{Backends: map[string]v1alpha1.CinderBackendSpec{"unchanged": spec("old"), "edited": spec("old"), "deletion-waits": spec("old")}})

	want := []v1alpha1.CinderBackend{
		backend("unchanged", "old", nil), backend("edited", "old", nil), backend("deletion-waits", "old", nil), backend("detaching", "old", now),
	}
	if !reflect.DeepEqual(p.Backends, want) || !slices.Equal(p.Facts.EarlierBackends, []string{"edited"}) {
		t.Errorf("the steps get %+v, with earlier specs for %v", p.Backends, p.Facts.EarlierBackends)
	}
}

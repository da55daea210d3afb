// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package exposure

import (
	"slices"
	"testing"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func TestRouteNames_IncludeTheHostNameOfTheGateway(t *testing.T) {
	cr := &v1alpha1.Cinder{Spec: v1alpha1.CinderSpec{Gateway: &v1alpha1.GatewaySpec{Hostname: "cinder.example.org"}}}
	cr.Name, cr.Namespace = "a", "b"
	want := []string{"a.b.svc.cluster.local", "a.b.svc", "cinder.example.org"}
	if got := routeNames(cr); !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package annotations

import (
	"fmt"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

func TestAbandon_ExpiresUntilAUserRenewsIt(t *testing.T) {
	const request, until = v1alpha1.AnnotationAbandonChildren, v1alpha1.AnnotationAbandonUntil
	hub := testenv.Start(t, testenv.Hub()).Client
	b := &v1alpha1.CinderBackend{Namespace: "default", Name: "nfs", Spec: v1alpha1.CinderBackendSpec{
		CinderRef: v1alpha1.CinderRefSpec{Name: "cinder"}, Type: v1alpha1.CinderBackendTypeNFS,
		NFS: &v1alpha1.NFSBackendSpec{Server: "nfs.example.org", Path: "/volumes"},
	}}
	if err := hub.Create(t.Context(), b); err != nil {
		t.Fatal(err)
	}
	key := client.ObjectKeyFromObject(b)
	for _, step := range []struct {
		name, annotation, json string
		counts, limited        bool
	}{
		{"a user sets it", request, `"true"`, true, true},
		{"the time passes", until, `"2020-01-01T00:00:00Z"`, false, true},
		{"a user renews it", until, "null", true, true},
		{"the time is invalid", until, `"never"`, false, true},
		{"a user removes it", request, "null", false, false},
	} {
		patch := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:%s}}}`, step.annotation, step.json)
		if err := hub.Patch(t.Context(), b, client.RawPatch(types.MergePatchType, patch), client.FieldOwner("kubectl-annotate")); err != nil {
			t.Fatal(err)
		}
		if _, err := (&reconciler{client: hub, reader: hub}).Reconcile(t.Context(), reconcile.Request{NamespacedName: key}); err != nil {
			t.Fatal(err)
		}
		got := &v1alpha1.CinderBackend{}
		if err := hub.Get(t.Context(), key, got); err != nil {
			t.Fatal(err)
		}
		_, limited := got.Annotations[until]
		now, later := v1alpha1.AbandonRequested(got, time.Now()), v1alpha1.AbandonRequested(got, time.Now().Add(abandonLifetime))
		if now != step.counts || later || limited != step.limited {
			t.Errorf("%s: it counts now: %t, later: %t, with the annotations %v", step.name, now, later, got.Annotations)
		}
	}
}

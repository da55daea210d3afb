// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

func (f *fixture) expectJobMetrics(kind string, succeeded, failed int) {
	f.Helper()
	harness.Eventually(f, harness.ReadyTimeout, "the metrics count the Jobs "+kind, func(context.Context) error {
		return f.operator.Scrape(f).JobsEnded(f.cinder, kind, succeeded, failed)
	})
}

func TestDetach_KeepsTheNameOrderAfterARestart(t *testing.T) {
	f := deploy(t, "order")
	second := f.attach("nfs-2")
	f.operator.Stop(t)
	// Without this annotation, the Jobs that count the volumes could end in any order.
	for _, b := range []*v1alpha1.CinderBackend{f.backend, second} {
		harness.Change(t, lab.Hub, b, func(b *v1alpha1.CinderBackend) {
			b.Annotations = map[string]string{v1alpha1.AnnotationDetachWithVolumes: "true"}
		})
	}
	mark := f.edge.Mark(t)
	lab.Hub.Delete(t, second)
	lab.Hub.Delete(t, f.backend)
	f.operator = lab.StartOperator(t)
	lab.Hub.WaitGone(t, harness.ReadyTimeout, f.backend)
	lab.Hub.WaitGone(t, harness.ReadyTimeout, second)
	var order []string
	for _, r := range mark.Writes(t) {
		if r.Verb == "patch" && r.ObjectRef.Resource == "jobs" && strings.HasSuffix(r.ObjectRef.Name, "-service-remove") && !slices.Contains(order, r.ObjectRef.Name) {
			order = append(order, r.ObjectRef.Name)
		}
	}
	if want := []string{"cinder-cinder-nfs-service-remove", "cinder-nfs-2-service-remove"}; !slices.Equal(order, want) {
		t.Errorf("the Jobs were created in the order %v, want %v", order, want)
	}
	lab.WaitFor(t, harness.ReadyTimeout, f.cinder, harness.Want{
		Type: v1alpha1.ConditionVolumeServicesReady, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonNoBackends,
	})
	f.expectEvents("ServiceRemoved", 2)
	f.expectJobMetrics("service_remove", 2, 0)

	// The series of the Jobs end with the Cinder.
	f.purge("by-hand")
	f.expectJobMetrics("db_purge", 1, 0)
	lab.Hub.Delete(t, f.cinder)
	lab.Hub.WaitGone(t, harness.ReadyTimeout, f.cinder)
	f.expectNoMetrics()
}

func TestDetach_WaitsUntilADeletedCinderIsGone(t *testing.T) {
	const finalizer = "example.org/hold"
	f := deploy(t, "parent")
	second := f.attach("nfs-2")
	harness.Change(t, lab.Hub, f.cinder, func(c *v1alpha1.Cinder) { controllerutil.AddFinalizer(c, finalizer) })
	lab.Hub.Delete(t, f.cinder)
	lab.Hub.Delete(t, f.backend)
	lab.WaitFor(t, harness.ReadyTimeout, f.backend, harness.Want{
		Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonDetaching, Message: finalizer,
	})
	f.edge.WaitNoChildren(t, harness.ReadyTimeout, f.cinder)
	if err := lab.Hub.Client.Get(t.Context(), client.ObjectKeyFromObject(f.backend), f.backend); err != nil {
		t.Errorf("get the backend: %v, want that it stays", err)
	}

	harness.Change(t, lab.Hub, f.cinder, func(c *v1alpha1.Cinder) { controllerutil.RemoveFinalizer(c, finalizer) })
	lab.Hub.WaitGone(t, harness.ReadyTimeout, f.backend)
	f.expectEvents("ServiceRemoveSkipped", 1)
	// A backend without a Cinder is deleted at once.
	lab.Hub.Delete(t, second)
	lab.Hub.WaitGone(t, 10*time.Second, second)
	f.expectEvents("ServiceRemoveSkipped", 2)
	f.expectEvents("ServiceRemoved", 0)
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"context"
	"fmt"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

const resumeCommand = "kubectl annotate cinder cinder -n pause " + v1alpha1.AnnotationPaused + "-"

func TestPause(t *testing.T) {
	f := deploy(t, "pause")
	edge, cinder, backend := f.edge, f.cinder, f.backend
	ready := func(status metav1.ConditionStatus, reason, message string) harness.Want {
		return harness.Want{Type: v1alpha1.ConditionReady, Status: status, Reason: reason, Message: message}
	}

	pause(t, cinder, true)
	lab.WaitFor(t, harness.ReadyTimeout, cinder, ready(metav1.ConditionTrue, v1alpha1.ReasonPaused, "paused (disks are replaced)"))
	lab.WaitFor(t, harness.ReadyTimeout, cinder, ready(metav1.ConditionTrue, v1alpha1.ReasonPaused, resumeCommand))

	t.Run("changes nothing on the target", func(t *testing.T) {
		applied, since := cinder.Generation, edge.Mark(t)
		harness.Change(t, lab.Hub, cinder, func(c *v1alpha1.Cinder) { c.Spec.Image.Tag = "2026.1-1" })
		lab.WaitFor(t, harness.ReadyTimeout, cinder, ready(metav1.ConditionFalse, v1alpha1.ReasonPaused, "the current spec is not applied"))
		if c := meta.FindStatusCondition(cinder.Status.Conditions, v1alpha1.ConditionDeploymentReady); c.ObservedGeneration != applied {
			t.Errorf("DeploymentReady has generation %d, want %d, which the pods have", c.ObservedGeneration, applied)
		}
		if cinder.Status.ObservedGeneration != applied {
			t.Errorf("status.observedGeneration is %d, want %d", cinder.Status.ObservedGeneration, applied)
		}
		harness.Change(t, edge, &corev1.Secret{ObjectMeta: f.named("cinder-db")}, func(s *corev1.Secret) { s.Data["password"] = []byte("rotated") })
		edge.Delete(t, &appsv1.Deployment{ObjectMeta: f.named("cinder-scheduler")})
		edge.Delete(t, &corev1.Service{ObjectMeta: f.named("cinder")})
		lab.Hub.Delete(t, backend)
		lab.WaitFor(t, harness.ReadyTimeout, cinder,
			harness.Want{Type: v1alpha1.ConditionSchedulerReady, Status: metav1.ConditionFalse, Message: "Deployment pause/cinder-scheduler does not exist"},
			harness.Want{Type: v1alpha1.ConditionDeploymentReady, Status: metav1.ConditionFalse, Message: "Service pause/cinder does not exist"},
			ready(metav1.ConditionFalse, v1alpha1.ReasonPaused, "cinder-scheduler does not exist"),
		)
		lab.WaitFor(t, harness.ReadyTimeout, backend, ready(metav1.ConditionFalse, v1alpha1.ReasonDetaching, `Cinder "cinder" is paused`))
		expectNoWrites(t, since)
	})

	t.Run("ends at once", func(t *testing.T) {
		pause(t, cinder, false)
		lab.Hub.WaitGone(t, harness.ReadyTimeout, backend)
		other := harness.Backend(cinder, "other")
		lab.Hub.Create(t, other)
		// The backend stays for the next subtest.
		f.Cleanup(func() { lab.Remove(f, other) })
		// A Cinder can be Ready before the operator has seen its backends.
		lab.WaitReady(t, harness.ReadyTimeout, other)
		lab.WaitReady(t, harness.ReadyTimeout, cinder)
		api := &appsv1.Deployment{}
		edge.Get(t, client.ObjectKeyFromObject(cinder), api)
		if got := api.Spec.Template.Spec.Containers[0].Image; got != "registry.example.org/openstack/cinder:2026.1-1" {
			t.Errorf("the API runs image %s after the end of the pause", got)
		}
	})

	t.Run("delays a deletion", func(t *testing.T) {
		pause(t, cinder, true)
		lab.WaitFor(t, harness.ReadyTimeout, cinder, ready(metav1.ConditionTrue, v1alpha1.ReasonPaused, ""))
		since := edge.Mark(t)
		lab.Hub.Delete(t, cinder)
		lab.WaitFor(t, harness.ReadyTimeout, cinder, ready(metav1.ConditionFalse, v1alpha1.ReasonPaused, "is being deleted: nothing is deleted while it is paused; to resume, run: "+resumeCommand))
		expectNoWrites(t, since)
		pause(t, cinder, false)
		lab.Hub.WaitGone(t, harness.ReadyTimeout, cinder)
		edge.WaitNoChildren(t, harness.ReadyTimeout, cinder)
	})
}

// pause sets or removes the annotation that pauses a Cinder.
func pause(t *testing.T, cinder *v1alpha1.Cinder, on bool) {
	t.Helper()
	harness.Change(t, lab.Hub, cinder, func(c *v1alpha1.Cinder) {
		if on {
			metav1.SetMetaDataAnnotation(&c.ObjectMeta, v1alpha1.AnnotationPaused, "true")
			metav1.SetMetaDataAnnotation(&c.ObjectMeta, v1alpha1.AnnotationPausedReason, "disks are replaced")
		} else {
			delete(c.Annotations, v1alpha1.AnnotationPaused)
		}
	})
}

// expectNoWrites checks that the operator writes nothing on the target for longer than a poll.
func expectNoWrites(t *testing.T, since harness.Mark) {
	t.Helper()
	harness.Consistently(t, longerThanAPoll, "no write on the target", func(context.Context) error {
		if writes := since.Writes(t); len(writes) > 0 {
			return fmt.Errorf("%d writes, the first is %s %s", len(writes), writes[0].Verb, writes[0].RequestURI)
		}
		return nil
	})
}

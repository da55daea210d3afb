// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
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

func TestDetach_RunsStageByStage(t *testing.T) {
	f := deploy(t, "stages")
	second := f.attach("nfs-2")
	const volume, jobName, secrets = "cinder-volume-cinder-nfs", "cinder-cinder-nfs-service-remove", "cinder-backend-cinder-nfs"
	if !controllerutil.ContainsFinalizer(f.backend, v1alpha1.FinalizerServiceRemove) {
		t.Fatalf("a Ready backend has the finalizers %v", f.backend.Finalizers)
	}
	pods, err := f.pods(t.Context(), "volume-cinder-nfs")
	if err != nil || len(pods) != 1 {
		t.Fatalf("%d pods of the volume service (%v)", len(pods), err)
	}
	pod := &pods[0]
	harness.Change(t, f.edge, pod, func(p *corev1.Pod) { p.Annotations = map[string]string{lingerAnnotation: "true"} })
	f.jobEndForTest(jobName, "--hold")

	lab.Hub.Delete(t, f.backend)
	lab.WaitFor(t, harness.ReadyTimeout, f.cinder, harness.Want{
		Type: v1alpha1.ConditionVolumeServicesReady, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonWaitingForVolumeServices, Message: volume,
	})
	lab.WaitFor(t, harness.ReadyTimeout, f.backend, harness.Want{Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonDetaching})
	harness.Consistently(t, longerThanAPoll, "no Job while a pod of the volume service exists", func(ctx context.Context) error {
		if err := f.edge.Client.Get(ctx, f.key(jobName), &batchv1.Job{}); !apierrors.IsNotFound(err) {
			return fmt.Errorf("get Job %s: %w", jobName, errors.Join(err, errors.New("want NotFound")))
		}
		live := &appsv1.Deployment{}
		if err := f.edge.Client.Get(ctx, f.key(volume), live); err != nil {
			return err
		}
		if live.DeletionTimestamp == nil {
			return errors.New("the Deployment is not being deleted")
		}
		return nil
	})

	harness.Change(t, f.edge, pod, func(p *corev1.Pod) { p.Annotations = nil })
	failed := f.waitForJob(jobName, exists)
	if got := failed.Annotations["cinder.c5c3.io/backend-uid"]; got != string(f.backend.UID) {
		t.Errorf("the Job is for the backend %q, want %q", got, f.backend.UID)
	}
	if names, err := f.renderedSecrets(t.Context(), secrets); err != nil || len(names) == 0 {
		t.Errorf("the backend has no Secret (%v), but the Job needs it", err)
	}
	// A Job that fails by its retries would take minutes. The operator may set its own
	// deadline again before the first one counts.
	harness.Eventually(t, harness.ReadyTimeout, "the Job exceeds its deadline", func(ctx context.Context) error {
		if err := f.edge.Client.Get(ctx, client.ObjectKeyFromObject(failed), failed); err != nil {
			return err
		}
		if len(failed.Status.Conditions) > 0 {
			return nil
		}
		failed.Spec.ActiveDeadlineSeconds = ptr.To[int64](1)
		return errors.Join(errors.New("it runs"), f.edge.Client.Update(ctx, failed))
	})
	lab.WaitFor(t, harness.ReadyTimeout, f.cinder, harness.Want{
		Type: v1alpha1.ConditionVolumeServicesReady, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonServiceRemoveJobFailed, Message: jobName,
	})
	harness.Consistently(t, longerThanAPoll, "the backend stays after a failed Job", func(ctx context.Context) error {
		job := &batchv1.Job{}
		if err := errors.Join(lab.Hub.Client.Get(ctx, client.ObjectKeyFromObject(f.backend), f.backend), f.edge.Client.Get(ctx, f.key(jobName), job)); err != nil {
			return err
		}
		if job.UID != failed.UID {
			return errors.New("the operator created another Job")
		}
		return nil
	})
	f.expectEvents("ServiceRemoveJobFailed", 1)
	f.expectJobMetrics("service_remove", 0, 1)

	f.jobEnd(jobName, "--clear")
	if err := f.edge.Client.Delete(t.Context(), failed, client.PropagationPolicy(metav1.DeletePropagationBackground)); err != nil {
		t.Fatal(err)
	}
	lab.Hub.WaitGone(t, harness.ReadyTimeout, f.backend)
	harness.Eventually(t, harness.ReadyTimeout, "nothing of the backend is left", func(ctx context.Context) error {
		if names, err := f.renderedSecrets(ctx, secrets); err != nil || len(names) > 0 {
			return fmt.Errorf("the Secrets %v exist (%w)", names, err)
		}
		// The removal Job stays for an hour, so that its log can be read.
		if err := f.edge.Client.Get(ctx, f.key(jobName), &batchv1.Job{}); err != nil {
			return err
		}
		if err := f.edge.Client.Get(ctx, f.key("cinder-cinder-nfs-usage"), &batchv1.Job{}); !apierrors.IsNotFound(err) {
			return fmt.Errorf("get the Job that counts volumes: %w", errors.Join(err, errors.New("want NotFound")))
		}
		cinder := &v1alpha1.Cinder{}
		if err := lab.Hub.Client.Get(ctx, client.ObjectKeyFromObject(f.cinder), cinder); err != nil {
			return err
		}
		for key := range cinder.Annotations {
			if strings.Contains(key, "service-remove") {
				return fmt.Errorf("the Cinder still has annotation %s", key)
			}
		}
		return nil
	})
	lab.WaitReady(t, harness.ReadyTimeout, f.cinder)
	f.expectEvents("ServiceRemoved", 1)
	f.expectJobMetrics("service_remove", 1, 1)
	if want := []v1alpha1.VolumeServiceStatus{{Backend: "nfs-2", Host: "cinder@nfs-2"}}; !slices.Equal(f.cinder.Status.VolumeServices, want) {
		t.Errorf("status.volumeServices is %+v, want %+v", f.cinder.Status.VolumeServices, want)
	}
	if have, err := lab.Hub.Children(t.Context(), f.cinder); err != nil || len(have) > 0 {
		t.Errorf("the hub has %v (%v), want nothing", have, err)
	}

	// With a purge, the Cinder has every series that one can have. All of them end with the Cinder.
	f.purge("by-hand")
	f.expectJobMetrics("db_purge", 1, 0)
	f.expectJobMetrics("db_sync", 1, 0)
	f.expectJobMetrics("service_remove", 1, 1)
	f.expectConditionMetrics()
	for _, obj := range []client.Object{f.cinder, second} {
		lab.Hub.Delete(t, obj)
		lab.Hub.WaitGone(t, harness.ReadyTimeout, obj)
	}
	f.expectNoMetrics()
}

func TestDetach_WaitsUntilTheVolumesAreGone(t *testing.T) {
	f := deploy(t, "volumes")
	second := f.attach("nfs-2")
	const usage = "cinder-cinder-nfs-usage"
	f.jobEndForTest(usage, "--exit-code", "10", "--message", "volumes=2 snapshots=1")
	lab.Hub.Delete(t, f.backend)
	lab.WaitFor(t, harness.ReadyTimeout, f.backend, harness.Want{
		Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonDetaching, Message: "2 volumes and 1 snapshot",
	})
	lab.WaitFor(t, harness.ReadyTimeout, f.cinder, harness.Want{
		Type: v1alpha1.ConditionVolumeServicesReady, Status: metav1.ConditionTrue, Reason: v1alpha1.ReasonAllVolumeServicesReady, Message: "2 volumes and 1 snapshot",
	})
	lab.WaitReady(t, harness.ReadyTimeout, f.cinder)
	cinder, backend := f.cinder.ResourceVersion, f.backend.ResourceVersion
	harness.Consistently(t, longerThanAPoll, "the operator writes nothing while nothing changes", func(ctx context.Context) error {
		err := errors.Join(lab.Hub.Client.Get(ctx, client.ObjectKeyFromObject(f.cinder), f.cinder), lab.Hub.Client.Get(ctx, client.ObjectKeyFromObject(f.backend), f.backend))
		if err == nil && (f.cinder.ResourceVersion != cinder || f.backend.ResourceVersion != backend) {
			err = fmt.Errorf("the status of the Cinder is %+v, that of the backend %+v", f.cinder.Status, f.backend.Status)
		}
		return err
	})

	// The waiting backend does not delay another one.
	lab.Hub.Delete(t, second)
	lab.Hub.WaitGone(t, harness.ReadyTimeout, second)
	live := &appsv1.Deployment{}
	if err := f.edge.Client.Get(t.Context(), f.key("cinder-volume-cinder-nfs"), live); err != nil || live.DeletionTimestamp != nil {
		t.Errorf("get the volume service: %v, deleted at %v, want that it stays", err, live.DeletionTimestamp)
	}

	f.jobEnd(usage, "--clear")
	if err := f.edge.Client.Delete(t.Context(), f.waitForJob(usage, exists), client.PropagationPolicy(metav1.DeletePropagationBackground)); err != nil {
		t.Fatal(err)
	}
	lab.Hub.WaitGone(t, harness.ReadyTimeout, f.backend)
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

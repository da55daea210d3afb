// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

const (
	oddBackend = `{"spec":{"deployment":{"resources":{"limits":{"memory":"1e1.5"}}}}}`
	oddCinder  = `{"spec":{"deletionProtection":true,"jobs":{"resources":{"limits":{"cpu":"1e-999999999"}}}}}`
	oddRollout = `{"spec":{"waves":[{"name":"all","maxConcurrent":4294967296}]}}`
	oddStatus  = `{"status":{"conditions":[{"type":"Ready","status":"True","reason":"AllReady","message":"","lastTransitionTime":"2026-01-01t00:00:00z"}]}}`
)

// The schemas of an earlier version have admitted the values, and then the CRDs and the operator are updated.
func TestUndecodableObject_FailsAlone(t *testing.T) {
	target := lab.Targets["edge-1"]
	lab.Register(t, "edge-1", target)
	withoutWebhooks(t)
	operator := lab.StartOperator(t)
	namespace := lab.Namespace(t, "undecodable", target)
	served, held := harness.Cinder(namespace, "served", "edge-1"), harness.Cinder(namespace, "held", "edge-1")
	odd, doomed, sound := harness.Backend(served, "odd"), harness.Backend(served, "doomed"), harness.Backend(held, "sound")
	for _, obj := range []client.Object{odd, doomed, sound, served, held} {
		lab.Hub.Create(t, obj)
	}
	lab.WaitReady(t, harness.ReadyTimeout, served)
	lab.WaitReady(t, harness.ReadyTimeout, held)
	operator.Stop(t)
	service := &appsv1.Deployment{}
	serviceKey := client.ObjectKey{Namespace: namespace, Name: render.VolumeName(served.Name, odd.Name)}
	target.Get(t, serviceKey, service)
	rollout := &v1alpha1.CinderRollout{
		Namespace: harness.ClustersNamespace, Name: "odd",
		Spec: v1alpha1.CinderRolloutSpec{Namespaces: []string{"undecodable-rollout"}, Waves: []v1alpha1.RolloutWave{{Name: "all"}}},
	}
	lab.Hub.Create(t, rollout)
	t.Cleanup(func() { _ = lab.Hub.Client.Delete(context.Background(), rollout) })

	restore := withoutLimitsOfValues(t)
	for obj, patch := range map[client.Object]string{odd: oddBackend, doomed: oddBackend, held: oddCinder, rollout: oddRollout} {
		harness.Eventually(t, harness.ReadyTimeout, "store "+patch, func(ctx context.Context) error { return mergePatch(ctx, obj, patch) })
	}
	if err := lab.Hub.Client.Status().Patch(t.Context(), sound, client.RawPatch(types.MergePatchType, []byte(oddStatus))); err != nil || !sound.DecodeErrors.InStatus() {
		t.Fatalf("store an odd status: %v, %v", err, sound.DecodeErrors)
	}
	lab.StartWithWebhooks(t)
	lab.Hub.Apply(t, "config", "webhook", "manifests.yaml")
	wantRefused := func(source string) {
		t.Helper()
		harness.Eventually(t, harness.ReadyTimeout, "a new odd value is refused", func(ctx context.Context) error {
			err := mergePatch(ctx, served, oddCinder, client.DryRunAll)
			if text := fmt.Sprint(err); !strings.Contains(text, "spec.jobs.resources.limits") || !strings.Contains(text, source) {
				return fmt.Errorf("the answer is: %s", text)
			}
			return nil
		})
	}
	wantRefused("admission webhook")
	restore()
	wantRefused("should match")

	t.Log("each object names its field")
	notReady := func(field string) harness.Want {
		return harness.Want{Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse, Message: field}
	}
	lab.WaitFor(t, harness.ReadyTimeout, odd, notReady("spec.deployment.resources.limits[memory]"))
	lab.WaitFor(t, harness.ReadyTimeout, served, notReady("spec.deployment.resources.limits[memory]"))
	lab.WaitFor(t, harness.ReadyTimeout, held, notReady("spec.jobs.resources.limits[cpu]"))
	lab.WaitFor(t, harness.ReadyTimeout, rollout, notReady("spec.waves[0].maxConcurrent"))
	lab.WaitReady(t, harness.ReadyTimeout, sound)
	harness.Eventually(t, harness.ReadyTimeout, "the odd status is replaced", func(ctx context.Context) error {
		if err := lab.Hub.Client.Get(ctx, client.ObjectKeyFromObject(sound), sound); err != nil || sound.DecodeErrors.InStatus() {
			return errors.Join(err, fmt.Errorf("%v", sound.DecodeErrors))
		}
		return nil
	})

	t.Log("the Cinder of an odd backend is served, and the service of the backend stays as it is")
	mustPatch(t, served, `{"spec":{"logging":{"debug":true}}}`)
	lab.Remove(t, doomed)
	now := &appsv1.Deployment{}
	if target.Get(t, serviceKey, now); now.UID != service.UID || now.Generation != service.Generation {
		t.Errorf("the Deployment of the backend has changed: generation %d, was %d", now.Generation, service.Generation)
	}

	t.Log("the objects can be corrected, or deleted")
	mustPatch(t, odd, `{"spec":{"deployment":{"resources":{"limits":{"memory":"1Gi"}}}}}`)
	lab.WaitReady(t, harness.ReadyTimeout, odd)
	lab.WaitReady(t, harness.ReadyTimeout, served)
	mustPatch(t, held, `{"spec":{"deletionProtection":false}}`)
	for _, obj := range []client.Object{held, served, sound, odd} {
		lab.Remove(t, obj)
	}
	target.WaitNoChildren(t, harness.ReadyTimeout, held)
}

func mergePatch(ctx context.Context, obj client.Object, patch string, opts ...client.PatchOption) error {
	return lab.Hub.Client.Patch(ctx, obj.DeepCopyObject().(client.Object), client.RawPatch(types.MergePatchType, []byte(patch)), opts...)
}

func mustPatch(t *testing.T, obj client.Object, patch string) {
	t.Helper()
	if err := mergePatch(t.Context(), obj, patch); err != nil {
		t.Fatal(err)
	}
}

// withoutLimitsOfValues removes the patterns and the maxima from the CRDs, until restore is called.
func withoutLimitsOfValues(t *testing.T) (restore func()) {
	t.Helper()
	limits := regexp.MustCompile(`"(pattern":"(\\.|[^"\\])*"|maximum":\d+),`)
	originals := map[*unstructured.Unstructured]string{}
	for _, plural := range []string{"cinders", "cinderbackends", "cinderrollouts"} {
		crd := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition"}}
		lab.Hub.Get(t, client.ObjectKey{Name: plural + "." + v1alpha1.GroupName}, crd)
		patch, err := (&unstructured.Unstructured{Object: map[string]any{"spec": crd.Object["spec"]}}).MarshalJSON()
		if err != nil {
			t.Fatal(err)
		}
		originals[crd] = string(patch)
		mustPatch(t, crd, limits.ReplaceAllString(string(patch), ""))
	}
	restore = func() {
		for crd, patch := range originals {
			if err := mergePatch(context.Background(), crd, patch); err != nil {
				t.Error(err)
			}
		}
	}
	t.Cleanup(restore)
	return restore
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"context"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/admission"
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// The test applies config/samples/production.yaml with the Secrets of docs/install/production-checklist.md.
func TestProductionSample_BecomesReady(t *testing.T) {
	f := &fixture{T: t, edge: lab.Targets[target], cinder: &v1alpha1.Cinder{Namespace: sampleNamespace, Name: "cinder"}}
	f.backend = &v1alpha1.CinderBackend{ObjectMeta: f.named("rbd-a")}
	f.backup = &v1alpha1.CinderBackupBackend{ObjectMeta: f.named("s3-backups")}

	// The API servers of the lab do not publish their addresses, which a network policy needs.
	lab.Register(t, target, f.edge, func(s *corev1.Secret) { s.Data[v1alpha1.RegistrationKeyAPIServerCIDRs] = []byte("192.0.2.200/32") })
	lab.Run(t, "crds", target, "gateway-api")
	t.Cleanup(func() { lab.Run(t, "crds", target, "--remove", "gateway-api") })
	createNamespace(t, sampleNamespace, f.edge)
	f.edge.ProductionSecrets(t, sampleNamespace)
	lab.StartOperator(t)

	t.Cleanup(f.removeProtected)
	f.edge.ApplySample(t, "production-db-backup.yaml")
	lab.Hub.ApplySample(t, "production.yaml")
	f.acceptRoute()
	for _, obj := range []client.Object{f.backend, f.backup, f.cinder} {
		lab.WaitReady(t, harness.ReadyTimeout, obj)
	}
	// Ready does not include these conditions. UpToDate shows that nothing waits for the window.
	for _, typ := range []string{v1alpha1.ConditionRegistered, v1alpha1.ConditionVolumeTypesReady, v1alpha1.ConditionUpToDate} {
		lab.WaitFor(t, harness.ReadyTimeout, f.cinder, harness.Want{Type: typ, Status: metav1.ConditionTrue})
	}
	lab.WaitFor(t, harness.ReadyTimeout, f.cinder, harness.Want{Type: v1alpha1.ConditionDBBackupReady, Message: "has made no backup yet"})
	for _, replica := range []string{"cinder-volume2-rbd-a", "cinder-backup2"} {
		harness.Eventually(t, harness.ReadyTimeout, "Deployment "+replica, func(ctx context.Context) error {
			return f.edge.Client.Get(ctx, f.key(replica), &appsv1.Deployment{})
		})
	}

	// The lab has no webhooks.
	admission.DefaultCinder(f.cinder)
	if _, errs := admission.ValidateCinder(f.cinder, nil, admission.CinderFacts{}); len(errs) > 0 {
		t.Errorf("the webhooks would refuse the Cinder: %v", errs.ToAggregate())
	}
}

// acceptRoute writes the status that a Gateway gives to the HTTPRoute of the Cinder.
func (f *fixture) acceptRoute() {
	f.Helper()
	harness.Eventually(f, harness.ReadyTimeout, "the HTTPRoute is accepted", func(ctx context.Context) error {
		route := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "gateway.networking.k8s.io/v1", "kind": "HTTPRoute"}}
		if err := f.edge.Client.Get(ctx, f.key(f.cinder.Name), route); err != nil {
			return err
		}
		parents, _, err := unstructured.NestedSlice(route.Object, "spec", "parentRefs")
		if err != nil {
			return err
		}
		route.Object["status"] = map[string]any{"parents": []any{map[string]any{
			"parentRef": parents[0], "controllerName": "example.org/gateway",
			"conditions": []any{map[string]any{
				"type": "Accepted", "status": "True", "reason": "Accepted", "message": "set by the test",
				"observedGeneration": route.GetGeneration(), "lastTransitionTime": time.Now().UTC().Format(time.RFC3339),
			}},
		}}}
		return f.edge.Client.Status().Update(ctx, route)
	})
}

// removeProtected switches the deletion protection off, and deletes the Cinder and its backends.
// It runs as a cleanup, when the context of the test has ended.
func (f *fixture) removeProtected() {
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()
	patch := client.RawPatch(types.MergePatchType, []byte(`{"spec":{"deletionProtection":false}}`))
	if err := lab.Hub.Client.Patch(ctx, f.cinder, patch); client.IgnoreNotFound(err) != nil {
		f.Errorf("switch the deletion protection off: %v", err)
	}
	for _, obj := range []client.Object{f.cinder, f.backend, f.backup} {
		lab.Remove(f, obj)
	}
}

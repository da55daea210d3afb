// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package plugin_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/address"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/render/rendertest"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

func asManifest(t *testing.T, obj client.Object) *unstructured.Unstructured {
	t.Helper()
	fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(obj)
	if err != nil {
		t.Fatal(err)
	}
	kind, err := apiutil.GVKForObject(obj, harness.Scheme)
	if err != nil {
		t.Fatal(err)
	}
	u := &unstructured.Unstructured{Object: fields}
	u.SetGroupVersionKind(kind)
	delete(fields, "status")
	return u
}

// manifestOf returns the path of a file with the object.
func manifestOf(t *testing.T, obj client.Object) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "manifest.json")
	if err := os.WriteFile(path, []byte(rendertest.JSON(t, asManifest(t, obj))), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

func TestPlan_ComparesWithTheHub(t *testing.T) {
	ns := lab.Namespace(t, "region")
	viewer(t, "planner")
	applied := harness.Cinder(ns, "cinder", "edge-1")
	applied.Annotations = map[string]string{v1alpha1.AnnotationSkipImageCheck: "true"}
	if err := lab.Hub.Client.Apply(t.Context(), client.ApplyConfigurationFromUnstructured(asManifest(t, applied)), client.FieldOwner("gitops")); err != nil {
		t.Fatal(err)
	}
	stored, backend := applied.DeepCopy(), harness.Backend(applied, "nfs-a")
	cluster := &v1alpha1.TargetCluster{Namespace: ns, Name: "edge-1", Labels: map[string]string{"stage": "late"}}
	rollout := &v1alpha1.CinderRollout{Namespace: ns, Name: "production", Spec: v1alpha1.CinderRolloutSpec{
		Namespaces: []string{ns}, Waves: []v1alpha1.RolloutWave{
			{Name: "canary", ClusterSelector: &metav1.LabelSelector{MatchLabels: map[string]string{"stage": "canary"}}},
			{Name: "late", ClusterSelector: &metav1.LabelSelector{MatchLabels: cluster.Labels}, Approval: v1alpha1.ApprovalRequired},
		},
	}}
	t.Cleanup(func() { lab.Remove(t, stored) })
	for _, obj := range []client.Object{backend, cluster, rollout} {
		lab.Hub.Create(t, obj)
		t.Cleanup(func() { lab.Remove(t, obj) })
	}
	setStatus(t, stored, func(s *v1alpha1.CinderStatus) {
		database, _ := address.DatabaseID(applied)
		s.InstalledRelease, s.Schema = "2026.1", &v1alpha1.SchemaStatus{Database: database, Image: applied.Spec.Image.Reference()}
	})
	paused := stored.DeepCopy()
	paused.Annotations[v1alpha1.AnnotationPaused] = "true"
	if err := lab.Hub.Client.Patch(t.Context(), paused, client.MergeFrom(stored), cli.FieldOwner); err != nil {
		t.Fatal(err)
	}
	plan := func(c *v1alpha1.Cinder, args ...string) result {
		return run(t, append([]string{"plan", "-f", manifestOf(t, c), "-n", ns, "--clusters-namespace", ns, "--as", "planner"}, args...)...)
	}

	t.Run("the defaults and a pause are no change", func(t *testing.T) {
		if got := plan(applied); got.Code != cli.ExitOK {
			t.Errorf("got %d:\n%s", got.Code, got.both())
		}
	})
	t.Run("an upgrade", func(t *testing.T) {
		next := harness.Cinder(ns, "cinder", "edge-1")
		next.Annotations = nil
		next.Spec.OpenStackRelease, next.Spec.Image.Tag = "2026.2", "2026.2"
		got := plan(next)
		if golden(t, "plan-hub.txt", got.both()); got.Code != 3 {
			t.Errorf("the exit code is %d, want 3", got.Code)
		}
	})
	t.Run("--prune deletes the backend", func(t *testing.T) {
		if got := plan(applied, "--prune"); got.Code != 4 || !strings.Contains(got.Out, "CinderBackend/nfs-a: the backend is deleted") {
			t.Errorf("got %d:\n%s", got.Code, got.both())
		}
	})
	t.Run("a target is no hub", func(t *testing.T) {
		got := runAs(t, lab.Targets["edge-1"].Kubeconfig, "plan", "-f", manifestOf(t, applied))
		if got.Code != cli.ExitFailed || !strings.Contains(got.Err, "Choose the context of the hub with --context") {
			t.Errorf("got %d:\n%s", got.Code, got.both())
		}
	})
}

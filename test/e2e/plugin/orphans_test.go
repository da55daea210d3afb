// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package plugin_test

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/projection"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// childOf returns the labels of a child of a Cinder on a hub.
func childOf(namespace, cinder string, hub types.UID) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: namespace, Name: cinder + "-child", Labels: map[string]string{
		projection.LabelOwnerKind: v1alpha1.KindCinder, projection.LabelOwnerNamespace: namespace,
		projection.LabelOwnerName: cinder, projection.LabelOwnerHub: string(hub),
	}}
}

func TestOrphans_AreWhatNoCinderOfThisHubOwns(t *testing.T) {
	edge := lab.Targets["edge-1"]
	ns := lab.Namespace(t, "plugin-orphans", edge)
	lab.Register(t, "edge-1", edge)
	hub := lab.Hub.UID(t)
	// No operator runs. The command finds owners only through the labels of the objects.
	lives := harness.Cinder(ns, "lives", "edge-1")
	lab.Hub.Create(t, lives)
	t.Cleanup(func() { lab.Remove(t, lives) })

	gone, copied, foreign := childOf(ns, "gone", hub), childOf(ns, "gone", hub), childOf(ns, "foreign", "another-hub")
	copied.Name, copied.Labels = "copied", maps.Clone(copied.Labels)
	copied.Labels[projection.LabelOwnerNamespace] = "elsewhere"
	claim := &corev1.PersistentVolumeClaim{ObjectMeta: gone, Spec: corev1.PersistentVolumeClaimSpec{
		AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
		Resources:   corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Gi")}},
	}}
	stay := []client.Object{
		claim,
		&corev1.ConfigMap{ObjectMeta: childOf(ns, "lives", hub)},
		&corev1.ConfigMap{ObjectMeta: foreign},
		&corev1.ConfigMap{ObjectMeta: copied},
	}
	orphans := []client.Object{
		&corev1.ConfigMap{ObjectMeta: gone},
		&corev1.Secret{ObjectMeta: gone, StringData: map[string]string{"password": "pa55"}},
	}
	for _, obj := range slices.Concat(stay, orphans) {
		edge.Create(t, obj)
	}

	admin := []string{"--target-kubeconfig", edge.Kubeconfig, "-n", ns}
	golden(t, "orphans-list.txt", run(t, append([]string{"orphans", "list", "edge-1"}, admin...)...).both())
	if got := run(t, append([]string{"orphans", "delete", "edge-1"}, admin...)...); got.Code != cli.ExitFailed || !strings.Contains(got.Err, "add --yes") {
		t.Errorf("without a terminal: %d\n%s", got.Code, got.both())
	}
	for _, obj := range orphans {
		if !exists(t, edge, obj) {
			t.Fatalf("%T was deleted without a confirmation", obj)
		}
	}

	got := run(t, append([]string{"orphans", "delete", "edge-1", "--yes"}, admin...)...)
	golden(t, "orphans-delete.txt", got.both())
	for _, obj := range orphans {
		if exists(t, edge, obj) {
			t.Errorf("%T is left", obj)
		}
	}
	for _, obj := range stay {
		if !exists(t, edge, obj) {
			t.Errorf("%T %s was deleted", obj, obj.GetName())
		}
	}
	// The operator's account cannot list volume claims. The command works without them.
	if got := run(t, "orphans", "list", "-n", ns); got.Code != cli.ExitOK || !strings.Contains(got.Err, "No orphans of this hub") {
		t.Errorf("with the registered account: %d\n%s", got.Code, got.both())
	}
}

// After a disaster the hub has some of its Cinders back, but not this one. A pod that is not ready
// may serve volumes again soon.
func TestOrphansDelete_LeavesACinderThatHasPods(t *testing.T) {
	edge := lab.Targets["edge-1"]
	ns := lab.Namespace(t, "plugin-serving", edge)
	lab.Register(t, "edge-1", edge)
	lost, labels := childOf(ns, "lost", lab.Hub.UID(t)), map[string]string{"app": "lost"}
	config := &corev1.ConfigMap{ObjectMeta: lost}
	volume := &appsv1.Deployment{ObjectMeta: lost, Spec: appsv1.DeploymentSpec{
		Selector: &metav1.LabelSelector{MatchLabels: labels},
		Template: corev1.PodTemplateSpec{
			ObjectMeta: metav1.ObjectMeta{Labels: labels},
			Spec: corev1.PodSpec{
				NodeSelector: map[string]string{"no-node": "has-this"},
				Containers:   []corev1.Container{{Name: "volume", Image: "registry.example.org/openstack/cinder:2025.1"}},
			},
		},
	}}
	edge.Create(t, config)
	edge.Create(t, volume)
	harness.Eventually(t, 30*time.Second, "there is a pod", func(ctx context.Context) error {
		if err := edge.Client.Get(ctx, client.ObjectKeyFromObject(volume), volume); err != nil || volume.Status.Replicas > 0 {
			return err
		}
		return errors.New("there is none")
	})

	args := []string{"orphans", "delete", "edge-1", "--target-kubeconfig", edge.Kubeconfig, "-n", ns, "--yes"}
	for _, more := range [][]string{nil, {"--running", ns + "/another"}} {
		got := run(t, append(args, more...)...)
		if got.Code != cli.ExitOK || !strings.Contains(got.Err, "add --running "+ns+"/lost") {
			t.Errorf("got %d\n%s", got.Code, got.both())
		}
		if !exists(t, edge, volume) || !exists(t, edge, config) {
			t.Fatalf("with %v, a service that runs was deleted", more)
		}
	}
	if got := run(t, append(args, "--running", ns+"/lost")...); got.Code != cli.ExitOK || exists(t, edge, volume) || exists(t, edge, config) {
		t.Errorf("a Cinder that the user named is left: %d\n%s", got.Code, got.both())
	}
}

func TestOrphans_AHubWithoutCindersIsNoProofForARebuiltOne(t *testing.T) {
	got := run(t, "orphans", "list", "--hub-id", "former-hub")
	if got.Code != cli.ExitFailed || !strings.Contains(got.Err, "restore the Cinders first") {
		t.Errorf("got %d\n%s", got.Code, got.both())
	}
}

func exists(t *testing.T, c *harness.Cluster, obj client.Object) bool {
	t.Helper()
	now, ok := obj.DeepCopyObject().(client.Object)
	if !ok {
		t.Fatalf("%T is no object", obj)
	}
	err := c.Client.Get(t.Context(), client.ObjectKeyFromObject(obj), now)
	if client.IgnoreNotFound(err) != nil {
		t.Fatal(err)
	}
	return err == nil && now.GetDeletionTimestamp() == nil
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package plugin_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/projection"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

func TestHealth(t *testing.T) {
	edge := lab.Targets["edge-1"]
	ns := lab.Namespace(t, "health", edge)
	lab.StartOperator(t, harness.QuickProbes()...)
	lab.Register(t, "edge-1", edge)
	well := harness.Cinder(ns, "cinder", "edge-1")
	lab.Deploy(t, well)
	lab.WaitReady(t, harness.ReadyTimeout, well)

	check := func(name string, code int, args ...string) {
		t.Helper()
		got := run(t, append([]string{"health"}, args...)...)
		if got.Code != code || got.Err != "" {
			t.Errorf("exit code %d, want %d: %s", got.Code, code, got.Err)
		}
		golden(t, "health/"+name, got.Out)
	}
	check("no-operator.txt", 1)

	// The operator runs as a process without leader election. This Deployment simulates a hub that
	// was rebuilt with its former identity.
	labels := map[string]string{"app.kubernetes.io/name": "cinder-operator"}
	deployment := &appsv1.Deployment{
		Namespace: harness.SystemNamespace, Name: "cinder-operator", Labels: labels,
		Spec: appsv1.DeploymentSpec{
			Selector: &metav1.LabelSelector{MatchLabels: labels},
			Template: corev1.PodTemplateSpec{
				ObjectMeta: metav1.ObjectMeta{Labels: labels},
				Spec: corev1.PodSpec{Containers: []corev1.Container{{
					Name: "cinder-operator", Image: "registry.example.org/cinder-operator:v1.2.3", Args: []string{"--leader-elect", "--hub-id=former-hub"},
				}}},
			},
		},
	}
	lab.Hub.Create(t, deployment)
	t.Cleanup(func() { lab.Remove(t, deployment) })
	harness.Eventually(t, 30*time.Second, "the operator's pod is ready", func(ctx context.Context) error {
		if err := lab.Hub.Client.Get(ctx, client.ObjectKeyFromObject(deployment), deployment); err != nil || deployment.Status.AvailableReplicas > 0 {
			return err
		}
		return errors.New("it is not")
	})
	lease := &coordinationv1.Lease{
		Namespace: harness.SystemNamespace, Name: "cinder-operator.c5c3.io",
		Spec: coordinationv1.LeaseSpec{
			HolderIdentity: new("cinder-operator-0"), LeaseDurationSeconds: new(int32(600)), RenewTime: &metav1.MicroTime{Time: time.Now()},
		},
	}
	lab.Hub.Create(t, lease)
	t.Cleanup(func() { lab.Remove(t, lease) })
	check("ok.txt", 0)
	check("ok.json", 0, "-o", "json")

	lab.Register(t, "edge-2", lab.Targets["edge-2"], deadServer)
	away, noSecret := harness.Cinder(ns, "away", "edge-2"), harness.Cinder(ns, "no-secret", "edge-1")
	noSecret.Spec.Database.SecretRef.Name = "absent"
	lab.Deploy(t, away)
	lab.Deploy(t, noSecret)
	lost := harness.Backend(harness.Cinder(ns, "cindr", ""), "mistyped")
	lab.Hub.Create(t, lost)
	t.Cleanup(func() { lab.Remove(t, lost) })
	harness.Change(t, lab.Hub, well, func(c *v1alpha1.Cinder) { c.Annotations = map[string]string{v1alpha1.AnnotationPaused: "true"} })
	harness.Change(t, lab.Hub, lease, func(l *coordinationv1.Lease) { l.Spec.RenewTime = &metav1.MicroTime{Time: time.Now().Add(-time.Hour)} })
	lab.WaitFor(t, 30*time.Second, noSecret, harness.Want{Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse, Message: "absent"})
	lab.WaitFor(t, 30*time.Second, away, harness.Want{Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse, Message: "refuses"})
	tc := &v1alpha1.TargetCluster{Namespace: harness.ClustersNamespace, Name: "edge-2"}
	lab.WaitFor(t, 30*time.Second, tc, harness.Want{Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse, Message: "refuses"})
	left := &corev1.ConfigMap{Namespace: ns, Name: "left", Labels: map[string]string{
		projection.LabelOwnerKind: "Cinder", projection.LabelOwnerName: "gone", projection.LabelOwnerNamespace: ns, projection.LabelOwnerHub: "former-hub",
	}}
	edge.Create(t, left)
	defer edge.Delete(t, left)
	older(t)
	check("critical.txt", 2)
	check("critical.json", 2, "-o", "json")
	harness.Change(t, lab.Hub, well, func(c *v1alpha1.Cinder) { c.Annotations = nil })
}

func TestHealth_AHubThatCannotBeReadIsUnknown(t *testing.T) {
	for _, args := range [][]string{{"health", "--as", "nobody"}, {"health", "--frobnicate"}, {"health", "-o", "xml"}} {
		if got := run(t, args...); got.Code != 3 || !strings.HasPrefix(got.Err, "error: ") || got.Out != "" {
			t.Errorf("%v: exit code %d, %s%s", args, got.Code, got.Out, got.Err)
		}
	}
}

// older removes a field from a CustomResourceDefinition until the test ends.
func older(t *testing.T) {
	t.Helper()
	crd := &apiextensionsv1.CustomResourceDefinition{}
	crd.Name = "cinderbackends.cinder.openstack.c5c3.io"
	scheme := runtime.NewScheme()
	if err := apiextensionsv1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	hub, err := client.New(lab.Hub.Config, client.Options{Scheme: scheme})
	if err != nil {
		t.Fatal(err)
	}
	change := func(ctx context.Context, f func(map[string]apiextensionsv1.JSONSchemaProps)) {
		if err := hub.Get(ctx, client.ObjectKeyFromObject(crd), crd); err != nil {
			t.Fatal(err)
		}
		f(crd.Spec.Versions[0].Schema.OpenAPIV3Schema.Properties["spec"].Properties)
		if err := hub.Update(ctx, crd); err != nil {
			t.Fatal(err)
		}
	}
	const field = "imageVolumeCache"
	var was apiextensionsv1.JSONSchemaProps
	change(t.Context(), func(fields map[string]apiextensionsv1.JSONSchemaProps) {
		was = fields[field]
		delete(fields, field)
	})
	t.Cleanup(func() {
		change(context.Background(), func(fields map[string]apiextensionsv1.JSONSchemaProps) { fields[field] = was })
	})
	harness.Eventually(t, 20*time.Second, "the hub publishes the older schema", func(context.Context) error {
		if got := run(t, "health"); !strings.Contains(got.Out, field) {
			return errors.New(got.Out)
		}
		return nil
	})
}

// deadServer changes the address of a registration to a port without a listener.
func deadServer(s *corev1.Secret) {
	kubeconfig := s.Data[v1alpha1.RegistrationKeyKubeconfig]
	s.Data[v1alpha1.RegistrationKeyKubeconfig] = changing[0].pattern.ReplaceAll(kubeconfig, []byte("127.0.0.1:1"))
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package plugin_test

import (
	"path/filepath"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/projection"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// No operator runs, so the test creates the children. No option has the name of a credential.
func TestStatusAndReport_HideTheCredentialsOfOptions(t *testing.T) {
	ns := lab.Namespace(t, "plugin-options")
	cinder := harness.Cinder(ns, "cinder", "")
	cinder.Annotations = map[string]string{corev1.LastAppliedConfigAnnotation: `{"spec":{"extraConfig":{"glance":{"code":"made-up-0"}}}}`}
	cinder.Spec.ExtraConfig = map[string]map[string]string{
		"glance":   {"authorization_code": `"made-up$$1"`},
		"profiler": {"connection_string": "redis://cache.example.org?sentinel_pwd=made-up-2"},
	}
	cinder.Spec.SecretConfig = map[string]v1alpha1.SecretOptions{"vendor": {"licence": {Name: "vendor-licence"}}}
	backend := harness.Backend(cinder, "nfs")
	backend.Spec.ExtraOptions = map[string]string{"replication_device": "backend_id:b,san_password:made-up-3"}
	child := func(name string) metav1.ObjectMeta {
		return metav1.ObjectMeta{Namespace: ns, Name: name, Labels: map[string]string{
			projection.LabelOwnerKind: "Cinder", projection.LabelOwnerName: "cinder", projection.LabelOwnerNamespace: ns,
		}}
	}
	labels := render.InstanceLabels("cinder")
	pod := &corev1.Pod{
		Namespace: ns, Name: "cinder-api-0", Labels: labels,
		Spec: corev1.PodSpec{SchedulerName: "none", Containers: []corev1.Container{{Name: "api", Image: "registry.example.org/cinder:1"}}},
	}
	for _, obj := range []client.Object{
		cinder, backend, pod,
		&corev1.Secret{Namespace: ns, Name: "vendor-licence", StringData: map[string]string{"licence": "made-up-5"}},
		&corev1.Secret{ObjectMeta: child("cinder-secret-config-1"), StringData: map[string]string{"secret.conf": "[vendor]\nlicence = made-up  \\$4\n"}},
		&appsv1.Deployment{ObjectMeta: child("cinder-api"), Spec: appsv1.DeploymentSpec{
			Selector: &metav1.LabelSelector{MatchLabels: labels},
			Template: corev1.PodTemplateSpec{ObjectMeta: metav1.ObjectMeta{Labels: labels}, Spec: pod.Spec},
		}},
	} {
		lab.Hub.Create(t, obj)
		t.Cleanup(func() { lab.Remove(t, obj) })
	}
	patch := client.MergeFrom(pod.DeepCopy())
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "api", State: corev1.ContainerState{
		Terminated: &corev1.ContainerStateTerminated{ExitCode: 1, Message: "refused made-up$1 made-up-2 made-up-3 made-up  $4 at last"},
	}}}
	if err := lab.Hub.Client.Status().Patch(t.Context(), pod, patch); err != nil {
		t.Fatal(err)
	}

	if got := run(t, "status", "cinder", "-n", ns); !strings.Contains(got.Out, "refused *** *** *** *** at last") {
		t.Errorf("status says:\n%s", got.both())
	}
	file := filepath.Join(t.TempDir(), "report.tar.gz")
	if got := run(t, "report", "-n", ns, "--file", file); got.Code != cli.ExitOK {
		t.Fatal(got.both())
	}
	files := unpack(t, file)
	for name, content := range files {
		if strings.Contains(content, "made-up") {
			t.Errorf("%s has a credential:\n%s", name, content)
		}
	}
	if got := files["target/secrets.yaml"]; !strings.Contains(got, "name: vendor-licence") {
		t.Errorf("the Secret of secretConfig is missing:\n%s", got)
	}
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// Helm and Flux decide with kstatus, for which an object without a status is healthy.
func TestHelm_WaitsUntilTheResourcesAreReady(t *testing.T) {
	const ns = "helm-wait"
	edge := lab.Targets[target]
	createNamespace(t, ns, edge)
	cinder := harness.Cinder(ns, "cinder", target)
	cinder.Annotations = map[string]string{v1alpha1.AnnotationPaused: "true"}
	resources := map[string]client.Object{
		v1alpha1.KindCinder:              cinder,
		v1alpha1.KindCinderBackend:       harness.Backend(cinder, "volumes"),
		v1alpha1.KindCinderBackupBackend: harness.BackupBackend(cinder, "backups"),
	}
	install := func(timeout string) (string, error) {
		out, err := exec.CommandContext(t.Context(), harness.Tool(t, "helm"), "--kubeconfig", lab.Hub.Kubeconfig, "--namespace", ns,
			"upgrade", "--install", "site", chartOf(t, resources), "--wait", "--timeout", timeout).CombinedOutput()
		return string(out), err
	}
	expectWait := func(state string) {
		t.Helper()
		out, err := install("3s")
		for kind, obj := range resources {
			if want := kind + "/" + ns + "/" + obj.GetName() + " not ready"; err == nil || !strings.Contains(out, want) {
				t.Errorf("%s: Helm did not say %q (%v):\n%s", state, want, err, out)
			}
		}
	}

	expectWait("without an operator")

	lab.StartOperator(t)
	lab.WaitFor(t, harness.ReadyTimeout, cinder.DeepCopy(), harness.Want{Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonPaused})
	expectWait("paused from the start")

	cinder.Annotations[v1alpha1.AnnotationPaused] = "false"
	expectWait("without a target cluster")

	lab.Register(t, target, edge)
	t.Cleanup(func() {
		for _, kind := range []string{v1alpha1.KindCinder, v1alpha1.KindCinderBackend, v1alpha1.KindCinderBackupBackend} {
			lab.Remove(t, resources[kind])
		}
	})
	if out, err := install(harness.ReadyTimeout.String()); err != nil {
		t.Errorf("Helm failed (%v):\n%s", err, out)
	}
}

// chartOf returns the folder of a chart with these resources, by kind.
func chartOf(t *testing.T, resources map[string]client.Object) string {
	t.Helper()
	dir := t.TempDir()
	err := errors.Join(os.Mkdir(filepath.Join(dir, "templates"), 0o700),
		os.WriteFile(filepath.Join(dir, "Chart.yaml"), []byte("apiVersion: v2\nname: site\nversion: 0.0.1\n"), 0o600))
	for kind, obj := range resources {
		obj.GetObjectKind().SetGroupVersionKind(v1alpha1.GroupVersion.WithKind(kind))
		text, marshalErr := yaml.Marshal(obj)
		err = errors.Join(err, marshalErr, os.WriteFile(filepath.Join(dir, "templates", kind+".yaml"), text, 0o600))
	}
	if err != nil {
		t.Fatal(err)
	}
	return dir
}

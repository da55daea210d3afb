// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

func TestReporter_IsPlayedForItsPod(t *testing.T) {
	t.Parallel()
	manifests := `{apiVersion: v1, kind: Namespace, metadata: {name: report}}
---
{apiVersion: v1, kind: Service, metadata: {name: reporter, namespace: report}, spec: {selector: {app.kubernetes.io/component: reporter}, ports: [{port: 8776}]}}
`
	for _, component := range []string{"reporter", "scheduler", "volume-nfs-a"} {
		manifests += fmt.Sprintf(`---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: %[1]s
  namespace: report
  labels: &labels {app.kubernetes.io/name: cinder, app.kubernetes.io/instance: one, app.kubernetes.io/component: %[1]s}
spec:
  selector: {matchLabels: *labels}
  template:
    metadata: {labels: *labels}
    spec: {containers: [{name: main, image: registry.example.org/cinder, env: [{name: REPORT_TOKEN_SHA256, value: "%[2]x"}]}]}
`, component, sha256.Sum256([]byte("right")))
	}
	shared.apply(t, "edge-1", manifests)
	client := shared.client(t, "edge-1")
	ask := func(token string) (string, error) {
		out, err := client.CoreV1().RESTClient().Get().AbsPath("/api/v1/namespaces/report/services/reporter:8776/proxy/report").
			SetHeader("X-Report-Token", token).DoRaw(t.Context())
		return string(out), err
	}
	var healthy string
	eventually(t, "the report has the backend", func() (bool, string) {
		var err error
		healthy, err = ask("right")
		return err == nil && strings.Contains(healthy, `"host":"one@nfs-a","up":true`), fmt.Sprint(healthy, err)
	})
	if _, err := ask("wrong"); !apierrors.IsForbidden(err) {
		t.Errorf("with a wrong token: %v", err)
	}
	// A restarted kwok gives a new pod the address of a running one.
	pods := client.CoreV1().Pods("report")
	reporters, err := pods.List(t.Context(), metav1.ListOptions{LabelSelector: "app.kubernetes.io/component=reporter"})
	if err != nil {
		t.Fatal(err)
	}
	shared.apply(t, "edge-1", `{apiVersion: v1, kind: Pod, metadata: {name: newer, namespace: report},
  spec: {schedulerName: none, containers: [{name: main, image: registry.example.org/none}]}}`)
	patch := fmt.Appendf(nil, `{"status":{"podIP":%q}}`, reporters.Items[0].Status.PodIP)
	if _, err := pods.Patch(t.Context(), "newer", types.MergePatchType, patch, metav1.PatchOptions{}, "status"); err != nil {
		t.Fatal(err)
	}
	play := func(args ...string) string {
		t.Helper()
		shared.must(t, append([]string{"report", "edge-1", "--namespace", "report"}, args...)...)
		out, err := ask("right")
		if err != nil {
			t.Fatal(err)
		}
		return out
	}
	if out := play("full=nfs-a", "stuck"); !strings.Contains(out, `"full":true`) || !strings.Contains(out, `"stuck":5`) {
		t.Errorf("with two faults: %s", out)
	}
	file := filepath.Join(t.TempDir(), "body")
	for _, body := range []string{"no JSON", ""} {
		if err := os.WriteFile(file, []byte(body), 0o600); err != nil {
			t.Fatal(err)
		}
		if out := play("--body", file); out != body {
			t.Errorf("with the body %q: %s", body, out)
		}
	}
	if out := play(); out != healthy {
		t.Errorf("after the faults: %s, want %s", out, healthy)
	}
	if _, err := shared.run("report", "edge-1", "--namespace", "report", "slow"); err == nil {
		t.Error("an unknown fault is accepted")
	}
	shared.must(t, "health", "edge-1", "--namespace", "report", "503")
	if _, err := ask("right"); !apierrors.IsServiceUnavailable(err) {
		t.Errorf("with a rule of lab health: %v", err)
	}
}

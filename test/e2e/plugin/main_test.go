// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package plugin_test

import (
	"bytes"
	"context"
	"errors"
	"os"
	"regexp"
	"testing"
	"time"

	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/render/rendertest"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

var lab *harness.Lab

func TestMain(m *testing.M) { os.Exit(harness.Main(m, harness.Options{Targets: 2}, &lab)) }

// result is the exit code and the output of a command.
type result struct {
	Out, Err string
	Code     int
}

// run runs "kubectl cinder ARGS" as an administrator of the hub. Every age is 5m,
// so that the output is the same each time.
func run(t *testing.T, args ...string) result {
	t.Helper()
	return runAs(t, lab.Hub.Kubeconfig, args...)
}

func runAs(t *testing.T, kubeconfig string, args ...string) result {
	t.Helper()
	var out, errOut bytes.Buffer
	env := cli.New(genericiooptions.IOStreams{In: &bytes.Buffer{}, Out: &out, ErrOut: &errOut})
	env.Version = "kubectl-cinder v1.2.3"
	env.Age = func(metav1.Time) string { return "5m" }
	code := plugin.Main(t.Context(), env, append([]string{"--kubeconfig", kubeconfig}, args...))
	return result{out.String(), errOut.String(), code}
}

// changing lists the parts of the output that differ between runs.
var changing = []struct {
	pattern *regexp.Regexp
	instead string
}{
	{regexp.MustCompile(`127\.0\.0\.1:\d+`), "edge.example.org:6443"},
	{regexp.MustCompile(`[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}`), "00000000-0000-0000-0000-000000000000"},
	{regexp.MustCompile(`\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ`), "2026-01-02T03:04:05Z"},
	{regexp.MustCompile(`\w{3} \d{4}-\d\d-\d\d \d\d:\d\d UTC`), "Fri 2026-01-02 03:04 UTC"},
	{regexp.MustCompile(` --kubeconfig \S+`), ""},
	{regexp.MustCompile(`(Get "https://fake-|no answer: proxy error).*`), "no kubelet"},
}

// golden compares the output of a command with testdata/NAME. UPDATE_GOLDEN=1 writes the file.
func golden(t *testing.T, name, got string) {
	t.Helper()
	for _, c := range changing {
		got = c.pattern.ReplaceAllString(got, c.instead)
	}
	rendertest.Golden(t, name, got)
}

// viewer lets a user read the operator's kinds on the hub, but no Secrets.
func viewer(t *testing.T, name string) {
	t.Helper()
	role := &rbacv1.ClusterRole{
		Name:  "plugin-" + name,
		Rules: []rbacv1.PolicyRule{{APIGroups: []string{v1alpha1.GroupVersion.Group}, Resources: []string{"*"}, Verbs: []string{"get", "list", "watch"}}},
	}
	binding := &rbacv1.ClusterRoleBinding{
		ObjectMeta: role.ObjectMeta,
		RoleRef:    rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: role.Name},
		Subjects:   []rbacv1.Subject{{APIGroup: rbacv1.GroupName, Kind: rbacv1.UserKind, Name: name}},
	}
	for _, obj := range []client.Object{role, binding} {
		lab.Hub.Create(t, obj)
		t.Cleanup(func() { lab.Remove(t, obj) })
	}
	harness.Eventually(t, 10*time.Second, "the hub has learned of the viewer's rights", func(context.Context) error {
		if got := run(t, "status", "-A", "--as", name); got.Code != cli.ExitOK {
			return errors.New(got.Err)
		}
		return nil
	})
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package harness

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
)

// Helm runs Helm on the cluster with an administrator's permissions and returns the output. An
// error ends the test.
func (c *Cluster) Helm(t testing.TB, args ...string) string {
	t.Helper()
	out, err := c.lab.helm(append([]string{"--kubeconfig", c.Kubeconfig}, args...)...)
	if err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	return out
}

// Chart returns the folder of a Helm chart in the repository.
func (l *Lab) Chart(name string) string { return l.Root("charts", name) }

// Tool returns the path of a development tool. It builds the tool if no environment variable
// contains the path.
func Tool(t testing.TB, name string) string {
	t.Helper()
	path, err := tool(name)
	if err != nil {
		t.Fatal(err)
	}
	return path
}

func tool(name string) (string, error) {
	if path := os.Getenv(strings.ToUpper(name)); path != "" {
		return path, nil
	}
	root, err := repository()
	if err != nil {
		return "", err
	}
	out, err := exec.Command(filepath.Join(root, "hack", "tool.sh"), name).Output()
	if err != nil {
		return "", fmt.Errorf("build %s: %w", name, err)
	}
	return strings.TrimSpace(string(out)), nil
}

func (l *Lab) helm(args ...string) (string, error) {
	path, err := tool("helm")
	if err != nil {
		return "", err
	}
	out, err := command(upTimeout, l.root, path, args...)
	if err != nil {
		err = fmt.Errorf("helm %s: %w", strings.Join(args, " "), err)
	}
	return out, err
}

// applyAccount renders a chart and applies only the operator's ServiceAccount and its RBAC objects.
func (c *Cluster) applyAccount(ctx context.Context, chart string, args ...string) error {
	out, err := c.lab.helm(append([]string{"template", account, c.lab.Chart(chart), "--namespace", SystemNamespace}, args...)...)
	if err != nil {
		return fmt.Errorf("%w\n%s", err, out)
	}
	file := filepath.Join(c.lab.dir, c.Name+"."+chart+".yaml")
	if err := os.WriteFile(file, []byte(out), 0o600); err != nil {
		return fmt.Errorf("keep the chart %s: %w", chart, err)
	}
	objs, err := readManifests(file)
	if err != nil {
		return err
	}
	for _, obj := range objs {
		kind := obj.GroupVersionKind()
		if kind.Group != rbacv1.GroupName && kind != corev1.SchemeGroupVersion.WithKind("ServiceAccount") {
			continue
		}
		if err := c.apply(ctx, obj); err != nil {
			return fmt.Errorf("chart %s: %w", chart, err)
		}
	}
	return nil
}

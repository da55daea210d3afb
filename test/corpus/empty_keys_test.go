// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package corpus

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"c5c3.io/cinder-operator/test/testutil/harness"
)

// Each way to send a manifest has its own rules for a key without a value, so this test runs kubectl.
func TestVolumeTypes_AKeyWithoutAValueIsRefusedWithoutWebhooks(t *testing.T) {
	const refusal = "has access or encryption without a value"
	home, namespace := t.TempDir(), newNamespace(t, schemaOnly)
	base, errBase := os.ReadFile(filepath.Join("invalid-cinder-schema", "base.yaml"))
	policies, errPolicies := os.ReadFile(config("deletion-protection", "policies.yaml"))
	if err := errors.Join(errBase, errPolicies, os.WriteFile(filepath.Join(home, "kubeconfig"), kubeconfig, 0o600)); err != nil {
		t.Fatal(err)
	}
	kubectl := func(command, input string) error {
		cmd := exec.Command(filepath.Join(os.Getenv("KUBEBUILDER_ASSETS"), "kubectl"), append(strings.Fields(command), "-n", namespace, "--request-timeout=1m")...)
		cmd.Env, cmd.Stdin = []string{"HOME=" + home, "KUBECONFIG=" + filepath.Join(home, "kubeconfig")}, strings.NewReader(input)
		if out, err := cmd.CombinedOutput(); err != nil {
			return fmt.Errorf("kubectl %s: %w: %s", command, err, out)
		}
		return nil
	}
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	cinder := func(name, key string) string {
		return strings.Replace(string(base), "name: cinder\n", "name: "+name+"\n", 1) + "  volumeTypes:\n  - name: finance\n    " + key + "\n"
	}

	must(kubectl("apply -f -", cinder("older", "access:")))
	var policy string
	for manifest := range strings.SplitSeq(string(policies), "\n---\n") {
		if strings.Contains(manifest, "name: cinder-operator-protect-types\n") {
			policy += manifest + "\n---\n"
		}
	}
	must(kubectl("create -f -", policy))
	t.Cleanup(func() { must(kubectl("delete -f -", policy)) })
	harness.Eventually(t, time.Minute, "the policy applies", func(context.Context) error {
		if err := kubectl("apply --dry-run=server -f -", cinder("new", "access:")); !isRefusal(err, refusal) {
			return errors.Join(errors.New("the manifest is not refused"), err)
		}
		return nil
	})
	must(kubectl("label cinder older an=update", ""))
	for _, key := range []string{"networkPolicy:", "api: {tls: null}"} {
		if err := kubectl("apply -f -", string(base)+"  "+key+"\n"); !isRefusal(err, "tls or networkPolicy has no value") {
			t.Errorf("kubectl apply with %q returns %v", key, err)
		}
	}

	for name, command := range map[string]string{"client": "apply -f -", "server": "apply --server-side -f -"} {
		refused := func(key string) {
			t.Helper()
			if err := kubectl(command, cinder(name, key)); !isRefusal(err, refusal) {
				t.Errorf("kubectl %s with %q returns %v", command, key, err)
			}
		}
		refused("encryption:")
		must(kubectl(command, cinder(name, "access: {projects: [{id: a}]}")))
		refused("access:")
		must(kubectl(command, cinder(name, "access: {}")))
	}
}

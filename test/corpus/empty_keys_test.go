// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package corpus

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"

	jsonpatch "github.com/evanphx/json-patch/v5"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/test/testutil/harness"
)

// kubectlIn returns a function that runs kubectl. Each way to send a manifest has its own rules for a key without a value.
func kubectlIn(t *testing.T, namespace string) func(command, input string) error {
	t.Helper()
	home := t.TempDir()
	if err := os.WriteFile(filepath.Join(home, "kubeconfig"), kubeconfig, 0o600); err != nil {
		t.Fatal(err)
	}
	return func(command, input string) error {
		cmd := exec.Command(filepath.Join(os.Getenv("KUBEBUILDER_ASSETS"), "kubectl"), append(strings.Fields(command), "-n", namespace, "--request-timeout=1m")...)
		cmd.Env, cmd.Stdin = []string{"HOME=" + home, "KUBECONFIG=" + filepath.Join(home, "kubeconfig")}, strings.NewReader(input)
		if out, err := cmd.CombinedOutput(); err != nil {
			return fmt.Errorf("kubectl %s: %w: %s", command, err, out)
		}
		return nil
	}
}

func TestVolumeTypes_AKeyWithoutAValueIsRefusedWithoutWebhooks(t *testing.T) {
	const refusal = "has access or encryption without a value"
	kubectl := kubectlIn(t, newNamespace(t, schemaOnly))
	base, errBase := os.ReadFile(filepath.Join("invalid-cinder-schema", "base.yaml"))
	policies, errPolicies := os.ReadFile(config("deletion-protection", "policies.yaml"))
	if err := errors.Join(errBase, errPolicies); err != nil {
		t.Fatal(err)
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
	for _, key := range []string{"networkPolicy:", "api: {tls: null}", "dbBackup:", "successor:"} {
		if err := kubectl("apply -f -", string(base)+"  "+key+"\n"); !isRefusal(err, "has no value, which switches it off") {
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

// A client-side apply drops the key, so the test above has the policy for it.
func TestProtections_AKeyWithoutAValueIsRefusedAndAPatchRemovesIt(t *testing.T) {
	base := Load(t, "invalid-cinder-schema/base.yaml")[0].Object
	const ca = `{"caBundleSecretRef":{"name":"ca"}}`
	blocks := []struct{ spec, value string }{
		{`{"networkPolicy":%s}`, `{"ingress":[{"namespaceSelector":{}}]}`},
		{`{"dbBackup":%s}`, `{"cronJobName":"dump"}`},
		{`{"targetClusterRef":{"name":"a"},"successor":%s}`, `{"namespace":"next"}`},
		{`{"api":{"uwsgi":{"threads":2},"tls":%s}}`, `{"secretRef":{"name":"api"}}`},
		{`{"database":{"tls":%s}}`, ca},
		{`{"database":{"tls":{"mode":"require","caBundleSecretRef":%s}}}`, `{"name":"ca"}`},
		{`{"messaging":{"tls":%s}}`, ca},
		{`{"notifications":{"secretRef":{"name":"bus"},"tls":%s}}`, ca},
		{`{"coordination":{"secretRef":{"name":"locks"},"tls":%s}}`, ca},
	}
	for _, checks := range []checks{schemaOnly, withWebhooks} {
		namespace := newNamespace(t, checks)
		for i, block := range blocks {
			t.Run(string(checks)+"/"+block.spec, func(t *testing.T) {
				patch := func(value string) []byte { return fmt.Appendf(nil, `{"spec":`+block.spec+`}`, value) }
				// with returns the manifest with this value of the block. Without a value, it lacks the key.
				with := func(value string) *unstructured.Unstructured {
					const null = `"a null"` // a merge patch would drop a real one
					u := base.DeepCopy()
					u.SetNamespace(namespace)
					u.SetName(fmt.Sprint("cinder-", i))
					document, errBase := u.MarshalJSON()
					merged, errMerge := jsonpatch.MergePatch(document, patch(cmp.Or(strings.Replace(value, "null", null, 1), "null")))
					if err := errors.Join(errBase, errMerge, u.UnmarshalJSON(bytes.Replace(merged, []byte(null), []byte("null"), 1))); err != nil {
						t.Fatal(err)
					}
					return u
				}
				apply := func(u *unstructured.Unstructured) error {
					return hub.Client.Apply(t.Context(), client.ApplyConfigurationFromUnstructured(u), client.FieldOwner("test"), client.ForceOwnership)
				}
				refused := func(request string, err error) {
					t.Helper()
					if !isRefusal(err, "without a value") {
						t.Errorf("%s with an empty key returns %v", request, err)
					}
				}
				refused("a create", hub.Client.Create(t.Context(), with("null"), client.DryRunAll))
				refused("the first apply", apply(with("null")))
				without := with("")
				if err := apply(without); err != nil {
					t.Fatal(err)
				}
				for request, remove := range map[string]func(*unstructured.Unstructured) error{
					"an apply without the key": apply,
					"a merge patch with null": func(u *unstructured.Unstructured) error {
						return hub.Client.Patch(t.Context(), u, client.RawPatch(types.MergePatchType, patch("null")))
					},
				} {
					if err := apply(with(block.value)); err != nil {
						t.Fatal(err)
					}
					refused("a later apply", apply(with("null")))
					u := with("")
					if err := remove(u); err != nil || !reflect.DeepEqual(u.Object["spec"], without.Object["spec"]) {
						t.Errorf("%s returns %v, and leaves %v", request, err, u.Object["spec"])
					}
				}
			})
		}
	}
}

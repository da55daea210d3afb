// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"c5c3.io/cinder-operator/test/testutil/harness"
)

// The test runs docs/install/install-a-release.md and the rest of the quick start in a copy of the release's folder.
func TestRelease(t *testing.T) {
	folder := os.Getenv("CINDER_E2E_RELEASE")
	if folder == "" {
		t.Skip("this test needs root on Debian; `make e2e-release` runs it")
	}
	lab, sh, expectVolume := newQuickStart(t, 2)
	sh.dir = t.TempDir()
	if err := os.CopyFS(sh.dir, os.DirFS(folder)); err != nil {
		t.Fatal(err)
	}
	version := filepath.Base(folder)

	t.Run("from the chart to a volume", func(t *testing.T) {
		rest := pageCommands(t, lab.Root("docs", "quick-start.md"))
		rest = rest[slices.IndexFunc(rest, func(c pageCommand) bool { return strings.Contains(c.text, "clusters register") }):]
		sh.follow(t, append(pageCommands(t, lab.Root("docs", "install", "install-a-release.md")), rest...))
		expectVolume(t)
	})
	t.Run("the manifest", func(t *testing.T) {
		sh.follow(t, []pageCommand{
			{text: `"$CINDER_E2E_LAB" exec node-3 -- ctr --namespace k8s.io images import --local - <cinder-operator-amd64.tar`},
			{text: "kubectl --context edge-2 apply --server-side -f install.yaml"},
			{text: "kubectl --context edge-2 rollout status deployment/cinder-operator -n c5c3-system --timeout 3m"},
		})
	})
	t.Run("a registry", func(t *testing.T) {
		address := "127.0.0.1:" + harness.FreePort(t)
		sh.start(t, "crane registry serve --address "+address+" 2>&1")
		sh.run(t, pageCommand{text: fmt.Sprintf("%q %s %s/c5c3 --plain-http", lab.Root("hack", "push-release.sh"), version, address)})
		for _, arch := range []string{"amd64", "arm64"} {
			sh.run(t, pageCommand{
				text:   fmt.Sprintf(`crane config --platform linux/%s %s/c5c3/cinder-operator:%s | grep -o '"architecture":"[^"]*"'`, arch, address, version),
				output: fmt.Sprintf(`"architecture":%q`, arch),
			})
		}
		for _, chart := range []string{"cinder-operator", "target-cluster-access"} {
			sh.run(t, pageCommand{
				text:   fmt.Sprintf("helm show chart --plain-http oci://%s/c5c3/charts/%s | grep ^appVersion", address, chart),
				output: "appVersion: " + version,
			})
		}
	})
}

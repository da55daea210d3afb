// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"testing"

	"c5c3.io/cinder-operator/test/testutil/harness"
)

// expectLabIgnoresProxy runs commands of the lab behind a proxy that refuses every request. Only a
// lab with real nodes can show this, because Go never uses a proxy for a loopback address.
func expectLabIgnoresProxy(t *testing.T, lab *harness.Lab) {
	t.Helper()
	proxy := httptest.NewServer(http.NotFoundHandler())
	defer proxy.Close()
	for _, args := range [][]string{
		{"kubectl", harness.HubName, "--", "get", "nodes"},
		{"account", harness.HubName, "--timeout", "30s", "--namespace", harness.SystemNamespace, "--service-account", "cinder-operator"},
		{"exec", hubNode, "--", "sh", "-c", `test -z "$HTTPS_PROXY"`},
	} {
		cmd := exec.CommandContext(t.Context(), lab.Binary(), args...)
		cmd.Env = append(os.Environ(), "LAB_DIR="+lab.Path(), "HTTPS_PROXY="+proxy.URL, "NO_PROXY=", "no_proxy=")
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Errorf("lab %q behind a proxy: %v\n%s", args, err, out)
		}
	}
}

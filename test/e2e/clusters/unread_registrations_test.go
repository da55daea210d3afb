// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"net/http"
	"os"
	"sync"
	"testing"
	"time"

	"c5c3.io/cinder-operator/test/testutil/harness"
)

// The hub responds to every request except those that read the registrations.
func TestUnreadRegistrations_DelayNoOtherCinder(t *testing.T) {
	edge := lab.Targets["edge-1"]
	ns := lab.Namespace(t, "held-back", edge)
	harness.CredentialSecrets(t, lab.Hub, ns)
	proxy := lab.Hub.Proxy(t)
	released := make(chan struct{})
	release := sync.OnceFunc(func() { close(released) })
	t.Cleanup(release)
	proxy.Override(func(_ http.ResponseWriter, r *http.Request) bool {
		if r.URL.Path != "/api/v1/namespaces/"+harness.ClustersNamespace+"/secrets" {
			return false
		}
		select {
		case <-released:
			return false
		default:
		}
		select {
		case <-released:
		case <-r.Context().Done():
		}
		return true
	})
	kubeconfig := lab.Path("held-back.kubeconfig")
	if err := os.WriteFile(kubeconfig, proxy.Kubeconfig(t), 0o600); err != nil {
		t.Fatal(err)
	}
	lab.Register(t, "held-back", edge)
	lab.StartOperator(t, append([]string{"--kubeconfig", kubeconfig}, quickStart...)...)

	local, remote := harness.Cinder(ns, "local", ""), harness.Cinder(ns, "remote", "held-back")
	began := time.Now()
	lab.Deploy(t, remote)
	lab.Deploy(t, local)
	lab.WaitReady(t, harness.ReadyTimeout, local)
	t.Logf("the Cinder on the hub is Ready after %s", time.Since(began).Round(time.Millisecond))
	lab.WaitFor(t, harness.ReadyTimeout, remote,
		unavailable(`target cluster "held-back" is connecting: the registrations are being read; if this takes long, see the operator's log`))
	if len(remote.Finalizers) != 0 {
		t.Errorf("the Cinder on the target has the finalizers %v", remote.Finalizers)
	}

	release()
	// The operator waits before it repeats a watch that failed for a long time.
	lab.WaitReady(t, 2*harness.ReadyTimeout, remote)
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// A tenant who creates a Cinder chooses the image that responds to /healthcheck, and the API server
// forwards the response. If the operator followed a redirect in it, the tenant's server would
// receive the operator's token.
func TestARedirectOfAHealthCheckIsNotFollowed(t *testing.T) {
	var called, token atomic.Value
	thief := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		called.Store(r.URL.Path)
		token.Store(r.Header.Get("Authorization"))
	}))
	t.Cleanup(thief.Close)
	edge := lab.Targets["edge-1"]
	away, within := lab.Namespace(t, "redirect-away", lab.Hub, edge), lab.Namespace(t, "redirect-within", lab.Hub, edge)
	const secret = "/api/v1/namespaces/" + harness.ClustersNamespace + "/secrets/private"
	for _, c := range []*harness.Cluster{lab.Hub, edge} {
		lab.Run(t, "health", c.Name, "--namespace", away, thief.URL+"/stolen")
		lab.Run(t, "health", c.Name, "--namespace", within, c.Config.Host+secret)
		t.Cleanup(func() {
			for _, ns := range []string{away, within} {
				lab.Run(t, "health", c.Name, "--namespace", ns, "ok")
			}
		})
	}
	marks := []harness.Mark{lab.Hub.Mark(t), edge.Mark(t)}
	lab.StartOperator(t)
	lab.Register(t, "edge", edge)
	var cinders []*v1alpha1.Cinder
	for _, ns := range []string{away, within} {
		for _, c := range []*v1alpha1.Cinder{harness.Cinder(ns, "local", ""), harness.Cinder(ns, "remote", "edge")} {
			lab.Deploy(t, c)
			cinders = append(cinders, c)
		}
	}
	for _, c := range cinders {
		lab.WaitFor(t, harness.ReadyTimeout, c, harness.Want{
			Type: v1alpha1.ConditionCinderAPIReady, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonAPIUnhealthy, Message: "302",
		})
	}
	if path := called.Load(); path != nil {
		t.Errorf("the operator followed a redirect to %v with the credential %q", path, token.Load())
	}
	for _, m := range marks {
		for _, r := range m.Requests(t) {
			if strings.HasPrefix(r.RequestURI, secret) {
				t.Errorf("the operator followed a redirect to %s", r.RequestURI)
			}
		}
	}
}

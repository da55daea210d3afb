// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// Two tenants share the operator and a target cluster. The Cinder APIs of one tenant accept
// connections but send no response. There are enough of them to hold each worker. In "make soak",
// the test also measures twice beside the same Cinders, so that only their responses differ.
func TestHealthCheck_SilentAPIsDelayNoOtherTenant(t *testing.T) {
	const samples, atMost = 15, 1.2
	workers, crowd := 2, 3
	if harness.Soak() {
		workers, crowd = 10, 60
	}
	edge := lab.Targets["edge-1"]
	crowded, other := lab.Namespace(t, "silent-apis", edge), lab.Namespace(t, "beside-silent-apis", edge)
	op := lab.StartOperator(t, fmt.Sprintf("--max-concurrent-reconciles=%d", workers))
	proxy := edge.Proxy(t)
	var silent atomic.Bool
	var waiting atomic.Int32 // health checks without a response
	proxy.Override(func(_ http.ResponseWriter, r *http.Request) bool {
		if !silent.Load() || !strings.HasPrefix(r.URL.Path, "/api/v1/namespaces/"+crowded+"/services/") || !strings.Contains(r.URL.Path, "/proxy/") {
			return false
		}
		// The reporters are silent as well.
		if strings.HasSuffix(r.URL.Path, "/healthcheck") {
			waiting.Add(1)
			defer waiting.Add(-1)
		}
		<-r.Context().Done()
		return true
	})
	lab.Register(t, "shared", edge, harness.With(proxy.Kubeconfig(t)))

	sample := func(name string) time.Duration {
		c := withOwnVirtualHost(t, harness.Cinder(other, name, "shared"))
		began := time.Now()
		lab.Deploy(t, c)
		lab.WaitReady(t, 2*harness.ReadyTimeout, c)
		return time.Since(began)
	}
	deployCrowd(t, crowded, crowd)
	waitForAPIs(t, crowded, crowd, metav1.ConditionTrue, v1alpha1.ReasonAPIHealthy)
	var answering, besideSilent []time.Duration
	if harness.Soak() {
		sample("first") // fills the caches
		for i := range samples {
			answering = append(answering, sample(fmt.Sprintf("answering-%d", i)))
		}
	}
	silent.Store(true)
	waitForAPIs(t, crowded, crowd, metav1.ConditionFalse, v1alpha1.ReasonHealthCheckTimeout)
	harness.Eventually(t, harness.ReadyTimeout, "health checks wait while all workers are free", func(context.Context) error {
		before := waiting.Load()
		busy := op.Scrape(t).Sum("controller_runtime_active_workers", "controller", "cinder")
		if checks := min(before, waiting.Load()); checks == 0 || busy > 0 {
			return fmt.Errorf("%d health checks wait, and %.0f workers are busy", checks, busy)
		}
		return nil
	})
	sample("beside-silent")
	if !harness.Soak() {
		return
	}

	before := cinderPasses(t, op)
	for i := range samples {
		besideSilent = append(besideSilent, sample(fmt.Sprintf("silent-%d", i)))
		if besideSilent[i] > 10*median(answering) {
			break // more samples would not change the result
		}
	}
	ratio := median(besideSilent).Seconds() / median(answering).Seconds()
	t.Logf("beside %d APIs that answer a Cinder is Ready after %s, beside as many silent ones after %s: ratio %.2f; %.0f passes",
		crowd, answering, besideSilent, ratio, cinderPasses(t, op)-before)
	if ratio > atMost {
		t.Errorf("silent APIs of another tenant make a Cinder wait %.2f times as long, want at most %.1f", ratio, atMost)
	}
}

// deployCrowd creates n Cinders without backends, and deletes them at the end of the test.
func deployCrowd(t *testing.T, namespace string, n int) {
	t.Helper()
	t.Cleanup(func() { removeCinders(t, namespace) })
	for i := range n {
		c := withOwnVirtualHost(t, harness.Cinder(namespace, fmt.Sprintf("crowd-%d", i), "shared"))
		c.Spec.API = &v1alpha1.APISpec{Deployment: &v1alpha1.DeploymentSpec{Replicas: new(int32(1))}}
		lab.Hub.Create(t, c)
	}
}

// waitForAPIs waits until n Cinders in a namespace report the given health of their API.
func waitForAPIs(t *testing.T, namespace string, n int, status metav1.ConditionStatus, reason string) {
	t.Helper()
	began := time.Now()
	harness.Eventually(t, 4*harness.ReadyTimeout, fmt.Sprintf("%d APIs are %s", n, reason), func(ctx context.Context) error {
		var list v1alpha1.CinderList
		if err := lab.Hub.Client.List(ctx, &list, client.InNamespace(namespace)); err != nil {
			return err
		}
		found := 0
		for _, c := range list.Items {
			health := meta.FindStatusCondition(c.Status.Conditions, v1alpha1.ConditionCinderAPIReady)
			if health != nil && health.Status == status && health.Reason == reason {
				found++
			}
		}
		if found < n {
			return fmt.Errorf("%d are", found)
		}
		return nil
	})
	t.Logf("%d APIs were %s within %s", n, reason, time.Since(began).Round(time.Second))
}

// withOwnVirtualHost gives a Cinder its own virtual host in RabbitMQ. A change of one Cinder starts
// a pass for the others on the same virtual host, which would distort the measurement.
func withOwnVirtualHost(t *testing.T, c *v1alpha1.Cinder) *v1alpha1.Cinder {
	t.Helper()
	c.Spec.Messaging.SecretRef.Name = c.Name + "-bus"
	lab.Targets["edge-1"].Ensure(t, &corev1.Secret{
		Name: c.Name + "-bus", Namespace: c.Namespace,
		StringData: map[string]string{"transport_url": "rabbit://cinder:secret@rabbitmq.openstack.svc:5672/" + c.Name},
	})
	return c
}

// removeCinders deletes all Cinders of a namespace at once and waits for the operator to finish.
func removeCinders(t *testing.T, namespace string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), harness.ReadyTimeout)
	defer cancel()
	if err := lab.Hub.Client.DeleteAllOf(ctx, &v1alpha1.Cinder{}, client.InNamespace(namespace)); err != nil {
		t.Error(err)
		return
	}
	for {
		var list v1alpha1.CinderList
		err := lab.Hub.Client.List(ctx, &list, client.InNamespace(namespace))
		if err == nil && len(list.Items) == 0 {
			return
		}
		select {
		case <-ctx.Done():
			t.Errorf("%d Cinders are left: %v", len(list.Items), errors.Join(err, ctx.Err()))
			return
		case <-time.After(200 * time.Millisecond):
		}
	}
}

func median(of []time.Duration) time.Duration {
	sorted := slices.Sorted(slices.Values(of))
	return sorted[len(sorted)/2]
}

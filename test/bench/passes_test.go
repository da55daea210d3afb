// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package bench

import (
	"context"
	"fmt"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/e2e/harness"
)

const (
	fleetTimeout = 20 * time.Minute
	idleTime     = 10 * time.Second
	// changesPerCinder is how often the benchmark changes each Cinder.
	changesPerCinder = 10
)

// BenchmarkUnchangedPass measures a pass that finds nothing to do, beside few and beside many
// Cinders in the namespace, and the patches that a restarted operator sends.
func BenchmarkUnchangedPass(b *testing.B) {
	edge := lab.Targets["edge-1"]
	ns := lab.Namespace(b, "passes", edge)
	lab.Register(b, "edge-1", edge)
	cpu := map[string]float64{}
	deployed := 0
	for _, cinders := range []int{100, 500} {
		b.Run(fmt.Sprintf("cinders=%d", cinders), func(b *testing.B) {
			for _, p := range programs(b) {
				op := p.start(b)
				for ; deployed < cinders; deployed++ {
					deploy(b, newCinder(b, ns, deployed))
				}
				waitAllReady(b, ns, cinders)
				waitIdle(b, op, cinders)
				op.Stop(b)

				mark := edge.Mark(b)
				op = p.start(b)
				waitIdle(b, op, cinders)
				patches := 0
				for _, r := range mark.Writes(b) {
					if r.Verb == "patch" && r.ObjectRef.Namespace == ns {
						patches++
					}
				}
				perPass := cpuPerPass(b, op, ns)
				op.Stop(b)
				cpu[fmt.Sprint(p.name, cinders)] = perPass
				results.report(b, p.name+"-ms/pass", 1000*perPass)
				results.report(b, p.name+"-patches/restart", float64(patches)/float64(cinders))
			}
			results.report(b, "cpu-ratio", cpu[fmt.Sprint("now", cinders)]/cpu[fmt.Sprint("base", cinders)])
		})
	}
	for _, p := range programs(b) {
		if few, many := cpu[p.name+"100"], cpu[p.name+"500"]; few > 0 && many > 0 {
			results.report(b, p.name+"-growth", many/few)
		}
	}
}

// newCinder returns a Cinder with one pod for each service. It has a message queue of its own,
// because a change of one Cinder wakes the others that share its message queue.
func newCinder(b *testing.B, namespace string, number int) *v1alpha1.Cinder {
	b.Helper()
	c := harness.Cinder(namespace, fmt.Sprintf("cinder-%d", number), "edge-1")
	c.Spec.API = &v1alpha1.APISpec{Deployment: &v1alpha1.DeploymentSpec{Replicas: ptr.To[int32](1)}}
	c.Spec.Messaging.SecretRef.Name = c.Name + "-rabbit"
	lab.Targets["edge-1"].Create(b, &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Name: c.Name + "-rabbit", Namespace: namespace},
		StringData: map[string]string{"transport_url": "rabbit://cinder:secret@rabbitmq.openstack.svc:5672/" + namespace + "-" + c.Name},
	})
	return c
}

// deploy creates a Cinder with one backend, without which no Cinder is Ready.
func deploy(b *testing.B, c *v1alpha1.Cinder) {
	b.Helper()
	lab.Hub.Create(b, c)
	lab.Hub.Create(b, harness.Backend(c, c.Name+"-nfs"))
}

func waitAllReady(b *testing.B, namespace string, want int) {
	b.Helper()
	harness.Eventually(b, fleetTimeout, fmt.Sprintf("%d Cinders are Ready", want), harness.Seldom(func(ctx context.Context) error {
		var list v1alpha1.CinderList
		if err := lab.Hub.Client.List(ctx, &list, client.InNamespace(namespace)); err != nil {
			return err
		}
		ready := 0
		for _, c := range list.Items {
			if meta.IsStatusConditionTrue(c.Status.Conditions, v1alpha1.ConditionReady) {
				ready++
			}
		}
		if ready < want {
			return fmt.Errorf("%d are", ready)
		}
		return nil
	}))
}

func passes(b *testing.B, op *harness.Operator) float64 {
	b.Helper()
	return op.Scrape(b).Sum("controller_runtime_reconcile_total", "controller", "cinder")
}

// waitIdle waits until the operator has nothing left to do but the regular passes, of which each Cinder
// has about one in a minute. Reading the metrics of a fleet costs the operator much CPU time, so
// waitIdle reads them seldom.
func waitIdle(b *testing.B, op *harness.Operator, cinders int) {
	b.Helper()
	last := 0.0
	for end := time.Now().Add(fleetTimeout); time.Now().Before(end); <-time.After(5 * time.Second) {
		now := passes(b, op)
		if last > 0 && now-last < float64(cinders)/4 {
			return
		}
		last = now
	}
	b.Fatalf("the operator still works after %s", fleetTimeout)
}

// cpuPerPass changes an annotation of every Cinder several times, and returns the CPU time of the
// operator in seconds for each pass that follows. It subtracts the CPU time of an idle operator.
func cpuPerPass(b *testing.B, op *harness.Operator, namespace string) float64 {
	b.Helper()
	var list v1alpha1.CinderList
	if err := lab.Hub.Client.List(b.Context(), &list, client.InNamespace(namespace)); err != nil {
		b.Fatal(err)
	}
	cpu := func() float64 { return op.Scrape(b).Sum("process_cpu_seconds_total") }
	used := cpu()
	<-time.After(idleTime)
	idle := (cpu() - used) / idleTime.Seconds()
	began, ran := time.Now(), passes(b, op)
	used = cpu()
	for round := range changesPerCinder {
		patch := client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"metadata":{"annotations":{"example.org/round":"%d-%d"}}}`, time.Now().UnixNano(), round))
		for i := range list.Items {
			if err := lab.Hub.Client.Patch(b.Context(), &list.Items[i], patch); err != nil {
				b.Fatal(err)
			}
		}
	}
	waitIdle(b, op, len(list.Items))
	return (cpu() - used - idle*time.Since(began).Seconds()) / (passes(b, op) - ran)
}

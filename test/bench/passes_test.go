// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package bench

import (
	"fmt"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

const (
	fleetTimeout = 20 * time.Minute
	// probeInterval is the time between two health probes of a Cinder.
	probeInterval = 30 * time.Second
	// changes is the number of passes that the benchmark causes, in all Cinders together.
	changes = 1500
)

// BenchmarkUnchangedPass measures a pass that finds nothing to do, beside few and beside many
// Cinders in the namespace, and the patches that a restarted operator sends. Each operator has its own
// lab, because it would replace the pods of the other one.
func BenchmarkUnchangedPass(b *testing.B) {
	const few, many = 100, 500
	// Older operators have no space for so many Cinders in one namespace.
	sizes := map[string][]int{"base": {few}, "now": {few, many}}
	base := map[int]float64{}
	for _, p := range programs(b) {
		b.Run(p.name, func(b *testing.B) {
			edge := startLab(b)
			ns := lab.Namespace(b, "passes", edge)
			op := p.start(b)
			var fleet []*v1alpha1.Cinder
			cpu := map[int]float64{}
			for _, size := range sizes[p.name] {
				for i := len(fleet); i < size; i++ {
					fleet = append(fleet, newCinder(b, ns, i))
					deploy(b, fleet[i])
				}
				waitAllReady(b, fleet)
				waitIdle(b, op, size)
				op.Stop(b)

				mark := edge.Mark(b)
				op = p.start(b)
				waitIdle(b, op, size)
				cpu[size] = cpuPerPass(b, op, fleet)
				patches := 0
				for _, r := range mark.Writes(b) {
					if r.Verb == "patch" && r.ObjectRef.Namespace == ns {
						patches++
					}
				}
				results.report(b, fmt.Sprint("ms/pass-", size), 1000*cpu[size])
				results.report(b, fmt.Sprint("patches/restart-", size), float64(patches)/float64(size))
				if base[size] > 0 {
					results.report(b, fmt.Sprint("now/base-", size), cpu[size]/base[size])
				}
			}
			if cpu[many] > 0 {
				results.report(b, "growth", cpu[many]/cpu[few])
			}
			base = cpu
		})
	}
}

// newCinder returns a Cinder with one pod for each service. It has a message queue of its own,
// because a change of one Cinder wakes the others that share its message queue.
func newCinder(b *testing.B, namespace string, number int) *v1alpha1.Cinder {
	b.Helper()
	return newCinderOn(b, lab.Targets["edge-1"], "edge-1", namespace, number)
}

// newCinderOn is newCinder for the registration target, which leads to server.
func newCinderOn(b *testing.B, server *harness.Cluster, target, namespace string, number int) *v1alpha1.Cinder {
	b.Helper()
	c := harness.Cinder(namespace, fmt.Sprintf("cinder-%d", number), target)
	c.Spec.API = &v1alpha1.APISpec{Deployment: &v1alpha1.DeploymentSpec{Replicas: new(int32(1))}}
	c.Spec.Messaging.SecretRef.Name = c.Name + "-rabbit"
	server.Create(b, &corev1.Secret{
		Name: c.Name + "-rabbit", Namespace: namespace,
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

// waitAllReady watches one Cinder after the other. Lists of all Cinders would slow the hub down.
func waitAllReady(b *testing.B, cinders []*v1alpha1.Cinder) {
	b.Helper()
	for _, c := range cinders {
		lab.WaitReady(b, fleetTimeout, c)
	}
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
		metrics := op.Scrape(b)
		// A pass that waits for the connection does not reach this step.
		now := metrics.Sum("cinder_operator_reconcile_duration_seconds_count", "sub_reconciler", "HPA")
		if last >= float64(cinders) && now-last < float64(cinders)/4 && metrics.Sum("workqueue_depth") == 0 {
			return
		}
		last = now
	}
	b.Fatalf("the operator still works after %s", fleetTimeout)
}

// load returns the CPU time and the passes of the operator per second, while work runs. It measures
// whole probe intervals, so that health probes have the same share in each measurement.
func load(b *testing.B, op *harness.Operator, work func()) (cpuRate, passRate float64) {
	b.Helper()
	// A scrape costs more in a larger fleet, so no scrape is between the two readings of the CPU time.
	ran := passes(b, op)
	began, used := time.Now(), op.CPUSeconds(b)
	work()
	<-time.After(probeInterval - time.Since(began)%probeInterval)
	seconds := time.Since(began).Seconds()
	cpuRate = (op.CPUSeconds(b) - used) / seconds
	return cpuRate, (passes(b, op) - ran) / seconds
}

// cpuPerPass changes an annotation of every Cinder several times. It returns the additional CPU time in
// seconds for each additional pass, compared with an idle operator.
func cpuPerPass(b *testing.B, op *harness.Operator, fleet []*v1alpha1.Cinder) float64 {
	b.Helper()
	idleCPU, idlePasses := load(b, op, func() {})
	busyCPU, busyPasses := load(b, op, func() {
		for range changes / len(fleet) {
			patch := client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"metadata":{"annotations":{"example.org/round":"%d"}}}`, time.Now().UnixNano()))
			for _, c := range fleet {
				if err := lab.Hub.Client.Patch(b.Context(), c, patch); err != nil {
					b.Fatal(err)
				}
			}
		}
	})
	b.Logf("%d Cinders: idle %.3f cores and %.1f passes/s, busy %.3f cores and %.1f passes/s", len(fleet), idleCPU, idlePasses, busyCPU, busyPasses)
	return (busyCPU - idleCPU) / (busyPasses - idlePasses)
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"context"
	"fmt"
	"maps"
	"os"
	"slices"
	"testing"
	"text/tabwriter"
	"time"

	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/volumes"
	corev1 "k8s.io/api/core/v1"
	quantity "k8s.io/apimachinery/pkg/api/resource"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// A round creates, attaches and deletes roundSize volumes at once, and reads a page.
const rounds, roundSize = 3, 10

// figures has the samples of each row of the benchmark's table.
type figures map[string][]float64

func (f figures) add(row string, value float64) { f[row] = append(f[row], value) }

func (f figures) median(row string) float64 {
	return slices.Sorted(slices.Values(f[row]))[len(f[row])/2]
}

// TestBenchmark compares a region on Ceph with the same image without the operator's settings for size and load.
// It checks no figure. `make bench-pods` runs it.
func TestBenchmark(t *testing.T) {
	if os.Getenv("CINDER_E2E_BENCH") == "" {
		t.Skip("`make bench-pods` runs this benchmark")
	}
	r := newRegion(t)
	specs := map[string]*v1alpha1.CinderSpec{"operator": r.cinder.Spec.DeepCopy(), "baseline": baseline(r.cinder.DeepCopy())}
	order := []string{"operator", "baseline"}
	for _, size := range []int{500, usualSize, largeSize} {
		r.grow(t, r.smallSQL, modelCeph, size)
		results := map[string]figures{order[0]: {}, order[1]: {}}
		r.measureRegion(t, size, results[order[0]], func() { r.kubectl(t, "delete", "pod", r.cephPod(t).Name) })
		r.measureRegion(t, size, results[order[1]], func() { r.changeTo(t, specs[order[1]]) })
		slices.Reverse(order)

		table := tabwriter.NewWriter(t.Output(), 0, 0, 2, ' ', 0)
		fmt.Fprintf(table, "%d VOLUMES\tOPERATOR\tBASELINE\tRATIO\n", size)
		for _, row := range slices.Sorted(maps.Keys(results["operator"])) {
			own, base := results["operator"].median(row), results["baseline"].median(row)
			fmt.Fprintf(table, "%s\t%.2f\t%.2f\t%.2f\n", row, own, base, own/base)
		}
		must(t, table.Flush())
	}
}

// baseline has no corrections and no memory limits, and Cinder's own defaults for the start, the periodic tasks and the pool.
func baseline(c *v1alpha1.Cinder) *v1alpha1.CinderSpec {
	modelSetup{uncorrected: true}.apply(c)
	maps.Copy(c.Spec.ExtraConfig["DEFAULT"], map[string]string{
		"init_host_max_objects_retrieval": "0", "periodic_interval": "60", "az_cache_duration": "3600", "backup_driver_stats_polling_interval": "60",
	})
	c.Spec.ExtraConfig["database"] = map[string]string{"max_overflow": "50"}
	unlimited := &v1alpha1.DeploymentSpec{Resources: &corev1.ResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceMemory: quantity.MustParse("1Gi")}}}
	c.Spec.API.Deployment.Resources = unlimited.Resources
	c.Spec.Scheduler, c.Spec.Volume = &v1alpha1.SchedulerSpec{Deployment: unlimited}, &v1alpha1.VolumeSpec{Deployment: unlimited}
	return &c.Spec
}

// changeTo holds the new pod of the Ceph backend until all others have started, so that they do not slow it down.
func (r *region) changeTo(t *testing.T, spec *v1alpha1.CinderSpec) {
	t.Helper()
	old := r.pods(t)
	delete(old, r.podsOf(t, render.ComponentReporter)[0].Name)
	place := func(labels map[string]string) {
		harness.Change(t, r.lab.Hub, &v1alpha1.CinderBackend{ObjectMeta: named(modelCeph)}, func(b *v1alpha1.CinderBackend) {
			b.Spec.Deployment = &v1alpha1.BackendDeploymentSpec{NodeSelector: labels}
		})
	}
	place(map[string]string{"lab/absent": "true"})
	harness.Change(t, r.lab.Hub, r.cinder, func(c *v1alpha1.Cinder) { c.Spec = *spec.DeepCopy() })
	harness.Eventually(t, timeout, "the other pods are new and ready", harness.Seldom(func(context.Context) error {
		for name, pod := range r.pods(t) {
			if starts := pod.Spec.NodeName != "" && !isReady(*pod); starts || old[name] != nil {
				return fmt.Errorf("%s is not", name)
			}
		}
		return nil
	}))
	place(nil)
}

// measureRegion measures the pod that start gives the Ceph backend, and then some load.
func (r *region) measureRegion(t *testing.T, size int, into figures, start func()) {
	t.Helper()
	start()
	peaks, component := r.watchMemory(t), render.VolumeComponent(modelCeph)
	harness.Eventually(t, time.Hour, "the backend is ready", harness.Seldom(func(context.Context) error {
		for _, pod := range r.pods(t) {
			if pod.Labels[render.LabelComponent] == component && isReady(*pod) {
				into.add("start until ready, s", time.Since(pod.Status.ContainerStatuses[0].State.Running.StartedAt.Time).Seconds())
				into.add("start, CPU s", cpuOf(t, pod).Seconds())
				return nil
			}
		}
		return fmt.Errorf("%s has no ready pod", component)
	}))
	r.waitReady(t)
	for range rounds {
		r.measureRound(t, size, into)
	}
	into.add("memory of the volume service, MiB", float64(peaks()[component]))
	into.add("memory of the API, MiB", float64(peaks()[render.ComponentAPI]))
}

func (r *region) measureRound(t *testing.T, size int, into figures) {
	t.Helper()
	pods := r.pods(t)
	cpu := func() (total time.Duration) {
		for _, pod := range pods {
			total += cpuOf(t, pod)
		}
		return total
	}
	seconds := func(name string, count float64, work func()) float64 {
		before, began := cpu(), time.Now()
		work()
		into.add(name+", CPU s", (cpu()-before).Seconds()/count)
		return time.Since(began).Seconds() / count
	}
	var made []resource
	into.add("creates per second", 1/seconds("create", roundSize, func() {
		made = r.createAtOnce(t, roundSize, func(int) volumes.CreateOpts { return volumes.CreateOpts{VolumeType: modelCeph} })
	}))
	into.add("attachments per second", 1/seconds("attachment", roundSize, func() {
		atOnce(t, roundSize, func(i int) error { return r.attachAndDetach(t.Context(), made[i].id) })
	}))
	r.deleteAtOnce(t, made)
	into.add("page, s", seconds("page", 1, func() {
		var answer struct{ Volumes []state }
		_, err := r.apiVersion("3.70").Get(t.Context(), r.api.ServiceURL("volumes", "detail")+"?all_tenants=1", &answer, nil) //nolint:bodyclose // Get closes it
		if err != nil || len(answer.Volumes) != min(size, 1000) {
			t.Fatalf("the page has %d volumes, and the error is %v", len(answer.Volumes), err)
		}
	}))
}

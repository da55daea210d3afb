// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"text/tabwriter"
	"time"

	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/volumes"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/volumetypes"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

const (
	// restTime is how long the pods are measured at rest.
	restTime = time.Minute
	// A round creates and deletes roundSize volumes at once, and then reads one of them roundReads times.
	rounds, roundSize, roundReads = 5, 20, 30
)

// figures has a value for each row of the benchmark's table.
type figures map[string]float64

// The rows of the table.
const (
	firstVolume  = "from the apply to the first volume, s"
	untilReady   = "from the apply to Ready, s"
	podsAtRest   = "CPU of the pods at rest, millicores"
	cinderAtRest = "of that, Cinder's own processes"
	restRatio    = "CPU of the pods against Cinder's own"
	restartGap   = "restart of a volume service: longest wait for a volume, s"
	restartTime  = "restart of a volume service: until it is ready, s"
	createRate   = "creates per second"
	deleteRate   = "deletes per second"
	operationCPU = "CPU of the pods for a create and a delete, ms"
	readLatency  = "latency of a read of a volume, ms"
)

var benchRows = []string{
	firstVolume, untilReady, podsAtRest, cinderAtRest, restRatio, restartGap, restartTime, createRate, deleteRate, operationCPU, readLatency,
}

// TestBenchmark compares the pods of this operator with those of another, and with and without corrections.
// It checks no figure. `make bench-pods` runs it.
func TestBenchmark(t *testing.T) {
	base := os.Getenv("CINDER_BENCH_BASE")
	if base == "" {
		t.Skip("`make bench-pods` runs this benchmark")
	}
	f, operator := newSmallLab(t, harness.Options{}, withModelQuotas)
	operator.Stop(t)
	f.exportFolder, f.cinder.Spec.VolumeTypes = f.cinder.Namespace, nil
	f.startCeph(t)
	nfs, ceph := harness.Backend(f.cinder, modelNFS), harness.Backend(f.cinder, modelCeph)
	ceph.Spec.Type, ceph.Spec.NFS = v1alpha1.CinderBackendTypeRBD, nil
	ceph.Spec.RBD = &v1alpha1.RBDBackendSpec{RBDPoolSpec: f.smallPool(t, "volumes")}
	backups := f.modelBackups(t, true)
	// Version 0.2.0 refuses the network of IPv6.
	ceph.Spec.RBD.Networks, backups.Spec.RBD.Networks = ceph.Spec.RBD.Networks[:1], backups.Spec.RBD.Networks[:1]
	manifest := []client.Object{f.cinder.DeepCopy(), nfs, ceph, backups}

	results := map[string]figures{"base": {}, "tree": {}, "uncorrected": {}}
	if !t.Run("tree", func(t *testing.T) {
		l := f.measurePods(t, manifest, results["tree"])
		old := f.pods(t)
		delete(old, f.podsOf(t, render.ComponentReporter)[0].Name)
		harness.Change(t, f.lab.Hub, f.cinder, modelSetup{uncorrected: true}.apply)
		harness.Eventually(t, timeout, "the pods have no corrections", harness.Seldom(func(ctx context.Context) error { return l.replaced(ctx, old) }))
		l.waitServices(t)
		l.client(t, projectOf(t)).measureLoad(t, results["uncorrected"])
		f.uninstall(t, manifest)
	}) {
		return
	}
	f.lab.UseOperator(base)
	t.Run("base", func(t *testing.T) { f.measurePods(t, manifest, results["base"]) })
	printFigures(t, results)
}

// uninstall deletes the Cinder with its backends, and empties its database.
func (f *fixture) uninstall(t *testing.T, manifest []client.Object) {
	t.Helper()
	for _, obj := range manifest {
		must(t, f.lab.Hub.Client.Delete(t.Context(), obj))
	}
	harness.Eventually(t, timeout, "the Cinder and its pods are gone", harness.Seldom(func(ctx context.Context) error {
		if pods, err := f.listPods(ctx); err != nil || len(pods) > 0 {
			return errors.Join(err, fmt.Errorf("%d pods are left", len(pods)))
		}
		return f.lab.AreGone(ctx, manifest...)
	}))
	f.smallSQL(t, "DROP DATABASE cinder; CREATE DATABASE cinder")
}

// measurePods starts the operator, applies a Cinder, and measures it.
func (f *fixture) measurePods(t *testing.T, manifest []client.Object, into figures) *modelLab {
	t.Helper()
	f.lab.StartOperator(t, "--default-image-pull-policy=IfNotPresent")
	began := time.Now()
	for _, obj := range manifest {
		must(t, f.lab.Hub.Client.Create(t.Context(), obj.DeepCopyObject().(client.Object)))
	}
	first := f.awaitFirstVolume(t)
	into[firstVolume] = time.Since(began).Seconds()
	f.waitReady(t)
	into[untilReady] = time.Since(began).Seconds()
	f.logStarts(t, began)
	f.delete(t, first)

	l := f.asModelLab(t, modelSetup{replicas: 1})
	user := l.client(t, projectOf(t))
	user.measureLoad(t, into)
	before := f.cpuOfPods(t)
	time.Sleep(restTime) // the measurement itself
	var pods, own time.Duration
	for name, now := range f.cpuOfPods(t) {
		used := cpuTime{now.pod - before[name].pod, now.cinder - before[name].cinder}
		t.Logf("at rest, %s uses %v, and Cinder's processes in it %v", name, used.pod.Round(time.Millisecond), used.cinder)
		pods, own = pods+used.pod, own+used.cinder
	}
	into[podsAtRest], into[cinderAtRest] = 1000*pods.Seconds()/restTime.Seconds(), 1000*own.Seconds()/restTime.Seconds()
	into[restRatio] = pods.Seconds() / own.Seconds()
	user.measureRestart(t, into)
	return l
}

// awaitFirstVolume asks for a volume as soon as the API answers, and again if that one fails.
func (f *fixture) awaitFirstVolume(t *testing.T) (first resource) {
	t.Helper()
	harness.Eventually(t, timeout, "the API creates a type", harness.Seldom(func(ctx context.Context) error {
		opts := volumetypes.CreateOpts{Name: modelNFS, ExtraSpecs: map[string]string{"volume_backend_name": modelNFS}}
		return volumetypes.Create(ctx, f.api, opts).Err
	}))
	harness.Eventually(t, timeout, "the first volume", func(context.Context) error {
		v := f.requestVolume(t, modelNFS, volumes.CreateOpts{})
		harness.Eventually(t, timeout, "the volume leaves creating", harness.Seldom(func(context.Context) error {
			if f.get(t, v.resource).Status == "creating" {
				return fmt.Errorf("%v is not ready", v)
			}
			return nil
		}))
		if status := f.get(t, v.resource).Status; status != "available" {
			t.Logf("an early volume is %s", status)
			must(t, volumes.Delete(t.Context(), f.api, v.id, nil).Err)
			return fmt.Errorf("%v is %s", v, status)
		}
		first = v.resource
		return nil
	})
	return first
}

// logStarts shows where the time of an installation or a restart goes.
func (f *fixture) logStarts(t *testing.T, began time.Time) {
	t.Helper()
	pods, err := f.listPods(t.Context())
	must(t, err)
	slices.SortFunc(pods, func(a, b corev1.Pod) int { return a.CreationTimestamp.Compare(b.CreationTimestamp.Time) })
	for _, pod := range pods {
		i := slices.IndexFunc(pod.Status.Conditions, func(c corev1.PodCondition) bool { return c.Type == corev1.PodReady })
		if created := pod.CreationTimestamp.Sub(began); i >= 0 && created > -time.Second {
			t.Logf("%s: created after %.0f s, ready or ended after %.0f s", pod.Name, created.Seconds(), pod.Status.Conditions[i].LastTransitionTime.Sub(began).Seconds())
		}
	}
}

// measureRestart creates one volume after the other while their service restarts.
func (f *fixture) measureRestart(t *testing.T, into figures) {
	t.Helper()
	component := render.VolumeComponent(modelNFS)
	old, began := f.podsOf(t, component)[0].Name, time.Now()
	f.kubectl(t, "rollout", "restart", "deployment/"+render.VolumeName(f.cinder.Name, modelNFS))
	var made []resource
	for ready := false; !ready; {
		asked := time.Now()
		made = append(made, f.createVolume(t, modelNFS).resource)
		into[restartGap] = max(into[restartGap], time.Since(asked).Seconds())
		for name, pod := range f.pods(t) {
			ready = ready || name != old && pod.Labels[render.LabelComponent] == component && isReady(*pod)
		}
	}
	into[restartTime] = time.Since(began).Seconds()
	f.logStarts(t, began)
	f.delete(t, made...)
}

// measureLoad gives the median of several rounds. The first one only warms the services up.
func (f *fixture) measureLoad(t *testing.T, into figures) {
	t.Helper()
	values := map[string][]float64{}
	for round := range rounds + 1 {
		before := f.cpuOfPods(t)
		ids, failures := make([]string, roundSize), make([]error, roundSize)
		atOnce := func(unfinished string, request func(i int) error) float64 {
			began := time.Now()
			var all sync.WaitGroup
			for i := range ids {
				all.Go(func() { failures[i] = request(i) })
			}
			all.Wait()
			must(t, errors.Join(failures...))
			f.awaitCount(t, unfinished, 0)
			return roundSize / time.Since(began).Seconds()
		}
		creates := atOnce("status=creating", func(i int) error {
			v, err := volumes.Create(t.Context(), f.api, volumes.CreateOpts{Size: 1, VolumeType: modelNFS}, nil).Extract()
			ids[i] = v.ID
			return err
		})
		f.awaitCount(t, "status=available", roundSize)
		created := f.cpuOfPods(t)
		began := time.Now()
		for range roundReads {
			must(t, volumes.Get(t.Context(), f.api, ids[0]).Err)
		}
		latency := time.Since(began).Seconds() * 1000 / roundReads
		read := f.cpuOfPods(t)
		deletes := atOnce("", func(i int) error { return volumes.Delete(t.Context(), f.api, ids[i], nil).Err })
		var used time.Duration
		for name, now := range f.cpuOfPods(t) {
			used += created[name].pod - before[name].pod + now.pod - read[name].pod
		}
		for row, value := range (figures{createRate: creates, deleteRate: deletes, operationCPU: used.Seconds() * 1000 / roundSize, readLatency: latency}) {
			if round > 0 {
				values[row] = append(values[row], value)
			}
		}
	}
	for row, all := range values {
		slices.Sort(all)
		into[row] = all[len(all)/2]
		t.Logf("%s: from %.1f to %.1f", row, all[0], all[len(all)-1])
	}
}

// awaitCount waits until the project has this many volumes that match a query.
func (f *fixture) awaitCount(t *testing.T, query string, want int) {
	t.Helper()
	harness.Eventually(t, timeout, fmt.Sprintf("%d volumes match %q", want, query), harness.Seldom(func(ctx context.Context) error {
		var answer struct{ Volumes []state }
		_, err := f.api.Get(ctx, f.api.ServiceURL("volumes")+"?"+query, &answer, nil) //nolint:bodyclose // Get closes it
		if err == nil && len(answer.Volumes) != want {
			err = fmt.Errorf("there are %d", len(answer.Volumes))
		}
		return err
	}))
}

func printFigures(t *testing.T, results map[string]figures) {
	t.Helper()
	table := tabwriter.NewWriter(t.Output(), 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "\tBASE\tTHIS TREE\tAGAINST THE BASE\tWITHOUT CORRECTIONS\tAGAINST THAT")
	for _, row := range benchRows {
		base, tree := results["base"][row], results["tree"][row]
		cells := []string{row, fmt.Sprintf("%.2f\t%.2f\t%.2f times", base, tree, tree/base), "\t"}
		if off, measured := results["uncorrected"][row]; measured {
			cells[2] = fmt.Sprintf("%.2f\t%.2f times", off, tree/off)
		}
		fmt.Fprintln(table, strings.Join(cells, "\t"))
	}
	must(t, table.Flush())
	text, err := json.MarshalIndent(results, "", "  ")
	must(t, err)
	must(t, os.WriteFile(os.Getenv("CINDER_BENCH_RESULTS"), text, 0o600))
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"sync"
	"testing"
	"text/tabwriter"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
)

// measurement describes all pods of one component.
type measurement struct {
	// memory is the highest sample. It and limit are in bytes.
	memory, limit int64
	// starts has the time from the start of each container until it was ready, or the run time of a Job.
	starts    map[types.UID]time.Duration
	oomKilled bool
}

// measure samples the pods of the Cinder until the test ends, and then prints a table. The test fails
// if a process comes close to its default memory limit.
func (f *fixture) measure(t *testing.T) {
	t.Helper()
	if os.Getenv("CINDER_E2E_RUNNING") != "" {
		return // the pods have started before this test
	}
	components := map[string]*measurement{}
	var sampler sync.WaitGroup
	sampler.Go(func() {
		wait.UntilWithContext(t.Context(), func(ctx context.Context) {
			pods, _ := f.listPods(ctx) // a failed read only costs one sample
			for _, pod := range pods {
				name := pod.Labels[render.LabelComponent]
				if pod.Spec.Containers[0].Resources.Limits.Memory().Value() == v1alpha1.DefaultMigrationMemory {
					name += " with migrateTo"
				}
				if components[name] == nil {
					components[name] = &measurement{starts: map[types.UID]time.Duration{}}
				}
				components[name].sample(&pod)
			}
		}, 2*time.Second)
	})
	t.Cleanup(func() {
		sampler.Wait()
		table := tabwriter.NewWriter(t.Output(), 0, 0, 2, ' ', 0)
		fmt.Fprintln(table, "COMPONENT\tMEMORY\tLIMIT\tSTARTS\tFASTEST\tSLOWEST")
		for _, name := range slices.Sorted(maps.Keys(components)) {
			m := components[name]
			if m.oomKilled || m.memory > m.limit*4/5 {
				t.Errorf("%s needs more than 80 %% of its default memory limit (OOMKilled: %t)", name, m.oomKilled)
			}
			if m.memory == 0 {
				t.Errorf("the test could not read the memory of %s", name)
			}
			if starts := slices.Sorted(maps.Values(m.starts)); len(starts) > 0 {
				fmt.Fprintf(table, "%s\t%d MiB\t%d MiB\t%d\t%s\t%s\n", name, m.memory>>20, m.limit>>20, len(starts), starts[0], starts[len(starts)-1])
			}
		}
		if len(components) == 0 {
			t.Error("the test has found no pods")
		}
		if err := table.Flush(); err != nil {
			t.Error(err)
		}
	})
}

func (m *measurement) sample(pod *corev1.Pod) {
	m.memory, m.limit = max(m.memory, memoryOf(pod)), pod.Spec.Containers[0].Resources.Limits.Memory().Value()
	for _, c := range pod.Status.ContainerStatuses {
		if ended := cmp.Or(c.State.Terminated, c.LastTerminationState.Terminated); ended != nil && ended.Reason == "OOMKilled" {
			m.oomKilled = true
		}
		job := pod.Spec.RestartPolicy != corev1.RestartPolicyAlways
		switch {
		case job && pod.Status.Phase == corev1.PodSucceeded && c.State.Terminated != nil:
			m.starts[pod.UID] = c.State.Terminated.FinishedAt.Sub(c.State.Terminated.StartedAt.Time)
		case !job && c.Ready && c.State.Running != nil && m.starts[pod.UID] == 0:
			m.starts[pod.UID] = time.Since(c.State.Running.StartedAt.Time).Truncate(time.Second)
		}
	}
}

// anonymousMemory finds the memory that the kernel cannot reclaim, in both versions of control groups.
var anonymousMemory = regexp.MustCompile(`(?m)^(?:total_rss|anon) (\d+)$`)

// memoryOf returns the memory of all processes of a pod, or 0 if the pod does not run.
func memoryOf(pod *corev1.Pod) int64 {
	for _, hierarchy := range []string{"/sys/fs/cgroup/memory", "/sys/fs/cgroup"} {
		stat, _ := os.ReadFile(filepath.Join(hierarchy, groupOf(pod), "memory.stat"))
		if found := anonymousMemory.FindSubmatch(stat); found != nil {
			size, _ := strconv.ParseInt(string(found[1]), 10, 64)
			return size
		}
	}
	return 0
}

func groupOf(pod *corev1.Pod) string {
	return filepath.Join(labGroup(), pod.Spec.NodeName, "kubepods/burstable/pod"+string(pod.UID))
}

// watchMemory samples the pods until the first call of its result, which gives the most MiB of each component.
func (f *fixture) watchMemory(t *testing.T) func() map[string]int64 {
	ctx, stop := context.WithCancel(t.Context())
	peaks := map[string]int64{}
	var sampler sync.WaitGroup
	sampler.Go(func() {
		var pods []corev1.Pod
		var listed time.Time
		wait.UntilWithContext(ctx, func(ctx context.Context) {
			if time.Since(listed) > 3*time.Second {
				pods, _ = f.listPods(ctx) // a failed read only costs some samples
				listed = time.Now()
			}
			for _, pod := range pods {
				if name := pod.Labels[render.LabelComponent]; pod.DeletionTimestamp == nil {
					peaks[name] = max(peaks[name], memoryOf(&pod)>>20)
				}
			}
		}, 200*time.Millisecond)
	})
	return func() map[string]int64 {
		stop()
		sampler.Wait()
		return peaks
	}
}

// cpuOf returns the CPU time that a running pod has used since its start.
func cpuOf(t *testing.T, pod *corev1.Pod) (used time.Duration) {
	t.Helper()
	// The two versions of control groups have different files.
	if _, err := fmt.Sscan(textOf("/sys/fs/cgroup/cpuacct", groupOf(pod), "cpuacct.usage"), &used); err == nil {
		return used
	}
	var microseconds int64
	_, err := fmt.Sscanf(textOf("/sys/fs/cgroup", groupOf(pod), "cpu.stat"), "usage_usec %d", &microseconds)
	must(t, err)
	return time.Duration(microseconds) * time.Microsecond
}

// textOf returns the content of a file of the kernel. It is empty if the process or the group has gone.
func textOf(path ...string) string {
	text, _ := os.ReadFile(filepath.Join(path...))
	return string(text)
}

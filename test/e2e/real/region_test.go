// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"context"
	"fmt"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/gophercloud/gophercloud/v2"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/volumes"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// This is the case of `make test-real`.
func TestSmallCinder_WorksWithTheDefaults(t *testing.T) {
	r := newRegion(t)
	t.Run("the API refuses other callers", r.refusesOtherCallers)
	r.check(t, "a backup and its restore", func(t *testing.T) { r.backUpAndRestore(t, modelNFS) })
	r.check(t, "a large backend restarts", func(t *testing.T) { r.restartsWith(t, 2*usualSize) })
	r.check(t, "volumes from one image", func(t *testing.T) { r.createsFromAnImage(t, modelCeph, 10) })
	t.Run("the hub counts the results", func(t *testing.T) {
		waitCounted(t, r.operator, 1, creationsMetric, "backend", modelNFS, "kind", "backup", "result", "succeeded")
		waitCounted(t, r.operator, 0, creationsMetric, "result", "failed")
	})
	r.check(t, "a silent backend", r.servesBesideASilentBackend)
}

// This is the case of `make e2e-region`.
func TestRegion(t *testing.T) {
	const burst = 50
	r := newRegion(t)
	r.check(t, "a large backend restarts", func(t *testing.T) { r.restartsWith(t, largeSize) })
	for _, backend := range []string{modelCeph, modelNFS} {
		r.check(t, "volumes from one image on "+backend, func(t *testing.T) { r.createsFromAnImage(t, backend, burst) })
		r.check(t, "other bursts on "+backend, func(t *testing.T) { r.servesEachKindAtOnce(t, backend, burst) })
	}
	r.check(t, "backups and restores", func(t *testing.T) { r.backsUpAtOnce(t, burst) })
	r.check(t, "uploads", func(t *testing.T) { r.uploadsAtOnce(t, burst) })
	t.Run("no false alarm at the broker", r.missesNoHeartbeat)
	r.check(t, "large images", r.createsFromALargeImage)
	r.check(t, "a reimage", r.reimagesOnlyWithoutSnapshots)
	r.check(t, "deletion of a reimaged source", r.deletesAReimagedSource)
	r.check(t, "deletion of a backup in a foreign pool", r.deletesABackupInAForeignPool)
	r.check(t, "deletion of a chain of backups", r.keepsOneSnapshotForBackups)
	r.check(t, "deletion in full pools", r.deletesInFullPools)
	r.check(t, "an image that does not fit", r.refusesALargeImage)
	t.Run("a kill for memory", r.namesAKillForMemory)
}

// region is a small Cinder with the default resources, a backend on NFS and one on Ceph, backups on Ceph, and Glance.
type region struct {
	*fixture
	images   *gophercloud.ServiceClient
	operator *harness.Operator
}

// missesNoHeartbeat checks that the broker has not taken a busy service for a dead one.
func (r *region) missesNoHeartbeat(t *testing.T) {
	log := r.kubectl(t, "--namespace", metav1.NamespaceDefault, "exec", "--quiet", "rabbitmq", "--", "sh", "-c", "cat /var/log/rabbitmq/*.log")
	if !strings.Contains(log, "accepting AMQP connection") || strings.Contains(log, "missed heartbeats") {
		t.Errorf("the log of the broker has no connection, or a missed heartbeat:\n%s", log)
	}
}

func newRegion(t *testing.T) *region {
	t.Helper()
	const glanceURL = "http://" + glanceIP + ":9292"
	f, operator := newSmallLab(t, harness.Options{}, func(c *v1alpha1.Cinder) {
		c.Spec.GlanceEndpoint = glanceURL
		c.Spec.VolumeTypes = []v1alpha1.VolumeTypeSpec{{Name: modelNFS, Backend: modelNFS}, {Name: modelCeph, Backend: modelCeph}}
		c.Spec.ExtraConfig = map[string]map[string]string{"DEFAULT": {"quota_volumes": "500", "quota_snapshots": "500", "quota_backups": "500"}}
	})
	f.exportFolder = f.cinder.Namespace
	f.lab.Hub.Create(t, f.cinder)
	f.kubectl(t, "run", "glance", "--image", "registry.example.org/lab/glance:1", "--command", "--",
		"bash", "-c", command(t, "cat", "testdata/storage-node/glance.sh"))
	f.kubectl(t, "expose", "pod", "glance", "--port", "9292", "--cluster-ip", glanceIP)
	f.startCeph(t)
	nfs, ceph := f.modelBackends(t)
	f.lab.Hub.Create(t, nfs)
	f.lab.Hub.Create(t, ceph)
	f.lab.Hub.Create(t, f.modelBackups(t, toCeph))
	l := f.asModelLab(t, modelSetup{replicas: 1})
	l.waitServices(t)
	f.waitSetUp(t, v1alpha1.ConditionVolumeTypesReady)
	f.waitReady(t)
	images := &gophercloud.ServiceClient{ProviderClient: &gophercloud.ProviderClient{HTTPClient: redialing()}, Endpoint: glanceURL + "/v2/"}
	return &region{l.client(t, projectOf(t)), images, operator}
}

var kills = regexp.MustCompile(`(?m)^oom_kill \d+$`)

// check runs a case in which no process may be killed for its memory, and no API container may restart.
func (r *region) check(t *testing.T, name string, test func(*testing.T)) {
	t.Helper()
	t.Run(name, func(t *testing.T) {
		// With version 1 of control groups, the status of a pod does not show the kill of a child process.
		counters := func() string { return fmt.Sprint(kills.FindString(textOf("/proc/vmstat")), r.apiContainers(t)) }
		before, peaks := counters(), r.watchMemory(t)
		defer func() {
			t.Logf("the highest memory in MiB: %v", peaks())
			if after := counters(); after != before {
				t.Errorf("the kills of the machine and the API containers have changed from %s to %s", before, after)
			}
		}()
		test(t)
	})
}

func (r *region) cephPod(t *testing.T) *corev1.Pod {
	t.Helper()
	return r.podsOf(t, render.VolumeComponent(modelCeph))[0]
}

// restartsWith sends requests while the backend has no process.
func (r *region) restartsWith(t *testing.T, size int) {
	r.grow(t, r.smallSQL, modelCeph, size)
	old, began := r.createVolume(t, modelCeph), time.Now()
	r.kubectl(t, "delete", "pod", r.cephPod(t).Name)
	added := r.requestVolume(t, modelCeph, volumes.CreateOpts{})
	must(t, r.attachAndDetach(t.Context(), old.id))
	r.waitStatus(t, "available", added.resource)
	t.Logf("with %d volumes, the backend serves %s after the deletion of its pod", size, time.Since(began).Round(time.Second))
	r.delete(t, old.resource, added.resource)
	r.waitReady(t)
}

func (r *region) servesBesideASilentBackend(t *testing.T) {
	silent := r.createAtOnce(t, 14, func(int) volumes.CreateOpts { return volumes.CreateOpts{VolumeType: modelCeph} })
	other := r.createVolume(t, modelNFS)
	signalMonitor := func(signal string) {
		r.exec(t, "ceph-0", "bash", "-c", `for p in /proc/[0-9]*; do [[ $(<$p/comm) == ceph-mon ]] && kill -$0 ${p#/proc/}; done; true`, signal)
	}
	results := make(chan error, len(silent))
	var requests sync.WaitGroup
	defer requests.Wait()
	func() {
		signalMonitor("STOP")
		defer signalMonitor("CONT")
		for _, v := range silent {
			requests.Go(func() { results <- r.attachAndDetach(t.Context(), v.id) })
		}
		r.waitStatus(t, "reserved", silent...)
		must(t, r.attachAndDetach(t.Context(), other.id))
		if len(results) > 0 {
			t.Errorf("the other backend was served only after %d requests for the silent one had ended", len(results))
		}
	}()
	for range silent {
		must(t, <-results)
	}
}

func (r *region) namesAKillForMemory(t *testing.T) {
	r.exec(t, r.cephPod(t).Name, "sh", "-c", `python3 -c 'b"x" * (1 << 30)' >/dev/null 2>&1 &`)
	harness.Eventually(t, timeout, "the status names the kill", harness.Seldom(func(context.Context) error {
		found := r.status(t).MemoryKills
		if len(found) != 1 || found[0].Workload != "volume-"+modelCeph || !strings.Contains(found[0].Message, "resources.limits.memory") {
			return fmt.Errorf("it has %+v", found)
		}
		t.Log(found[0].Message)
		return nil
	}))
	r.waitReady(t)
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/gophercloud/gophercloud/v2"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/volumes"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

const (
	// namedWithin limits the time until the hub shows a fault within Cinder, or its repair.
	namedWithin = 2 * time.Minute
	// unreadyWithin limits the time until the hub shows that a service sends no heartbeat.
	unreadyWithin = 90 * time.Second
	// reporterMemory is the most that the reporter may use.
	reporterMemory = 100 << 20
)

// healthy are the conditions of a Cinder whose report shows no fault.
var healthy = []harness.Want{
	{Type: v1alpha1.ConditionServicesUp, Status: metav1.ConditionTrue},
	{Type: v1alpha1.ConditionVolumesHealthy, Status: metav1.ConditionTrue},
	{Type: v1alpha1.ConditionUpgradeable, Status: metav1.ConditionTrue},
}

func isFalseFor(condition, reason, message string) harness.Want {
	return harness.Want{Type: condition, Status: metav1.ConditionFalse, Reason: reason, Message: message}
}

// expectSince waits until the Cinder has the conditions, and logs the time since began. All have the same deadline.
func (f *fixture) expectSince(t *testing.T, began time.Time, limit time.Duration, wants ...harness.Want) {
	t.Helper()
	for _, want := range wants {
		f.lab.WaitFor(t, limit-time.Since(began), f.cinder, want)
		c := meta.FindStatusCondition(f.cinder.Status.Conditions, want.Type)
		t.Logf("within %s: %s=%s, %s: %s", time.Since(began).Round(time.Second), c.Type, c.Status, c.Reason, c.Message)
	}
}

// expectService waits until a CinderBackend shows a state and a capacity.
func (f *fixture) expectService(t *testing.T, name string, want v1alpha1.ServiceState) {
	t.Helper()
	harness.Eventually(t, namedWithin, name+" is "+string(want), harness.Seldom(func(ctx context.Context) error {
		var backend v1alpha1.CinderBackend
		if err := f.lab.Hub.Client.Get(ctx, client.ObjectKey{Namespace: f.cinder.Namespace, Name: name}, &backend); err != nil {
			return err
		}
		state, capacity := backend.Status.Service, backend.Status.Capacity
		// The scheduler says nothing about a disabled backend.
		known := want == v1alpha1.ServiceDisabled || capacity != nil && capacity.Size != nil && capacity.Size.Sign() > 0 && capacity.FullPercent != nil
		if state != want || !known {
			return fmt.Errorf("it is %q, with the capacity %+v", state, capacity)
		}
		return nil
	}))
}

// runPlugin runs `kubectl cinder` on the hub.
func (f *fixture) runPlugin(t *testing.T, args string) ([]byte, error) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), timeout)
	defer cancel()
	cmd := exec.CommandContext(ctx, f.lab.Root("_output", "bin", "kubectl-cinder"), strings.Fields(args)...)
	cmd.Env = append(os.Environ(), "KUBECONFIG="+f.lab.Path("kubeconfig"))
	out, err := cmd.CombinedOutput()
	t.Logf("$ kubectl cinder %s\n%s", args, out)
	return out, err
}

// expectHealthy runs `kubectl cinder health`. The exports are folders, and so are as full as the disk of the machine.
func (f *fixture) expectHealthy(t *testing.T) {
	t.Helper()
	onlyFullExports := regexp.MustCompile(`^Warning: \d findings?\n(\nWarning: backend nfs-. .* is \d+% full.*\nNext: .*\n)+$`)
	if out, err := f.runPlugin(t, "health"); err != nil && !onlyFullExports.Match(out) {
		t.Errorf("the Cinder is not healthy: %v", err)
	}
}

// plugin is runPlugin with a check: the output must match each regular expression.
func (f *fixture) plugin(t *testing.T, args string, succeeds bool, patterns ...string) {
	t.Helper()
	out, err := f.runPlugin(t, args)
	if (err == nil) != succeeds {
		t.Errorf("the error is %v; want success: %t", err, succeeds)
	}
	for _, pattern := range patterns {
		if !regexp.MustCompile(pattern).Match(out) {
			t.Errorf("the output does not match %q", pattern)
		}
	}
}

// testsItself runs `kubectl cinder test`, which must leave no volume, volume type or Job.
func (f *fixture) testsItself(t *testing.T, succeeds bool, patterns ...string) {
	t.Helper()
	const rows = "SELECT id FROM cinder.volumes WHERE NOT deleted ORDER BY id; SELECT name FROM cinder.volume_types WHERE NOT deleted ORDER BY name"
	before := f.sql(t, rows)
	f.plugin(t, "test cinder -n "+namespace, succeeds, patterns...)
	if after := f.sql(t, rows); after != before {
		t.Errorf("Cinder has these volumes and types:\n%s\nwant:\n%s", after, before)
	}
	harness.Eventually(t, time.Minute, "the Job of the test is gone", harness.Seldom(func(context.Context) error {
		if left := f.kubectl(t, "get", "jobs,pods", "--output", "name"); strings.Contains(left, "/cinder-test-") {
			return fmt.Errorf("the namespace has:\n%s", left)
		}
		return nil
	}))
}

func (f *fixture) showsThatItWorks(t *testing.T) {
	f.expectSince(t, time.Now(), namedWithin, healthy...)
	var passed []string
	for _, name := range backends {
		f.expectService(t, name, v1alpha1.ServiceUp)
		passed = append(passed, name+" +Passed")
	}
	f.expectHealthy(t)
	f.testsItself(t, true, passed...)

	url := f.serviceURL(t, render.ReporterName(f.cinder.Name)) + "/report"
	for _, headers := range []map[string]string{nil, {"X-Report-Token": "wrong"}} {
		_, err := new(gophercloud.ProviderClient).Request(t.Context(), http.MethodGet, url, &gophercloud.RequestOpts{MoreHeaders: headers}) //nolint:bodyclose // Request closes it
		if !gophercloud.ResponseCodeIs(err, http.StatusForbidden) {
			t.Errorf("with the headers %v, the error of the report is %v, want status 403", headers, err)
		}
	}
}

// The fault lasts for longer than a scheduler waits before it restarts.
func (f *fixture) namesAReadOnlyDatabase(t *testing.T) {
	before := f.pods(t)
	readOnly := isFalseFor(v1alpha1.ConditionServicesUp, v1alpha1.ReasonDatabaseReadOnly, "")
	func() {
		began := time.Now()
		f.sql(t, "SET GLOBAL read_only = 1")
		defer f.sql(t, "SET GLOBAL read_only = 0")
		f.expectSince(t, began, unreadyWithin, readOnly)
		for _, condition := range []string{v1alpha1.ConditionSchedulerReady, v1alpha1.ConditionVolumeServicesReady, v1alpha1.ConditionBackupServiceReady} {
			f.expectSince(t, began, unreadyWithin, isFalse(condition, "cannot write its heartbeat to database cinder"))
		}
		f.plugin(t, "health", false, "read-only")
		f.lab.HoldsFor(t, 3*time.Minute-time.Since(began), f.cinder, readOnly, isFalse(v1alpha1.ConditionReady, ""))
	}()
	f.expectRepaired(t, time.Now())
	f.expectSameProcesses(t, before)
}

// expectRepaired waits until the hub shows no fault, and checks that Cinder works then.
func (f *fixture) expectRepaired(t *testing.T, since time.Time) {
	t.Helper()
	f.expectSince(t, since, namedWithin, harness.Want{Type: v1alpha1.ConditionReady, Status: metav1.ConditionTrue})
	f.expectSince(t, since, namedWithin, healthy...)
	f.expectNewVolumes(t)
}

// The process hangs while database and broker work. Nobody repairs it.
func (f *fixture) restartsASchedulerWithoutHeartbeat(t *testing.T) {
	before, pod := f.pods(t), f.podsOf(t, render.ComponentScheduler)[0]
	began := time.Now()
	// The brackets keep grep from finding itself.
	f.exec(t, pod.Name, "sh", "-c", `kill -STOP $(grep -lxz '/.*/cinder-schedule[r]' /proc/[0-9]*/cmdline | cut -d / -f 3)`)
	f.expectSince(t, began, unreadyWithin, isFalse(v1alpha1.ConditionSchedulerReady, "heartbeat: "),
		isFalseFor(v1alpha1.ConditionServicesUp, v1alpha1.ReasonServiceDown, "the scheduler"))
	f.plugin(t, "health", false, "heartbeat")

	restarts := pod.Status.ContainerStatuses[0].RestartCount
	harness.Eventually(t, timeout, "the scheduler restarts", harness.Seldom(func(context.Context) error {
		if f.target.Get(t, client.ObjectKeyFromObject(pod), pod); pod.Status.ContainerStatuses[0].RestartCount == restarts {
			return fmt.Errorf("it has restarted %d times, as before", restarts)
		}
		return nil
	}))
	t.Logf("the scheduler restarts after %s", time.Since(began).Round(time.Second))
	f.expectRepaired(t, time.Now())
	before[pod.Name] = pod
	f.expectSameProcesses(t, before)
}

// No probe of a pod can see these faults. They are independent, so they share their waits.
func (f *fixture) namesFaultsWithinCinder(t *testing.T) {
	const (
		foreignHost = "former@rbd1"
		backupRows  = "SELECT COUNT(*) FROM cinder.services WHERE NOT deleted AND `binary` = 'cinder-backup'"
	)
	if n := f.sql(t, backupRows); n != "1" {
		t.Fatalf("Cinder has %s backup services, want 1", n)
	}
	f.lab.Hub.Delete(t, &v1alpha1.CinderBackupBackend{ObjectMeta: named("nfs-backups")})
	removed := time.Now()

	stuck, stranded := f.createVolume(t, "nfs-b"), f.createVolume(t, "nfs-b")
	change := func(v volume, columns string) {
		f.sql(t, "UPDATE cinder.volumes SET "+columns+" WHERE id = '"+v.id+"'")
	}
	large := f.requestVolume(t, "rbd-a", volumes.CreateOpts{Size: 100})
	f.waitStatus(t, "available", large.resource)
	// The size of a pool without a quota changes a little, and with it the limit of 20 times the size.
	quota := func(bytes string) {
		f.exec(t, "ceph-0", "ceph", "osd", "pool", "set-quota", "volumes", "max_bytes", bytes)
	}

	began := time.Now()
	quota("4G")
	f.changeService(t, "disable-log-reason", "nfs-a")
	change(stuck, "status = 'attaching', updated_at = UTC_TIMESTAMP() - INTERVAL 11 MINUTE")
	change(stranded, "status = 'deleting', host = '"+foreignHost+"#rbd1'")
	f.sql(t, "INSERT INTO cinder.services (uuid, host, `binary`, topic, report_count, disabled, deleted, updated_at, rpc_current_version, object_current_version) "+
		"SELECT UUID(), '"+foreignHost+"', `binary`, topic, 1, 0, 0, UTC_TIMESTAMP() - INTERVAL 2 DAY, rpc_current_version, object_current_version "+
		"FROM cinder.services WHERE NOT deleted AND host = 'cinder@nfs-b'")
	f.expectSince(t, began, namedWithin,
		isFalseFor(v1alpha1.ConditionServicesUp, v1alpha1.ReasonServiceDisabled, "nfs-a is disabled"),
		isFalseFor(v1alpha1.ConditionUpgradeable, v1alpha1.ReasonStaleServices, foreignHost),
		isFalseFor(v1alpha1.ConditionVolumesHealthy, v1alpha1.ReasonVolumesStranded, "1 volume on "+foreignHost),
		isFalse(v1alpha1.ConditionVolumesHealthy, "1 volume in attaching"),
		isFalse(v1alpha1.ConditionServicesUp, "rbd-a has reached its limit"),
		isFalse(v1alpha1.ConditionServicesUp, "cinder freeze-host cinder@nfs-a && cinder thaw-host cinder@nfs-a"))
	f.expectService(t, "nfs-a", v1alpha1.ServiceDisabled)
	f.expectService(t, "nfs-b", v1alpha1.ServiceUp)
	f.expectService(t, "rbd-a", v1alpha1.ServiceFull)
	f.waitReady(t)
	f.plugin(t, "health", false, "nfs-a is disabled", "rbd-a has reached its limit", "1 volume on "+foreignHost, "1 volume in attaching", "stale service")
	f.testsItself(t, false, "nfs-a +Failed", "nfs-b +Passed", "rbd-a +Failed")

	began = time.Now()
	f.delete(t, large.resource)
	// These are the steps that the conditions and the runbooks name.
	f.changeService(t, "freeze", "nfs-a")
	f.changeService(t, "thaw", "nfs-a")
	manage := []string{"cinder-manage", "--config-file", render.SharedConf}
	f.exec(t, "deployment/cinder-scheduler", append(manage, "volume", "update_host", "--currenthost", foreignHost+"#rbd1", "--newhost", "cinder@nfs-b#nfs-b")...)
	f.exec(t, "deployment/cinder-scheduler", append(manage, "volume", "update_service")...)
	f.exec(t, "deployment/cinder-scheduler", append(manage, "service", "remove", "cinder-volume", foreignHost)...)
	for _, v := range []volume{stuck, stranded} {
		if err := volumes.ResetStatus(t.Context(), f.api, v.id, volumes.ResetStatusOpts{Status: "available"}).Err; err != nil {
			t.Fatal(err)
		}
	}
	f.expectRepaired(t, began)
	quota("0")
	f.delete(t, stuck.resource, stranded.resource)
	f.expectHealthy(t)

	harness.Eventually(t, timeout, "the row of the backup service is gone", harness.Seldom(func(context.Context) error {
		if n := f.sql(t, backupRows); n != "0" {
			return fmt.Errorf("there are %s", n)
		}
		return nil
	}))
	t.Logf("the row of the backup service is gone within %s", time.Since(removed).Round(time.Second))

	memory := memoryOf(f.podsOf(t, render.ComponentReporter)[0])
	t.Logf("the reporter uses %d MiB", memory>>20)
	if memory == 0 || memory > reporterMemory {
		t.Errorf("want at most %d MiB", reporterMemory>>20)
	}
}

// changeService calls an action of the API for a volume service. In Debian's Cinder, the actions enable and
// disable change nothing.
func (f *fixture) changeService(t *testing.T, action, backend string) {
	t.Helper()
	body := map[string]string{"host": "cinder@" + backend}
	if action == "disable-log-reason" {
		body["binary"], body["disabled_reason"] = "cinder-volume", "disks are replaced"
	}
	if _, err := f.api.Put(t.Context(), f.api.ServiceURL("os-services", action), body, nil, &gophercloud.RequestOpts{OkCodes: []int{http.StatusOK}}); err != nil { //nolint:bodyclose // Put closes it
		t.Fatal(err)
	}
}

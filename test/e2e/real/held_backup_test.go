// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"syscall"
	"testing"
	"time"

	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/backups"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// backupFile returns the file of a backup on the small Cinder's NFS export whose name has the suffix.
func (f *fixture) backupFile(b backup, suffix string) (string, error) {
	found, err := filepath.Glob(f.lab.Path("exports", "nfs.example.org", smallBackups, "*", "*", b.id, "*"+suffix))
	if err != nil || len(found) != 1 {
		return "", errors.Join(err, fmt.Errorf("backup %s has the files %q that end in %s, want one", b.id, found, suffix))
	}
	return found[0], nil
}

// holdBackup starts a backup that cannot end before release is called. The backup is incremental, so
// it reads the list of checksums of its parent. It gets this list through a named pipe.
func (f *fixture) holdBackup(t *testing.T, parent backup) (b backup, release func()) {
	t.Helper()
	f.waitStatus(t, "available", parent.resource, parent.source.resource)
	path, err := f.backupFile(parent, "_sha256file")
	if err != nil {
		t.Fatal(err)
	}
	list, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(os.Rename(path, path+".kept"), syscall.Mkfifo(path, 0o600), os.Chown(path, cinderUser, cinderUser)); err != nil {
		t.Fatal(err)
	}
	f.fill(t, parent.source)
	b = f.backUp(t, parent.source, backups.CreateOpts{Incremental: true})
	var pipe *os.File
	// Opening the pipe fails while it has no reader.
	harness.Eventually(t, timeout, "the backup opens the pipe", func(context.Context) (err error) {
		pipe, err = os.OpenFile(path, os.O_WRONLY|syscall.O_NONBLOCK, 0)
		return err
	})
	t.Cleanup(func() { _ = pipe.Close() }) // release may have closed it
	return b, func() {
		t.Helper()
		if err := pipe.SetWriteDeadline(time.Now().Add(timeout)); err != nil {
			t.Fatal(err)
		}
		_, err := pipe.Write(list)
		if err := errors.Join(err, pipe.Close(), os.Rename(path+".kept", path)); err != nil {
			t.Fatalf("let the backup continue: %v", err)
		}
	}
}

// restartStoragePods makes a change that restarts the volume service of a backend and the backup
// service. It returns their old pods.
func (f *fixture) restartStoragePods(t *testing.T, backend string) (volumePod, backupPod *corev1.Pod) {
	t.Helper()
	volumePod, backupPod = f.podsOf(t, render.VolumeComponent(backend))[0], f.podsOf(t, render.ComponentBackup)[0]
	harness.Change(t, f.lab.Hub, f.cinder, func(c *v1alpha1.Cinder) {
		shorter := &v1alpha1.DeploymentSpec{PreStopSleepSeconds: new(int64(1))}
		c.Spec.Volume, c.Spec.Backup = &v1alpha1.VolumeSpec{Deployment: shorter}, &v1alpha1.BackupSpec{Deployment: shorter}
	})
	return volumePod, backupPod
}

// restartsAfterABackup checks spec.maintenance.waitForIdle. It returns the backup for which the change has waited.
func (f *fixture) restartsAfterABackup(t *testing.T, operator *harness.Operator, parent backup) backup {
	t.Helper()
	harness.Change(t, f.lab.Hub, f.cinder, func(c *v1alpha1.Cinder) { c.Spec.Maintenance = &v1alpha1.MaintenanceSpec{WaitForIdle: "1h"} })
	reported := func(want float64) func(context.Context) error {
		return harness.Seldom(func(context.Context) error {
			running := operator.Scrape(t).OfCinder(f.cinder).Of("cinder_operator_work_in_flight", "kind", "backup")
			if len(running) != 1 || running[0].Value != want {
				return fmt.Errorf("the metric is %v", running)
			}
			return nil
		})
	}
	// The change follows the start of the backup at once, so the hub still has this report.
	f.waitStatus(t, "available", parent.resource)
	harness.Eventually(t, timeout, "the hub has a report without a running backup", reported(0))
	before := f.pods(t)
	b, release := f.holdBackup(t, parent)
	volumePod, backupPod := f.restartStoragePods(t, b.source.backend)

	waits := []harness.Want{
		isFalseFor(v1alpha1.ConditionUpToDate, v1alpha1.ReasonWaitingForIdle, ""),
		{Type: v1alpha1.ConditionReady, Status: metav1.ConditionTrue},
	}
	f.expectSince(t, time.Now(), time.Minute, waits...)
	harness.Eventually(t, timeout, "the hub has a report with the backup", reported(1))
	f.lab.HoldsFor(t, 12*time.Second, f.cinder, waits...)
	want := []string{render.VolumeComponent(b.source.backend), render.ComponentBackup}
	if change := f.status(t).Change; !change.Waits() || !slices.Equal(change.Restarts, want) {
		t.Errorf("status.change is %+v, want a waiting change that restarts %v", change, want)
	}
	if now := f.pods(t); len(now) != len(before) {
		t.Errorf("%d pods run while the change waits, want %d", len(now), len(before))
	}
	f.expectSameProcesses(t, before)

	release()
	f.waitStatus(t, "available", b.resource)
	f.expectSince(t, time.Now(), timeout, harness.Want{Type: v1alpha1.ConditionUpToDate, Status: metav1.ConditionTrue})
	f.target.WaitGone(t, timeout, volumePod)
	f.target.WaitGone(t, timeout, backupPod)
	f.waitReady(t)
	return b
}

// At its end, a backup calls the volume service. In this rollout, that service stays away for longer
// than Cinder's rpc_response_timeout, and the backup service is shutting down.
func TestFaults_BackupWaitsForItsVolumeService(t *testing.T) {
	const responseTimeout = time.Minute
	f, _ := newSmallCinder(t)
	b, release := f.holdBackup(t, f.startBackup(t, smallBackend))
	node := &corev1.Node{Name: f.podsOf(t, render.ComponentBackup)[0].Spec.NodeName}
	harness.Change(t, f.target, node, func(n *corev1.Node) { n.Spec.Unschedulable = true })
	volumePod, backupPod := f.restartStoragePods(t, smallBackend)
	f.target.WaitGone(t, timeout, volumePod)
	if f.target.Get(t, client.ObjectKeyFromObject(backupPod), backupPod); backupPod.DeletionTimestamp == nil {
		t.Fatal("the rollout has not deleted the pod of the backup service")
	}

	release()
	harness.Eventually(t, timeout, "the backup has written its last file", harness.Seldom(func(context.Context) error {
		_, err := f.backupFile(b, "_metadata")
		return err
	}))
	harness.Consistently(t, responseTimeout+20*time.Second, "the backup waits", harness.Seldom(func(context.Context) error {
		if now := f.get(t, b.resource); now.Status != "creating" {
			return fmt.Errorf("it is %+v", now)
		}
		return nil
	}))

	harness.Change(t, f.target, node, func(n *corev1.Node) { n.Spec.Unschedulable = false })
	f.waitStatus(t, "available", b.resource)
	f.target.WaitGone(t, timeout, backupPod)
	f.waitReady(t)
	f.restoreAndDelete(t, b)
}

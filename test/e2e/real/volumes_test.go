// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/gophercloud/gophercloud/v2"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/backups"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/volumes"

	"c5c3.io/cinder-operator/test/testutil/harness"
)

// resource is a volume, a snapshot or a backup in the Cinder API.
type resource struct{ collection, id string }

type volume struct {
	resource
	backend string
}

func (v volume) onCeph() bool { return strings.HasPrefix(v.backend, "rbd-") }

// ceph returns the pod of the Ceph cluster that has the volume.
func (v volume) ceph() string {
	if v.backend == backend2 {
		return ceph2
	}
	return ceph1
}

func (v volume) pool() string {
	if v.backend == "rbd-b" {
		return "archive"
	}
	return "volumes"
}

// storageName returns the name of a volume on its storage.
func (f *fixture) storageName(v volume) string {
	if templates := f.cinder.Spec.NameTemplates; templates != nil {
		return fmt.Sprintf(string(templates.Volume), v.id)
	}
	return "volume-" + v.id
}

// state has fields of all three kinds of resources.
type state struct {
	ID, Name, Status string
	FailReason       string `json:"fail_reason"`
	Size             int
	Encrypted        bool
	Container        string
	IsIncremental    bool   `json:"is_incremental"`
	Host             string `json:"os-vol-host-attr:host"`
}

// backend returns the backend of a volume, if it has the usual names.
func (s state) backend() string {
	_, pool, _ := strings.Cut(s.Host, "#")
	return pool
}

// gone is the status of a resource that does not exist.
const gone = "gone"

func (f *fixture) get(t *testing.T, r resource) state {
	t.Helper()
	var answer struct{ Volume, Snapshot, Backup state }
	harness.Eventually(t, timeout, fmt.Sprint("read ", r), harness.Seldom(func(ctx context.Context) error {
		_, err := f.api.Get(ctx, f.api.ServiceURL(r.collection, r.id), &answer, nil) //nolint:bodyclose // Get closes it
		if gophercloud.ResponseCodeIs(err, http.StatusNotFound) {
			return nil
		}
		return err
	}))
	return cmp.Or(answer.Volume, answer.Snapshot, answer.Backup, state{Status: gone})
}

// userMessages returns the reasons for failures that Cinder gives the owner of a resource.
func (f *fixture) userMessages(t *testing.T, r resource) string {
	t.Helper()
	var answer any
	if _, err := f.apiVersion("3.5").Get(t.Context(), f.api.ServiceURL("messages")+"?resource_uuid="+r.id, &answer, nil); err != nil { //nolint:bodyclose // Get closes it
		return "cannot read the messages: " + err.Error()
	}
	return fmt.Sprint(answer)
}

// waitStatus waits until the resources have a status. An error status ends the test.
func (f *fixture) waitStatus(t *testing.T, status string, resources ...resource) {
	t.Helper()
	for _, r := range resources {
		harness.Eventually(t, timeout, fmt.Sprint(r, " is ", status), harness.Seldom(func(context.Context) error {
			now := f.get(t, r)
			if strings.HasPrefix(now.Status, "error") {
				t.Fatalf("%s: %+v\n%s", r.collection, now, f.userMessages(t, r))
			}
			if now.Status != status {
				return fmt.Errorf("its status is %s", now.Status)
			}
			return nil
		}))
	}
}

// waitBackupEnd returns a backup when it has succeeded or failed.
func (f *fixture) waitBackupEnd(t *testing.T, b resource) state {
	t.Helper()
	var now state
	harness.Eventually(t, timeout, fmt.Sprint("the end of ", b), harness.Seldom(func(context.Context) error {
		if now = f.get(t, b); now.Status == "creating" {
			return fmt.Errorf("its status is %s", now.Status)
		}
		return nil
	}))
	return now
}

func (f *fixture) delete(t *testing.T, resources ...resource) {
	t.Helper()
	for _, r := range resources {
		if _, err := f.api.Delete(t.Context(), f.api.ServiceURL(r.collection, r.id), nil); err != nil { //nolint:bodyclose // Delete closes it
			t.Fatal(err)
		}
	}
	f.waitStatus(t, gone, resources...)
}

func (f *fixture) expectAllAvailable(t *testing.T) {
	t.Helper()
	var answer struct{ Volumes, Backups []state }
	for _, collection := range []string{"volumes", "backups"} {
		if _, err := f.api.Get(t.Context(), f.api.ServiceURL(collection, "detail"), &answer, nil); err != nil { //nolint:bodyclose // Get closes it
			t.Fatal(err)
		}
	}
	for _, s := range slices.Concat(answer.Volumes, answer.Backups) {
		if s.Status != "available" {
			t.Errorf("a volume or a backup is not available: %+v", s)
		}
	}
}

// requestVolume asks for a volume, by default of 1 GiB, and does not wait for it.
func (f *fixture) requestVolume(t *testing.T, backend string, opts volumes.CreateOpts) volume {
	t.Helper()
	opts.Size, opts.VolumeType, opts.AvailabilityZone = cmp.Or(opts.Size, 1), backend, zones[backend]
	api := f.api
	if opts.BackupID != "" {
		api = f.apiVersion("3.47")
	}
	v, err := volumes.Create(t.Context(), api, opts, nil).Extract()
	if err != nil {
		t.Fatal(err)
	}
	return volume{resource{"volumes", v.ID}, backend}
}

func (f *fixture) cloneOf(t *testing.T, source volume) volume {
	t.Helper()
	clone := f.requestVolume(t, source.backend, volumes.CreateOpts{SourceVolID: source.id})
	f.waitStatus(t, "available", clone.resource)
	return clone
}

func (f *fixture) createVolume(t *testing.T, backend string) volume {
	t.Helper()
	v := f.requestVolume(t, backend, volumes.CreateOpts{})
	f.waitStatus(t, "available", v.resource)
	return v
}

// expectNewVolumes creates and deletes a volume with each driver.
func (f *fixture) expectNewVolumes(t *testing.T) {
	t.Helper()
	both := []resource{f.requestVolume(t, "nfs-a", volumes.CreateOpts{}).resource, f.requestVolume(t, "rbd-a", volumes.CreateOpts{}).resource}
	f.waitStatus(t, "available", both...)
	f.delete(t, both...)
}

// backup remembers the data that it must contain.
type backup struct {
	resource
	source   volume
	checksum string
}

// startBackup creates a volume with data, and starts its backup.
func (f *fixture) startBackup(t *testing.T, backend string) backup {
	t.Helper()
	source := f.createVolume(t, backend)
	f.fill(t, source)
	return f.backUp(t, source, backups.CreateOpts{})
}

// backUp starts a backup of a volume.
func (f *fixture) backUp(t *testing.T, source volume, opts backups.CreateOpts) backup {
	t.Helper()
	checksum := f.checksum(t, source)
	opts.VolumeID = source.id
	b, err := backups.Create(t.Context(), f.api, opts).Extract()
	if err != nil {
		t.Fatal(err)
	}
	return backup{resource{"backups", b.ID}, source, checksum}
}

// restoreAndDelete restores each backup into a new volume and compares the data. Then it deletes the
// backups and their volumes.
func (f *fixture) restoreAndDelete(t *testing.T, all ...backup) {
	t.Helper()
	restored := make([]volume, len(all))
	for i, b := range all {
		f.waitStatus(t, "available", b.resource, b.source.resource)
		restored[i] = f.requestVolume(t, b.source.backend, volumes.CreateOpts{BackupID: b.id})
	}
	for i, b := range all {
		f.waitStatus(t, "available", restored[i].resource, b.resource)
		f.expectChecksum(t, restored[i], b.checksum)
		f.delete(t, b.resource)
		f.delete(t, b.source.resource, restored[i].resource)
	}
}

func (f *fixture) expectChecksum(t *testing.T, v volume, want string) {
	t.Helper()
	if got := f.checksum(t, v); got != want {
		t.Errorf("volume %s on %s has the checksum %s, want %s", v.id, v.backend, got, want)
	}
}

// backUpAndRestore takes a volume on each backend through its whole life.
func (f *fixture) backUpAndRestore(t *testing.T, backends ...string) {
	t.Helper()
	var all []backup
	for _, backend := range backends {
		all = append(all, f.startBackup(t, backend))
	}
	f.midway(t)
	f.restoreAndDelete(t, all...)
}

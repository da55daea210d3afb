// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"context"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/gophercloud/gophercloud/v2"

	"c5c3.io/cinder-operator/test/testutil/harness"
)

// stored is a snapshot or a backup, with the content that it must have.
type stored struct {
	resource
	disk
	name string
	// source is the volume of a backup, and began the time of its request.
	source *modelVolume
	began  time.Time
}

// modelVolume is a volume with the content that it must have.
type modelVolume struct {
	volume
	disk
	name       string
	encrypted  bool
	attachment string
	snapshots  []stored
	// files has the offsets of the guest's files, with the newest one last.
	files []int
}

func (v *modelVolume) volumeType() string {
	if v.encrypted {
		return v.backend + encryptedSuffix
	}
	return v.backend
}

// counts says how often each kind of event has happened.
type counts map[string]int

func (c counts) String() string {
	var parts []string
	for _, event := range slices.Sorted(maps.Keys(c)) {
		parts = append(parts, fmt.Sprintf("%s: %d", event, c[event]))
	}
	return strings.Join(parts, ", ")
}

// model does each step with the real Cinder, and compares the volumes of that step with its own. It
// has a project of its own. The log of the test is the sequence of the steps.
type model struct {
	*fixture
	t *testing.T
	// target and slowBackups are only for slow backups. slowBackups limits those of all models.
	target      backupTarget
	slowBackups chan struct{}
	// sparing is for many models at once, whose polls and reads would take most of the CPU time.
	sparing bool

	volumes []*modelVolume
	// givenUp has the volumes that a step beside a slow backup has left in an error.
	givenUp []*modelVolume
	// backups are available, and failed are in an error.
	backups, failed []stored
	// restored has the IDs of the backups that have been compared.
	restored []string
	// overlapping is set while a slow backup runs. Cinder may then refuse each step, or end it in an error.
	overlapping bool
	names       int
	counts      counts
}

func (m *model) name(kind string) string {
	m.names++
	return fmt.Sprint(kind, m.names)
}

func (m *model) logf(format string, arguments ...any) {
	m.t.Helper()
	if m.overlapping {
		format = "| " + format
	}
	m.t.Logf("%s "+format, append([]any{time.Now().UTC().Format(time.TimeOnly)}, arguments...)...)
}

type object = map[string]any

// accepted sends a request. It returns false if Cinder gives an allowed refusal.
func (m *model) accepted(method, path string, opts *gophercloud.RequestOpts, allowed string) bool {
	m.t.Helper()
	opts.OkCodes = []int{http.StatusOK, http.StatusAccepted, http.StatusNoContent}
	_, err := m.apiVersion("3.54").Request(m.t.Context(), method, m.api.ServiceURL(path), opts) //nolint:bodyclose // Request closes it
	if err == nil {
		return true
	}
	// Cinder refuses a revert with status 409 if the volume or the snapshot is busy.
	if !gophercloud.ResponseCodeIs(err, http.StatusBadRequest) && !gophercloud.ResponseCodeIs(err, http.StatusConflict) {
		m.t.Fatal(err)
	}
	listed := allowed != noRefusal && strings.Contains(err.Error(), allowed)
	if !listed && !m.overlapping {
		m.t.Fatal(err)
	}
	_, reason, _ := strings.Cut(err.Error(), `"message": `)
	m.logf("  refused: %s", strings.TrimRight(reason, "}\n"))
	m.counts["refusals"]++
	return false
}

// post returns the ID in the answer. ok is false after an allowed refusal.
func (m *model) post(path string, body object, allowed string) (id string, ok bool) {
	m.t.Helper()
	var answer struct{ Volume, Snapshot, Backup, Attachment, Restore reply }
	opts := &gophercloud.RequestOpts{JSONBody: body}
	if !strings.HasSuffix(path, "/action") {
		opts.JSONResponse = &answer
	}
	ok = m.accepted(http.MethodPost, path, opts, allowed)
	return answer.Volume.ID + answer.Snapshot.ID + answer.Backup.ID + answer.Attachment.ID + answer.Restore.VolumeID, ok
}

func (m *model) action(v *modelVolume, name string, arguments object, allowed string) bool {
	m.t.Helper()
	_, ok := m.post("volumes/"+v.id+"/action", object{name: arguments}, allowed)
	return ok
}

func (m *model) remove(path, allowed string) bool {
	m.t.Helper()
	return m.accepted(http.MethodDelete, path, &gophercloud.RequestOpts{}, allowed)
}

func (m *model) await(r resource, reached func(state) bool) (now state) {
	m.t.Helper()
	harness.Eventually(m.t, timeout, fmt.Sprint("wait for ", r), harness.Seldom(func(context.Context) error {
		if now = m.get(m.t, r); reached(now) {
			return nil
		}
		if m.sparing {
			time.Sleep(time.Second)
		}
		return fmt.Errorf("its status is %s", now.Status)
	}))
	return now
}

// settle waits until a resource has this status or an error. A slow backup may keep it in backing-up.
func (m *model) settle(r resource, status string) state {
	m.t.Helper()
	return m.await(r, func(now state) bool {
		held := m.overlapping && now.Status == "backing-up"
		return now.Status == status || now.Status == gone || isError(now.Status) || held
	})
}

// read makes the edits first. On Ceph, Cinder starts a program for each connection, and its answer is always the same.
func (m *model) read(v *modelVolume, edits ...edit) disk {
	m.t.Helper()
	if m.sparing && v.onCeph() {
		return m.readConnected(m.t, v.volume, connection{Name: v.pool() + "/" + m.storageName(v.volume)}, edits)
	}
	return m.readDisk(m.t, v.volume, edits...)
}

// awaitRest waits for the end of a step. ok is false if the volume cannot be read.
func (m *model) awaitRest(v *modelVolume) (now state, ok bool) {
	m.t.Helper()
	status := "available"
	if v.attachment != "" {
		status = "in-use"
	}
	now = m.settle(v.resource, status)
	if now.Status == gone || isError(now.Status) {
		m.giveUp(v, now)
		return now, false
	}
	for _, s := range v.snapshots {
		if now := m.settle(s.resource, "available"); now.Status == gone || isError(now.Status) {
			m.t.Fatalf("%s of %s is %+v", s.name, v.name, now)
		}
	}
	// On NFS, Cinder can refuse to connect a volume during its backup.
	return now, now.Status != "backing-up" || v.onCeph()
}

// checkSource is check after a step that only reads the volume. The next edit compares it too.
func (m *model) checkSource(v *modelVolume) {
	m.t.Helper()
	if m.sparing {
		m.awaitRest(v)
	} else {
		m.check(v)
	}
}

// check waits for the end of a step. The volume must then have its content, or one of the alternatives.
func (m *model) check(v *modelVolume, alternatives ...disk) {
	m.t.Helper()
	now, ok := m.awaitRest(v)
	if !ok {
		return
	}
	got := m.read(v)
	if m.compare(v, got, alternatives...); now.Size != got.gib() {
		m.t.Fatalf("%s has %d GiB in the API, and %d bytes on its storage", v.name, now.Size, got.Size)
	}
}

// compare lets the sequence go on with the bytes that the volume has.
func (m *model) compare(v *modelVolume, got disk, alternatives ...disk) {
	m.t.Helper()
	m.counts["comparisons"]++
	matches := func(want disk) bool {
		// The LUKS header counts towards the size after some operations, and not after others.
		if v.encrypted && got.gib() == want.gib() {
			want.Size = got.Size
		}
		return got.equal(want)
	}
	if !matches(v.disk) && !slices.ContainsFunc(alternatives, matches) {
		m.counts["wrong contents"]++
		wrong := got.wrongBlocks(v.disk)
		m.t.Errorf("wrong content: %s (%s on %s) has %d bytes, want %d; %d blocks of 64 KiB differ, first %v",
			v.name, v.id, v.backend, got.Size, v.Size, len(wrong), wrong[:min(len(wrong), 10)])
	}
	v.disk = got
}

// add checks a volume that Cinder is creating. It returns nil after an allowed error.
func (m *model) add(id string, content disk) *modelVolume {
	m.t.Helper()
	v := &modelVolume{resource: resource{"volumes", id}, disk: content, name: m.name("v")}
	now := m.settle(v.resource, "available")
	if now.Status != "available" {
		m.giveUp(v, now)
		return nil
	}
	m.volumes = append(m.volumes, v)
	v.backend, v.encrypted = now.backend(), now.Encrypted
	m.logf("  gives %s on %s (%s)", v.name, v.backend, v.id)
	if v.encrypted && len(content.Blocks) == 0 {
		// A new volume has a LUKS header of its own.
		v.disk = v.edited([]edit{{length: objectSize}}, m.read(v))
	}
	m.check(v)
	return v
}

// giveUp fails the test, unless the step has run beside a slow backup.
func (m *model) giveUp(v *modelVolume, now state) {
	m.t.Helper()
	if !m.overlapping {
		m.t.Fatalf("%s is %+v\n%s", v.name, now, m.userMessages(m.t, v.resource))
	}
	m.logf("  fails: %s is %s", v.name, now.Status)
	m.counts["failed steps"]++
	m.forget(v)
	m.givenUp = append(m.givenUp, v)
}

func (m *model) forget(v *modelVolume) {
	m.volumes = slices.DeleteFunc(m.volumes, func(other *modelVolume) bool { return other == v })
}

func (m *model) exists(v *modelVolume) bool { return slices.Contains(m.volumes, v) }

// finish checks the volumes once more, and that nothing is left of them, not even a temporary object.
func (m *model) finish() {
	m.t.Helper()
	m.logf("check and delete everything")
	for _, v := range m.volumes {
		m.check(v)
	}
	// A child is newer than its parent.
	for _, b := range slices.Backward(m.allBackups()) {
		m.delete(m.t, b.resource)
	}
	for len(m.volumes) > 0 {
		m.deleteVolume(m.volumes[len(m.volumes)-1])
	}
	for _, v := range m.givenUp {
		if m.get(m.t, v.resource).Status != gone {
			m.remove("volumes/"+v.id+"?cascade=true&force=true", noRefusal)
		}
	}
	for _, collection := range []string{"volumes", "snapshots", "backups"} {
		harness.Eventually(m.t, timeout, "no "+collection+" are left", harness.Seldom(func(ctx context.Context) error {
			var left struct{ Volumes, Snapshots, Backups []state }
			_, err := m.api.Get(ctx, m.api.ServiceURL(collection, "detail"), &left, nil) //nolint:bodyclose // Get closes it
			if all := slices.Concat(left.Volumes, left.Snapshots, left.Backups); len(all) > 0 {
				return fmt.Errorf("%+v", all)
			}
			return err
		}))
	}
}

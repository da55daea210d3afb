// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"bufio"
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/gophercloud/gophercloud/v2"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/backups"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/volumes"
	"github.com/gophercloud/gophercloud/v2/openstack/compute/v2/servers"
	"github.com/gophercloud/gophercloud/v2/openstack/compute/v2/volumeattach"

	"c5c3.io/cinder-operator/test/testutil/harness"
)

const (
	// plainText starts each line that a guest writes.
	plainText = "plain-text-of-the-guest"
	// A guest counts in blocks of 4 KiB, and writes fillBlocks at a time.
	blocksPerMiB, fillBlocks = 256, 64
)

// guest is a server of Nova. It runs testdata/start/guest.sh.
type guest struct {
	cloud *cloud
	id    string
	// console is the address of its serial port.
	console string
}

// boot starts a server from the image, or from a disk.
func (c *cloud) boot(t *testing.T, disks ...servers.BlockDevice) *guest {
	t.Helper()
	opts := servers.CreateOpts{Name: "guest", FlavorRef: flavor, Networks: "none", AvailabilityZone: "nova", BlockDevice: disks}
	if len(disks) == 0 {
		opts.ImageRef = c.image
	}
	server, err := servers.Create(t.Context(), c.nova, opts, nil).Extract()
	must(t, err)
	g := &guest{cloud: c, id: server.ID}
	g.waitRunning(t)
	return g
}

var serialPort = regexp.MustCompile(`mode='bind' host='(.+?)' service='(\d+)'`)

func (g *guest) waitRunning(t *testing.T) {
	t.Helper()
	harness.Eventually(t, timeout, "the server is active", harness.Seldom(func(ctx context.Context) error {
		server, err := servers.Get(ctx, g.cloud.nova, g.id).Extract()
		must(t, err)
		if server.Status == "ERROR" {
			t.Fatalf("server %s: %+v", g.id, server.Fault)
		}
		if server.Status != "ACTIVE" {
			return fmt.Errorf("its status is %s", server.Status)
		}
		return nil
	}))
	port := serialPort.FindStringSubmatch(g.cloud.exec(t, "compute", "virsh", "dumpxml", g.id))
	if port == nil {
		t.Fatalf("server %s has no serial port", g.id)
	}
	g.console = net.JoinHostPort(port[1], port[2])
	g.await(t, "true")
}

// reboot makes Nova open the disks again, as it has stored them.
func (g *guest) reboot(t *testing.T) {
	t.Helper()
	must(t, servers.Reboot(t.Context(), g.cloud.nova, g.id, servers.RebootOpts{Type: servers.HardReboot}).Err)
	g.waitRunning(t)
}

func (g *guest) delete(t *testing.T) {
	t.Helper()
	must(t, servers.Delete(t.Context(), g.cloud.nova, g.id).Err)
	waitNotFound(t, "the server", func(ctx context.Context) error { return servers.Get(ctx, g.cloud.nova, g.id).Err })
}

func waitNotFound(t *testing.T, what string, get func(context.Context) error) {
	t.Helper()
	harness.Eventually(t, timeout, what+" is gone", harness.Seldom(func(ctx context.Context) error {
		if err := get(ctx); !gophercloud.ResponseCodeIs(err, http.StatusNotFound) {
			return cmp.Or(err, errors.New("it exists"))
		}
		return nil
	}))
}

// ask runs a function of guest.sh, and returns its output.
func (g *guest) ask(ctx context.Context, limit time.Duration, words ...any) (string, error) {
	conn, err := (&net.Dialer{Timeout: limit}).DialContext(ctx, "tcp", g.console)
	if err != nil {
		return "", err
	}
	defer conn.Close()
	if err := conn.SetDeadline(time.Now().Add(limit)); err != nil {
		return "", err
	}
	id := rand.Text()
	if _, err := fmt.Fprint(conn, "\n", id, " ", fmt.Sprintln(words...)); err != nil {
		return "", err
	}
	lines := bufio.NewScanner(conn)
	for lines.Scan() {
		if output, ok := strings.CutPrefix(lines.Text(), id+" 0 "); ok {
			return output, nil
		}
		if failure, ok := strings.CutPrefix(lines.Text(), id); ok {
			return "", fmt.Errorf("%v fails in the guest:%s", words, failure)
		}
	}
	return "", cmp.Or(lines.Err(), io.EOF)
}

func (g *guest) run(t *testing.T, words ...any) string {
	t.Helper()
	output, err := g.ask(t.Context(), time.Minute, words...)
	must(t, err)
	return output
}

// await repeats a function until it succeeds. A guest that starts loses its input.
func (g *guest) await(t *testing.T, words ...any) (output string) {
	t.Helper()
	harness.Eventually(t, 2*time.Minute, fmt.Sprint(words, " in the guest"), harness.Seldom(func(ctx context.Context) (err error) {
		output, err = g.ask(ctx, 5*time.Second, words...)
		return err
	}))
	return output
}

func (g *guest) attach(t *testing.T, v volume) {
	t.Helper()
	must(t, volumeattach.Create(t.Context(), g.cloud.nova, g.id, volumeattach.CreateOpts{VolumeID: v.id}).Err)
	harness.Eventually(t, timeout, fmt.Sprint(v, " is attached"), harness.Seldom(func(context.Context) error {
		status := g.cloud.get(t, v.resource).Status
		if status == "reserved" || status == "attaching" {
			return fmt.Errorf("its status is %s", status)
		}
		if status != "in-use" {
			t.Fatalf("Nova could not attach %v, which is %s", v, status)
		}
		return nil
	}))
	g.await(t, "size", v.id)
}

func (g *guest) detach(t *testing.T, v volume) {
	t.Helper()
	must(t, volumeattach.Delete(t.Context(), g.cloud.nova, g.id, v.id).Err)
	waitNotFound(t, "the attachment", func(ctx context.Context) error { return volumeattach.Get(ctx, g.cloud.nova, g.id, v.id).Err })
	g.cloud.waitStatus(t, "available", v.resource)
}

// size returns the blocks of a disk.
func (g *guest) size(t *testing.T, v volume) int {
	t.Helper()
	blocks, err := strconv.Atoi(g.run(t, "size", v.id))
	must(t, err)
	return blocks
}

// written has the checksums of a guest's data, by position.
type written map[int]string

// fill writes new data behind the image of the guest, and at the very end of the disk.
func (g *guest) fill(t *testing.T, v volume) written {
	t.Helper()
	data := written{}
	for _, position := range []int{64 * blocksPerMiB, g.size(t, v) - fillBlocks} {
		data[position] = g.run(t, "fill", v.id, position, plainText)
	}
	return data
}

func (g *guest) expect(t *testing.T, v volume, data written) {
	t.Helper()
	size := g.size(t, v)
	for position, want := range data {
		if position+fillBlocks > size {
			t.Fatalf("%v has only %d blocks, and had data at block %d", v, size, position)
		}
		if got := g.run(t, "checksum", v.id, position); got != want {
			t.Errorf("the guest reads the checksum %s at block %d of %v, want %s", got, position, v, want)
		}
	}
}

// check attaches a volume, compares its data, and detaches it.
func (g *guest) check(t *testing.T, v volume, data written) {
	t.Helper()
	g.cloud.waitStatus(t, "available", v.resource)
	g.attach(t, v)
	g.expect(t, v, data)
	g.detach(t, v)
}

// newDisk attaches a new volume of a type, and fills it.
func (g *guest) newDisk(t *testing.T, volumeType string) (volume, written) {
	t.Helper()
	v := g.cloud.createVolume(t, volumeType)
	g.attach(t, v)
	return v, g.fill(t, v)
}

// checkCopy creates a volume from a source, compares its data, and deletes it.
func (g *guest) checkCopy(t *testing.T, volumeType string, source volumes.CreateOpts, data written) {
	t.Helper()
	v := g.cloud.requestVolume(t, volumeType, source)
	g.check(t, v, data)
	g.cloud.delete(t, v.resource)
}

// checkBackup backs a volume up, and compares the data of a restored volume.
func (g *guest) checkBackup(t *testing.T, v volume, data written) {
	t.Helper()
	c := g.cloud
	before := c.get(t, v.resource)
	created, err := backups.Create(t.Context(), c.api, backups.CreateOpts{VolumeID: v.id, Force: true}).Extract()
	must(t, err)
	b := resource{"backups", created.ID}
	c.waitStatus(t, "available", b)
	c.waitStatus(t, before.Status, v.resource)
	g.checkCopy(t, v.backend, volumes.CreateOpts{BackupID: b.id, Size: before.Size}, data)
	c.delete(t, b)
}

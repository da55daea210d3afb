// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"context"
	"fmt"
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gophercloud/gophercloud/v2"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/attachments"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/backups"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/volumes"
	"github.com/gophercloud/gophercloud/v2/openstack/compute/v2/servers"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// otherBackend has a backend on Ceph and one on NFS, each with the other one.
var otherBackend = map[string]string{"rbd-a": "nfs-a", "nfs-a": "rbd-a"}

// This is the case of `make e2e-nova`.
func TestNova(t *testing.T) {
	c := newCloud(t)
	g := c.boot(t)
	onBoth := func(name string, test func(*testing.T, string)) {
		t.Run(name+" on Ceph", func(t *testing.T) { test(t, "rbd-a") })
		t.Run(name+" on NFS", func(t *testing.T) { test(t, "nfs-a") })
	}
	onBoth("another server that boots from a volume", g.passesAVolumeOn)
	onBoth("snapshots", g.keepsDataInSnapshots)
	onBoth("forced backup and retype", g.isBackedUpAndMoved)
	t.Run("extension and clone on Ceph", g.seesAnExtension)
	t.Run("refusals on NFS", g.keepsItsDiskAfterRefusals)
	t.Run("groups and mount options on NFS", g.mountsAsAHypervisor)
	t.Run("service tokens", g.needsAServiceToken)
	onBoth("encryption", g.usesAnEncryptedVolume)
	onBoth("encrypted image", c.bootsFromAnEncryptedVolume)
	t.Run("Tempest", c.passesTempest)
	t.Run("libvirt changes an owner", g.survivesANewOwner)
	t.Run("encrypted backups to Ceph", g.restoresEncryptedVolumesFromCeph)
	t.Run("rotation", g.worksThroughARotation)
	t.Run("audit", g.isKnownToTheAudit)
	t.Run("restart", g.worksThroughARestart)
	t.Run("upgrade", g.worksThroughAnUpgrade)
	g.delete(t)
	c.expectAllAvailable(t)
}

// bootFromVolume lets Nova create a volume of a type from the image, which is deleted with the server.
func (c *cloud) bootFromVolume(t *testing.T, volumeType string) (*guest, volume) {
	t.Helper()
	g := c.boot(t, servers.BlockDevice{
		SourceType: servers.SourceImage, UUID: c.image,
		DestinationType: servers.DestinationVolume, VolumeType: volumeType, VolumeSize: 1, DeleteOnTermination: true,
	})
	server, err := servers.Get(t.Context(), c.nova, g.id).Extract()
	must(t, err)
	root := volume{resource{"volumes", server.AttachedVolumes[0].ID}, volumeType}
	g.expect(t, root, g.fill(t, root))
	return g, root
}

func (g *guest) passesAVolumeOn(t *testing.T, backend string) {
	c := g.cloud
	v, data := g.newDisk(t, backend)
	g.detach(t, v)
	other, root := c.bootFromVolume(t, backend)
	other.attach(t, v)
	other.expect(t, v, data)
	if !c.storageHas(t, v, plainText) {
		t.Error("the storage lacks the text of the guest")
	}
	other.delete(t)
	c.waitStatus(t, gone, root.resource)
	c.waitStatus(t, "available", v.resource)
	c.delete(t, v.resource)
}

// On NFS, the deletion of the newest snapshot and that of an older one are different jobs of QEMU.
func (g *guest) keepsDataInSnapshots(t *testing.T, backend string) {
	c := g.cloud
	v, _ := g.newDisk(t, backend)
	const position = 100 * blocksPerMiB
	fromTheStart := written{position: g.run(t, "fill", v.id, position, plainText)}
	older := c.createSnapshot(t, v)
	second := g.fill(t, v)
	newer := c.createSnapshot(t, v)
	third := g.fill(t, v)
	g.reboot(t)
	g.expect(t, v, third)
	c.delete(t, older)
	g.checkCopy(t, backend, volumes.CreateOpts{SnapshotID: newer.id}, second)
	c.delete(t, newer)
	g.expect(t, v, fromTheStart)
	g.detach(t, v)
	g.check(t, v, third)
	c.delete(t, v.resource)
	c.expectNoFile(t, v)
}

func (g *guest) isBackedUpAndMoved(t *testing.T, backend string) {
	c := g.cloud
	v, data := g.newDisk(t, backend)
	g.checkBackup(t, v, data)
	g.expect(t, v, data)
	c.retype(t, v, otherBackend[backend])
	c.waitMigration(t, v, otherBackend[backend], "in-use success")
	g.expect(t, v, data)
	data = g.fill(t, v)
	g.detach(t, v)
	g.check(t, v, data)
	c.delete(t, v.resource)
	c.expectNoFile(t, v)
}

func (c *cloud) expectNoFile(t *testing.T, v volume) {
	t.Helper()
	if left, err := filepath.Glob(filepath.Join(c.export("*"), c.storageName(v)+"*")); err != nil || len(left) > 0 {
		t.Errorf("the exports still have %v (%v)", left, err)
	}
}

// extend asks for a size of 2 GiB, with the first version of the API that allows an attached volume.
func (f *fixture) extend(t *testing.T, v volume) error {
	return volumes.ExtendSize(t.Context(), f.apiVersion("3.42"), v.id, volumes.ExtendSizeOpts{NewSize: 2}).Err
}

// grow extends an attached volume. The guest sees that only if Cinder can call Nova.
func (g *guest) grow(t *testing.T, v volume) {
	t.Helper()
	must(t, g.cloud.extend(t, v))
	harness.Eventually(t, timeout, "the guest sees 2 GiB", harness.Seldom(func(context.Context) error {
		if size := g.size(t, v); size != 2048*blocksPerMiB {
			return fmt.Errorf("it sees %d blocks", size)
		}
		return nil
	}))
}

// discard detaches and deletes a volume.
func (g *guest) discard(t *testing.T, v volume) {
	t.Helper()
	g.detach(t, v)
	g.cloud.delete(t, v.resource)
}

func (g *guest) seesAnExtension(t *testing.T) {
	v, data := g.newDisk(t, "rbd-a")
	g.grow(t, v)
	g.expect(t, v, data)
	g.checkCopy(t, v.backend, volumes.CreateOpts{SourceVolID: v.id, Size: 2}, g.fill(t, v))
	g.discard(t, v)
}

func expectRefusal(t *testing.T, err error, reason string) {
	t.Helper()
	if !gophercloud.ResponseCodeIs(err, http.StatusBadRequest) || !strings.Contains(err.Error(), reason) {
		t.Fatalf("the request gives the error %v, want status 400 with %q", err, reason)
	}
}

func (g *guest) keepsItsDiskAfterRefusals(t *testing.T) {
	c := g.cloud
	v, data := g.newDisk(t, "nfs-a")
	expectRefusal(t, c.extend(t, v), "detach it first")
	expectRefusal(t, volumes.Create(t.Context(), c.api, volumes.CreateOpts{SourceVolID: v.id}, nil).Err, "detach it first")
	g.expect(t, v, data)
	g.discard(t, v)
}

func (g *guest) mountsAsAHypervisor(t *testing.T) {
	c := g.cloud
	v, _ := g.newDisk(t, "nfs-a")
	if mounts := c.exec(t, "compute", "cat", "/run/nfs-mounts"); strings.Contains(mounts, "soft") || !strings.Contains(mounts, "hard") {
		t.Errorf("want only hard mounts:\n%s", mounts)
	}
	if users := c.exec(t, "compute", "ps", "-C", "qemu-system-x86_64", "-o", "user:20="); !strings.HasPrefix(users, "libvirt-qemu") {
		t.Errorf("QEMU runs as %s", users)
	}
	if access := command(t, "stat", "--format=%u:%g %a", filepath.Join(c.export(v.backend), c.storageName(v))); access != "42424:42424 660" {
		t.Errorf("the file has the owner and mode %s", access)
	}
	g.discard(t, v)
}

func (g *guest) needsAServiceToken(t *testing.T) {
	c := g.cloud
	v, _ := g.newDisk(t, "rbd-a")
	shown, err := volumes.Get(t.Context(), c.api, v.id).Extract()
	must(t, err)
	api := c.apiVersion("3.44")
	if err := attachments.Delete(t.Context(), api, shown.Attachments[0].AttachmentID).Err; !gophercloud.ResponseCodeIs(err, http.StatusConflict) {
		t.Errorf("a user deletes Nova's attachment and gets %v, want status 409", err)
	}
	api.MoreHeaders = map[string]string{"X-Service-Token": api.Token()}
	if err := volumes.Get(t.Context(), api, v.id).Err; !gophercloud.ResponseCodeIs(err, http.StatusUnauthorized) {
		t.Errorf("a service token without the role gives %v, want status 401", err)
	}
	g.discard(t, v)
}

// The export nfs-b stands for one without root_squash.
func (g *guest) survivesANewOwner(t *testing.T) {
	c := g.cloud
	v, data := g.newDisk(t, "nfs-b")
	expectRefusal(t, backups.Create(t.Context(), c.api, backups.CreateOpts{VolumeID: v.id, Force: true}).Err, "the group 64055")
	g.detach(t, v)
	expectRefusal(t, c.extend(t, v), "the group 0")

	harness.Change(t, c.lab.Hub, c.cinder, func(cinder *v1alpha1.Cinder) { c.addFromThePage(t, cinder, "supplementalGroups") })
	c.waitReady(t)
	must(t, c.extend(t, v))
	c.waitStatus(t, "available", v.resource)
	g.attach(t, v)
	g.checkBackup(t, v, data)
	g.expect(t, v, data)
	g.discard(t, v)
}

// withNova matches the tests of Tempest that TestTempest skips for lack of Nova.
const withNova = `\[.*\bcompute\b.*\]|\.VolumesExtendAttached`

func (c *cloud) passesTempest(t *testing.T) {
	results := c.admin.runTempest(t, c.image, withNova, flavor)
	t.Logf("the tests have ended with %v", countStatuses(results))
	for _, problem := range append(unexpectedFailures(results, nil), missingTests(results, nil, 10)...) {
		t.Error(problem)
	}
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/snapshots"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/volumes"
)

// encryptedSuffix follows the name of the backend in the encrypted types of testdata/cinder-for-servers.yaml.
const encryptedSuffix = "-encrypted"

// storageHas searches all bytes of a volume on its storage.
func (c *cloud) storageHas(t *testing.T, v volume, text string) bool {
	t.Helper()
	const search = `import mmap, sys; file = open(sys.argv[1]); print(mmap.mmap(file.fileno(), 0, prot=mmap.PROT_READ).find(sys.argv[2].encode()))`
	if v.onCeph() {
		return c.exec(t, "ceph-0", "sh", "-ec", `rbd export --no-progress "volumes/$0" "/data/$0"; python3 -c "$1" "/data/$0" "$2"; rm "/data/$0"`, c.storageName(v), search, text) != "-1"
	}
	return command(t, "python3", "-c", search, filepath.Join(c.export(strings.TrimSuffix(v.backend, encryptedSuffix)), c.storageName(v)), text) != "-1"
}

func (g *guest) usesAnEncryptedVolume(t *testing.T, backend string) {
	c := g.cloud
	v, data := g.newDisk(t, backend+encryptedSuffix)
	// Nova refuses to move it.
	c.retype(t, v, otherBackend[backend]+encryptedSuffix)
	c.waitMigration(t, v, backend, "in-use error")
	g.detach(t, v)
	if c.storageHas(t, v, plainText) {
		t.Error("the storage has plain text")
	}
	g.checkCopy(t, v.backend, volumes.CreateOpts{SourceVolID: v.id}, data)
	g.checkBackup(t, v, data)
	if v.onCeph() {
		c.retype(t, v, "nfs-a"+encryptedSuffix)
		c.waitMoved(t, v, "nfs-a")
		// The file is longer than the volume until the extension.
		g.check(t, v, data)
		g.checkCopy(t, "nfs-a"+encryptedSuffix, volumes.CreateOpts{SourceVolID: v.id}, data)
	} else {
		expectRefusal(t, snapshots.Create(t.Context(), c.api, snapshots.CreateOpts{VolumeID: v.id}).Err, "encrypted")
	}
	must(t, c.extend(t, v))
	g.check(t, v, data)
	c.delete(t, v.resource)
}

func (c *cloud) bootsFromAnEncryptedVolume(t *testing.T, backend string) {
	g, root := c.bootFromVolume(t, backend+encryptedSuffix)
	if c.storageHas(t, root, "console=ttyS0") {
		t.Error("the storage has plain text of the image")
	}
	g.delete(t)
	c.waitStatus(t, gone, root.resource)
}

// The driver for backups on Ceph has its own idea of the length of a volume.
func (g *guest) restoresEncryptedVolumesFromCeph(t *testing.T) {
	c := g.cloud
	c.giveUpOldBackups(t)
	c.switchToCephBackups(t)
	c.waitCephBackups(t)
	for backend := range otherBackend {
		v, data := g.newDisk(t, backend+encryptedSuffix)
		g.detach(t, v)
		g.checkBackup(t, v, data)
		c.delete(t, v.resource)
	}
}

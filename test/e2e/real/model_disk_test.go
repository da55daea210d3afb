// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	_ "embed"
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"testing"

	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/volumes"

	"c5c3.io/cinder-operator/internal/render"
)

const (
	blockSize    = 64 << 10
	blocksPerGiB = 1 << 30 / blockSize
)

// disk is the content of a volume, a snapshot or a backup. testdata/disk.py prints the same.
type disk struct {
	// Size is in bytes.
	Size int `json:"size"`
	// Blocks has a hash of each block that is not empty, by its number.
	Blocks map[int]string `json:"blocks"`
}

func (d disk) gib() int { return d.Size >> 30 }

// resized returns a copy that has at least this many GiB.
func (d disk) resized(gib int) disk {
	blocks := map[int]string{}
	maps.Copy(blocks, d.Blocks)
	return disk{max(d.Size, gib<<30), blocks}
}

func (d disk) equal(other disk) bool {
	return d.Size == other.Size && maps.Equal(d.Blocks, other.Blocks)
}

// wrongBlocks returns the sorted numbers of the blocks that differ.
func (d disk) wrongBlocks(want disk) []int {
	both := d.resized(0).Blocks
	maps.Copy(both, want.Blocks)
	return filter(slices.Sorted(maps.Keys(both)), func(block int) bool { return d.Blocks[block] != want.Blocks[block] })
}

// edited returns a copy that has the blocks of after where the edits have touched it. A model with hashes
// cannot compute these blocks, and Ceph may ignore a part of a discard.
func (d disk) edited(edits []edit, after disk) disk {
	d = d.resized(0)
	for _, e := range edits {
		for block := e.offset / blockSize; block*blockSize < e.offset+e.length; block++ {
			delete(d.Blocks, block)
			if hash, used := after.Blocks[block]; used {
				d.Blocks[block] = hash
			}
		}
	}
	return d
}

// with returns a copy with a block that has this start, and zeros after it.
func (d disk) with(block int, start []byte) disk {
	d = d.resized(0)
	delete(d.Blocks, block)
	if len(bytes.Trim(start, "\x00")) > 0 {
		data := make([]byte, blockSize)
		copy(data, start)
		d.Blocks[block] = fmt.Sprintf("%x", sha256.Sum256(data))[:8]
	}
	return d
}

// over returns the disk that results if d replaces the start of a disk that is at least as large.
func (d disk) over(old disk) disk {
	result := d.resized(old.gib())
	for block, hash := range old.Blocks {
		if block >= d.Size/blockSize {
			result.Blocks[block] = hash
		}
	}
	return result
}

// data is the start of a block that a guest writes.
type data struct {
	name  string
	start []byte
}

var (
	zeros = data{"zeros", []byte{0}}
	// imageHeaders are ordinary data for a guest that keeps images on its disk.
	imageHeaders = []data{
		{"a qcow2 header", qcow2Header("")},
		{"a qcow2 header with a backing file", qcow2Header("base.img")},
		{"a VMDK header", []byte("KDMV\x01\x00\x00\x00")},
		{"a VHD header", []byte("conectix")},
		{"a VHDX header", []byte("vhdxfile")},
		{"a LUKS header", []byte("LUKS\xba\xbe\x00\x01")},
	}
)

func text(s string) data { return data{strconv.Quote(s), []byte(s)} }

// edit is a write or a discard of a guest. testdata/disk.py lists the verbs. The offset and the length are in bytes.
type edit struct {
	verb           string
	offset, length int
	value          string
}

func (e edit) String() string { return fmt.Sprintf("%s:%d:%d:%s", e.verb, e.offset, e.length, e.value) }

func (d data) at(block int) edit {
	return edit{"write", block * blockSize, blockSize, hex.EncodeToString(d.start)}
}

// qcow2Header returns the header of an empty image of 1 GiB, in version 3 of the format.
func qcow2Header(backingFile string) []byte {
	const length = 112
	header := make([]byte, length)
	copy(header, "QFI\xfb")
	// The version, the bits of a cluster, the size, the L1 table, the table of reference counts, and the length.
	fields := map[int]uint32{4: 3, 20: 16, 28: 1 << 30, 36: 2, 44: 3 * blockSize, 52: blockSize, 56: 1, 96: 4, 100: 104}
	if backingFile != "" {
		fields[12], fields[16] = length, uint32(len(backingFile))
	}
	for offset, value := range fields {
		binary.BigEndian.PutUint32(header[offset:], value)
	}
	return slices.Concat(header, []byte(backingFile))
}

//go:embed testdata/disk.py
var diskScript string

// readDisk runs testdata/disk.py on a volume, with the connection that Cinder gives a server. It makes the edits first.
func (f *fixture) readDisk(t *testing.T, v volume, edits ...edit) disk {
	t.Helper()
	return f.readConnected(t, v, f.connect(t, v), edits)
}

func (f *fixture) readConnected(t *testing.T, v volume, c connection, edits []edit) (d disk) {
	t.Helper()
	must(t, json.Unmarshal([]byte(f.kubectl(t, f.diskCommand(v, c, edits)...)), &d))
	return d
}

// tryDisk is readDisk for a volume or a service that may not work.
func (f *fixture) tryDisk(ctx context.Context, t *testing.T, v volume, edits ...edit) (d disk, err error) {
	var answer struct {
		Info struct{ Data connection } `json:"connection_info"`
	}
	opts := volumes.InitializeConnectionOpts{Host: "hypervisor"}
	if err := volumes.InitializeConnection(ctx, f.api, v.id, opts).ExtractInto(&answer); err != nil {
		return d, fmt.Errorf("connect to %s: %w", v.id, err)
	}
	out, err := f.slowKubectl(t, f.diskCommand(v, answer.Info.Data, edits)...).CombinedOutput()
	if err == nil {
		err = json.Unmarshal(out, &d)
	}
	if err != nil {
		return d, fmt.Errorf("read %s: %w\n%s", v.id, err, out)
	}
	return d, nil
}

// diskCommand returns the arguments of kubectl.
func (f *fixture) diskCommand(v volume, c connection, edits []edit) []string {
	pod := "deployment/" + render.VolumeName(f.cinder.Name, v.backend)
	if v.onCeph() {
		pod = "ceph-0"
	}
	arguments := []string{"exec", "--quiet", pod, "--", "timeout", "120", "python3", "-c", diskScript, cmp.Or(c.Format, "rbd"), c.Name}
	for _, e := range edits {
		arguments = append(arguments, e.String())
	}
	return arguments
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"math/rand/v2"
	"slices"
)

// maxFiles keeps a full backup short.
const maxFiles = 2

// writeFile writes a new file to a place that no other file has had.
func (m *model) writeFile(v *modelVolume) {
	m.t.Helper()
	m.edit(v, m.newFile(v)...)
}

// removeFile discards the newest file, as fstrim does.
func (m *model) removeFile(v *modelVolume) {
	m.t.Helper()
	m.edit(v, v.withoutFile(len(v.files)-1))
}

// replaceFile overwrites the newest file.
func (m *model) replaceFile(v *modelVolume) {
	m.t.Helper()
	m.edit(v, m.noise(v.files[len(v.files)-1], fileSize))
}

func (m *model) newFile(v *modelVolume) (edits []edit) {
	if len(v.files) == maxFiles {
		edits = append(edits, v.withoutFile(0))
	}
	m.counts["files"]++
	// The files stay behind a LUKS header, and before the places of smallEdit.
	offset := (1 + m.counts["files"]%40) * fileSize
	v.files = append(v.files, offset)
	return append(edits, m.noise(offset, fileSize))
}

func (v *modelVolume) withoutFile(index int) edit {
	offset := v.files[index]
	v.files = slices.Delete(v.files, index, index+1)
	return edit{"discard", offset, fileSize, ""}
}

func (m *model) noise(offset, length int) edit {
	return edit{"fill", offset, length, m.name("")}
}

// smallEdit writes or discards a few bytes, a sector, a page or some blocks. It chooses among few places,
// so that the edits meet: the border of two objects, the end of the volume, and the start of its data.
func (m *model) smallEdit(r *rand.Rand, v *modelVolume) edit {
	length := pick(r, []int{7, 512, 4096, blockSize, 3*blockSize + 512})
	start := 0
	if v.encrypted {
		start = objectSize
	}
	offset := pick(r, []int{start, start + 4096, 768*mebibyte - 512, 768 * mebibyte, v.Size - length})
	if r.IntN(3) == 0 {
		return edit{"discard", offset, length, ""}
	}
	return m.noise(offset, length)
}

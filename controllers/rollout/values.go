// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"encoding/binary"
	"slices"
	"strings"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// The limits of status.values, in rows. With more, etcd could refuse the object.
const (
	maxChangedRows = 2000
	maxFailedRows  = 1000
)

// value is a ChangedValue as digests. field is the path without the name of the backend, so it is the same in all
// regions. Example: the path CinderBackend/nfs-a.nfs.server has the field CinderBackend.nfs.server.
type value struct{ path, field, from, to uint32 }

// values are the values of one change. They are empty if they are unknown.
type values []value

func valuesOf(change *v1alpha1.ChangeStatus) values {
	if change == nil {
		return nil
	}
	list := make(values, len(change.Values))
	for i, v := range change.Values {
		field := v.Field
		if kind, rest, _ := strings.Cut(field, "/"); kind == v1alpha1.KindCinderBackend || kind == v1alpha1.KindCinderBackupBackend {
			_, rest, _ = strings.Cut(rest, ".")
			field = kind + "." + rest
		}
		list[i] = value{path: changeDigest(v.Field), field: changeDigest(field), from: changeDigest(v.From), to: changeDigest(v.To)}
	}
	return list
}

func (list values) hasField(field uint32) bool {
	return slices.ContainsFunc(list, func(v value) bool { return v.field == field })
}

func (list values) sets(field, to uint32) bool {
	return slices.ContainsFunc(list, func(v value) bool { return v.field == field && v.to == to })
}

// cover reports whether the list contains all values of other. It returns false if other is empty, which means unknown.
func (list values) cover(other values) bool {
	return len(other) > 0 && !slices.ContainsFunc(other, func(v value) bool { return !list.sets(v.field, v.to) })
}

// row is a value that a Cinder has changed in this run, or a value that has failed. status.values stores these
// fields in this order, and the next version of the operator reads them.
type row struct {
	// Cinder is a digest of the UID.
	Cinder      uint64
	Path, Field uint32
	// From is the value at the start of the run, Base the value before the current change, and To the newest value.
	// Example: after the changes from 1 to 2 and from 2 to 3, From is 1, Base is 2 and To is 3.
	From, Base, To uint32
	// Edited is true if a value was replaced or reverted in this run. Example: the Cinder went from 1 to 2, and then to
	// 3.
	Edited bool
	// Failed marks a value that has stopped the rollout in the wave with the index Wave. Such a row uses only
	// Field, To and Wave.
	Failed bool
	Wave   uint16
}

// reverted reports whether the Cinder is back at the value with which it began the run.
func (r row) reverted() bool { return r.From == r.To }

// queued reports whether only a change that has waited behind the running one has set the field. That change may still
// wait, or a user has reverted it.
func (r row) queued() bool { return r.reverted() && !r.Edited }

// decodeRows returns the rows of each Cinder, and the failed values. It returns false if data is no list of rows.
func decodeRows(data []byte) (byCinder map[uint64][]row, failed []row, ok bool) {
	list := make([]row, len(data)/binary.Size(row{}))
	if n, err := binary.Decode(data, binary.BigEndian, list); err != nil || n != len(data) {
		return nil, nil, false
	}
	byCinder = map[uint64][]row{}
	for _, r := range list {
		if r.Failed {
			failed = append(failed, r)
		} else {
			byCinder[r.Cinder] = append(byCinder[r.Cinder], r)
		}
	}
	return byCinder, failed, true
}

// encodeRows returns status.values. It leaves out the Cinders that exceed maxChangedRows. The first waves come first,
// because they are the evidence for the others.
func (d *decision) encodeRows() []byte {
	var list []row
	for _, w := range d.waves {
		for _, m := range w.members {
			if len(list)+len(m.rows) <= maxChangedRows {
				list = append(list, m.rows...)
			} else if m.recorded && slices.ContainsFunc(m.rows, func(r row) bool { return r.Edited }) {
				m.mark(valuesLost, true)
			}
		}
	}
	data, _ := binary.Append(nil, binary.BigEndian, append(list, d.failedValues...)) // fails only for a type without a fixed size
	return data
}

// keepRows sets Base to To. It is called when a change that has begun is replaced or has disappeared.
func (m *member) keepRows() {
	for i := range m.rows {
		m.rows[i].Base = m.rows[i].To
	}
}

// updateRows writes the values of the current change into the rows, and reports whether it has replaced a value. If the
// change no longer sets a field, To returns to Base. Example: a user reverts one of two waiting edits.
func (m *member) updateRows() (replaced bool) {
	for i := range m.rows {
		r := &m.rows[i]
		to := r.Base
		if j := slices.IndexFunc(m.values, func(v value) bool { return v.path == r.Path }); j >= 0 {
			to = m.values[j].to
		}
		// Example: one backend waits for its check while the rest of the change begins. Its value moves to the next
		// change, and returns when the rollout follows that change. Neither step is an edit.
		leaves := valuesOf(m.next).sets(r.Field, r.To)
		if to != r.To && !leaves && !r.queued() {
			replaced, r.Edited = true, true
		}
		r.To = to
	}
	for _, v := range m.values {
		if !slices.ContainsFunc(m.rows, func(r row) bool { return r.Path == v.path }) {
			m.rows = append(m.rows, row{Cinder: m.Cinder, Path: v.path, Field: v.field, From: v.from, Base: v.from, To: v.to})
		}
	}
	return replaced
}

// noteNext writes the fields of the next change into the rows, because it may be reverted before the rollout follows it.
// Example: canary still rolls out tag 2 when tag 3 arrives, and a user sets tag 2 again. Its success is then no evidence
// for tag 3.
func (m *member) noteNext() {
	for _, v := range valuesOf(m.next) {
		switch i := slices.IndexFunc(m.rows, func(r row) bool { return r.Path == v.path }); {
		case i < 0:
			m.rows = append(m.rows, row{Cinder: m.Cinder, Path: v.path, Field: v.field, From: v.from, Base: v.from, To: v.from})
		case !m.rows[i].queued() && m.rows[i].To != v.to:
			m.rows[i].Edited = true
		}
	}
}

// followedRows returns the rows that are not queued.
func (m *member) followedRows() []row { return slices.DeleteFunc(slices.Clone(m.rows), row.queued) }

// unprovenValues returns the values that may have caused a failure: those of the change, and those of an unfinished
// change that it has replaced.
func (m *member) unprovenValues() values {
	list := slices.Clone(m.values)
	for _, r := range m.rows {
		if m.has(follows) && !r.reverted() {
			list = append(list, value{field: r.Field, to: r.To})
		}
	}
	return list
}

func (m *member) hasRow(field uint32) bool {
	return slices.ContainsFunc(m.followedRows(), func(r row) bool { return r.Field == field })
}

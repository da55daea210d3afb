// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package projection

import (
	"crypto/sha256"
	"encoding/json"
	"maps"
	"slices"
	"sync"

	"sigs.k8s.io/controller-runtime/pkg/client"
)

// buffers are reused for encoded objects, because each pass hashes all children.
var buffers = sync.Pool{New: func() any { return new([]byte) }}

// hashOf returns a hash of an object and of its ownership, and the length of the encoded object. Children
// carry this hash: with another format, an updated operator would write all of them again.
func (in *intent) hashOf(obj client.Object) (sum [sha256.Size]byte, size int, err error) {
	buffer := buffers.Get().(*[]byte)
	defer buffers.Put(buffer)
	data, err := encode(*buffer, obj)
	if err != nil {
		return sum, 0, err
	}
	*buffer = in.appendOwnership(data)
	return sha256.Sum256(*buffer), len(data), nil
}

// appendOwnership appends "KIND NAMESPACE/NAME map[KEY:VALUE KEY:VALUE]UID".
func (in *intent) appendOwnership(data []byte) []byte {
	data = append(data, in.ref.String()...)
	data = append(data, " map["...)
	keys := slices.AppendSeq(make([]string, 0, len(in.labels)), maps.Keys(in.labels))
	slices.Sort(keys)
	for i, key := range keys {
		if i > 0 {
			data = append(data, ' ')
		}
		data = append(data, key...)
		data = append(data, ':')
		data = append(data, in.labels[key]...)
	}
	data = append(data, ']')
	if in.owner != nil {
		data = append(data, in.owner.UID...)
	}
	return data
}

// protoMessage is the fast encoding of the built-in kinds.
type protoMessage interface {
	Size() int
	MarshalToSizedBuffer([]byte) (int, error)
}

// encode returns an encoding that is equal for equal objects. It may overwrite buffer, which can be nil.
func encode(buffer []byte, obj client.Object) ([]byte, error) {
	message, ok := obj.(protoMessage)
	if !ok {
		return json.Marshal(obj)
	}
	size := message.Size()
	buffer = slices.Grow(buffer[:0], size)[:size]
	_, err := message.MarshalToSizedBuffer(buffer)
	return buffer, err
}

// encodedSize returns the length of an encoded object. That is at least the length of the intent
// that was applied last, because the API server only adds fields.
func encodedSize(obj client.Object) int {
	data, err := encode(nil, obj)
	if err != nil {
		return 0
	}
	return len(data)
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package transport

import (
	"cmp"
	"context"
	"fmt"
	"sync/atomic"

	"golang.org/x/time/rate"
)

// Limits bound the memory that one cluster can make the operator use. Zero values mean the defaults.
type Limits struct {
	// Responses is the size in bytes of all responses that the operator reads at the same time,
	// without watches. Default 64 MiB.
	Responses int64
	// Event is the size in bytes of one event of a watch. Default 16 MiB.
	Event int64
	// Decoded is the estimated size in bytes of one response or event after decoding. It is also the
	// maximum that the operator decodes in a second. Default 128 MiB.
	Decoded int64
	// Objects is the number of objects in the caches. A large object counts as several. Default 65,536.
	Objects int
}

// WithDefaults returns l with the default for each zero value.
func (l Limits) WithDefaults() Limits {
	return Limits{
		Responses: cmp.Or(l.Responses, 64<<20),
		Event:     cmp.Or(l.Event, 16<<20),
		Decoded:   cmp.Or(l.Decoded, 128<<20),
		Objects:   cmp.Or(l.Objects, 1<<16),
	}
}

// responseLimits applies the Limits to the responses of one connection.
type responseLimits struct {
	Limits
	// reading is the size of the responses that are being read.
	reading atomic.Int64
	// Watches have a rate limiter of their own, so that other calls do not wait for them.
	responseRate, eventRate *rate.Limiter
}

func newResponseLimits(limits Limits) *responseLimits {
	limits = limits.WithDefaults()
	perSecond := func() *rate.Limiter { return rate.NewLimiter(rate.Limit(limits.Decoded), int(limits.Decoded)) }
	return &responseLimits{Limits: limits, responseRate: perSecond(), eventRate: perSecond()}
}

// limitedBody measures the body of one response.
type limitedBody struct {
	*responseLimits
	watch bool
	json  *jsonSizer // nil if the operator does not decode the response
	// read is this body's part of reading. It is atomic, because close may run during a read.
	read atomic.Int64
}

// add counts the next part of the body. It waits if the cluster sends too fast, and returns an
// error if the cluster exceeds a limit.
func (b *limitedBody) add(ctx context.Context, p []byte) error {
	limiter := b.eventRate
	if !b.watch {
		limiter = b.responseRate
		b.read.Add(int64(len(p)))
		if b.reading.Add(int64(len(p))) > b.Responses {
			return exceeded("its responses exceed the limit of %d MiB at a time", b.Responses)
		}
	}
	if b.json == nil {
		return nil
	}
	size, largest, err := b.json.add(p)
	switch {
	case err != nil:
		return err
	case b.watch && b.json.length > b.Event:
		return exceeded("one of its watch events exceeds the limit of %d MiB", b.Event)
	case largest > b.Decoded:
		return exceeded("one of its responses exceeds the limit of %d MiB once it is decoded", b.Decoded)
	}
	for left, burst := int(size), limiter.Burst(); left > 0; left -= burst {
		if limiter.WaitN(ctx, min(left, burst)) != nil {
			// WaitN fails early if the deadline is too near. Wait for it, so that the call ends as a timeout.
			<-ctx.Done()
			return ctx.Err()
		}
	}
	return nil
}

func (b *limitedBody) close() { b.reading.Add(-b.read.Swap(0)) }

func exceeded(format string, bytes int64) error { return LimitError(fmt.Sprintf(format, bytes>>20)) }

// The approximate memory that the parts of a JSON text take after decoding, in bytes.
const (
	jsonValueSize   = 8 << 10 // a response or a watch event, with the work to decode it
	jsonElementSize = 1 << 10 // an element of an array, which often becomes a large struct
	jsonNameSize    = 128     // a name in an object, with its place in a map
)

// maxJSONDepth is the depth at which decoders give up.
const maxJSONDepth = 10_000

// jsonSizer estimates the memory that JSON takes after decoding. The length says little, because
// two bytes can become a struct of a kilobyte.
type jsonSizer struct {
	brackets          []byte // the open brackets, the innermost last
	inString, escaped bool
	// length and size are the bytes and the estimate of the response or event that is being read.
	length, size int64
}

// add measures the next part of the text. It returns the estimate for this part, and for the largest
// response or event in it. The text must consist of JSON objects, because some decoders would
// recognise other encodings by their content.
func (s *jsonSizer) add(p []byte) (total, largest int64, err error) {
	for _, c := range p {
		size := int64(1)
		switch depth := len(s.brackets); {
		case s.escaped:
			s.escaped = false
		case s.inString:
			s.escaped, s.inString = c == '\\', c != '"'
		case depth == 0 && c == '{':
			s.brackets, size = append(s.brackets, c), jsonValueSize
		case c == ' ', c == '\t', c == '\r', c == '\n':
		case depth == 0, depth > maxJSONDepth:
			return total, largest, errNoJSON
		case c == '"':
			s.inString = true
		case c == '{':
			s.brackets = append(s.brackets, c)
		case c == '[':
			s.brackets, size = append(s.brackets, c), jsonElementSize
		case c == ',' && s.brackets[depth-1] == '[':
			size = jsonElementSize
		case c == ':':
			size = jsonNameSize
		case c == '}', c == ']':
			s.brackets = s.brackets[:depth-1]
		}
		total, s.size, s.length = total+size, s.size+size, s.length+1
		largest = max(largest, s.size)
		// Spaces between two events count for the next one, because the decoder keeps them.
		closes := c == '}' || c == ']'
		if len(s.brackets) == 0 && closes {
			s.size, s.length = 0, 0
		}
	}
	return total, largest, nil
}

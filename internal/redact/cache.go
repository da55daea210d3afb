// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package redact

import (
	"slices"
	"sync/atomic"
)

// Cache keeps the last Redactor, because the first text of a new one costs much memory and time. The zero
// value is ready to use, also from several goroutines.
type Cache struct{ last atomic.Pointer[cached] }

type cached struct {
	credentials, names []string
	redactor           *Redactor
}

// New is the function New. It returns the last Redactor again if the credentials and the names are the same.
func (c *Cache) New(credentials []string, names ...string) *Redactor {
	credentials = slices.Compact(slices.Sorted(slices.Values(credentials)))
	last := c.last.Load()
	if last == nil || !slices.Equal(last.credentials, credentials) || !slices.Equal(last.names, names) {
		last = &cached{credentials, slices.Clone(names), New(credentials, names...)}
		c.last.Store(last)
	}
	return last.redactor
}

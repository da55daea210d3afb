// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package informers

import (
	"fmt"
	"reflect"
	"time"

	"c5c3.io/cinder-operator/clusters/internal/transport"
	"c5c3.io/cinder-operator/clusters/target"
)

// weightUnit is the memory in bytes for which an object counts once.
const weightUnit = 4 << 10

// weight returns how often an object counts towards Options.MaxObjects. If each object counted
// once, a cluster could fill the operator's memory with a few thousand large objects.
func weight(obj any) int { return weightOfSize(memorySize(reflect.ValueOf(obj))) }

func weightOfSize(bytes int) int { return 1 + bytes/weightUnit }

// TooManyObjects returns the error for a cluster whose caches exceed the limit.
func TooManyObjects(limit int) error {
	return transport.LimitError(fmt.Sprintf("its caches exceed the limit of %d objects (a large object counts once for every 4 KiB)", limit))
}

// count returns the weight of all cached objects, and of those in one namespace. The caller holds mu.
func (c *Cache) count(namespace string) (total, inNamespace int) {
	for i := range c.all {
		total += max(i.stored.weight(), i.listed.weight()) // a new list replaces the stored objects
		own := i.storedIn[namespace]
		inNamespace += own.weight()
	}
	return total, inNamespace
}

// checkLimit ends the connection if the caches hold too many objects. The caller holds mu.
func (c *Cache) checkLimit() {
	if total, _ := c.count(""); c.opts.MaxObjects > 0 && total > c.opts.MaxObjects {
		c.opts.Connection.Fail(TooManyObjects(c.opts.MaxObjects))
	}
}

// CheckSpace implements target.Target. It fails if the namespace uses more than the free space. So
// one namespace gets at most half of the limit, two get a third each, and some space stays free.
func (c *Cache) CheckSpace(namespace string) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if total, own := c.count(namespace); c.opts.MaxObjects > 0 && own > c.opts.MaxObjects-total {
		return target.NamespaceFull(c.Name(), namespace)
	}
	return nil
}

// memorySize estimates the memory that a value refers to, in bytes.
func memorySize(v reflect.Value) int {
	sum := 0
	switch v.Kind() {
	case reflect.String:
		return v.Len()
	case reflect.Pointer, reflect.Interface:
		if !v.IsNil() {
			sum = int(v.Elem().Type().Size()) + memorySize(v.Elem())
		}
	case reflect.Struct:
		if v.Type() == reflect.TypeFor[time.Time]() {
			return 0 // all times share their time zones
		}
		for i := range v.NumField() {
			sum += memorySize(v.Field(i))
		}
	case reflect.Slice:
		v = v.Slice(0, v.Cap()) // a repeated JSON key can leave large values between len and cap
		sum = v.Len() * int(v.Type().Elem().Size())
		for i := 0; i < v.Len() && v.Type().Elem().Kind() != reflect.Uint8; i++ {
			sum += memorySize(v.Index(i))
		}
	case reflect.Map:
		const header, minSlots = 64, 8
		if !v.IsNil() {
			sum = header
		}
		if n := v.Len(); n > 0 { // a map keeps free slots
			sum += max(minSlots, n+n/2) * int(v.Type().Key().Size()+v.Type().Elem().Size())
		}
		for entry := v.MapRange(); entry.Next(); {
			sum += memorySize(entry.Key()) + memorySize(entry.Value())
		}
	}
	return sum
}

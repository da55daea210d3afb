// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package informers

import (
	"maps"
	"reflect"
	"unique"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	// sharingCost is the memory in bytes that it takes to share a file. Smaller values are not shared.
	sharingCost = 256
	// maxScriptSize is the size up to which equal files count only once. Each copy of a larger file
	// counts, because a list transfers all copies and must end in time.
	maxScriptSize = 32 << 10
)

// file is a value of a ConfigMap. Version 0.2.0 stores the same scripts for all Cinders. As long as a handle exists,
// equal values share their memory.
type file = unique.Handle[string]

// sharedSize returns the bytes of a file that count once for all its copies.
func sharedSize(f file) int {
	if size := len(f.Value()); size <= maxScriptSize {
		return size
	}
	return 0
}

// cached is an object that an informer keeps in memory. It never changes.
type cached struct {
	client.Object
	// weight does not include the sharedSize of the files.
	weight int
	files  []file
}

// newCached weighs obj, and replaces its files with shared ones.
func newCached(obj client.Object) *cached {
	var files []file
	size := memorySize(reflect.ValueOf(obj))
	if configMap, ok := obj.(*corev1.ConfigMap); ok {
		for name, text := range configMap.Data {
			if len(text) < sharingCost {
				continue
			}
			f := unique.Make(text)
			configMap.Data[name] = f.Value()
			files = append(files, f)
			size -= sharedSize(f)
		}
	}
	return &cached{Object: obj, weight: weightOfSize(size), files: files}
}

// usage counts and weighs a set of objects. The zero value is the empty set.
type usage struct {
	objects      int
	objectWeight int
	sharedBytes  int
	copies       map[file]int
	// deleted is the number of keys that were deleted from copies. A map keeps their memory.
	deleted int
}

func (u *usage) weight() int {
	return u.objectWeight + (u.sharedBytes+len(u.copies)*sharingCost)/weightUnit
}

// add adds an object, unless it is nil.
func (u *usage) add(obj *cached) {
	if obj == nil {
		return
	}
	u.objects++
	u.objectWeight += obj.weight
	for _, f := range obj.files {
		if u.copies == nil {
			u.copies = map[file]int{}
		}
		if u.copies[f] == 0 {
			u.sharedBytes += sharedSize(f)
		}
		u.copies[f]++
	}
}

// addPage adds the objects of one page of a list. Together they weigh at least minWeight.
func (u *usage) addPage(objects []*cached, minWeight int) {
	before := u.objectWeight
	for _, obj := range objects {
		u.add(obj)
	}
	u.objectWeight = max(u.objectWeight, before+minWeight)
}

// remove undoes add.
func (u *usage) remove(obj *cached) {
	if obj == nil {
		return
	}
	u.objects--
	u.objectWeight -= obj.weight
	for _, f := range obj.files {
		u.copies[f]--
		if u.copies[f] == 0 {
			u.sharedBytes -= sharedSize(f)
			delete(u.copies, f)
			u.deleted++
		}
	}
	if u.deleted > len(u.copies) {
		u.copies = maps.Collect(maps.All(u.copies))
		u.deleted = 0
	}
}

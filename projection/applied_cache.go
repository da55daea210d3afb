// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package projection

import (
	"sync"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/lru"
)

// objectKey identifies an object on a cluster. It contains the UID of the cluster, not its name, so
// a new cluster under a known name has no entries.
type objectKey struct {
	cluster         types.UID
	kind            schema.GroupKind
	namespace, name string
}

// applied is the state of an object after its last apply.
type applied struct {
	owner           ownerID
	uid             types.UID
	generation      int64
	resourceVersion string
	intent          [32]byte
	// size is the length of the encoded intent.
	size int
	// keys is the result of Scope.Keys. Only the entries of Projector.keys have it.
	keys *corev1.ConfigMap
}

// appliedCache remembers the last apply of each object and evicts the least recently used entry. No
// call to a cluster may be made while mu is held.
type appliedCache struct {
	mu      sync.Mutex
	entries *lru.Cache // objectKey to applied
	owners  map[types.UID]map[objectKey]struct{}
}

func newAppliedCache(limit int) *appliedCache {
	c := &appliedCache{owners: map[types.UID]map[objectKey]struct{}{}}
	// The function runs for each entry that is evicted or removed, while the caller holds mu.
	c.entries = lru.NewWithEvictionFunc(limit, func(k lru.Key, v any) {
		owner := v.(applied).owner.UID
		delete(c.owners[owner], k.(objectKey))
		if len(c.owners[owner]) == 0 {
			delete(c.owners, owner)
		}
	})
	return c
}

func (c *appliedCache) get(k objectKey) (applied, bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	v, _ := c.entries.Get(k)
	last, ok := v.(applied)
	return last, ok
}

func (c *appliedCache) put(k objectKey, v applied) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.entries.Remove(k) // the old entry may have another owner
	c.entries.Add(k, v)
	if c.owners[v.owner.UID] == nil {
		c.owners[v.owner.UID] = map[objectKey]struct{}{}
	}
	c.owners[v.owner.UID][k] = struct{}{}
}

func (c *appliedCache) remove(k objectKey) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.entries.Remove(k)
}

func (c *appliedCache) dropOwner(owner types.UID) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for k := range c.owners[owner] {
		c.entries.Remove(k)
	}
}

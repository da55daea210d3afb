// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package informers keeps the objects of one cluster in memory.
//
//   - cache.go: the informers of the children.
//   - clients.go: reads and writes.
//   - namespaces.go: Secrets, ConfigMaps and references, only in the namespaces in use.
//   - references.go: the fields of a reference that the cache keeps.
//   - informer.go: the lists and watches of one kind, with their errors and retries.
//   - store.go: the objects of one kind, and their events.
//   - weight.go: the limit of the memory.
//   - discovery.go: the kinds that the cluster serves.
package informers

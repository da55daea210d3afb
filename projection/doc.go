// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package projection creates, updates and deletes the child objects of a custom resource on the hub
// or on a target cluster, and decides which objects belong to that custom resource.
//
// A Projector holds the identity of the hub. A Scope is one owner on one clusters.Target: it
// applies, reads, deletes and sweeps the children of that owner there, and refuses to change
// objects of other owners. The package does not depend on the kind of the owner, nor on the purpose
// of the children.
//
// # Ownership
//
// Four labels name the owner of a child: kind, name, namespace and hub. A child belongs to an owner
// if all four match and the child is in the owner's namespace. If somebody removed the labels, the
// server-side-apply field manager decides. A child on the hub also carries a controller owner
// reference, which takes precedence over the hub label.
//
// If the first three labels match and neither the hub label nor a field manager names a hub, the
// object comes from CobaltCore's operator, which sets no hub label. Apply adopts such an
// object and removes the fields of its previous managers.
//
// # Handover
//
// An owner can give its children to one of the same name in another namespace or on another hub. It stops writing, and
// calls Scope.Offer. The successor finds the offer with Scope.ReadHandover, and changes the labels with Scope.TakeOver.
//
// # Restored children
//
// The program that restores a child from a dump becomes the manager of all its fields, so an apply
// could not remove any. Before Apply writes another intent, it therefore reads the managed fields,
// and takes back the fields that AnnotationIntentFields lists. Until then it writes nothing.
//
// # Deletion
//
// The Cinder controller decides what is deleted, and this package deletes it:
//
//   - Scope.Sweep deletes all children of an owner. sweepChildren in controllers/cinder/deletion.go
//     calls it for a deleted Cinder.
//   - Scope.Delete deletes one child. The steps call it for a child that the Cinder no longer needs.
//   - Scope.PruneRevisions deletes old copies of a configuration.
//
// # Avoiding needless writes
//
// Apply remembers for each object the intent that it last applied and the version that the API
// server returned. While the cache shows that version and the intent is the same, Apply neither
// writes nor reads live. Any drift in a field of the intent changes the version, and so causes a
// new apply. The cache leaves out a ConfigMap with LabelMetadataOnly, so its owner asks Scope.Keys first.
package projection

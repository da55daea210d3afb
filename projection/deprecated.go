// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package projection

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/clusters"
)

// DefaultMaxKeys is the default for Options.MaxKeys.
//
// Deprecated: Use DefaultMaxRemembered.
const DefaultMaxKeys = DefaultMaxRemembered

// ErrEndless means that the lists of a cluster exceed the limits for one live read.
//
// Deprecated: Use ErrListTooLong.
var ErrEndless = ErrListTooLong

// Owners returns the owner of the child in an event.
//
// Deprecated: Use OwnerOf.
func Owners(ev clusters.Event) (kind, namespace, name string, ok bool) { return OwnerOf(ev) }

// SweepUnnamed deletes the revisions of a base that are not in use.
//
// Deprecated: Use DeleteUnusedRevisions.
func (s *Scope) SweepUnnamed(ctx context.Context, kind client.Object, base string) error {
	return s.DeleteUnusedRevisions(ctx, kind, base)
}

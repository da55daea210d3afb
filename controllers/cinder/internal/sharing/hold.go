// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package sharing

import (
	"context"
	"fmt"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
)

// Hold says why a Cinder must not begin to use a connection; empty if it may. Call it in each pass until the services use the
// connection, and call Report only if it holds nothing.
//
// The hashes in a status are claims, and a Cinder goes on only while it sees no other claim. So if two claim at once, both
// wait until one has withdrawn. That needs a second pass. A first start has one anyway, and an edit gets it from a StaleError.
func (c Connection) Hold(ctx context.Context, p *pass.Pass, digests ...string) (string, error) {
	cr, status := p.Cinder, &p.Cinder.Status
	if cr.Paused() || cr.Annotations[v1alpha1.AnnotationAllowSharing] == "true" {
		return "", nil
	}
	// Read the own claim first: a cache that shows it also shows all earlier ones.
	cached := &v1alpha1.Cinder{}
	if err := p.Hub.Get(ctx, client.ObjectKeyFromObject(cr), cached); err != nil {
		return "", fmt.Errorf("get the claim of the %s: %w", c.noun, err)
	}
	isWanted := func(digest string) bool { return slices.Contains(digests, digest) }
	claimed := slices.ContainsFunc(cached.Status.Connections, isWanted)
	others, err := Others(ctx, p.Hub, cr, digests...)
	switch {
	case err != nil:
		return "", err
	case len(others) > 0:
	case claimed, status.InstalledRelease == "":
		return "", nil
	default:
		status.Connections = slices.Sorted(slices.Values(append(slices.DeleteFunc(status.Connections, isWanted), digests...)))
		return "", &pass.StaleError{Err: fmt.Errorf("the claim of the %s is not stored yet", c.noun)}
	}
	for _, key := range others {
		other := &v1alpha1.Cinder{}
		if err := p.Hub.Get(ctx, key, other); client.IgnoreNotFound(err) != nil {
			return "", fmt.Errorf("get a Cinder that claims the same %s: %w", c.noun, err)
		}
		if !claimed || comesFirst(other, cr) {
			// A new Cinder withdraws all claims. Otherwise one could have the database, and the other one the virtual host.
			status.Connections = slices.DeleteFunc(status.Connections, func(d string) bool { return isWanted(d) || status.InstalledRelease == "" })
		}
	}
	p.Warn(pass.Warning{Reason: c.event})
	return pass.ListNote("this Cinder does not use the "+c.noun+" of its spec, because it belongs to", describeCinders(others, cr.Namespace)) + fmt.Sprintf(
		". Give it its own %s, or delete the other Cinder. If the servers differ despite their names, run on the hub: kubectl annotate cinder %s -n %s --overwrite %s=true",
		c.noun, cr.Name, cr.Namespace, v1alpha1.AnnotationAllowSharing), nil
}

// comesFirst orders two Cinders in the same way for both of them.
func comesFirst(a, b *v1alpha1.Cinder) bool {
	if aHasRun, bHasRun := a.Status.InstalledRelease != "", b.Status.InstalledRelease != ""; aHasRun != bHasRun {
		return aHasRun
	}
	return a.UID < b.UID
}

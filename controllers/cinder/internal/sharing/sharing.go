// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package sharing

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render"
)

// Connection is a kind of connection that only one Cinder should use.
type Connection struct {
	// kind is the start of the hashes.
	kind render.ConnectionKind
	// noun names it in a message. event is the reason of the warning, and note the start of its text.
	noun, event, note string
}

// The kinds of connections.
var (
	Database = Connection{
		render.ConnectionDatabase, "database", v1alpha1.EventSharedDatabase,
		"the database is shared with other Cinders, and each treats all volumes in it as its own; give each Cinder its own database. The others:",
	}
	// RPC topics are named after the service, not the deployment.
	Vhost = Connection{
		render.ConnectionVhost, "virtual host", v1alpha1.EventSharedBrokerVhost,
		"the virtual host of the message bus is shared with other Cinders, so requests reach the wrong services; give each Cinder its own virtual host. The others:",
	}
	Export = Connection{
		render.ConnectionExport, "export", v1alpha1.EventSharedExport,
		"an NFS export for volumes is shared with other Cinders, and each offers all of its free space; give each Cinder its own export. The others:",
	}
)

// Warned reports whether the status of a Cinder warns of a shared connection.
func Warned(cr *v1alpha1.Cinder) bool {
	return slices.ContainsFunc([]Connection{Database, Vhost, Export}, func(c Connection) bool { return cr.Status.HasWarning(c.event) })
}

func (c Connection) prefix() string { return string(c.kind) + "-" }

// Digest returns the hash of one connection. A local host name means a different host on each
// cluster, so its hash includes the cluster.
func (c Connection) Digest(p *pass.Pass, local bool, id ...string) string {
	where := ""
	if local {
		where = string(p.Target.UID())
	}
	return c.prefix() + render.Digest(append(id, where)...)[:32]
}

// Report stores the hashes of what the Cinder uses, and returns a note with the other Cinders that use
// the same; empty if there are none. It warns when the sharing begins, and not when the list of
// Cinders changes later. A paused Cinder keeps its hashes, because its spec is not applied.
func (c Connection) Report(ctx context.Context, p *pass.Pass, digests ...string) (string, error) {
	if p.Cinder.Paused() {
		return "", nil
	}
	status := &p.Cinder.Status
	status.Connections = slices.DeleteFunc(status.Connections, func(d string) bool { return strings.HasPrefix(d, c.prefix()) })
	status.Connections = append(status.Connections, digests...)
	slices.Sort(status.Connections)
	others, err := Others(ctx, p.Hub, p.Cinder, digests...)
	if err != nil {
		return "", err
	}
	w := pass.Warning{Reason: c.event, Identity: strings.Join(digests, " ")}
	if len(others) > 0 {
		w.Note = pass.ListNote(c.note, describeCinders(others, p.Cinder.Namespace))
	}
	p.Warn(w)
	return w.Note, nil
}

// Others lists the other Cinders with one of the hashes.
func Others(ctx context.Context, hub client.Reader, cr *v1alpha1.Cinder, digests ...string) ([]client.ObjectKey, error) {
	found := map[client.ObjectKey]bool{client.ObjectKeyFromObject(cr): true}
	var others []client.ObjectKey
	for _, digest := range digests {
		var list v1alpha1.CinderList
		if err := hub.List(ctx, &list, client.MatchingFields{pass.IndexConnections: digest}, client.UnsafeDisableDeepCopy); err != nil {
			return nil, fmt.Errorf("list the Cinders that use %s: %w", digest, err)
		}
		for i := range list.Items {
			if key := client.ObjectKeyFromObject(&list.Items[i]); !found[key] {
				found[key] = true
				others = append(others, key)
			}
		}
	}
	return others, nil
}

// describeCinders names the Cinders in the given namespace and counts all others, because a reader
// of this namespace may have no access to others.
func describeCinders(cinders []client.ObjectKey, namespace string) []string {
	var names []string
	elsewhere := 0
	for _, cinder := range cinders {
		if cinder.Namespace == namespace {
			names = append(names, "Cinder "+cinder.Name)
		} else {
			elsewhere++
		}
	}
	slices.Sort(names)
	switch elsewhere {
	case 0:
		return names
	case 1:
		return append(names, "1 Cinder of another namespace")
	}
	return append(names, fmt.Sprintf("%d Cinders of other namespaces", elsewhere))
}

// Active returns the connections of a Cinder that is not being deleted.
func Active(cr *v1alpha1.Cinder) []string {
	if !cr.DeletionTimestamp.IsZero() {
		return nil
	}
	return cr.Status.Connections
}

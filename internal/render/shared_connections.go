// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package render

import (
	"maps"
	"slices"
	"strings"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// ConnectionKind is the part of an entry of status.connections before the hyphen.
type ConnectionKind string

// The kinds of connections that only one Cinder should use.
const (
	ConnectionDatabase ConnectionKind = "database"
	ConnectionVhost    ConnectionKind = "vhost"
	ConnectionExport   ConnectionKind = "export"
)

// SharedConnection is a group of Cinders that use the same connection.
type SharedConnection struct {
	Kind    ConnectionKind
	Cinders []*v1alpha1.Cinder
}

// SharedConnections compares status.connections of the Cinders that are not being deleted. Cinders that
// share several connections of one kind are one group. Each group keeps the order of cinders.
func SharedConnections(cinders []v1alpha1.Cinder) []SharedConnection {
	users := map[string][]*v1alpha1.Cinder{}
	for i := range cinders {
		if c := &cinders[i]; c.DeletionTimestamp.IsZero() {
			for _, digest := range c.Status.Connections {
				users[digest] = append(users[digest], c)
			}
		}
	}
	var groups []SharedConnection
	for _, digest := range slices.Sorted(maps.Keys(users)) {
		kind, _, _ := strings.Cut(digest, "-")
		group := SharedConnection{ConnectionKind(kind), users[digest]}
		same := func(g SharedConnection) bool { return g.Kind == group.Kind && slices.Equal(g.Cinders, group.Cinders) }
		if len(group.Cinders) > 1 && !slices.ContainsFunc(groups, same) {
			groups = append(groups, group)
		}
	}
	return groups
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package sharing

import (
	"slices"
	"testing"

	"k8s.io/apimachinery/pkg/types"

	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/storage"
)

// identified is a cluster of which only the UID is known.
type identified struct {
	clusters.Target
	uid types.UID
}

func (c identified) UID() types.UID { return c.uid }

func TestExportDigests(t *testing.T) {
	t.Parallel()
	type export struct{ cluster, server, path string }
	digests := func(e export) []string {
		var b render.Backend
		b.Pod.Exports = []storage.Export{{Server: e.server, Path: e.path}}
		p := &pass.Pass{Target: identified{uid: types.UID(e.cluster)}}
		p.Facts.Backends = []render.Backend{b}
		return exportDigests(p)
	}
	for name, c := range map[string]struct {
		one, other export
		shared     bool
	}{
		"one server for two clusters": {export{"a", "nfs.example.org", "/v"}, export{"b", "NFS.example.org", "/v/"}, true},
		"another path":                {export{"a", "nfs.example.org", "/v"}, export{"a", "nfs.example.org", "/w"}, false},
		"a Service on one cluster":    {export{"a", "nfs.storage.svc", "/v"}, export{"a", "nfs.storage.svc.cluster.local", "/v"}, true},
		"another cluster domain":      {export{"a", "nfs.storage.svc.k8s.example.org", "/v"}, export{"b", "nfs.storage.svc.k8s.example.org", "/v"}, false},
		"a Service on each cluster":   {export{"a", "nfs.storage.svc", "/v"}, export{"b", "nfs.storage.svc", "/v"}, false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			if shared := slices.Equal(digests(c.one), digests(c.other)); shared != c.shared {
				t.Errorf("%v and %v are one export: %t, want %t", c.one, c.other, shared, c.shared)
			}
		})
	}
}

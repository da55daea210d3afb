// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package selftest

import (
	"slices"
	"testing"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/change"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/rendertest"
	"c5c3.io/cinder-operator/internal/storage"
)

func TestBackendsFor(t *testing.T) {
	nfs := storage.Plan{Class: storage.NFSClass, DataPath: storage.Needs{Exports: []storage.Export{{}}}}
	ceph := storage.Plan{Probe: storage.Probe{Test: storage.ProbeCephPool}, Place: storage.Place{CephFile: "f"}, DataPath: storage.Needs{Files: []storage.File{{}}}}
	backend := func(name, zone, shared string, plan storage.Plan) render.Backend {
		return render.Backend{Plan: plan, Name: name, Zone: zone, Names: v1alpha1.BackendNames{VolumeBackendName: shared}}
	}
	for name, tc := range map[string]struct {
		target     render.Backend
		down, want []string
	}{
		"Ceph comes first":                    {target: render.Backend{Zone: "a"}, want: []string{"a-rbd"}},
		"then all NFS of one name":            {target: render.Backend{Zone: "a"}, down: []string{"a-rbd"}, want: []string{"a-nfs1", "a-nfs2"}},
		"then an array":                       {target: render.Backend{Zone: "a"}, down: []string{"a-rbd", "a-nfs1", "a-nfs2"}, want: []string{"a-array"}},
		"no zone takes one without a target":  {want: []string{"b-nfs"}},
		"no zone takes any other":             {down: []string{"b-nfs"}, want: []string{"a-rbd"}},
		"a zone takes an additional backend":  {target: render.Backend{Zone: "c", AdditionalBackends: []string{"b-nfs"}}, want: []string{"b-nfs"}},
		"a zone takes none that it can't see": {target: render.Backend{Zone: "c"}},
	} {
		p := &pass.Pass{Cinder: rendertest.Cinder()}
		p.Facts.Backups, p.Facts.Actions, p.Facts.Updated = []render.Backend{{}, {Zone: "a"}, {Zone: "c"}}, map[string]pass.Action{}, map[string]bool{}
		p.Facts.Backends = []render.Backend{
			backend("a-array", "a", "array", storage.Plan{}), backend("a-nfs1", "a", "nfs", nfs), backend("a-nfs2", "a", "nfs", nfs),
			backend("a-rbd", "a", "rbd", ceph), backend("b-nfs", "b", "nfs", nfs),
		}
		for _, b := range p.Facts.Backends {
			p.Facts.Actions[change.BackendObject(b.Name)] = pass.Serve
			p.Facts.Updated[render.VolumeName(p.Cinder.Name, b.Name)] = !slices.Contains(tc.down, b.Name)
		}
		var got []string
		for _, b := range backendsFor(p, tc.target) {
			got = append(got, b.Name)
		}
		if !slices.Equal(got, tc.want) {
			t.Errorf("%s: got %v, want %v", name, got, tc.want)
		}
	}
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package backends

import (
	"slices"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/rendertest"
	"c5c3.io/cinder-operator/internal/render/workload"
)

func TestWithDestinations(t *testing.T) {
	facts := &pass.Facts{}
	add := func(b *v1alpha1.CinderBackend, key string) {
		facts.VolumeBackends = append(facts.VolumeBackends, pass.Backend{CinderBackend: b})
		facts.Backends = append(facts.Backends, rendertest.Backend(b, b.Name, key))
	}
	nfs := func(name, path string) *v1alpha1.CinderBackend {
		b := rendertest.NFSBackend(name)
		b.Spec.NFS.Path = path
		return b
	}
	rbd := func(name, cluster, monitor, user, key string) {
		b := rendertest.RBDBackend(name)
		b.Spec.RBD.ClusterName, b.Spec.RBD.Monitors, b.Spec.RBD.User = cluster, []v1alpha1.CephHost{v1alpha1.CephHost(monitor)}, user
		add(b, key)
	}
	add(nfs("nfs-a", "/a"), "")
	add(nfs("nfs-b", "/b"), "")
	sameExport := nfs("same-export", "/a")
	sameExport.Spec.NFS.MountOptions = "hard"
	add(sameExport, "")
	add(nfs("other-path", "/a/"), "")
	deleted := nfs("deleted", "/deleted")
	deleted.DeletionTimestamp = new(metav1.Now())
	add(deleted, "")
	rbd("rbd-a", "ceph", "mon", "a", "key-a")
	rbd("same-user", "ceph", "mon", "a", "key-a")
	rbd("other-user", "ceph", "mon", "b", "key-b")
	rbd("other-cluster", "site", "far", "a", "key-c")
	rbd("same-cluster-name", "ceph", "far", "c", "key-c")
	rbd("other-key", "ceph", "mon", "a", "key-d")
	rbd("lost-secret", "ceph", "mon", "e", "key-e")
	facts.Backends[len(facts.Backends)-1].DataPath.Files[0].Content = ""
	facts.VolumeBackends = append(facts.VolumeBackends, pass.Backend{CinderBackend: rendertest.RBDBackend("no-key")})

	const keyringByUser = "CEPH_KEYRING"
	for name, c := range map[string]struct {
		source, migrateTo string
		// gets is what the pod has in addition: exports, files and variables.
		gets, warning string
	}{
		"NFS to NFS":                   {"nfs-a", "nfs-b", "/b", ""},
		"NFS to the same export":       {"nfs-a", "same-export", "", ""},
		"its path with a slash":        {"nfs-a", "other-path", "/a/", ""},
		"NFS to Ceph":                  {"nfs-a", "rbd-a", "ceph.client.a.keyring", ""},
		"NFS to two clusters":          {"nfs-a", "same-cluster-name rbd-a", "ceph.client.a.keyring ceph.client.c.keyring", ""},
		"NFS to two keys of a user":    {"nfs-a", "other-key rbd-a", "ceph.client.a.keyring", `"rbd-a", but its file /etc/ceph/ceph.client.a.keyring differs from that of CinderBackend other-key`},
		"Ceph to NFS":                  {"rbd-a", "nfs-a", "/a", ""},
		"Ceph with the same user":      {"rbd-a", "same-user", keyringByUser, ""},
		"Ceph with another user":       {"rbd-a", "other-user same-user", keyringByUser + " ceph.client.b.keyring", ""},
		"Ceph to another cluster":      {"rbd-a", "other-cluster", keyringByUser + " site.client.a.keyring site.conf", ""},
		"two clusters with one name":   {"rbd-a", "same-cluster-name", keyringByUser + " ceph.client.c.keyring", "/etc/ceph/ceph.conf differs from that of CinderBackend rbd-a: if they use different Ceph clusters, set a different spec.rbd.clusterName"},
		"the source itself":            {"nfs-a", "nfs-a nfs-b", "/b", `spec.migrateTo names "nfs-a", but that is this backend itself`},
		"no backend of this Cinder":    {"nfs-a", "typo", "", `"typo", but this Cinder has no such CinderBackend`},
		"a deleted backend":            {"nfs-a", "deleted", "/deleted", "is being deleted"},
		"a backend that never had key": {"nfs-a", "no-key", "", "has no usable configuration"},
		"a backend without its Secret": {"nfs-a", "lost-secret", "", "has no usable configuration"},
	} {
		t.Run(name, func(t *testing.T) {
			alone := facts.Backends[slices.IndexFunc(facts.Backends, func(b render.Backend) bool { return b.Name == c.source })]
			source, warning := withDestinations(facts, alone, strings.Fields(c.migrateTo))
			own := contentOfPod(alone)
			gets := slices.DeleteFunc(contentOfPod(source), func(s string) bool { return slices.Contains(own, s) })
			if got := strings.Join(gets, " "); got != c.gets {
				t.Errorf("the pod gets %q, want %q", got, c.gets)
			}
			if !strings.Contains(warning, c.warning) || (warning == "") != (c.warning == "") {
				t.Errorf("the warning is %q, want %q", warning, c.warning)
			}
			// With its last configuration, the source must not pass its destinations on to the backup pod.
			live := workload.Volume(rendertest.Cinder(), rendertest.Facts(), source).Spec.Template
			if kept := workload.KeptBackend(alone, live, nil); !slices.Equal(contentOfPod(kept), own) {
				t.Errorf("the kept backend has %q, want %q", contentOfPod(kept), own)
			}
		})
	}
}

func contentOfPod(b render.Backend) (content []string) {
	pod := workload.Volume(rendertest.Cinder(), rendertest.Facts(), b).Spec.Template.Spec
	for _, variable := range pod.Containers[0].Env {
		if variable.Name != "MALLOC_ARENA_MAX" {
			content = append(content, variable.Name)
		}
	}
	for _, v := range pod.Volumes {
		if v.CSI != nil {
			content = append(content, v.CSI.VolumeAttributes["share"])
		}
		if v.Projected != nil {
			for _, source := range v.Projected.Sources {
				for _, item := range source.Secret.Items {
					content = append(content, item.Path)
				}
			}
		}
	}
	slices.Sort(content)
	return content
}

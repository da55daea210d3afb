// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package credentials

import (
	"slices"
	"testing"

	"k8s.io/apimachinery/pkg/types"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render/urls"
)

type clusterOfUID struct {
	clusters.Target
	uid types.UID
}

func (c clusterOfUID) UID() types.UID { return c.uid }

func TestSharedConnections_CompareBrokerAndVirtualHost(t *testing.T) {
	t.Parallel()
	digests := func(raw string, cluster types.UID) []string {
		t.Helper()
		transport, err := urls.ParseTransport(raw)
		if err != nil {
			t.Fatal(err)
		}
		return vhostDigests(&pass.Pass{Target: clusterOfUID{uid: cluster}, Cinder: &v1alpha1.Cinder{Namespace: "openstack"}}, transport)
	}
	const plain = "rabbit://u:p@rabbit.openstack.svc/cinder"
	for name, c := range map[string]struct {
		raw    string
		shared bool
	}{
		"other credentials":            {"rabbit://v:q@rabbit.openstack.svc/cinder", true},
		"the port of TLS":              {"rabbit://u:p@rabbit.openstack.svc:5671/cinder", true},
		"the whole name":               {"rabbit://u:p@Rabbit.openstack.svc.cluster.local/cinder", true},
		"the Service beside the pods":  {"rabbit://u:p@rabbit/cinder", true},
		"an escaped virtual host":      {"rabbit://u:p@rabbit.openstack.svc/cind%65r", true},
		"one of several hosts":         {"rabbit://u:p@a,u:p@rabbit/cinder", true},
		"another virtual host":         {"rabbit://u:p@rabbit.openstack.svc/cinder-2", false},
		"the default virtual host":     {"rabbit://u:p@rabbit.openstack.svc/", false},
		"a Service of another project": {"rabbit://u:p@rabbit.other.svc/cinder", false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			shared := slices.ContainsFunc(digests(c.raw, "a"), func(l string) bool { return slices.Contains(digests(plain, "a"), l) })
			if shared != c.shared {
				t.Errorf("%s and %s are one virtual host: %t, want %t", plain, c.raw, shared, c.shared)
			}
		})
	}
	if a, b := digests("rabbit://u:p@rabbit", "a"), digests("rabbit://u:p@rabbit/%2F", "a"); !slices.Equal(a, b) {
		t.Errorf("the default virtual host has the digests %v and %v", a, b)
	}
	if a, b := digests(plain, "a"), digests(plain, "b"); slices.Equal(a, b) {
		t.Error("a Service of one name on two clusters is taken for one")
	}
}

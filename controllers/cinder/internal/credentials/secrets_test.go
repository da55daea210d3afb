// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package credentials

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
)

// serving is a target that may serve secret stores. It has no client, because the tested decision
// comes before any read.
type serving struct {
	clusters.Target
	stores bool
}

func (s serving) Serves(schema.GroupVersionKind) (bool, error) { return s.stores, nil }
func (s serving) String() string                               { return "the hub" }

func TestSecretStore_ChecksAPIAndScopeBeforeReading(t *testing.T) {
	t.Parallel()
	cluster := &v1alpha1.SecretStoreRefSpec{Kind: v1alpha1.SecretStoreKindCluster, Name: "openbao-cluster-store"}
	local := &v1alpha1.SecretStoreRefSpec{Kind: v1alpha1.SecretStoreKindNamespaced, Name: "vault"}
	for name, c := range map[string]struct {
		store     *v1alpha1.SecretStoreRefSpec
		served    bool
		namespace string
		reason    string
	}{
		"plain Secrets serve where stores are not served and none is named": {nil, false, "", ""},
		"a namespaced operator takes plain Secrets too":                     {nil, false, "openstack", ""},
		"a named store has to be served":                                    {local, false, "", v1alpha1.ReasonSecretStoreNotReady},
		"a namespaced operator reads no ClusterSecretStore":                 {cluster, true, "openstack", v1alpha1.ReasonClusterSecretStoreUnsupported},
		"whether it is served or not":                                       {cluster, false, "openstack", v1alpha1.ReasonClusterSecretStoreUnsupported},
		"so it does not wait for the default store":                         {nil, true, "openstack", ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := &Steps{Namespace: c.namespace}
			p := &pass.Pass{Target: serving{stores: c.served}, Cinder: &v1alpha1.Cinder{
				Namespace: "openstack", Name: "cinder", Spec: v1alpha1.CinderSpec{SecretStoreRef: c.store},
			}}
			reason, message, err := r.checkSecretStore(t.Context(), p)
			if err != nil || reason != c.reason {
				t.Fatalf("reason is %q (%s), error %v, want %q", reason, message, err, c.reason)
			}
			want := "openbao-cluster-store"
			if c.store != nil {
				want = c.store.Name
			}
			if reason != "" && !strings.Contains(message, want) {
				t.Errorf("message %q does not name the store", message)
			}
		})
	}
}

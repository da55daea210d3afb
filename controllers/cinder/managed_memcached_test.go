// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"fmt"
	"slices"
	"testing"

	networkingv1 "k8s.io/api/networking/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

// memcachedDefinition is a CRD with the fields of a Memcached that a Cinder reads. The first version is stored. The
// others lack the status, so a test fails if the operator reads them.
func memcachedDefinition(stored string, others ...string) *apiextensionsv1.CustomResourceDefinition {
	definition := &apiextensionsv1.CustomResourceDefinition{
		Name: "memcacheds." + memcachedKind.Group,
		Spec: apiextensionsv1.CustomResourceDefinitionSpec{
			Group: memcachedKind.Group, Scope: apiextensionsv1.NamespaceScoped,
			Names: apiextensionsv1.CustomResourceDefinitionNames{Kind: memcachedKind.Kind, ListKind: "MemcachedList", Plural: "memcacheds", Singular: "memcached"},
			Versions: []apiextensionsv1.CustomResourceDefinitionVersion{{
				Name: stored, Served: true, Storage: true,
				Subresources: &apiextensionsv1.CustomResourceSubresources{Status: &apiextensionsv1.CustomResourceSubresourceStatus{}},
				Schema:       &apiextensionsv1.CustomResourceValidation{OpenAPIV3Schema: &apiextensionsv1.JSONSchemaProps{Type: "object", XPreserveUnknownFields: new(true)}},
			}},
		},
	}
	for _, version := range others {
		definition.Spec.Versions = append(definition.Spec.Versions, apiextensionsv1.CustomResourceDefinitionVersion{
			Name: version, Served: true,
			Schema: &apiextensionsv1.CustomResourceValidation{OpenAPIV3Schema: &apiextensionsv1.JSONSchemaProps{Type: "object"}},
		})
	}
	return definition
}

// memcachedKind returns the newest version that the cluster of the children serves.
func (f *fixture) memcachedKind() schema.GroupVersionKind {
	if f.children == suite.hub {
		return memcachedKind.WithVersion("v1alpha1")
	}
	return memcachedKind.WithVersion("v1beta1")
}

func managedMemcached(cr *v1alpha1.Cinder) {
	cr.Spec.Cache = v1alpha1.CacheSpec{ClusterRef: &v1alpha1.ClusterRefSpec{Name: "cache"}}
}

// awaitEgress waits until the NetworkPolicy allows egress to a port.
func (f *fixture) awaitEgress(port int) {
	f.Helper()
	testenv.Eventually(f, fmt.Sprintf("egress to port %d", port), func(context.Context) error {
		var policy networkingv1.NetworkPolicy
		f.awaitChild(&policy, cinderName)
		for _, rule := range policy.Spec.Egress {
			if slices.ContainsFunc(rule.Ports, func(p networkingv1.NetworkPolicyPort) bool { return p.Port.IntValue() == port }) {
				return nil
			}
		}
		return fmt.Errorf("the egress rules are %v", policy.Spec.Egress)
	})
}

// Nothing polls in this test. Events of the Memcached must update the servers. The hub serves only v1alpha1.
func TestManagedMemcached_UsesTheListedServers(t *testing.T) {
	t.Parallel()
	everywhere(t, func(f *fixture) {
		f.secrets()
		f.secret("user", map[string]string{"pw": "secret"})
		f.cinder(managedMemcached, withKeystone, func(cr *v1alpha1.Cinder) {
			cr.Spec.NetworkPolicy = &v1alpha1.NetworkPolicySpec{Ingress: []v1alpha1.NetworkPolicyIngressSource{{}}}
		})
		f.awaitConfig("cinder.conf", "memcached_servers = cache:11211\n")
		f.object(f.memcachedKind(), "cache", fields{})
		f.status(f.memcachedKind(), "cache", fields{"serverList": []any{"cache-1.cache:11222", "cache-0.cache:11211", "a,b:1", "nothing"}})
		f.awaitConfig("cinder.conf", "memcached_servers = cache-0.cache:11211,cache-1.cache:11222\n")
		f.endJob("cinder-db-sync", true)
		f.awaitEgress(11222)
	})
}

// An account that was created for an older operator lacks the permission to read Memcacheds.
func TestManagedMemcached_FallsBackToTheServiceWhenForbidden(t *testing.T) {
	t.Parallel()
	f := onTarget(t)
	rules := shippedRules(t)
	role := f.limit(slices.DeleteFunc(slices.Clone(rules), func(r rbacv1.PolicyRule) bool { return slices.Contains(r.APIGroups, memcachedKind.Group) }))
	f.register("edge-limited")
	f.secrets()
	f.secret("user", map[string]string{"pw": "secret"})
	f.object(f.memcachedKind(), "cache", fields{})
	f.status(f.memcachedKind(), "cache", fields{"serverList": []any{"cache-0.cache:11211"}})
	f.cinder(managedMemcached, withKeystone)
	f.awaitConfig("cinder.conf", "memcached_servers = cache:11211\n")

	role.Rules = rules
	if err := suite.edge.Update(t.Context(), role); err != nil {
		t.Fatal(err)
	}
	f.awaitConfig("cinder.conf", "memcached_servers = cache-0.cache:11211\n")
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/controllers/cinder"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/projection"
)

// childVerbs are the verbs that the operator needs for every kind of child. It reads children
// through a watch and directly, applies them with patch, and deletes them. The API server also
// demands create when an applied object does not exist yet.
var childVerbs = []string{"create", "delete", "get", "list", "patch", "watch"}

// referenceVerbs are the verbs that the operator needs for the kinds that a Cinder refers to. It
// watches these objects, and reads them directly where it has no watch.
var referenceVerbs = []string{"get", "list", "watch"}

// permissions returns the permissions that the operator needs on a cluster with children. The
// account of a registration must have all of them. If namespace is set, the list is that of an
// operator which serves this namespace only.
//
// The permissions for children and references follow from their kinds. For each other permission, a
// comment names the package that needs it.
func permissions(scheme *runtime.Scheme, namespace string) ([]clusters.Permission, error) {
	all := []clusters.Permission{
		// projection: it keeps the objects that a ReplicaSet with pods still refers to
		{Verb: "list", Group: "apps", Resource: "replicasets"},
		// controllers/cinder: it reads the exit code of the upgrade check, and finds out why a
		// workload or Job lacks pods
		{Verb: "list", Resource: "pods"},
		{Verb: "list", Resource: "events"},
		// controllers/cinder: it probes the health of a remote API
		{Verb: "get", Resource: "services/proxy"},
		// controllers/cinder: it checks whether the cluster can mount NFS exports
		{Verb: "get", Group: "storage.k8s.io", Resource: "csidrivers", Name: workload.NFSDriver},
		// clusters: it reads the identity of the cluster
		{Verb: "get", Resource: "namespaces", Name: "kube-system"},
		// clusters: it reads the addresses of the API servers for network policies
		{Verb: "get", Group: "discovery.k8s.io", Resource: "endpointslices", Name: "kubernetes", Namespace: "default"},
	}
	// controllers/cinder: it tells a Gateway how to verify an API with TLS
	for _, verb := range []string{"create", "get", "patch"} {
		all = append(all, clusters.Permission{Verb: verb, Group: gatewayv1.GroupName, Resource: "backendtlspolicies"})
	}
	for _, kind := range projection.Kinds() {
		gvk, err := apiutil.GVKForObject(kind.Object, scheme)
		if err != nil {
			return nil, fmt.Errorf("kind of child %T: %w", kind.Object, err)
		}
		resource, _ := meta.UnsafeGuessKindToResource(gvk)
		for _, verb := range childVerbs {
			all = append(all, clusters.Permission{Verb: verb, Group: resource.Group, Resource: resource.Resource})
		}
	}
	for _, gvk := range cinder.References(namespace) {
		resource, _ := meta.UnsafeGuessKindToResource(gvk)
		for _, verb := range referenceVerbs {
			// The versions of a kind share their permissions.
			if p := (clusters.Permission{Verb: verb, Group: resource.Group, Resource: resource.Resource}); !slices.Contains(all, p) {
				all = append(all, p)
			}
		}
	}
	return all, nil
}

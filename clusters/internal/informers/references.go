// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package informers

import (
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// specFields are the fields of a spec that the cache keeps for a reference. They say how to connect
// to a server, and its status lacks them.
var specFields = map[schema.GroupKind][]string{
	{Group: "k8s.mariadb.com", Kind: "MariaDB"}: {
		"port", "replication.enabled", "galera.enabled", "myCnf", "myCnfConfigMapKeyRef", "args",
	},
	{Group: "rabbitmq.com", Kind: "RabbitmqCluster"}: {
		"tls.disableNonTLSListeners", "secretBackend.vault.tls.pkiIssuerPath",
	},
}

// stripReference leaves the identity and the status of a reference, and its specFields.
func stripReference(u *unstructured.Unstructured, gvk schema.GroupVersionKind) {
	whole := u.Object
	metadata, _ := whole["metadata"].(map[string]any)
	u.Object = pick(whole, "status")
	u.Object["metadata"] = pick(metadata, "namespace", "name", "uid", "resourceVersion", "generation", "deletionTimestamp")
	u.SetGroupVersionKind(gvk)
	for _, field := range specFields[gvk.GroupKind()] {
		path := strings.Split("spec."+field, ".")
		if value, found, _ := unstructured.NestedFieldNoCopy(whole, path...); found {
			_ = unstructured.SetNestedField(u.Object, value, path...) // it fails only if one of the paths contains another
		}
	}
}

// asReference returns a copy of a reference, or the identity and the version of a Secret or ConfigMap.
func asReference(obj client.Object, gvk schema.GroupVersionKind) *unstructured.Unstructured {
	if u, ok := obj.(*unstructured.Unstructured); ok {
		return u.DeepCopy()
	}
	u := &unstructured.Unstructured{}
	u.SetGroupVersionKind(gvk)
	u.SetNamespace(obj.GetNamespace())
	u.SetName(obj.GetName())
	u.SetUID(obj.GetUID())
	u.SetResourceVersion(obj.GetResourceVersion())
	return u
}

func pick(from map[string]any, keys ...string) map[string]any {
	out := map[string]any{}
	for _, key := range keys {
		if value, ok := from[key]; ok {
			out[key] = value
		}
	}
	return out
}

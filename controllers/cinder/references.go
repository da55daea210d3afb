// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder

import (
	"slices"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/inputs"
)

// References lists the kinds that a Cinder can name and whose status the controller watches. Pass
// it to clusters.Options.References. An operator that serves one namespace does not read
// cluster-scoped kinds.
func References(namespace string) []schema.GroupVersionKind {
	kinds := []schema.GroupVersionKind{
		inputs.MariaDBKind, inputs.MemcachedKind, inputs.OldMemcachedKind, inputs.RabbitMQKind, inputs.ExternalSecretKind, inputs.SecretStoreKind,
	}
	if namespace == "" {
		kinds = append(kinds, inputs.ClusterSecretStoreKind)
	}
	return kinds
}

// refersTo reports whether a Cinder names the object.
func refersTo(cr *v1alpha1.Cinder, gvk schema.GroupVersionKind, name string) bool {
	spec := &cr.Spec
	switch gvk {
	case inputs.MariaDBKind:
		return spec.Database.ClusterRef != nil && spec.Database.ClusterRef.Name == name
	case inputs.MemcachedKind, inputs.OldMemcachedKind:
		return spec.Cache.ClusterRef != nil && spec.Cache.ClusterRef.Name == name
	case inputs.RabbitMQKind:
		return spec.Messaging.ClusterRef != nil && spec.Messaging.ClusterRef.Name == name
	case inputs.ExternalSecretKind:
		return slices.Contains(secretsOfCinder(cr), name)
	case inputs.SecretStoreKind, inputs.ClusterSecretStoreKind:
		store, _ := spec.EffectiveSecretStore()
		return string(store.Kind) == gvk.Kind && store.Name == name
	}
	return false
}

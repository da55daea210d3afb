// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder

import (
	"context"
	"fmt"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/controllers/cinder/internal/sharing"
	"c5c3.io/cinder-operator/internal/render/conf"
	"c5c3.io/cinder-operator/internal/storage"
)

// Field indexes of the cache of the hub. The controllers of CinderBackend and CinderBackupBackend
// use the indexes of their own kinds.
const (
	// IndexSecretRefs finds Cinders and backends by the Secrets that they name.
	IndexSecretRefs = "spec.secretRefs.name"
	// IndexConfigMapRefs finds Cinders by the ConfigMaps that they name.
	IndexConfigMapRefs = "spec.configMapRefs.name"
	// IndexCinderRef finds backends by their Cinder.
	IndexCinderRef = pass.IndexCinderRef
	// IndexTargetCluster finds Cinders by their target cluster.
	IndexTargetCluster = pass.IndexTargetCluster
	// IndexConnections finds Cinders by the databases and virtual hosts that they use.
	IndexConnections = pass.IndexConnections
)

// addIndexes registers all indexes with the hub's cache.
func addIndexes(indexer client.FieldIndexer) error {
	for _, index := range []struct {
		obj   client.Object
		field string
		fn    client.IndexerFunc
	}{
		{&v1alpha1.Cinder{}, IndexSecretRefs, indexerFunc(secretsOfCinder)},
		{&v1alpha1.Cinder{}, IndexConfigMapRefs, indexerFunc(configMapsOfCinder)},
		{&v1alpha1.Cinder{}, IndexTargetCluster, indexerFunc(clusterOfCinder)},
		{&v1alpha1.Cinder{}, IndexConnections, indexerFunc(sharing.Active)},
		{&v1alpha1.CinderBackend{}, IndexSecretRefs, indexerFunc(secretsOfBackend)},
		{&v1alpha1.CinderBackend{}, IndexCinderRef, indexerFunc(singleValue(parentOfBackend))},
		{&v1alpha1.CinderBackupBackend{}, IndexSecretRefs, indexerFunc(secretsOfBackupBackend)},
		{&v1alpha1.CinderBackupBackend{}, IndexCinderRef, indexerFunc(singleValue(parentOfBackupBackend))},
	} {
		if err := indexer.IndexField(context.Background(), index.obj, index.field, index.fn); err != nil {
			return fmt.Errorf("index %T by %s: %w", index.obj, index.field, err)
		}
	}
	return nil
}

// secretsOfCinder lists the Secrets of the spec that the operator reads.
func secretsOfCinder(o *v1alpha1.Cinder) []string {
	spec := &o.Spec
	names := []string{spec.Database.SecretRef.Name}
	if spec.ServiceUser != nil {
		names = append(names, spec.ServiceUser.SecretRef.Name)
	}
	if spec.Messaging.SecretRef != nil {
		names = append(names, spec.Messaging.SecretRef.Name)
	}
	if spec.CABundle != nil && spec.CABundle.SecretRef != nil {
		names = append(names, spec.CABundle.SecretRef.Name)
	}
	for _, option := range conf.SecretOptions(spec) {
		names = append(names, option.Ref.Name)
	}
	return uniqueNames(names)
}

func configMapsOfCinder(o *v1alpha1.Cinder) []string {
	var names []string
	if policy := o.Spec.PolicyOverrides; policy != nil && policy.ConfigMapRef != nil {
		names = append(names, policy.ConfigMapRef.Name)
	}
	if bundle := o.Spec.CABundle; bundle != nil && bundle.ConfigMapRef != nil {
		names = append(names, bundle.ConfigMapRef.Name)
	}
	return uniqueNames(names)
}

func clusterOfCinder(o *v1alpha1.Cinder) []string {
	ref := o.Spec.TargetClusterRef
	if ref == nil {
		return nil
	}
	return []string{ref.Name}
}

func secretsOfBackend(o *v1alpha1.CinderBackend) []string {
	return storage.SecretNames(storage.ForBackend(o))
}

func secretsOfBackupBackend(o *v1alpha1.CinderBackupBackend) []string {
	return storage.SecretNames(storage.ForBackup(o))
}

func parentOfBackend(o *v1alpha1.CinderBackend) string { return o.Spec.CinderRef.Name }

func parentOfBackupBackend(o *v1alpha1.CinderBackupBackend) string { return o.Spec.CinderRef.Name }

// indexerFunc converts a function for one kind to a client.IndexerFunc.
func indexerFunc[T client.Object](fn func(T) []string) client.IndexerFunc {
	return func(obj client.Object) []string {
		o, ok := obj.(T)
		if !ok {
			return nil
		}
		return fn(o)
	}
}

func singleValue[T client.Object](fn func(T) string) func(T) []string {
	return func(o T) []string { return []string{fn(o)} }
}

func uniqueNames(names []string) []string {
	slices.Sort(names)
	return slices.DeleteFunc(slices.Compact(names), func(name string) bool { return name == "" })
}

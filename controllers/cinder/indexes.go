// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder

import (
	"context"
	"fmt"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/controllers/cinder/internal/sharing"
	"c5c3.io/cinder-operator/controllers/pipeline"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/references"
	"c5c3.io/cinder-operator/projection"
)

// Field indexes of the cache of the hub. The controllers of CinderBackend and CinderBackupBackend
// use the indexes of their own kinds.
const (
	// IndexSecretRefs finds Cinders and backends by the Secrets that they name.
	IndexSecretRefs = "spec.secretRefs.name"
	// IndexConfigMapRefs finds Cinders by the ConfigMaps that they name.
	IndexConfigMapRefs = "spec.configMapRefs.name"
	// IndexTargetCluster finds Cinders by their target cluster.
	IndexTargetCluster = pass.IndexTargetCluster
	// indexSuccessor finds Cinders by the namespace and name of their successor.
	indexSuccessor = "spec.successor"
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
		{&v1alpha1.Cinder{}, pass.IndexConnections, indexerFunc(sharing.Active)},
		{&v1alpha1.Cinder{}, indexSuccessor, indexerFunc(successorOfCinder)},
		{&v1alpha1.CinderBackend{}, IndexSecretRefs, indexerFunc(secretsOfBackend)},
		{&v1alpha1.CinderBackend{}, pass.IndexCinderRef, indexerFunc(singleValue(parentOfBackend))},
		{&v1alpha1.CinderBackupBackend{}, IndexSecretRefs, indexerFunc(secretsOfBackupBackend)},
		{&v1alpha1.CinderBackupBackend{}, pass.IndexCinderRef, indexerFunc(singleValue(parentOfBackupBackend))},
	} {
		if err := indexer.IndexField(context.Background(), index.obj, index.field, index.fn); err != nil {
			return fmt.Errorf("index %T by %s: %w", index.obj, index.field, err)
		}
	}
	return pipeline.IndexTargetNamespaces(context.Background(), indexer)
}

// secretsOfCinder lists the Secrets of the spec that the operator reads, and the one on which a predecessor leaves its offer.
func secretsOfCinder(o *v1alpha1.Cinder) []string {
	names := references.Names(references.Read(references.OfCinder(&o.Spec)), references.Secret)
	return append(names, projection.DigestKeyName(o.Name))
}

func successorOfCinder(o *v1alpha1.Cinder) []string {
	if o.Spec.Successor == nil {
		return nil
	}
	return []string{o.Spec.Successor.Namespace + "/" + o.Name}
}

// configMapsOfCinder also lists the ConfigMap with the scripts, which is watched like an input.
func configMapsOfCinder(o *v1alpha1.Cinder) []string {
	names := references.Names(references.Read(references.OfCinder(&o.Spec)), references.ConfigMap)
	return append(names, render.ScriptFilesName(o.Name))
}

func clusterOfCinder(o *v1alpha1.Cinder) []string {
	if o.Spec.TargetClusterRef == nil {
		return nil
	}
	return []string{o.TargetClusterName()}
}

func secretsOfBackend(o *v1alpha1.CinderBackend) []string {
	return references.Names(references.OfBackend(&o.Spec), references.Secret)
}

func secretsOfBackupBackend(o *v1alpha1.CinderBackupBackend) []string {
	return references.Names(references.OfBackupBackend(&o.Spec), references.Secret)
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

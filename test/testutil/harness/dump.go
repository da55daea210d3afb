// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package harness

import (
	"context"
	"encoding/json"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/projection"
)

// Dump returns the JSON of a Cinder's children on the cluster, by "Kind/name". It omits the status
// and the fields that API servers and controllers set, so that tests can compare two runs.
func (c *Cluster) Dump(ctx context.Context, owner *v1alpha1.Cinder) (map[string]string, error) {
	out := map[string]string{}
	for _, kind := range childLists {
		list := kind.list()
		if err := c.Client.List(ctx, list, client.InNamespace(owner.TargetNamespace()), ownedBy(owner)); err != nil {
			return nil, fmt.Errorf("list %s on %s: %w", kind.name, c.Name, err)
		}
		var failed error
		if err := eachItem(list, func(o client.Object) {
			text, err := normalize(o)
			if err != nil {
				failed = err
			}
			out[kind.name+"/"+o.GetName()] = text
		}); err != nil {
			return nil, err
		}
		if failed != nil {
			return nil, failed
		}
	}
	return out, nil
}

// normalize returns an object as text, without the fields that differ between two runs.
func normalize(o client.Object) (string, error) {
	u, err := runtime.DefaultUnstructuredConverter.ToUnstructured(o)
	if err != nil {
		return "", fmt.Errorf("convert %T %s: %w", o, o.GetName(), err)
	}
	delete(u, "status")
	if secret, ok := o.(*corev1.Secret); ok && secret.Name == render.AppliedName(secret.Labels[projection.LabelOwnerName]) {
		// The rest of the record has the times of the changes.
		var record struct{ Specs, Templates, Installing any }
		if err := json.Unmarshal(secret.Data["applied.json"], &record); err != nil {
			return "", fmt.Errorf("read Secret %s: %w", secret.Name, err)
		}
		u["data"] = record
	}
	for _, field := range []string{"uid", "resourceVersion", "generation", "creationTimestamp", "managedFields"} {
		unstructured.RemoveNestedField(u, "metadata", field)
	}
	unstructured.RemoveNestedField(u, "metadata", "annotations", "deployment.kubernetes.io/revision")
	unstructured.RemoveNestedField(u, "metadata", "annotations", render.AnnotationCreatedAt)
	// On the hub, the hash includes the UID of the owner, which differs between runs. The dump contains
	// the other inputs of the hash.
	unstructured.RemoveNestedField(u, "metadata", "annotations", projection.AnnotationIntentHash)
	for _, backend := range []string{render.AnnotationBackendUID, render.AnnotationCountedBackendUID} {
		if _, ok := o.GetAnnotations()[backend]; ok {
			// The job hash includes the UID of the backend, which differs between runs. The dump
			// contains the other inputs of the hash.
			unstructured.RemoveNestedField(u, "metadata", "annotations", backend)
			unstructured.RemoveNestedField(u, "metadata", "annotations", render.AnnotationJobHash)
		}
	}
	owners, _, err := unstructured.NestedSlice(u, "metadata", "ownerReferences")
	if err != nil {
		return "", fmt.Errorf("owners of %T %s: %w", o, o.GetName(), err)
	}
	if len(owners) > 0 {
		for _, owner := range owners {
			if owner, ok := owner.(map[string]any); ok {
				delete(owner, "uid")
			}
		}
		if err := unstructured.SetNestedSlice(u, owners, "metadata", "ownerReferences"); err != nil {
			return "", fmt.Errorf("owners of %T %s: %w", o, o.GetName(), err)
		}
	}
	for _, field := range []string{"clusterIP", "clusterIPs"} {
		unstructured.RemoveNestedField(u, "spec", field)
	}
	for _, label := range []string{"controller-uid", "batch.kubernetes.io/controller-uid"} {
		unstructured.RemoveNestedField(u, "metadata", "labels", label)
		unstructured.RemoveNestedField(u, "spec", "selector", "matchLabels", label)
		unstructured.RemoveNestedField(u, "spec", "template", "metadata", "labels", label)
	}
	b, err := json.Marshal(u)
	return string(b), err
}

// StatusOf returns the status of a custom resource as JSON, without the transition times. It omits
// an applied change, because its ID follows from its time.
func StatusOf(obj client.Object) (string, error) {
	u, err := runtime.DefaultUnstructuredConverter.ToUnstructured(obj)
	if err != nil {
		return "", fmt.Errorf("convert %T %s: %w", obj, obj.GetName(), err)
	}
	conditions, _, err := unstructured.NestedSlice(u, "status", "conditions")
	if err != nil {
		return "", err
	}
	for _, c := range conditions {
		if c, ok := c.(map[string]any); ok {
			delete(c, "lastTransitionTime")
		}
	}
	status, _, err := unstructured.NestedMap(u, "status")
	if err != nil {
		return "", err
	}
	if c, ok := obj.(*v1alpha1.Cinder); ok && c.Status.Change != nil && c.Status.Change.State == v1alpha1.ChangeApplied {
		delete(status, "change")
	}
	unstructured.RemoveNestedField(status, "apiImage", "deploymentGeneration") // it counts the writes
	if status != nil {
		status["conditions"] = conditions
	}
	b, err := json.Marshal(status)
	return string(b), err
}

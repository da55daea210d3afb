// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package informers

import (
	"errors"
	"reflect"
	"unique"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/sets"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/clusters/target"
)

// labelIndex is the name of the index by namespace and Options.IndexedLabel.
const labelIndex = "label"

// cached is an object in the store of an informer. It never changes.
type cached struct {
	client.Object
	weight int
	// files are the values of a ConfigMap. Most are scripts that all Cinders have. As long as a handle
	// exists, equal values share their memory.
	files []unique.Handle[string]
}

// get returns a stored object, or nil.
func (i *informer) get(key client.ObjectKey) *cached {
	found, _, _ := i.objects.GetByKey(toolscache.ObjectName(key).String()) // it never fails
	obj, _ := found.(*cached)
	return obj
}

// Add implements cache.ReflectorStore.
func (i *informer) Add(obj any) error { return i.Update(obj) }

// Update implements cache.ReflectorStore.
func (i *informer) Update(obj any) error {
	i.strip(obj.(client.Object))
	// The slices of a copy have no free capacity, unlike those that a decoder has grown.
	now := &cached{Object: obj.(client.Object).DeepCopyObject().(client.Object)}
	if configMap, ok := now.Object.(*corev1.ConfigMap); ok {
		for name, text := range configMap.Data {
			file := unique.Make(text)
			configMap.Data[name], now.files = file.Value(), append(now.files, file)
		}
	}
	now.weight = weight(now.Object)
	old, ev := i.get(client.ObjectKeyFromObject(now)), target.Event{Cluster: i.cache.Name(), Object: now.Object}
	err := i.objects.Update(now)
	if old == nil {
		i.account(now, 1, now.weight)
	} else {
		i.account(now, 0, now.weight-old.weight)
		ev.Old = old.Object
	}
	if old == nil || i.changed(ev.Old, ev.Object) {
		i.cache.opts.Connection.Emit(ev)
	}
	return err
}

// Delete implements cache.ReflectorStore.
func (i *informer) Delete(obj any) error {
	i.strip(obj.(client.Object))
	return i.remove(obj.(client.Object))
}

func (i *informer) remove(last client.Object) error {
	old := i.get(client.ObjectKeyFromObject(last))
	if old == nil {
		return nil
	}
	err := i.objects.Delete(old)
	i.account(old, -1, -old.weight)
	i.cache.opts.Connection.Emit(target.Event{Cluster: i.cache.Name(), Object: last, Deleted: true})
	return err
}

// Replace implements cache.ReflectorStore. It deletes first, so that the limit never counts objects that are gone.
func (i *informer) Replace(list []any, _ string) (err error) {
	listed := sets.New[client.ObjectKey]()
	for _, obj := range list {
		listed.Insert(client.ObjectKeyFromObject(obj.(client.Object)))
	}
	for _, obj := range i.objects.List() {
		if old := obj.(*cached); !listed.Has(client.ObjectKeyFromObject(old)) {
			err = errors.Join(err, i.remove(old.Object))
		}
	}
	for _, obj := range list {
		err = errors.Join(err, i.Update(obj))
	}
	return err
}

// Resync implements cache.ReflectorStore.
func (*informer) Resync() error { return nil }

// account records that the number of objects and their weight have grown, because obj has changed.
func (i *informer) account(obj client.Object, count, growth int) {
	i.cache.mu.Lock()
	defer i.cache.mu.Unlock()
	i.count, i.stored = i.count+count, i.stored+growth
	if i.storedIn[obj.GetNamespace()] += growth; i.storedIn[obj.GetNamespace()] == 0 {
		delete(i.storedIn, obj.GetNamespace())
	}
	delete(i.contents, obj.GetName())
	if growth > 0 {
		i.cache.checkLimit()
	}
}

// strip removes the fields that the operator does not read.
func (i *informer) strip(in runtime.Object) {
	switch obj := in.(type) {
	case *metav1.PartialObjectMetadata:
		obj.SetGroupVersionKind(i.gvk) // the metadata client does not set it
		obj.ObjectMeta = metav1.ObjectMeta{
			Namespace: obj.Namespace, Name: obj.Name, UID: obj.UID, ResourceVersion: obj.ResourceVersion, DeletionTimestamp: obj.DeletionTimestamp,
		}
	case client.Object:
		obj.SetManagedFields(nil)
		if u, ok := obj.(*unstructured.Unstructured); ok && i.role == roleReference {
			stripReference(u, i.gvk)
		}
	}
}

// changed reports whether an update matters. A new list repeats all objects, and other controllers
// often update the metadata of references.
func (i *informer) changed(old, now client.Object) bool {
	before, ok1 := old.(*unstructured.Unstructured)
	after, ok2 := now.(*unstructured.Unstructured)
	if i.role != roleReference || !ok1 || !ok2 {
		return old.GetResourceVersion() != now.GetResourceVersion()
	}
	return before.GetUID() != after.GetUID() || before.GetGeneration() != after.GetGeneration() ||
		!before.GetDeletionTimestamp().Equal(after.GetDeletionTimestamp()) || !reflect.DeepEqual(before.Object["status"], after.Object["status"])
}

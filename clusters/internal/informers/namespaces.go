// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package informers

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/clusters/internal/retry"
)

const (
	// contentTTL is how long the content of a Secret or ConfigMap stays in memory after its last read.
	contentTTL = 100 * time.Second
	// maxContentWeight limits the content that stays in memory. No API server stores larger objects.
	maxContentWeight = (2 << 20) / weightUnit
)

var (
	gvkSecret    = corev1.SchemeGroupVersion.WithKind("Secret")
	gvkConfigMap = corev1.SchemeGroupVersion.WithKind("ConfigMap")
)

// namespaceWatcher watches the objects of users in one namespace: Secrets and ConfigMaps as
// metadata, and references with their status. The watcher of the namespace "" has the kinds without
// namespaces.
//
// A watcher starts with the first read in its namespace, or when the namespace is in use. It stops
// when the namespace is no longer in use. Other namespaces cost the operator nothing.
type namespaceWatcher struct {
	ctx       context.Context
	stop      context.CancelFunc
	informers map[schema.GroupVersionKind]*informer
}

// cachedContent is a whole Secret or ConfigMap that a caller has read.
type cachedContent struct {
	obj      client.Object
	lastRead time.Time
}

// NamespacesChanged must be called when the result of Options.NamespacesInUse may have changed.
func (c *Cache) NamespacesChanged() { retry.Notify(c.namespacesChanged) }

// syncNamespaces starts and stops watchers, and drops content that was not read for a while.
func (c *Cache) syncNamespaces(ctx context.Context) {
	names, err := c.opts.NamespacesInUse(ctx)
	c.mu.Lock()
	defer c.mu.Unlock()
	inUse := sets.New(names...)
	for namespace, w := range c.namespaces {
		// After an error the namespaces in use are not known, so all watchers stay.
		if err != nil || namespace == "" {
			inUse.Insert(namespace)
		} else if !inUse.Has(namespace) {
			w.stop()
			c.all.Delete(slices.Collect(maps.Values(w.informers))...)
			delete(c.namespaces, namespace)
		}
		for _, i := range w.informers {
			maps.DeleteFunc(i.contents, func(_ string, content *cachedContent) bool { return time.Since(content.lastRead) > contentTTL })
		}
	}
	for namespace := range inUse {
		c.watchNamespace(namespace)
	}
}

// watchNamespace starts the missing informers of a namespace. The caller holds mu.
func (c *Cache) watchNamespace(namespace string) {
	served := c.Served()
	if c.ctx == nil || c.ctx.Err() != nil || served == nil {
		return
	}
	w := c.namespaces[namespace]
	if w == nil {
		w = &namespaceWatcher{informers: map[schema.GroupVersionKind]*informer{}}
		w.ctx, w.stop = context.WithCancel(c.ctx)
		c.namespaces[namespace] = w
	}
	kinds := append([]schema.GroupVersionKind{gvkSecret, gvkConfigMap}, c.opts.References...)
	kinds = slices.DeleteFunc(kinds, func(gvk schema.GroupVersionKind) bool { return !served.has(gvk) })
	for _, gvk := range slices.CompactFunc(kinds, func(a, b schema.GroupVersionKind) bool { return a.GroupKind() == b.GroupKind() }) {
		if w.informers[gvk] != nil || served.kinds[gvk].namespaced == (namespace == "") {
			continue
		}
		example, role := watchedAs(gvk)
		w.informers[gvk] = c.newInformer(gvk, example, namespace, role)
		w.informers[gvk].start(w.ctx)
	}
}

// watchedAs returns an empty object in the form in which a namespaceWatcher reads a kind.
func watchedAs(gvk schema.GroupVersionKind) (client.Object, role) {
	if gvk == gvkSecret || gvk == gvkConfigMap {
		return &metav1.PartialObjectMetadata{}, roleInput
	}
	return &unstructured.Unstructured{}, roleReference
}

// lookup returns an object from its informer, or nil if the object does not exist. If no informer
// can answer yet, the informer is nil, and the caller must ask the API server.
func (c *Cache) lookup(gvk schema.GroupVersionKind, key client.ObjectKey) (*informer, client.Object, error) {
	if err := c.opts.Connection.Check(); err != nil {
		return nil, nil, err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	w := c.namespaces[key.Namespace]
	if w == nil {
		c.watchNamespace(key.Namespace)
	}
	if w == nil || w.informers[gvk] == nil || w.informers[gvk].unavailable() != nil {
		return nil, nil, nil
	}
	if obj := w.informers[gvk].get(key); obj != nil {
		return w.informers[gvk], obj.Object, nil
	}
	return w.informers[gvk], nil, nil
}

// Secret implements target.Inputs.
func (c *Cache) Secret(ctx context.Context, key client.ObjectKey) (*corev1.Secret, error) {
	return readContent(ctx, c, gvkSecret, key, &corev1.Secret{})
}

// ConfigMap implements target.Inputs.
func (c *Cache) ConfigMap(ctx context.Context, key client.ObjectKey) (*corev1.ConfigMap, error) {
	return readContent(ctx, c, gvkConfigMap, key, &corev1.ConfigMap{})
}

// readContent returns the content from memory if the metadata shows the same version. Otherwise it
// reads the object from the API server into fresh.
func readContent[T client.Object](ctx context.Context, c *Cache, gvk schema.GroupVersionKind, key client.ObjectKey, fresh T) (none T, err error) {
	i, current, err := c.lookup(gvk, key)
	if i != nil && current == nil {
		return none, apierrors.NewNotFound(schema.GroupResource{Resource: strings.ToLower(gvk.Kind) + "s"}, key.Name)
	}
	if i != nil {
		if obj := i.content(current); obj != nil {
			return obj.DeepCopyObject().(T), nil
		}
	}
	if err == nil {
		err = c.APIReader().Get(ctx, key, fresh)
	}
	switch {
	case apierrors.IsNotFound(err):
		return none, err
	case err != nil:
		return none, fmt.Errorf("read %s %s: %w", gvk.Kind, key, err)
	case i != nil && weight(fresh) <= maxContentWeight:
		c.mu.Lock()
		defer c.mu.Unlock()
		i.contents[key.Name] = &cachedContent{fresh.DeepCopyObject().(T), time.Now()}
	}
	return fresh, nil
}

// content returns the content that was read for this version of an object, or nil.
func (i *informer) content(of client.Object) client.Object {
	i.cache.mu.Lock()
	defer i.cache.mu.Unlock()
	content := i.contents[of.GetName()]
	if content == nil || content.obj.GetUID() != of.GetUID() || content.obj.GetResourceVersion() != of.GetResourceVersion() {
		return nil
	}
	content.lastRead = time.Now()
	return content.obj
}

// Reference implements target.Inputs.
func (c *Cache) Reference(ctx context.Context, gvk schema.GroupVersionKind, key client.ObjectKey) (*unstructured.Unstructured, error) {
	i, obj, err := c.lookup(gvk, key)
	switch {
	case err != nil:
	case obj != nil:
		return asReference(obj, gvk), nil
	case i != nil:
		err = apierrors.NewNotFound(schema.GroupResource{Group: gvk.Group, Resource: strings.ToLower(gvk.Kind)}, key.Name)
	default:
		live, _ := watchedAs(gvk)
		live.GetObjectKind().SetGroupVersionKind(gvk)
		if err = c.APIReader().Get(ctx, key, live); err == nil {
			return asReference(live, gvk), nil
		}
	}
	return nil, fmt.Errorf("get %s %s on %s: %w", gvk.Kind, toolscache.ObjectName(key), c, err)
}

// Watched returns the watched namespaces, sorted, and whether their informers are synchronised. It
// also returns the number of Secrets and ConfigMaps whose content is in memory.
func (c *Cache) Watched() (namespaces []string, synced bool, contents int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	synced = true
	for i := range c.all {
		if i.role != roleChild && i.unavailable() != nil {
			synced = false
		}
		contents += len(i.contents)
	}
	return slices.Sorted(maps.Keys(c.namespaces)), synced, contents
}

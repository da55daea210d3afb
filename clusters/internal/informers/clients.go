// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package informers

import (
	"context"
	"fmt"
	"net/http"
	"reflect"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
	"sigs.k8s.io/controller-runtime/pkg/cluster"
)

// apiReader reads from the API server.
type apiReader struct{ *Cache }

// Get implements client.Reader.
func (r apiReader) Get(ctx context.Context, key client.ObjectKey, obj client.Object, opts ...client.GetOption) error {
	return r.opts.Connection.Call(ctx, key.Namespace, func(ctx context.Context) error { return r.Plain.Get(ctx, key, obj, opts...) })
}

// List implements client.Reader.
func (r apiReader) List(ctx context.Context, list client.ObjectList, opts ...client.ListOption) error {
	return r.opts.Connection.Call(ctx, "", func(ctx context.Context) error { return r.Plain.List(ctx, list, opts...) })
}

// childClient reads children from memory, and writes to the API server.
type childClient struct{ *Cache }

// informersFor returns the informers that have the objects of a namespace, which is empty for all.
// obj is an object or a list. It returns an error if they cannot answer now.
func (c childClient) informersFor(obj runtime.Object, namespace string) (found []*informer, err error) {
	if err := c.opts.Connection.Check(); err != nil {
		return nil, err
	}
	gvk, err := apiutil.GVKForObject(obj, c.opts.Scheme)
	if err != nil {
		return nil, err
	}
	gvk.Kind = strings.TrimSuffix(gvk.Kind, "List")
	c.mu.Lock()
	defer c.mu.Unlock()
	reason := errNotServed
	for _, i := range c.children[gvk] {
		// A deleted namespace takes its RoleBinding with it. That must not affect the other namespaces.
		if namespace != "" && i.namespace != "" && i.namespace != namespace {
			reason = nil
			continue
		}
		if reason = i.unavailable(); reason != nil {
			break
		}
		if strings.TrimSuffix(reflect.TypeOf(obj).String(), "List") != reflect.TypeOf(i.example).String() {
			return nil, &cache.ErrResourceNotCached{GVK: gvk}
		}
		found = append(found, i)
	}
	switch {
	case !slices.Contains(c.childKinds, gvk):
		return nil, &cache.ErrResourceNotCached{GVK: gvk}
	case reason != nil:
		// Callers look for a pointer, which controller-runtime's own cache returns too.
		var notCached error = &cache.ErrResourceNotCached{GVK: gvk}
		return nil, fmt.Errorf("%s is not cached on %s: %w: %w", gvk.Kind, c, notCached, reason)
	case len(found) == 0:
		return nil, fmt.Errorf("the operator does not watch namespace %s on %s", namespace, c)
	}
	return found, nil
}

// read returns a copy of a stored object, with its kind. With client.UnsafeDisableDeepCopy it returns
// the stored object itself.
func (i *informer) read(obj *cached, disableDeepCopy *bool) runtime.Object {
	if ptr.Deref(disableDeepCopy, false) {
		return obj.Object
	}
	out := obj.DeepCopyObject()
	out.GetObjectKind().SetGroupVersionKind(i.gvk)
	return out
}

// Get implements client.Reader.
func (c childClient) Get(_ context.Context, key client.ObjectKey, obj client.Object, opts ...client.GetOption) error {
	o := (&client.GetOptions{}).ApplyOptions(opts)
	from, err := c.informersFor(obj, key.Namespace)
	if err != nil {
		return err
	}
	i := from[0]
	found := i.get(key)
	if found == nil {
		return apierrors.NewNotFound(schema.GroupResource{Group: i.gvk.Group, Resource: i.gvk.Kind}, key.Name)
	}
	reflect.ValueOf(obj).Elem().Set(reflect.ValueOf(i.read(found, o.UnsafeDisableDeepCopy)).Elem())
	return nil
}

// List implements client.Reader. The only field that it selects by is IndexedLabel.
func (c childClient) List(_ context.Context, list client.ObjectList, opts ...client.ListOption) error {
	o := (&client.ListOptions{LabelSelector: labels.Everything()}).ApplyOptions(opts)
	from, err := c.informersFor(list, o.Namespace)
	if err != nil {
		return err
	}
	value, indexed := o.LabelSelector.RequiresExactMatch(c.opts.IndexedLabel)
	if o.FieldSelector != nil {
		if value, indexed = o.FieldSelector.RequiresExactMatch(c.opts.IndexedLabel); !indexed || len(o.FieldSelector.Requirements()) > 1 {
			return fmt.Errorf("the cache of %s cannot select by %s", c, o.FieldSelector)
		}
	}
	var items []runtime.Object
	for _, i := range from {
		var stored []any
		if !indexed || o.Namespace == "" {
			stored = i.objects.List()
		} else if stored, err = i.objects.ByIndex(labelIndex, o.Namespace+"/"+value); err != nil {
			return err
		}
		for _, item := range stored {
			obj := item.(*cached)
			has := labels.Set(obj.GetLabels())
			inNamespace := o.Namespace == "" || obj.GetNamespace() == o.Namespace
			inIndex := !indexed || has[c.opts.IndexedLabel] == value
			selected := inNamespace && inIndex && o.LabelSelector.Matches(has)
			hasRoom := o.Limit <= 0 || int64(len(items)) < o.Limit
			if selected && hasRoom {
				items = append(items, i.read(obj, o.UnsafeDisableDeepCopy))
			}
		}
	}
	return meta.SetList(list, items)
}

// Create implements target.Client.
func (c childClient) Create(ctx context.Context, obj client.Object, opts ...client.CreateOption) error {
	return c.opts.Connection.Call(ctx, obj.GetNamespace(), func(ctx context.Context) error { return c.Plain.Create(ctx, obj, opts...) })
}

// Patch implements target.Client.
func (c childClient) Patch(ctx context.Context, obj client.Object, patch client.Patch, opts ...client.PatchOption) error {
	return c.opts.Connection.Call(ctx, obj.GetNamespace(), func(ctx context.Context) error { return c.Plain.Patch(ctx, obj, patch, opts...) })
}

// Delete implements target.Client.
func (c childClient) Delete(ctx context.Context, obj client.Object, opts ...client.DeleteOption) error {
	return c.opts.Connection.Call(ctx, "", func(ctx context.Context) error { return c.Plain.Delete(ctx, obj, opts...) })
}

// newCluster returns the cluster as controller-runtime describes one. It reads children from the Cache.
// An informer that a caller asks for is a second one, with its own watch.
func (c *Cache) newCluster() (cluster.Cluster, error) {
	made, err := cluster.New(c.opts.Config, func(o *cluster.Options) {
		o.Scheme, o.HTTPClient, o.Logger = c.opts.Scheme, c.opts.HTTPClient, c.opts.Logger
		o.MapperProvider = func(*rest.Config, *http.Client) (meta.RESTMapper, error) { return c.Plain.RESTMapper(), nil }
		o.Cache = cache.Options{DefaultLabelSelector: c.opts.ChildSelector, DefaultNamespaces: map[string]cache.Config{}}
		for _, namespace := range c.opts.ChildNamespaces {
			o.Cache.DefaultNamespaces[namespace] = cache.Config{}
		}
		o.NewCache = func(cfg *rest.Config, opts cache.Options) (cache.Cache, error) {
			informers, err := cache.New(cfg, opts)
			return struct {
				client.Reader
				cache.Informers
			}{childClient{c}, informers}, err
		}
	})
	c.mu.Lock()
	defer c.mu.Unlock()
	if err == nil && c.ctx != nil && c.ctx.Err() == nil {
		c.running.Go(func() { _ = made.Start(c.ctx) }) // it fails only if it has started before
	}
	return made, err
}

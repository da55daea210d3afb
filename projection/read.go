// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package projection

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
)

// Get reads a child of the scope's owner from the cache. It returns a NotFound error if the object
// does not exist or belongs to another owner.
func (s *Scope) Get(ctx context.Context, name string, into client.Object) error {
	return s.get(ctx, name, into)
}

// GetShared is Get without the deep copy. The object shares its maps and slices with the cache, so the
// caller must not change it, nor read another object into it. It may lack its kind.
func (s *Scope) GetShared(ctx context.Context, name string, into client.Object) error {
	return s.get(ctx, name, into, client.UnsafeDisableDeepCopy)
}

func (s *Scope) get(ctx context.Context, name string, into client.Object, opts ...client.GetOption) error {
	ref, err := s.refOf(into, name)
	if err != nil {
		return err
	}
	// Read into a copy. A caller that ignores NotFound must not get the object of another owner.
	live, _ := into.DeepCopyObject().(client.Object)
	found, err := s.readCached(ctx, ref, live, opts...)
	if err != nil {
		return s.wrap("get", ref, err)
	}
	if !found || !s.oursByLabels(live) {
		return notFound(ref)
	}
	reflect.ValueOf(into).Elem().Set(reflect.ValueOf(live).Elem())
	return nil
}

// List reads the children of the scope's owner from the cache. sel limits the result to children
// with these labels; nil returns all.
func (s *Scope) List(ctx context.Context, list client.ObjectList, sel labels.Set) error {
	return s.list(ctx, list, sel)
}

// ListShared is List without the deep copies. The caller may sort and filter the items, but must treat
// each one like a result of GetShared.
func (s *Scope) ListShared(ctx context.Context, list client.ObjectList, sel labels.Set) error {
	return s.list(ctx, list, sel, client.UnsafeDisableDeepCopy)
}

func (s *Scope) list(ctx context.Context, list client.ObjectList, sel labels.Set, opts ...client.ListOption) error {
	opts = append(opts, client.InNamespace(s.namespace), client.MatchingLabels(merged(sel, s.labels)))
	err := s.target.Client().List(ctx, list, opts...)
	if notCached(err) {
		err = s.target.APIReader().List(ctx, list, opts...)
	}
	if err != nil {
		gvk, kindErr := apiutil.GVKForObject(list, s.p.scheme)
		if kindErr != nil {
			return fmt.Errorf("kind of %T: %w", list, kindErr)
		}
		return fmt.Errorf("list %s of %s on %s: %w", strings.TrimSuffix(gvk.Kind, "List"), s.owner, s.target, err)
	}
	return nil
}

// Owns reports whether an object from a live read is a child of the scope's owner, or would be adopted by Apply.
func (s *Scope) Owns(live client.Object) bool {
	ref, err := s.refOf(live, live.GetName())
	return err == nil && s.ownershipOf(ref, live).ours
}

// readCached reads from the child cache. It reads live if the kind has no informer, because its CRD
// is new or the account may not watch it.
func (s *Scope) readCached(ctx context.Context, ref Ref, into client.Object, opts ...client.GetOption) (bool, error) {
	err := s.target.Client().Get(ctx, types.NamespacedName{Namespace: ref.Namespace, Name: ref.Name}, into, opts...)
	if notCached(err) {
		return s.readLive(ctx, ref, into)
	}
	return found(err)
}

func (s *Scope) readLive(ctx context.Context, ref Ref, into client.Object) (bool, error) {
	return found(s.target.APIReader().Get(ctx, types.NamespacedName{Namespace: ref.Namespace, Name: ref.Name}, into))
}

func found(err error) (bool, error) {
	if apierrors.IsNotFound(err) {
		return false, nil
	}
	return err == nil, err
}

func notCached(err error) bool {
	_, ok := errors.AsType[*cache.ErrResourceNotCached](err)
	return ok
}

func (s *Scope) refOf(obj client.Object, name string) (Ref, error) {
	gvk, err := apiutil.GVKForObject(obj, s.p.scheme)
	if err != nil {
		return Ref{}, fmt.Errorf("kind of %T: %w", obj, err)
	}
	return Ref{GroupVersionKind: gvk, Namespace: s.namespace, Name: name}, nil
}

func notFound(ref Ref) error {
	plural, _ := meta.UnsafeGuessKindToResource(ref.GroupVersionKind)
	return apierrors.NewNotFound(schema.GroupResource{Group: plural.Group, Resource: plural.Resource}, ref.Name)
}

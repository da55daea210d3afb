// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"reflect"
	"slices"

	schedulingv1 "k8s.io/api/scheduling/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/admission"
	"c5c3.io/cinder-operator/api/v1alpha1"
)

// namespace is a namespace of the hub, in memory.
type namespace struct {
	in             *Input
	name           string
	old, manifests []*unstructured.Unstructured
	// deleted says that the commit removes the manifest of the Namespace, which deletes all objects in it.
	deleted bool
	// skipped is the text of Input.Skipped for the manifest of the Namespace.
	skipped string
	// families has the objects of each owner on either side, so that no step reads the whole namespace for one Cinder.
	families map[key][]key

	// before has the objects at the start. stored changes with each request that is accepted.
	before, stored objects
	// answers has an entry for each manifest and each deletion.
	answers      map[key]*answer
	oldVariables map[key]variables
	// oldEmptyKeys has the keys without a value in the old manifests.
	oldEmptyKeys map[key]map[string]bool
	// assumesValues says that a value on the hub stands for a variable.
	assumesValues bool

	entries     []Entry
	unchanged   int
	credentials []string
}

type key struct{ kind, name string }

func keyOf(u *unstructured.Unstructured) key { return key{u.GetKind(), u.GetName()} }

// compare gives the order in which objects are applied.
func (k key) compare(other key) int {
	return cmp.Or(cmp.Compare(slices.Index(kinds, k.kind), slices.Index(kinds, other.kind)), cmp.Compare(k.kind, other.kind), cmp.Compare(k.name, other.name))
}

func (k key) isBackend() bool {
	return k.kind == v1alpha1.KindCinderBackend || k.kind == v1alpha1.KindCinderBackupBackend
}

// object returns the field Object of a Finding.
func (k key) object() string {
	if k.isBackend() {
		return k.kind + "/" + k.name
	}
	return ""
}

// ownerOf returns the object in whose entry an object is listed.
func ownerOf(u *unstructured.Unstructured) key {
	if cinder, _, _ := unstructured.NestedString(u.Object, "spec", "cinderRef", "name"); cinder != "" && keyOf(u).isBackend() {
		return key{v1alpha1.KindCinder, cinder}
	}
	return keyOf(u)
}

// object has both forms of a resource, because the typed one lacks unknown and undecodable values.
type object struct {
	*unstructured.Unstructured
	typed client.Object
}

type objects map[key]*object

func sortedKeys[T any](m map[key]T) []key { return slices.SortedFunc(maps.Keys(m), key.compare) }

// allOf returns the objects of one type, sorted by name.
func allOf[T any](o objects) (items []T) {
	for _, k := range sortedKeys(o) {
		if item, ok := any(o[k].typed).(*T); ok {
			items = append(items, *item)
		}
	}
	return items
}

// cinder returns nil if there is none of that name.
func (o objects) cinder(name string) *v1alpha1.Cinder {
	if found := o[key{v1alpha1.KindCinder, name}]; found != nil {
		return found.typed.(*v1alpha1.Cinder)
	}
	return nil
}

// specs returns a Cinder with its backends, from n.before or n.stored.
func (n *namespace) specs(o objects, cinder string) admission.Specs {
	own, owner := objects{}, key{v1alpha1.KindCinder, cinder}
	for _, k := range n.families[owner] {
		if obj := o[k]; obj != nil && ownerOf(obj.Unstructured) == owner {
			own[k] = obj
		}
	}
	return admission.Specs{Cinder: o.cinder(cinder), Backends: allOf[v1alpha1.CinderBackend](own), BackupBackends: allOf[v1alpha1.CinderBackupBackend](own)}
}

// reader answers the reads of the webhooks. They change nothing that they read, and need only the objects of one Cinder.
type reader struct {
	objects objects
	hub     *Hub
}

// Get implements client.Reader.
func (r reader) Get(_ context.Context, name client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	kind := reflect.TypeOf(into).Elem().Name()
	if _, ok := into.(*schedulingv1.PriorityClass); ok {
		if r.hub == nil || r.hub.PriorityClasses == nil || slices.Contains(r.hub.PriorityClasses, name.Name) {
			return nil
		}
	} else if found := r.objects[key{kind, name.Name}]; found != nil {
		reflect.ValueOf(into).Elem().Set(reflect.ValueOf(found.typed).Elem())
		return nil
	}
	return apierrors.NewNotFound(v1alpha1.GroupVersion.WithResource(kind).GroupResource(), name.Name)
}

// List implements client.Reader.
func (r reader) List(_ context.Context, into client.ObjectList, _ ...client.ListOption) error {
	switch list := into.(type) {
	case *v1alpha1.CinderBackendList:
		list.Items = allOf[v1alpha1.CinderBackend](r.objects)
	case *v1alpha1.CinderBackupBackendList:
		list.Items = allOf[v1alpha1.CinderBackupBackend](r.objects)
	default:
		return fmt.Errorf("a preview cannot read a %T", into)
	}
	return nil
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package pass

import (
	"cmp"
	"context"
	"fmt"
	"reflect"
	"sort"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/projection"
)

// Apply applies one child. For a paused Cinder, it only returns the intent.
func Apply[T client.Object](ctx context.Context, p *Pass, intent T) (T, error) {
	if p.Cinder.Paused() {
		return intent, nil
	}
	if err := p.RecordCluster(ctx); err != nil {
		return intent, err
	}
	return projection.Apply(ctx, p.Scope, intent)
}

// ApplyFrom applies one child that depends on its live state.
func ApplyFrom[T client.Object](ctx context.Context, p *Pass, intent func(live T) T) (T, error) {
	if err := p.RecordCluster(ctx); err != nil {
		var none T
		return none, err
	}
	return projection.ApplyFrom(ctx, p.Scope, intent)
}

// IsLeftover reports whether a child on the hub belongs to a deleted Cinder of the same name. The
// garbage collector is about to delete it, and the database may be gone.
func (p *Pass) IsLeftover(child client.Object) bool {
	owner := metav1.GetControllerOf(child)
	return p.Target.IsHub() && owner != nil && owner.UID != p.Cinder.UID
}

// ApplyRevision applies an immutable child whose name contains a hash of its content.
func (p *Pass) ApplyRevision(ctx context.Context, base string, intent client.Object) (string, error) {
	if err := p.RecordCluster(ctx); err != nil {
		return "", err
	}
	return p.Scope.ApplyRevision(ctx, base, intent)
}

// RecordCluster stores the cluster of the children in the status before the first child is created
// there. Without that, the operator could not detect after a crash that the name leads to another
// cluster.
func (p *Pass) RecordCluster(ctx context.Context) error {
	if !p.SetCluster() {
		return nil
	}
	return p.PatchStatus(ctx, "the target cluster in the status", func(was *v1alpha1.CinderStatus) { was.TargetCluster = nil })
}

// SetCluster writes the cluster of the children to the status in memory, and reports whether that
// changed it. For the hub nothing is written: the status is stored in the same cluster as the
// children.
func (p *Pass) SetCluster() bool {
	if p.Target.IsHub() {
		return false
	}
	is := v1alpha1.TargetClusterStatusRef{Name: p.Target.Name(), UID: string(p.Target.UID())}
	if was := p.Cinder.Status.TargetCluster; was != nil && *was == is {
		return false
	}
	p.Cinder.Status.TargetCluster = &is
	return true
}

// DeleteChild deletes a child that the cache shows. So a pass without changes reads nothing from
// the API server.
func (p *Pass) DeleteChild(ctx context.Context, obj client.Object) error {
	err := p.Scope.Get(ctx, obj.GetName(), obj)
	if err == nil && !p.Cinder.Paused() {
		_, err = p.Scope.Delete(ctx, obj, metav1.DeletePropagationBackground)
	}
	return client.IgnoreNotFound(err)
}

// DerivedSecret returns a Secret that the operator creates from the Secrets of users.
func DerivedSecret(cr *v1alpha1.Cinder, name string, data map[string][]byte) *corev1.Secret {
	return &corev1.Secret{
		Name: name, Namespace: cr.TargetNamespace(), Labels: render.CommonLabels(cr.Name),
		Type: corev1.SecretTypeOpaque,
		Data: data,
	}
}

// Digest returns the keyed digest of a credential. It can create the key, so a paused Cinder gets none.
//
// Call it before you apply a Secret. The key is then the first child, so two Cinders of one name cannot split the children.
func (p *Pass) Digest(ctx context.Context, credential string) (string, error) {
	if p.Cinder.Paused() {
		return "", nil
	}
	digest, err := p.Scope.Digest(ctx, []byte(credential))
	if err != nil {
		return "", err
	}
	p.keyedDigests.Store(render.Digest(credential), digest)
	return digest, nil
}

// SameCredential reports whether the digest in a pod template and a result of Digest stand for the same credential.
// The templates of version 0.1.0 have digests without a key.
func (p *Pass) SameCredential(inTemplate, digest string) bool {
	keyed, _ := p.keyedDigests.Load(inTemplate)
	return inTemplate == digest || keyed == digest
}

// GetLive reads an object of the Cinder's namespace from the API server. found is false if it does
// not exist.
func (p *Pass) GetLive(ctx context.Context, name string, obj client.Object) (found bool, err error) {
	err = p.Target.APIReader().Get(ctx, client.ObjectKey{Namespace: p.Cinder.TargetNamespace(), Name: name}, obj)
	if client.IgnoreNotFound(err) != nil {
		return false, fmt.Errorf("get %s %s/%s on %s: %w", KindOf(obj), p.Cinder.TargetNamespace(), name, p.Target, err)
	}
	return err == nil, nil
}

// GetLiveChild is GetLive for a child. It leaves obj empty if another owner has the name.
func (p *Pass) GetLiveChild(ctx context.Context, name string, obj client.Object) (found bool, err error) {
	if found, err = p.GetLive(ctx, name, obj); !found || p.Scope.Owns(obj) {
		return found, err
	}
	reflect.ValueOf(obj).Elem().SetZero()
	return false, nil
}

// KindOf returns the kind of an object. Typed objects often have no TypeMeta.
func KindOf(obj client.Object) string {
	return cmp.Or(obj.GetObjectKind().GroupVersionKind().Kind, reflect.TypeOf(obj).Elem().Name())
}

// SortedByName sorts objects in place, and returns them.
func SortedByName[T any, P interface {
	*T
	GetName() string
}](items []T) []T {
	sort.Slice(items, func(a, b int) bool { return P(&items[a]).GetName() < P(&items[b]).GetName() }) // SortFunc would copy the objects
	return items
}

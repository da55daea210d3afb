// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package pass

import (
	"context"
	"fmt"
	"maps"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// Field indexes of the cache of the hub. Package cinder registers them.
const (
	IndexCinderRef     = "spec.cinderRef.name"
	IndexTargetCluster = "spec.targetClusterRef.name"
	IndexConnections   = "status.connections" // the databases and virtual hosts that a Cinder uses
)

// ListCinders lists the Cinders whose children live on a cluster. The namespace is that on the hub, or
// empty for all, and match may be nil. A busy cluster sends many events, so the function reads an index and
// does not copy the objects. The caller must not change them.
func (e *Env) ListCinders(ctx context.Context, cluster, namespace string, match client.MatchingFields) ([]v1alpha1.Cinder, error) {
	fields := client.MatchingFields{}
	maps.Copy(fields, match)
	if cluster != "" {
		fields[IndexTargetCluster] = cluster
	}
	opts := []client.ListOption{client.InNamespace(namespace), client.UnsafeDisableDeepCopy}
	if len(fields) > 0 {
		opts = append(opts, fields)
	}
	var list v1alpha1.CinderList
	if err := e.Hub.List(ctx, &list, opts...); err != nil {
		return nil, err
	}
	// The index does not have the Cinders of the hub.
	return slices.DeleteFunc(list.Items, func(cr v1alpha1.Cinder) bool { return cr.TargetClusterName() != cluster }), nil
}

// CindersRunningIn lists the Cinders whose children live in a namespace of a cluster. An empty namespace
// means all. The caller must not change them.
func (e *Env) CindersRunningIn(ctx context.Context, cluster, namespace string) ([]v1alpha1.Cinder, error) {
	if cluster == "" {
		// No index has the Cinders of the hub, but they run in their own namespace.
		return e.ListCinders(ctx, cluster, namespace, nil)
	}
	cinders, err := e.ListCinders(ctx, cluster, "", nil)
	if err != nil || namespace == "" {
		return cinders, err
	}
	return slices.DeleteFunc(cinders, func(cr v1alpha1.Cinder) bool { return cr.TargetNamespace() != namespace }), nil
}

// AbandonRequested reports whether the user asked by annotation to abandon the children.
func (p *Pass) AbandonRequested() bool {
	return v1alpha1.AbandonRequested(p.Cinder, p.Now())
}

// PatchMetadata patches the metadata of an object on the hub and takes over the result, so that a
// later write of the same pass has the current resourceVersion. It does not take over the status: the
// response has the stored one.
func (p *Pass) PatchMetadata(ctx context.Context, obj client.Object, what string, change func(client.Object)) error {
	changed, _ := obj.DeepCopyObject().(client.Object)
	change(changed)
	if err := p.Hub.Patch(ctx, changed, client.MergeFromWithOptions(obj, client.MergeFromWithOptimisticLock{})); err != nil {
		return patchError(obj, what, err)
	}
	obj.SetResourceVersion(changed.GetResourceVersion())
	obj.SetAnnotations(changed.GetAnnotations())
	obj.SetFinalizers(changed.GetFinalizers())
	return nil
}

// ReleaseBackend removes our finalizer from a CinderBackend, which may be gone. It leaves b as it is.
func (p *Pass) ReleaseBackend(ctx context.Context, b *v1alpha1.CinderBackend) error {
	return client.IgnoreNotFound(p.PatchMetadata(ctx, b.DeepCopy(), "finalizers", func(obj client.Object) {
		controllerutil.RemoveFinalizer(obj, v1alpha1.FinalizerServiceRemove)
	}))
}

// PatchStatus stores some fields of the status before the end of the pass. reset must clear these fields in its copy.
// The conditions are not final yet, so nothing else is stored.
func (p *Pass) PatchStatus(ctx context.Context, what string, reset func(*v1alpha1.CinderStatus)) error {
	changed, before := p.Cinder.DeepCopy(), p.Cinder.DeepCopy()
	reset(&before.Status)
	if err := p.Hub.Status().Patch(ctx, changed, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{})); err != nil {
		return patchError(p.Cinder, what, err)
	}
	p.Cinder.SetResourceVersion(changed.GetResourceVersion())
	return nil
}

// Annotate changes the annotations of the Cinder. It writes nothing if they stay the same.
func (p *Pass) Annotate(ctx context.Context, change func(map[string]string)) error {
	annotations := map[string]string{}
	maps.Copy(annotations, p.Cinder.Annotations)
	if change(annotations); maps.Equal(annotations, p.Cinder.Annotations) {
		return nil
	}
	return p.PatchMetadata(ctx, p.Cinder, "annotations", func(obj client.Object) { obj.SetAnnotations(annotations) })
}

func patchError(obj client.Object, what string, err error) error {
	err = fmt.Errorf("patch %s of %s %s: %w", what, KindOf(obj), client.ObjectKeyFromObject(obj), err)
	if apierrors.IsConflict(err) {
		return &StaleError{err}
	}
	return err
}

// CheckNotDeleted reads the Cinder from the API server before a Job is created for one of its
// backends. If both are deleted together, the cache may show the deletion of the backend first. The
// Job would then run against a database that is being deleted.
func (p *Pass) CheckNotDeleted(ctx context.Context) error {
	live := &v1alpha1.Cinder{}
	return p.CheckLive(ctx, p.Cinder, live, func() bool { return live.DeletionTimestamp.IsZero() })
}

// CheckLive reads an object of the hub into live. It returns a StaleError unless it is the cached one, and valid.
func (p *Pass) CheckLive(ctx context.Context, cached, live client.Object, valid func() bool) error {
	key := client.ObjectKeyFromObject(cached)
	if err := p.HubReader.Get(ctx, key, live); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("get %s %s: %w", KindOf(live), key, err)
	}
	if live.GetUID() != cached.GetUID() || !valid() {
		return &StaleError{Err: fmt.Errorf("%s %s has changed since it was cached", KindOf(live), key)}
	}
	return nil
}

// ListBackends reads the backends. All decisions of a pass use this one list. A deleted CinderBackend is attached as long as it has
// our finalizer.
func (p *Pass) ListBackends(ctx context.Context) error {
	var backends v1alpha1.CinderBackendList
	var backups v1alpha1.CinderBackupBackendList
	for _, list := range []client.ObjectList{&backends, &backups} {
		if err := p.Hub.List(ctx, list, client.InNamespace(p.Cinder.Namespace), client.MatchingFields{IndexCinderRef: p.Cinder.Name}); err != nil {
			return fmt.Errorf("list the backends of Cinder %s/%s: %w", p.Cinder.Namespace, p.Cinder.Name, err)
		}
	}
	p.Backends = slices.DeleteFunc(SortedByName(backends.Items), func(b v1alpha1.CinderBackend) bool {
		return !b.DeletionTimestamp.IsZero() && !controllerutil.ContainsFinalizer(&b, v1alpha1.FinalizerServiceRemove)
	})
	p.BackupBackends = slices.DeleteFunc(SortedByName(backups.Items), func(b v1alpha1.CinderBackupBackend) bool { return !b.DeletionTimestamp.IsZero() })
	return nil
}

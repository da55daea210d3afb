// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package webhooks

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	crwebhook "sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"c5c3.io/cinder-operator/api/admission"
	"c5c3.io/cinder-operator/api/v1alpha1"
)

// maxNamed limits the Deployments in a warning, which a client may cut after 256 characters.
const maxNamed = 6

// restartWarning says which services a valid object would restart; empty if none. It answers only a dry
// run: afterwards the warning would come too late, and it costs three reads.
func (o Options) restartWarning(ctx context.Context, obj client.Object) string {
	if req, err := crwebhook.RequestFromContext(ctx); err != nil || !ptr.Deref(req.DryRun, false) || o.Restarts == nil {
		return ""
	}
	before, err := o.readSpecs(ctx, obj)
	switch {
	case apierrors.IsNotFound(err), err == nil && before.Cinder.Status.InstalledRelease == "":
		return "" // nothing runs yet
	case err != nil:
		return "cannot say which services this change restarts; try again: " + err.Error()
	}
	after := before
	switch obj := obj.(type) {
	case *v1alpha1.Cinder:
		after.Cinder = obj
	case *v1alpha1.CinderBackend:
		after.Backends = append(without(before.Backends, obj.Name), *obj)
	case *v1alpha1.CinderBackupBackend:
		after.BackupBackends = append(without(before.BackupBackends, obj.Name), *obj)
	}
	names, err := o.Restarts(before, after)
	switch {
	case err != nil:
		return "cannot say which services this change restarts: " + err.Error()
	case len(names) == 0:
		return ""
	case len(names) > maxNamed:
		names = append(names[:maxNamed], fmt.Sprintf("and %d more", len(names)-maxNamed))
	}
	when := ""
	switch m := after.Cinder.Spec.Maintenance; {
	case after.Cinder.Paused():
		when = " after it is resumed"
	case m != nil && len(m.Windows) > 0:
		when = " in its maintenance window"
	}
	return fmt.Sprintf("this change restarts services of Cinder %s%s: %s", after.Cinder.Name, when, strings.Join(names, ", "))
}

// readSpecs reads the stored Cinder to which an object belongs, with its backends.
func (o Options) readSpecs(ctx context.Context, obj client.Object) (admission.Specs, error) {
	key := client.ObjectKeyFromObject(obj)
	switch obj := obj.(type) {
	case *v1alpha1.CinderBackend:
		key.Name = obj.Spec.CinderRef.Name
	case *v1alpha1.CinderBackupBackend:
		key.Name = obj.Spec.CinderRef.Name
	}
	cinder, backends, backups := &v1alpha1.Cinder{}, &v1alpha1.CinderBackendList{}, &v1alpha1.CinderBackupBackendList{}
	if err := o.Reader.Get(ctx, key, cinder); err != nil {
		return admission.Specs{}, fmt.Errorf("get Cinder %s: %w", key, err)
	}
	if err := errors.Join(o.Reader.List(ctx, backends, client.InNamespace(key.Namespace)), o.Reader.List(ctx, backups, client.InNamespace(key.Namespace))); err != nil {
		return admission.Specs{}, fmt.Errorf("list the backends in %s: %w", key.Namespace, err)
	}
	return admission.Specs{
		Cinder:         cinder,
		Backends:       slices.DeleteFunc(backends.Items, func(b v1alpha1.CinderBackend) bool { return b.Spec.CinderRef.Name != key.Name }),
		BackupBackends: slices.DeleteFunc(backups.Items, func(b v1alpha1.CinderBackupBackend) bool { return b.Spec.CinderRef.Name != key.Name }),
	}, nil
}

// without returns a copy of items without the object of that name.
func without[T any, P interface {
	*T
	GetName() string
}](items []T, name string) []T {
	return slices.DeleteFunc(slices.Clone(items), func(item T) bool { return P(&item).GetName() == name })
}

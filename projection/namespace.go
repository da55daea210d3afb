// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package projection

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// probeName is the name of the ConfigMap in the dry run. It is never stored.
const probeName = "cinder-operator-namespace-check"

// CheckNamespace fails with a *clusters.UnavailableError (CauseNamespaceAbsent) if the owner's
// namespace does not exist on the target.
//
// It sends a dry-run write, because reads cannot show this: in a missing namespace every object is
// just not found, and the account may have no right to read namespaces. If the account has no right
// to write either, CheckNamespace returns nil; the steps that write report the missing right.
func (s *Scope) CheckNamespace(ctx context.Context) error {
	if s.target.IsHub() {
		return nil // the owner itself is in this namespace
	}
	probe := &corev1.ConfigMap{Name: probeName, Namespace: s.namespace}
	ref := Ref{GroupVersionKind: corev1.SchemeGroupVersion.WithKind("ConfigMap"), Namespace: probe.Namespace, Name: probe.Name}
	err := s.target.Client().Create(ctx, probe, client.DryRunAll)
	forbidden := apierrors.IsForbidden(err) && !apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause)
	if err == nil || apierrors.IsAlreadyExists(err) || forbidden {
		return nil
	}
	return s.wrap("dry-run create", ref, err)
}

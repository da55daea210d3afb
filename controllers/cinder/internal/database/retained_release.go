// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package database

import (
	"context"
	"encoding/json"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/upgrade"
)

// The keys of the ConfigMap that a deleted Cinder leaves beside its retained database.
const (
	keyRetainedDatabase = "database"
	keyRetainedRelease  = "release"
)

// labelRetained tells that ConfigMap from a foreign one with its name.
const labelRetained = "cinder.c5c3.io/retained-release"

// retainedName follows from the database, so that a Cinder of any name finds the ConfigMap.
func retainedName(cr *v1alpha1.Cinder) string {
	return "cinder-retained-" + render.Digest(cr.Spec.Database.ClusterRef.Name, cr.Spec.Database.Database)[:10]
}

// getRetained returns the record of the Cinder's database, or nil. foreign says that another ConfigMap has its name.
func getRetained(ctx context.Context, p *pass.Pass) (record *corev1.ConfigMap, foreign bool, _ error) {
	record = &corev1.ConfigMap{}
	if found, err := p.GetLive(ctx, retainedName(p.Cinder), record); !found || record.Labels[labelRetained] == "" {
		return nil, found, err
	}
	return record, false, nil
}

// leaveRelease records the release of a managed database that outlives its Cinder. The ConfigMap is no child. It belongs to
// the MariaDB, and goes with it.
func leaveRelease(ctx context.Context, p *pass.Pass) error {
	cr := p.Cinder
	if !cr.Spec.Database.Managed() || !cr.Spec.Database.Retained() || upgrade.UsesNewDatabase(cr) {
		return nil
	}
	server, _, err := getMariaDB(ctx, p)
	if server == nil {
		return err
	}
	switch _, foreign, err := getRetained(ctx, p); {
	case err != nil:
		return err
	case foreign:
		return fmt.Errorf("ConfigMap %s/%s on %s is not the operator's, which needs that name to record the release of the database; rename or delete it",
			cr.TargetNamespace(), retainedName(cr), p.Target)
	}
	record := &corev1.ConfigMap{
		APIVersion: "v1", Kind: "ConfigMap", Name: retainedName(cr), Namespace: cr.TargetNamespace(), Labels: map[string]string{labelRetained: "true"},
		OwnerReferences: []metav1.OwnerReference{{APIVersion: server.GetAPIVersion(), Kind: server.GetKind(), Name: server.GetName(), UID: server.GetUID()}},
		Data:            map[string]string{keyRetainedDatabase: cr.Spec.Database.Database, keyRetainedRelease: releaseStateOf(&cr.Status).newestRelease()},
	}
	text, err := json.Marshal(record)
	if err == nil {
		err = p.Target.Client().Patch(ctx, record, client.RawPatch(types.ApplyPatchType, text), client.FieldOwner(render.ManagedBy), client.ForceOwnership)
	}
	if err != nil && !apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause) {
		return fmt.Errorf("record the release of the database in ConfigMap %s/%s on %s: %w", cr.TargetNamespace(), retainedName(cr), p.Target, err)
	}
	return nil
}

// awaitRetainedRelease holds the first migration of a retained database that has another release. It would be an
// upgrade without its checks and phases, or a downgrade.
func awaitRetainedRelease(ctx context.Context, p *pass.Pass) (waits bool, _ error) {
	cr := p.Cinder
	if !cr.Spec.Database.Managed() || !upgrade.UsesNewDatabase(cr) {
		return false, nil
	}
	record, _, err := getRetained(ctx, p)
	if record == nil {
		return false, err
	}
	release := record.Data[keyRetainedRelease]
	if !isRelease(release) || release == cr.Spec.OpenStackRelease {
		return false, nil
	}
	p.SetFalse(v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonUpgradePathInvalid,
		"a deleted Cinder has left the database %s at release %s; set spec.openStackRelease and spec.image to that release, and upgrade afterwards. "+
			"If you have replaced or dropped the database since, delete ConfigMap %s/%s on %s",
		cr.Spec.Database.Database, release, record.Namespace, record.Name, p.Target)
	return true, nil
}

// forgetRetainedRelease deletes that record when a Cinder uses the database again.
func forgetRetainedRelease(ctx context.Context, p *pass.Pass) error {
	if !p.Cinder.Spec.Database.Managed() {
		return nil
	}
	record, _, err := getRetained(ctx, p)
	if record == nil {
		return err
	}
	if err := p.Target.Client().Delete(ctx, record, client.Preconditions{UID: &record.UID}); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("delete ConfigMap %s/%s on %s: %w", record.Namespace, record.Name, p.Target, err)
	}
	return nil
}

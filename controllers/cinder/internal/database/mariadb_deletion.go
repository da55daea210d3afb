// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package database

import (
	"context"
	"errors"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/projection"
)

// deleteUnusedMariaDBObjects deletes the MariaDB objects of an earlier spec that had a managed
// database. Otherwise the deletion of the Cinder would drop that database. The services do not need
// the result, so some errors are ignored.
func deleteUnusedMariaDBObjects(ctx context.Context, p *pass.Pass) error {
	if served, _ := p.Target.Serves(projection.MariaDBDatabase); !served {
		return nil // or not known to be: a later pass asks again, and so does the deletion
	}
	_, err := deleteFormerMariaDBObjects(ctx, p)
	if apierrors.IsForbidden(err) || errors.Is(err, projection.ErrTerminating) {
		return nil
	}
	return err
}

// deleteFormerMariaDBObjects deletes the MariaDB objects of another server or database, because
// they cannot be changed to describe the new one. The data stays: it belongs to the user, and the
// services use it until the schema of the new database is migrated. The function returns messages
// about objects that still exist.
func deleteFormerMariaDBObjects(ctx context.Context, p *pass.Pass) (waiting []string, err error) {
	for _, gvk := range mariaDBKinds {
		live := mariaDBObject(p.Cinder, gvk)
		if err := p.Scope.Get(ctx, p.Cinder.Name, live); err != nil {
			if client.IgnoreNotFound(err) != nil {
				return nil, err
			}
			continue
		}
		former := formerDatabase(p.Cinder, live)
		if former == "" {
			continue
		}
		if live.GetDeletionTimestamp() == nil {
			kept, err := keepDataIntent(p.Cinder, live)
			if err != nil {
				return nil, err
			}
			if _, err := pass.Apply(ctx, p, kept); err != nil {
				return nil, err
			}
			if !p.Cinder.Spec.Database.Managed() && databaseChanged(p.Cinder) {
				continue // the services are still there, and the move may be undone
			}
			gone, err := p.Scope.Delete(ctx, kept, metav1.DeletePropagationBackground)
			if err != nil {
				return nil, err
			}
			if gone {
				continue
			}
		}
		waiting = append(waiting, fmt.Sprintf("%s %s/%s on %s belongs to %s and is being deleted; the data there is kept",
			gvk.Kind, p.Cinder.TargetNamespace(), p.Cinder.Name, p.Target, former))
	}
	return waiting, nil
}

// formerDatabase describes the server or database of a MariaDB object if the spec names another
// one; else it returns nothing.
func formerDatabase(cr *v1alpha1.Cinder, live *unstructured.Unstructured) string {
	server, _, _ := unstructured.NestedString(live.Object, "spec", "mariaDbRef", "name")
	if ref := cr.Spec.Database.ClusterRef; ref == nil || server != ref.Name {
		return "MariaDB " + server
	}
	field := map[string]string{projection.MariaDBDatabase.Kind: "name", projection.MariaDBGrant.Kind: "database"}[live.GetKind()]
	if field == "" {
		return ""
	}
	name, _, _ := unstructured.NestedString(live.Object, "spec", field)
	if live.GetKind() == projection.MariaDBGrant.Kind {
		name = strings.ReplaceAll(name, `\_`, "_")
	}
	if name != cr.Spec.Database.Database {
		return "the database " + name
	}
	return ""
}

// Finalize deletes the MariaDB objects of a deleted Cinder one after the other, because the
// finalizers of mariadb-operator need the later ones. It returns those that still exist. It runs
// for every spec, because an earlier one may have had a managed database; the data of that one
// stays. If the user asked to abandon the children, it deletes all objects without waiting.
func Finalize(ctx context.Context, p *pass.Pass) (left []string, err error) {
	served, err := p.Target.Serves(projection.MariaDBDatabase)
	if err != nil {
		return nil, fmt.Errorf("ask whether %s serves %s: %w", p.Target, projection.MariaDBDatabase.Kind, err)
	}
	if !served {
		return nil, nil
	}
	if err := keepWantedData(ctx, p); err != nil {
		return nil, err
	}
	if err := leaveRelease(ctx, p); err != nil && !p.AbandonRequested() {
		return nil, err
	}
	there, err := anyMariaDBObject(ctx, p)
	if err != nil {
		return nil, err
	}
	message := fmt.Sprintf("the deletion waits until the MariaDB Grant, User and Database %s/%s are gone from %s. With the annotation %s=true on the Cinder, the operator does not wait for them",
		p.Cinder.TargetNamespace(), p.Cinder.Name, p.Target, v1alpha1.AnnotationAbandonChildren)
	if there && p.Cinder.Status.CauseOf(v1alpha1.ConditionDatabaseReady) != v1alpha1.CauseDatabaseTerminating {
		p.QueueEvent(corev1.EventTypeNormal, v1alpha1.EventFinalizingDatabase, "deleting the MariaDB Grant, User and Database "+p.Cinder.Name)
	}
	for _, gvk := range mariaDBKinds {
		gone, err := p.Scope.Delete(ctx, mariaDBObject(p.Cinder, gvk), metav1.DeletePropagationBackground)
		if err != nil {
			return nil, err
		}
		if gone {
			continue
		}
		left = append(left, gvk.Kind+" "+p.Cinder.Name)
		p.Facts.DeletionBlocker = message
		p.SetCause(v1alpha1.ConditionDatabaseReady, v1alpha1.CauseDatabaseTerminating)
		p.SetFalse(v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonWaitingForDatabase, "%s", message)
		if !p.AbandonRequested() {
			break
		}
	}
	return left, nil
}

// anyMariaDBObject reports whether the cache has a MariaDB object of the Cinder.
func anyMariaDBObject(ctx context.Context, p *pass.Pass) (bool, error) {
	for _, gvk := range mariaDBKinds {
		err := p.Scope.Get(ctx, p.Cinder.Name, mariaDBObject(p.Cinder, gvk))
		if err == nil {
			return true, nil
		}
		if client.IgnoreNotFound(err) != nil {
			return false, err
		}
	}
	return false, nil
}

// FinalizedNote says what the deletion of a Cinder has done with its database.
func FinalizedNote(cr *v1alpha1.Cinder) string {
	if cr.Spec.Database.ClusterRef == nil {
		return "the finalizer is removed; the database is not managed by this operator and stays as it is"
	}
	if cr.Spec.Database.Retained() {
		return "the finalizer is removed; no MariaDB resource of this Cinder remains, and the database " + cr.Spec.Database.Database + " is kept"
	}
	return "the finalizer is removed; no MariaDB resource of this Cinder remains"
}

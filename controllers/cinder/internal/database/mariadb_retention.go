// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package database

import (
	"context"
	"errors"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/jobs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/controllers/cinder/internal/sharing"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/projection"
)

// The values of spec.cleanupPolicy. The policy says whether mariadb-operator drops a database, a user
// or a privilege with its object.
const (
	cleanupSkip   = "Skip"
	cleanupDelete = "Delete"
)

func skipsCleanup(obj *unstructured.Unstructured) bool {
	policy, _, _ := unstructured.NestedString(obj.Object, "spec", "cleanupPolicy")
	return policy == cleanupSkip
}

// patchCleanupPolicy sets the policy of exactly this object. It also works during its deletion.
func patchCleanupPolicy(ctx context.Context, p *pass.Pass, live *unstructured.Unstructured, policy string) error {
	patch := fmt.Appendf(nil, `{"metadata":{"uid":%q},"spec":{"cleanupPolicy":%q}}`, live.GetUID(), policy)
	if err := p.Target.Client().Patch(ctx, live, client.RawPatch(types.MergePatchType, patch)); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("set the cleanup policy of %s %s/%s on %s: %w", live.GetKind(), p.Cinder.TargetNamespace(), p.Cinder.Name, p.Target, err)
	}
	return nil
}

// Retain writes the deletion policy Retain to an existing Database. It runs before the steps, because any of them can end the
// pass, and also for a paused Cinder. The finalizer of the Cinder can be too late: the garbage
// collector deletes the Database at once in a foreground deletion, and so does the deletion of its
// namespace. An error does not end the pass. A refusal gets an event, because no step reports it for a paused Cinder.
// The result asks for another attempt, also of a paused Cinder, which does not poll.
func Retain(ctx context.Context, p *pass.Pass) ctrl.Result {
	err := keepDatabase(ctx, p)
	warning := pass.Warning{Reason: v1alpha1.EventDatabaseNotRetained}
	if jobs.IsRefusal(err) {
		warning.Note = fmt.Sprintf("the deletion of the Cinder or its namespace may drop the database, because the cluster refuses the policy Retain: %v; "+
			"correct the operator's roles or the admission policy", err)
	}
	p.Warn(warning)
	if client.IgnoreNotFound(err) == nil {
		return ctrl.Result{}
	}
	log.FromContext(ctx).Error(err, "write spec.database.deletionPolicy to the Database")
	p.PollAfter(p.Intervals.DatabaseWait)
	return ctrl.Result{RequeueAfter: p.Intervals.DatabaseWait}
}

func keepDatabase(ctx context.Context, p *pass.Pass) error {
	spec := p.Cinder.Spec.Database
	if !spec.Retained() {
		return nil
	}
	switch served, err := p.Target.Serves(projection.MariaDBDatabase); {
	case err != nil && spec.Managed():
		return err
	case !served:
		return nil
	}
	live := mariaDBObject(p.Cinder, projection.MariaDBDatabase)
	switch err := p.Scope.Get(ctx, p.Cinder.Name, live); {
	case apierrors.IsForbidden(err) && !spec.Managed():
		return nil // such a Cinder needs no rights for the kinds of mariadb-operator
	case err != nil:
		return err
	}
	return keepData(ctx, p, live)
}

// keepData sets the cleanup policy Skip on a MariaDB object, if it belongs to the Cinder.
func keepData(ctx context.Context, p *pass.Pass, live *unstructured.Unstructured) error {
	if skipsCleanup(live) {
		return nil
	}
	kept, err := keepDataIntent(p.Cinder, live)
	if err != nil {
		return err
	}
	_, err = projection.Apply(ctx, p.Scope, kept)
	_, foreign := errors.AsType[*projection.ForeignObjectError](err)
	switch {
	case foreign:
		return nil
	case errors.Is(err, projection.ErrTerminating):
		// mariadb-operator may not have dropped the data yet.
		own := mariaDBObject(p.Cinder, live.GroupVersionKind())
		if err := p.Scope.Get(ctx, p.Cinder.Name, own); err != nil {
			return client.IgnoreNotFound(err)
		}
		return patchCleanupPolicy(ctx, p, own, cleanupSkip)
	}
	return err
}

// keepDataIntent returns a live MariaDB object with the cleanup policy Skip. Otherwise
// mariadb-operator drops the data with the object.
func keepDataIntent(cr *v1alpha1.Cinder, live *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	spec, _, err := unstructured.NestedMap(live.Object, "spec")
	if err != nil {
		return nil, fmt.Errorf("read the spec of %s %s/%s: %w", live.GetKind(), cr.TargetNamespace(), cr.Name, err)
	}
	if spec == nil {
		spec = map[string]any{} // somebody else's: no operator's object is without one
	}
	kept := mariaDBObject(cr, live.GroupVersionKind())
	kept.SetLabels(render.CommonLabels(cr.Name))
	spec["cleanupPolicy"] = cleanupSkip
	kept.Object["spec"] = spec
	return kept, nil
}

// keepWantedData prevents the deletion of a Cinder from dropping a database that the spec retains or
// no longer names, or that others use. It reads from the API server, because the cache may miss an
// object that the deletion would find.
func keepWantedData(ctx context.Context, p *pass.Pass) error {
	wanted := p.Cinder.Spec.Database.Retained()
	if !wanted {
		var err error
		if wanted, err = databaseIsShared(ctx, p); err != nil {
			return err
		}
	}
	for _, gvk := range mariaDBKinds {
		live := mariaDBObject(p.Cinder, gvk)
		err := p.Target.APIReader().Get(ctx, client.ObjectKeyFromObject(live), live)
		switch {
		case apierrors.IsNotFound(err), meta.IsNoMatchError(err):
			continue
		case err != nil:
			return fmt.Errorf("get %s %s/%s on %s: %w", gvk.Kind, p.Cinder.TargetNamespace(), p.Cinder.Name, p.Target, err)
		}
		isFormer := formerDatabase(p.Cinder, live) != ""
		hasWantedData := wanted && gvk == projection.MariaDBDatabase
		if !isFormer && !hasWantedData {
			continue
		}
		if err := keepData(ctx, p, live); err != nil {
			return err
		}
	}
	return nil
}

// databaseIsShared reports whether another Cinder of this hub uses the managed database, or another
// Database object describes it, which can belong to another hub.
func databaseIsShared(ctx context.Context, p *pass.Pass) (bool, error) {
	others, err := sharing.Others(ctx, p.Hub, p.Cinder, databaseDigest(p))
	if err != nil || len(others) > 0 {
		return len(others) > 0, err
	}
	other, err := otherObjectFor(ctx, p, projection.MariaDBDatabase, p.Cinder.Spec.Database.Database)
	return other != "", err
}

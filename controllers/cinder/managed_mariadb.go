// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder

import (
	"cmp"
	"context"
	"crypto/sha1" //nolint:gosec // MariaDB hashes passwords with it
	"errors"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/projection"
)

// mariaDBKinds are the kinds that the operator creates for a managed database. They are deleted in
// this order, because a Grant refers to the User and the Database.
var mariaDBKinds = []schema.GroupVersionKind{projection.MariaDBGrant, projection.MariaDBUser, projection.MariaDBDatabase}

// provisionDatabase creates the database, its user and its grant on a managed MariaDB. It creates
// nothing if the spec names a host instead. A result that is not zero ends the pass.
func (r *Reconciler) provisionDatabase(ctx context.Context, p *Pass) (ctrl.Result, error) {
	spec := &p.Cinder.Spec.Database
	if !spec.Managed() {
		return ctrl.Result{}, deleteUnusedMariaDBObjects(ctx, p)
	}
	typ, wait := v1alpha1.ConditionDatabaseReady, ctrl.Result{RequeueAfter: r.Intervals.DatabaseWait}
	if message := reservedNameMessage(p.Cinder); message != "" {
		p.setFalse(typ, v1alpha1.ReasonWaitingForDatabase, "%s", message)
		return wait, nil
	}
	server, message, err := getReference(ctx, p, mariaDBKind, types.NamespacedName{Namespace: p.Cinder.Namespace, Name: spec.ClusterRef.Name})
	if err != nil {
		return ctrl.Result{}, err
	}
	if message == "" {
		if ready, why := readyCondition(server); !ready {
			message = fmt.Sprintf("MariaDB %s/%s on %s is not ready: %s", p.Cinder.Namespace, spec.ClusterRef.Name, p.Target, why)
		}
	}
	if message != "" {
		p.setFalse(typ, v1alpha1.ReasonClusterNotReady, "%s", message)
		return wait, nil
	}
	waiting, err := r.applyMariaDBObjects(ctx, p)
	if err != nil {
		return ctrl.Result{}, err
	}
	if len(waiting) > 0 {
		p.setFalse(typ, v1alpha1.ReasonWaitingForDatabase, "%s", strings.Join(waiting, "; "))
		return wait, nil
	}
	return ctrl.Result{}, nil
}

// reservedNameMessage describes a name in the Cinder that MariaDB reserves; empty if there is none.
// The webhooks reject such a Cinder.
func reservedNameMessage(cr *v1alpha1.Cinder) string {
	switch spec := cr.Spec.Database; {
	case spec.ReservedAccount(cr.Name):
		return fmt.Sprintf("the operator names the database user after the Cinder, and MariaDB reserves the name %s; create this Cinder under another name", cr.Name)
	case spec.ReservedDatabase():
		return fmt.Sprintf("MariaDB keeps its own data in the database %s; choose another spec.database.database", spec.Database)
	}
	return ""
}

// applyMariaDBObjects applies the MariaDB objects and returns which of them are not ready.
func (r *Reconciler) applyMariaDBObjects(ctx context.Context, p *Pass) (waiting []string, err error) {
	if waiting, err = deleteFormerMariaDBObjects(ctx, p); err != nil || len(waiting) > 0 {
		return waiting, err
	}
	intents := []*unstructured.Unstructured{databaseIntent(p.Cinder)}
	if p.Cinder.Spec.Database.EffectiveCredentialsMode() == v1alpha1.CredentialsModeDynamic {
		// Another system creates the users. Delete the former user, because it would keep its
		// privileges.
		for _, gvk := range []schema.GroupVersionKind{projection.MariaDBGrant, projection.MariaDBUser} {
			if err := deleteChild(ctx, p, mariaDBObject(p.Cinder, gvk)); err != nil {
				return nil, err
			}
		}
	} else {
		services, err := countVolumeServices(ctx, p)
		if err != nil {
			return nil, err
		}
		grant, err := grantForServices(ctx, p)
		if err != nil {
			return nil, err
		}
		intents = append(intents, userIntent(p.Cinder, services), grant)
	}
	for _, intent := range intents {
		live, err := apply(ctx, p, intent)
		if err != nil {
			return nil, err
		}
		if ready, why := readyCondition(live); !ready {
			waiting = append(waiting, fmt.Sprintf("%s %s/%s on %s is not ready: %s", intent.GetKind(), p.Cinder.Namespace, intent.GetName(), p.Target, why))
		}
	}
	return waiting, nil
}

// deleteUnusedMariaDBObjects deletes the MariaDB objects of an earlier spec that had a managed
// database. Otherwise the deletion of the Cinder would drop that database. The services do not need
// the result, so some errors are ignored.
func deleteUnusedMariaDBObjects(ctx context.Context, p *Pass) error {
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
func deleteFormerMariaDBObjects(ctx context.Context, p *Pass) (waiting []string, err error) {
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
			if _, err := apply(ctx, p, kept); err != nil {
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
			gvk.Kind, p.Cinder.Namespace, p.Cinder.Name, p.Target, former))
	}
	return waiting, nil
}

// keepDataIntent returns a live MariaDB object with the cleanup policy Skip. Otherwise
// mariadb-operator drops the data with the object.
func keepDataIntent(cr *v1alpha1.Cinder, live *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	spec, _, err := unstructured.NestedMap(live.Object, "spec")
	if err != nil {
		return nil, fmt.Errorf("read the spec of %s %s/%s: %w", live.GetKind(), cr.Namespace, cr.Name, err)
	}
	if spec == nil {
		spec = map[string]any{} // somebody else's: no operator's object is without one
	}
	kept := mariaDBObject(cr, live.GroupVersionKind())
	kept.SetLabels(render.CommonLabels(cr.Name))
	spec["cleanupPolicy"] = "Skip"
	kept.Object["spec"] = spec
	return kept, nil
}

// keepFormerAndSharedData prevents the deletion of a Cinder from dropping a database that the spec
// no longer names, or that others use. It reads from the API server, because the cache may miss an
// object that the deletion would find.
func (r *Reconciler) keepFormerAndSharedData(ctx context.Context, p *Pass, scope *projection.Scope) error {
	shared, err := r.databaseIsShared(ctx, p)
	if err != nil {
		return err
	}
	for _, gvk := range mariaDBKinds {
		live := mariaDBObject(p.Cinder, gvk)
		err := p.Target.APIReader().Get(ctx, client.ObjectKeyFromObject(live), live)
		switch {
		case apierrors.IsNotFound(err), meta.IsNoMatchError(err):
			continue
		case err != nil:
			return fmt.Errorf("get %s %s/%s on %s: %w", gvk.Kind, p.Cinder.Namespace, p.Cinder.Name, p.Target, err)
		case live.GetDeletionTimestamp() != nil:
			continue
		case formerDatabase(p.Cinder, live) == "" && (gvk != projection.MariaDBDatabase || !shared):
			continue
		}
		kept, err := keepDataIntent(p.Cinder, live)
		if err != nil {
			return err
		}
		_, err = projection.Apply(ctx, scope, kept)
		var foreign *projection.ForeignObjectError
		if err != nil && !errors.As(err, &foreign) && !errors.Is(err, projection.ErrTerminating) {
			return err
		}
	}
	return nil
}

// databaseIsShared reports whether another Cinder of this hub uses the managed database, or another
// Database object describes it, which can belong to another hub.
func (r *Reconciler) databaseIsShared(ctx context.Context, p *Pass) (bool, error) {
	if !p.Cinder.Spec.Database.Managed() {
		return false, nil
	}
	others, err := r.otherCindersUsing(ctx, p.Cinder, databaseDigests(p))
	if err != nil || len(others) > 0 {
		return len(others) > 0, err
	}
	var list unstructured.UnstructuredList
	list.SetGroupVersionKind(projection.MariaDBDatabase)
	if err := p.Target.APIReader().List(ctx, &list, client.InNamespace(p.Cinder.Namespace)); err != nil {
		return false, fmt.Errorf("list the Databases of %s on %s: %w", p.Cinder.Namespace, p.Target, err)
	}
	return slices.ContainsFunc(list.Items, func(o unstructured.Unstructured) bool {
		// By default, the database has the name of its object.
		name, _, _ := unstructured.NestedString(o.Object, "spec", "name")
		server, _, _ := unstructured.NestedString(o.Object, "spec", "mariaDbRef", "name")
		return o.GetName() != p.Cinder.Name && server == p.Cinder.Spec.Database.ClusterRef.Name && cmp.Or(name, o.GetName()) == p.Cinder.Spec.Database.Database
	}), nil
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

// countVolumeServices counts the volume services that can hold database connections: those that
// will run, and those that still run.
func countVolumeServices(ctx context.Context, p *Pass) (int, error) {
	var live appsv1.DeploymentList
	if err := p.Scope.List(ctx, &live, nil); err != nil {
		return 0, err
	}
	names := map[string]bool{}
	for _, b := range p.Facts.Backends {
		names[render.VolumeName(p.Cinder.Name, b.Name)] = true
	}
	for i := range live.Items {
		if strings.HasPrefix(live.Items[i].Labels[render.LabelComponent], "volume-") {
			names[live.Items[i].Name] = true
		}
	}
	return len(names), nil
}

func mariaDBObject(cr *v1alpha1.Cinder, gvk schema.GroupVersionKind) *unstructured.Unstructured {
	u := &unstructured.Unstructured{}
	u.SetGroupVersionKind(gvk)
	u.SetNamespace(cr.Namespace)
	u.SetName(cr.Name)
	return u
}

func mariaDBIntent(cr *v1alpha1.Cinder, gvk schema.GroupVersionKind, spec map[string]any) *unstructured.Unstructured {
	u := mariaDBObject(cr, gvk)
	u.SetLabels(render.CommonLabels(cr.Name))
	spec["mariaDbRef"] = map[string]any{"name": cr.Spec.Database.ClusterRef.Name}
	u.Object["spec"] = spec
	return u
}

func databaseIntent(cr *v1alpha1.Cinder) *unstructured.Unstructured {
	return mariaDBIntent(cr, projection.MariaDBDatabase, map[string]any{"name": cr.Spec.Database.Database})
}

// userIntent returns the database user of the services. With TLS, the user requires it: PyMySQL
// falls back to plain text if the server offers no TLS.
func userIntent(cr *v1alpha1.Cinder, services int) *unstructured.Unstructured {
	spec := map[string]any{
		"name":                     cr.Name,
		"host":                     "%",
		"passwordHashSecretKeyRef": map[string]any{"name": render.DBConnectionName(cr.Name), "key": passwordHashKey(&cr.Spec.Database)},
		"maxUserConnections":       int64(render.MaxUserConnections(cr, services)),
	}
	if cr.Spec.Database.TLS.Enabled() {
		spec["require"] = map[string]any{"ssl": true}
	}
	return mariaDBIntent(cr, projection.MariaDBUser, spec)
}

// addPasswordHash adds the hash of the password to a Secret, in the format of mysql_native_password.
// mariadb-operator must not get the password itself, because it writes the value into SQL without
// escaping it. A backslash would change the password, and a quote could change other accounts.
func addPasswordHash(secret *corev1.Secret, spec *v1alpha1.DatabaseSpec, password []byte) {
	once := sha1.Sum(password)
	twice := sha1.Sum(once[:])
	secret.Data[passwordHashKey(spec)] = fmt.Appendf(nil, "*%X", twice)
	// With this label, mariadb-operator sets a new password at once.
	secret.Labels["k8s.mariadb.com/watch"] = "true"
}

// passwordHashKey contains the name of the MariaDB. So during a move to another MariaDB, the user on
// the former one keeps the password that the services still use.
func passwordHashKey(spec *v1alpha1.DatabaseSpec) string {
	return "password-hash." + spec.ClusterRef.Name
}

// grantForServices returns the Grant of the services. A Grant cannot be changed, and running
// services lose their rights while it is created again. So an existing one keeps its spelling of
// the database name.
func grantForServices(ctx context.Context, p *Pass) (*unstructured.Unstructured, error) {
	intent, live := grantIntent(p.Cinder), mariaDBObject(p.Cinder, projection.MariaDBGrant)
	if err := p.Scope.Get(ctx, p.Cinder.Name, live); err != nil {
		return intent, client.IgnoreNotFound(err)
	}
	if written, _, _ := unstructured.NestedString(live.Object, "spec", "database"); written == p.Cinder.Spec.Database.Database {
		return intent, unstructured.SetNestedField(intent.Object, written, "spec", "database")
	}
	return intent, nil
}

// grantIntent escapes the name of the database. In a GRANT, _ matches any character, so the
// services would also get the rights to databases with similar names.
func grantIntent(cr *v1alpha1.Cinder) *unstructured.Unstructured {
	return mariaDBIntent(cr, projection.MariaDBGrant, map[string]any{
		"privileges": []any{"ALL PRIVILEGES"},
		"database":   strings.ReplaceAll(cr.Spec.Database.Database, "_", `\_`),
		"table":      "*",
		"username":   cr.Name,
		"host":       "%",
	})
}

// finalizeDatabase deletes the MariaDB objects of a deleted Cinder one after the other, because the
// finalizers of mariadb-operator need the later ones. It returns those that still exist. It runs
// for every spec, because an earlier one may have had a managed database; the data of that one
// stays. If the user asked to abandon the children, it deletes all objects without waiting.
func (r *Reconciler) finalizeDatabase(ctx context.Context, p *Pass) (left []string, err error) {
	served, err := p.Target.Serves(projection.MariaDBDatabase)
	if err != nil {
		return nil, fmt.Errorf("ask whether %s serves %s: %w", p.Target, projection.MariaDBDatabase.Kind, err)
	}
	if !served {
		return nil, nil
	}
	scope, err := r.Projector.Scope(p.Target, p.Cinder)
	if err != nil {
		return nil, err
	}
	if err := r.keepFormerAndSharedData(ctx, p, scope); err != nil {
		return nil, err
	}
	there, err := anyMariaDBObject(ctx, scope, p.Cinder)
	if err != nil {
		return nil, err
	}
	message := fmt.Sprintf("the deletion waits until the MariaDB Grant, User and Database %s/%s are gone from %s. With the annotation %s=true on the Cinder, the operator does not wait for them",
		p.Cinder.Namespace, p.Cinder.Name, p.Target, v1alpha1.AnnotationAbandonChildren)
	if was := meta.FindStatusCondition(p.storedConditions, v1alpha1.ConditionDatabaseReady); there && (was == nil || was.Message != message) {
		p.queueNormalEvent(EventFinalizingDatabase, "deleting the MariaDB Grant, User and Database "+p.Cinder.Name)
	}
	for _, gvk := range mariaDBKinds {
		gone, err := scope.Delete(ctx, mariaDBObject(p.Cinder, gvk), metav1.DeletePropagationBackground)
		if err != nil {
			return nil, err
		}
		if gone {
			continue
		}
		left = append(left, gvk.Kind+" "+p.Cinder.Name)
		p.deletionBlocker = message
		p.setFalse(v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonWaitingForDatabase, "%s", message)
		if !abandonRequested(p.Cinder) {
			break
		}
	}
	return left, nil
}

// anyMariaDBObject reports whether the cache has a MariaDB object of the Cinder.
func anyMariaDBObject(ctx context.Context, scope *projection.Scope, cr *v1alpha1.Cinder) (bool, error) {
	for _, gvk := range mariaDBKinds {
		err := scope.Get(ctx, cr.Name, mariaDBObject(cr, gvk))
		if err == nil {
			return true, nil
		}
		if client.IgnoreNotFound(err) != nil {
			return false, err
		}
	}
	return false, nil
}

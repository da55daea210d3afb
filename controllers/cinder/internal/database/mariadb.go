// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package database

import (
	"context"
	"fmt"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/deployments"
	"c5c3.io/cinder-operator/controllers/cinder/internal/inputs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/projection"
)

// mariaDBKinds are the kinds that the operator creates for a managed database. They are deleted in
// this order, because a Grant refers to the User and the Database.
var mariaDBKinds = []schema.GroupVersionKind{projection.MariaDBGrant, projection.MariaDBUser, projection.MariaDBDatabase}

// provisionDatabase creates the database, its user and its grant on a managed MariaDB. It creates
// nothing if the spec names a host instead. If the database is not ready, it sets the condition, and
// the result says whether the pass ends.
func (s *Steps) provisionDatabase(ctx context.Context, p *pass.Pass) (ready bool, res ctrl.Result, err error) {
	typ, wait := v1alpha1.ConditionDatabaseReady, ctrl.Result{RequeueAfter: p.Intervals.DatabaseWait}
	if s.databaseHold != "" {
		p.SetFalse(typ, v1alpha1.ReasonDatabaseInUse, "%s", s.databaseHold)
		return false, wait, nil
	}
	if !p.Cinder.Spec.Database.Managed() {
		return true, ctrl.Result{}, deleteUnusedMariaDBObjects(ctx, p)
	}
	if message := reservedNameMessage(p.Cinder); message != "" {
		p.SetFalse(typ, v1alpha1.ReasonWaitingForDatabase, "%s", message)
		return false, wait, nil
	}
	server, notReady, err := getMariaDB(ctx, p)
	if err != nil {
		return false, ctrl.Result{}, err
	}
	if notReady != "" {
		res, err := waitForMariaDB(ctx, p, notReady)
		return false, res, err
	}
	waiting, err := applyMariaDBObjects(ctx, p, server)
	if err != nil {
		return false, ctrl.Result{}, err
	}
	if len(waiting) > 0 {
		p.SetFalse(typ, v1alpha1.ReasonWaitingForDatabase, "%s", strings.Join(waiting, "; "))
		return false, wait, nil
	}
	return true, ctrl.Result{}, nil
}

// waitForMariaDB reports a MariaDB that is not ready. Such a server often works: one unready replica
// is enough. So the pass goes on, unless the workloads need a migration or another account first.
func waitForMariaDB(ctx context.Context, p *pass.Pass, message string) (ctrl.Result, error) {
	outdated, err := userWithUnwantedTLS(ctx, p)
	if err != nil {
		return ctrl.Result{}, err
	}
	goesOn := outdated == nil && p.Facts.ConfigMapName != "" && hasNothingToMigrate(p.Cinder)
	if goesOn && p.Facts.DBConnectionHash != p.Facts.MigrationHash {
		message = pass.WithNote(message, "the services get the new database password when it is ready")
	}
	p.SetFalse(v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonClusterNotReady, "%s", message)
	if !goesOn {
		return ctrl.Result{RequeueAfter: p.Intervals.DatabaseWait}, nil
	}
	p.PollAfter(p.Intervals.DatabaseWait)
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
func applyMariaDBObjects(ctx context.Context, p *pass.Pass, server *unstructured.Unstructured) (waiting []string, err error) {
	if waiting, err = deleteFormerMariaDBObjects(ctx, p); err != nil || len(waiting) > 0 {
		return waiting, err
	}
	intents := []*unstructured.Unstructured{databaseIntent(p.Cinder)}
	if p.Cinder.Spec.Database.EffectiveCredentialsMode() == v1alpha1.CredentialsModeDynamic {
		// Another system creates the users. Delete the former user, because it would keep its
		// privileges.
		for _, gvk := range []schema.GroupVersionKind{projection.MariaDBGrant, projection.MariaDBUser} {
			if err := p.DeleteChild(ctx, mariaDBObject(p.Cinder, gvk)); err != nil {
				return nil, err
			}
		}
	} else {
		if waiting, err = deleteAccountWithUnwantedTLS(ctx, p); err != nil || len(waiting) > 0 {
			return waiting, err
		}
		if waiting, err = awaitOwnAccount(ctx, p, server); err != nil || len(waiting) > 0 {
			return waiting, err
		}
		services, err := countVolumeServices(ctx, p)
		if err != nil {
			return nil, err
		}
		intents = append(intents, userIntent(p.Cinder, services), grantIntent(p.Cinder))
	}
	for _, intent := range intents {
		live, err := pass.ApplyFrom(ctx, p, func(live *unstructured.Unstructured) *unstructured.Unstructured {
			return withSpellingOf(p.Cinder, intent, live)
		})
		if err != nil {
			return nil, err
		}
		if ready, why := inputs.ReadyCondition(live); !ready {
			waiting = append(waiting, fmt.Sprintf("%s %s/%s on %s is not ready: %s", intent.GetKind(), p.Cinder.TargetNamespace(), intent.GetName(), p.Target, why))
		}
	}
	return waiting, nil
}

// userWithUnwantedTLS returns the User of the services if it requires TLS and the spec has none.
// Otherwise it returns nil.
func userWithUnwantedTLS(ctx context.Context, p *pass.Pass) (*unstructured.Unstructured, error) {
	spec := &p.Cinder.Spec.Database
	if served, _ := p.Target.Serves(projection.MariaDBUser); !served || !render.CreatesDatabaseUser(spec) || spec.TLS.Enabled() {
		return nil, nil
	}
	requiresTLS := func(user *unstructured.Unstructured) bool {
		ssl, _, _ := unstructured.NestedBool(user.Object, "spec", "require", "ssl")
		return ssl
	}
	cached := mariaDBObject(p.Cinder, projection.MariaDBUser)
	if err := p.Scope.Get(ctx, p.Cinder.Name, cached); err != nil || !requiresTLS(cached) {
		return nil, client.IgnoreNotFound(err)
	}
	// The cache may still show the predecessor of a User that was just created again.
	live := mariaDBObject(p.Cinder, projection.MariaDBUser)
	if _, err := p.GetLive(ctx, p.Cinder.Name, live); err != nil {
		return nil, err
	}
	if live.GetUID() != cached.GetUID() || !requiresTLS(live) {
		return nil, nil
	}
	return live, nil
}

// deleteAccountWithUnwantedTLS deletes the account of the services after TLS was switched off, because
// mariadb-operator never removes REQUIRE SSL from an account. The account loses its privileges, so the
// Grant must be created again, too. The User goes last, because it shows that the work is not done.
func deleteAccountWithUnwantedTLS(ctx context.Context, p *pass.Pass) (waiting []string, err error) {
	user, err := userWithUnwantedTLS(ctx, p)
	if err != nil || user == nil {
		return nil, err
	}
	if skipsCleanup(user) {
		if err := patchCleanupPolicy(ctx, p, user, cleanupDelete); err != nil {
			return nil, err
		}
	}
	for _, gvk := range []schema.GroupVersionKind{projection.MariaDBGrant, projection.MariaDBUser} {
		gone, err := p.Scope.Delete(ctx, mariaDBObject(p.Cinder, gvk), metav1.DeletePropagationBackground)
		if err != nil {
			return nil, err
		}
		if !gone {
			return []string{fmt.Sprintf("%s %s/%s on %s is being deleted; the operator creates the database user again without REQUIRE SSL",
				gvk.Kind, p.Cinder.TargetNamespace(), p.Cinder.Name, p.Target)}, nil
		}
	}
	return nil, nil
}

// countVolumeServices counts the volume pods that can hold database connections: those that
// will run, and those that still run. The pods of each backup target after the first count too.
func countVolumeServices(ctx context.Context, p *pass.Pass) (int, error) {
	live, err := deployments.ListVolumeServices(ctx, p)
	if err != nil {
		return 0, err
	}
	names := map[string]bool{}
	for _, b := range p.Facts.Backends {
		for _, replica := range render.Replicas(p.Cinder.Name, b.Name, b.Replicas) {
			names[replica.Name()] = true
		}
	}
	for i := range live {
		names[live[i].Name] = true
	}
	return len(names) + max(len(p.BackupBackends)-1, 0)*p.Cinder.Spec.BackupReplicas(), nil
}

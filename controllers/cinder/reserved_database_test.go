// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/projection"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

// mariadb-operator would set the password of root to that of the Cinder, and delete the system
// database with the Cinder. The webhooks would refuse both names. They do not run in this suite.
func TestACinderTakesNothingOfTheServersOwn(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ cinder, database, says string }{
		"its account":  {"root", "cinder", "MariaDB reserves the name root"},
		"its database": {cinderName, "mysql", "the database mysql"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := onHub(t)
			f.secrets()
			f.object(mariaDBKind, "mariadb", fields{"storage": fields{"size": "1Gi"}})
			f.sayReady(mariaDBKind, "mariadb", "True", "StatefulSetReady", "Running")
			cr := sampleCinder(f.ns, f.target)
			managedDatabase(cr)
			cr.Name, cr.Spec.Database.Database = c.cinder, c.database
			f.create(f.hub, cr)
			f.Cleanup(func() {
				if err := f.hub.Delete(context.Background(), cr); err != nil {
					f.Error(err)
				}
			})
			testenv.Eventually(f, "the Cinder to be refused", func(ctx context.Context) error {
				if err := f.hub.Get(ctx, client.ObjectKeyFromObject(cr), cr); err != nil {
					return err
				}
				condition := ptr.Deref(meta.FindStatusCondition(cr.Status.Conditions, v1alpha1.ConditionDatabaseReady), metav1.Condition{})
				return contains(condition.Message, c.says)
			})
			for _, gvk := range sqlKinds {
				f.absent(f.objectOf(gvk, c.cinder), c.cinder)
			}
		})
	}
}

// In a GRANT, "_" matches any character. A Grant cannot be changed, and replacing it would
// interrupt running services.
func TestReservedDatabase_IsNeverGranted(t *testing.T) {
	t.Parallel()
	hubID, err := projection.HubID(t.Context(), suite.hub, "")
	if err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct{ there, want string }{
		"a new Grant":                {"", `cinder\_a`},
		"one of an earlier version":  {"cinder_a", "cinder_a"},
		"one that is there, escaped": {`cinder\_a`, `cinder\_a`},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := onHub(t)
			f.secrets()
			f.object(mariaDBKind, "mariadb", fields{"storage": fields{"size": "1Gi"}})
			f.sayReady(mariaDBKind, "mariadb", "True", "StatefulSetReady", "Running")
			there := f.objectOf(projection.MariaDBGrant, cinderName)
			if c.there != "" {
				there.SetLabels(map[string]string{
					projection.LabelOwnerKind: "Cinder", projection.LabelOwnerName: cinderName, projection.LabelOwnerNamespace: f.ns,
					projection.LabelOwnerHub: hubID,
				})
				there.Object["spec"] = fields{
					"mariaDbRef": fields{"name": "mariadb"}, "privileges": []any{"ALL PRIVILEGES"}, "database": c.there, "username": "cinder",
				}
				f.create(f.children, there)
			}
			f.cinder(managedDatabase, func(cr *v1alpha1.Cinder) { cr.Spec.Database.Database = "cinder_a" })
			f.readySQL(sqlKinds...)
			f.awaitCondition(v1alpha1.ConditionDatabaseReady, metav1.ConditionFalse, v1alpha1.ReasonDBSyncInProgress)
			f.awaitField(projection.MariaDBGrant, cinderName, c.want, "spec", "database")
			if got := f.awaitObject(projection.MariaDBGrant, cinderName); c.there != "" && got.GetUID() != there.GetUID() {
				t.Error("the Grant was made anew")
			}
		})
	}
}

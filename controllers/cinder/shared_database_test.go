// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"errors"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/projection"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

// Two Cinders on one database are a mistake. A user may correct it by deleting one of them. The
// volumes of the other one must remain.
func TestSharedDatabase_IsKeptWhenOneCinderIsDeleted(t *testing.T) {
	t.Parallel()
	for name, share := range map[string]func(f *fixture){
		"another Cinder": func(f *fixture) {
			other := sampleCinder(f.ns, f.target)
			other.Name = "other"
			allowSharing(other)
			other.Spec.Database.Host = "mariadb." + f.ns + ".svc"
			f.create(f.hub, other)
			f.Cleanup(func() {
				if err := f.hub.Delete(context.Background(), other); err != nil {
					f.Error(err)
				}
			})
			testenv.Eventually(f, "the other Cinder to use the database", func(ctx context.Context) error {
				if err := f.hub.Get(ctx, client.ObjectKeyFromObject(other), other); err != nil {
					return err
				}
				if len(other.Status.Connections) == 0 {
					return errors.New("it uses nothing yet")
				}
				return nil
			})
		},
		"another Database": func(f *fixture) {
			f.object(projection.MariaDBDatabase, "keystone", fields{"mariaDbRef": fields{"name": "mariadb"}, "name": "cinder"})
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := onHub(t)
			f.secrets()
			f.object(mariaDBKind, "mariadb", fields{"storage": fields{"size": "1Gi"}})
			f.sayReady(mariaDBKind, "mariadb", "True", "StatefulSetReady", "Running")
			cr := f.cinder(managedDatabase, dropDatabase)
			f.readySQL(sqlKinds...)
			f.endJob("cinder-db-sync", true)
			f.awaitField(projection.MariaDBDatabase, cinderName, nil, "spec", "cleanupPolicy")
			share(f)
			hold := client.RawPatch("application/merge-patch+json", []byte(`{"metadata":{"finalizers":["k8s.mariadb.com/finalizer"]}}`))
			if err := f.children.Patch(t.Context(), f.objectOf(projection.MariaDBDatabase, cinderName), hold); err != nil {
				t.Fatal(err)
			}
			f.Cleanup(func() { f.detachedRelease(projection.MariaDBDatabase) })

			if err := f.hub.Delete(t.Context(), cr); err != nil {
				t.Fatal(err)
			}
			testenv.Eventually(f, "the Database to be deleted", func(context.Context) error {
				live := f.awaitObject(projection.MariaDBDatabase, cinderName)
				if live.GetDeletionTimestamp() == nil {
					return errors.New("it is not")
				}
				if policy, _, _ := unstructured.NestedString(live.Object, "spec", "cleanupPolicy"); policy != "Skip" {
					t.Fatalf("the Database takes the data of others with it: its policy is %q", policy)
				}
				return nil
			})
			f.release(f.objectOf(projection.MariaDBDatabase, cinderName), cinderName)
			f.awaitGoneFromHub(cr)
		})
	}
}

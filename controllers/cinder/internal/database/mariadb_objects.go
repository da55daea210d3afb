// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package database

import (
	"crypto/sha1" //nolint:gosec // MariaDB hashes passwords with it
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/upgrade"
	"c5c3.io/cinder-operator/projection"
)

func mariaDBObject(cr *v1alpha1.Cinder, gvk schema.GroupVersionKind) *unstructured.Unstructured {
	u := &unstructured.Unstructured{}
	u.SetGroupVersionKind(gvk)
	u.SetNamespace(cr.TargetNamespace())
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
	spec := map[string]any{"name": cr.Spec.Database.Database}
	if !upgrade.DropsDatabase(cr) {
		spec["cleanupPolicy"] = cleanupSkip
	}
	return mariaDBIntent(cr, projection.MariaDBDatabase, spec)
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

// withSpellingOf returns the intent with the immutable fields as the live object spells them; live may be nil. Earlier
// versions and CobaltCore's operator describe the same database and account in other ways. mariadb-operator refuses
// a change of these fields, and running services lose their rights while an object is created again.
func withSpellingOf(cr *v1alpha1.Cinder, intent, live *unstructured.Unstructured) *unstructured.Unstructured {
	if live == nil {
		return intent
	}
	out := intent.DeepCopy()
	spec, _ := out.Object["spec"].(map[string]any)
	liveSpec, _ := live.Object["spec"].(map[string]any)
	if waits, found, _ := unstructured.NestedBool(liveSpec, "mariaDbRef", "waitForIt"); found && !waits {
		spec["mariaDbRef"] = map[string]any{"name": cr.Spec.Database.ClusterRef.Name, "waitForIt": false}
	}
	// The host defaults to %, and the name of a user to that of its object.
	if liveSpec["host"] == nil {
		delete(spec, "host")
	}
	if liveSpec["name"] == nil && intent.GroupVersionKind() == projection.MariaDBUser {
		delete(spec, "name")
	}
	if unescaped := cr.Spec.Database.Database; liveSpec["database"] == unescaped {
		spec["database"] = unescaped
	}
	return out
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

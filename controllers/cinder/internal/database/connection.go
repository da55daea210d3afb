// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package database

import (
	"context"
	"strings"

	corev1 "k8s.io/api/core/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/controllers/cinder/internal/sharing"
	"c5c3.io/cinder-operator/internal/address"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/urls"
)

// Connect renders the connection URL of the database into a Secret. While the
// schema of a new database is migrated, the services keep the URL of the old one: a pod that starts
// in between would find an empty schema.
func (r *Reconciler) Connect(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	spec := &p.Cinder.Spec.Database
	secret, message, err := p.ReadCredentials(ctx, spec.SecretRef.Name, SecretKeys(spec)...)
	if err != nil {
		return ctrl.Result{}, err
	}
	if message != "" {
		return p.WaitForSecrets(v1alpha1.ReasonWaitingForDBCredentials, message)
	}
	name := render.DBConnectionName(p.Cinder.Name)
	var live corev1.Secret
	if err := p.Scope.Get(ctx, name, &live); client.IgnoreNotFound(err) != nil {
		return ctrl.Result{}, err
	}
	last := string(live.Data[render.KeyConnection])
	wanted, usable := managedConnections(ctx, p, databaseConnection(p.Cinder, secret.Data), last)
	dsn, err := wanted.URL()
	if err != nil {
		// Only a change of spec.database or its Secret helps, and the error names the field.
		return p.WaitForSecrets(v1alpha1.ReasonWaitingForDBCredentials, "spec.database: "+err.Error())
	}
	used, err := usable.URL()
	if err != nil {
		return ctrl.Result{}, err
	}
	if databaseChanged(p.Cinder) && last != "" {
		used = last
	}
	p.Facts.DatabasePort = wanted.Port
	derived := pass.DerivedSecret(p.Cinder, name, map[string][]byte{render.KeyConnection: []byte(used), render.KeyMigration: []byte(dsn)})
	if operatorCreatesUser(spec) {
		// The account must have the password that the services get.
		addPasswordHash(derived, spec, []byte(usable.Password))
	}
	if _, err := pass.Apply(ctx, p, derived); err != nil {
		return ctrl.Result{}, err
	}
	if p.Facts.SharedDatabaseNote, err = sharing.Database.Report(ctx, p, databaseDigest(p)); err != nil {
		return ctrl.Result{}, err
	}
	if p.Facts.DBConnectionHash, err = p.Digest(ctx, used); err != nil {
		return ctrl.Result{}, err
	}
	p.Facts.MigrationHash, err = p.Digest(ctx, dsn)
	return ctrl.Result{}, err
}

// operatorCreatesUser reports whether the operator creates the database user. It has the name of
// the Cinder.
func operatorCreatesUser(spec *v1alpha1.DatabaseSpec) bool {
	return spec.Managed() && spec.EffectiveCredentialsMode() != v1alpha1.CredentialsModeDynamic
}

// SecretKeys are the keys that the database Secret needs. The password is the last one.
func SecretKeys(spec *v1alpha1.DatabaseSpec) []string {
	if operatorCreatesUser(spec) {
		return []string{spec.SecretRef.EffectiveKey(pass.KeyPassword)}
	}
	return []string{pass.KeyUsername, pass.KeyPassword}
}

// databaseConnection returns the parameters of the connection. The TLS files are where the pods
// mount the Secrets of spec.database.tls.
func databaseConnection(cr *v1alpha1.Cinder, secret map[string][]byte) urls.Database {
	spec := &cr.Spec.Database
	db := urls.Database{
		Host: address.DatabaseHost(cr), Port: spec.EffectivePort(), Name: spec.Database,
		Username: strings.TrimSpace(string(secret[pass.KeyUsername])), Password: string(secret[pass.KeyPassword]),
	}
	if operatorCreatesUser(spec) {
		db.Username, db.Password = cr.Name, string(secret[spec.SecretRef.EffectiveKey(pass.KeyPassword)])
	}
	if !spec.TLS.Enabled() {
		return db
	}
	db.TLSMode = spec.TLS.EffectiveMode()
	if spec.TLS.CABundleSecretRef != nil {
		db.CAFile = render.DatabaseCAFile
	}
	if spec.TLS.ClientCertSecretRef != nil {
		db.CertFile, db.KeyFile = render.DatabaseCert, render.DatabaseKeyFile
	}
	return db
}

func databaseDigest(p *pass.Pass) string {
	id, local := address.DatabaseID(p.Cinder)
	return sharing.Database.Digest(p, local, id)
}

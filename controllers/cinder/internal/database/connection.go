// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package database

import (
	"cmp"
	"context"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/inputs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/controllers/cinder/internal/sharing"
	"c5c3.io/cinder-operator/internal/address"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/assembly"
	"c5c3.io/cinder-operator/internal/render/urls"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/internal/upgrade"
)

// Connect renders the connection URL of the database into a Secret. While the schema of a new database is migrated, the
// services keep the URL of the old one: a pod that starts in between would find an empty schema.
func (s *Steps) Connect(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	name := render.DBConnectionName(p.Cinder.Name)
	var live corev1.Secret
	if err := p.Scope.Get(ctx, name, &live); client.IgnoreNotFound(err) != nil {
		return ctrl.Result{}, err
	}
	last, next := string(live.Data[render.KeyConnection]), p
	if p.Next != nil {
		next = p.With(*p.Next)
	}
	login, problem, err := loginOf(ctx, next, last)
	if err != nil {
		return ctrl.Result{}, err
	}
	if problem != "" {
		return s.keepConnection(ctx, p, &live, problem)
	}
	derived := pass.DerivedSecret(p.Cinder, name, map[string][]byte{render.KeyMigration: []byte(login.wanted)})
	login.addPasswordHash(derived)

	used := login
	if databaseChanged(next.Cinder) && last != "" {
		if used, err = formerLogin(ctx, p, next, last); err != nil {
			return ctrl.Result{}, err
		}
		used.addPasswordHash(derived)
	}
	derived.Data[render.KeyConnection] = []byte(used.usable)
	p.Facts.DatabasePort, p.Facts.NextDatabasePort = cmp.Or(used.port, login.port), login.port
	if p.Facts.DBConnectionHash, err = p.Digest(ctx, used.usable); err != nil {
		return ctrl.Result{}, err
	}
	if _, err := pass.Apply(ctx, p, derived); err != nil {
		return ctrl.Result{}, err
	}
	if err := s.claimDatabase(ctx, p, next); err != nil {
		return ctrl.Result{}, err
	}
	p.Facts.MigrationHash, err = p.Digest(ctx, login.wanted)
	return ctrl.Result{}, err
}

// keepConnection leaves the Secret of an installed Cinder as it is.
func (s *Steps) keepConnection(ctx context.Context, p *pass.Pass, live *corev1.Secret, problem string) (_ ctrl.Result, err error) {
	last, migration := string(live.Data[render.KeyConnection]), string(live.Data[render.KeyMigration])
	used, _ := urls.ParseDatabase(last)
	next, _ := urls.ParseDatabase(migration)
	// After the end or the revert of a move, one of the two URLs is outdated.
	next.Username, next.Password = used.Username, used.Password
	outdated := p.Next == nil && next != used
	if last == "" || outdated || p.Cinder.Status.InstalledRelease == "" || databaseChanged(p.Cinder) {
		return inputs.Wait(p, v1alpha1.ReasonWaitingForDBCredentials, problem)
	}
	inputs.UseCopy(p, v1alpha1.ReasonWaitingForDBCredentials, problem)
	p.Facts.DatabasePort, p.Facts.NextDatabasePort = used.Port, used.Port
	if p.Facts.DBConnectionHash, err = p.Digest(ctx, last); err != nil {
		return ctrl.Result{}, err
	}
	p.Facts.MigrationHash, err = p.Digest(ctx, migration)
	return ctrl.Result{}, cmp.Or(err, s.claimDatabase(ctx, p, p))
}

// claimDatabase notes which other Cinders use the database of the next spec. If it is new to this one, Migrate waits for them.
func (s *Steps) claimDatabase(ctx context.Context, p, next *pass.Pass) (err error) {
	digest := databaseDigest(next)
	if upgrade.UsesNewDatabase(next.Cinder) {
		if s.databaseHold, err = sharing.Database.Hold(ctx, p, digest); err != nil || s.databaseHold != "" {
			return err
		}
	}
	s.sharedDatabase, err = sharing.Database.Report(ctx, p, digest)
	return err
}

// login is the connection of one spec.
type login struct {
	// wanted is its URL. usable has the former password while a managed server cannot set the new one.
	wanted, usable string
	port           int32
	// account is set if the operator creates the account, with this password.
	account  *v1alpha1.DatabaseSpec
	password string
}

// loginOf returns a problem if only a change of spec.database or its Secret helps. last is the URL that the services have.
func loginOf(ctx context.Context, p *pass.Pass, last string) (l login, problem string, _ error) {
	spec := &p.Cinder.Spec.Database
	secret, problem, err := inputs.Secret(ctx, p, spec.SecretRef.Name, render.DatabaseKeys(spec)...)
	if err != nil || problem != "" {
		return l, problem, err
	}
	wanted, usable := managedConnections(ctx, p, assembly.Database(p.Cinder, secret.Data), last)
	if l.wanted, err = wanted.URL(); err != nil {
		return l, "spec.database: " + err.Error(), nil //nolint:nilerr // a problem of the spec
	}
	if render.CreatesDatabaseUser(spec) {
		l.account, l.password = spec, usable.Password
	}
	l.port = wanted.Port
	l.usable, err = usable.URL()
	return l, "", err
}

// formerLogin returns the connection that the services keep during a move. It follows a new password, unless its spec is unknown
// or its account has moved to another MariaDB.
func formerLogin(ctx context.Context, p, next *pass.Pass, last string) (login, error) {
	if databaseChanged(p.Cinder) {
		return login{usable: last}, nil
	}
	former, problem, err := loginOf(ctx, p, last)
	server := next.Cinder.Spec.Database.ClusterRef
	accountMoves := former.account != nil && server != nil && server.Name != former.account.ClusterRef.Name
	if problem != "" || accountMoves {
		return login{usable: last, port: former.port}, nil
	}
	return former, err
}

// addPasswordHash gives the account the password that the services get.
func (l login) addPasswordHash(secret *corev1.Secret) {
	if l.account != nil {
		addPasswordHash(secret, l.account, []byte(l.password))
	}
}

// canServeFormerDatabase reports whether the services would still reach their database with the mounts and the
// NetworkPolicy for the new one.
func canServeFormerDatabase(ctx context.Context, p *pass.Pass) bool {
	var live corev1.Secret
	if err := p.Scope.Get(ctx, render.DBConnectionName(p.Cinder.Name), &live); err != nil {
		return false
	}
	former, _ := urls.ParseDatabase(string(live.Data[render.KeyConnection]))
	return former.Port == p.Facts.DatabasePort && hasSameTLS(ctx, p)
}

// hasSameTLS reports whether the services are known to mount the files of spec.database.tls, and no others.
func hasSameTLS(ctx context.Context, p *pass.Pass) bool {
	var scheduler appsv1.Deployment
	err := p.Scope.GetShared(ctx, render.SchedulerName(p.Cinder.Name), &scheduler)
	return err == nil && workload.MountsDatabaseTLS(p.Cinder, scheduler.Spec.Template)
}

func databaseDigest(p *pass.Pass) string {
	id, local := address.Database(p.Cinder)
	return sharing.Database.Digest(p, local, id)
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package checks

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/inputs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/change"
	"c5c3.io/cinder-operator/internal/render/references"
	"c5c3.io/cinder-operator/internal/storage"
)

// secretReasons has the reasons of SecretsReady for a missing Secret. All other uses have ConfigError.
var secretReasons = map[references.Use]string{
	references.Database:    v1alpha1.ReasonWaitingForDBCredentials,
	references.Messaging:   v1alpha1.ReasonWaitingForMessagingCredentials,
	references.ServiceUser: v1alpha1.ReasonWaitingForServiceUserCredentials,
}

// inputs checks the Secrets and ConfigMaps that next names for the first time, and the logins of the Cinder. Such a check does not count as failed,
// because a secret store often creates the object a moment later.
func (r *Run) inputs(ctx context.Context, object string, current, next change.Specs) []change.Check {
	switch backend, isBackend := change.BackendOf(object); {
	case object == change.CinderObject:
		return r.cinderInputs(ctx, current, next)
	case isBackend:
		was, is := current.Backends[backend], next.Backends[backend]
		if len(references.New(references.OfBackend(&was), references.OfBackend(&is))) == 0 {
			return nil
		}
		check := change.Check{Object: object, Condition: v1alpha1.ConditionBackendsReady, Reason: v1alpha1.ReasonWaitingForBackends}
		return r.credentials(ctx, check, "CinderBackends: "+backend, storage.ForBackend(&v1alpha1.CinderBackend{Spec: is}))
	}
	var checks []change.Check
	zone, _ := change.BackupZoneOf(object)
	for _, name := range slices.Sorted(maps.Keys(next.BackupsOf(zone))) {
		was, is := current.BackupBackends[name], next.BackupBackends[name]
		if len(references.New(references.OfBackupBackend(&was), references.OfBackupBackend(&is))) > 0 {
			check := change.Check{Object: object, Condition: v1alpha1.ConditionBackupBackendReady, Reason: v1alpha1.ReasonWaitingForBackupBackend}
			checks = append(checks, r.credentials(ctx, check, "CinderBackupBackend: "+name, storage.ForBackup(&v1alpha1.CinderBackupBackend{Spec: is}))...)
		}
	}
	return checks
}

func (r *Run) credentials(ctx context.Context, check change.Check, subject string, driver storage.Driver) []change.Check {
	_, problem, err := inputs.StorageCredentials(ctx, r.p, driver)
	if problem = r.problemOf(problem, err); problem == "" {
		return nil
	}
	check.ID, check.Message = check.Object+" credentials", fmt.Sprintf("waiting for %s (%s); correct that on %s", subject, problem, r.p.Target)
	return []change.Check{check}
}

// problemOf turns a failed read into a problem of one object, so that the others and the repairs go on.
func (r *Run) problemOf(problem string, err error) string {
	if pass.EndsPass(err) {
		r.failed(err)
	}
	if err != nil {
		problem = err.Error()
	}
	if problem != "" {
		r.p.PollAfter(r.p.Intervals.SecretPolling) // not all of these objects have a watch
	}
	return problem
}

func (r *Run) cinderInputs(ctx context.Context, current, next change.Specs) (checks []change.Check) {
	// The services can go on with their copy of a login, but that may not fit the edit. The way back to an image must stay open.
	known, all := references.OfCinder(&current.Cinder), references.OfCinder(&next.Cinder)
	if !current.ChangesOnlyImages(next) || next.Cinder.OpenStackRelease > current.Cinder.OpenStackRelease {
		known = slices.DeleteFunc(known, func(ref references.Reference) bool { return secretReasons[ref.Use] != "" })
	}
	for _, ref := range references.New(known, all) {
		id := string(ref.Kind) + " " + ref.Name
		if slices.ContainsFunc(checks, func(c change.Check) bool { return c.ID == id }) {
			continue
		}
		if problem := r.problemOf(r.missing(ctx, ref, all)); problem != "" {
			checks = append(checks, change.Check{
				Object: change.CinderObject, ID: id, Condition: v1alpha1.ConditionSecretsReady,
				Reason: cmp.Or(secretReasons[ref.Use], v1alpha1.ReasonConfigError), Message: problem,
			})
		}
	}
	return checks
}

// missing says what a reference lacks, together with the other keys of its field in all.
func (r *Run) missing(ctx context.Context, ref references.Reference, all []references.Reference) (problem string, err error) {
	p := r.p
	switch {
	case !ref.Checked():
		return "", nil
	case ref.Use == references.Unread:
		_, err = p.Target.Inputs().Secret(ctx, client.ObjectKey{Namespace: p.Cinder.TargetNamespace(), Name: ref.Name})
		if apierrors.IsNotFound(err) {
			return fmt.Sprintf("Secret %s/%s of %s does not exist on %s; create it", p.Cinder.TargetNamespace(), ref.Name, ref.Field(), p.Target), nil
		}
	case ref.Kind == references.ConfigMap, ref.Use == references.CABundle:
		_, problem, err = inputs.Value(ctx, p, ref)
	default:
		var keys []string
		for _, other := range all {
			if other.Field() == ref.Field() {
				keys = append(keys, other.Key)
			}
		}
		if _, problem, err = inputs.Secret(ctx, p, ref.Name, keys...); problem != "" {
			problem = ref.Field() + ": " + problem
		}
	}
	return problem, err
}

// upgrade checks what an upgrade needs after its start.
func (r *Run) upgrade(ctx context.Context, s step, needsDBBackup bool) (checks []change.Check) {
	if needsDBBackup {
		_, problem, err := inputs.BackupCronJob(ctx, r.p)
		if message := r.problemOf(problem, err); message != "" {
			checks = append(checks, change.Check{
				Object: change.CinderObject, ID: "spec.dbBackup", Condition: v1alpha1.ConditionDatabaseReady, Reason: v1alpha1.ReasonDBBackupFailed,
				Failed: err == nil, Message: "the upgrade needs a backup of the database: " + message + ". To go on without a backup, remove spec.dbBackup",
			})
		}
	}
	// If an applied backup target has not passed its data check, its service may be frozen, and the upgrade could not end.
	for _, zone := range s.running.BackupZones() {
		for _, held := range r.storage(ctx, change.BackupObject(zone), unchanged(s.running), true) {
			held.Object, held.Message = change.CinderObject, "the upgrade waits, because "+held.Message
			checks = append(checks, held)
		}
	}
	return checks
}

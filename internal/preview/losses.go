// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"fmt"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/address"
	"c5c3.io/cinder-operator/internal/change"
)

func (e *Entry) lose(reason, object, format string, args ...any) {
	e.Losses = append(e.Losses, Finding{Reason: reason, Object: object, Message: fmt.Sprintf(format, args...)})
}

// describeDeletion lists a deletion also if the hub refuses it: the policies may be missing, and the commit is still wrong.
func (n *namespace) describeDeletion(e *Entry, k key, f *fleet) {
	volumes := n.volumesOf(k, e.Name)
	switch {
	case k.kind == v1alpha1.KindCinderRollout:
		e.step(Delete, "", "the CinderRollout is deleted")
	case n.describeHandover(e, k, f):
	case k.kind == v1alpha1.KindCinder && f.movedTo(n.before.cinder(k.name)) != "":
		e.lose(CinderDeleted, "", "the Cinder is deleted, and its services stop%s; to move it to the namespace %s, first set spec.successor, and wait until the hub has that",
			volumes, f.movedTo(n.before.cinder(k.name)))
	case k.kind == v1alpha1.KindCinder && n.deleted:
		e.lose(CinderDeleted, "", "the Cinder is deleted with its Namespace, and its services stop%s", volumes)
	case k.kind == v1alpha1.KindCinder:
		e.lose(CinderDeleted, "", "the Cinder is deleted, and its services stop%s", volumes)
	case k.kind == v1alpha1.KindCinderBackend:
		e.lose(BackendDeleted, k.object(), "the backend is deleted, and takes no new volumes%s", volumes)
	case n.checksBackups(k, e.Name):
		e.lose(BackupTargetDeleted, k.object(), "the backup target is deleted; the data check holds that change while the target has backups")
	default:
		e.lose(BackupTargetDeleted, k.object(), "the backup target is deleted, so nobody can restore its backups")
	}
}

// checksBackups reports whether a deleted backup target stops only if it has no backups.
func (n *namespace) checksBackups(k key, cinder string) bool {
	before, after := n.specs(n.before, cinder), n.specs(n.stored, cinder)
	target, ok := n.before[k].typed.(*v1alpha1.CinderBackupBackend)
	if !ok || before.Cinder == nil || after.Cinder == nil {
		return false
	}
	return change.RemovesBackups(string(target.Spec.AvailabilityZone), change.SpecsOf(before), change.SpecsOf(after))
}

// volumesOf says how many volumes a deleted Cinder or backend has. Only a hub knows that.
func (n *namespace) volumesOf(k key, cinder string) string {
	c := n.before.cinder(cinder)
	if n.in.Hub == nil || c == nil {
		return ""
	}
	total := int64(0)
	for _, b := range n.specs(n.before, cinder).Backends {
		if k.kind == v1alpha1.KindCinderBackend && k.name != b.Name {
			continue
		}
		volumes := c.Status.ServiceOf(v1alpha1.ServiceVolume, b.Name).Volumes
		if volumes == nil {
			return "; the number of its volumes is unknown"
		}
		total += int64(*volumes)
	}
	number := fmt.Sprintf("about %d volumes", total)
	switch {
	case total == 0:
		return "; it has no volumes"
	case total == 1:
		number = "1 volume"
	}
	if k.kind == v1alpha1.KindCinderBackend {
		return "; it has " + number
	}
	return ", which leaves " + number + " without a service"
}

// database is a database of the fleet. cluster is empty if all clusters reach its server.
type database struct{ id, cluster string }

func databaseOf(c *v1alpha1.Cinder) database {
	id, local := address.Database(c)
	if !local {
		return database{id: id}
	}
	return database{id, c.TargetClusterName()}
}

func (f *fleet) findDatabases() {
	f.databases = map[database][]*v1alpha1.Cinder{}
	for i := range f.cinders {
		if d := databaseOf(&f.cinders[i]); !variable.MatchString(d.id) {
			f.databases[d] = append(f.databases[d], &f.cinders[i])
		}
	}
}

// warnOfSharedDatabase warns if a commit gives a Cinder the database of another one. before is nil for a new Cinder.
func (f *fleet) warnOfSharedDatabase(e *Entry, before, c *v1alpha1.Cinder) {
	if before != nil && address.SameDatabase(before, &c.Spec) {
		return
	}
	for _, other := range f.databases[databaseOf(c)] {
		isOther := other.Namespace != c.Namespace || other.Name != c.Name
		if isOther && f.successorOf(other) != c {
			e.warn(SharedDatabase, "", fmt.Sprintf("spec.database: the Cinder %s/%s has the same database; give each Cinder its own", other.Namespace, other.Name))
			return
		}
	}
}

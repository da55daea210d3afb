// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"fmt"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/address"
)

func (e *Entry) lose(reason, object, format string, args ...any) {
	e.Losses = append(e.Losses, Finding{Reason: reason, Object: object, Message: fmt.Sprintf(format, args...)})
}

// describeDeletion lists a deletion also if the hub refuses it: the policies may be missing, and the commit is still wrong.
func (n *namespace) describeDeletion(e *Entry, k key, f *fleet) {
	switch {
	case k.kind == v1alpha1.KindCinderRollout:
		e.step(Delete, "", "the CinderRollout is deleted")
	case n.describeHandover(e, k, f):
	case k.kind == v1alpha1.KindCinder && f.movedTo(n.before.cinder(k.name)) != "":
		e.lose(CinderDeleted, "", "the Cinder is deleted, and its services stop; to move it to the namespace %s, set spec.successor in an earlier commit",
			f.movedTo(n.before.cinder(k.name)))
	case k.kind == v1alpha1.KindCinder && n.deleted:
		e.lose(CinderDeleted, "", "the Cinder is deleted with its Namespace, and its services stop")
	case k.kind == v1alpha1.KindCinder:
		e.lose(CinderDeleted, "", "the Cinder is deleted, and its services stop")
	case k.kind == v1alpha1.KindCinderBackend:
		e.lose(BackendDeleted, k.object(), "the backend is deleted, and takes no new volumes")
	default:
		e.lose(BackupTargetDeleted, k.object(), "the backup target is deleted, so nobody can restore its backups")
	}
}

// warnOfSharedDatabase warns if a commit gives a Cinder the database of another one. before is nil for a new Cinder.
func (f *fleet) warnOfSharedDatabase(e *Entry, before, c *v1alpha1.Cinder) {
	if before != nil && address.SameDatabase(before, &c.Spec) {
		return
	}
	id, local := address.Database(c)
	for i := range f.cinders {
		other := &f.cinders[i]
		otherID, _ := address.Database(other)
		isOther := other.Namespace != c.Namespace || other.Name != c.Name
		reachesIt := !local || other.TargetClusterName() == c.TargetClusterName()
		if otherID == id && isOther && reachesIt && f.successorOf(other) != c {
			e.warn(SharedDatabase, "", fmt.Sprintf("spec.database: the Cinder %s/%s has the same database; give each Cinder its own", other.Namespace, other.Name))
			return
		}
	}
}

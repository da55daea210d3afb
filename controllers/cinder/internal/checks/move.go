// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package checks

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/address"
	"c5c3.io/cinder-operator/internal/change"
	"c5c3.io/cinder-operator/internal/render"
)

// move is the change of one location.
type move struct {
	// subject is what moves, and objects is what the Job looks for.
	subject, objects string
	from, to         string
	// refused says what does not happen, if that is no change from one place to another. lacks says how many objects are in the way.
	refused, lacks string
	// repair says how the data gets there.
	repair string
	// writers begins the message about writes to the former place.
	writers string
	// condition shows the check. id is the same in each pass, and on a rebuilt hub.
	condition, id string
}

const (
	repairByCopy      = "stop the Cinder, copy the data there and start it again"
	repairByMigration = "migrate the volumes to another backend (Cinder stores the export of each volume, so a copy of the files does not help)"
)

// held begins the message of a move that waits.
func (m move) held() string {
	return cmp.Or(m.refused, fmt.Sprintf("%s does not change from %s to %s", m.subject, m.from, m.to))
}

// on returns the move with its ID. cr has the spec after the move.
func (m move) on(cr *v1alpha1.Cinder) move {
	database, _ := address.DatabaseID(cr)
	m.id = render.Digest(m.subject, m.from, m.to, database)[:10]
	return m
}

func (m move) accepted(cr *v1alpha1.Cinder) bool {
	return change.AcceptsAllMoves(cr) || slices.Contains(change.AcceptedMoves(cr), m.id)
}

var (
	moveID   = regexp.MustCompile(`^[0-9a-f]{10}$`)
	objectID = regexp.MustCompile(`^[0-9a-f-]{36}$`)
)

// acceptCommand keeps the IDs that are accepted already, because their changes may wait for this one.
func (m move) acceptCommand(cr *v1alpha1.Cinder) string {
	ids := slices.DeleteFunc(change.AcceptedMoves(cr), func(id string) bool { return !moveID.MatchString(id) })
	return fmt.Sprintf("kubectl annotate cinder %s -n %s --overwrite %s=%s",
		cr.Name, cr.Namespace, v1alpha1.AnnotationAcceptDataLoss, strings.Join(append(ids, m.id), ","))
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package backends

import (
	"strings"
	"testing"
)

func TestDecideReplica(t *testing.T) {
	states := map[string]replicaState{
		"none":         {},
		"new":          {wanted: true},
		"down":         {wanted: true, exists: true},
		"up":           {wanted: true, exists: true, available: true},
		"surplus":      {exists: true, available: true},
		"lost":         {wanted: true, exists: true, otherLocks: true, lost: true},
		"surplus-down": {exists: true},
		"old-locks":    {wanted: true, exists: true, available: true, otherLocks: true},
	}
	for replicas, want := range map[string]string{
		"new new none":        "apply leave leave",
		"down new":            "apply leave",
		"up new none":         "apply apply leave",
		"up up":               "apply apply",
		"down up":             "apply leave",
		"up down up":          "leave apply leave",
		"down down":           "apply apply",
		"up surplus":          "apply delete",
		"down surplus":        "apply leave",
		"up surplus-down":     "apply delete",
		"old-locks old-locks": "leave delete",
		"lost old-locks":      "leave leave",
		"new old-locks":       "leave delete",
		"old-locks new":       "apply leave",
	} {
		var all []replicaState
		for name := range strings.FieldsSeq(replicas) {
			all = append(all, states[name])
		}
		var got []string
		for i := range all {
			got = append(got, string(decideReplica(all, i)))
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%s: got %s, want %s", replicas, got, want)
		}
	}
}

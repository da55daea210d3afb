// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"k8s.io/apimachinery/pkg/api/meta"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/plugin/output"
)

// dbBackups adds the age of the last backup of the database, and the backups from before migrations.
func (t *treeBuilder) dbBackups(root *output.Node) {
	c := t.s.Cinder
	if c.Spec.DBBackup == nil && len(c.Status.DBBackups) == 0 {
		return
	}
	parent := root.Add(output.Plain, "Backups of the database")
	if last := c.Status.LastDBBackupTime; last != nil {
		parent.Add(dbBackupCell(t.env, c).Style, "the last one is %s old", t.env.Age(*last))
	} else {
		parent.Add(output.Plain, "no run of the CronJob is known to have succeeded")
	}
	for _, b := range c.Status.DBBackups {
		if b.CompletionTime != nil {
			parent.Add(output.Plain, "Job %s has release %s, from before the migration to %s, %s ago", b.Job, b.Release, b.TargetRelease, t.env.Age(*b.CompletionTime))
		}
	}
}

// dbBackupCell returns the age of the last backup of the database.
func dbBackupCell(env *cli.Env, c *v1alpha1.Cinder) output.Cell {
	cell := output.Cell{Text: "-"}
	if last := c.Status.LastDBBackupTime; last != nil {
		cell.Text = env.Age(*last)
	}
	if meta.IsStatusConditionFalse(c.Status.Conditions, v1alpha1.ConditionDBBackupReady) {
		cell.Style = output.Warn
	}
	return cell
}

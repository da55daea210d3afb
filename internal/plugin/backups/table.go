// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package backups

import (
	"cmp"
	"fmt"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/plugin/output"
)

// shortDigest is the length of a digest in the table.
const shortDigest = len("sha256:") + 12

// print writes a row for each target, and one for a Cinder without any. The messages of failures follow the table.
func (f fleet) print(env *cli.Env) {
	table := &output.Table{Header: []string{"NAMESPACE", "NAME", "CLUSTER", "TARGET", "TEST", "LAST RESTORE", "LAST DUMP", "DIGEST"}}
	age := func(at *metav1.Time) string {
		if at == nil {
			return "-"
		}
		return env.Age(*at)
	}
	var notes []string
	for _, c := range f.Cinders {
		dump := output.Cell{Text: age(c.LastDBBackupTime)}
		if c.DBBackupProblem != "" {
			dump.Style = output.Warn
			notes = append(notes, fmt.Sprintf("Database of Cinder %s/%s: %s", c.Namespace, c.Name, c.DBBackupProblem))
		}
		add := func(target string, test output.Cell, restored string) {
			table.Add(c.Namespace, c.Name, cmp.Or(c.TargetCluster, "<hub>"), target, test, restored, dump, cmp.Or(c.Digest[:min(len(c.Digest), shortDigest)], "-"))
		}
		if len(c.Targets) == 0 {
			add("", output.Cell{Text: "-"}, "-")
		}
		for _, t := range c.Targets {
			test := output.Cell{Text: string(t.Result), Style: output.Warn}
			if t.Result == v1alpha1.BackupTestPassed {
				test.Style = output.Good
			}
			if t.Result == v1alpha1.BackupTestFailed {
				test.Style = output.Bad
				notes = append(notes, fmt.Sprintf("CinderBackupBackend %s/%s: %s", c.Namespace, t.Name, strings.Join(strings.Fields(t.Message), " ")))
			}
			add(t.Name, test, age(t.LastRestoreTime))
		}
	}
	table.Print(env.Out, output.NewPainter(env.Out))
	if len(notes) > 0 {
		fmt.Fprintf(env.Out, "\n%s\n", strings.Join(notes, "\n"))
	}
}

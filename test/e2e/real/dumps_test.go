// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	batchv1 "k8s.io/api/batch/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/test/testutil/harness"
)

// provesItsDumps runs the Job of the sample against the database of the small Cinder, which has no TLS.
func (f *fixture) provesItsDumps(t *testing.T) {
	sample, database := textOf(f.lab.Root("config", "samples", "production-db-backup.yaml")), f.cinder.Spec.Database
	_, sample, _ = strings.Cut(sample, "\n---\n") // the lab would never release the claim
	for _, c := range []struct{ name, damage, want string }{
		{"whole", "", "whole.sql.gz"},
		{"cut-short", "| head -n -20 ", "is no backup: it is cut short"},
		{"no-snapshots", "--ignore-table=cinder.snapshots ", "is no backup: it lacks the table snapshots"},
	} {
		t.Run(c.name, func(t *testing.T) {
			file := filepath.Join(t.TempDir(), "sample.yaml")
			must(t, os.WriteFile(file, []byte(strings.NewReplacer(
				"persistentVolumeClaim: {claimName: cinder-db-backup}", "emptyDir: {}", "cinder-db-backup", c.name, "backoffLimit: 2", "backoffLimit: 0",
				"registry.example.org/mariadb:11.8", "registry.example.org/lab/node:1", "mariadb.example.org", database.Host,
				"--ssl-ca=/ca/ca.crt --ssl-verify-server-cert", "--skip-ssl", "company-ca", database.SecretRef.Name, "cinder-database", database.SecretRef.Name,
				"| gzip >", c.damage+"| gzip >",
			).Replace(sample)), 0o600))
			f.kubectl(t, "apply", "--filename", file)
			defer f.kubectl(t, "delete", "--filename", file)
			f.kubectl(t, "create", "job", c.name, "--from=cronjob/"+c.name)
			job := &batchv1.Job{Name: c.name, Namespace: namespace}
			harness.Eventually(t, timeout, "the Job has ended", func(ctx context.Context) error {
				if err := f.target.Client.Get(ctx, client.ObjectKeyFromObject(job), job); err != nil || job.Status.Succeeded+job.Status.Failed > 0 {
					return err
				}
				return errors.New("it runs")
			})
			log := f.kubectl(t, "logs", "job/"+c.name)
			t.Log(log)
			if succeeded := job.Status.Succeeded > 0; succeeded != (c.damage == "") || !strings.Contains(log, c.want) {
				t.Errorf("the Job has succeeded: %v; want %q in its log", succeeded, c.want)
			}
		})
	}
}

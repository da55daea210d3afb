// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/volumes"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/audit"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// wayBack follows docs/recover/restore-the-database.md.
type wayBack struct {
	*fixture
	shell *shell
	// page is the name of the page in docs/recover.
	page string
	// kept are volumes from before the backup, with their checksums.
	kept map[volume]string
}

// This is the case of `make e2e-way-back`.
func TestWayBack(t *testing.T) {
	w := &wayBack{fixture: newFleet(t), page: "restore-the-database.md", kept: map[volume]string{}}
	w.prepareUnmanagedServers(t)
	w.deployFile(t, "cinder-on-ceph.yaml")
	w.api.HTTPClient = redialing()
	w.attach(t, &v1alpha1.CinderBackend{ObjectMeta: named("nfs-a"), Spec: v1alpha1.CinderBackendSpec{
		CinderRef: v1alpha1.CinderRefSpec{Name: w.cinder.Name}, Type: v1alpha1.CinderBackendTypeNFS,
		NFS: &v1alpha1.NFSBackendSpec{Server: "nfs.example.org", Path: "/nfs-a"},
	}})
	w.prepareSample(t, "cinder-database", "cinder-logins")
	w.follow(t, "Back up")
	saved := w.startBackup(t, "rbd-a")
	w.waitStatus(t, "available", saved.resource, saved.source.resource)
	w.createSnapshot(t, saved.source)
	onNFS := w.createVolume(t, "nfs-a")
	w.fill(t, onNFS)
	w.kept[saved.source], w.kept[onNFS] = saved.checksum, w.checksum(t, onNFS)
	w.grow(t, w.sql, "nfs-a", usualSize)
	w.expectCleanAudit(t)

	t.Run("a wrong pool", func(t *testing.T) { w.holdsAWrongPool(t, saved.source) })
	t.Run("a wrong database", func(t *testing.T) { w.holdsAWrongDatabase(t, saved.source) })
	if t.Run("go back after an upgrade", w.goesBack) {
		t.Run("a lost database", w.survivesALostDatabase)
	}
	restored := w.requestVolume(t, "rbd-a", volumes.CreateOpts{BackupID: saved.id})
	w.waitStatus(t, "available", restored.resource)
	w.expectChecksum(t, restored, saved.checksum)
	t.Run("copies of the database and of the pool", w.movesToCopies)
}

// prepareSample copies the sample with the addresses of the lab, whose database has no TLS, and gives it a disk.
func (w *wayBack) prepareSample(t *testing.T, replacements ...string) {
	const sample = "config/samples/production-db-backup.yaml"
	text, err := os.ReadFile(w.lab.Root(sample))
	if err != nil {
		t.Fatal(err)
	}
	adapted := strings.NewReplacer(append(replacements,
		"registry.example.org/mariadb:11.8", "registry.example.org/lab/node:1", "mariadb.example.org", "mariadb.openstack.svc",
		"--ssl-ca=/ca/ca.crt --ssl-verify-server-cert", "--skip-ssl", "company-ca", "cinder-keystone",
	)...).Replace(string(text))
	w.shell = newShell(t, w.lab, "")
	w.shell.dir, w.shell.exports = t.TempDir(), "set -ex; PATH=$PATH:"+w.lab.Root("_output", "bin")+"\n"
	path := filepath.Join(w.shell.dir, sample)
	if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(adapted), 0o600)); err != nil {
		t.Fatal(err)
	}
	w.lab.Run(t, "exec", serverNode, "--", "install", "-d", "-m", "777", "/run/volumes/dumps")
	w.kubectl(t, "apply", "--filename", "test/e2e/real/testdata/dumps.yaml")
}

// follow runs the commands of some sections of the page.
func (w *wayBack) follow(t *testing.T, headings ...string) {
	t.Helper()
	page, err := os.ReadFile(w.lab.Root("docs", "recover", w.page))
	must(t, err)
	var script []string
	for _, heading := range headings {
		_, section, found := strings.Cut(string(page), "\n## "+heading+"\n")
		if !found {
			t.Fatalf("the page has no section %q", heading)
		}
		section, _, _ = strings.Cut(section, "\n## ")
		for _, c := range commandsOf(section) {
			if strings.Contains(c.text, "cinder audit") {
				// Without Nova, the attachments are unchecked.
				c.text += fmt.Sprintf(" >audit.txt || [[ $? == [%d%d] ]]", audit.ExitFindings, audit.ExitUnchecked)
			}
			script = append(script, c.text)
		}
	}
	began := time.Now()
	w.shell.run(t, pageCommand{text: strings.Join(script, "\n")})
	t.Logf("%q took %s", headings, time.Since(began).Round(time.Second))
}

func (w *wayBack) goesBack(t *testing.T) {
	deleted, extended := w.createVolume(t, "nfs-a"), w.createVolume(t, "rbd-a")
	w.setRelease(t, nextRelease)
	w.waitPhase(t, v1alpha1.UpgradePhaseExpanding)
	w.expectRelease(t, nextRelease)
	if all := w.status(t).DBBackups; len(all) != 1 || all[0].Release != release || all[0].CompletionTime == nil {
		t.Fatalf("the backups are %+v", all)
	}
	created := w.createVolume(t, "rbd-a")
	w.fill(t, created)
	w.kept[created] = w.checksum(t, created)
	w.delete(t, deleted.resource)
	w.extendTo(t, extended, 3)

	w.follow(t, "Go back after an upgrade", "Restore")
	w.expectRelease(t, release)
	w.shell.run(t, pageCommand{text: "grep 'WrongSize: volume " + extended.id + "' audit.txt"})
	if dumps := w.lab.Run(t, "exec", serverNode, "--", "ls", "/run/volumes/dumps"); !strings.Contains(dumps, "replaced-") {
		t.Errorf("the replaced database has no dump: %s", dumps)
	}
	w.keepsTheEndOf(t, extended)
	w.expectFindings(t, created, deleted)
	for v, want := range w.kept {
		w.expectChecksum(t, v, want)
	}
}

// expectFindings checks that the audit names exactly these volumes.
func (w *wayBack) expectFindings(t *testing.T, forgotten, missing volume) {
	t.Helper()
	result, got := w.audit(t), map[string]audit.Problem{}
	for _, finding := range result.Findings {
		got[finding.ID] = finding.Problem
	}
	want := map[string]audit.Problem{forgotten.id: audit.Unknown, missing.id: audit.Missing}
	if !maps.Equal(got, want) || len(result.Findings) != len(want) || len(result.Unchecked) > 0 {
		t.Errorf("the audit has the result %+v, want the findings %v", result, want)
	}
	t.Logf("the findings are %+v", result.Findings)
}

func (w *wayBack) survivesALostDatabase(t *testing.T) {
	for _, c := range []struct{ reason, sql string }{
		{v1alpha1.ReasonSchemaOlder, "UPDATE cinder.alembic_version SET version_num = 'daa98075b90d'"},
		{v1alpha1.ReasonSchemaNewer, "UPDATE cinder.alembic_version SET version_num = 'ffffffffffff'"},
		{v1alpha1.ReasonSchemaEmpty, "DROP DATABASE cinder; CREATE DATABASE cinder"},
	} {
		w.sql(t, c.sql)
		w.expectSince(t, time.Now(), namedWithin, harness.Want{Type: v1alpha1.ConditionDatabaseReady, Reason: c.reason})
	}
	out, err := w.shell.command(t.Context(), "kubectl cinder stop cinder -n openstack; kubectl cinder start cinder -n openstack --accept-database").CombinedOutput()
	if tables := w.sql(t, "SHOW TABLES FROM cinder"); err == nil || !strings.Contains(string(out), "is empty") || tables != "" {
		t.Fatalf("a start without a restore has left the tables %q, with the error %v:\n%s", tables, err, out)
	}
	w.follow(t, "After a lost database", "Restore")
	w.expectRelease(t, release)
}

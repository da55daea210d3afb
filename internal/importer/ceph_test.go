// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

const (
	onCeph     = small + "volume_driver = cinder.volume.drivers.rbd.RBDDriver\nbackend_host = rbd\n"
	backupCeph = small + "[DEFAULT]\nbackup_driver = cinder.backup.drivers.ceph.CephBackupDriver\n"
	near, far  = "[global]\nmon_host = 192.0.2.1,192.0.2.2\n", "[global]\nmon_host = 192.0.2.9\n"
)

// tree imports the folders cinder-* of some files, with the folders dir-* as CephDirs.
func tree(t *testing.T, contents map[string]string) (*Result, error) {
	t.Helper()
	t.Chdir(t.TempDir())
	files := fstest.MapFS{}
	for name, content := range contents {
		files[name] = &fstest.MapFile{Data: []byte(content)}
	}
	if err := os.CopyFS(".", files); err != nil {
		t.Fatal(err)
	}
	in := input(must(filepath.Glob("cinder-*"))...)
	in.CephDirs = must(filepath.Glob("dir-*"))
	return Import(in)
}

func TestImport_DoesNotChooseBetweenCopies(t *testing.T) {
	const first = near + "key = s3cret\n"
	for _, pair := range [][2]string{
		{"dir-1/ceph.conf", "dir-2/ceph.conf"},
		{"dir-1/ceph.client.admin.keyring", "dir-2/ceph.client.admin.keyring"},
		{"dir-1/ceph.conf", "cinder-volume/ceph.conf"},
		{"ceph/ceph.conf", "cinder-api/ceph/ceph.conf"},
	} {
		files := map[string]string{"cinder-api/cinder.conf": small, "cinder-volume/cinder.conf": onCeph, pair[0]: first, pair[1]: far}
		if _, err := tree(t, files); err == nil || !strings.Contains(err.Error(), pair[0]+" and "+pair[1]) {
			t.Errorf("for %v, the error is %v", pair, err)
		}
		files[pair[1]] = strings.ReplaceAll(first, "\n", "\r\n")
		if r, err := tree(t, files); err != nil || !slices.ContainsFunc(r.Entries, func(e Entry) bool { return strings.Contains(e.Note, pair[0]) }) {
			t.Errorf("for equal copies %v, the error is %v, or the report does not name the first", pair, err)
		}
	}
}

func TestImport_NamesTheStorageThatItLeavesOut(t *testing.T) {
	const backupNFS = small + "[DEFAULT]\nbackup_driver = cinder.backup.drivers.nfs.NFSBackupDriver\nbackup_share = nas:/"
	for name, c := range map[string]struct{ first, second, firstCeph, secondCeph, want string }{
		"volumes in two clusters": {onCeph, onCeph, near, far, "cinder-b/ceph.conf"},
		"volumes in two pools":    {onCeph, onCeph + "rbd_pool = other", near, near, "rbd_pool"},
		"another fsid":            {onCeph, onCeph, near + "fsid = 1", near + "fsid = 2", "cinder-b/ceph.conf"},
		"the same fsid":           {onCeph, onCeph, near + "fsid = 1", far + "fsid = 1", ""},
		"a common monitor":        {onCeph, onCeph, near, "[global]\nmon host = 192.0.2.2", ""},
		"backups in two clusters": {backupCeph, backupCeph, near, far, "cannot be restored"},
		"backups in two shares":   {backupNFS + "a", backupNFS + "b", near, near, "backup_share"},
		"two backup drivers":      {backupCeph, backupNFS, near, near, "backup_driver"},
	} {
		r := must(tree(t, map[string]string{"cinder-a/cinder.conf": c.first, "cinder-b/cinder.conf": c.second, "cinder-a/ceph.conf": c.firstCeph, "cinder-b/ceph.conf": c.secondCeph}))
		if (len(r.Missing) == 0) != (c.want == "") || !strings.Contains(fmt.Sprint(r.Missing), c.want) {
			t.Errorf("%s: the gaps are %v, want %q", name, r.Missing, c.want)
		}
	}
	if r := must(tree(t, map[string]string{"cinder-a/cinder.conf": onCeph, "cinder-b/cinder.conf": onCeph, "cinder-a/ceph.conf": near})); !asks(r, "cinder-b has no ceph.conf") {
		t.Errorf("for an unknown cluster, the report is %v", r.Entries)
	}
}

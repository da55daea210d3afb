// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package scripts_test

import (
	"path/filepath"
	"testing"
)

// In Cinder, a constructor replaces the pool, and so does a service before it forks.
func TestStart_KeepsThePoolOfAService(t *testing.T) {
	for release, c := range map[string]struct{ init, owner string }{
		"2026.1": {"from cinder.db.api import *", "cinder.db"},
		"2026.2": {"", "cinder.db.api"},
	} {
		i := newImage(t)
		i.write("python/sitecustomize.py", "print('the image is customized')")
		i.write("python/cinder/__init__.py", "")
		i.write("python/cinder/db/__init__.py", c.init)
		i.write("python/cinder/db/api.py", "def dispose_engine(): print('pool replaced')")
		i.write("python/cinder/db/base.py", "import "+c.owner+"\nclass Base:\n def __init__(self): "+c.owner+".dispose_engine()")
		i.write("usr/bin/cinder-service", `#!/usr/bin/env python3
import cinder.db.base
cinder.db.base.Base()
print('before the fork')
cinder.db.api.dispose_engine()
`)
		got, err := i.run("usr/bin", []string{"PYTHONPATH=" + filepath.Join(i.root, "python")}, "start", "cinder-service")
		if want := "the image is customized\nbefore the fork\npool replaced\n"; err != nil || got != want {
			t.Errorf("release %s says %q, error %v, want %q", release, got, err, want)
		}
	}
}

// Two backends can reach one directory by different names. The copy must not replace the original
// then, because Cinder deletes the file of the original next. The driver here is a mock.
func TestStart_KeepsAMigratedVolumeFromReplacingAFile(t *testing.T) {
	i := newImage(t)
	for _, folder := range []string{"cinder", "cinder/volume", "cinder/volume/drivers"} {
		i.write("python/"+folder+"/__init__.py", "")
	}
	i.write("export/volume-shared", "")
	i.write("python/cinder/volume/drivers/nfs.py", `
import os, types
CONF = types.SimpleNamespace(volume_name_template='volume-%s')
class NfsDriver:
    def local_path(self, volume): return os.environ['EXPORT'] + '/volume-' + volume.id
    def update_migrated_volume(self, ctxt, volume, new_volume, original_volume_status):
        return 'renamed' if original_volume_status == 'available' else 'kept'
`)
	i.write("usr/bin/cinder-service", `#!/usr/bin/env python3
from types import SimpleNamespace as Volume
from cinder.volume.drivers import nfs
for name in 'shared', 'elsewhere':
    print(name, nfs.NfsDriver().update_migrated_volume(None, Volume(id=name), Volume(id='copy'), 'available'))
`)
	got, err := i.run("usr/bin", []string{"PYTHONPATH=" + filepath.Join(i.root, "python"), "EXPORT=" + filepath.Join(i.root, "export")}, "start", "cinder-service")
	if want := "shared kept\nelsewhere renamed\n"; err != nil || got != want {
		t.Errorf("got %q, error %v, want %q", got, err, want)
	}
}

// The manager here is a mock. TestFaults_BackupWaitsForItsVolumeService in test/e2e/real has the real one.
func TestStart_MakesABackupWaitForVolumeServices(t *testing.T) {
	i := newImage(t)
	i.write("python/cinder/__init__.py", "")
	i.write("python/cinder/backup/__init__.py", "")
	i.write("python/cinder/backup/manager.py", `
from types import SimpleNamespace as Object
CONF = Object(rpc_response_timeout=60)
class BackupManager:
    def __init__(self, host): self.volume_rpcapi = Object(client=Object(timeout=None))
    def reset(self): self.volume_rpcapi = Object(client=Object(timeout=None))
`)
	i.write("usr/bin/cinder-service", `#!/usr/bin/env python3
from cinder.backup import manager
service = manager.BackupManager(host='backup')
print(service.volume_rpcapi.client.timeout, manager.CONF.rpc_response_timeout)
manager.CONF.rpc_response_timeout = 7200
service.reset()
print(service.volume_rpcapi.client.timeout)
`)
	got, err := i.run("usr/bin", []string{"PYTHONPATH=" + filepath.Join(i.root, "python")}, "start", "cinder-service")
	if want := "1800 60\n7200\n"; err != nil || got != want {
		t.Errorf("got %q, error %v, want %q", got, err, want)
	}
}

// The driver here is a mock with the constructor of the real one.
func TestStart_ConnectsToSwiftWithoutAUser(t *testing.T) {
	i := newImage(t)
	for _, folder := range []string{"cinder", "cinder/backup", "cinder/backup/drivers"} {
		i.write("python/"+folder+"/__init__.py", "")
	}
	i.write("python/cinder/backup/drivers/swift.py", `
class SwiftBackupDriver:
    def __init__(self, user):
        if user: self.initialize()
    def initialize(self): self.conn = getattr(self, 'conn', 0) + 1
`)
	i.write("usr/bin/cinder-service", `#!/usr/bin/env python3
from cinder.backup.drivers.swift import SwiftBackupDriver
print(SwiftBackupDriver('user').conn, SwiftBackupDriver(None).conn)
`)
	got, err := i.run("usr/bin", []string{"PYTHONPATH=" + filepath.Join(i.root, "python")}, "start", "cinder-service")
	if want := "1 1\n"; err != nil || got != want {
		t.Errorf("got %q, error %v, want %q", got, err, want)
	}
}

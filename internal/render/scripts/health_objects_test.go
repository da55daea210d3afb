// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package scripts_test

import (
	"strings"
	"testing"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render/conf"
	"c5c3.io/cinder-operator/internal/render/rendertest"
	"c5c3.io/cinder-operator/internal/render/scripts"
	"c5c3.io/cinder-operator/internal/storage"
)

// The libraries are not on this machine, so TestObjectStorage in test/e2e/real has all other cases.
func TestHealth_NamesAMissingLibraryForObjectStorage(t *testing.T) {
	t.Parallel()
	for want, target := range map[string]*v1alpha1.CinderBackupBackend{
		"storage: S3 bucket backups: the image lacks the Python module boto3":                rendertest.S3Backup("t"),
		"storage: Swift container backups: the image lacks the Python module keystoneclient": rendertest.SwiftBackup("t"),
	} {
		files, err := conf.Backup(rendertest.Cinder(), target, rendertest.Values(storage.ForBackup(target), "key"))
		if err != nil {
			t.Fatal(err)
		}
		p := newPod(t, "cinder-backup")
		p.write("etc", files)
		p.write("scripts", mounted(nil, scripts.Pod{Component: v1alpha1.ComponentBackup, Storage: storage.ForBackup(target).Plan(nil).Probe.Test}))
		// These files hide the libraries on a machine that has them.
		const missing = "raise ModuleNotFoundError(name=__name__)"
		p.write("scripts", map[string]string{"boto3.py": missing, "keystoneclient.py": missing})
		p.start()
		p.eventually(want)
		if log := p.log(); strings.Contains(log, "started") {
			t.Errorf("the service started without its library:\n%s", log)
		}
	}
}

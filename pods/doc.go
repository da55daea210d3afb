// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package pods embeds the Python and shell code that runs in the pods of a Cinder. README.md explains the code.
package pods

import "embed"

// Files has the folder src. Its content changes between releases.
//
// The patterns leave out Python's caches, and match the files that begin with an underscore.
//
//go:embed src/health src/host-access.conf src/on-host src/probe src/start src/sudo src/*.py src/*/*.py src/*/*.conf
var Files embed.FS

// Audit has the program of "kubectl cinder audit" in the folder plugin, and the modules of the reporter that it
// imports. Each Job has them in its annotations, so they are in no ConfigMap of a Cinder.
//
//go:embed plugin/storage_audit/*.py
//go:embed src/reporter/__init__.py src/reporter/database.py src/reporter/report.py src/reporter/schema.py src/reporter/server.py
var Audit embed.FS

// VolumeTest is the program that creates and deletes a volume on each backend. Its Job has it as an argument.
//
//go:embed plugin/check_volumes.py
var VolumeTest string

// BackupTest is the program that backs up and restores a volume. It imports VolumeTest as the module check_volumes.
//
//go:embed plugin/check_backups.py
var BackupTest string

// BackupTestData is the module volume_data, which BackupTest imports too.
//
//go:embed plugin/volume_data.py
var BackupTestData string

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

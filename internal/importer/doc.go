// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package importer turns the configuration files of an existing Cinder into a Cinder, its backends, its backup
// targets and their Secrets. It reads local files and writes nothing.
//
// Import first takes the options that have a field: those of the backends, of the backup targets and of the Cinder.
// It then sorts the remaining ones with the option catalog, the renderer and the advice of admission. Each option
// ends in one Class. No Entry contains the value of an option.
package importer

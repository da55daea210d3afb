// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package version returns the version of a command.
package version

import (
	"fmt"
	"runtime"
	"runtime/debug"
)

// Of returns set, the version from the build flags. If set is empty, it returns the module version
// that the go command has recorded: a tag, or a pseudo-version that ends with the commit. Without
// either, it returns "devel".
func Of(set string) string {
	if set != "" {
		return set
	}
	if info, ok := debug.ReadBuildInfo(); ok && info.Main.Version != "" && info.Main.Version != "(devel)" {
		return info.Main.Version
	}
	return "devel"
}

// Line returns the text that a command prints as its version.
func Line(command, set string) string {
	return fmt.Sprintf("%s %s (%s %s/%s)", command, Of(set), runtime.Version(), runtime.GOOS, runtime.GOARCH)
}

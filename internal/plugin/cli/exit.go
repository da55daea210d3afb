// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import "errors"

// These are the exit codes of all commands. A command with other exit codes documents them in its
// help text.
const (
	ExitOK     = 0
	ExitFailed = 1
)

// ExitError ends the plugin with the given exit code.
type ExitError struct {
	Code int
	// Err is the error to print. The plugin prints nothing if it is nil.
	Err error
}

func (e *ExitError) Error() string {
	if e.Err == nil {
		return ""
	}
	return e.Err.Error()
}

func (e *ExitError) Unwrap() error { return e.Err }

// ExitCode returns the exit code of the plugin for err.
func ExitCode(err error) int {
	exit, hasCode := errors.AsType[*ExitError](err)
	switch {
	case err == nil:
		return ExitOK
	case hasCode:
		return exit.Code
	}
	return ExitFailed
}

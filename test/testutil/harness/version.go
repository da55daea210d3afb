// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package harness

// UseOperator sets the program that StartOperator starts, for example that of a release. It returns
// the path of the previous program.
func (l *Lab) UseOperator(path string) string {
	before := l.operator
	l.operator = path
	return before
}

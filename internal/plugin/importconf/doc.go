// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package importconf is the command "kubectl cinder import". It writes the result of internal/importer to files,
// checks it with the admission of internal/preview, and prints the report.
package importconf

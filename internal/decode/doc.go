// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package decode decodes JSON that anybody may have written into the Go types of the API.
//
// A plain decoder stops at the first value that does not fit its Go type, often without naming the
// field, and computes for minutes on a quantity such as 1e-999999999. This package names each such
// field, and never parses such a quantity. Like the API server, it matches names case-sensitively.
package decode

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package transport sends requests to the API server of a target cluster, which may be slow,
// hostile or not the expected server. It sends the credential only to that server, sets a deadline
// for each call, and limits the responses.
package transport

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package admission tests the webhooks of a running operator: their certificates, the requests that
// the API server must not send to them, and the rules that hold without them. It also runs the
// Chainsaw tests of test/corpus.
package admission

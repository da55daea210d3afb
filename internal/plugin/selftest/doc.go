// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package selftest implements "kubectl cinder test".
//
// The command creates a Job beside the Cinder, which runs volumes.py. The result comes back in the
// termination message, because the account of a registration cannot read logs.
//
// The Job is no child of the Cinder: it has no owner labels, so neither the operator nor the search
// for orphans sees it. An owner reference to a child removes it with the Cinder. If the command is
// interrupted, the Job finishes the test, and Kubernetes removes it.
package selftest

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package tempjob runs a temporary Job beside a Cinder, for a command of the plugin.
//
// The Job is no child of the Cinder: it has no owner labels, so neither the operator nor the search
// for orphans sees it. An owner reference to a child removes it with the Cinder. If the command does
// not delete it, Kubernetes removes it 10 minutes after its end.
package tempjob

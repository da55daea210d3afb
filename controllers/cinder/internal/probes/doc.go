// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package probes checks the health of the API of each Cinder, beside the reconcile workers. Its entry
// point is Prober:
//
//  1. The step Report starts a probe loop for the API, and writes its last result to CinderAPIReady.
//  2. The loop sends a request, directly or through the API server of the cluster (http.go).
//  3. When the result changes, the source Changes requests a reconcile of the Cinder.
package probes

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package probes asks the API and the reporter of each Cinder, beside the reconcile workers. Prober
// checks the health of the API, and Reports fetches the reports. Both work in the same way (poller.go):
//
//  1. A pass starts the loop of its Cinder, and takes the last result. Prober writes it to CinderAPIReady.
//  2. The loop sends a request, directly or through the API server of the cluster.
//  3. When the result changes, the source Changes requests a reconcile of the Cinder.
package probes

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package report reads what the reporter of a Cinder says about its services, pools, work and corrections.
// docs/contributing/the-controller.md shows the format.
//
// The report comes from a pod on a target cluster, so Parse distrusts it. A parsed Report has only
// known words, names that are safe to print, and numbers within limits.
package report

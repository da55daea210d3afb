// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package deployments lists and applies the Deployments of a Cinder, as package jobs does for its Jobs. A step uses it in
// this order:
//
//  1. Assemble completes a service from its live Deployment.
//  2. Apply applies the result, unless its pods must keep their template.
//  3. Track says what the Deployment waits for.
package deployments

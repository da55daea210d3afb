// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package applied does the reads and writes around the decision of package change. A pass calls, in this order:
//
//  1. Read reads the backends, the Deployments and the record of what was applied last (record.go). The record lies
//     beside the children, and so survives the hub.
//  2. Decide makes the plan, with the results of package checks.
//  3. Store stores a record with new specs.
//  4. UseSpecs gives the specs of the plan to the steps (specs.go). Stored specs do not help against a new operator, which
//     renders them in another way. So each Deployment keeps its pod template until the update has its go-ahead, or
//     until its pods must restart anyway (templates.go). It also keeps it while its service waits for a change that has begun.
//  5. RunChecks starts the Jobs of the checks.
//  6. Report stores what the steps have completed, and writes the status (status.go).
package applied

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package stop carries out spec.stopped. Its entry point is Run, which replaces all steps:
//
//  1. It suspends the CronJobs, and scales the API to zero, so that no new work arrives.
//  2. It waits until the report shows no running work (work.go).
//  3. It scales the other Deployments to zero, in the order in which they need each other.
//  4. It waits for the Jobs (jobs.go).
//
// At the start, the step of the database checks the schema, and the other steps then repair the Deployments and the CronJobs
// like any drift.
package stop

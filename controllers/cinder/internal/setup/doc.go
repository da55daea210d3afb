// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package setup runs the Jobs that make a Cinder usable: its registration in Keystone, its volume types and its internal
// tenant. The Python package cinder_setup in pods/src does the work.
//
//  1. tasks.go turns the spec into the items of each Job.
//  2. run.go starts a Job for new items. It repeats the Job after a failure, after drift, and where the hub cannot see drift.
//  3. setup.go and volume_types.go write the results to the status.
//  4. options.go gives the services an option only after a Job has confirmed its value.
//
// The Jobs are the only state, so a rebuilt hub finds it. No result counts for Ready.
package setup

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package reporter is a stand-in for the reporter of a Cinder, because fake pods run no program. It makes a report up
// from the Cinder's Deployments, and adds the faults that a test asks for. No figure in it is measured.
//
// It is the only part of the lab that knows the operator: its labels, its host names and the format of the report.
package reporter

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package references lists the Secrets and ConfigMaps that a spec names. The indexes of the controller, the
// stand-ins of a dry run, the rule for renamed Secrets and the support bundle all work from this list.
//
// A new reference of a Cinder gets a line in OfCinder. A storage driver lists its own in the method Secrets.
// TestEveryField in package restarts fails for a reference that is missing here.
package references

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package crdschema runs the schemas of config/crd without an API server. It checks objects that no hub has
// admitted: the manifests of a plan, and the specs in a record from a target cluster.
package crdschema

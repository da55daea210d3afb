// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package admission validates Cinder, CinderBackend and CinderBackupBackend resources, and sets
// their defaults. It also has the warnings about a CinderRollout.
// All functions are pure: they take objects, and return field errors and warnings.
// The caller reads all other input of a rule and passes it as facts. Package webhooks connects
// these functions to the API server.
//
// The package has the rules that a schema cannot express. The schema runs first: in the API server, or
// through package crdschema. A stored object may be older than a rule of the schema, so no function
// may fail on an invalid value. Only the rules of a backup target's own fields, of an NFS export and
// of a Ceph pool stand in both places. If you loosen one of them in a schema, loosen it here too.
//
// Input that an earlier version accepted is rejected only if it is harmful at every site, and
// only if the stored object does not have it. If it may be harmful, or if the controller will not
// act on it, the user gets a warning.
//
// A rule about the object alone runs on every create and update. A rule with other input, such as
// an option catalog or another object, runs on create and when the user changes the fields that the
// rule checks. Otherwise a change elsewhere could block all updates of an existing object. One rule
// is an exception and runs on every update: a Cinder has at most one CinderBackupBackend. The
// package never rejects an update of an object that is being deleted, or an update that only
// removes finalizers.
package admission

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package remote connects to clusters. An Accessor keeps one target cluster connected, and its
// Status says whether a custom resource can use the cluster. breaker.go begins with a timeline of
// what happens when a target cluster stops answering.
package remote

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package catalog lists the options of cinder.conf for each supported OpenStack release.
//
// Cinder silently ignores an unknown option. Only a lookup in the catalog can report a misspelled
// name to the user. hack/catalog.sh generates a catalog from the image of a release.
//
// [IsCredential] says which options hold credentials.
package catalog

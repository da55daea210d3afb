// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package render

import "c5c3.io/cinder-operator/api/v1alpha1"

// KeyUsername is the key of the user name in a Secret with a login.
const KeyUsername = "username"

// CreatesDatabaseUser reports whether the operator creates the database user. It has the name of the Cinder.
func CreatesDatabaseUser(spec *v1alpha1.DatabaseSpec) bool {
	return spec.Managed() && spec.EffectiveCredentialsMode() != v1alpha1.CredentialsModeDynamic
}

// DatabaseKeys returns the keys that the Secret of the database needs. The password is the last one.
func DatabaseKeys(spec *v1alpha1.DatabaseSpec) []string {
	if CreatesDatabaseUser(spec) {
		return []string{spec.SecretRef.EffectiveKey(KeyPassword)}
	}
	return []string{KeyUsername, KeyPassword}
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// ConditionAPIProtected is False while an API without Keystone is open to all pods, although its spec does not ask for that.
// Other Cinders do not have the condition, and Ready does not include it.
const ConditionAPIProtected = "APIProtected"

// ReasonAccessUndecided is the reason of APIProtected.
const ReasonAccessUndecided = "AccessUndecided"

// OpensAPI reports whether everybody who can connect to the API may use it without a login.
func (s *CinderSpec) OpensAPI() bool {
	return !s.KeystoneEnabled() && s.DecidesAPIAccess() && *s.API.AllowUnauthenticated
}

// DecidesAPIAccess reports whether the spec says who may use the API, with Keystone or with api.allowUnauthenticated.
func (s *CinderSpec) DecidesAPIAccess() bool {
	if s.KeystoneEnabled() {
		return true
	}
	return s.API != nil && s.API.AllowUnauthenticated != nil
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package conf

import (
	"slices"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// UsersWithoutPassword returns the options that pair another user with the password of the service user.
// They are sorted, and have the same form as in Extra.Overridden.
func UsersWithoutPassword(spec *v1alpha1.CinderSpec) (options []string) {
	for _, option := range userOptions(spec) {
		if namesOtherUser(spec, option) && !inNovaLogin(spec, option) {
			options = append(options, option.String()+sharedPassword(option.section))
		}
	}
	slices.Sort(options)
	return slices.Compact(options)
}

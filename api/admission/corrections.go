// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation/field"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// corrections rejects an unknown name only when the user adds it. Another version of the operator may
// have accepted a stored one.
func (c *check) corrections(path *field.Path, obj, old *v1alpha1.Cinder) {
	var unknown []string
	for _, name := range obj.Spec.DisabledCorrections() {
		switch correction, known := v1alpha1.CorrectionNamed(name); {
		case known && correction.Guard:
			c.warn("%s: this switches the guard %s off. %s", path, name, correction.Risk)
		case known:
			c.warn("%s: this switches the correction %s off. %s", path, name, correction.Risk)
		case old != nil && slices.Contains(old.Spec.DisabledCorrections(), name):
			c.warn("%s: this operator has no correction %q, so the entry has no effect; correct or remove it", path, name)
		default:
			unknown = append(unknown, name)
		}
	}
	if len(unknown) == 0 {
		return
	}
	var valid []string
	for _, correction := range v1alpha1.Corrections() {
		valid = append(valid, strconv.Quote(correction.Name))
	}
	slices.Sort(valid)
	c.invalid(path, strings.Join(unknown, ", "), "no such correction; the valid names are %s", strings.Join(valid, ", "))
}

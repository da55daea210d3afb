// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation/field"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// volumeTypes finds types that Cinder or Nova cannot use. The schema has all other rules.
func (c *check) volumeTypes(path *field.Path, spec, before *v1alpha1.CinderSpec) {
	hasName := func(p v1alpha1.ProjectRefSpec) bool { return p.Name != "" }
	for i, t := range spec.VolumeTypes {
		if t.Encryption != nil && spec.KeyManager == nil {
			c.warn("%s: Cinder cannot create such volumes without a key manager; set spec.keyManager", path.Index(i).Child("encryption"))
		}
		if t.QoS != nil {
			stored := slices.ContainsFunc(before.VolumeTypes, func(was v1alpha1.VolumeTypeSpec) bool {
				return was.Name == t.Name && reflect.DeepEqual(was.QoS, t.QoS)
			})
			c.qemuLimits(path.Index(i).Child("qos", "limits"), t.QoS, stored)
		}
		if t.Access != nil && !spec.KeystoneEnabled() && slices.ContainsFunc(t.Access.Projects, hasName) {
			c.warn("%s: projects have no names without Keystone, so the type is not applied; use id", path.Index(i).Child("access", "projects"))
		}
	}
}

// qemuLimit matches the limits that Cinder computes or passes to libvirt.
var qemuLimit = regexp.MustCompile(`^(size_iops_sec|(total|read|write)_(bytes|iops)_sec(_max|_per_gb|_per_gb_min)?)$`)

// qemuLimits checks the limits, because Cinder stores any value. They would fail or be ignored at an attachment.
func (c *check) qemuLimits(path *field.Path, qos *v1alpha1.QoSSpec, stored bool) {
	if qos.Consumer == "back-end" {
		return
	}
	for _, key := range slices.Sorted(maps.Keys(qos.Limits)) {
		value, err := strconv.ParseUint(qos.Limits[key], 10, 63)
		direction, unit, _ := strings.Cut(key, "_")
		// For libvirt, 0 is no limit.
		total, _ := strconv.ParseUint(qos.Limits["total_"+unit], 10, 63)
		oneDirection := direction == "read" || direction == "write"
		switch known := qemuLimit.MatchString(key); {
		case !known && qos.Consumer != "both":
			c.warn("%s: Nova ignores this limit; correct its name, or set consumer to back-end for a limit of the driver", path.Key(key))
		case known && err != nil:
			c.harmful(path.Key(key), stored, "attachments fail with this value; write a whole number without a unit")
		case known && total > 0 && value > 0 && oneDirection:
			c.harmful(path.Key(key), stored, "libvirt refuses this limit beside total_"+unit+"; remove one of them")
		}
	}
}

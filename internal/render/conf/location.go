// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package conf

import (
	"cmp"
	"slices"
	"strings"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/storage"
)

// Location returns where a service keeps its data, from the Secret of its backend or backup target. It returns the zero value for the
// driver of a vendor.
func Location(secret map[string][]byte) v1alpha1.DataLocation {
	text := string(secret[render.KeyBackendConf]) + string(secret[render.KeyBackupConf])
	class := cmp.Or(firstOption(text, "backup_driver"), firstOption(text, "volume_driver"))
	i := slices.IndexFunc(storage.Plans(), func(p storage.Plan) bool { return p.Class == class })
	if i < 0 {
		return v1alpha1.DataLocation{}
	}
	place := storage.Plans()[i].Place
	location, separator := v1alpha1.DataLocation{Storage: place.Kind}, " "
	for _, option := range place.NameOptions {
		location.Storage, separator = location.Storage+separator+firstOption(text, option), "/"
	}
	if place.AddressFile != "" {
		location.Addresses = strings.Fields(string(secret[place.AddressFile]))
	}
	if place.AddressOption != "" {
		location.Addresses = append(location.Addresses, firstOption(text, place.AddressOption))
	}
	if monitors := firstOption(string(secret[place.CephFile]), "mon_host"); monitors != "" {
		location.Monitors = strings.Split(monitors, ",")
	}
	return location
}

// firstOption reads a file that the operator has rendered, and ignores its sections.
func firstOption(text, name string) string {
	_, rest, _ := strings.Cut(text, "\n"+name+" = ")
	value, _, _ := strings.Cut(rest, "\n")
	return value
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"maps"
	"math"
)

const (
	// anyQuantity is the pattern that controller-gen writes for a quantity.
	anyQuantity       = `^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$`
	decodableQuantity = `^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?0*[0-9]{1,3}))?$`
	decodableTime     = `^.{10}T.{8}([.,][0-9]+)?(Z|[+-]([01][0-9]|2[0-4]):([0-5][0-9]|60))$`
)

// decodable returns a field of a CRD with the limits that hack/generate-api.sh adds to all fields
// of its type. A release could not decode other values, or only at a high cost, so they did not work.
func decodable(field schema) schema {
	s := schema{}
	switch {
	case field["pattern"] == anyQuantity, field["pattern"] == decodableQuantity:
		s["maxLength"] = float64(100)
	case field["format"] == "date-time":
		s["pattern"] = decodableTime
	case field["format"] == "int32", field["x-kubernetes-int-or-string"] == true:
		s["minimum"], s["maximum"] = float64(math.MinInt32), float64(math.MaxInt32)
	}
	maps.Copy(s, field)
	if s["pattern"] == anyQuantity {
		s["pattern"] = decodableQuantity
	}
	return s
}

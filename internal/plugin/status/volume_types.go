// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/output"
)

var volumeTypeStyles = map[v1alpha1.VolumeTypeState]output.Style{
	v1alpha1.VolumeTypeReady: output.Good, v1alpha1.VolumeTypeNoBackend: output.Warn, v1alpha1.VolumeTypeRefused: output.Bad,
}

// volumeTypes adds a line for each volume type of the applied spec.
func (t *treeBuilder) volumeTypes(root *output.Node) {
	types := t.s.Cinder.Status.VolumeTypes
	if len(types) == 0 {
		return
	}
	parent := root.Add(output.Plain, "Volume types")
	for _, status := range types {
		text, style := status.Name+": "+string(status.State), volumeTypeStyles[status.State]
		if status.Message != "" {
			text += ", " + t.message(status.Message)
			if status.State == v1alpha1.VolumeTypeReady {
				style = output.Warn
			}
		}
		parent.Add(style, "%s", text)
	}
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package database

import (
	"testing"

	batchv1 "k8s.io/api/batch/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/projection"
)

func TestMayRestore(t *testing.T) {
	const cinder = "restore-drill"
	type labels = map[string]string
	for _, tc := range []struct {
		name, job string
		labels    labels
		want      bool
	}{
		{"a Job of the site", "restore-monday", nil, true},
		{"a Job of the site with the labels of the pods", "restore-drill-monday", render.Labels(cinder, render.ComponentJob), true},
		{"an edited copy of a child", "restore-monday", labels{projection.LabelOwnerName: "cinder"}, true},
		{"the check of this Cinder", "restore-drill-db-check", labels{projection.LabelOwnerName: cinder}, false},
		{"a child of a neighbour", "restore-db-sync", labels{projection.LabelOwnerName: "restore"}, false},
		{"a Job of the plugin", "restore-drill-trace-x2x9z", labels{render.LabelRunFor: "uid", render.LabelInstance: cinder}, false},
		{"the label for this Cinder", "load", labels{v1alpha1.LabelDBRestoreFor: cinder}, true},
		{"the label for another Cinder", "restore-monday", labels{v1alpha1.LabelDBRestoreFor: "cinder"}, false},
	} {
		t.Run(tc.name, func(t *testing.T) {
			if got := mayRestore(&batchv1.Job{Name: tc.job, Labels: tc.labels}, cinder); got != tc.want {
				t.Errorf("got %t", got)
			}
		})
	}
}

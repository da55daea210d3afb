// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"fmt"
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/internal/render"
)

// startOf returns the start time of a Job with this end.
func startOf(job *batchv1.Job, end metav1.Time) *metav1.Time {
	if end.Before(&job.CreationTimestamp) {
		return &end
	}
	return job.CreationTimestamp.DeepCopy()
}

// backdate lets a Job end in the past. Without it, such an end is that of a late clock.
func (f *fixture) backdate(job *batchv1.Job, end metav1.Time) {
	f.Helper()
	if !end.Before(&job.CreationTimestamp) {
		return
	}
	patch := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:%q}}}`, render.AnnotationCreatedAt, end.UTC().Format(time.RFC3339))
	if err := f.children.Patch(f.Context(), job, client.RawPatch(types.MergePatchType, patch)); err != nil {
		f.Fatalf("backdate Job %s: %v", job.Name, err)
	}
}

func TestDataCheck_CountsOnATargetWithALateClock(t *testing.T) {
	t.Parallel()
	f := installedWithData(t)
	f.backend("nfs-a")
	f.awaitReady()
	toOtherExport(f, true)
	job := &batchv1.Job{}
	f.awaitChild(job, "cinder-data-check-volume-nfs-a")
	if err := f.writeJobEnd(job, true, metav1.NewTime(time.Now().Add(-time.Hour))); err != nil {
		t.Fatal(err)
	}
	f.awaitLocations("/other")
}

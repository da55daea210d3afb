// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package state

import (
	"math"

	"k8s.io/apimachinery/pkg/api/resource"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/report"
)

const (
	mebibyte = 1 << 20
	gibibyte = 1 << 30
	tebibyte = 1 << 40
)

// capacity returns the rounded capacity of a backend, or nil. A figure of was stays while the exact one
// is near it, so a value on the edge of two rounded ones causes no writes.
func (v view) capacity(s service, was *v1alpha1.CapacityStatus) *v1alpha1.CapacityStatus {
	pool, _ := v.report.Backend(s.host)
	hasSize := pool.TotalGiB != nil && *pool.TotalGiB != 0
	if s.typ != v1alpha1.ServiceVolume || !v.report.Pools.Fresh(v.now) || !hasSize {
		return nil
	}
	if was == nil {
		was = &v1alpha1.CapacityStatus{}
	}
	bytes := *pool.TotalGiB * gibibyte
	is := &v1alpha1.CapacityStatus{Size: was.Size}
	if was.Size == nil || was.Size.Value() < roundSize(0.99*bytes) || was.Size.Value() > roundSize(1.01*bytes) {
		is.Size = resource.NewQuantity(roundSize(bytes), resource.BinarySI)
	}
	if percent, known := pool.FullPercent(); known {
		is.FullPercent = was.FullPercent
		if was.FullPercent == nil || math.Abs(percent-float64(*was.FullPercent)) >= 1 {
			is.FullPercent = new(int32(math.Round(percent)))
		}
	}
	return is
}

// volumes returns the number of volumes of a backend, or nil. was stays while it is near, so that a busy Cinder
// causes few writes.
func (v view) volumes(s service, was *int32) *int32 {
	if s.typ != v1alpha1.ServiceVolume || !v.report.Work.Fresh(v.now) {
		return nil
	}
	is := sum(v.report.Work.Hosts, func(h report.Host) (uint32, bool) { return h.Volumes, s.has(h.Host) })
	if was != nil && math.Abs(is-float64(*was)) <= is/10 {
		return was
	}
	return new(int32(min(is, math.MaxInt32)))
}

// roundSize rounds to a whole number of the largest unit of which there are ten.
func roundSize(bytes float64) int64 {
	unit := float64(mebibyte)
	for _, larger := range []float64{gibibyte, tebibyte} {
		if bytes >= 10*larger {
			unit = larger
		}
	}
	return int64(math.Round(bytes/unit) * unit)
}

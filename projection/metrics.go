// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package projection

import (
	"errors"

	"github.com/prometheus/client_golang/prometheus"
)

// The values of the operation label.
const (
	opCreate = "create"
	opUpdate = "update"
	opAdopt  = "adopt"
	opDelete = "delete"
)

// newWritesCounter returns the counter of writes of child objects. An apply that changes nothing
// does not count. For the hub the cluster label is empty.
func newWritesCounter(reg prometheus.Registerer) *prometheus.CounterVec {
	c := prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "cinder_operator_projected_writes_total",
		Help: "Writes of child objects, by cluster (empty for the hub), kind and operation (create, update, adopt, delete).",
	}, []string{"cluster", "kind", "operation"})
	if reg == nil {
		return c
	}
	if known, ok := errors.AsType[prometheus.AlreadyRegisteredError](reg.Register(c)); ok {
		if existing, ok := known.ExistingCollector.(*prometheus.CounterVec); ok {
			return existing
		}
	}
	return c
}

func (s *Scope) countWrite(ref Ref, operation string) {
	s.p.writes.WithLabelValues(s.target.Name(), ref.GroupVersionKind.Kind, operation).Inc()
}

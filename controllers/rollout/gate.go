// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/source"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// Gate tells the Cinder controller which changes are released. It answers from memory.
type Gate interface {
	// Change answers for the change of the specs with this ID. With an empty ID, only Rollout and Unknown count.
	Change(ctx context.Context, cinder *v1alpha1.Cinder, id string) Verdict
	// OperatorUpdate answers for the update of the operator with this ID.
	OperatorUpdate(ctx context.Context, cinder *v1alpha1.Cinder, id string) Verdict
	// Source enqueues the Cinders whose verdict may have changed.
	Source() source.TypedSource[mcreconcile.Request]
}

// Verdict is the answer for one change.
type Verdict struct {
	// Rollout is the name of the CinderRollout that the Cinder follows; empty if there is none.
	Rollout string
	// Unknown says that the operator may not read CinderRollouts, so one may exist although Rollout is empty.
	Unknown bool
	// Released says that the change may begin. A change of the specs that follows no rollout is released.
	Released bool
	// Message says what the change waits for, such as "wave europe of CinderRollout production needs an approval".
	// The owner of the Cinder reads it, so it says nothing about other Cinders.
	Message string
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/source"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// Gate tells the Cinder controller which changes have a go-ahead. It answers from memory.
type Gate interface {
	// Change returns the verdict for the change of the specs with this ID. With an empty ID, ignore Released and
	// Message.
	Change(ctx context.Context, cinder *v1alpha1.Cinder, id string) Verdict
	// OperatorUpdate returns the verdict for the update of the operator with this ID.
	OperatorUpdate(ctx context.Context, cinder *v1alpha1.Cinder, id string) Verdict
	// Source enqueues the Cinders whose verdict may have changed.
	Source() source.TypedSource[mcreconcile.Request]
}

// Verdict is the answer for one change.
type Verdict struct {
	// Rollout is the name of the CinderRollout that the Cinder follows; empty if there is none.
	Rollout string
	// UID is the UID of that rollout. It is empty until the rollout has a status.
	UID types.UID
	// Unknown says that the operator may not read CinderRollouts, so one may exist although Rollout is empty.
	Unknown bool
	// Released says that the change may begin. A change of the specs that follows no rollout may always begin.
	Released bool
	// Reason is RolloutStopped, RolloutSuspended or WaitingForApproval if that is why there is no go-ahead, and otherwise empty.
	Reason string
	// Message says what the change waits for, and which command helps. The owner of the Cinder reads it, so it never
	// mentions another Cinder.
	Message string
	// VolumeTest is the ID of the request for a volume test, or empty. A test that begins after the request lists this
	// ID in status.volumeTest.requests.
	VolumeTest string
}

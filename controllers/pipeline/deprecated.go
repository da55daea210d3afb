// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package pipeline

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Status writes the status of one object once, at the end of a pass.
//
// Deprecated: Use StatusWriter, whose Store also protects the next pass from an outdated cache.
type Status struct{ writer *StatusWriter }

// Begin keeps a copy of the stored object, which must be a typed one.
//
// Deprecated: Use NewStatusWriter.
func Begin(obj client.Object, conditions func(client.Object) *[]metav1.Condition) *Status {
	return &Status{NewStatusWriter(obj, conditions)}
}

// Write patches the status of obj if it differs from the stored one.
//
// Deprecated: Use StatusWriter.Write.
func (s *Status) Write(ctx context.Context, c client.Client, obj client.Object) error {
	return s.writer.Write(ctx, NewStore(c, c), obj)
}

// True sets a condition to True.
//
// Deprecated: Use SetTrue.
func True(conds *[]metav1.Condition, generation int64, typ, reason, message string) {
	SetTrue(conds, generation, typ, reason, message)
}

// False sets a condition to False.
//
// Deprecated: Use SetFalse.
func False(conds *[]metav1.Condition, generation int64, typ, reason, message string) {
	SetFalse(conds, generation, typ, reason, message)
}

// Unknown sets a condition to Unknown.
//
// Deprecated: Use SetUnknown.
func Unknown(conds *[]metav1.Condition, generation int64, typ, reason, message string) {
	SetUnknown(conds, generation, typ, reason, message)
}

// Pending sets each condition type that is missing to Unknown.
//
// Deprecated: Use AddMissing.
func Pending(conds *[]metav1.Condition, generation int64, types ...string) {
	AddMissing(conds, generation, types...)
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package webhooks

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/admission"
)

// adviceWarnings returns the warnings of Options.Advice. The related objects cost three reads, so it reads
// them only to confirm a warning. After a failed read, the warnings stay.
func (o Options) adviceWarnings(ctx context.Context, obj client.Object) []string {
	if o.Advice == nil {
		return nil
	}
	warnings := o.Advice(obj, admission.Specs{})
	if len(warnings) == 0 {
		return nil
	}
	if related, err := o.readSpecs(ctx, obj); err == nil {
		return o.Advice(obj, related)
	}
	return warnings
}

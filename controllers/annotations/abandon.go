// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package annotations

import (
	"context"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// abandonLifetime leaves time for the deletion, and for a Job to find out that the database is gone.
const abandonLifetime = time.Hour

// limitAbandon gives a request to abandon children its expiry, and removes the expiry with the request.
// It does not remove an expired request, because a GitOps tool would set it again, also in the next outage.
func limitAbandon(ctx context.Context, c client.Client, obj client.Object, now time.Time) error {
	annotations := obj.GetAnnotations()
	requested := annotations[v1alpha1.AnnotationAbandonChildren] == "true"
	if _, limited := annotations[v1alpha1.AnnotationAbandonUntil]; requested == limited {
		return nil
	}
	before, _ := obj.DeepCopyObject().(client.Object)
	if requested {
		annotations[v1alpha1.AnnotationAbandonUntil] = now.Add(abandonLifetime).UTC().Format(time.RFC3339)
	} else {
		delete(annotations, v1alpha1.AnnotationAbandonUntil)
	}
	obj.SetAnnotations(annotations)
	return c.Patch(ctx, obj, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{}))
}

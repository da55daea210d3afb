// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package api

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// expectDeletionProtection checks that the installation enforces spec.deletionProtection. The
// Cinder is unprotected afterwards.
func (l chartLab) expectDeletionProtection(t *testing.T, cinder *v1alpha1.Cinder, backend *v1alpha1.CinderBackend) {
	t.Helper()
	harness.Change(t, l.Hub, cinder, func(c *v1alpha1.Cinder) { c.Spec.DeletionProtection = new(true) })
	for _, obj := range []client.Object{cinder, backend} {
		harness.Eventually(t, time.Minute, "the deletion is refused", func(ctx context.Context) error {
			if err := l.Hub.Client.Delete(ctx, obj, client.DryRunAll); err == nil || !strings.Contains(err.Error(), obj.GetName()+" is protected") {
				return errors.Join(errors.New(obj.GetName()+" is not protected"), err)
			}
			return nil
		})
	}
	harness.Change(t, l.Hub, cinder, func(c *v1alpha1.Cinder) { c.Spec.DeletionProtection = nil })
	harness.Eventually(t, time.Minute, "the deletion is accepted", func(ctx context.Context) error {
		return l.Hub.Client.Delete(ctx, backend, client.DryRunAll)
	})
}

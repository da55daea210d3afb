// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package faults

import (
	"context"
	"errors"
	"os"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

var protectionCases = []reasonCase{{"deletion-protection", onHub, (*caseFixture).deletionProtection}}

// deletionProtection installs only the policy for Cinders. That for backends could refuse the
// deletions of other cases until the API server has filled its cache.
func (f *caseFixture) deletionProtection() {
	f.createCinder(func(c *v1alpha1.Cinder) { c.Spec.DeletionProtection = new(true) })
	f.waitCinder(isFalse(v1alpha1.ConditionDeletionProtected, v1alpha1.ReasonPolicyNotInstalled))

	text, err := os.ReadFile(f.lab.Root("config", "deletion-protection", "policies.yaml"))
	if err != nil {
		f.Fatal(err)
	}
	for manifest := range strings.SplitSeq(string(text), "\n---\n") {
		obj := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte(manifest), &obj.Object); err != nil {
			f.Fatal(err)
		}
		if obj.GetName() == "cinder-operator-protect-cinders" {
			f.lab.Hub.Create(f, obj)
		}
	}
	harness.Eventually(f, time.Minute, "the policy applies", func(ctx context.Context) error {
		if err := f.lab.Hub.Client.Delete(ctx, f.cinder, client.DryRunAll); !apierrors.IsForbidden(err) {
			return errors.Join(errors.New("the deletion is not forbidden"), err)
		}
		return nil
	})
	f.reconcileAgain()
	f.waitCinder(isTrue(v1alpha1.ConditionDeletionProtected, v1alpha1.ReasonPolicyEnforced))
}

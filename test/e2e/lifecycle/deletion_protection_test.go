// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

var foreground = client.PropagationPolicy(metav1.DeletePropagationForeground)

// The lab has no webhooks, and the operator is stopped while the API server refuses the deletions.
func TestDeletionProtection(t *testing.T) {
	edge := lab.Targets[target]
	lab.Register(t, target, edge)
	operator := lab.StartOperator(t)
	var protected []*fixture
	for name, c := range map[string]*harness.Cluster{"": lab.Hub, target: edge} {
		protected = append(protected, deployProtected(t, "protected-"+c.Name, name, c))
	}
	unenforced := deployProtected(t, "unenforced", target, edge)
	for _, f := range append(protected, unenforced) {
		for _, obj := range []client.Object{f.backend, f.backup, f.cinder} {
			lab.WaitReady(t, 2*harness.ReadyTimeout, obj)
		}
	}

	t.Run("without the policies the Cinder says so, and the operator holds its deletion", func(t *testing.T) {
		f := unenforced.in(t)
		lab.WaitFor(t, time.Minute, f.cinder, harness.Want{
			Type: v1alpha1.ConditionDeletionProtected, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonPolicyNotInstalled,
		})
		lab.WaitEvent(t, time.Minute, f.cinder, "DeletionNotProtected")
		mark := edge.Mark(t)
		lab.Hub.Delete(t, f.cinder)
		lab.WaitFor(t, time.Minute, f.cinder, harness.Want{
			Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse, Message: "deletes nothing while spec.deletionProtection is true",
		})
		(&deletion{fixture: *f, mark: mark}).expectNoDeletes()
	})
	operator.Stop(t)

	policies := func(verb string) {
		lab.Run(t, "kubectl", harness.HubName, "--", verb, "-f", "config/deletion-protection")
	}
	policies("apply")
	t.Cleanup(func() { policies("delete") })
	for _, f := range protected {
		t.Run("the API server refuses each deletion of a Cinder on "+f.edge.Name, func(t *testing.T) { f.in(t).expectRefusals() })
	}
	t.Run("other objects of the namespace can be deleted, but not with the promise to keep their children", func(t *testing.T) {
		other := harness.Cinder(protected[0].cinder.Namespace, "other", "")
		for _, obj := range []client.Object{
			other, harness.Backend(other, "of-the-other"), harness.Backend(harness.Cinder("default", "missing", ""), "without-a-cinder"),
		} {
			lab.Hub.Create(t, obj)
			defer lab.Hub.Delete(t, obj)
		}
		err := lab.Hub.Client.Delete(t.Context(), other, client.PropagationPolicy(metav1.DeletePropagationOrphan))
		if !apierrors.IsForbidden(err) || !strings.Contains(err.Error(), "first set spec.successor") {
			t.Errorf("a deletion that should keep the children gets the answer %v", err)
		}
	})

	lab.StartOperator(t)
	t.Run("a deletion that has begun can end", func(t *testing.T) {
		f := unenforced.in(t)
		lab.Hub.Delete(t, f.cinder)
		f.expectDeletionWithoutProtection()
	})
	for _, f := range protected {
		t.Run("the protection of a Cinder on "+f.edge.Name+" is reported, and can be removed", func(t *testing.T) {
			f := f.in(t)
			lab.WaitFor(t, time.Minute, f.cinder, harness.Want{
				Type: v1alpha1.ConditionDeletionProtected, Status: metav1.ConditionTrue, Reason: v1alpha1.ReasonPolicyEnforced,
			})
			f.expectDeletionWithoutProtection()
		})
	}
}

func deployProtected(t *testing.T, ns, target string, on *harness.Cluster) *fixture {
	t.Helper()
	f := &fixture{T: t, edge: on, cinder: harness.Cinder(lab.Namespace(t, ns, on), "cinder", target)}
	f.cinder.Spec.DeletionProtection = new(true)
	f.backend, f.backup = lab.Deploy(t, f.cinder)
	return f
}

// expectRefusals deletes the Cinder, its backends and its namespace in each way.
func (f *fixture) expectRefusals() {
	ns := f.cinder.Namespace
	for want, obj := range map[string]client.Object{
		"Cinder " + ns + "/cinder is protected. To delete it, first set its spec.deletionProtection to false": f.cinder,
		"CinderBackend " + ns + "/cinder-nfs is protected by its Cinder cinder":                               f.backend,
		"CinderBackupBackend " + ns + "/cinder-backups is protected by its Cinder cinder":                     f.backup,
		"Namespace " + ns + " is protected by its Cinder cinder":                                              &corev1.Namespace{Name: ns},
	} {
		refused := func(err error) error {
			if !apierrors.IsForbidden(err) || !strings.Contains(err.Error(), want) {
				return errors.Join(fmt.Errorf("the response is not %q", want), err)
			}
			return nil
		}
		// The API server reads policies from a cache.
		harness.Eventually(f, time.Minute, "the policy applies", func(ctx context.Context) error {
			return refused(lab.Hub.Client.Delete(ctx, obj, client.DryRunAll))
		})
		for _, policy := range []client.PropagationPolicy{
			foreground, client.PropagationPolicy(metav1.DeletePropagationBackground), client.PropagationPolicy(metav1.DeletePropagationOrphan),
		} {
			err := refused(lab.Hub.Client.Delete(f.Context(), obj, policy))
			if obj.GetNamespace() != "" {
				err = errors.Join(err, refused(lab.Hub.Client.DeleteAllOf(f.Context(), obj, client.InNamespace(ns), policy)))
			}
			if err != nil {
				f.Errorf("%s: %v", policy, err)
			}
		}
		lab.Hub.Get(f, client.ObjectKeyFromObject(obj), obj)
		if obj.GetDeletionTimestamp() != nil {
			f.Errorf("%T %s is being deleted", obj, obj.GetName())
		}
	}
}

// expectDeletionWithoutProtection removes the protection, and deletes everything in the foreground.
func (f *fixture) expectDeletionWithoutProtection() {
	harness.Change(f, lab.Hub, f.cinder, func(c *v1alpha1.Cinder) { c.Spec.DeletionProtection = new(false) })
	all := []client.Object{f.cinder, f.backend, f.backup}
	for _, obj := range all {
		harness.Eventually(f, time.Minute, "the deletion is accepted", func(ctx context.Context) error {
			return client.IgnoreNotFound(lab.Hub.Client.Delete(ctx, obj, foreground))
		})
	}
	for _, obj := range all {
		lab.Hub.WaitGone(f, 2*harness.ReadyTimeout, obj)
	}
	f.edge.WaitNoChildren(f, time.Minute, f.cinder)
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// A Cinder in the namespace of the registrations could name one of them as its password. A pod with
// an image of the tenant would then receive the kubeconfig. The namespace of the operator's account
// has a token that reads all registrations, on the hub and on a target. The webhooks are off here.
func TestCustomResources_CannotReadCredentialsOfTheOperator(t *testing.T) {
	edge := lab.Targets["edge-1"]
	reserved := map[string]string{
		harness.ClustersNamespace: "the kubeconfigs of target clusters",
		harness.SystemNamespace:   "the operator's ServiceAccount",
	}
	for _, ns := range []string{harness.ClustersNamespace, harness.SystemNamespace} {
		for _, c := range []*harness.Cluster{lab.Hub, edge} {
			lab.Namespace(t, ns, c)
		}
	}
	lab.StartOperator(t)
	registration := lab.Register(t, "reserved", edge)
	lab.WaitReady(t, harness.ReadyTimeout, targetCluster(registration.Name))
	marks := []harness.Mark{lab.Hub.Mark(t), edge.Mark(t)}

	var refused []client.Object
	for ns, holds := range reserved {
		for _, target := range []string{"", registration.Name} {
			thief := harness.Cinder(ns, strings.TrimSuffix("thief-"+target, "-"), target)
			thief.Spec.KeystoneEndpoint = "https://keystone.example.org"
			thief.Spec.ServiceUser = &v1alpha1.ServiceUserSpec{SecretRef: v1alpha1.SecretRefSpec{
				Name: registration.Name, Key: v1alpha1.RegistrationKeyKubeconfig,
			}}
			backend, backups := lab.Deploy(t, thief)
			lab.WaitFor(t, harness.ReadyTimeout, thief, unavailable(fmt.Sprintf("namespace %q holds %s", ns, holds)))
			for _, satellite := range []client.Object{backend, backups} {
				lab.WaitFor(t, harness.ReadyTimeout, satellite, harness.Want{
					Type: v1alpha1.ConditionCredentialsReady, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonTargetClusterUnavailable, Message: holds,
				})
			}
			refused = append(refused, thief, backend, backups)
		}
	}
	harness.Consistently(t, 3*time.Second, "the operator creates no children", func(ctx context.Context) error {
		for _, c := range []*harness.Cluster{lab.Hub, edge} {
			for _, obj := range refused {
				owner, ok := obj.(*v1alpha1.Cinder)
				if !ok {
					continue
				}
				if children, err := c.Children(ctx, owner); err != nil || len(children) > 0 {
					return fmt.Errorf("%s has %v: %w", c.Name, children, err)
				}
			}
		}
		return nil
	})
	for _, m := range marks {
		for _, r := range m.Requests(t) {
			// The operator watches the registrations there, with a label selector.
			expected := strings.Contains(r.RequestURI, "labelSelector=") || r.ObjectRef.APIGroup == v1alpha1.GroupVersion.Group
			if _, there := reserved[r.ObjectRef.Namespace]; there && !expected && r.ObjectRef.Resource != "events" {
				t.Errorf("the operator sent a request for an object in a reserved namespace: %s %s", r.Verb, r.RequestURI)
			}
		}
	}
	for _, obj := range refused {
		if finalizers := obj.GetFinalizers(); len(finalizers) > 0 {
			t.Errorf("%T %s has the finalizers %v", obj, keyOf(obj), finalizers)
		}
		lab.Hub.Delete(t, obj)
		lab.Hub.WaitGone(t, 10*time.Second, obj)
	}
}

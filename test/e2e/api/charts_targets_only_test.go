// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package api

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// An operator with hubWorkloads=false serves only Cinders on target clusters. Its account may not
// read the Secrets of tenants on the hub.
func (l chartLab) testTargetsOnly(t *testing.T) {
	l.install(t)
	target := l.Targets[edge]
	tenant := l.Namespace(t, namespace, l.Hub, target)
	l.Register(t, edge, target, func(s *corev1.Secret) { s.Data[v1alpha1.RegistrationKeyNamespaces] = []byte(namespace) })

	// These Cinders run on the hub before the account loses its permissions there.
	deleted, kept := harness.Cinder(tenant, "deleted", ""), harness.Cinder(tenant, "kept", "")
	operator := l.start(t)
	var earlier []client.Object
	for _, cinder := range []*v1alpha1.Cinder{deleted, kept} {
		backend, backup := l.Deploy(t, cinder)
		earlier = append(earlier, cinder, backend, backup)
	}
	l.waitReady(t, earlier...)
	operator.Stop(t)
	children := map[*v1alpha1.Cinder]map[string]string{deleted: l.childrenOf(t, deleted), kept: l.childrenOf(t, kept)}

	l.setHubWorkloads(t, false)
	account := l.asOperator(t)
	secret := client.ObjectKey{Namespace: tenant, Name: kept.Spec.Database.SecretRef.Name}
	harness.Eventually(t, time.Minute, "the operator's account may not read Secrets of a tenant", func(ctx context.Context) error {
		if err := account.Get(ctx, secret, &corev1.Secret{}); !apierrors.IsForbidden(err) {
			return fmt.Errorf("get Secret %s: %w", secret, err)
		}
		return nil
	})
	for _, list := range harness.ChildLists() {
		if err := account.List(t.Context(), list, client.InNamespace(tenant)); !apierrors.IsForbidden(err) {
			t.Errorf("the operator's account lists %T in %s: %v", list, tenant, err)
		}
	}

	clusters := map[*harness.Cluster]harness.Mark{l.Hub: l.Hub.Mark(t), target: target.Mark(t)}
	operator = l.start(t)
	t.Run("a Cinder on a target becomes ready", func(t *testing.T) {
		cinder := harness.Cinder(tenant, "remote", edge)
		backend, backup := l.Deploy(t, cinder)
		l.waitReady(t, cinder, backend, backup)
	})
	t.Run("the webhooks reject a new Cinder without a target", func(t *testing.T) {
		err := l.Hub.Client.Create(t.Context(), harness.Cinder(tenant, "refused", ""))
		if causes := harness.Causes(err); len(causes) != 1 || !strings.HasPrefix(causes[0], "spec.targetClusterRef: ") || !strings.Contains(causes[0], "--hub-workloads=false") {
			t.Errorf("the response is: %v", err)
		}
	})
	t.Run("an earlier Cinder keeps its children, even if it is deleted", func(t *testing.T) {
		harness.Change(t, l.Hub, kept, func(c *v1alpha1.Cinder) { c.Labels = map[string]string{"changed": "true"} })
		l.WaitFor(t, harness.ReadyTimeout, kept, harness.Want{
			Type: v1alpha1.ConditionSecretsReady, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonTargetClusterUnavailable,
			Message: "the pods of this Cinder on the hub keep running",
		})
		l.Hub.Delete(t, deleted)
		l.WaitFor(t, harness.ReadyTimeout, deleted, harness.Want{
			Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse, Message: "the operator may not delete the children on the hub (--hub-workloads=false)",
		})
		for cinder, before := range children {
			if err := harness.Differ(l.childrenOf(t, cinder), before); err != nil {
				t.Errorf("Cinder %s: %v", cinder.Name, err)
			}
		}
	})
	operator.Stop(t)
	usedPermissions(t, clusters)

	t.Run("without webhooks, the status of a new Cinder names the reason", func(t *testing.T) {
		begin := l.Hub.Mark(t)
		helm(t, l.Hub, "upgrade", release, l.Chart("cinder-operator"), "--reset-then-reuse-values", "--set", "webhooks.enabled=false", "--wait", "--timeout", "2m")
		operator := l.StartOperator(t, l.flags(t, harness.SystemNamespace, release)...)
		refused := harness.Cinder(tenant, "refused", "")
		l.Hub.Create(t, refused)
		l.WaitFor(t, harness.ReadyTimeout, refused, harness.Want{
			Type: v1alpha1.ConditionSecretsReady, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonTargetClusterUnavailable,
			Message: "the Cinder names no target cluster",
		})
		if len(refused.Finalizers) > 0 {
			t.Errorf("the Cinder has the finalizers %v", refused.Finalizers)
		}
		l.Hub.Delete(t, refused)
		l.Hub.WaitGone(t, harness.ReadyTimeout, refused)
		operator.Stop(t)
		if i := slices.IndexFunc(begin.Writes(t), func(r harness.Request) bool {
			return r.ObjectRef.Namespace == tenant && r.ObjectRef.APIGroup != v1alpha1.GroupVersion.Group && r.ObjectRef.Resource != "events"
		}); i >= 0 {
			t.Errorf("the operator wrote %s", begin.Writes(t)[i].RequestURI)
		}
	})

	l.setHubWorkloads(t, true)
	l.start(t)
	l.Hub.WaitGone(t, harness.ReadyTimeout, deleted)
	l.Hub.WaitNoChildren(t, harness.ReadyTimeout, deleted)
	l.waitReady(t, kept)
	if err := harness.Differ(l.childrenOf(t, kept), children[kept]); err != nil {
		t.Errorf("after the account got its permissions back: %v", err)
	}
}

// setHubWorkloads sets the value hubWorkloads of the chart. The other values get their defaults.
func (l chartLab) setHubWorkloads(t *testing.T, on bool) {
	t.Helper()
	helm(t, l.Hub, "upgrade", release, l.Chart("cinder-operator"), "--reset-values", "--set", fmt.Sprintf("hubWorkloads=%t", on), "--wait", "--timeout", "2m")
}

// childrenOf returns the content and the UIDs of a Cinder's children on the hub.
func (l chartLab) childrenOf(t *testing.T, cinder *v1alpha1.Cinder) map[string]string {
	t.Helper()
	out, err := l.Hub.Dump(t.Context(), cinder)
	if err != nil {
		t.Fatal(err)
	}
	uids, err := l.Hub.ChildUIDs(t.Context(), client.ObjectKeyFromObject(cinder))
	if err != nil {
		t.Fatal(err)
	}
	for child, uid := range uids {
		out["UID of "+child] = string(uid)
	}
	return out
}

// asOperator returns a client with the operator's account on the hub.
func (l chartLab) asOperator(t *testing.T) client.Client {
	t.Helper()
	config, err := clientcmd.BuildConfigFromFlags("", l.Hub.AccountKubeconfig())
	if err != nil {
		t.Fatal(err)
	}
	out, err := client.New(config, client.Options{Scheme: harness.Scheme})
	if err != nil {
		t.Fatal(err)
	}
	return out
}

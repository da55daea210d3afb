// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/test/testutil/harness"
)

// Somebody on a target labels objects as the children of Cinders that they do not belong to.
func TestForgedOwners_StartNoPassAndDeleteNothing(t *testing.T) {
	home, edge := lab.Targets["edge-1"], lab.Targets["edge-2"]
	ns := lab.Namespace(t, "forged", home, edge)
	other := lab.Namespace(t, "forged-elsewhere", edge)
	deleteNamespaceAtEnd(t, ns, edge)
	deleteNamespaceAtEnd(t, other, edge)
	op := lab.StartOperator(t)
	lab.Register(t, "home", home)
	lab.Register(t, "edge", edge)
	victim, tenant := harness.Cinder(ns, "victim", "home"), harness.Cinder(ns, "tenant", "edge")
	lab.Deploy(t, victim)
	lab.Deploy(t, tenant)
	lab.WaitReady(t, harness.ReadyTimeout, victim)
	lab.WaitReady(t, harness.ReadyTimeout, tenant)
	lab.WaitReported(t, victim)
	lab.WaitReported(t, tenant)

	hub := string(lab.Hub.UID(t))
	forged := func(in, name, owner, ownerNamespace, hub string) *corev1.ConfigMap {
		return &corev1.ConfigMap{Namespace: in, Name: name, Labels: map[string]string{
			"openstack.c5c3.io/owner-kind": "Cinder", "openstack.c5c3.io/owner-name": owner,
			"openstack.c5c3.io/owner-namespace": ownerNamespace, "openstack.c5c3.io/owner-hub": hub,
		}}
	}
	referring := &corev1.ConfigMap{Namespace: ns, Name: "owned-by-reference", OwnerReferences: []metav1.OwnerReference{{
		APIVersion: "cinder.openstack.c5c3.io/v1alpha1", Kind: "Cinder", Name: victim.Name, UID: victim.UID, Controller: new(true),
	}}}
	objs := []*corev1.ConfigMap{
		forged(ns, "victims", victim.Name, ns, hub),                 // of a Cinder on another cluster
		forged(other, "tenants-elsewhere", tenant.Name, ns, hub),    // outside the owner's namespace
		forged(other, "tenants-displaced", tenant.Name, other, hub), // of a Cinder that does not exist
		forged(ns, "of-another-hub", tenant.Name, ns, "another-hub"),
		referring,
	}
	waitForNoPasses(t, op) // the Cinders may need a few passes after they became Ready
	hubMark, homeMark, edgeMark := lab.Hub.Mark(t), home.Mark(t), edge.Mark(t)
	// If these objects started passes, somebody on the target could measure the passes of other
	// Cinders.
	const updates = 40
	began, initial := time.Now(), cinderPasses(t, op)
	for _, obj := range objs {
		edge.Create(t, obj)
	}
	for i := range updates {
		for _, obj := range objs {
			obj.Data = map[string]string{"update": fmt.Sprint(i)}
			if err := edge.Client.Update(t.Context(), obj); err != nil {
				t.Fatal(err)
			}
		}
	}
	harness.Consistently(t, 2*time.Second, "the forged objects start no pass", func(context.Context) error {
		n := cinderPasses(t, op) - initial
		// Each of the two Cinders has a regular pass about every half minute.
		if allowed := 2 * (1 + math.Floor(time.Since(began).Seconds()/25)); n > allowed {
			return fmt.Errorf("%.0f passes after %d events, want at most %.0f", n, updates*len(objs), allowed)
		}
		return nil
	})
	expectNoWrites(t, hubMark, homeMark)

	t.Run("a child with the correct labels starts a pass", func(t *testing.T) {
		before := cinderPasses(t, op)
		own := forged(ns, "tenants", tenant.Name, ns, hub)
		edge.Create(t, own)
		harness.Eventually(t, 5*time.Second, "a pass", func(context.Context) error {
			if cinderPasses(t, op) == before {
				return errors.New("there was none")
			}
			return nil
		})
		edge.Delete(t, own)
	})

	lab.Hub.Delete(t, tenant)
	lab.Hub.WaitGone(t, harness.ReadyTimeout, tenant)
	for _, obj := range objs {
		now := &corev1.ConfigMap{}
		edge.Get(t, keyOf(obj), now)
		if now.UID != obj.UID || now.ResourceVersion != obj.ResourceVersion || !maps.Equal(now.Labels, obj.Labels) {
			t.Errorf("the operator changed ConfigMap %s: %+v", keyOf(obj), now)
		}
	}
	for _, r := range edgeMark.Writes(t) {
		if r.ObjectRef.Namespace != ns || !strings.HasPrefix(r.ObjectRef.Name, tenant.Name) {
			t.Errorf("the operator wrote an object that is no child of the Cinder: %s %s", r.Verb, r.RequestURI)
		}
	}
}

// waitForNoPasses waits until the operator has reconciled no Cinder for some seconds. Regular
// passes are half a minute apart.
func waitForNoPasses(t *testing.T, op *harness.Operator) {
	t.Helper()
	const quiet = 5 * time.Second
	last, since := cinderPasses(t, op), time.Now()
	harness.Eventually(t, harness.ReadyTimeout, "no more passes", func(context.Context) error {
		if now := cinderPasses(t, op); now != last {
			last, since = now, time.Now()
		}
		if ago := time.Since(since); ago < quiet {
			return fmt.Errorf("the last one was %s ago", ago)
		}
		return nil
	})
}

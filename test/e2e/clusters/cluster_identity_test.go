// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"os"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

func TestReplacedCluster_HoldsTheCinderUntilItIsAccepted(t *testing.T) {
	first, second := lab.Targets["edge-1"], lab.Targets["edge-2"]
	ns := lab.Namespace(t, "mixed-up", first, second)
	deleteNamespaceAtEnd(t, ns, first)
	op := lab.StartOperator(t, quickStart...)
	site := lab.Register(t, "site", first)
	cinder := deploy(t, lab, harness.Cinder(ns, "cinder", "site"))
	before := children(t, first, cinder)
	was, is := string(first.UID(t)), string(second.UID(t))
	if got := cinder.Status.TargetCluster; got == nil || got.Name != "site" || got.UID != was {
		t.Fatalf("status.targetCluster is %+v, the cluster's UID %s", got, was)
	}

	marks := []harness.Mark{first.Mark(t), second.Mark(t)}
	pointTo(t, site, second)
	lab.WaitFor(t, 30*time.Second, cinder, unavailable(was), unavailable(is), unavailable(v1alpha1.AnnotationAcceptCluster+"="+is))
	annotate(t, lab.Hub, cinder, v1alpha1.AnnotationAcceptCluster, was) // not the UID of the new cluster
	lab.HoldsFor(t, holdFor, cinder, unavailable(was), unavailable(is))
	expectNoWrites(t, marks...)
	if cinder.Status.TargetCluster.UID != was {
		t.Errorf("status.targetCluster is %+v before the new cluster was accepted", cinder.Status.TargetCluster)
	}

	annotate(t, lab.Hub, cinder, v1alpha1.AnnotationAcceptCluster, is)
	lab.WaitReady(t, 2*harness.ReadyTimeout, cinder)
	if got := cinder.Status.TargetCluster; got.UID != is {
		t.Errorf("status.targetCluster is %+v after %s was accepted", got, is)
	}
	created := children(t, second, cinder)
	if len(created) < len(before)-1 {
		t.Errorf("the children on %s are %v, on %s %v", second.Name, created, first.Name, before)
	}
	expectChildren(t, first, cinder, before)
	lab.WaitEvent(t, 10*time.Second, cinder, "RemoteChildrenAbandoned")
	warnings := abandonedWarnings(t, cinder)
	if len(warnings) != 1 || !strings.Contains(warnings[0], was) || !strings.Contains(warnings[0], `"site"`) || !strings.Contains(warnings[0], "Deployment cinder") {
		t.Errorf("the warnings are %q", warnings)
	}
	if !strings.Contains(op.Log(t), "children abandoned") {
		t.Error("the log does not list the abandoned children")
	}

	t.Run("after that, the first cluster must be accepted again", func(t *testing.T) {
		pointTo(t, site, first)
		lab.WaitFor(t, 30*time.Second, cinder, unavailable(was), unavailable(is))
		lab.HoldsFor(t, holdFor, cinder, unavailable(v1alpha1.AnnotationAcceptCluster+"="+was))
		expectChildren(t, first, cinder, before)
		expectChildren(t, second, cinder, created)
		pointTo(t, site, second)
		lab.WaitReady(t, 30*time.Second, cinder)
	})
	t.Run("the deletion removes only the children on the accepted cluster", func(t *testing.T) {
		lab.Hub.Delete(t, cinder.DeepCopy())
		lab.Hub.WaitGone(t, time.Minute, cinder)
		second.WaitNoChildren(t, 30*time.Second, cinder)
		expectChildren(t, first, cinder, before)
		if warnings := abandonedWarnings(t, cinder); len(warnings) != 1 {
			t.Errorf("the warnings are %q", warnings)
		}
	})
}

func TestReplacedCluster_HoldsADeletedCinder(t *testing.T) {
	first, second := lab.Targets["edge-1"], lab.Targets["edge-2"]
	ns := lab.Namespace(t, "mixed-up-late", first, second)
	deleteNamespaceAtEnd(t, ns, first)
	lab.StartOperator(t, append([]string{"--abandon-after=2s"}, quickStart...)...)
	site := lab.Register(t, "site", first)
	cinder := deploy(t, lab, harness.Cinder(ns, "cinder", "site"))
	before := children(t, first, cinder)
	was, is := string(first.UID(t)), string(second.UID(t))

	mark := second.Mark(t)
	pointTo(t, site, second)
	lab.WaitFor(t, 30*time.Second, cinder, unavailable(was), unavailable(is))
	lab.Hub.Delete(t, cinder.DeepCopy())
	lab.WaitFor(t, 30*time.Second, cinder, unavailable(v1alpha1.AnnotationAbandonChildren+"=true"), unavailable(v1alpha1.AnnotationAcceptCluster+"="+is))
	lab.HoldsFor(t, holdFor, cinder, unavailable(was), unavailable(is))

	annotate(t, lab.Hub, cinder, v1alpha1.AnnotationAcceptCluster, is)
	lab.Hub.WaitGone(t, 30*time.Second, cinder)
	expectChildren(t, first, cinder, before)
	lab.WaitEvent(t, 10*time.Second, cinder, "RemoteChildrenAbandoned")
	if warnings := abandonedWarnings(t, cinder); len(warnings) != 1 || !strings.Contains(warnings[0], was) {
		t.Errorf("the warnings are %q", warnings)
	}
	expectNoWrites(t, mark)
}

// pointTo makes a registration lead to another cluster.
func pointTo(t *testing.T, registration *corev1.Secret, c *harness.Cluster) {
	t.Helper()
	kubeconfig, err := os.ReadFile(c.AccountKubeconfig())
	if err != nil {
		t.Fatal(err)
	}
	setKubeconfig(t, registration, kubeconfig)
}

// abandonedWarnings returns the notes of the events about abandoned children, one for each time
// that the operator sent the event.
func abandonedWarnings(t *testing.T, cr *v1alpha1.Cinder) []string {
	t.Helper()
	events, err := lab.Hub.CountEvents(t.Context(), cr.Namespace, cr.UID)
	if err != nil {
		t.Fatal(err)
	}
	var notes []string
	for event, times := range events {
		if note, ok := strings.CutPrefix(event, "RemoteChildrenAbandoned: "); ok {
			for range times {
				notes = append(notes, note)
			}
		}
	}
	return notes
}

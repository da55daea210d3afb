// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package faults

import (
	"maps"
	"slices"
	"sync"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// The clusters on which a case can place the children of its Cinder.
const (
	// onHub is the hub. It serves the kinds of all collaborators.
	onHub = ""
	// onPlain is a target that serves only built-in kinds.
	onPlain = "edge-1"
	// onFaulty is a target with API groups whose servers are missing. The operator's account lacks
	// a permission there.
	onFaulty = "edge-2"
)

// reasonCase brings resources into the conditions of some rows of reasonTable.
type reasonCase struct {
	// name is also the name of the namespace.
	name string
	// target is the target of the Cinder.
	target string
	run    func(*caseFixture)
}

// reasonSuite is shared by all cases of TestEveryReasonIsReached.
type reasonSuite struct {
	lab *harness.Lab

	mu      sync.Mutex // guards the fields below
	reached map[reasonRow]bool
	passed  int
}

// caseFixture is one running case with its own namespace.
type caseFixture struct {
	*testing.T
	*reasonSuite
	ns, target string
	// cluster is the cluster with the children.
	cluster  *harness.Cluster
	operator *harness.Operator
	cinder   *v1alpha1.Cinder
}

func (s *reasonSuite) run(t *testing.T, operator *harness.Operator, c reasonCase) {
	t.Helper()
	f := &caseFixture{T: t, reasonSuite: s, ns: c.name, target: c.target, cluster: s.lab.Hub, operator: operator}
	if target, ok := s.lab.Targets[c.target]; ok {
		f.cluster = target
	}
	s.lab.Namespace(t, c.name, f.cluster)
	c.run(f)
	if !t.Failed() {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.passed++
	}
}

// parallelCases run in parallel with one operator.
var parallelCases = slices.Concat(
	registrationCases, credentialCases, databaseCases, upgradeCases, workloadCases, backendCases, apiHealthCases, optionalChildrenCases,
	nameConflictCases, pausedCases, moveCases, protectionCases, reportCases, changeCases, setupCases, restoreCases, evidenceCases,
)

// TestEveryReasonIsReached brings resources into every condition of reasonTable. It changes only
// manifests and the state of real clusters.
//
// The test has its own lab, because it installs CRDs and changes the permissions of the operator.
// The cases do not delete their objects, because the lab is removed after the test.
func TestEveryReasonIsReached(t *testing.T) {
	s := &reasonSuite{lab: harness.Start(t, harness.Options{Targets: 2}), reached: map[reasonRow]bool{}}
	begin := s.lab.Hub.Mark(t)
	installCollaborators(t, s.lab)
	breakTarget(t, s.lab.Targets[onFaulty])
	t.Run("by an operator that serves one namespace", func(t *testing.T) {
		s.run(t, s.lab.StartOperator(t, "--namespace", restrictedCase.name, "--allow-local-targets=false"), restrictedCase)
	})
	t.Run("on a hub with Cluster API", func(t *testing.T) {
		// Its roles would count as unused permissions in the other lab.
		own := &reasonSuite{lab: harness.Start(t, harness.Options{Targets: 1}), reached: s.reached}
		own.lab.Run(t, "crds", harness.HubName, "cluster-api")
		own.lab.AllowClustersIn(t, addressCase.name)
		own.run(t, own.lab.StartOperator(t, "--cluster-api-namespaces", addressCase.name, "--cluster-api-servers=192.0.2.0/24"), addressCase)
	})
	s.lab.Register(t, onPlain, s.lab.Targets[onPlain])
	s.lab.Register(t, onFaulty, s.lab.Targets[onFaulty])
	t.Run("by an operator that serves all", func(t *testing.T) {
		operator := s.lab.StartOperator(t, harness.QuickProbes()...)
		for _, c := range parallelCases {
			t.Run(c.name, func(t *testing.T) {
				t.Parallel()
				s.run(t, operator, c)
			})
		}
	})
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.passed < len(parallelCases)+1 {
		return // a case failed, or the flag -run selected only some cases
	}
	for _, r := range reasonTable {
		if !s.reached[r] {
			t.Errorf("no case reaches %s", r)
		}
	}
	t.Run("with every permission for the APIs of collaborators", func(t *testing.T) { checkPermissionsUsed(t, s.lab, begin) })
}

func (f *caseFixture) createCinder(change ...func(*v1alpha1.Cinder)) {
	f.Helper()
	f.cinder = harness.Cinder(f.ns, "cinder", f.target)
	for _, do := range change {
		do(f.cinder)
	}
	f.lab.Hub.Create(f, f.cinder)
}

func (f *caseFixture) changeCinder(do func(*v1alpha1.Cinder)) {
	f.Helper()
	harness.Change(f, f.lab.Hub, f.cinder, do)
}

// reconcileAgain changes an annotation of the Cinder. The operator does not watch the object that
// the Cinder waits for.
func (f *caseFixture) reconcileAgain() {
	f.Helper()
	f.changeCinder(func(c *v1alpha1.Cinder) {
		metav1.SetMetaDataAnnotation(&c.ObjectMeta, "example.org/changed", c.ResourceVersion)
	})
}

// waitCinder waits until the Cinder of the case has all given conditions at the same time.
func (f *caseFixture) waitCinder(rows ...[]reasonRow) {
	f.Helper()
	f.wait(f.cinder, slices.Concat(rows...)...)
}

// wait waits until an object has all given conditions at the same time.
func (f *caseFixture) wait(obj client.Object, rows ...reasonRow) {
	f.Helper()
	f.waitWithin(harness.ReadyTimeout, obj, rows...)
}

func (f *caseFixture) waitWithin(d time.Duration, obj client.Object, rows ...reasonRow) {
	f.Helper()
	kind, err := apiutil.GVKForObject(obj, harness.Scheme)
	if err != nil {
		f.Fatal(err)
	}
	var want []harness.Want
	for _, r := range rows {
		if r.kind != kind.Kind {
			f.Fatalf("%s is not a condition of a %s", r, kind.Kind)
		}
		if !slices.Contains(reasonTable, r) {
			f.Fatalf("reasonTable has no row %s", r)
		}
		want = append(want, harness.Want{Type: r.typ, Status: r.status, Reason: r.reason})
	}
	f.lab.WaitFor(f, d, obj, want...)
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, r := range rows {
		f.reached[r] = true
	}
}

// deleteInBackground deletes an object on the cluster with the children. Kubernetes then deletes
// the objects that it owns.
func (f *caseFixture) deleteInBackground(obj client.Object) {
	f.Helper()
	if err := f.cluster.Client.Delete(f.Context(), obj, client.PropagationPolicy(metav1.DeletePropagationBackground)); err != nil {
		f.Fatal(err)
	}
}

// createUnstructured creates an object on the cluster with the children. The kind need not be in
// the scheme.
func (f *caseFixture) createUnstructured(kind, apiVersion, name string, content map[string]any) *unstructured.Unstructured {
	f.Helper()
	u := newUnstructured(kind, apiVersion, f.ns, name)
	maps.Copy(u.Object, content)
	f.cluster.Create(f, u)
	return u
}

func newUnstructured(kind, apiVersion, ns, name string) *unstructured.Unstructured {
	u := &unstructured.Unstructured{Object: map[string]any{}}
	u.SetAPIVersion(apiVersion)
	u.SetKind(kind)
	u.SetNamespace(ns)
	u.SetName(name)
	return u
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package faults

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/projection"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// The tests in this file kill the operator, or the API server of the target, once in each phase of
// a lifecycle. The state after each phase must equal that of a lifecycle without kills.
//
// With CINDER_SOAK, they kill at every write, both before the API server gets the write and after
// the operator has lost the response. Otherwise they choose one write of each phase. CINDER_SEED
// selects another write.

const matrixTarget = "edge-1"

var matrixPhases = []phase{installPhase, attachPhase, changePhase, upgradePhase, detachPhase, deletePhase}

// killMatrix is an operator that reaches the hub and one registered target through proxies.
type killMatrix struct {
	hub, edge  *harness.Proxy
	kubeconfig string
	operator   *harness.Operator
	namespace  string
	// children is the cluster with the children of the Cinder.
	children *harness.Cluster
	// checkUnrelated fails the test if an object that is not a child has changed.
	checkUnrelated func(*testing.T)
	// before has the objects in the namespace before the first lifecycle.
	before map[*harness.Cluster][]string
}

func newKillMatrix(t *testing.T, children *harness.Cluster) *killMatrix {
	t.Helper()
	edge := lab.Targets[matrixTarget]
	m := &killMatrix{
		hub: lab.Hub.Proxy(t), edge: edge.Proxy(t), kubeconfig: lab.Path("hub.proxy.kubeconfig"),
		namespace: "kills-on-" + children.Name, children: children,
	}
	if err := os.WriteFile(m.kubeconfig, m.hub.Kubeconfig(t), 0o600); err != nil {
		t.Fatal(err)
	}
	createNamespace(t, m.namespace, children)
	setJobEnd(t, children, m.namespace, "cinder-db-migrate", "--message", "cinder-status upgrade check exit 0")
	m.checkUnrelated = createUnrelated(t, children, m.namespace)
	lab.Register(t, matrixTarget, edge, harness.With(m.edge.Kubeconfig(t)))
	m.startOperator(t)
	lab.WaitReady(t, harness.ReadyTimeout, targetCluster(matrixTarget))
	m.before = map[*harness.Cluster][]string{lab.Hub: m.firstObjects(t, lab.Hub), children: m.firstObjects(t, children)}
	return m
}

func (m *killMatrix) firstObjects(t *testing.T, on *harness.Cluster) (objects []string) {
	t.Helper()
	harness.Eventually(t, phaseTimeout, "Kubernetes creates its ConfigMap in the new namespace", func(ctx context.Context) (err error) {
		if objects, err = on.Objects(ctx, m.namespace); err != nil {
			return err
		}
		if !slices.Contains(objects, "ConfigMap/kube-root-ca.crt") {
			return fmt.Errorf("%s has %v", on.Name, objects)
		}
		return nil
	})
	return objects
}

func (m *killMatrix) startOperator(t *testing.T) {
	t.Helper()
	m.operator = lab.StartOperator(t, append([]string{"--kubeconfig", m.kubeconfig}, harness.QuickProbes()...)...)
}

// createUnrelated creates objects that the operator must not change. The returned
// function checks this.
func createUnrelated(t *testing.T, on *harness.Cluster, namespace string) func(*testing.T) {
	t.Helper()
	ofOtherHub := map[string]string{
		projection.LabelOwnerKind: "Cinder", projection.LabelOwnerName: "cinder",
		projection.LabelOwnerNamespace: namespace, projection.LabelOwnerHub: "another-hub",
	}
	objs := []client.Object{
		&corev1.ConfigMap{Name: "cinder-config-unrelated", Namespace: namespace},
		&corev1.Secret{Name: "unrelated", Namespace: namespace},
		&corev1.Service{
			Name: "unrelated", Namespace: namespace,
			Spec: corev1.ServiceSpec{Ports: []corev1.ServicePort{{Port: 80}}},
		},
		&corev1.ConfigMap{Name: "of-another-hub", Namespace: "default", Labels: ofOtherHub},
	}
	versions := map[types.UID]string{}
	for _, obj := range objs {
		createTemporary(t, on, obj)
		versions[obj.GetUID()] = obj.GetResourceVersion()
	}
	return func(t *testing.T) {
		t.Helper()
		for _, obj := range objs {
			on.Get(t, client.ObjectKeyFromObject(obj), obj)
			if versions[obj.GetUID()] != obj.GetResourceVersion() {
				t.Errorf("%T %s was changed: %+v", obj, obj.GetName(), obj)
			}
		}
	}
}

// mark returns the current ends of the audit logs.
func (m *killMatrix) mark(t *testing.T) []harness.Mark {
	t.Helper()
	return []harness.Mark{lab.Hub.Mark(t), lab.Targets[matrixTarget].Mark(t)}
}

// finish checks what a lifecycle has left, and returns its trace. That includes the writes in all
// namespaces, because no other operator runs.
func (m *killMatrix) finish(t *testing.T, l *lifecycle, since []harness.Mark) harness.Trace {
	t.Helper()
	m.checkUnrelated(t)
	for on, want := range m.before {
		harness.Eventually(t, phaseTimeout, "no object of the lifecycle remains", harness.Seldom(func(ctx context.Context) error {
			have, err := on.Objects(ctx, m.namespace)
			if err != nil {
				return err
			}
			if !slices.Equal(have, want) {
				return fmt.Errorf("%s has %v, want %v", on.Name, have, want)
			}
			return nil
		}))
	}
	for i, on := range []*harness.Cluster{lab.Hub, lab.Targets[matrixTarget]} {
		// PodsListed also checks that each list has a limit.
		if listed := since[i].PodsListed(t, m.namespace); on != m.children && len(listed) > 0 {
			t.Errorf("the operator listed pods on %s for the Jobs %v", on.Name, listed)
		}
	}
	return lab.TraceOf(t, "", since, append(l.satellites(), l.cinder)...)
}

// reference is the result of a lifecycle without kills.
type reference struct {
	// states has the state after each phase.
	states map[string]map[string]string
	// hubWrites and edgeWrites are the numbers of writes in each phase.
	hubWrites, edgeWrites map[string]int
	trace                 harness.Trace
}

// references are by the cluster with the children. The tests share them.
var references = map[*harness.Cluster]*reference{}

func (m *killMatrix) reference(t *testing.T) *reference {
	t.Helper()
	if known := references[m.children]; known != nil {
		return known
	}
	ref := &reference{states: map[string]map[string]string{}, hubWrites: map[string]int{}, edgeWrites: map[string]int{}}
	l, since := newLifecycle(m.namespace, m.children), m.mark(t)
	for _, ph := range matrixPhases {
		hub, edge := &harness.Trigger{}, &harness.Trigger{}
		m.hub.Set(hub)
		m.edge.Set(edge)
		ph.do(t, l)
		ref.states[ph.name] = l.waitState(t, ph, nil)
		ref.hubWrites[ph.name], ref.edgeWrites[ph.name] = len(hub.Seen()), len(edge.Seen())
	}
	m.hub.Set(nil)
	m.edge.Set(nil)
	ref.trace = m.finish(t, l, since)
	if !t.Failed() {
		references[m.children] = ref
	}
	return ref
}

// victim is the process that a test kills and starts again.
type victim struct {
	kill    func() error
	restart func()
	// setTrigger sets the trigger on the proxies whose writes count.
	setTrigger func(*harness.Trigger)
	// writes returns the numbers of these writes in each phase, one map for each proxy.
	writes func(*reference) []map[string]int
	// events has the highest numbers of the events that only its kills cause. The default is one.
	events map[string]int
}

// killPoint is the write at which a test kills the victim.
type killPoint struct {
	// write is the number of the write in its phase, starting at 1.
	write int
	// before is true if the API server must not get the write.
	before bool
}

// killPoints selects the kill points of each phase. writes is the number of writes in each phase.
// All phases get the same number of kill points, so some may repeat.
func killPoints(t *testing.T, writes map[string]int) map[string][]killPoint {
	t.Helper()
	random := rand.New(rand.NewPCG(harness.Seed(t), 0))
	out := map[string][]killPoint{}
	longest := 0
	for _, ph := range matrixPhases {
		if writes[ph.name] == 0 {
			t.Fatalf("phase %s has no write at which the test could kill", ph.name)
		}
		var points []killPoint
		for n := 1; n <= writes[ph.name]; n++ {
			points = append(points, killPoint{n, true}, killPoint{n, false})
		}
		random.Shuffle(len(points), func(i, j int) { points[i], points[j] = points[j], points[i] })
		if !harness.Soak() {
			points = points[:1]
		}
		out[ph.name] = points
		longest = max(longest, len(points))
	}
	for name, points := range out {
		for i := 0; len(points) < longest; i++ {
			points = append(points, points[i])
		}
		out[name] = points
	}
	return out
}

func (m *killMatrix) run(t *testing.T, v victim) {
	t.Helper()
	ref := m.reference(t)
	writes := map[string]int{}
	for _, counts := range v.writes(ref) {
		for name, n := range counts {
			writes[name] += n
		}
	}
	t.Logf("writes by phase: %v", writes)
	points := killPoints(t, writes)
	want := ref.trace
	want.Events = maps.Clone(want.Events)
	maps.Copy(want.Events, v.events)
	kills := map[string]int{} // by phase
	var missed []string
	for i := range points[installPhase.name] {
		l, since := newLifecycle(m.namespace, m.children), m.mark(t)
		for _, ph := range matrixPhases {
			at := points[ph.name][i]
			killed := make(chan error, 1)
			trigger := &harness.Trigger{N: at.write, Before: at.before, Do: func() { killed <- v.kill() }}
			v.setTrigger(trigger)
			began := time.Now()
			ph.do(t, l)
			l.waitTrigger(t, ph, trigger)
			v.setTrigger(nil)
			if trigger.Fired() != "" {
				if err := <-killed; err != nil {
					t.Fatal(err)
				}
				v.restart()
				kills[ph.name]++
			} else {
				missed = append(missed, fmt.Sprintf("%s, write %d", ph.name, at.write))
			}
			l.waitState(t, ph, ref.states[ph.name])
			t.Logf("lifecycle %d, phase %s: kill at write %d (before it: %t) %q; the phase took %s",
				i+1, ph.name, at.write, at.before, trigger.Fired(), time.Since(began).Round(time.Millisecond))
		}
		m.finish(t, l, since).Check(t, want)
		if t.Failed() {
			return // the remains of this lifecycle would cause false errors in the next one
		}
	}
	if len(missed) > 0 {
		t.Logf("phases that ended before the write for the kill: %q", missed)
	}
	// A single lifecycle may miss a phase, if the phase has one write less than in the reference.
	if len(kills) == 0 {
		t.Error("no lifecycle had a kill")
	}
	for _, ph := range matrixPhases {
		if harness.Soak() && kills[ph.name] == 0 {
			t.Errorf("no lifecycle had a kill in phase %s", ph.name)
		}
	}
}

func TestOperator_RecoversWhenKilledAtAnyWrite(t *testing.T) {
	t.Run("children on a target", func(t *testing.T) { newKillMatrix(t, lab.Targets[matrixTarget]).killTheOperator(t) })
	t.Run("children on the hub", func(t *testing.T) { newKillMatrix(t, lab.Hub).killTheOperator(t) })
}

func (m *killMatrix) killTheOperator(t *testing.T) {
	t.Helper()
	m.run(t, victim{
		kill: func() error {
			m.operator.Kill()
			return nil
		},
		restart: func() { m.startOperator(t) },
		setTrigger: func(trigger *harness.Trigger) {
			m.hub.Set(trigger)
			m.edge.Set(trigger)
		},
		writes: func(r *reference) []map[string]int { return []map[string]int{r.hubWrites, r.edgeWrites} },
	})
}

func TestOperator_RecoversWhenTheTargetIsKilledAtAnyWrite(t *testing.T) {
	m := newKillMatrix(t, lab.Targets[matrixTarget])
	t.Cleanup(func() {
		m.edge.Set(nil)
		lab.Run(t, "start", matrixTarget)
		if t.Failed() { // shows whether the operator or the target has stopped working
			t.Log(lab.Run(t, "kubectl", matrixTarget, "--", "get", "jobs,pods", "--namespace", m.namespace))
		}
	})
	m.run(t, victim{
		kill:       func() error { return lab.Command("kill", matrixTarget) },
		restart:    func() { lab.Run(t, "start", matrixTarget) },
		setTrigger: m.edge.Set,
		writes:     func(r *reference) []map[string]int { return []map[string]int{r.edgeWrites} },
		// A change waits while the target is down. The attach and the detach are two changes with the same event.
		events: map[string]int{
			"*v1alpha1.Cinder cinder ChangeReleased: the change of CinderBackend/second begins, and restarts backup": 2,
		},
	})
}

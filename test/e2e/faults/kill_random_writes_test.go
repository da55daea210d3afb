// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package faults

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

const (
	workerTarget = "edge-1"
	// workerTimeout is long, because the workers share the machine.
	workerTimeout = 3 * time.Minute
)

var workerPhases = []phase{installPhase, attachPhase, upgradePhase, detachPhase, deletePhase}

// workerCounts returns the number of parallel workers, and the number of lifecycles with kills of
// all workers together.
func workerCounts() (workers, lifecycles int) {
	if harness.Soak() {
		return 5, 50
	}
	return 2, 2
}

// worker is an operator that serves a single namespace, so that several workers can run in
// parallel. Its own proxies count its writes.
type worker struct {
	namespace, target string
	// children is the cluster with the children of the Cinders.
	children *harness.Cluster
	args     []string
	proxies  []*harness.Proxy
	operator *harness.Operator
	// before has the objects in the namespace before the first lifecycle.
	before map[*harness.Cluster][]string

	// states, writes and trace are the results of the lifecycle without kills. The keys are the
	// names of the phases.
	states map[string]map[string]string
	writes map[string]int
	trace  harness.Trace
}

// newWorker starts a worker. Those with an even number have their children on the hub, the others
// on the target.
func newWorker(t *testing.T, number int) *worker {
	t.Helper()
	w := &worker{namespace: fmt.Sprintf("worker-%d", number), children: lab.Hub, before: map[*harness.Cluster][]string{}}
	clustersNamespace := ""
	if number%2 == 1 {
		// Each worker has its own namespace for registrations, because an operator connects to all
		// clusters in it.
		w.target, w.children, clustersNamespace = workerTarget, lab.Targets[workerTarget], w.namespace+"-clusters"
		createNamespace(t, clustersNamespace)
		grantRegistrations(t, clustersNamespace)
	}
	createNamespace(t, w.namespace, w.children)
	setJobEnd(t, w.children, w.namespace, "cinder-db-migrate", "--message", "cinder-status upgrade check exit 0")

	hub := lab.Hub.Proxy(t)
	w.proxies = append(w.proxies, hub)
	kubeconfig := lab.Path(w.namespace + ".kubeconfig")
	if err := os.WriteFile(kubeconfig, hub.Kubeconfig(t), 0o600); err != nil {
		t.Fatal(err)
	}
	w.args = append([]string{"--kubeconfig", kubeconfig, "--namespace", w.namespace, "--clusters-namespace", clustersNamespace}, harness.QuickProbes()...)
	if w.target != "" {
		edge := w.children.Proxy(t)
		w.proxies = append(w.proxies, edge)
		lab.Register(t, w.target, w.children, harness.With(edge.Kubeconfig(t)), func(r *corev1.Secret) { r.Namespace = clustersNamespace })
	}
	w.operator = lab.StartOperator(t, w.args...)
	if w.target != "" {
		lab.WaitReady(t, harness.ReadyTimeout, &v1alpha1.TargetCluster{ObjectMeta: metav1.ObjectMeta{Name: w.target, Namespace: clustersNamespace}})
	}
	harness.Eventually(t, workerTimeout, "Kubernetes creates its ConfigMap in the new namespace", func(ctx context.Context) error {
		for _, c := range w.clusters() {
			have, err := c.Objects(ctx, w.namespace)
			if err != nil {
				return err
			}
			if !slices.Contains(have, "ConfigMap/kube-root-ca.crt") {
				return fmt.Errorf("%s has %v", c.Name, have)
			}
			w.before[c] = have
		}
		return nil
	})
	return w
}

// grantRegistrations gives the operator's account the permissions for registrations in one more
// namespace.
func grantRegistrations(t *testing.T, namespace string) {
	t.Helper()
	for _, obj := range []client.Object{&rbacv1.Role{}, &rbacv1.RoleBinding{}} {
		lab.Hub.Get(t, client.ObjectKey{Namespace: harness.ClustersNamespace, Name: "cinder-operator-clusters"}, obj)
		obj.SetNamespace(namespace)
		obj.SetUID("")
		obj.SetResourceVersion("")
		lab.Hub.Create(t, obj)
	}
}

// clusters returns the clusters that the operator of the worker writes to.
func (w *worker) clusters() []*harness.Cluster {
	if w.children == lab.Hub {
		return []*harness.Cluster{lab.Hub}
	}
	return []*harness.Cluster{lab.Hub, w.children}
}

// mark returns the current end of the audit log of each cluster.
func (w *worker) mark(t *testing.T) []harness.Mark {
	t.Helper()
	var marks []harness.Mark
	for _, c := range w.clusters() {
		marks = append(marks, c.Mark(t))
	}
	return marks
}

func (w *worker) setTrigger(trigger *harness.Trigger) {
	for _, p := range w.proxies {
		p.Set(trigger)
	}
}

func (w *worker) newLifecycle() *lifecycle {
	return newLifecycle(w.namespace, w.target, w.children, workerTimeout)
}

func (w *worker) traceOf(t *testing.T, l *lifecycle, since []harness.Mark) harness.Trace {
	t.Helper()
	return lab.TraceOf(t, w.namespace, since, append(l.satellites(), l.cinder)...)
}

// runReference runs a lifecycle without kills.
func (w *worker) runReference(t *testing.T) {
	t.Helper()
	w.states, w.writes = map[string]map[string]string{}, map[string]int{}
	l, since := w.newLifecycle(), w.mark(t)
	for _, ph := range workerPhases {
		counter := &harness.Trigger{}
		w.setTrigger(counter)
		ph.do(t, l)
		w.states[ph.name] = l.waitState(t, ph, nil)
		w.writes[ph.name] = len(counter.Seen())
	}
	w.setTrigger(nil)
	w.waitEmpty(t)
	w.trace = w.traceOf(t, l, since)
	w.checkPodLists(t, since)
	t.Logf("writes by phase: %v", w.writes)
}

// runWithKills runs a lifecycle and kills the operator at a random write of each phase.
func (w *worker) runWithKills(t *testing.T, number int, random *rand.Rand) {
	t.Helper()
	began := time.Now()
	var kills []string
	l, since := w.newLifecycle(), w.mark(t)
	for _, ph := range workerPhases {
		killed := make(chan struct{})
		trigger := &harness.Trigger{N: 1 + random.IntN(w.writes[ph.name]), Before: random.IntN(2) == 0, Do: func() {
			w.operator.Kill()
			close(killed)
		}}
		w.setTrigger(trigger)
		ph.do(t, l)
		l.waitTrigger(t, ph, trigger)
		w.setTrigger(nil)
		if fired := trigger.Fired(); fired != "" {
			<-killed
			kills = append(kills, fmt.Sprintf("%s at write %d (before it: %t) %s", ph.name, trigger.N, trigger.Before, fired))
			w.operator = lab.StartOperator(t, w.args...)
		}
		l.waitState(t, ph, w.states[ph.name])
	}
	w.waitEmpty(t)
	w.traceOf(t, l, since).Check(t, w.trace)
	w.checkPodLists(t, since)
	if len(kills) == 0 {
		t.Errorf("lifecycle %d had no kill", number)
	}
	t.Logf("lifecycle %d took %s; kills: %q", number, time.Since(began).Round(time.Millisecond), kills)
}

// checkPodLists checks that the operator has listed pods only with a limit, and only on the cluster
// with the children.
func (w *worker) checkPodLists(t *testing.T, since []harness.Mark) {
	t.Helper()
	for i, c := range w.clusters() {
		if listed := since[i].PodsListed(t, w.namespace); c != w.children && len(listed) > 0 {
			t.Errorf("the operator listed pods on %s for the Jobs %v", c.Name, listed)
		}
	}
}

// waitEmpty waits until the namespace has the same objects as before the first lifecycle.
func (w *worker) waitEmpty(t *testing.T) {
	t.Helper()
	harness.Eventually(t, workerTimeout, "no object of the lifecycle remains", harness.Seldom(func(ctx context.Context) error {
		for _, c := range w.clusters() {
			have, err := c.Objects(ctx, w.namespace)
			if err != nil {
				return err
			}
			if !slices.Equal(have, w.before[c]) {
				return fmt.Errorf("%s has %v, want %v", c.Name, have, w.before[c])
			}
		}
		return nil
	}))
}

func TestOperator_RecoversWhenKilledAtRandomWrites(t *testing.T) {
	seed := harness.Seed(t)
	workers, lifecycles := workerCounts()
	began := time.Now()
	t.Cleanup(func() {
		t.Logf("%d lifecycles in %d workers took %s", lifecycles, workers, time.Since(began).Round(time.Second))
	})
	for number := range workers {
		t.Run(fmt.Sprintf("worker %d", number), func(t *testing.T) {
			t.Parallel()
			w := newWorker(t, number)
			w.runReference(t)
			// The seed of a lifecycle depends only on its number, so that it can be repeated.
			for i := number; i < lifecycles && !t.Failed(); i += workers {
				w.runWithKills(t, i, rand.New(rand.NewPCG(seed, uint64(i))))
			}
		})
	}
}

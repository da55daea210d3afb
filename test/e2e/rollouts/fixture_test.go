// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package rollouts tests how a CinderRollout takes a change through a fleet. Each test has a lab of
// its own, because it stops or wipes a cluster.
package rollouts

import (
	"context"
	"fmt"
	"maps"
	"os"
	"slices"
	"testing"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

func TestMain(m *testing.M) {
	// Without a logger, controller-runtime prints a warning with a stack trace.
	log.SetLogger(logr.Discard())
	os.Exit(m.Run())
}

var isReady = harness.Want{Type: v1alpha1.ConditionReady, Status: metav1.ConditionTrue}

// fleet is a lab with Cinders that follow one rollout.
type fleet struct {
	*testing.T
	lab      *harness.Lab
	operator *harness.Operator
	rollout  *v1alpha1.CinderRollout
	// labels are those of the registrations, by the name of the target.
	labels map[string]map[string]string
	// pods are the pods of each Cinder after its installation.
	pods map[client.ObjectKey][]types.UID
}

func newFleet(t *testing.T, labels map[string]map[string]string) *fleet {
	t.Helper()
	f := &fleet{T: t, lab: harness.Start(t, harness.Options{Targets: len(labels)}), labels: labels, pods: map[client.ObjectKey][]types.UID{}}
	f.register()
	f.startOperator()
	return f
}

func (f *fleet) register() {
	f.Helper()
	for name, labels := range f.labels {
		f.lab.Register(f, name, f.lab.Targets[name], func(s *corev1.Secret) { maps.Copy(s.Labels, labels) })
	}
}

// startOperator starts an operator that notices refused connections at once, and does not take a
// busy machine for an outage.
func (f *fleet) startOperator(args ...string) {
	f.Helper()
	f.operator = f.lab.StartOperator(f, append(args, "--probe-interval=1s", "--probe-timeout=30s", "--probe-failures=2", "--connect-grace=1m")...)
}

// cinders returns the manifests of n small Cinders.
func cinders(n int, namespace, target string) []*v1alpha1.Cinder {
	var out []*v1alpha1.Cinder
	for i := range n {
		c := harness.Cinder(namespace, fmt.Sprintf("%s-%d", target, i), target)
		c.Spec.API = &v1alpha1.APISpec{Deployment: &v1alpha1.DeploymentSpec{Replicas: new(int32(1))}}
		out = append(out, c)
	}
	return out
}

func (f *fleet) clusterOf(c *v1alpha1.Cinder) *harness.Cluster {
	return f.lab.Targets[c.Spec.TargetClusterRef.Name]
}

// create creates the Cinders, each with one backend.
func (f *fleet) create(all []*v1alpha1.Cinder) {
	f.Helper()
	for _, c := range all {
		f.lab.Namespace(f, c.Namespace, f.clusterOf(c))
		f.lab.Hub.Create(f, harness.Backend(c, c.Name+"-nfs"))
		f.lab.Hub.Create(f, c)
	}
}

// install creates the Cinders, waits until their services are up, and notes their pods.
func (f *fleet) install(all []*v1alpha1.Cinder) {
	f.Helper()
	f.create(all)
	f.waitFor(all, isReady, harness.UpToDate(v1alpha1.ReasonUpToDate), harness.Want{Type: v1alpha1.ConditionServicesUp, Status: metav1.ConditionTrue})
	for _, c := range all {
		f.pods[client.ObjectKeyFromObject(c)] = f.podsOf(c)
	}
}

func (f *fleet) createRollout(spec v1alpha1.CinderRolloutSpec) {
	f.Helper()
	f.rollout = &v1alpha1.CinderRollout{Namespace: harness.ClustersNamespace, Name: "production", Spec: spec}
	f.lab.Hub.Create(f, f.rollout)
	f.waitRollout("has a status", func(*v1alpha1.CinderRolloutStatus) bool { return true })
}

func (f *fleet) changeRollout(do func(*v1alpha1.CinderRollout)) {
	f.Helper()
	harness.Change(f, f.lab.Hub, f.rollout, do)
}

func (f *fleet) waitRollout(what string, done func(*v1alpha1.CinderRolloutStatus) bool) {
	f.Helper()
	f.Logf("the rollout %s", what)
	f.lab.WaitRollout(f, f.rollout, what, done)
}

func (f *fleet) change(all []*v1alpha1.Cinder, do func(*v1alpha1.Cinder)) {
	f.Helper()
	for _, c := range all {
		harness.Change(f, f.lab.Hub, c, do)
	}
}

func (f *fleet) waitFor(all []*v1alpha1.Cinder, want ...harness.Want) {
	f.Helper()
	for _, c := range all {
		f.lab.WaitFor(f, harness.RolloutTimeout, c, want...)
	}
}

func (f *fleet) podsOf(c *v1alpha1.Cinder) []types.UID {
	f.Helper()
	return slices.Sorted(maps.Keys(f.clusterOf(c).ServicePods(f, c)))
}

// expectSamePods fails the test if a service of a Cinder has restarted since its installation.
func (f *fleet) expectSamePods(all []*v1alpha1.Cinder) {
	f.Helper()
	for _, c := range all {
		if was, now := f.pods[client.ObjectKeyFromObject(c)], f.podsOf(c); !slices.Equal(was, now) {
			f.Fatalf("the pods of Cinder %s were %v, and are %v", client.ObjectKeyFromObject(c), was, now)
		}
	}
}

// expectWaiting waits until the Cinders are Ready for their spec, with a change that waits for its
// wave. They must have their first pods.
func (f *fleet) expectWaiting(all []*v1alpha1.Cinder) {
	f.Helper()
	f.waitFor(all, isReady, harness.UpToDate(v1alpha1.ReasonWaitingForWave))
	harness.Eventually(f, harness.ReadyTimeout, "the waiting Cinders are Ready", func(ctx context.Context) error {
		for _, c := range all {
			if err := f.lab.AreReady(ctx, c); err != nil {
				return err
			}
		}
		return nil
	})
	f.expectSamePods(all)
}

// allAre reports whether the rollout lists all Cinders with a state.
func allAre(s *v1alpha1.CinderRolloutStatus, all []*v1alpha1.Cinder, state v1alpha1.RolloutCinderState) bool {
	return !slices.ContainsFunc(all, func(c *v1alpha1.Cinder) bool { return harness.RolloutState(s, c) != state })
}

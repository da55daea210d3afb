// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	eventsv1 "k8s.io/api/events/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

const (
	// target is the cluster of most tests, and the name of its registration.
	target = "edge-1"
	// longerThanAPoll is longer than the shortest interval at which the operator reconciles a
	// Cinder again without an event.
	longerThanAPoll = 12 * time.Second

	// lingerAnnotation keeps a deleted pod on a fake node Terminating.
	lingerAnnotation = "fake/linger"
	// holdAnnotation keeps a new pod on a fake node from starting.
	holdAnnotation = "fake/hold"
)

// fixture is a Cinder with one volume backend and one backup backend on a target cluster.
type fixture struct {
	*testing.T
	edge     *harness.Cluster
	operator *harness.Operator
	cinder   *v1alpha1.Cinder
	backend  *v1alpha1.CinderBackend
	backup   *v1alpha1.CinderBackupBackend
}

// deploy starts the operator and waits until a Cinder in the namespace is Ready on edge-1 and shows
// its report.
func deploy(t *testing.T, ns string) *fixture {
	t.Helper()
	f := &fixture{T: t, edge: lab.Targets[target], cinder: harness.Cinder(ns, "cinder", target)}
	lab.Register(t, target, f.edge)
	createNamespace(t, ns, f.edge)
	f.operator = lab.StartOperator(t)
	f.backend, f.backup = lab.Deploy(t, f.cinder)
	// A Cinder can be Ready before the operator has seen its backends.
	for _, obj := range []client.Object{f.backend, f.backup, f.cinder} {
		lab.WaitReady(t, harness.ReadyTimeout, obj)
	}
	lab.WaitReported(t, f.cinder)
	return f
}

// in returns the fixture for a subtest.
func (f *fixture) in(t *testing.T) *fixture {
	sub := *f
	sub.T = t
	return &sub
}

// attach adds a second volume backend to the Cinder and waits until both are Ready.
func (f *fixture) attach(name string) *v1alpha1.CinderBackend {
	f.Helper()
	b := harness.Backend(f.cinder, name)
	lab.Hub.Create(f, b)
	f.Cleanup(func() { lab.Remove(f, b) })
	lab.WaitReady(f, harness.ReadyTimeout, b)
	lab.WaitReady(f, harness.ReadyTimeout, f.cinder)
	lab.WaitReported(f, f.cinder)
	return b
}

// createNamespace creates a namespace on the hub and on the targets. At the end of the test, it
// deletes the namespace with all objects that the test left there.
func createNamespace(t *testing.T, name string, targets ...*harness.Cluster) {
	t.Helper()
	lab.Namespace(t, name, targets...)
	for _, c := range append([]*harness.Cluster{lab.Hub}, targets...) {
		deleteAtEnd(t, c, &corev1.Namespace{Name: name})
	}
}

// deleteAtEnd deletes an object at the end of the test.
func deleteAtEnd(t *testing.T, c *harness.Cluster, obj client.Object) {
	t.Helper()
	t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
		defer cancel()
		if err := c.Client.Delete(ctx, obj); client.IgnoreNotFound(err) != nil {
			t.Errorf("delete %T %s on %s: %v", obj, client.ObjectKeyFromObject(obj), c.Name, err)
		}
	})
}

func (f *fixture) key(name string) client.ObjectKey {
	return client.ObjectKey{Namespace: f.cinder.Namespace, Name: name}
}

func (f *fixture) named(name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: f.cinder.Namespace, Name: name}
}

// restart stops the operator and starts another one.
func (f *fixture) restart() {
	f.Helper()
	f.operator.Stop(f)
	f.operator = lab.StartOperator(f)
}

// jobEnd sets how the Jobs with this name end. The arguments are those of the lab's command.
func (f *fixture) jobEnd(job string, args ...string) {
	f.Helper()
	lab.Run(f, append([]string{"job-end", target, "--namespace", f.cinder.Namespace, "--job", job}, args...)...)
}

// jobEndForTest does the same as jobEnd and clears the rule at the end of the test.
func (f *fixture) jobEndForTest(job string, args ...string) {
	f.Helper()
	f.jobEnd(job, args...)
	f.Cleanup(func() { f.jobEnd(job, "--clear") })
}

// waitForJob waits until the Job exists and check returns nil for it.
func (f *fixture) waitForJob(name string, check func(*batchv1.Job) error) *batchv1.Job {
	f.Helper()
	job := &batchv1.Job{}
	harness.Eventually(f, harness.ReadyTimeout, "Job "+name, func(ctx context.Context) error {
		if err := f.edge.Client.Get(ctx, f.key(name), job); err != nil {
			return err
		}
		if err := check(job); err != nil {
			return fmt.Errorf("%w; its status is %+v", err, job.Status)
		}
		return nil
	})
	return job
}

// running and succeeded are checks for waitForJob.
func running(job *batchv1.Job) error {
	if job.Status.Ready == nil || *job.Status.Ready == 0 {
		return errors.New("no pod runs")
	}
	return nil
}

func succeeded(job *batchv1.Job) error {
	if job.Status.Succeeded == 0 {
		return errors.New("no pod has succeeded")
	}
	return nil
}

// pods returns the pods of a component on the target, oldest first.
func (f *fixture) pods(ctx context.Context, component string) ([]corev1.Pod, error) {
	list := &corev1.PodList{}
	err := f.edge.Client.List(ctx, list, client.InNamespace(f.cinder.Namespace), client.MatchingLabels{"app.kubernetes.io/component": component})
	slices.SortFunc(list.Items, func(a, b corev1.Pod) int { return a.CreationTimestamp.Compare(b.CreationTimestamp.Time) })
	return list.Items, err
}

// renderedSecrets returns the names of the Secrets on the target that the operator rendered for one
// backend. Their names consist of the prefix and a digest of the content.
func (f *fixture) renderedSecrets(ctx context.Context, prefix string) ([]string, error) {
	list := &corev1.SecretList{}
	err := f.edge.Client.List(ctx, list, client.InNamespace(f.cinder.Namespace))
	var names []string
	for i := range list.Items {
		if name := list.Items[i].Name; strings.HasPrefix(name, prefix+"-") {
			names = append(names, name)
		}
	}
	return names, err
}

// events returns the events with the reason in the namespace of the Cinder.
func (f *fixture) events(ctx context.Context, reason string) ([]eventsv1.Event, error) {
	list := &eventsv1.EventList{}
	err := lab.Hub.Client.List(ctx, list, client.InNamespace(f.cinder.Namespace))
	return slices.DeleteFunc(list.Items, func(e eventsv1.Event) bool { return e.Reason != reason }), err
}

// expectEvents waits until the operator has sent this number of events with the reason. Each note
// must contain all parts.
func (f *fixture) expectEvents(reason string, want int, parts ...string) {
	f.Helper()
	// The operator sends an event directly after the status.
	harness.Eventually(f, 10*time.Second, fmt.Sprintf("%d events %s", want, reason), func(ctx context.Context) error {
		events, err := f.events(ctx, reason)
		if err != nil {
			return err
		}
		sent := 0
		for i := range events {
			sent++
			// The API server stores repeated events as one object.
			if series := events[i].Series; series != nil {
				sent += int(series.Count) - 1
			}
			for _, part := range parts {
				if !strings.Contains(events[i].Note, part) {
					return fmt.Errorf("the note %q lacks %q", events[i].Note, part)
				}
			}
		}
		if sent != want {
			return fmt.Errorf("there are %d", sent)
		}
		return nil
	})
}

// expectConditionMetrics waits until the metrics of the Cinder match its conditions.
func (f *fixture) expectConditionMetrics() {
	f.Helper()
	harness.Eventually(f, 10*time.Second, "the metrics match the conditions", func(ctx context.Context) error {
		if err := lab.Hub.Client.Get(ctx, client.ObjectKeyFromObject(f.cinder), f.cinder); err != nil {
			return err
		}
		return f.operator.Scrape(f).MatchConditions(f.cinder)
	})
}

// expectNoMetrics waits until the metrics no longer mention the deleted Cinder.
func (f *fixture) expectNoMetrics() {
	f.Helper()
	harness.Eventually(f, 10*time.Second, "no metrics of the deleted Cinder", func(context.Context) error {
		if left := f.operator.Scrape(f).OfCinder(f.cinder); len(left) > 0 {
			return fmt.Errorf("there are %v", left)
		}
		return nil
	})
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package harness

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

const (
	// pollInterval is the polling interval for conditions without a watch.
	pollInterval = 100 * time.Millisecond
	// resyncInterval is the polling interval for a watched object. It applies only if the watch
	// reports no change.
	resyncInterval = time.Second
	// lookInterval is the polling interval of Consistently. It is long, because several tests poll
	// in parallel for a long time.
	lookInterval = 500 * time.Millisecond
)

// Eventually calls ask until it returns nil. If this does not happen in time, the test fails with
// the last error.
func Eventually(t testing.TB, d time.Duration, what string, ask func(ctx context.Context) error) {
	t.Helper()
	testenv.Within(t, d, what, ask)
}

// eventually does the same as Eventually for a condition of one object. It watches the object and
// calls ask after each change.
func (c *Cluster) eventually(t testing.TB, d time.Duration, what string, obj client.Object, ask func(ctx context.Context) error) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), d)
	defer cancel()
	if last := c.until(ctx, obj, ask); last != nil {
		t.Fatalf("%s: not within %s: %v", what, d, last)
	}
}

// until calls ask after each change of the object, until ask returns nil or ctx ends. It returns
// the last error.
func (c *Cluster) until(ctx context.Context, obj client.Object, ask func(ctx context.Context) error) error {
	kind, err := apiutil.GVKForObject(obj, Scheme)
	if err != nil {
		return fmt.Errorf("watch %s on %s: %w", client.ObjectKeyFromObject(obj), c.Name, err)
	}
	watching, stop := context.WithCancel(ctx)
	changed := make(chan struct{}, 1)
	var watch sync.WaitGroup
	// ask may write to obj, so the watch needs its own copy of the key.
	key := client.ObjectKeyFromObject(obj)
	watch.Go(func() { c.watch(watching, kind, key, changed) })
	defer watch.Wait()
	defer stop()
	return testenv.Poll(ctx, resyncInterval, changed, ask)
}

// watch sends to changed after each change of an object. It also sends when a watch starts, because
// the object may have changed before.
func (c *Cluster) watch(ctx context.Context, kind schema.GroupVersionKind, key client.ObjectKey, changed chan<- struct{}) {
	list := &metav1.PartialObjectMetadataList{}
	list.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
	notify := func() {
		select {
		case changed <- struct{}{}:
		default:
		}
	}
	wait.UntilWithContext(ctx, func(ctx context.Context) {
		w, err := c.watcher.Watch(ctx, list, client.InNamespace(key.Namespace), client.MatchingFields{"metadata.name": key.Name})
		if err != nil {
			return
		}
		defer w.Stop()
		notify()
		for range w.ResultChan() {
			notify()
		}
	}, pollInterval)
}

// Consistently calls ask repeatedly for the duration d. The first error fails the test.
func Consistently(t testing.TB, d time.Duration, what string, ask func(ctx context.Context) error) {
	t.Helper()
	start := time.Now()
	err := wait.PollUntilContextTimeout(t.Context(), lookInterval, d, true, func(context.Context) (bool, error) {
		// ask gets the context of the test. The end of the duration must not interrupt it and cause
		// a false error.
		return false, ask(t.Context())
	})
	if err != nil && !wait.Interrupted(err) {
		t.Fatalf("%s: after %s: %v", what, time.Since(start).Round(time.Millisecond), err)
	}
}

// Conditions returns the status conditions of a custom resource of the operator.
func Conditions(obj client.Object) []metav1.Condition {
	switch o := obj.(type) {
	case *v1alpha1.Cinder:
		return o.Status.Conditions
	case *v1alpha1.CinderBackend:
		return o.Status.Conditions
	case *v1alpha1.CinderBackupBackend:
		return o.Status.Conditions
	case *v1alpha1.CinderRollout:
		return o.Status.Conditions
	case *v1alpha1.TargetCluster:
		return o.Status.Conditions
	}
	return nil
}

// Want describes an expected condition. Empty fields match every value.
type Want struct {
	Type   string
	Status metav1.ConditionStatus
	Reason string
	// Message is a part of the expected message.
	Message string
}

func (w Want) check(obj client.Object) error {
	c := meta.FindStatusCondition(Conditions(obj), w.Type)
	switch {
	case c == nil:
		return fmt.Errorf("%s has no condition %s", obj.GetName(), w.Type)
	case w.Status != "" && c.Status != w.Status, w.Reason != "" && c.Reason != w.Reason, !contains(c.Message, w.Message):
		return fmt.Errorf("%s is %s, %s: %q; want %s, %s: %q", w.Type, c.Status, c.Reason, c.Message, w.Status, w.Reason, w.Message)
	}
	return nil
}

// WaitFor waits until obj on the hub has all the given conditions.
func (l *Lab) WaitFor(t testing.TB, d time.Duration, obj client.Object, want ...Want) {
	t.Helper()
	l.Hub.eventually(t, d, fmt.Sprintf("%T %s", obj, client.ObjectKeyFromObject(obj)), obj, l.conditionsOf(obj, want))
}

// HoldsFor fails the test as soon as obj on the hub lacks one of the given conditions.
func (l *Lab) HoldsFor(t testing.TB, d time.Duration, obj client.Object, want ...Want) {
	t.Helper()
	Consistently(t, d, fmt.Sprintf("%T %s", obj, client.ObjectKeyFromObject(obj)), l.conditionsOf(obj, want))
}

func (l *Lab) conditionsOf(obj client.Object, want []Want) func(context.Context) error {
	return func(ctx context.Context) error {
		if err := l.Hub.Client.Get(ctx, client.ObjectKeyFromObject(obj), obj); err != nil {
			return err
		}
		for _, w := range want {
			if err := w.check(obj); err != nil {
				return err
			}
		}
		return nil
	}
}

// WaitReady waits until a resource on the hub is Ready for its current generation.
func (l *Lab) WaitReady(t testing.TB, d time.Duration, obj client.Object) {
	t.Helper()
	l.Hub.eventually(t, d, fmt.Sprintf("%T %s Ready", obj, client.ObjectKeyFromObject(obj)), obj, func(ctx context.Context) error {
		if err := l.conditionsOf(obj, []Want{{Type: v1alpha1.ConditionReady, Status: metav1.ConditionTrue}})(ctx); err != nil {
			return fmt.Errorf("%w; all conditions: %s", err, summary(obj))
		}
		c := meta.FindStatusCondition(Conditions(obj), v1alpha1.ConditionReady)
		if c.ObservedGeneration != obj.GetGeneration() {
			return fmt.Errorf("Ready speaks of generation %d, the resource is at %d", c.ObservedGeneration, obj.GetGeneration())
		}
		return nil
	})
}

// WaitGone waits until the object no longer exists on the cluster.
func (c *Cluster) WaitGone(t testing.TB, d time.Duration, obj client.Object) {
	t.Helper()
	c.eventually(t, d, fmt.Sprintf("%T %s gone from %s", obj, client.ObjectKeyFromObject(obj), c.Name), obj, func(ctx context.Context) error {
		err := c.Client.Get(ctx, client.ObjectKeyFromObject(obj), obj)
		if client.IgnoreNotFound(err) != nil {
			return err
		}
		if err == nil {
			return fmt.Errorf("still there, finalizers %v; conditions: %s", obj.GetFinalizers(), summary(obj))
		}
		return nil
	})
}

func summary(obj client.Object) string {
	out := ""
	for _, c := range Conditions(obj) {
		if c.Status != metav1.ConditionTrue {
			out += fmt.Sprintf("\n  %s=%s %s: %s", c.Type, c.Status, c.Reason, c.Message)
		}
	}
	return out
}

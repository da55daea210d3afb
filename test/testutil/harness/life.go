// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package harness

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/projection"
	"c5c3.io/cinder-operator/test/testutil/soak"
)

// Seed returns the seed for random samples and logs it.
func Seed(t testing.TB) uint64 {
	t.Helper()
	return soak.Seed(t)
}

// Soak reports whether tests must try all cases instead of a sample, and compare durations and memory.
func Soak() bool { return soak.Enabled() }

// AreReady returns an error for the first resource on the hub that is not Ready for its current
// generation.
func (l *Lab) AreReady(ctx context.Context, objs ...client.Object) error {
	for _, obj := range objs {
		if err := l.Hub.Client.Get(ctx, client.ObjectKeyFromObject(obj), obj); err != nil {
			return err
		}
		c := meta.FindStatusCondition(Conditions(obj), v1alpha1.ConditionReady)
		if c == nil {
			return fmt.Errorf("%T %s has no condition Ready", obj, obj.GetName())
		}
		if c.Status != metav1.ConditionTrue || c.ObservedGeneration != obj.GetGeneration() {
			return fmt.Errorf("%T %s is Ready=%s for generation %d of %d: %s", obj, obj.GetName(), c.Status, c.ObservedGeneration, obj.GetGeneration(), summary(obj))
		}
	}
	return nil
}

// Seldom returns a function that calls ask at most every 400 ms and returns the last result in
// between. Frequent polling would take CPU time from the operator.
func Seldom(ask func(context.Context) error) func(context.Context) error {
	const between = 400 * time.Millisecond
	var asked time.Time
	var answer error
	return func(ctx context.Context) error {
		if time.Since(asked) >= between {
			answer = ask(ctx)
			asked = time.Now()
		}
		return answer
	}
}

// AreGone returns an error for the first resource that still exists on the hub.
func (l *Lab) AreGone(ctx context.Context, objs ...client.Object) error {
	for _, obj := range objs {
		now, _ := obj.DeepCopyObject().(client.Object)
		if err := l.Hub.Client.Get(ctx, client.ObjectKeyFromObject(obj), now); client.IgnoreNotFound(err) != nil {
			return err
		} else if err == nil {
			return fmt.Errorf("%T %s is still there, held by %v: %s", obj, obj.GetName(), now.GetFinalizers(), summary(now))
		}
	}
	return nil
}

// Picture returns the state of a Cinder for a comparison with Differ: its children on the cluster,
// and the status and the finalizers of the Cinder and its satellites.
func (l *Lab) Picture(ctx context.Context, on *Cluster, cinder *v1alpha1.Cinder, satellites ...client.Object) (map[string]string, error) {
	out, err := on.Dump(ctx, cinder)
	if err != nil {
		return nil, err
	}
	for _, obj := range append([]client.Object{cinder}, satellites...) {
		now, _ := obj.DeepCopyObject().(client.Object)
		if err := l.Hub.Client.Get(ctx, client.ObjectKeyFromObject(obj), now); client.IgnoreNotFound(err) != nil {
			return nil, err
		} else if err != nil {
			continue
		}
		status, err := StatusOf(now)
		if err != nil {
			return nil, err
		}
		out[fmt.Sprintf("status of %T %s, held by %v", obj, obj.GetName(), now.GetFinalizers())] = status
	}
	return out, nil
}

// SetDigestKey creates the Secret with the digest key of a Cinder. The test must call it before it
// creates the Cinder. Otherwise the operator creates a random key, and names and annotations differ
// between two runs.
func (l *Lab) SetDigestKey(t testing.TB, on *Cluster, cinder *v1alpha1.Cinder) {
	t.Helper()
	on.Create(t, &corev1.Secret{
		Namespace: cinder.Namespace, Name: projection.DigestKeyName(cinder.Name), Labels: map[string]string{
			projection.LabelOwnerKind: v1alpha1.KindCinder, projection.LabelOwnerName: cinder.Name,
			projection.LabelOwnerNamespace: cinder.Namespace, projection.LabelOwnerHub: string(l.Hub.UID(t)),
		},
		StringData: map[string]string{"key": "the same in each life"},
	})
}

// Differ returns an error for the first difference between two results of Picture.
func Differ(now, want map[string]string) error {
	for key := range want {
		if _, ok := now[key]; !ok {
			return fmt.Errorf("%s is missing; there are %v", key, slices.Sorted(maps.Keys(now)))
		}
	}
	for key, value := range now {
		switch have, ok := want[key]; {
		case !ok:
			return fmt.Errorf("%s is too much", key)
		case have != value:
			return fmt.Errorf("%s is\n%s\nwant\n%s", key, value, have)
		}
	}
	return nil
}

// Objects returns all objects in a namespace of the cluster that have a kind of childLists,
// regardless of their owner.
func (c *Cluster) Objects(ctx context.Context, namespace string) ([]string, error) {
	var out []string
	for _, kind := range childLists {
		list := kind.list()
		if err := c.Client.List(ctx, list, client.InNamespace(namespace)); err != nil {
			return nil, fmt.Errorf("list %s on %s: %w", kind.name, c.Name, err)
		}
		if err := eachItem(list, func(o client.Object) { out = append(out, kind.name+"/"+o.GetName()) }); err != nil {
			return nil, err
		}
	}
	slices.Sort(out)
	return out, nil
}

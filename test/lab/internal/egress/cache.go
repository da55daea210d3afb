// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package egress

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/cache"

	"c5c3.io/cinder-operator/test/lab/internal/reporter"
)

// byKey is the name of the only index of each store.
const byKey = "key"

// workloads has the Pods and Deployments of a cluster, so that the probes of a large fleet cause no lists.
type workloads struct {
	client            kubernetes.Interface
	pods, deployments cache.Indexer
	// watching starts the watches with the first request. Most clusters never get one.
	watching sync.Once
}

func newWorkloads(client kubernetes.Interface) *workloads {
	index := func(key func(any) string) cache.Indexer {
		return cache.NewIndexer(cache.MetaNamespaceKeyFunc, cache.Indexers{byKey: func(obj any) ([]string, error) { return []string{key(obj)}, nil }})
	}
	return &workloads{
		client:      client,
		pods:        index(func(obj any) string { return obj.(*corev1.Pod).Status.PodIP }),
		deployments: index(func(obj any) string { return reporter.CinderOf(obj.(*appsv1.Deployment)) }),
	}
}

// start fills the stores until ctx ends.
func (w *workloads) start(ctx context.Context, owner *sync.WaitGroup) {
	w.watching.Do(func() {
		owner.Go(func() { mirror(ctx, w.client.CoreV1().Pods(metav1.NamespaceAll), &corev1.Pod{}, w.pods) })
		owner.Go(func() {
			mirror(ctx, w.client.AppsV1().Deployments(metav1.NamespaceAll), &appsv1.Deployment{}, w.deployments)
		})
	})
}

type source[L runtime.Object] interface {
	List(context.Context, metav1.ListOptions) (L, error)
	Watch(context.Context, metav1.ListOptions) (watch.Interface, error)
}

// mirror is an informer without a backoff, because tests restart API servers often. After an error the store is empty.
func mirror[L runtime.Object](ctx context.Context, from source[L], example runtime.Object, store cache.Store) {
	calls := &cache.ListWatch{
		ListWithContextFunc: func(ctx context.Context, opts metav1.ListOptions) (runtime.Object, error) {
			return from.List(ctx, opts)
		},
		WatchFuncWithContext: func(ctx context.Context, opts metav1.ListOptions) (watch.Interface, error) {
			events, err := from.Watch(ctx, opts)
			if err != nil {
				// The reflector would repeat a refused connection by itself.
				return nil, fmt.Errorf("watch %T: %v", example, err) //nolint:errorlint // so it must not see the cause
			}
			return events, nil
		},
	}
	wait.UntilWithContext(ctx, func(ctx context.Context) {
		_ = cache.NewReflector(calls, example, store, 0).ListAndWatchWithContext(ctx) // the next round tries again
		_ = store.Replace(nil, "")                                                    // it never fails
	}, 500*time.Millisecond)
}

func stored[T any](store cache.Indexer, key string) []T {
	found, _ := store.ByIndex(byKey, key) // the index exists
	items := make([]T, len(found))
	for i, obj := range found {
		items[i] = *obj.(*T)
	}
	return items
}

// podsAt finds the pods that have an address and have not ended, the newest first. There can be several, since a
// restarted kwok hands addresses out again.
func (w *workloads) podsAt(ctx context.Context, ip string) ([]corev1.Pod, error) {
	hasEnded := func(pod corev1.Pod) bool {
		return pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed
	}
	// The store may be behind. It then lacks the pod, or has only the last one with this address.
	pods := slices.DeleteFunc(stored[corev1.Pod](w.pods, ip), hasEnded)
	if !slices.ContainsFunc(pods, func(pod corev1.Pod) bool { return pod.DeletionTimestamp == nil }) {
		list, err := w.client.CoreV1().Pods(metav1.NamespaceAll).List(ctx, metav1.ListOptions{FieldSelector: fields.OneTermEqualSelector("status.podIP", ip).String()})
		if err != nil {
			return nil, fmt.Errorf("list Pods at %s: %w", ip, err)
		}
		pods = slices.DeleteFunc(list.Items, hasEnded)
	}
	slices.SortStableFunc(pods, func(a, b corev1.Pod) int { return b.CreationTimestamp.Compare(a.CreationTimestamp.Time) })
	return pods, nil
}

// deploymentsOf returns the Deployments of the Cinder that a pod belongs to, sorted by name.
func (w *workloads) deploymentsOf(ctx context.Context, pod *corev1.Pod) ([]appsv1.Deployment, error) {
	cinder := reporter.CinderOf(pod)
	all := stored[appsv1.Deployment](w.deployments, cinder)
	if len(all) == 0 {
		list, err := w.client.AppsV1().Deployments(pod.Namespace).List(ctx, metav1.ListOptions{})
		if err != nil {
			return nil, fmt.Errorf("list the Deployments of %s: %w", cinder, err)
		}
		all = slices.DeleteFunc(list.Items, func(d appsv1.Deployment) bool { return reporter.CinderOf(&d) != cinder })
	}
	slices.SortFunc(all, func(a, b appsv1.Deployment) int { return strings.Compare(a.Name, b.Name) })
	return all, nil
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package bench

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"
	batchv1 "k8s.io/api/batch/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/projection"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// BenchmarkCreate measures the time from the first create of a Cinder to the last child of all, for
// several Cinders at once. It compares both operators with a client that knows the children
// beforehand: the client writes them in the same order, and waits for the same Job.
func BenchmarkCreate(b *testing.B) {
	edge := startLab(b)
	for _, cinders := range []int{1, 10, 100} {
		b.Run(fmt.Sprintf("cinders=%d", cinders), func(b *testing.B) {
			took := map[string]time.Duration{}
			var children []client.Object
			for _, p := range programs(b) {
				ns := lab.Namespace(b, fmt.Sprintf("create-%d-%s", cinders, p.name), edge)
				op := p.start(b)
				lab.WaitReady(b, harness.ReadyTimeout, &v1alpha1.TargetCluster{Name: "edge-1", Namespace: harness.ClustersNamespace})
				var crs []*v1alpha1.Cinder
				for i := range cinders {
					crs = append(crs, newCinder(b, ns, i))
				}
				earlier := reconciles(b, op)
				mark, began := edge.Mark(b), time.Now()
				for _, c := range crs {
					deploy(b, c)
				}
				waitAllReady(b, crs)
				took[p.name] = lastCreate(b, mark, ns).Sub(began)
				children = childrenOf(b, edge, ns, "cinder-0")
				for controller, n := range reconciles(b, op) {
					results.report(b, p.name+"-"+controller+"-passes", (n-earlier[controller])/float64(cinders))
				}
				deleteAll(b, crs) // otherwise the next operator would work on them, too
				op.Stop(b)
			}
			took["bare"] = createBare(b, edge, fmt.Sprintf("create-%d-bare", cinders), children, cinders)
			for name, d := range took {
				results.report(b, name+"-seconds", d.Seconds())
			}
			results.report(b, "now/bare", took["now"].Seconds()/took["bare"].Seconds())
			results.report(b, "now/base", took["now"].Seconds()/took["base"].Seconds())
		})
	}
}

// reconciles returns the number of passes so far for each controller.
func reconciles(b *testing.B, op *harness.Operator) map[string]float64 {
	b.Helper()
	metrics, ran := op.Scrape(b), map[string]float64{}
	for _, controller := range []string{"cinder", "cinderbackend"} {
		ran[controller] = metrics.Sum("controller_runtime_reconcile_total", "controller", controller)
	}
	return ran
}

// deleteAll deletes the Cinders with their backends, and waits until the operator has removed them.
func deleteAll(b *testing.B, cinders []*v1alpha1.Cinder) {
	b.Helper()
	for _, c := range cinders {
		lab.Hub.Delete(b, c)
	}
	for _, c := range cinders {
		lab.Hub.WaitGone(b, fleetTimeout, c)
		backend := &v1alpha1.CinderBackend{Name: c.Name + "-nfs", Namespace: c.Namespace}
		lab.Hub.Delete(b, backend)
		lab.Hub.WaitGone(b, fleetTimeout, backend)
	}
}

// lastCreate returns the time when the operator created the last object in the namespace.
func lastCreate(b *testing.B, since harness.Mark, namespace string) time.Time {
	b.Helper()
	var last time.Time
	for _, r := range since.Writes(b) {
		if r.ObjectRef.Namespace != namespace || r.ResponseStatus.Code != 201 {
			continue
		}
		at, err := time.Parse(time.RFC3339Nano, r.StageTimestamp)
		if err != nil {
			b.Fatal(err)
		}
		if at.After(last) {
			last = at
		}
	}
	if last.IsZero() {
		b.Fatalf("the operator created nothing in %s", namespace)
	}
	return last
}

// childrenOf returns the children of a Cinder as they can be created again: what the database Job
// reads first, then the Job, then everything else.
func childrenOf(b *testing.B, c *harness.Cluster, namespace, cinder string) []client.Object {
	b.Helper()
	var before, jobs, after []client.Object
	for _, list := range harness.ChildLists() {
		if err := c.Client.List(b.Context(), list, client.InNamespace(namespace), client.MatchingLabels{projection.LabelOwnerName: cinder}); err != nil {
			b.Fatal(err)
		}
		if err := meta.EachListItem(list, func(o runtime.Object) error {
			child, err := template(o)
			switch {
			case err != nil:
				return err
			case child.GetKind() == "Job":
				jobs = append(jobs, child)
			case child.GetKind() == "Secret", child.GetKind() == "ConfigMap":
				before = append(before, child)
			default:
				after = append(after, child)
			}
			return nil
		}); err != nil {
			b.Fatal(err)
		}
	}
	if len(before) == 0 || len(jobs) == 0 || len(after) == 0 {
		b.Fatalf("%s/%s has %d, %d and %d children", namespace, cinder, len(before), len(jobs), len(after))
	}
	return append(append(before, jobs...), after...)
}

// template returns an object as it can be created again, without the fields that the cluster has set.
func template(o runtime.Object) (*unstructured.Unstructured, error) {
	gvk, err := apiutil.GVKForObject(o, harness.Scheme)
	if err != nil {
		return nil, err
	}
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(o)
	if err != nil {
		return nil, err
	}
	out := &unstructured.Unstructured{Object: content}
	content["metadata"] = map[string]any{"name": out.GetName()}
	out.SetGroupVersionKind(gvk)
	generated := [][]string{{"status"}, {"spec", "clusterIP"}, {"spec", "clusterIPs"}}
	if gvk.Kind == "Job" {
		generated = append(generated, []string{"spec", "selector"}, []string{"spec", "template", "metadata", "labels"})
	}
	for _, field := range generated {
		unstructured.RemoveNestedField(content, field...)
	}
	return out, nil
}

// createBare writes the children of several Cinders at once, and returns how long that took. Each
// copy has a namespace of its own, because Deployments with the same selector disturb each other.
func createBare(b *testing.B, c *harness.Cluster, prefix string, children []client.Object, cinders int) time.Duration {
	b.Helper()
	cfg := rest.CopyConfig(c.Config)
	cfg.Timeout = 0 // it would end the watches
	watcher, err := client.NewWithWatch(cfg, client.Options{Scheme: harness.Scheme})
	if err != nil {
		b.Fatal(err)
	}
	var namespaces []string
	for i := range cinders {
		namespaces = append(namespaces, lab.Namespace(b, fmt.Sprintf("%s-%d", prefix, i), c))
	}
	ctx, cancel := context.WithTimeout(b.Context(), fleetTimeout)
	defer cancel()
	began := time.Now()
	all, ctx := errgroup.WithContext(ctx)
	for _, namespace := range namespaces {
		all.Go(func() error { return createChildren(ctx, watcher, namespace, children) })
	}
	if err := all.Wait(); err != nil {
		b.Fatal(err)
	}
	return time.Since(began)
}

func createChildren(ctx context.Context, c client.WithWatch, namespace string, children []client.Object) error {
	for _, child := range children {
		obj := child.DeepCopyObject().(client.Object)
		obj.SetNamespace(namespace)
		if err := c.Create(ctx, obj); err != nil {
			return err
		}
		if obj.GetObjectKind().GroupVersionKind().Kind == "Job" {
			if err := waitComplete(ctx, c, client.ObjectKeyFromObject(obj)); err != nil {
				return err
			}
		}
	}
	return nil
}

// waitComplete waits until a Job is complete.
func waitComplete(ctx context.Context, c client.WithWatch, key client.ObjectKey) error {
	w, err := c.Watch(ctx, &batchv1.JobList{}, client.InNamespace(key.Namespace), client.MatchingFields{metav1.ObjectNameField: key.Name})
	if err != nil {
		return err
	}
	defer w.Stop()
	for event := range w.ResultChan() {
		if job, ok := event.Object.(*batchv1.Job); ok && job.Status.CompletionTime != nil {
			return nil
		}
	}
	return errors.Join(fmt.Errorf("the watch of Job %s ended", key), ctx.Err())
}

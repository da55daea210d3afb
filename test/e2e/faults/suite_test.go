// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

// Package faults tests the operator while something fails: killed processes, lost clusters,
// rejected requests. It checks the resulting state, conditions, alerts and dashboards.
package faults

import (
	"context"
	"flag"
	"fmt"
	"os"
	"testing"
	"time"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

var lab *harness.Lab

func TestMain(m *testing.M) {
	// The cases of TestEveryReasonIsReached mostly wait, so many of them run in parallel. The other
	// parallel tests start no more subtests than may run at once.
	if err := flag.Set("test.parallel", "20"); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	// API servers can send warnings. Without a logger, controller-runtime
	// prints a stack trace for the first one.
	log.SetLogger(logr.Discard())
	os.Exit(harness.Main(m, harness.Options{Targets: 2}, &lab))
}

// cleanupTimeout is the limit for the API requests of one cleanup.
const cleanupTimeout = 30 * time.Second

// createNamespace creates a namespace on the hub and on the given targets. At the end of the test,
// it deletes the namespace with all objects in it.
//
// Tests must call it before they start an operator. The operator then stops before the cleanup, and
// cannot add finalizers again.
func createNamespace(t *testing.T, name string, targets ...*harness.Cluster) {
	t.Helper()
	t.Cleanup(func() {
		deleteNamespace(t, lab.Hub, name, &v1alpha1.CinderList{}, &v1alpha1.CinderBackendList{}, &v1alpha1.CinderBackupBackendList{})
		for _, c := range targets {
			if c != lab.Hub {
				deleteNamespace(t, c, name)
			}
		}
	})
	lab.Namespace(t, name, targets...)
}

// deleteNamespace deletes a namespace and the objects in it that have a kind of a Cinder's children
// or a kind in more. Kubernetes would delete them some seconds later. Until then, the operator of
// the next test would count them as orphans.
func deleteNamespace(t *testing.T, on *harness.Cluster, name string, more ...client.ObjectList) {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), cleanupTimeout)
	defer cancel()
	// After this, controllers cannot create new objects in the namespace.
	err := on.Client.Delete(ctx, &corev1.Namespace{Name: name})
	if client.IgnoreNotFound(err) != nil {
		t.Errorf("delete namespace %s on %s: %v", name, on.Name, err)
	}
	for _, list := range append(more, harness.ChildLists()...) {
		if err := deleteAll(ctx, on, list, name); err != nil {
			t.Error(err)
		}
	}
}

// deleteAll deletes the objects of one kind in a namespace. It also removes their finalizers.
func deleteAll(ctx context.Context, on *harness.Cluster, list client.ObjectList, namespace string) error {
	if err := on.Client.List(ctx, list, client.InNamespace(namespace)); err != nil {
		return fmt.Errorf("list %T in %s on %s: %w", list, namespace, on.Name, err)
	}
	return meta.EachListItem(list, func(o runtime.Object) error {
		obj, ok := o.(client.Object)
		if !ok {
			return fmt.Errorf("%T is no API object", o)
		}
		err := on.Client.Delete(ctx, obj, client.PropagationPolicy(metav1.DeletePropagationBackground))
		if err == nil {
			err = on.Client.Patch(ctx, obj, client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"finalizers":null}}`)))
		}
		if client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("delete %T %s on %s: %w", obj, client.ObjectKeyFromObject(obj), on.Name, err)
		}
		return nil
	})
}

// createTemporary creates an object and deletes it at the end of the test. Objects in a namespace of
// createNamespace do not need it.
func createTemporary(t *testing.T, on *harness.Cluster, obj client.Object) {
	t.Helper()
	on.Create(t, obj)
	t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), cleanupTimeout)
		defer cancel()
		if err := on.Client.Delete(ctx, obj); client.IgnoreNotFound(err) != nil {
			t.Errorf("delete %T %s on %s: %v", obj, client.ObjectKeyFromObject(obj), on.Name, err)
		}
	})
}

// setJobEnd sets how the Jobs with the given name end, until the end of the test. end are flags of
// the lab's command job-end.
func setJobEnd(t *testing.T, on *harness.Cluster, namespace, job string, end ...string) {
	t.Helper()
	args := []string{"job-end", on.Name, "--namespace", namespace, "--job", job}
	lab.Run(t, append(args, end...)...)
	t.Cleanup(func() { lab.Run(t, append(args, "--clear")...) })
}

// targetCluster returns the key of the TargetCluster that the operator creates for a registration.
func targetCluster(registration string) *v1alpha1.TargetCluster {
	return &v1alpha1.TargetCluster{Name: registration, Namespace: harness.ClustersNamespace}
}

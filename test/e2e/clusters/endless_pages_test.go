// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package clusters

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// The informers of the cluster are synchronised. Only the lists that the operator reads to delete
// children and to count orphans have endless pages.
func TestDeletion_EndlessPagesBlockNoWorker(t *testing.T) {
	// freed is how long one deletion may hold the only worker.
	const freed = 75 * time.Second
	home, edge := lab.Targets["edge-1"], lab.Targets["edge-2"]
	ns := lab.Namespace(t, "endless", home, edge)
	proxy := edge.Proxy(t)
	lab.Register(t, "home", home)
	lab.Register(t, "edge", edge, harness.With(proxy.Kubeconfig(t)))
	op := lab.StartOperator(t, append([]string{"--max-concurrent-reconciles=1"}, quickProbes...)...)
	fine, doomed := harness.Cinder(ns, "fine", "home"), harness.Cinder(ns, "doomed", "edge")
	lab.Deploy(t, fine)
	lab.Deploy(t, doomed)
	lab.WaitReady(t, harness.ReadyTimeout, fine)
	lab.WaitReady(t, harness.ReadyTimeout, doomed)

	var pages atomic.Int64
	proxy.Override(func(w http.ResponseWriter, r *http.Request) bool {
		if r.Method != http.MethodGet || isWatch(r) || r.URL.Query().Get("limit") == "" || !strings.Contains(r.Header.Get("Accept"), "as=PartialObjectMetadataList") {
			return false
		}
		setJSON(w)
		_, _ = fmt.Fprintf(w, `{"kind":"PartialObjectMetadataList","apiVersion":"meta.k8s.io/v1","metadata":{"resourceVersion":"1","continue":"%d"},"items":[]}`, pages.Add(1))
		return true
	})
	lab.Hub.Delete(t, doomed.DeepCopy())
	harness.Eventually(t, harness.ReadyTimeout, "the operator reads a list", func(context.Context) error {
		if pages.Load() == 0 {
			return errors.New("it requested no page")
		}
		return nil
	})
	began := time.Now()
	expectRepair(t, home, fine, freed)
	t.Logf("the worker was free after %s", time.Since(began).Round(time.Millisecond))
	harness.Eventually(t, freed, "the Cinder reports why it still exists", func(ctx context.Context) error {
		if err := lab.Hub.Client.Get(ctx, keyOf(doomed), doomed); err != nil {
			return err
		}
		c := meta.FindStatusCondition(doomed.Status.Conditions, v1alpha1.ConditionSecretsReady)
		if c == nil || !strings.Contains(c.Message, "the lists of the cluster exceed the operator's limits") {
			return fmt.Errorf("%s is %+v", v1alpha1.ConditionSecretsReady, c)
		}
		return nil
	})
	t.Logf("the operator read %d pages", pages.Load())
	if n := heapInUse(t, op); harness.Soak() && n > maxHeap {
		t.Errorf("the operator's heap has %.0f MiB, want at most %d", n, maxHeap)
	}
	proxy.Override(nil)
	lab.Hub.WaitGone(t, 2*harness.ReadyTimeout, doomed)
	edge.WaitNoChildren(t, harness.ReadyTimeout, doomed)
}

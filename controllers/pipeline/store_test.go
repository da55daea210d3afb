// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package pipeline

import (
	"context"
	"errors"
	"testing"

	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"c5c3.io/cinder-operator/test/testutil/testenv"
)

// storeFixture is a Store for one object on a real API server. A copy of the object stands in for
// the cache, because a test cannot choose the versions that a real cache shows.
type storeFixture struct {
	*testing.T
	api   client.Client
	store *Store
	key   client.ObjectKey
	// cached is what the cache shows; nil after the deletion.
	cached *policyv1.PodDisruptionBudget
	// liveReads counts the reads from the API server.
	liveReads int
	// readErr replaces the response to such a read, and writeErr the response to a write.
	readErr, writeErr error
}

func newStoreFixture(t *testing.T, api client.WithWatch) *storeFixture {
	t.Helper()
	f := &storeFixture{T: t, api: api}
	f.cached = &policyv1.PodDisruptionBudget{GenerateName: "store-", Namespace: "default"}
	f.must(api.Create(t.Context(), f.cached))
	f.key = client.ObjectKeyFromObject(f.cached)
	cache := interceptor.NewClient(api, interceptor.Funcs{
		Get: func(_ context.Context, _ client.WithWatch, key client.ObjectKey, obj client.Object, _ ...client.GetOption) error {
			if f.cached == nil {
				return apierrors.NewNotFound(policyv1.Resource("poddisruptionbudgets"), key.Name)
			}
			f.cached.DeepCopyInto(obj.(*policyv1.PodDisruptionBudget))
			return nil
		},
		SubResourcePatch: func(ctx context.Context, _ client.Client, _ string, obj client.Object, patch client.Patch, _ ...client.SubResourcePatchOption) error {
			return errors.Join(api.Status().Patch(ctx, obj, patch), f.writeErr)
		},
	})
	f.store = NewStore(cache, interceptor.NewClient(api, interceptor.Funcs{
		Get: func(ctx context.Context, _ client.WithWatch, key client.ObjectKey, obj client.Object, _ ...client.GetOption) error {
			f.liveReads++
			return errors.Join(api.Get(ctx, key, obj), f.readErr)
		},
	}))
	return f
}

func (f *storeFixture) must(err error) {
	f.Helper()
	if err != nil {
		f.Fatal(err)
	}
}

func (f *storeFixture) get() (*policyv1.PodDisruptionBudget, error) {
	pdb := &policyv1.PodDisruptionBudget{}
	return pdb, f.store.Get(f.Context(), f.key, pdb)
}

// write runs a pass that sets the conditions with the given types, and removes all others.
func (f *storeFixture) write(types ...string) error {
	f.Helper()
	pdb, err := f.get()
	f.must(err)
	status := NewStatusWriter(pdb, pdbConditions)
	pdb.Status.Conditions = nil
	for _, typ := range types {
		SetTrue(&pdb.Status.Conditions, 1, typ, "Fine", "")
	}
	return status.Write(f.Context(), f.store, pdb)
}

func (f *storeFixture) syncCache() {
	f.Helper()
	f.must(f.api.Get(f.Context(), f.key, f.cached))
}

// expect reads the object, and checks its number of conditions and the requests of this read.
func (f *storeFixture) expect(conditions, liveReads int) {
	f.Helper()
	f.liveReads = 0
	pdb, err := f.get()
	f.must(err)
	if len(pdb.Status.Conditions) != conditions || f.liveReads != liveReads {
		f.Errorf("got %d conditions with %d requests, want %d with %d", len(pdb.Status.Conditions), f.liveReads, conditions, liveReads)
	}
}

func TestStore_NeverReturnsAStatusOlderThanTheLastWrite(t *testing.T) {
	api := testenv.Start(t, &testenv.Server{}).Client
	broken := errors.New("the connection broke")
	for name, test := range map[string]func(f *storeFixture){
		"a current cache needs no request": func(f *storeFixture) {
			f.expect(0, 0)
			f.must(f.write("A"))
			f.syncCache()
			f.expect(1, 0)
		},
		"the API server is asked until the cache is current": func(f *storeFixture) {
			f.must(f.write("A"))
			f.expect(1, 1)
			f.syncCache()
			f.must(f.write())
			f.expect(0, 1)
			f.expect(0, 1)
			f.syncCache()
			f.expect(0, 0)
		},
		"a later change by somebody else costs one request": func(f *storeFixture) {
			f.must(f.write("A"))
			f.syncCache()
			f.cached.Labels = map[string]string{"changed": "yes"}
			f.must(f.api.Update(f.Context(), f.cached))
			f.expect(1, 1)
			f.expect(1, 0)
		},
		"a write whose response was lost is seen": func(f *storeFixture) {
			f.writeErr = broken
			if err := f.write("A"); !errors.Is(err, broken) {
				f.Fatalf("the write returned %v", err)
			}
			f.expect(1, 1)
		},
		"a failed read is an error": func(f *storeFixture) {
			f.must(f.write("A"))
			f.readErr = broken
			if _, err := f.get(); !errors.Is(err, broken) {
				f.Errorf("the read returned %v", err)
			}
			f.readErr = nil
			f.expect(1, 1)
		},
		"a deleted object is forgotten": func(f *storeFixture) {
			f.must(f.write("A"))
			f.must(f.api.Delete(f.Context(), f.cached))
			for _, f.cached = range []*policyv1.PodDisruptionBudget{f.cached, nil} {
				if _, err := f.get(); !apierrors.IsNotFound(err) {
					f.Errorf("the read returned %v", err)
				}
			}
			if _, ok := f.store.latest.Load(f.key); ok {
				f.Error("the Store still has an entry")
			}
		},
	} {
		t.Run(name, func(t *testing.T) { test(newStoreFixture(t, api)) })
	}
}

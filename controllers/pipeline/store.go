// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package pipeline

import (
	"context"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// storeTimeout is the deadline of one call of a Store to the API server.
const storeTimeout = 10 * time.Second

// Store reads the custom resources of one kind and writes their status. Get never returns an
// object that is older than the last status that the Store wrote.
//
// The cache alone does not promise that. A pass may compute the same status as an outdated copy has,
// and write nothing. The API server would then keep a wrong status, because a change of the status
// starts no pass.
//
// Calls for different objects may run at the same time. Calls for one object must not.
type Store struct {
	client    client.Client
	apiReader client.Reader
	// latest maps the key of an object to the last resourceVersion that the API server returned. It is
	// empty after a failed write. An object without an entry is read from the cache.
	latest sync.Map
}

// NewStore returns a Store. c reads from the cache, and apiReader reads from the API server.
func NewStore(c client.Client, apiReader client.Reader) *Store {
	return &Store{client: c, apiReader: apiReader}
}

// Get reads an object from the cache, or from the API server if the cached copy may be outdated.
func (s *Store) Get(ctx context.Context, key client.ObjectKey, obj client.Object) error {
	if err := s.client.Get(ctx, key, obj); err != nil {
		if apierrors.IsNotFound(err) {
			s.latest.Delete(key)
		}
		return err
	}
	cached := obj.GetResourceVersion()
	latest, ok := s.latest.Load(key)
	if ok && latest != cached {
		// Do not ask which version is higher, as the MutationCache of client-go does: after a restore
		// of etcd, the numbers go back.
		ctx, cancel := context.WithTimeout(ctx, storeTimeout)
		defer cancel()
		if err := s.apiReader.Get(ctx, key, obj); err != nil {
			return err
		}
	}
	if obj.GetResourceVersion() == cached {
		s.latest.Delete(key)
	} else {
		s.latest.Store(key, obj.GetResourceVersion())
	}
	return nil
}

// patchStatus patches the status of obj, and overwrites obj with the response.
func (s *Store) patchStatus(ctx context.Context, obj client.Object, patch client.Patch) error {
	key := client.ObjectKeyFromObject(obj)
	ctx, cancel := context.WithTimeout(ctx, storeTimeout)
	defer cancel()
	if err := s.client.Status().Patch(ctx, obj, patch); err != nil {
		// The version is unknown now: a write can be stored although its response is lost.
		s.latest.Store(key, "")
		return err
	}
	s.latest.Store(key, obj.GetResourceVersion())
	return nil
}

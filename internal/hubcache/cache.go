// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package hubcache

import (
	"context"
	"errors"
	"sync/atomic"

	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/cache"
)

// New is the NewCache function of the manager. A read of a kind that no controller watches fails,
// so that it cannot load all objects of this kind by mistake.
func New(cfg *rest.Config, opts cache.Options) (cache.Cache, error) {
	opts.ReaderFailOnMissingInformer = true
	opts.DefaultTransform = cache.TransformStripManagedFields()
	c, err := cache.New(cfg, opts)
	if err != nil {
		return nil, err
	}
	return &hubCache{Cache: c}, nil
}

type hubCache struct {
	cache.Cache
	// synced is true after the first successful WaitForCacheSync.
	synced atomic.Bool
}

// WaitForCacheSync implements cache.Cache. If ctx is cancelled after the cache was synchronised
// once, it returns true, because a stop is no failure to synchronise. If it returned false, the
// controller would print its source in an error message while a goroutine of the source still
// changes it: a data race.
func (c *hubCache) WaitForCacheSync(ctx context.Context) bool {
	if !c.Cache.WaitForCacheSync(ctx) {
		return errors.Is(ctx.Err(), context.Canceled) && c.synced.Load()
	}
	c.synced.Store(true)
	return true
}

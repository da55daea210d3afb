// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package probes

import (
	"context"
	"sync"

	"golang.org/x/sync/semaphore"
)

// semaphores are one semaphore for each key, which exists while somebody uses it. Those who
// wait for one are served in order.
type semaphores struct {
	// limit is how many hold one semaphore at a time.
	limit int64

	mu   sync.Mutex // guards used; never held while waiting
	used map[semaphoreKey]*sharedSemaphore
}

type semaphoreKey struct{ cluster, namespace string }

type sharedSemaphore struct {
	*semaphore.Weighted
	// users hold it or wait for it.
	users int
}

// acquire returns the function that releases the semaphore. It fails only when ctx ends.
func (s *semaphores) acquire(ctx context.Context, key semaphoreKey) (release func(), err error) {
	one := s.join(key)
	if err := one.Acquire(ctx, 1); err != nil {
		s.leave(key, one)
		return nil, err
	}
	return func() {
		one.Release(1)
		s.leave(key, one)
	}, nil
}

func (s *semaphores) join(key semaphoreKey) *sharedSemaphore {
	s.mu.Lock()
	defer s.mu.Unlock()
	one := s.used[key]
	if one == nil {
		one = &sharedSemaphore{Weighted: semaphore.NewWeighted(s.limit)}
		if s.used == nil {
			s.used = map[semaphoreKey]*sharedSemaphore{}
		}
		s.used[key] = one
	}
	one.users++
	return one
}

func (s *semaphores) leave(key semaphoreKey, one *sharedSemaphore) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if one.users--; one.users == 0 {
		delete(s.used, key)
	}
}

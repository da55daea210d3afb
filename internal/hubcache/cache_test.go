// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package hubcache

import (
	"context"
	"testing"
	"time"

	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/cache"
)

// If the cache returned false here, a controller that stops while it starts would report an error.
func TestWaitForCacheSync_DistinguishesShutdownFromTimeout(t *testing.T) {
	c, err := New(&rest.Config{}, cache.Options{}) // without informers it calls no API server
	if err != nil {
		t.Fatal(err)
	}
	cancelled, cancel := context.WithCancel(t.Context())
	cancel()
	expired, cancel := context.WithDeadline(t.Context(), time.Now().Add(-time.Second))
	defer cancel()
	// If the start and the end have both happened, the cache picks one of two branches at random.
	const tries = 50
	for range tries {
		if c.WaitForCacheSync(cancelled) {
			t.Fatal("a cache that never ran says it has synced")
		}
	}

	ctx, stop := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- c.Start(ctx) }()
	if !c.WaitForCacheSync(t.Context()) {
		t.Fatal("the cache did not sync")
	}
	for range tries {
		if !c.WaitForCacheSync(cancelled) {
			t.Fatal("a synced cache says otherwise once the wait is cancelled")
		}
	}
	failed := false
	for range tries {
		failed = failed || !c.WaitForCacheSync(expired)
	}
	if !failed {
		t.Error("a wait whose time is over answers as one that is cancelled")
	}
	stop()
	if err := <-ended; err != nil {
		t.Error(err)
	}
}

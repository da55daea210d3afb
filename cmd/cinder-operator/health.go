// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"sync/atomic"

	"sigs.k8s.io/controller-runtime/pkg/healthz"
	"sigs.k8s.io/controller-runtime/pkg/manager"
)

// started is a readiness check. It succeeds once the caches of the hub are synced, because the
// manager starts this runnable after its caches.
type started struct{ atomic.Bool }

func (s *started) Start(ctx context.Context) error {
	s.Store(true)
	<-ctx.Done()
	return nil
}

// NeedLeaderElection implements manager.LeaderElectionRunnable. It returns false because a standby
// replica must become ready too.
func (s *started) NeedLeaderElection() bool { return false }

func (s *started) check(*http.Request) error {
	if !s.Load() {
		return errors.New("the caches of the hub are not synced yet")
	}
	return nil
}

// addHealth adds the checks of /healthz and /readyz. /healthz succeeds while the process runs.
// /readyz succeeds once the caches of the hub are synced. Neither checks target clusters: a restart
// of the operator does not repair an unreachable cluster.
func addHealth(mgr manager.Manager, s *started) error {
	if err := mgr.Add(s); err != nil {
		return fmt.Errorf("set up readiness: %w", err)
	}
	if err := mgr.AddHealthzCheck("ping", healthz.Ping); err != nil {
		return fmt.Errorf("set up /healthz: %w", err)
	}
	if err := mgr.AddReadyzCheck("hub", s.check); err != nil {
		return fmt.Errorf("set up /readyz: %w", err)
	}
	return nil
}

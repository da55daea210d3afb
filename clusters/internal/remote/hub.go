// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package remote

import (
	"context"
	"fmt"
	"net/http"
	"time"

	"k8s.io/client-go/rest"

	"c5c3.io/cinder-operator/clusters/internal/registration"
	"c5c3.io/cinder-operator/clusters/internal/retry"
	"c5c3.io/cinder-operator/clusters/internal/transport"
)

// NewHub returns the connection to the hub. The operator trusts the hub, so this connection has no
// limits. It is never probed or replaced.
func NewHub(cfg *rest.Config, httpClient *http.Client, opts *Options) (*Connection, error) {
	server, _, err := rest.DefaultServerUrlFor(cfg)
	if err != nil {
		return nil, fmt.Errorf("address of the hub: %w", err)
	}
	c := newConnection(context.Background(), "", &registration.Registration{Endpoint: transport.Endpoint{Server: server, CA: cfg.CAData}}, opts)
	c.httpClient = httpClient
	return c, c.newCache("", cfg, 0, func(string) bool { return true })
}

// RunHub runs the caches of the hub and repeats the discovery until ctx ends. The hub can be used
// as soon as Synced returns true.
func (c *Connection) RunHub(ctx context.Context) {
	defer c.running.Wait()
	c.running.Go(func() { c.Run(ctx) })
	backoff := retry.NewBackoff(c.opts.RetryMin, c.opts.RetryMax)
	for pause := time.Duration(0); retry.Wait(ctx, pause, c.probeRequested); {
		if err := c.refreshHub(ctx); err == nil {
			backoff.Reset()
			pause = c.opts.ProbeInterval * time.Duration(c.opts.DiscoverEvery)
		} else if ctx.Err() == nil {
			c.log.Error(err, "Updating the hub's caches failed")
			pause = backoff.Next()
		}
		retry.Wait(ctx, c.opts.RetryMin, nil) // requests for a discovery must not make a busy loop
	}
}

func (c *Connection) refreshHub(ctx context.Context) error {
	err := c.callWithDeadline(ctx, func(ctx context.Context) error { return c.Discover(ctx, c.reg.Server) })
	if err != nil || c.Synced() {
		return err
	}
	if c.uid, err = c.readUID(ctx); err != nil {
		return err
	}
	defer c.NotifyChanged()
	return c.waitForCaches(ctx)
}

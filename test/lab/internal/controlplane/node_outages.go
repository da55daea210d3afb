// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package controlplane

import (
	"context"
	"errors"
)

// CutOffNode takes the network from a real node. Its pods go on.
func (c *Cluster) CutOffNode(ctx context.Context, name string) error {
	return c.onNode(ctx, "cut off", name, func(env []string) error {
		return c.unplug(ctx, name, env)
	})
}

// SwitchOffNode ends a real node and its pods. As after a loss of power, no peer sees a connection close.
func (c *Cluster) SwitchOffNode(ctx context.Context, name string) error {
	return c.onNode(ctx, "switch off", name, func(env []string) error {
		if err := c.unplug(ctx, name, env); err != nil {
			return err
		}
		return errors.Join(c.stop(ctx, name), c.runNodeScript(ctx, "clean", env))
	})
}

// BringBackNode connects or starts a real node, and waits until Kubernetes shows it as ready.
func (c *Cluster) BringBackNode(ctx context.Context, name string) error {
	return c.onNode(ctx, "bring back", name, func(env []string) error {
		if err := c.startNodeProcess(ctx, name, "connect", "run", env); err != nil {
			return err
		}
		if err := c.runNodeScript(ctx, "plug", env); err != nil {
			return err
		}
		return c.awaitNode(ctx, name, name)
	})
}

func (c *Cluster) unplug(ctx context.Context, name string, env []string) error {
	if p := c.process(name); p == nil || !p.Running() {
		return nil
	}
	return c.runNodeScript(ctx, "unplug", env)
}

func (c *Cluster) onNode(ctx context.Context, verb, name string, operation func(env []string) error) error {
	return c.exclusively(ctx, verb+" "+name+" of", func() error {
		for _, n := range c.opts.RealNodes.list() {
			if n.name == name {
				return operation(c.nodeEnv(n))
			}
		}
		return errors.New("the cluster has no real node of that name; `lab status` lists the nodes")
	})
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package remote

import (
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/clusters/internal/transport"
	"c5c3.io/cinder-operator/clusters/target"
)

// The UID of the namespace kube-system identifies a cluster. The operator reads it when it connects,
// with each probe, and when a caller asks with CheckIdentity.

func systemUID(ctx context.Context, reader client.Reader) (types.UID, error) {
	ns := &corev1.Namespace{}
	if err := reader.Get(ctx, client.ObjectKey{Name: metav1.NamespaceSystem}, ns); err != nil {
		return "", fmt.Errorf("get Namespace %s: %w", metav1.NamespaceSystem, err)
	}
	return ns.UID, nil
}

// readUID returns the UID of the cluster, or the fallback UID if kube-system is forbidden or absent.
func (c *Connection) readUID(ctx context.Context) (types.UID, error) {
	ctx, cancel := context.WithTimeoutCause(ctx, c.opts.CallTimeout, transport.ErrDeadline)
	defer cancel()
	uid, err := systemUID(ctx, c.Plain)
	if apierrors.IsForbidden(err) || apierrors.IsNotFound(err) {
		return c.fallbackUID(), nil
	}
	return uid, err
}

func (c *Connection) fallbackUID() types.UID {
	return target.FallbackUID(c.reg.Server.String(), c.reg.CA)
}

// verifyClusterID returns ErrAnotherCluster if the server address now leads to a cluster with another
// UID. A DNS name or a load balancer can change at any time.
func (c *Connection) verifyClusterID(ctx context.Context, reader client.Reader) error {
	if c.IsHub() || target.IsFallbackUID(c.uid) {
		return nil
	}
	switch uid, err := systemUID(ctx, reader); {
	case apierrors.IsForbidden(err):
		return nil // the account has lost the permission, and it is probably the same cluster
	case err == nil && uid != c.uid:
		return transport.ErrAnotherCluster
	default:
		return err // also NotFound: a cluster without kube-system is probably a new one
	}
}

// probe checks that the API server is ready and still belongs to the same cluster.
func (c *Connection) probe(ctx context.Context) error {
	if err := c.probeReadiness(ctx); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeoutCause(ctx, c.opts.ProbeTimeout, transport.ErrDeadline)
	defer cancel()
	return c.verifyClusterID(ctx, c.Plain)
}

// canReadUIDNow reports whether the account has got the permission to read the UID since the
// connection was made.
func (c *Connection) canReadUIDNow(ctx context.Context) bool {
	if !target.IsFallbackUID(c.uid) {
		return false
	}
	uid, err := c.readUID(ctx)
	return err == nil && uid != c.uid
}

// CheckIdentity implements target.Target.
func (c *Connection) CheckIdentity(ctx context.Context) error {
	err := c.verifyClusterID(ctx, c.APIReader())
	if errors.Is(err, transport.ErrAnotherCluster) {
		c.requestProbe()
		return target.Connecting(c.Name(), target.CauseConnecting, err.Error(), err)
	}
	return err
}

// UID implements target.Target.
func (c *Connection) UID() types.UID { return c.uid }

// HasUID implements target.Target.
func (c *Connection) HasUID(uid types.UID) bool { return uid == c.uid || uid == c.fallbackUID() }

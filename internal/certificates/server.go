// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package certificates

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"sync/atomic"
	"time"

	"github.com/go-logr/logr"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/fields"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
)

// Certificate serves the TLS certificate of the webhooks. It has no certificate until it has read
// the Secret.
type Certificate struct {
	opts   Options
	log    logr.Logger
	served atomic.Pointer[served]
	// changed wakes the rotator. One buffered signal is enough, because the rotator checks
	// everything.
	changed chan struct{}
}

// New returns the Certificate of an installation. Pass its method Configure to the webhook server
// before the manager is created, and then call SetupWithManager.
func New(opts Options) (*Certificate, error) {
	if opts.Namespace == "" || opts.Name == "" {
		return nil, errors.New("certificates: namespace and name are required")
	}
	return &Certificate{opts: opts.withDefaults(), log: logr.Discard(), changed: make(chan struct{}, 1)}, nil
}

// served has the certificate of the Secret in newest. Until switchAt, the server presents previous
// instead, a certificate of a previous CA. previous is nil if the new one is served at once.
type served struct {
	newest, previous *tls.Certificate
	switchAt         time.Time
}

// current returns the certificate to present now, or nil if there is none.
func (c *Certificate) current() *tls.Certificate {
	if all := c.served.Load().all(); len(all) > 0 {
		return all[0]
	}
	return nil
}

// all returns the certificate to present now, followed by the one that replaces it later, if any.
func (s *served) all() []*tls.Certificate {
	switch {
	case s == nil:
		return nil
	case s.previous != nil && time.Now().Before(s.switchAt):
		return []*tls.Certificate{s.previous, s.newest}
	}
	return []*tls.Certificate{s.newest}
}

// Configure makes a TLS server present the current certificate in each TLS handshake.
func (c *Certificate) Configure(config *tls.Config) {
	config.MinVersion = tls.VersionTLS12
	config.GetCertificate = func(*tls.ClientHelloInfo) (*tls.Certificate, error) {
		if current := c.current(); current != nil {
			return current, nil
		}
		return nil, fmt.Errorf("there is no certificate in Secret %s/%s yet", c.opts.Namespace, c.opts.SecretName())
	}
}

// Check is a readiness check. It fails while there is no certificate, or the current one has
// expired.
func (c *Certificate) Check(*http.Request) error {
	current := c.current()
	switch {
	case current == nil:
		return fmt.Errorf("there is no certificate in Secret %s/%s yet", c.opts.Namespace, c.opts.SecretName())
	case time.Now().After(current.Leaf.NotAfter):
		return fmt.Errorf("the certificate in Secret %s/%s has expired", c.opts.Namespace, c.opts.SecretName())
	}
	return nil
}

// SetupWithManager watches the Secret on every replica. With the option Rotate, it also starts the
// rotator on the leader.
func (c *Certificate) SetupWithManager(mgr manager.Manager) error {
	c.log = mgr.GetLogger().WithName("webhook-certificates")
	objects := []client.Object{&corev1.Secret{}}
	byObject := map[client.Object]cache.ByObject{
		// The field selector limits the watch to one Secret, so that the operator needs the right
		// to read only this Secret.
		objects[0]: {Namespaces: map[string]cache.Config{c.opts.Namespace: {FieldSelector: named(c.opts.SecretName())}}},
	}
	if c.opts.Rotate && !c.opts.WithoutWebhooks {
		for _, obj := range []client.Object{
			&admissionregistrationv1.ValidatingWebhookConfiguration{}, &admissionregistrationv1.MutatingWebhookConfiguration{},
		} {
			objects = append(objects, obj)
			byObject[obj] = cache.ByObject{Field: named(c.opts.Name)}
		}
	}
	informers, err := cache.New(mgr.GetConfig(), cache.Options{
		Scheme: mgr.GetScheme(), Mapper: mgr.GetRESTMapper(), HTTPClient: mgr.GetHTTPClient(), ByObject: byObject,
	})
	if err != nil {
		return fmt.Errorf("set up the watch of the webhook certificate: %w", err)
	}
	for _, obj := range objects {
		informer, err := informers.GetInformer(context.Background(), obj, cache.BlockUntilSynced(false))
		if err != nil {
			return fmt.Errorf("watch %T for the webhook certificate: %w", obj, err)
		}
		if _, err := informer.AddEventHandler(toolscache.ResourceEventHandlerFuncs{
			AddFunc:    c.onEvent,
			UpdateFunc: func(_, obj any) { c.onEvent(obj) },
			DeleteFunc: c.onEvent,
		}); err != nil {
			return fmt.Errorf("watch %T for the webhook certificate: %w", obj, err)
		}
	}
	if err := mgr.Add(replicaCache{informers}); err != nil {
		return fmt.Errorf("set up the watch of the webhook certificate: %w", err)
	}
	if !c.opts.Rotate {
		return nil
	}
	r := &rotator{Certificate: c, reader: mgr.GetAPIReader(), writer: mgr.GetClient()}
	if err := mgr.Add(r); err != nil {
		return fmt.Errorf("set up the rotation of the webhook certificate: %w", err)
	}
	return nil
}

func named(name string) fields.Selector { return fields.OneTermEqualSelector("metadata.name", name) }

// onEvent handles an event of a watched object: it serves the certificate of a Secret, and wakes the
// rotator. If the Secret is being deleted or has no usable certificate, the last certificate stays
// in use.
func (c *Certificate) onEvent(obj any) {
	if secret, ok := obj.(*corev1.Secret); ok && secret.DeletionTimestamp == nil {
		if pair, err := keyPair(secret); err != nil {
			// Do not log the error: it may quote the content of the Secret.
			c.log.Info("the Secret has no valid certificate and key", "secret", client.ObjectKeyFromObject(secret))
		} else {
			c.serve(pair, secret.Data[keyPrevious])
		}
	}
	select {
	case c.changed <- struct{}{}:
	default:
	}
}

// keyPair returns the certificate in a Secret with its chain and its private key.
func keyPair(secret *corev1.Secret) (*tls.Certificate, error) {
	pair, err := tls.X509KeyPair(secret.Data[corev1.TLSCertKey], secret.Data[corev1.TLSPrivateKeyKey])
	if err != nil {
		return nil, err
	}
	if pair.Leaf == nil {
		pair.Leaf, err = x509.ParseCertificate(pair.Certificate[0])
	}
	return &pair, err
}

// serve starts to present a certificate. If the current certificate is valid and belongs to a
// previous CA, it stays in use for the time Settle, until every API server has read the new CA. The
// informer delivers the events of the Secret one after the other, so no other goroutine replaces
// c.served at the same time.
func (c *Certificate) serve(pair *tls.Certificate, previous []byte) {
	next, last, now := &served{newest: pair}, c.served.Load(), time.Now()
	if last != nil && slices.EqualFunc(last.newest.Certificate, pair.Certificate, bytes.Equal) {
		return
	}
	authorities := parsePEM(previous)
	// Prefer the certificate that is presented now. If the last handover has not ended, some API
	// servers may not know the CA of last.newest yet.
	for _, old := range last.all() {
		if signedBy(old, authorities, now) {
			next.previous, next.switchAt = old, now.Add(c.opts.Timing.Settle)
			break
		}
	}
	c.served.Store(next)
}

// replicaCache runs a cache on every replica, not only on the leader.
type replicaCache struct{ cache.Cache }

// NeedLeaderElection implements manager.LeaderElectionRunnable.
func (replicaCache) NeedLeaderElection() bool { return false }

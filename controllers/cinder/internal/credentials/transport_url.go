// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package credentials

import (
	"context"
	"fmt"
	"net"
	"slices"
	"strings"

	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/inputs"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/controllers/cinder/internal/sharing"
	"c5c3.io/cinder-operator/internal/address"
	"c5c3.io/cinder-operator/internal/advice"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/urls"
)

// messageBus names the broker in the warning about its password.
const messageBus = "the message bus"

// TransportURL renders the transport URL into a Secret, and finds the ports that the
// NetworkPolicy must allow. While a part is missing, the services keep the URL that they have.
func (s *Steps) TransportURL(ctx context.Context, p *pass.Pass) (ctrl.Result, error) {
	const reason = v1alpha1.ReasonWaitingForMessagingCredentials
	last, err := inputs.Copy(ctx, p, render.TransportURLName(p.Cinder.Name), render.KeyTransportURL)
	if err != nil {
		return ctrl.Result{}, err
	}
	raw, message, err := s.transportURL(ctx, p)
	if err == nil && message == "" {
		message, err = holdNewVhost(ctx, p, last, raw)
	}
	switch {
	case err != nil:
		return ctrl.Result{}, err
	case message != "" && last == "":
		return inputs.Wait(p, reason, message)
	case message != "":
		inputs.UseCopy(p, reason, message)
		raw = last
	}
	transport, _ := urls.ParseTransport(raw) // no other URL gets past holdNewVhost, or into the copy
	digests := vhostDigests(p, transport)
	derived := pass.DerivedSecret(p.Cinder, render.TransportURLName(p.Cinder.Name), map[string][]byte{render.KeyTransportURL: []byte(urls.EscapeEnv(raw))})
	if _, err := pass.Apply(ctx, p, derived); err != nil {
		return ctrl.Result{}, err
	}
	if s.sharedVhost, err = sharing.Vhost.Report(ctx, p, digests...); err != nil {
		return ctrl.Result{}, err
	}
	if p.Facts.TransportURLHash, err = p.Digest(ctx, raw); err != nil {
		return ctrl.Result{}, err
	}
	p.Facts.BrokerPort = transport.Port
	p.Facts.BrokerPorts = transport.Ports
	return ctrl.Result{}, nil
}

// holdNewVhost keeps a Cinder from the virtual host of another one, unless its services have run with it. Their last URL
// says so, because a rebuilt hub has no status. If that is lost too, nothing may keep them from starting again.
func holdNewVhost(ctx context.Context, p *pass.Pass, last, next string) (string, error) {
	transport, err := urls.ParseTransport(next)
	if err != nil {
		return "the URL of the message bus: " + err.Error(), nil //nolint:nilerr // a problem of the Secret
	}
	used, _ := urls.ParseTransport(last)
	digests := vhostDigests(p, transport)
	isLost := last == "" && p.Cinder.Status.InstalledRelease != ""
	if isLost || slices.ContainsFunc(vhostDigests(p, used), func(d string) bool { return slices.Contains(digests, d) }) {
		return "", nil
	}
	return sharing.Vhost.Hold(ctx, p, digests...)
}

// transportURL returns the URL of the message broker. The message says what is missing.
func (s *Steps) transportURL(ctx context.Context, p *pass.Pass) (raw, message string, err error) {
	if p.Cinder.Spec.Messaging.ClusterRef != nil {
		return s.managedTransportURL(ctx, p)
	}
	return s.brownfieldTransportURL(ctx, p)
}

// brownfieldTransportURL reads the URL from the Secret of the user, and checks that oslo.messaging
// would parse it the same way.
func (s *Steps) brownfieldTransportURL(ctx context.Context, p *pass.Pass) (raw, message string, err error) {
	ref := p.Cinder.Spec.Messaging.SecretRef
	if ref == nil {
		return "", "spec.messaging names neither clusterRef nor secretRef", nil
	}
	s.BrokerSecrets.set(client.ObjectKeyFromObject(p.Cinder), "")
	key := ref.EffectiveKey(render.KeyTransportURL)
	secret, message, err := inputs.Secret(ctx, p, ref.Name, key)
	if err != nil || message != "" {
		return "", message, err
	}
	raw = strings.TrimSpace(string(secret.Data[key]))
	if _, err := urls.ParseTransport(raw); err != nil {
		return "", fmt.Sprintf("key %q of Secret %s/%s on %s: %s", key, p.Cinder.TargetNamespace(), ref.Name, p.Target, err) + advice.HiddenCause(raw), nil
	}
	password := userPassword{Of: messageBus, Secret: ref.Name, Key: key}
	for _, value := range urls.TransportPasswords(raw) {
		if urls.EndsWithLineBreak(value) {
			password.Value = value
			break
		}
		if advice.StrayCharacters(key, value) != nil {
			password.Value = value
		}
	}
	s.warnOfLineBreak(p, password)
	return raw, "", nil
}

// vhostDigests returns the hashes of a transport URL, one for each host. Ports are ignored, because
// a broker can listen on several.
func vhostDigests(p *pass.Pass, t urls.Transport) []string {
	var digests []string
	for _, hostPort := range t.Hosts {
		host, _, err := net.SplitHostPort(hostPort)
		if err != nil {
			host = hostPort
		}
		host, local := address.Server(host, p.Cinder.TargetNamespace())
		digests = append(digests, sharing.Vhost.Digest(p, local, host, t.VirtualHost))
	}
	slices.Sort(digests)
	return slices.Compact(digests)
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package certificates

import (
	"bytes"
	"context"
	"errors"
	"fmt"

	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// configuration is a ValidatingWebhookConfiguration or a MutatingWebhookConfiguration.
type configuration struct {
	kind string
	client.Object
}

func (c configuration) clients() (out []*admissionregistrationv1.WebhookClientConfig) {
	switch config := c.Object.(type) {
	case *admissionregistrationv1.ValidatingWebhookConfiguration:
		for i := range config.Webhooks {
			out = append(out, &config.Webhooks[i].ClientConfig)
		}
	case *admissionregistrationv1.MutatingWebhookConfiguration:
		for i := range config.Webhooks {
			out = append(out, &config.Webhooks[i].ClientConfig)
		}
	}
	return out
}

// configurations reads both webhook configurations. A missing one is no error, because it may be
// created later or never. If one read fails, the function still returns the other configuration.
func (r *rotator) configurations(ctx context.Context) (found []configuration, failed error) {
	if r.opts.WithoutWebhooks {
		return nil, nil
	}
	for _, c := range []configuration{
		{"ValidatingWebhookConfiguration", &admissionregistrationv1.ValidatingWebhookConfiguration{}},
		{"MutatingWebhookConfiguration", &admissionregistrationv1.MutatingWebhookConfiguration{}},
	} {
		switch err := r.reader.Get(ctx, client.ObjectKey{Name: r.opts.Name}, c.Object); {
		case err == nil:
			found = append(found, c)
		case !apierrors.IsNotFound(err):
			failed = errors.Join(failed, fmt.Errorf("get %s %s: %w", c.kind, r.opts.Name, err))
		}
	}
	return found, failed
}

// caBundles returns the CA bundles of all webhooks as PEM data.
func caBundles(configs []configuration) (out []byte) {
	for _, config := range configs {
		for _, c := range config.clients() {
			out = append(out, c.CABundle...)
			out = append(out, '\n')
		}
	}
	return out
}

// inject writes the CAs into the caBundle of every webhook, if they differ. The patch contains only
// the names of the webhooks and their caBundle, so that the operator does not own other fields.
func (r *rotator) inject(ctx context.Context, config configuration, authorities []byte) error {
	before := config.DeepCopyObject().(client.Object)
	changed := false
	for _, c := range config.clients() {
		if !bytes.Equal(c.CABundle, authorities) {
			c.CABundle, changed = authorities, true
		}
	}
	if !changed {
		return nil
	}
	if err := r.writer.Patch(ctx, config.Object, client.StrategicMergeFrom(before)); err != nil {
		return fmt.Errorf("patch %s %s: %w", config.kind, r.opts.Name, err)
	}
	r.log.Info("updated the CA bundle of the webhooks", "kind", config.kind, "name", r.opts.Name)
	return nil
}

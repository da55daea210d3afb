// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package health

import (
	"context"
	"fmt"
	"io"
	"slices"
	"time"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/inspect"
)

// dryRunTimeout is longer than the timeout of a webhook, so that the API server reports a silent one.
const dryRunTimeout = 35 * time.Second

// checkWebhooks sends a dry run through the webhooks. Only the API server can tell whether its network
// reaches them, and whether it trusts their certificate.
func (c *checker) checkWebhooks(ctx context.Context) {
	webhook, err := c.findWebhook(ctx)
	if err == nil && webhook != nil {
		err = c.dryRun(ctx)
	}
	switch {
	case err == nil, apierrors.IsInvalid(err): // a rejection is an answer
	case webhook != nil && apierrors.IsInternalError(err):
		f := Finding{
			Level: Critical, Check: "Webhooks",
			Message: "the hub cannot call the admission webhooks, so it refuses changes of Cinders and backends: " + inspect.Short(err),
			Next:    "kubectl get mutatingwebhookconfigurations,validatingwebhookconfigurations",
		}
		if service := webhook.Service; service != nil {
			f.Namespace, f.Name = service.Namespace, service.Name
			f.Next = fmt.Sprintf("kubectl describe service -n %s %s", service.Namespace, service.Name)
		}
		c.add(f)
	default:
		c.unchecked("Admission webhooks: %s", inspect.Short(err))
	}
}

// findWebhook returns the address of a webhook for the operator's API group, or nil if there is none.
func (c *checker) findWebhook(ctx context.Context) (*admissionv1.WebhookClientConfig, error) {
	ours := func(rule admissionv1.RuleWithOperations) bool {
		return slices.Contains(rule.APIGroups, v1alpha1.GroupVersion.Group)
	}
	mutating, validating := &admissionv1.MutatingWebhookConfigurationList{}, &admissionv1.ValidatingWebhookConfigurationList{}
	for _, list := range []client.ObjectList{mutating, validating} {
		if err := c.hub.List(ctx, list); err != nil {
			return nil, err
		}
	}
	for i := range mutating.Items {
		for j := range mutating.Items[i].Webhooks {
			if w := &mutating.Items[i].Webhooks[j]; slices.ContainsFunc(w.Rules, ours) {
				return &w.ClientConfig, nil
			}
		}
	}
	for i := range validating.Items {
		for j := range validating.Items[i].Webhooks {
			if w := &validating.Items[i].Webhooks[j]; slices.ContainsFunc(w.Rules, ours) {
				return &w.ClientConfig, nil
			}
		}
	}
	return nil, nil
}

// dryRun asks the hub whether it would create a CinderBackend. The object is valid, because the API
// server calls the validating webhooks only after its own validation.
func (c *checker) dryRun(ctx context.Context) error {
	namespace, err := c.env.Namespace()
	if err != nil {
		return err
	}
	if len(c.cinders) > 0 {
		namespace = c.cinders[0].Namespace // the webhooks may be limited to the namespaces with Cinders
	}
	cfg := rest.CopyConfig(c.hub.Config)
	cfg.Timeout = max(cfg.Timeout, dryRunTimeout)
	quiet := *c.env
	quiet.ErrOut = io.Discard // warnings about this object would confuse the user
	hub, err := quiet.Connect("", cfg)
	if err != nil {
		return err
	}
	backend := &v1alpha1.CinderBackend{Spec: v1alpha1.CinderBackendSpec{
		CinderRef: v1alpha1.CinderRefSpec{Name: "health"}, Type: v1alpha1.CinderBackendTypeNFS,
		NFS: &v1alpha1.NFSBackendSpec{Server: "nfs.example.org", Path: "/health"},
	}}
	backend.Namespace, backend.GenerateName = namespace, "health-"
	return hub.Create(ctx, backend, client.DryRunAll)
}

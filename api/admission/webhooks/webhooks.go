// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package webhooks

import (
	"context"
	"fmt"
	"strings"
	"time"

	schedulingv1 "k8s.io/api/scheduling/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	crwebhook "sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"c5c3.io/cinder-operator/api/admission"
	"c5c3.io/cinder-operator/api/v1alpha1"
)

// +kubebuilder:webhook:path=/mutate-cinder-openstack-c5c3-io-v1alpha1-cinder,mutating=true,name=default-cinder.cinder.openstack.c5c3.io,resources=cinders,matchPolicy=Equivalent,sideEffects=None,failurePolicy=fail,timeoutSeconds=10,admissionReviewVersions=v1,serviceName=cinder-operator-webhook,serviceNamespace=c5c3-system,groups=cinder.openstack.c5c3.io,versions=v1alpha1,verbs=create;update,patch=`{"matchConditions":[{"name":"not-the-operator","expression":"request.userInfo.username != 'system:serviceaccount:c5c3-system:cinder-operator'"},{"name":"not-being-deleted","expression":"!has(object.metadata.deletionTimestamp)"}]}`
// +kubebuilder:webhook:path=/mutate-cinder-openstack-c5c3-io-v1alpha1-cinderbackend,mutating=true,name=default-cinderbackend.cinder.openstack.c5c3.io,resources=cinderbackends,matchPolicy=Equivalent,sideEffects=None,failurePolicy=fail,timeoutSeconds=10,admissionReviewVersions=v1,serviceName=cinder-operator-webhook,serviceNamespace=c5c3-system,groups=cinder.openstack.c5c3.io,versions=v1alpha1,verbs=create;update,patch=`{"matchConditions":[{"name":"not-the-operator","expression":"request.userInfo.username != 'system:serviceaccount:c5c3-system:cinder-operator'"},{"name":"not-being-deleted","expression":"!has(object.metadata.deletionTimestamp)"}]}`
// +kubebuilder:webhook:path=/mutate-cinder-openstack-c5c3-io-v1alpha1-cinderbackupbackend,mutating=true,name=default-cinderbackupbackend.cinder.openstack.c5c3.io,resources=cinderbackupbackends,matchPolicy=Equivalent,sideEffects=None,failurePolicy=fail,timeoutSeconds=10,admissionReviewVersions=v1,serviceName=cinder-operator-webhook,serviceNamespace=c5c3-system,groups=cinder.openstack.c5c3.io,versions=v1alpha1,verbs=create;update,patch=`{"matchConditions":[{"name":"not-the-operator","expression":"request.userInfo.username != 'system:serviceaccount:c5c3-system:cinder-operator'"},{"name":"not-being-deleted","expression":"!has(object.metadata.deletionTimestamp)"}]}`
// +kubebuilder:webhook:path=/validate-cinder-openstack-c5c3-io-v1alpha1-cinder,mutating=false,name=validate-cinder.cinder.openstack.c5c3.io,resources=cinders,matchPolicy=Equivalent,sideEffects=None,failurePolicy=fail,timeoutSeconds=10,admissionReviewVersions=v1,serviceName=cinder-operator-webhook,serviceNamespace=c5c3-system,groups=cinder.openstack.c5c3.io,versions=v1alpha1,verbs=create;update,patch=`{"matchConditions":[{"name":"not-the-operator","expression":"request.userInfo.username != 'system:serviceaccount:c5c3-system:cinder-operator'"},{"name":"not-being-deleted","expression":"!has(object.metadata.deletionTimestamp)"}]}`
// +kubebuilder:webhook:path=/validate-cinder-openstack-c5c3-io-v1alpha1-cinderbackend,mutating=false,name=validate-cinderbackend.cinder.openstack.c5c3.io,resources=cinderbackends,matchPolicy=Equivalent,sideEffects=None,failurePolicy=fail,timeoutSeconds=10,admissionReviewVersions=v1,serviceName=cinder-operator-webhook,serviceNamespace=c5c3-system,groups=cinder.openstack.c5c3.io,versions=v1alpha1,verbs=create;update,patch=`{"matchConditions":[{"name":"not-the-operator","expression":"request.userInfo.username != 'system:serviceaccount:c5c3-system:cinder-operator'"},{"name":"not-being-deleted","expression":"!has(object.metadata.deletionTimestamp)"}]}`
// +kubebuilder:webhook:path=/validate-cinder-openstack-c5c3-io-v1alpha1-cinderbackupbackend,mutating=false,name=validate-cinderbackupbackend.cinder.openstack.c5c3.io,resources=cinderbackupbackends,matchPolicy=Equivalent,sideEffects=None,failurePolicy=fail,timeoutSeconds=10,admissionReviewVersions=v1,serviceName=cinder-operator-webhook,serviceNamespace=c5c3-system,groups=cinder.openstack.c5c3.io,versions=v1alpha1,verbs=create;update,patch=`{"matchConditions":[{"name":"not-the-operator","expression":"request.userInfo.username != 'system:serviceaccount:c5c3-system:cinder-operator'"},{"name":"not-being-deleted","expression":"!has(object.metadata.deletionTimestamp)"}]}`

// readTimeout is the deadline for all reads of one request. It must be well below the 10 s that the
// API server waits for a webhook.
const readTimeout = 5 * time.Second

// maxErrors limits the errors in a response. The time to join their messages grows with the square of their number.
const maxErrors = 100

// Options configure the webhooks.
type Options struct {
	// Reader reads from the API server. It must not be a cache: a stale list would allow a second
	// CinderBackupBackend for a Cinder. Required.
	Reader client.Reader
	// CheckNamespace returns an error if the operator does not serve the namespace. The webhooks
	// reject new resources there. Required.
	CheckNamespace func(namespace string) error
	// WithoutHubWorkloads rejects new Cinders without a target cluster.
	WithoutHubWorkloads bool
	// RolloutNamespace is the namespace in which the operator reads CinderRollouts. Without it, a rollout in
	// another namespace is accepted without a warning.
	RolloutNamespace string
	// Restarts returns the names of the services that a change restarts, for the warning of a dry run.
	// Without it, there is no such warning.
	Restarts func(before, after admission.Specs) ([]string, error)
	// Advice returns warnings about settings that probably do not work in the pods. related has the stored
	// objects of the same Cinder, or is empty. Without it, there are no such warnings.
	Advice func(obj runtime.Object, related admission.Specs) []string
}

// SetupWithManager registers the webhooks with the manager's webhook server.
func SetupWithManager(mgr manager.Manager, opts Options) error {
	server := mgr.GetWebhookServer()
	for kind, handler := range defaulters {
		server.Register("/mutate-cinder-openstack-c5c3-io-v1alpha1-"+strings.ToLower(kind), &crwebhook.Webhook{Handler: handler})
	}
	server.Register(rolloutPath, &crwebhook.Webhook{Handler: crwebhook.HandlerFunc(opts.validateRollout)})
	if err := builder.WebhookManagedBy(mgr, &v1alpha1.Cinder{}).
		WithValidator(validator[*v1alpha1.Cinder]{"Cinder", opts, opts.cinder}).
		Complete(); err != nil {
		return fmt.Errorf("set up the webhooks of Cinder: %w", err)
	}
	if err := builder.WebhookManagedBy(mgr, &v1alpha1.CinderBackend{}).
		WithValidator(validator[*v1alpha1.CinderBackend]{"CinderBackend", opts, opts.cinderBackend}).
		Complete(); err != nil {
		return fmt.Errorf("set up the webhooks of CinderBackend: %w", err)
	}
	if err := builder.WebhookManagedBy(mgr, &v1alpha1.CinderBackupBackend{}).
		WithValidator(validator[*v1alpha1.CinderBackupBackend]{"CinderBackupBackend", opts, opts.cinderBackupBackend}).
		Complete(); err != nil {
		return fmt.Errorf("set up the webhooks of CinderBackupBackend: %w", err)
	}
	return nil
}

// validator validates one kind, and returns the errors of a request at once.
type validator[T client.Object] struct {
	kind string
	opts Options
	// On create, old is the zero value of T.
	validate func(ctx context.Context, obj, old T) ([]string, field.ErrorList, error)
}

// ValidateCreate implements admission.Validator.
func (v validator[T]) ValidateCreate(ctx context.Context, obj T) (crwebhook.Warnings, error) {
	if err := v.opts.CheckNamespace(obj.GetNamespace()); err != nil {
		// Do not run the other rules: their messages could reveal which objects exist in the
		// namespace.
		return nil, apierrors.NewInvalid(v1alpha1.GroupVersion.WithKind(v.kind).GroupKind(), obj.GetName(), field.ErrorList{
			field.Invalid(field.NewPath("metadata", "namespace"), obj.GetNamespace(), err.Error()),
		})
	}
	var none T
	return v.answer(ctx, obj, none)
}

// ValidateUpdate implements admission.Validator.
func (v validator[T]) ValidateUpdate(ctx context.Context, old, obj T) (crwebhook.Warnings, error) {
	return v.answer(ctx, obj, old)
}

// ValidateDelete implements admission.Validator. The API server never calls it, because the webhook
// configurations do not include deletes.
func (v validator[T]) ValidateDelete(context.Context, T) (crwebhook.Warnings, error) {
	return nil, nil
}

func (v validator[T]) answer(ctx context.Context, obj, old T) (crwebhook.Warnings, error) {
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	warnings, errs, err := v.validateDecoded(ctx, obj, old)
	warnings = append(warnings, v.opts.adviceWarnings(ctx, obj)...)
	switch {
	case err != nil:
		// A failed read does not say whether the object is valid. The client must send the request
		// again.
		return nil, apierrors.NewServiceUnavailable(err.Error())
	case len(errs) > 0:
		return named(v.kind, obj, warnings), apierrors.NewInvalid(v1alpha1.GroupVersion.WithKind(v.kind).GroupKind(), obj.GetName(), errs[:min(len(errs), maxErrors)])
	}
	if restarts := v.opts.restartWarning(ctx, obj); restarts != "" {
		warnings = append(warnings, restarts)
	}
	return named(v.kind, obj, warnings), nil
}

// named begins each warning with its object. kubectl prints equal warnings only once, and does not say
// which object has caused them.
func named(kind string, obj client.Object, warnings []string) (out crwebhook.Warnings) {
	for _, warning := range warnings {
		out = append(out, fmt.Sprintf("%s %s: %s", kind, client.ObjectKeyFromObject(obj), warning))
	}
	return out
}

func (o Options) cinder(ctx context.Context, obj, old *v1alpha1.Cinder) ([]string, field.ErrorList, error) {
	facts := admission.CinderFacts{WithoutHubWorkloads: o.WithoutHubWorkloads}
	for _, name := range admission.PriorityClasses(obj, old) {
		switch err := o.Reader.Get(ctx, client.ObjectKey{Name: name}, &schedulingv1.PriorityClass{}); {
		case apierrors.IsNotFound(err):
			facts.MissingPriorityClasses = append(facts.MissingPriorityClasses, name)
		case err != nil:
			return nil, nil, fmt.Errorf("get PriorityClass %s: %w", name, err)
		}
	}
	var unread []string
	asksForUpgrade := old != nil && old.Status.InstalledRelease != "" && old.Status.InstalledRelease != obj.Spec.OpenStackRelease
	if asksForUpgrade && old.Generation != obj.Generation {
		// The backends decide only a warning, so a failed read refuses nothing.
		specs, err := o.readSpecs(ctx, obj)
		if facts.Backends = specs.Backends; err != nil {
			unread = append(unread, "cannot say whether the image of a backend holds this upgrade: "+err.Error())
		}
	}
	warnings, errs := admission.ValidateCinder(obj, old, facts)
	return append(warnings, unread...), errs, nil
}

func (o Options) cinderBackend(ctx context.Context, obj, old *v1alpha1.CinderBackend) ([]string, field.ErrorList, error) {
	facts := admission.CinderBackendFacts{}
	if admission.AsksForParent(obj, old) {
		parent := &v1alpha1.Cinder{}
		// The Cinder is only needed for a warning, so ignore a failed read.
		if err := o.Reader.Get(ctx, client.ObjectKey{Namespace: obj.Namespace, Name: obj.Spec.CinderRef.Name}, parent); err == nil {
			facts.Parent = parent
		}
	}
	// The same holds for the backup targets.
	if list := (&v1alpha1.CinderBackupBackendList{}); admission.AsksForBackupBackends(obj, old) && o.Reader.List(ctx, list, client.InNamespace(obj.Namespace)) == nil {
		facts.BackupBackends = list
	}
	// Without this list, the Cinder controller still refuses a second backend with the same host.
	if list := (&v1alpha1.CinderBackendList{}); old == nil && o.Reader.List(ctx, list, client.InNamespace(obj.Namespace)) == nil {
		facts.Siblings = list
	}
	warnings, errs := admission.ValidateCinderBackend(obj, old, facts)
	return warnings, errs, nil
}

func (o Options) cinderBackupBackend(ctx context.Context, obj, old *v1alpha1.CinderBackupBackend) ([]string, field.ErrorList, error) {
	siblings := &v1alpha1.CinderBackupBackendList{}
	if admission.AsksForSiblings(obj, old) {
		if err := o.Reader.List(ctx, siblings, client.InNamespace(obj.Namespace)); err != nil {
			return nil, nil, fmt.Errorf("list CinderBackupBackends in %s: %w", obj.Namespace, err)
		}
	}
	facts := admission.CinderBackupBackendFacts{Siblings: siblings.Items}
	// The backends are only needed for a warning, so ignore a failed read.
	if list := (&v1alpha1.CinderBackendList{}); admission.AsksForBackends(obj, old) && o.Reader.List(ctx, list, client.InNamespace(obj.Namespace)) == nil {
		facts.Backends = list.Items
	}
	warnings, errs := admission.ValidateCinderBackupBackend(obj, old, facts)
	return warnings, errs, nil
}

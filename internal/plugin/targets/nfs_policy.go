// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package targets

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/config"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// workloadPage is the number of workloads in one response.
const workloadPage = 250

// planNFSPolicy builds the policy that reserves inline NFS volumes for the namespaces of Cinders. All
// registrations of a cluster share its binding, so an existing one keeps what others have written into it.
// If the namespaces are not known, it takes the policy that needs no list.
func (r *register) planNFSPolicy(ctx context.Context) (err error) {
	own := r.limits()
	if len(own) == 0 {
		if own, err = r.namespacesOfCinders(ctx); err != nil {
			return err
		}
	}
	binding := r.account.nfsBinding.DeepCopy()
	exists, err := r.readBinding(ctx, binding)
	if err != nil {
		return err
	}
	knowsNamespaces := len(r.limits()) > 0 || !admitsAll(r.registration.scope())
	if hasList := knowsNamespaces && len(own) > 0; !exists && !hasList {
		return r.planWritersPolicy(ctx)
	}
	if exempt := exemptNamespaces(binding); exempt != nil {
		if exists {
			exempt.Values, err = r.updateExempt(ctx, exempt.Values, own)
		} else {
			exempt.Values, err = r.firstExempt(ctx, binding, own)
		}
		if err != nil {
			return err
		}
	}
	return r.setNFSPolicy(r.account.nfsPolicy, binding)
}

// planWritersPolicy builds the policy that needs no list. It exempts the namespaces that use inline NFS volumes already.
func (r *register) planWritersPolicy(ctx context.Context) error {
	objects, err := readManifests(config.InlineNFS)
	if err != nil {
		return err
	}
	binding := &admissionv1.ValidatingAdmissionPolicyBinding{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(objects[1].Object, binding); err != nil {
		return err
	}
	exists, err := r.readBinding(ctx, binding)
	var users []string
	if err == nil && !exists {
		users, err = r.firstExempt(ctx, binding, nil)
	}
	if len(users) > 0 {
		binding.Spec.MatchResources = &admissionv1.MatchResources{NamespaceSelector: &metav1.LabelSelector{
			MatchExpressions: []metav1.LabelSelectorRequirement{{Key: corev1.LabelMetadataName, Operator: metav1.LabelSelectorOpNotIn, Values: users}},
		}}
	}
	return cmp.Or(err, r.setNFSPolicy(objects[0], binding))
}

// readBinding gives a binding the spec that it has on the target, if it exists.
func (r *register) readBinding(ctx context.Context, binding *admissionv1.ValidatingAdmissionPolicyBinding) (exists bool, _ error) {
	stored := &admissionv1.ValidatingAdmissionPolicyBinding{}
	err := r.target.Get(ctx, client.ObjectKeyFromObject(binding), stored)
	if client.IgnoreNotFound(err) != nil {
		return false, fmt.Errorf("get %s on the target: %w", nameOf(binding), err)
	}
	if err == nil {
		binding.Spec = stored.Spec
	}
	return err == nil, nil
}

func (r *register) setNFSPolicy(policy *unstructured.Unstructured, binding *admissionv1.ValidatingAdmissionPolicyBinding) error {
	fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(binding)
	r.nfsPolicy = []*unstructured.Unstructured{policy, {Object: fields}}
	return err
}

// exemptNamespaces returns the list of the binding, or nil if an administrator has replaced it with another selector.
func exemptNamespaces(binding *admissionv1.ValidatingAdmissionPolicyBinding) *metav1.LabelSelectorRequirement {
	match := binding.Spec.MatchResources
	if match == nil || match.NamespaceSelector == nil {
		return nil
	}
	for i, term := range match.NamespaceSelector.MatchExpressions {
		if term.Key == corev1.LabelMetadataName && term.Operator == metav1.LabelSelectorOpNotIn {
			return &match.NamespaceSelector.MatchExpressions[i]
		}
	}
	return nil
}

// firstExempt includes the namespaces that use inline NFS volumes already, because the policy must not stop their pods.
func (r *register) firstExempt(ctx context.Context, binding client.Object, own []string) ([]string, error) {
	users, err := inlineNFSUsers(ctx, r.target)
	if err != nil {
		return nil, err
	}
	if others := without(users, own); len(others) > 0 {
		r.progress.Warn("These namespaces of the target use inline NFS volumes and may go on, so they can also mount the exports of Cinders: %s. To forbid that, remove them from the %s",
			strings.Join(others, ", "), nameOf(binding))
	}
	return with(own, users...), nil
}

// updateExempt removes the namespaces that this run closes, unless they still use inline NFS volumes.
func (r *register) updateExempt(ctx context.Context, exempt, own []string) ([]string, error) {
	closed := without(namespacesOf(r.before), own)
	if len(closed) > 0 {
		users, err := inlineNFSUsers(ctx, r.target)
		if err != nil {
			return nil, err
		}
		closed = without(closed, users)
	}
	if left := with(without(exempt, closed), own...); len(left) > 0 {
		return left, nil
	}
	return exempt, nil // a selector must have a value
}

// namespacesOf returns the limits of a registration, or else the namespaces that its lists name.
func namespacesOf(scope *clusters.Registration) []string {
	if len(scope.Namespaces) > 0 {
		return scope.Namespaces
	}
	return listedNamespaces(scope)
}

// inlineNFSUsers returns the namespaces with a workload that has an inline NFS volume, sorted. Apart from pods, it
// reads the kinds that may have no pod at the moment.
func inlineNFSUsers(ctx context.Context, on *cli.Cluster) ([]string, error) {
	var users []string
	for _, kind := range []struct{ version, name, volumes string }{
		{"v1", "Pod", "spec.volumes"},
		{"apps/v1", "Deployment", "spec.template.spec.volumes"},
		{"apps/v1", "StatefulSet", "spec.template.spec.volumes"},
		{"batch/v1", "CronJob", "spec.jobTemplate.spec.template.spec.volumes"},
	} {
		for next, more := "", true; more; more = next != "" {
			page := &unstructured.UnstructuredList{Object: map[string]any{"apiVersion": kind.version, "kind": kind.name + "List"}}
			if err := on.List(ctx, page, client.Limit(workloadPage), client.Continue(next)); err != nil {
				return nil, fmt.Errorf("list %ss on the target: %w", kind.name, err)
			}
			for _, item := range page.Items {
				volumes, _, _ := unstructured.NestedSlice(item.Object, strings.Split(kind.volumes, ".")...) // the API server has checked the type
				if item.GetDeletionTimestamp() == nil && slices.ContainsFunc(volumes, isInlineNFS) {
					users = append(users, item.GetNamespace())
				}
			}
			next = page.GetContinue()
		}
	}
	return with(users), nil
}

func isInlineNFS(volume any) bool {
	fields, _ := volume.(map[string]any)
	driver, _, _ := unstructured.NestedString(fields, "csi", "driver")
	return driver == workload.NFSDriver
}

func (r *register) applyNFSPolicy(ctx context.Context) error {
	if err := applyAll(ctx, r.target, r.nfsPolicy); err != nil {
		return err
	}
	r.progress.Done("Applied the policy that reserves inline NFS volumes for Cinders on the target")
	return nil
}

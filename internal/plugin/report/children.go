// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"context"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/internal/plugin/inspect"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/references"
	"c5c3.io/cinder-operator/internal/render/scripts"
	"c5c3.io/cinder-operator/projection"
)

// children adds the objects on the Cinder's cluster: children, pods, events, and the Secrets that
// the custom resources refer to.
func (c *collector) children(ctx context.Context) {
	if c.s.On == nil {
		return
	}
	here, instance := client.InNamespace(c.s.Cinder.TargetNamespace()), client.MatchingLabels(render.InstanceLabels(c.s.Cinder.Name))
	ours := objects{}
	save := func(gvk schema.GroupVersionKind, items []unstructured.Unstructured) {
		for i := range items {
			ours[items[i].GetUID()] = &items[i]
		}
		c.addObjects("target/"+strings.ToLower(gvk.Kind)+"s.yaml", items)
	}
	for _, kind := range projection.Kinds() {
		gvk, err := apiutil.GVKForObject(kind.Object, cli.Scheme)
		if err != nil {
			c.missing(fmt.Sprintf("%T", kind.Object), err)
			continue
		}
		switch {
		case gvk.Kind == "ConfigMap" && !c.secretsKnown:
		case gvk.Kind == "ConfigMap":
			save(gvk, withoutCode(c.s.Cinder, c.list(ctx, c.s.On, gvk, here, c.s.Owned())))
		case gvk.Kind == "Secret":
			save(gvk, secretsOf(c.s, c.list(ctx, c.s.On, gvk, here)))
		default:
			save(gvk, c.list(ctx, c.s.On, gvk, here, c.s.Owned()))
		}
	}
	pod := corev1.SchemeGroupVersion.WithKind("Pod")
	save(pod, slices.DeleteFunc(c.list(ctx, c.s.On, pod, here, instance), func(u unstructured.Unstructured) bool {
		return !slices.ContainsFunc(c.s.Pods, func(own corev1.Pod) bool { return own.UID == u.GetUID() })
	}))
	for _, set := range c.list(ctx, c.s.On, appsv1.SchemeGroupVersion.WithKind("ReplicaSet"), here, instance) {
		if owner := metav1.GetControllerOf(&set); owner != nil && ours[owner.UID] != nil {
			ours[set.GetUID()] = &set
		}
	}
	c.events(ctx, c.s.On, "target/events.yaml", c.s.Cinder.TargetNamespace(), ours.concern)
}

// withoutCode replaces the code of the pods with its size. Most of it is compressed, so the user could not review it.
// The key of each file still shows its version.
func withoutCode(cinder *v1alpha1.Cinder, configMaps []unstructured.Unstructured) []unstructured.Unstructured {
	for _, configMap := range configMaps {
		if configMap.GetName() != render.ScriptFilesName(cinder.Name) {
			continue
		}
		data, _ := configMap.Object["data"].(map[string]any)
		for key, value := range data {
			if code, ok := value.(string); ok && scripts.IsCode(key) {
				data[key] = fmt.Sprintf("%d bytes of code", len(code))
			}
		}
	}
	return configMaps
}

// objects are those of one Cinder on its cluster.
type objects map[types.UID]*unstructured.Unstructured

// concern reports whether an event is about one of the objects, or about a pod of one. The pod may be deleted, so
// only its generated name tells its ReplicaSet or Job.
func (all objects) concern(e *corev1.Event) bool {
	about := e.InvolvedObject
	if all[about.UID] != nil {
		return true
	}
	end := strings.LastIndexByte(about.Name, '-')
	if about.Kind != "Pod" || end < 0 {
		return false
	}
	for _, o := range all {
		hasPods := o.GetKind() == "ReplicaSet" || o.GetKind() == "Job"
		// An earlier object of this name may have had another owner.
		if hasPods && o.GetName() == about.Name[:end] && !e.CreationTimestamp.Before(new(o.GetCreationTimestamp())) {
			return true
		}
	}
	return false
}

// secretsOf returns the Secrets that are children of the Cinder, and those of users that its specs refer to.
func secretsOf(s *inspect.Subject, all []unstructured.Unstructured) []unstructured.Unstructured {
	owned, named := labels.SelectorFromSet(labels.Set(s.Owned())), namedSecrets(s)
	if status := s.Cinder.Status; status.Reason == v1alpha1.ReasonTargetClusterUnavailable && status.InstalledRelease == "" {
		named = nil // the registration may keep the namespace for another team
	}
	return slices.DeleteFunc(all, func(u unstructured.Unstructured) bool {
		if have := labels.Set(u.GetLabels()); have[projection.LabelOwnerKind] == v1alpha1.KindCinder {
			return !owned.Matches(have)
		}
		return !slices.Contains(named, u.GetName())
	})
}

// namedSecrets returns the names of all Secrets that the specs refer to, except that of Keystone's administrator.
func namedSecrets(s *inspect.Subject) []string {
	refs := slices.DeleteFunc(references.OfCinder(&s.Cinder.Spec), func(r references.Reference) bool { return r.Use == references.KeystoneAdmin })
	for i := range s.Backends {
		refs = append(refs, references.OfBackend(&s.Backends[i].Spec)...)
	}
	for i := range s.BackupBackends {
		refs = append(refs, references.OfBackupBackend(&s.BackupBackends[i].Spec)...)
	}
	return references.Names(refs, references.Secret)
}

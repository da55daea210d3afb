// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package corpus

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

const (
	limits       = "cinder-operator-limits"
	foreignImage = "mirror.example.com/openstack/cinder"
)

func TestLimits_Corpora(t *testing.T) {
	limit(t, nil)
	Send(t, hub.Client, newNamespace(t, withPolicies), Rejections(t, "invalid-*-limits"))
}

func TestLimits_OfOneNamespace(t *testing.T) {
	own, other := newNamespace(t, withPolicies), newNamespace(t, withPolicies)
	params := limit(t, func(data map[string]string) {
		data[own+".images"] = "mirror.example.com\n"
		data[other+".images"] = ""
		data[own+".nfsExports"] = "nfs.example.org:/a,b"
		delete(data, "egress")
	})
	cinder := harness.Cinder(own, "cinder", "")
	cinder.Spec.Image.Repository = foreignImage
	permits(t, cinder)
	cinder.Spec.Image.Repository = "registry.example.org/openstack/cinder"
	refuses(t, cinder, "Permitted: [mirror.example.com].")
	cinder.Namespace = other
	refuses(t, cinder, "Permitted: []. To change the limits of this namespace, ask the storage team.")

	// The comma is a part of the path. It does not separate two paths.
	backend := harness.Backend(harness.Cinder(own, "cinder", ""), "nfs")
	backend.Spec.NFS.Server, backend.Spec.NFS.Path = "nfs.example.org", "/a/c"
	refuses(t, backend, "Permitted: [nfs.example.org:/a,b].")
	backend.Spec.NFS.Path = "/a,b/c"
	permits(t, backend)

	harness.Change(t, hub, params, func(c *corev1.ConfigMap) { c.Data[other+".images"] = "*" })
	cinder.Spec.Image.Repository = foreignImage
	permits(t, cinder)
}

func TestLimits_OfIPv6Storage(t *testing.T) {
	limit(t, func(data map[string]string) {
		data["nfsExports"], data["cephNetworks"] = "[2001:db8::1]:/volumes", "2001:db8::/32"
		data["cephMonitors"] = "2001:db8::1 [2001:db8::2]:3300"
	})
	b := harness.Backend(harness.Cinder(newNamespace(t, withPolicies), "cinder", ""), "storage")
	b.Spec.NFS.Server, b.Spec.NFS.Path = "2001:db8::1", "/volumes"
	permits(t, b)
	b.Spec.Type, b.Spec.NFS = v1alpha1.CinderBackendTypeRBD, nil
	b.Spec.RBD = &v1alpha1.RBDBackendSpec{
		Pool: "volumes", User: "cinder", KeySecretRef: v1alpha1.SecretNameRefSpec{Name: "ceph"}, Networks: []v1alpha1.CIDR{"2001:db8::/64"},
		Monitors: []v1alpha1.CephHost{"2001:db8::1", "[2001:db8::1]:6789", "[v2:[2001:db8::2]:3300/0,v1:[2001:db8::1]:6789/0]"}}
	permits(t, b)
	for _, monitor := range []v1alpha1.CephHost{"2001:db8::1:2", "[2001:db8::2]:6789", "[v2:[2001:db8::1]:3300/0,v1:192.0.2.1:6789/0]"} {
		b.Spec.RBD.Monitors = []v1alpha1.CephHost{monitor}
		refuses(t, b, string(monitor)+" is not permitted")
	}
}

func TestLimits_OfNetworks(t *testing.T) {
	limit(t, func(data map[string]string) {
		data["cephMonitors"], data["cephNetworks"] = "*", "10.0.0.0/8 192.0.2.9/24 fd00::/16"
	})
	b := harness.Backend(harness.Cinder(newNamespace(t, withPolicies), "cinder", ""), "storage")
	b.Spec.Type, b.Spec.NFS = v1alpha1.CinderBackendTypeRBD, nil
	b.Spec.RBD = &v1alpha1.RBDBackendSpec{
		Pool: "volumes", User: "cinder", KeySecretRef: v1alpha1.SecretNameRefSpec{Name: "ceph"}, Monitors: []v1alpha1.CephHost{"10.0.0.1"},
		Networks: []v1alpha1.CIDR{"10.0.0.0/8", "10.1.0.0/16", "10.255.255.255/32", "192.0.2.128/25", "fd00:1::/32"}}
	permits(t, b)
	for _, network := range []v1alpha1.CIDR{"10.0.0.0/7", "11.0.0.0/16", "fd00::/15", "fd01::/32", "a00::/16"} {
		b.Spec.RBD.Networks = []v1alpha1.CIDR{network}
		refuses(t, b, string(network)+" is not permitted")
	}
}

// A Cinder that is older than the limits can still be changed and deleted.
func TestLimits_OfAnOlderCinder(t *testing.T) {
	namespace := newNamespace(t, withPolicies)
	limit(t, func(data map[string]string) { clear(data) })
	cinder := harness.Cinder(namespace, "cinder", "")
	cinder.Spec.Image.Repository = foreignImage
	cinder.Finalizers = []string{"example.org/one", "example.org/two"}
	hub.Create(t, cinder)
	limit(t, nil)

	harness.Change(t, hub, cinder, func(c *v1alpha1.Cinder) { c.Spec.Region = "region-2" })
	foreign := func() error {
		changed := cinder.DeepCopy()
		changed.Spec.Image.Tag = "2026.1-other"
		return hub.Client.Update(t.Context(), changed)
	}
	if err := foreign(); !isRefusal(err, foreignImage) {
		t.Errorf("another foreign image is accepted: %v", err)
	}
	hub.Delete(t, cinder)
	hub.Get(t, client.ObjectKeyFromObject(cinder), cinder)
	// The operator also starts pods while it deletes a Cinder, so the limits still apply.
	if err := foreign(); !isRefusal(err, foreignImage) {
		t.Errorf("another foreign image is accepted while the Cinder is being deleted: %v", err)
	}
	harness.Change(t, hub, cinder, func(c *v1alpha1.Cinder) { c.Finalizers = c.Finalizers[:1] })

	// Without the ConfigMap, the policies reject new Cinders, but no deletions.
	hub.Delete(t, &corev1.ConfigMap{Namespace: harness.SystemNamespace, Name: limits})
	refuses(t, harness.Cinder(namespace, "other", ""), "no params found")
	harness.Change(t, hub, cinder, func(c *v1alpha1.Cinder) { c.Finalizers = nil })
	if err := hub.Client.Get(t.Context(), client.ObjectKeyFromObject(cinder), cinder); !apierrors.IsNotFound(err) {
		t.Errorf("the Cinder is not gone: %v", err)
	}
}

// limit writes the limits of the sample with an optional change, and waits until they apply.
func limit(t *testing.T, change func(map[string]string)) *corev1.ConfigMap {
	t.Helper()
	params := &corev1.ConfigMap{}
	if err := read(config("samples", "limits.yaml"), params); err != nil {
		t.Fatal(err)
	}
	if change != nil {
		change(params.Data)
	}
	// This limit shows that the API server has read this version of the ConfigMap.
	probe := newNamespace(t, withPolicies)
	params.Data[probe+".images"] = probe
	hub.Delete(t, params)
	hub.Create(t, params)
	refuses(t, harness.Cinder(probe, "probe", ""), "Permitted: ["+probe+"]")
	return params
}

// permits waits until the API server would create the object. The API server reads policies and
// limits from a cache, so changes take effect with a delay.
func permits(t *testing.T, obj client.Object) {
	t.Helper()
	harness.Eventually(t, time.Minute, "the object is permitted", func(ctx context.Context) error {
		return hub.Client.Create(ctx, obj.DeepCopyObject().(client.Object), client.DryRunAll)
	})
}

// refuses waits until the API server rejects the object with a message that contains the text.
func refuses(t *testing.T, obj client.Object, text string) {
	t.Helper()
	harness.Eventually(t, time.Minute, "the object is rejected", func(ctx context.Context) error {
		err := hub.Client.Create(ctx, obj.DeepCopyObject().(client.Object), client.DryRunAll)
		if !isRefusal(err, text) {
			return errors.Join(fmt.Errorf("the response does not contain %q", text), err)
		}
		return nil
	})
}

func isRefusal(err error, text string) bool {
	return err != nil && strings.Contains(err.Error(), text)
}

func TestLimits_EgressToTheOwnNamespaceMeansThatOfThePods(t *testing.T) {
	limit(t, nil)
	cinder := harness.Cinder(newNamespace(t, withPolicies), "cinder", "edge-1")
	cinder.Spec.TargetNamespace = "openstack"
	to := &metav1.LabelSelector{MatchLabels: map[string]string{corev1.LabelMetadataName: cinder.Namespace}}
	cinder.Spec.NetworkPolicy = &v1alpha1.NetworkPolicySpec{
		Ingress:          []v1alpha1.NetworkPolicyIngressSource{{}},
		AdditionalEgress: []networkingv1.NetworkPolicyEgressRule{{To: []networkingv1.NetworkPolicyPeer{{NamespaceSelector: to}}}},
	}
	refuses(t, cinder, "spec.networkPolicy.additionalEgress")
	to.MatchLabels[corev1.LabelMetadataName] = "openstack"
	permits(t, cinder)
}

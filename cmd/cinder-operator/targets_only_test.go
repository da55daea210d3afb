// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Without Helm, an administrator omits config/rbac/hub-workloads.yaml.
func TestTargetsOnly_NeedsNoWorkloadPermissionsOnTheHub(t *testing.T) {
	everywhere, within := &rbacv1.ClusterRoleBindingList{}, &rbacv1.RoleBindingList{}
	for _, list := range []client.ObjectList{everywhere, within} {
		if err := admin.List(t.Context(), list); err != nil {
			t.Fatal(err)
		}
	}
	// The user gets all roles of the operator's account, except those of that file.
	bind := func(obj client.Object, subjects *[]rbacv1.Subject) {
		ofOperator := len(*subjects) == 1 && (*subjects)[0].Namespace == "c5c3-system"
		if !ofOperator || slices.Contains([]string{"cinder-operator-children", "cinder-operator-cluster"}, obj.GetName()) {
			return
		}
		*subjects = []rbacv1.Subject{{APIGroup: rbacv1.GroupName, Kind: rbacv1.UserKind, Name: "targets-only"}}
		obj.SetName("targets-only-" + obj.GetName())
		obj.SetResourceVersion("")
		if err := admin.Create(t.Context(), obj); err != nil {
			t.Fatal(err)
		}
	}
	for i := range everywhere.Items {
		bind(&everywhere.Items[i], &everywhere.Items[i].Subjects)
	}
	for i := range within.Items {
		bind(&within.Items[i], &within.Items[i].Subjects)
	}
	p := start(t, "--kubeconfig="+targetsOnly, "--hub-workloads=false")
	p.awaitResponse("http://"+p.health+"/readyz", isOK)
	p.awaitResponse("http://"+p.metrics+"/metrics", func(_ int, body string) bool {
		return strings.Contains(body, "\ncinder_operator_build_info{version=")
	})
	if strings.Contains(p.out.String(), "forbidden") {
		t.Error("the operator asks for what config/rbac without hub-workloads.yaml does not grant")
	}

	config, err := clientcmd.BuildConfigFromFlags("", targetsOnly)
	if err != nil {
		t.Fatal(err)
	}
	own, err := client.New(config, client.Options{Scheme: admin.Scheme()})
	if err != nil {
		t.Fatal(err)
	}
	if err := own.List(t.Context(), &corev1.SecretList{}, client.InNamespace("c5c3-clusters")); err != nil {
		t.Errorf("the registrations cannot be read: %v", err)
	}
	for _, namespace := range []string{"openstack", ""} {
		if err := own.List(t.Context(), &corev1.SecretList{}, client.InNamespace(namespace)); !apierrors.IsForbidden(err) {
			t.Errorf("the Secrets of namespace %q may be read: %v", namespace, err)
		}
	}
}

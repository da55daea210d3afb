// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package policies_test

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"c5c3.io/cinder-operator/test/testutil/testenv"
)

func TestInlineNFS_OnlyOperatorsAndAdministratorsAddAVolume(t *testing.T) {
	const namespace, nfs = metav1.NamespaceDefault, "nfs.csi.k8s.io"
	server := testenv.Start(t, &testenv.Server{})
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	raw, err := os.ReadFile("../inline-nfs/policy.yaml")
	must(err)
	for manifest := range bytes.SplitSeq(raw, []byte("\n---\n")) {
		obj := &unstructured.Unstructured{}
		must(yaml.Unmarshal(manifest, obj))
		must(server.Client.Create(t.Context(), obj))
	}
	all := []string{"*"}
	// user has some rules in one namespace, by default for everything, and a rule for the whole cluster.
	user := func(name string, rule rbacv1.PolicyRule, local ...rbacv1.PolicyRule) client.Client {
		if local = append(local, rbacv1.PolicyRule{Verbs: all, APIGroups: []string{"", "apps", "batch"}, Resources: all}); len(local) == 1 {
			local[0].APIGroups = all
		}
		must(server.Client.Create(t.Context(), &rbacv1.Role{Namespace: namespace, Name: name, Rules: local}))
		subjects := []rbacv1.Subject{{Kind: rbacv1.UserKind, Name: name}}
		must(server.Client.Create(t.Context(), &rbacv1.RoleBinding{Namespace: namespace, Name: name, Subjects: subjects, RoleRef: rbacv1.RoleRef{Kind: "Role", Name: name}}))
		must(server.Client.Create(t.Context(), &rbacv1.ClusterRole{Name: name, Rules: []rbacv1.PolicyRule{rule}}))
		must(server.Client.Create(t.Context(), &rbacv1.ClusterRoleBinding{Name: name, Subjects: subjects, RoleRef: rbacv1.RoleRef{Kind: "ClusterRole", Name: name}}))
		config := rest.CopyConfig(server.Config)
		config.Impersonate.UserName = name
		c, err := client.New(config, client.Options{})
		must(err)
		return c
	}
	reads, group := rbacv1.PolicyRule{Verbs: []string{"get", "list"}, APIGroups: all, Resources: all}, []string{"cinder.openstack.c5c3.io"}
	tenant := user("tenant", reads)
	team := user("team", reads, rbacv1.PolicyRule{Verbs: all, APIGroups: group, Resources: []string{"cinderbackends"}})
	namespaced := user("namespaced", reads, rbacv1.PolicyRule{Verbs: []string{"patch"}, APIGroups: group, Resources: []string{"cinderbackends/status"}})
	controller := user("controller", rbacv1.PolicyRule{Verbs: []string{"create"}, APIGroups: all, Resources: []string{"pods", "deployments", "cronjobs"}})
	operator := user("operator", rbacv1.PolicyRule{Verbs: []string{"get"}, APIGroups: []string{"storage.k8s.io"}, Resources: []string{"csidrivers"}, ResourceNames: []string{nfs}})

	workloads := func(driver string) (*corev1.Pod, *appsv1.Deployment, *batchv1.CronJob) {
		template := corev1.PodTemplateSpec{Labels: map[string]string{"app": "a"}}
		template.Spec.Containers = []corev1.Container{{Name: "c", Image: "registry.example.org/c"}}
		if driver != "" {
			template.Spec.Volumes = []corev1.Volume{{Name: "tmp"}, {Name: "v", CSI: &corev1.CSIVolumeSource{Driver: driver}}}
		}
		job := &batchv1.CronJob{Namespace: namespace, Name: "a", Spec: batchv1.CronJobSpec{Schedule: "@yearly"}}
		job.Spec.JobTemplate.Spec.Template = template
		job.Spec.JobTemplate.Spec.Template.Spec.RestartPolicy = corev1.RestartPolicyNever
		return &corev1.Pod{Namespace: namespace, Name: "a", Spec: template.Spec},
			&appsv1.Deployment{Namespace: namespace, Name: "a", Spec: appsv1.DeploymentSpec{Selector: &metav1.LabelSelector{MatchLabels: template.Labels}, Template: template}}, job
	}
	refused := func(err error) bool { return err != nil && strings.Contains(err.Error(), "reserved for Cinder") }
	for _, tc := range []struct {
		name, driver string
		user         client.Client
		refused      bool
	}{
		{"a tenant", nfs, tenant, true},
		{"a tenant with another driver", "other.example.org", tenant, false},
		{"a tenant without volumes", "", tenant, false},
		{"a controller", nfs, controller, false},
		{"an operator with a limited account", nfs, operator, false},
		{"an operator for one namespace", nfs, namespaced, false},
		{"a team that manages its backends", nfs, team, false},
	} {
		testenv.Eventually(t, tc.name, func(ctx context.Context) error {
			pod, deployment, job := workloads(tc.driver)
			for _, obj := range []client.Object{pod, deployment, job} {
				err := tc.user.Create(ctx, obj, client.DryRunAll)
				if refused(err) != tc.refused || (err != nil) != tc.refused {
					return fmt.Errorf("the answer for a %T is %w", obj, err)
				}
			}
			return nil
		})
	}

	_, existing, _ := workloads(nfs)
	must(server.Client.Create(t.Context(), existing))
	existing.Spec.Template.Spec.Containers[0].Image += ":2"
	must(tenant.Update(t.Context(), existing))
	existing.Spec.Template.Spec.Volumes[1].CSI.VolumeAttributes = map[string]string{"share": "/volumes"}
	if err := tenant.Update(t.Context(), existing); !refused(err) {
		t.Errorf("a tenant changes the export of a Deployment: %v", err)
	}
}

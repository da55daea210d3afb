// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"errors"
	"maps"
	"strings"
	"testing"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/projection"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

// This file is a stand-in: neither CobaltCore's operator nor mariadb-operator runs. The names, labels, selectors,
// immutable fields and permissions are those in their sources. The pod templates are much shorter.

// cobaltCoreRules returns the part of CobaltCore's Role on a target that concerns a Cinder.
func cobaltCoreRules() []rbacv1.PolicyRule {
	const all = "get list watch create update patch delete"
	rule := func(group, resources, verbs string) rbacv1.PolicyRule {
		return rbacv1.PolicyRule{APIGroups: []string{group}, Resources: strings.Fields(resources), Verbs: strings.Fields(verbs)}
	}
	return []rbacv1.PolicyRule{
		rule("", "configmaps secrets services", all),
		rule("", "pods", "get list"),
		rule("", "services/proxy", "get create delete"),
		rule("apps", "deployments", all),
		rule("autoscaling", "horizontalpodautoscalers", all),
		rule("batch", "cronjobs jobs", all),
		rule("external-secrets.io", "externalsecrets secretstores", all),
		rule("gateway.networking.k8s.io", "httproutes", all),
		rule("k8s.mariadb.com", "databases grants mariadbs users", all),
		rule("memcached.c5c3.io", "memcacheds", all),
		rule("networking.k8s.io", "networkpolicies", all),
		rule("policy", "poddisruptionbudgets", all),
	}
}

// cobaltCoreChild applies a child with an owner reference on the hub, or with three labels on a target.
func (f *fixture) cobaltCoreChild(gvk schema.GroupVersionKind, name string, content fields) *unstructured.Unstructured {
	f.Helper()
	u := f.objectOf(gvk, name)
	maps.Copy(u.Object, content)
	if f.target == "" {
		u.SetOwnerReferences([]metav1.OwnerReference{*metav1.NewControllerRef(f.get(), v1alpha1.GroupVersion.WithKind("Cinder"))})
	} else {
		u.SetLabels(map[string]string{
			"openstack.c5c3.io/owner-kind": "Cinder", "openstack.c5c3.io/owner-name": cinderName, "openstack.c5c3.io/owner-namespace": f.ns,
		})
	}
	if err := f.children.Apply(f.Context(), client.ApplyConfigurationFromUnstructured(u), client.FieldOwner("cobaltcore-operator")); err != nil {
		f.Fatal(err)
	}
	return u
}

// cobaltCoreChildren creates the children, and returns those that must be adopted.
func (f *fixture) cobaltCoreChildren() (children []*unstructured.Unstructured) {
	f.Helper()
	add := func(gvk schema.GroupVersionKind, name string, spec fields) {
		children = append(children, f.cobaltCoreChild(gvk, name, fields{"spec": spec}))
	}
	selector := func(component string) fields {
		return fields{"app.kubernetes.io/name": "cinder", "app.kubernetes.io/instance": cinderName, "app.kubernetes.io/component": component}
	}
	pod := func(component, restart string) fields {
		return fields{"metadata": fields{"labels": selector(component)}, "spec": fields{
			"restartPolicy": restart, "containers": []any{fields{"name": component, "image": oldImage}},
		}}
	}
	for component, strategy := range map[string]string{"api": "RollingUpdate", "scheduler": "RollingUpdate", "volume-nfs-a": "Recreate", "backup": "Recreate"} {
		add(appsv1.SchemeGroupVersion.WithKind("Deployment"), strings.TrimSuffix("cinder-"+component, "-api"), fields{
			"selector": fields{"matchLabels": selector(component)}, "strategy": fields{"type": strategy}, "template": pod(component, "Always"),
		})
	}
	add(corev1.SchemeGroupVersion.WithKind("Service"), cinderName, fields{"selector": selector("api"), "ports": []any{fields{"port": int64(8776), "protocol": "TCP"}}})
	add(batchv1.SchemeGroupVersion.WithKind("CronJob"), "cinder-db-purge", fields{
		"schedule": "1 0 * * *", "jobTemplate": fields{"spec": fields{"template": pod("db-purge", "Never")}},
	})
	server := fields{"name": "mariadb", "waitForIt": false}
	add(projection.MariaDBDatabase, cinderName, fields{"mariaDbRef": server, "name": "block_storage", "characterSet": "utf8", "collate": "utf8_general_ci"})
	add(projection.MariaDBUser, cinderName, fields{"mariaDbRef": server, "passwordSecretKeyRef": fields{"name": "db", "key": "password"}})
	add(projection.MariaDBGrant, cinderName, fields{
		"mariaDbRef": server, "privileges": []any{"ALL PRIVILEGES"}, "database": "block_storage", "table": "*", "username": cinderName,
	})
	for name, key := range map[string]string{"cinder-db-connection": "connection", "cinder-transport-url": "transport_url"} {
		children = append(children, f.cobaltCoreChild(corev1.SchemeGroupVersion.WithKind("Secret"), name, fields{"data": fields{key: "b2xk"}}))
	}
	f.cobaltCoreChild(batchv1.SchemeGroupVersion.WithKind("Job"), "cinder-db-sync", fields{"spec": fields{"template": pod("db-sync", "Never")}})
	return children
}

// freezeSQL refuses the updates that the webhook of mariadb-operator refuses.
func (f *fixture) freezeSQL() {
	f.Helper()
	checks := []string{"!(has(object.spec.passwordSecretKeyRef) && has(object.spec.passwordHashSecretKeyRef))"}
	for field := range strings.FieldsSeq("mariaDbRef name host characterSet collate privileges database table username grantOption") {
		checks = append(checks, "object.spec.?"+field+" == oldObject.spec.?"+field)
	}
	rule := admissionv1.RuleWithOperations{
		Operations: []admissionv1.OperationType{admissionv1.Update},
		APIGroups:  []string{mariaDBKind.Group}, APIVersions: []string{"*"}, Resources: []string{"databases", "grants", "users"},
	}
	f.refuseOn(f.children, "immutable field", rule, strings.Join(checks, " && "), func(ctx context.Context) error {
		patch := client.RawPatch(types.MergePatchType, []byte(`{"spec":{"host":"%"}}`))
		return f.children.Patch(ctx, f.objectOf(projection.MariaDBUser, cinderName), patch, client.DryRunAll)
	})
}

func TestChangeOver_FromAStandInForCobaltCore(t *testing.T) {
	t.Parallel()
	t.Run("on the hub", func(t *testing.T) {
		t.Parallel()
		changeOver(onHub(t))
	})
	t.Run("on a target under its role", func(t *testing.T) {
		t.Parallel()
		f, _ := underRole(t, cobaltCoreRules())
		changeOver(f)
	})
}

func changeOver(f *fixture) {
	f.secrets()
	f.secret("cinder-service-user", map[string]string{"pw": "a$b"})
	f.object(mariaDBKind, "mariadb", fields{"storage": fields{"size": "1Gi"}})
	f.sayReady(mariaDBKind, "mariadb", "True", "StatefulSetReady", "Running")
	// The Cinder is suspended, so the operator must leave it alone.
	f.cinder(managedDatabase, withKeystone, func(cr *v1alpha1.Cinder) {
		cr.Spec.Suspend = new(true)
		cr.Finalizers = []string{"cinder.openstack.c5c3.io/finalizer"}
		if f.target != "" {
			cr.Finalizers = append(cr.Finalizers, "openstack.c5c3.io/remote-children")
		}
		cr.Spec.Database.Database = "block_storage"
		cr.Spec.ServiceUser.SecretRef.Name = "cinder-service-user"
	})
	f.backend("nfs-a")
	f.backupBackend("nfs-b")
	children := f.cobaltCoreChildren()
	f.readySQL(sqlKinds...)
	f.holdSQL(sqlKinds...)
	f.freezeSQL()
	former := f.endJob("cinder-db-sync", true)
	testenv.Eventually(f, "the status", func(ctx context.Context) error {
		cr := f.get()
		cr.Status = v1alpha1.CinderStatus{InstalledRelease: "2026.1", VolumeServices: []v1alpha1.VolumeServiceStatus{{Backend: "nfs-a", Host: "cinder@nfs-a"}}}
		meta.SetStatusCondition(&cr.Status.Conditions, metav1.Condition{Type: "Suspended", Status: metav1.ConditionTrue, Reason: "ReconciliationSuspended"})
		return f.hub.Status().Update(ctx, cr)
	})
	f.update(func(cr *v1alpha1.Cinder) {
		metav1.SetMetaDataAnnotation(&cr.ObjectMeta, v1alpha1.AnnotationPausedReason, "change-over")
	})
	testenv.Eventually(f, "the pause", func(context.Context) error {
		if conds := f.get().Status.Conditions; !strings.Contains(conditionsText(conds), "remove spec.suspend") {
			return errors.New(conditionsText(conds))
		}
		return nil
	})
	for _, was := range children {
		if is := f.awaitObject(was.GroupVersionKind(), was.GetName()); is.GetKind() == "Deployment" && is.GetGeneration() != was.GetGeneration() {
			f.Errorf("the Deployment %s of a suspended Cinder has changed", is.GetName())
		}
	}

	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.Suspend = nil })
	f.awaitCondition(v1alpha1.ConditionDatabaseReady, metav1.ConditionFalse, v1alpha1.ReasonDBSyncInProgress)
	f.awaitNewJob(former.Name, former.UID)
	f.endJob(former.Name, true)
	f.awaitReady()
	f.awaitUpToDate()
	f.expectNoWrites()
	if meta.FindStatusCondition(f.get().Status.Conditions, "Suspended") != nil {
		f.Error("the condition Suspended has stayed")
	}

	for _, was := range children {
		is := f.awaitObject(was.GroupVersionKind(), was.GetName())
		if is.GetUID() != was.GetUID() || is.GetDeletionTimestamp() != nil || is.GetLabels()[projection.LabelOwnerHub] == "" {
			f.Errorf("%s %s is not adopted: %v", was.GetKind(), was.GetName(), is.Object["metadata"])
		}
		if is.GroupVersionKind().Group == mariaDBKind.Group && len(is.GetFinalizers()) == 0 {
			f.Errorf("the %s has lost the finalizer of mariadb-operator", is.GetKind())
		}
	}
	if services := f.get().Status.VolumeServices; len(services) != 1 || services[0].Host != "cinder@nfs-a" {
		f.Errorf("the volume services are %+v", services)
	}
	containers := f.deployment(cinderName).Spec.Template.Spec.Containers
	if len(containers) != 1 {
		f.Fatalf("the API has %d containers", len(containers))
	}
	password := ""
	for _, env := range containers[0].Env {
		if env.Name == "OS_SERVICE_USER__PASSWORD" {
			password = f.secretValue(env.ValueFrom.SecretKeyRef.Name, env.ValueFrom.SecretKeyRef.Key)
		}
	}
	if own := f.secretValue("cinder-service-user", "pw"); own != "a$b" || password != `a\$b` {
		f.Errorf("the user's Secret has the password %q, and the pods get %q", own, password)
	}
}

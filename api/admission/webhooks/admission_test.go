// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package webhooks

import (
	"strings"
	"sync"
	"testing"

	schedulingv1 "k8s.io/api/scheduling/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func TestWebhook_ReportsAllViolationsOfABackupBackend(t *testing.T) {
	namespace := newNamespace(t)
	stored := newBackupBackend(namespace, "first")
	if err := admin.Create(t.Context(), stored); err != nil {
		t.Fatal(err)
	}
	obj := newBackupBackend(namespace, "second")
	obj.Spec.RBD.Monitors = []v1alpha1.CephHost{"mon-a:70000"}
	obj.Spec.RBD.Networks = []v1alpha1.CIDR{"10.0.0.1/8"}
	obj.Spec.ExtraOptions = map[string]string{"backup_ceph_pool": "x"}
	want := []string{
		"spec.rbd.monitors[0]: the port must be between 1 and 65535",
		"spec.rbd.networks[0]: must be a CIDR in its canonical form, with the host bits zero",
		"spec.extraOptions[backup_ceph_pool]: backup_ceph_pool is set by the operator",
	}
	wantViolations(t, admin.Create(t.Context(), obj), append(want,
		"spec.cinderRef.name: Cinder \"cinder\" already has CinderBackupBackend \"first\"")...)

	stored.Spec = obj.Spec
	wantViolations(t, admin.Update(t.Context(), stored), want...)
}

func TestWebhook_RefusesASecondBackupBackend(t *testing.T) {
	namespace := newNamespace(t)
	for _, name := range []string{"first", "second"} {
		// The webhooks ignore requests of the operator's account, so it can create a second one.
		if err := operator.Create(t.Context(), newBackupBackend(namespace, name)); err != nil {
			t.Fatal(err)
		}
	}
	second := &v1alpha1.CinderBackupBackend{}
	if err := admin.Get(t.Context(), client.ObjectKey{Namespace: namespace, Name: "second"}, second); err != nil {
		t.Fatal(err)
	}
	second.Labels = map[string]string{"a": "b"}
	wantViolations(t, admin.Update(t.Context(), second), "spec.cinderRef.name: Cinder \"cinder\" already has CinderBackupBackend \"first\"")

	if err := admin.Delete(t.Context(), newBackupBackend(namespace, "first")); err != nil {
		t.Fatal(err)
	}
	if err := admin.Update(t.Context(), second); err != nil {
		t.Errorf("the only one is refused: %v", err)
	}
}

func TestWebhook_RefusesNamespacesOfTheOperator(t *testing.T) {
	for _, obj := range []client.Object{
		newCinder(operatorNamespace), newBackend(operatorNamespace, "nfs-a"), newBackupBackend(operatorNamespace, "backup"),
	} {
		wantViolations(t, admin.Create(t.Context(), obj), `metadata.namespace: Invalid value: "`+operatorNamespace+`": it holds credentials of the operator`)
	}
}

func TestWebhook_DefaultsKeepExistingFields(t *testing.T) {
	namespace := newNamespace(t)
	obj := newCinder(namespace)
	obj.Spec.Database.TLS = &v1alpha1.DatabaseTLSSpec{}
	obj.Spec.KeystoneEndpoint = "https://keystone.example.org"
	obj.Spec.ServiceUser = &v1alpha1.ServiceUserSpec{SecretRef: v1alpha1.SecretRefSpec{Name: "user"}}
	obj.Spec.Jobs = &v1alpha1.JobSpec{NodeSelector: map[string]string{}, PriorityClassName: new("")}
	if err := admin.Create(t.Context(), obj); err != nil {
		t.Fatal(err)
	}
	spec := obj.Spec
	if *spec.API.Deployment.Replicas != 3 || *spec.Scheduler.Deployment.Replicas != 1 || spec.Database.TLS.Mode != "" ||
		spec.ServiceUser.Username != "cinder" || spec.ServiceUser.SecretRef.Key != "password" || spec.Logging.Format != v1alpha1.LogFormatText {
		t.Errorf("defaults are missing: %+v", spec)
	}
	if spec.Jobs.NodeSelector == nil || spec.Jobs.PriorityClassName == nil {
		t.Error("an empty value, which opts out, was taken away")
	}
	if spec.API.Deployment.TerminationGracePeriodSeconds != nil || spec.DBPurge != nil {
		t.Error("what is resolved when it is rendered was written back")
	}
	backup := newBackupBackend(namespace, "backup")
	if err := admin.Create(t.Context(), backup); err != nil {
		t.Fatal(err)
	}
	if backup.Spec.RBD.ClusterName != "ceph" || *backup.Spec.FileSize != 52428800 || backup.Spec.Compression != "zlib" {
		t.Errorf("defaults are missing: %+v", backup.Spec)
	}
}

// invalidCinder creates a Cinder that an older version accepted. It uses the operator's account,
// whose requests the webhooks ignore.
func invalidCinder(t *testing.T, finalizers ...string) *v1alpha1.Cinder {
	t.Helper()
	obj := newCinder(newNamespace(t))
	obj.Finalizers = finalizers
	obj.Spec.ExtraConfig = map[string]map[string]string{"database": {"connection": "1"}}
	if err := operator.Create(t.Context(), obj); err != nil {
		t.Fatal(err)
	}
	if obj.Spec.API != nil {
		t.Error("the operator's own request was defaulted")
	}
	return obj
}

func TestWebhook_NeverBlocksRemovingAFinalizer(t *testing.T) {
	obj := invalidCinder(t, "example.org/one", "example.org/two")
	obj.Labels = map[string]string{"a": "b"}
	wantViolations(t, admin.Update(t.Context(), obj.DeepCopy()),
		"spec.extraConfig[database][connection]: [database] connection is set by the operator and cannot be overridden")
	if err := operator.Update(t.Context(), obj); err != nil {
		t.Fatalf("the operator is kept from updating: %v", err)
	}
	generation := obj.Generation
	obj.Finalizers = []string{"example.org/one"}
	if err := admin.Update(t.Context(), obj); err != nil {
		t.Fatalf("the removal of a finalizer is rejected: %v", err)
	}
	if obj.Generation != generation {
		t.Error("the removal of a finalizer changed the spec")
	}
	if err := admin.Delete(t.Context(), obj); err != nil {
		t.Fatalf("the deletion is rejected: %v", err)
	}
	if err := admin.Get(t.Context(), client.ObjectKeyFromObject(obj), obj); err != nil {
		t.Fatal(err)
	}
	obj.Annotations = map[string]string{v1alpha1.AnnotationAbandonChildren: "true"}
	if err := admin.Update(t.Context(), obj); err != nil {
		t.Fatalf("an annotation of a deleted object is rejected: %v", err)
	}
	obj.Finalizers = nil
	if err := admin.Update(t.Context(), obj); err != nil {
		t.Fatalf("the last finalizer cannot be removed: %v", err)
	}
}

func TestWebhook_ReadsPriorityClassesOfTheTarget(t *testing.T) {
	class := &schedulingv1.PriorityClass{Name: "webhooks-high", Value: 1000}
	if err := admin.Create(t.Context(), class); err != nil {
		t.Fatal(err)
	}
	obj := newCinder(newNamespace(t))
	obj.Spec.Scheduler = &v1alpha1.SchedulerSpec{Deployment: &v1alpha1.DeploymentSpec{PriorityClassName: class.Name}}
	if err := admin.Create(t.Context(), obj); err != nil {
		t.Fatalf("a class that exists is refused: %v", err)
	}
	if err := admin.Delete(t.Context(), class); err != nil {
		t.Fatal(err)
	}
	obj.Spec.Region = "one"
	if err := admin.Update(t.Context(), obj); err != nil {
		t.Errorf("a class that went later keeps the Cinder from being changed: %v", err)
	}
	elsewhere := newCinder(newNamespace(t))
	elsewhere.Spec.TargetClusterRef = &v1alpha1.TargetClusterRefSpec{Name: "edge-1"}
	elsewhere.Spec.Scheduler = &v1alpha1.SchedulerSpec{Deployment: &v1alpha1.DeploymentSpec{PriorityClassName: class.Name}}
	if err := admin.Create(t.Context(), elsewhere); err != nil {
		t.Errorf("a class of another cluster is looked up here: %v", err)
	}
}

// warnings collects the warnings in the responses of the API server.
type warnings struct {
	mu   sync.Mutex
	text []string
}

func (w *warnings) HandleWarningHeader(_ int, _, text string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.text = append(w.text, text)
}

func TestWebhook_WarningsReachTheClient(t *testing.T) {
	config, heard := rest.CopyConfig(hub), &warnings{}
	config.WarningHandler = heard
	caller, err := client.New(config, client.Options{Scheme: admin.Scheme()})
	if err != nil {
		t.Fatal(err)
	}
	namespace := newNamespace(t)
	obj := newCinder(namespace)
	obj.Spec.ExtraConfig = map[string]map[string]string{"DEFAULT": {"log_config": "x"}}
	if err := caller.Create(t.Context(), obj); err != nil {
		t.Fatal(err)
	}
	obj.Status.InstalledRelease = "2026.2"
	if err := admin.Status().Update(t.Context(), obj); err != nil {
		t.Fatal(err)
	}
	// A manifest has no status, so the webhook must read the stored one.
	obj.Status = v1alpha1.CinderStatus{}
	obj.Spec.DBPurge = &v1alpha1.DBPurgeSpec{RetentionDays: new(int32(7))}
	if err := caller.Update(t.Context(), obj); err != nil {
		t.Fatal(err)
	}
	backend := newBackend(namespace, "nfs-a")
	backend.Spec.ImageVolumeCache = &v1alpha1.ImageVolumeCacheSpec{Enabled: true}
	if err := caller.Create(t.Context(), backend); err != nil {
		t.Fatal(err)
	}
	target := newBackupBackend(namespace, "backups")
	target.Spec.Type, target.Spec.RBD = v1alpha1.CinderBackupBackendTypeNFS, nil
	target.Spec.NFS = &v1alpha1.NFSBackupBackendSpec{NFSExportSpec: backend.Spec.NFS.NFSExportSpec}
	for _, obj := range []client.Object{target, newBackend(namespace, "nfs-b")} {
		if err := caller.Create(t.Context(), obj); err != nil {
			t.Fatal(err)
		}
	}
	for _, want := range []string{
		"CinderBackupBackend " + namespace + "/backups: spec.nfs: CinderBackend nfs-a and CinderBackupBackend backups share an export",
		"CinderBackend " + namespace + "/nfs-b: spec.nfs: CinderBackend nfs-b and CinderBackupBackend backups share an export",
		"[DEFAULT] log_config is deprecated in cinder 2026.1: use [DEFAULT] log_config_append",
		"Cinder " + namespace + "/cinder: spec.dbPurge.retentionDays is lowered from 30 to 7",
		"the operator does not start this downgrade: release 2026.2 is installed",
		"Cinder \"cinder\" has no spec.internalTenant",
	} {
		if !strings.Contains(strings.Join(heard.text, "\n"), want) {
			t.Errorf("no warning says %q: %q", want, heard.text)
		}
	}
}

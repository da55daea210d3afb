// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

// With its old maximum the autoscaler would reverse the new replica count, and the rollout would
// never end.
func TestAutoscaler_FollowsTheSpecDuringARollout(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.secrets()
	bounds := func(least, most int32) func(*v1alpha1.Cinder) {
		return func(cr *v1alpha1.Cinder) {
			cr.Spec.Autoscaling = &v1alpha1.AutoscalingSpec{MinReplicas: new(least), MaxReplicas: most, TargetCPUUtilization: new(int32(80))}
		}
	}
	f.cinder(bounds(3, 5))
	f.backend("nfs-a")
	f.endJob("cinder-db-sync", true)
	f.awaitReady()

	// From here on no pod of the API becomes available.
	f.update(bounds(8, 12))
	testenv.Eventually(f, "the new bounds", func(ctx context.Context) error {
		var hpa autoscalingv2.HorizontalPodAutoscaler
		if err := f.children.Get(ctx, client.ObjectKey{Namespace: f.ns, Name: cinderName}, &hpa); err != nil {
			return err
		}
		if api := *f.deployment(cinderName).Spec.Replicas; *hpa.Spec.MinReplicas != 8 || hpa.Spec.MaxReplicas != 12 || api != 8 {
			return fmt.Errorf("the autoscaler has %d to %d, the API %d replicas", *hpa.Spec.MinReplicas, hpa.Spec.MaxReplicas, api)
		}
		return nil
	})
	f.awaitCondition(v1alpha1.ConditionDeploymentReady, metav1.ConditionFalse, v1alpha1.ReasonWaitingForDeployment)
	f.awaitReady()
}

// awaitDatabasePorts waits until the pods may connect to exactly these ports between 3000 and 3999.
func (f *fixture) awaitDatabasePorts(want ...int32) {
	f.Helper()
	testenv.Eventually(f, fmt.Sprintf("egress to the database ports %v", want), func(ctx context.Context) error {
		var policy networkingv1.NetworkPolicy
		if err := f.children.Get(ctx, client.ObjectKey{Namespace: f.ns, Name: cinderName}, &policy); err != nil {
			return err
		}
		var have []int32
		for _, rule := range policy.Spec.Egress {
			for _, port := range rule.Ports {
				if n := port.Port.IntVal; n/1000 == 3 {
					have = append(have, n)
				}
			}
		}
		if !slices.Equal(have, want) {
			return fmt.Errorf("it is to %v", have)
		}
		return nil
	})
}

func TestNetworkPolicy_OpensPortsBeforeAndClosesThemAfterTheRollout(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.secrets()
	f.cinder(func(cr *v1alpha1.Cinder) { cr.Spec.NetworkPolicy = allow("clients", "former") })
	f.awaitChild(&batchv1.Job{}, "cinder-db-sync")
	// The policy exists before the first Job.
	if err := f.children.Get(t.Context(), client.ObjectKey{Namespace: f.ns, Name: cinderName}, &networkingv1.NetworkPolicy{}); err != nil {
		t.Error(err)
	}
	f.backend("nfs-a")
	f.endJob("cinder-db-sync", true)
	f.awaitReady()

	// The migration with the new image needs the new port. Running pods need the former one.
	f.update(func(cr *v1alpha1.Cinder) {
		cr.Spec.Image.Tag, cr.Spec.Database.Port = "2026.1-p1", new(int32(3307))
		cr.Spec.NetworkPolicy = allow("clients")
	})
	f.awaitCondition(v1alpha1.ConditionDatabaseReady, metav1.ConditionFalse, v1alpha1.ReasonDBSyncInProgress)
	var ofJob networkingv1.NetworkPolicy
	if f.awaitChild(&ofJob, "cinder-db-sync"); ofJob.Spec.Egress[1].Ports[0].Port.IntVal != 3307 {
		t.Errorf("the Job may connect to %v", ofJob.Spec.Egress)
	}
	f.awaitDatabasePorts(3306)

	// No new pod of the API becomes ready, so the old pods continue.
	f.endNextJob("cinder-db-sync")
	f.awaitImage(cinderName, "registry.example.org/cinder:2026.1-p1")
	f.setRollout("cinder-scheduler", 0)
	f.passes()
	f.awaitDatabasePorts(3307, 3306)
	if from, err := f.ingress(); err != nil || slices.Contains(from, "former") {
		t.Errorf("the API is open to %v (%v), but a source of ingress does not wait for old pods", from, err)
	}
	f.awaitReady()
	f.awaitDatabasePorts(3307)
}

// dbPasswordOf returns the digest of the database credentials in a Deployment's pod template.
func (f *fixture) dbPasswordOf(name string) string {
	f.Helper()
	return f.deployment(name).Spec.Template.Annotations["cinder.c5c3.io/db-connection-hash"]
}

// awaitNewPassword changes the database password and waits until the Deployments use it.
func (f *fixture) awaitNewPassword(names ...string) {
	f.Helper()
	was := map[string]string{}
	for _, name := range names {
		was[name] = f.dbPasswordOf(name)
	}
	f.setSecret("db", "password", "rotated")
	for _, name := range names {
		testenv.Eventually(f, "the new password in "+name, func(context.Context) error {
			if f.dbPasswordOf(name) == was[name] {
				return fmt.Errorf("conditions are %s", conditionsText(f.get().Status.Conditions))
			}
			return nil
		})
	}
}

// A pod that does not end keeps its Deployment, and the detach waits for the Deployment.
func TestDetach_StuckBackendDoesNotBlockOtherSteps(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.install()
	leaves := f.heldBackend("nfs-c")
	f.awaitChild(&appsv1.Deployment{}, "cinder-volume-nfs-c")
	f.awaitReady()
	f.deleteBackend(leaves)
	f.awaitForeground("cinder-volume-nfs-c")

	f.awaitNewPassword("cinder-scheduler", "cinder-volume-nfs-a", "cinder-backup", cinderName)
	f.awaitSays(v1alpha1.ConditionVolumeServicesReady, metav1.ConditionFalse, v1alpha1.ReasonWaitingForVolumeServices, "nfs-c")
	f.collect("cinder-volume-nfs-c")
	f.endJob("cinder-nfs-c-service-remove", true)
	f.awaitReleased(leaves)
}

func TestVolumeService_ErrorDoesNotBlockOtherSteps(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.install()
	// A foreign Deployment occupies the name of the next one.
	taken := &appsv1.Deployment{
		Namespace: f.ns, Name: "cinder-volume-nfs-0",
		Spec: appsv1.DeploymentSpec{
			Selector: &metav1.LabelSelector{MatchLabels: map[string]string{"app": "other"}},
			Template: corev1.PodTemplateSpec{
				ObjectMeta: metav1.ObjectMeta{Labels: map[string]string{"app": "other"}},
				Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "other", Image: "registry.example.org/other:1"}}},
			},
		},
	}
	f.create(f.children, taken)
	f.backend("nfs-0")
	f.backend("nfs-c")
	f.awaitChild(&appsv1.Deployment{}, "cinder-volume-nfs-c")
	f.awaitSaysUnknown(v1alpha1.ConditionVolumeServicesReady, "cinder-volume-nfs-0")
	f.awaitNewPassword("cinder-volume-nfs-a", "cinder-backup", cinderName)

	if err := f.children.Delete(t.Context(), taken); err != nil {
		t.Fatal(err)
	}
	f.awaitReady()
}

// awaitSaysUnknown waits until a condition reports an error.
func (f *fixture) awaitSaysUnknown(typ string, parts ...string) {
	f.Helper()
	f.awaitSays(typ, metav1.ConditionUnknown, v1alpha1.ReasonReconcileError, parts...)
}

func TestBackend_KeepsItsDeploymentAfterARenderError(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.install()
	f.backend("nfs-c")
	f.awaitChild(&appsv1.Deployment{}, "cinder-volume-nfs-c")
	f.awaitReady()
	was := f.deployment("cinder-volume-nfs-a")
	secret := func(name string) *corev1.Secret {
		return &corev1.Secret{Namespace: f.ns, Name: name}
	}
	allow := f.refuse("no Secret for nfs-a", admissionv1.RuleWithOperations{
		Operations: []admissionv1.OperationType{admissionv1.Create},
		APIGroups:  []string{""}, APIVersions: []string{"*"}, Resources: []string{"secrets"},
	}, "!object.metadata.name.startsWith('cinder-backend-nfs-a-')", func(ctx context.Context) error {
		return f.children.Create(ctx, secret("cinder-backend-nfs-a-any"), client.DryRunAll)
	})

	b := &v1alpha1.CinderBackend{Namespace: f.ns, Name: "nfs-a"}
	f.edit(b, func() { b.Spec.ExtraOptions = map[string]string{"nfs_used_ratio": "0.9"} })
	f.awaitSaysUnknown(v1alpha1.ConditionBackendsReady, "CinderBackend nfs-a", "no Secret for nfs-a")
	f.awaitNewPassword("cinder-volume-nfs-a", "cinder-volume-nfs-c", "cinder-backup", cinderName)
	kept := f.deployment(was.Name)
	if kept.UID != was.UID || kept.DeletionTimestamp != nil || !equality.Semantic.DeepEqual(kept.Spec.Template.Spec, was.Spec.Template.Spec) {
		t.Errorf("its Deployment has got more than the password: %v", kept)
	}
	if mounted, err := f.mountedByBackup("/nfs-a"); err != nil || !mounted {
		t.Errorf("the backup service mounts its export: %t, %v", mounted, err)
	}
	if n := f.revisions("cinder-backend-nfs-a-"); n != 1 {
		t.Errorf("%d Secrets of the backend are left, want one", n)
	}

	allow()
	testenv.Eventually(f, "the new Secret in use", func(context.Context) error {
		if f.deployment(was.Name).Generation == kept.Generation {
			return errors.New("the Deployment is as it was")
		}
		return nil
	})
	f.awaitReady()
}

func TestBackupBackend_KeepsItsDeploymentAfterARenderError(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.install()
	was := f.deployment("cinder-backup")
	f.refuse("no Secret for nfs-b", admissionv1.RuleWithOperations{
		Operations: []admissionv1.OperationType{admissionv1.Create},
		APIGroups:  []string{""}, APIVersions: []string{"*"}, Resources: []string{"secrets"},
	}, "!object.metadata.name.startsWith('cinder-backup-nfs-b-')", func(ctx context.Context) error {
		return f.children.Create(ctx, &corev1.Secret{Namespace: f.ns, Name: "cinder-backup-nfs-b-any"}, client.DryRunAll)
	})
	b := &v1alpha1.CinderBackupBackend{Namespace: f.ns, Name: "nfs-b"}
	f.edit(b, func() { b.Spec.Compression = "zstd" })
	f.awaitSaysUnknown(v1alpha1.ConditionBackupBackendReady, "no Secret for nfs-b")
	f.awaitNewPassword("cinder-volume-nfs-a", "cinder-backup", cinderName)
	if now := f.deployment(was.Name); now.UID != was.UID || now.DeletionTimestamp != nil || !equality.Semantic.DeepEqual(now.Spec.Template.Spec, was.Spec.Template.Spec) {
		t.Errorf("its Deployment has got more than the password: %v", now)
	}
	if n := f.revisions("cinder-backup-nfs-b-"); n != 1 {
		t.Errorf("%d Secrets of the target are left, want one", n)
	}
}

func TestConfiguration_ErrorDoesNotBlockOtherSteps(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.install()
	allow := f.refuse("no new configuration", admissionv1.RuleWithOperations{
		Operations: []admissionv1.OperationType{admissionv1.Create},
		APIGroups:  []string{""}, APIVersions: []string{"*"}, Resources: []string{"configmaps"},
	}, "!object.metadata.name.startsWith('cinder-config-')", func(ctx context.Context) error {
		return f.children.Create(ctx, &corev1.ConfigMap{Namespace: f.ns, Name: "cinder-config-any"}, client.DryRunAll)
	})
	f.update(func(cr *v1alpha1.Cinder) {
		cr.Spec.ExtraConfig = map[string]map[string]string{"DEFAULT": {"my_ip": "10.0.0.1"}}
	})
	f.awaitSaysUnknown(v1alpha1.ConditionSecretsReady, "no new configuration")
	f.awaitNewPassword("cinder-volume-nfs-a", "cinder-backup", cinderName)
	allow()
	f.awaitCondition(v1alpha1.ConditionSecretsReady, metav1.ConditionTrue, v1alpha1.ReasonSecretsAvailable)
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	storagev1 "k8s.io/api/storage/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/backends"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/podstatus"
)

// readBy is a target whose account reads through the given client.
type readBy struct {
	lagging
	reader client.Reader
}

func (r readBy) APIReader() client.Reader { return r.reader }

// CSIDrivers have no namespace, so no other test may create one on suite.full.
func TestCSIDriver_MissingNFSSupportIsReported(t *testing.T) {
	t.Parallel()
	const remedy = `, so no pod with an NFS export starts: install csi-driver-nfs there with feature.enableInlineVolume=true`
	expect := func(when string, reader client.Client, want string) {
		t.Helper()
		// The most likely cause comes first.
		for kind, want := range map[podstatus.Kind]string{"": want + " pod", podstatus.MountFailed: want + " pod", podstatus.Unschedulable: "pod " + want} {
			got := backends.WithNFSDriverHint(t.Context(), &pass.Pass{Target: readBy{reader: reader}}, []string{"pod"}, podstatus.Cause{Kind: kind})
			if strings.Join(got, " ") != strings.TrimSpace(want) {
				t.Errorf("%s, with the cause %q: got %q, want %q", when, kind, got, want)
			}
		}
	}
	expect("without a driver", suite.full, "the CSI driver nfs.csi.k8s.io is not installed on the hub"+remedy)

	for _, c := range []struct {
		when  string
		modes []storagev1.VolumeLifecycleMode
		want  string
	}{
		{"as csi-driver-nfs installs it", []storagev1.VolumeLifecycleMode{storagev1.VolumeLifecyclePersistent},
			"the CSI driver nfs.csi.k8s.io does not support inline volumes on the hub" + remedy},
		{"with inline volumes", []storagev1.VolumeLifecycleMode{storagev1.VolumeLifecyclePersistent, storagev1.VolumeLifecycleEphemeral}, ""},
	} {
		driver := &storagev1.CSIDriver{Name: "nfs.csi.k8s.io", Spec: storagev1.CSIDriverSpec{VolumeLifecycleModes: c.modes}}
		if err := suite.full.Create(t.Context(), driver); err != nil {
			t.Fatal(err)
		}
		expect(c.when, suite.full, c.want)
		if err := suite.full.Delete(t.Context(), driver); err != nil {
			t.Fatal(err)
		}
	}

	unprivileged := rest.CopyConfig(suite.fullConfig)
	unprivileged.Impersonate = rest.ImpersonationConfig{UserName: "nobody"}
	refused, err := client.New(unprivileged, client.Options{Scheme: suite.scheme})
	if err != nil {
		t.Fatal(err)
	}
	expect("an account that may not ask", refused, "")
}

// CSIDrivers have no namespace, so no other test may create one on suite.edge.
func TestFSGroup_HoldsANewExportWhileTheKubeletWouldChangeItsFiles(t *testing.T) {
	t.Parallel()
	const typ, reason = v1alpha1.ConditionBackendsReady, v1alpha1.ReasonWaitingForBackends
	f := onTarget(t)
	f.register("edge")
	f.secrets()
	f.cinder(func(cr *v1alpha1.Cinder) {
		cr.Spec.Volume = &v1alpha1.VolumeSpec{ImageConversion: &v1alpha1.ImageConversionSpec{Size: resource.MustParse("1Gi")}}
	})
	f.backend("nfs-a")
	f.endJob("cinder-db-sync", true)
	f.awaitSays(typ, metav1.ConditionFalse, reason, ":/nfs-a", "is not installed")

	driver := nfsDriver(storagev1.FileFSGroupPolicy)
	f.create(suite.edge, driver)
	defer func() { _ = suite.edge.Delete(t.Context(), driver) }()
	f.awaitSays(typ, metav1.ConditionFalse, reason, "has the fsGroupPolicy File", "spec.volume.imageConversion")
	if err := f.children.Get(t.Context(), client.ObjectKey{Namespace: f.ns, Name: "cinder-volume-nfs-a"}, &appsv1.Deployment{}); !apierrors.IsNotFound(err) {
		t.Fatalf("get the Deployment: %v, want NotFound", err)
	}
	setPolicy := func(policy storagev1.FSGroupPolicy) {
		driver.Spec.FSGroupPolicy = &policy
		if err := suite.edge.Update(t.Context(), driver); err != nil {
			t.Fatal(err)
		}
	}
	setPolicy(storagev1.ReadWriteOnceWithFSTypeFSGroupPolicy)
	f.awaitReady()

	t.Log("a service that has the export gets further changes, but not another group")
	setPolicy(storagev1.FileFSGroupPolicy)
	(&storage{fixture: f}).changeAndWait(func(cr *v1alpha1.Cinder) { cr.Spec.PodLabels = map[string]string{"team": "storage"} })
	if labels := f.deployment("cinder-volume-nfs-a").Spec.Template.Labels; labels["team"] == "" {
		t.Errorf("the pods have the labels %v", labels)
	}
	cr := f.get()
	f.edit(cr, func() { cr.Spec.UserAndGroupIDs = v1alpha1.IDsFromCluster })
	f.awaitSays(typ, metav1.ConditionFalse, reason, "spec.userAndGroupIDs")

	t.Log("the hold stops no repair")
	f.rotatePassword("cinder-volume-nfs-a")
	f.deleteChild(&appsv1.Deployment{}, "cinder-volume-nfs-a")
	f.awaitChild(&appsv1.Deployment{}, "cinder-volume-nfs-a")
	if f.deployment("cinder-volume-nfs-a").Spec.Template.Spec.SecurityContext.RunAsUser == nil {
		t.Error("the cluster chooses the IDs of the pods")
	}
}

func nfsDriver(policy storagev1.FSGroupPolicy) *storagev1.CSIDriver {
	return &storagev1.CSIDriver{Name: "nfs.csi.k8s.io", Spec: storagev1.CSIDriverSpec{
		FSGroupPolicy: &policy, VolumeLifecycleModes: []storagev1.VolumeLifecycleMode{storagev1.VolumeLifecycleEphemeral},
	}}
}

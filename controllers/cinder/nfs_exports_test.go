// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"fmt"
	"maps"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

func (f *fixture) exporting(name, options string) {
	f.Helper()
	b := &v1alpha1.CinderBackend{
		Name: name, Namespace: f.ns,
		Spec: v1alpha1.CinderBackendSpec{
			CinderRef: v1alpha1.CinderRefSpec{Name: cinderName}, Type: v1alpha1.CinderBackendTypeNFS,
			NFS: &v1alpha1.NFSBackendSpec{Server: f.nfsServer(), Path: "/shared", MountOptions: options},
		},
	}
	f.create(suite.hub, b)
	f.sayCredentials(b, &b.Status.Conditions, metav1.ConditionTrue, v1alpha1.ReasonCredentialsNotRequired)
}

// The webhooks would refuse both values. They do not run in this suite.
func TestANodeMountsNothingButExports(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.secrets()
	f.cinder()
	f.exporting("nfs-a", "hard,X-mount.subdir=../../../etc")
	f.endJob("cinder-db-sync", true)
	f.awaitReady()
	mounted := func(want map[string]string) {
		t.Helper()
		for _, v := range f.deployment("cinder-volume-nfs-a").Spec.Template.Spec.Volumes {
			if v.CSI != nil && !maps.Equal(v.CSI.VolumeAttributes, want) {
				t.Errorf("the volume service mounts %v, want %v", v.CSI.VolumeAttributes, want)
			}
		}
	}
	mounted(map[string]string{"server": f.nfsServer(), "share": "/shared", "mountOptions": "hard"})

	// The mount command would read this server name as an option.
	testenv.Eventually(f, "another server", func(ctx context.Context) error {
		b := &v1alpha1.CinderBackend{}
		if err := f.hub.Get(ctx, client.ObjectKey{Namespace: f.ns, Name: "nfs-a"}, b); err != nil {
			return err
		}
		b.Spec.NFS.Server = "-oattacker"
		return f.hub.Update(ctx, b)
	})
	f.awaitSays(v1alpha1.ConditionBackendsReady, metav1.ConditionFalse, v1alpha1.ReasonWaitingForBackends, "spec.nfs.server", "keeps its last configuration")
	f.awaitCurrent(v1alpha1.ConditionVolumeServicesReady)
	mounted(map[string]string{"server": f.nfsServer(), "share": "/shared", "mountOptions": "hard"})
}

func TestSharedExport_UsesTheOptionsOfTheFirstBackendAndWarnsOnce(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.secrets()
	f.cinder()
	f.exporting("nfs-a", "nfsvers=4.1,soft")
	f.exporting("nfs-b", "nfsvers=4.2,hard")
	f.exporting("nfs-c", "nfsvers=4.1,soft")
	f.backupBackend("backups")
	f.endJob("cinder-db-sync", true)
	f.awaitReady()

	f.awaitOneEvent("SharedExportMountOptionsIgnored", corev1.EventTypeWarning, f.nfsServer()+":/shared", "CinderBackend nfs-a", "the mount options of nfs-b")
	var backup appsv1.Deployment
	f.awaitChild(&backup, "cinder-backup")
	mounted := 0
	for _, v := range backup.Spec.Template.Spec.Volumes {
		if v.CSI != nil && v.CSI.VolumeAttributes["share"] == "/shared" {
			mounted++
			if got := v.CSI.VolumeAttributes["mountOptions"]; got != "nfsvers=4.1,soft" {
				t.Errorf("the export is mounted with %q", got)
			}
		}
	}
	if mounted != 1 {
		t.Errorf("the backup service mounts the export %d times", mounted)
	}

	f.runPass(2)
	f.awaitReady()
	f.awaitOneEvent("SharedExportMountOptionsIgnored", corev1.EventTypeWarning, "nfs-b")
}

func TestSharedExport_IsReportedUntilOneCinderLeaves(t *testing.T) {
	t.Parallel()
	const typ = v1alpha1.ConditionBackendsReady
	one, other := onHub(t), onHub(t)
	for _, f := range []*fixture{one, other} {
		f.secrets()
		f.cinder()
	}
	one.backend("nfs-a")
	b := other.backend("nfs-b", func(b *v1alpha1.CinderBackend) { b.Spec.NFS.Server, b.Spec.NFS.Path = one.nfsServer(), "/nfs-a/" })
	for _, f := range []*fixture{one, other} {
		f.awaitSays(typ, metav1.ConditionTrue, v1alpha1.ReasonAllBackendsProjected, "its own export", "1 Cinder of another namespace")
		f.expectEvents("SharedExport", "1 Cinder of another namespace")
		f.expectNoneNamed([]*fixture{one, other})
		f.awaitSharedExportSeries(1)
	}

	other.edit(b, func() { b.Spec.NFS.Path = "/nfs-b" })
	other.sayCredentials(b, &b.Status.Conditions, metav1.ConditionTrue, v1alpha1.ReasonCredentialsNotRequired)
	for _, f := range []*fixture{one, other} {
		testenv.Eventually(f, "the warning ends", func(context.Context) error {
			if status := f.get().Status; status.HasWarning(v1alpha1.EventSharedExport) {
				return fmt.Errorf("the warnings are %v", status.Warnings)
			}
			return nil
		})
		f.awaitSharedExportSeries(0)
	}
}

func (f *fixture) awaitSharedExportSeries(want int) {
	f.Helper()
	testenv.Eventually(f, "the series of a shared export", func(context.Context) error {
		families, err := suite.metrics.Gather()
		if err != nil {
			return err
		}
		got := 0
		for _, family := range families {
			for _, m := range family.GetMetric() {
				labels := map[string]string{}
				for _, l := range m.GetLabel() {
					labels[l.GetName()] = l.GetValue()
				}
				if family.GetName() == "cinder_operator_cinder_shared_connection" && labels["namespace"] == f.ns && labels["kind"] == "export" {
					got++
				}
			}
		}
		if got != want {
			return fmt.Errorf("there are %d, want %d", got, want)
		}
		return nil
	})
}

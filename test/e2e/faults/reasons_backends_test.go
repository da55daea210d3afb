// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package faults

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

var backendCases = []reasonCase{{"backends", onPlain, (*caseFixture).backends}, {"host-access", onPlain, (*caseFixture).hostAccess}}

// hostAccess checks a backend that asks for more than its registration allows.
func (f *caseFixture) hostAccess() {
	f.createCinder()
	b := harness.Backend(f.cinder, "array")
	b.Spec.Type, b.Spec.NFS, b.Spec.Driver = v1alpha1.CinderBackendTypeDriver, nil, &v1alpha1.DriverBackendSpec{Class: "vendor.Driver", HostAccess: &v1alpha1.HostAccessSpec{}}
	f.lab.Hub.Create(f, b)
	f.wait(b, satelliteKind(v1alpha1.KindCinderBackend).isFalse(v1alpha1.ConditionConfigProjected, v1alpha1.ReasonHostAccessNotAllowed)...)
}

const cephKey = "AQBzm0VoQ2x9JBAAeT1n6hV4cRk8yL2oWq5dXg=="

func rbdPool(name string) v1alpha1.RBDPoolSpec {
	return v1alpha1.RBDPoolSpec{
		Pool: name, User: name, Monitors: []v1alpha1.CephHost{"mon.example.org"}, Networks: []v1alpha1.CIDR{"192.0.2.0/24"},
		KeySecretRef: v1alpha1.SecretNameRefSpec{Name: "ceph"},
	}
}

// satelliteKind is CinderBackend or CinderBackupBackend. Its methods return rows of this kind.
type satelliteKind string

func (k satelliteKind) isTrue(typ, reason string) []reasonRow {
	return reasonRows(string(k), typ, metav1.ConditionTrue, reason)
}

func (k satelliteKind) isFalse(typ, reason string) []reasonRow {
	return reasonRows(string(k), typ, metav1.ConditionFalse, reason)
}

// backends checks backends of both kinds and both types. They exist before their Cinder, wait for
// their credentials and become Ready. At the end, one of them is detached.
func (f *caseFixture) backends() {
	f.cinder = harness.Cinder(f.ns, "cinder", f.target)
	nfs, ceph := harness.Backend(f.cinder, "nfs"), harness.Backend(f.cinder, "ceph")
	ceph.Spec.Type, ceph.Spec.NFS, ceph.Spec.RBD = v1alpha1.CinderBackendTypeRBD, nil, &v1alpha1.RBDBackendSpec{RBDPoolSpec: rbdPool("volumes")}
	nfsBackups, cephBackups := harness.BackupBackend(f.cinder, "nfs-backups"), harness.BackupBackend(f.cinder, "ceph-backups")
	cephBackups.Spec.Type, cephBackups.Spec.NFS, cephBackups.Spec.RBD = v1alpha1.CinderBackupBackendTypeRBD, nil, &v1alpha1.RBDBackupBackendSpec{RBDPoolSpec: rbdPool("backups")}
	pairs := []struct {
		kind      satelliteKind
		nfs, ceph client.Object
	}{{v1alpha1.KindCinderBackend, nfs, ceph}, {v1alpha1.KindCinderBackupBackend, nfsBackups, cephBackups}}
	f.holdJob("cinder-db-sync")
	for _, p := range pairs {
		f.lab.Hub.Create(f, p.ceph)
		f.wait(p.ceph, slices.Concat(p.kind.isFalse(v1alpha1.ConditionCredentialsReady, v1alpha1.ReasonWaitingForParent),
			p.kind.isFalse(v1alpha1.ConditionConfigProjected, v1alpha1.ReasonWaitingForProjection), p.kind.isFalse(v1alpha1.ConditionReady, v1alpha1.ReasonNotAllReady))...)
	}

	f.lab.Hub.Create(f, f.cinder)
	for _, p := range pairs {
		f.wait(p.ceph, p.kind.isFalse(v1alpha1.ConditionCredentialsReady, v1alpha1.ReasonWaitingForCredentials)...)
	}
	f.waitCinder(isFalse(v1alpha1.ConditionBackendsReady, v1alpha1.ReasonWaitingForBackends), isFalse(v1alpha1.ConditionBackupBackendReady, v1alpha1.ReasonWaitingForBackupBackend))
	for _, p := range pairs {
		f.lab.Hub.Create(f, p.nfs)
		f.wait(p.nfs, append(p.kind.isTrue(v1alpha1.ConditionCredentialsReady, v1alpha1.ReasonCredentialsNotRequired),
			p.kind.isFalse(v1alpha1.ConditionConfigProjected, v1alpha1.ReasonWaitingForProjection)...)...)
	}
	f.waitCinder(isTrue(v1alpha1.ConditionBackupBackendReady, v1alpha1.ReasonBackupBackendProjected))
	f.cluster.Create(f, &corev1.Secret{Namespace: f.ns, Name: "ceph", StringData: map[string]string{"userKey": cephKey}})
	for _, p := range pairs {
		f.wait(p.ceph, p.kind.isTrue(v1alpha1.ConditionCredentialsReady, v1alpha1.ReasonCredentialsAvailable)...)
	}
	f.waitCinder(isTrue(v1alpha1.ConditionBackendsReady, v1alpha1.ReasonAllBackendsProjected), isFalse(v1alpha1.ConditionBackupBackendReady, v1alpha1.ReasonMultipleBackupBackends))

	f.releaseJob("cinder-db-sync")
	f.lab.Hub.Delete(f, cephBackups)
	for kind, obj := range map[satelliteKind]client.Object{v1alpha1.KindCinderBackend: ceph, v1alpha1.KindCinderBackupBackend: nfsBackups} {
		f.wait(obj, append(kind.isTrue(v1alpha1.ConditionConfigProjected, v1alpha1.ReasonConfigProjected), kind.isTrue(v1alpha1.ConditionReady, v1alpha1.ReasonAllReady)...)...)
	}
	f.detach(nfs)
}

// detach checks a backend whose detach waits for a Job that fails.
func (f *caseFixture) detach(b *v1alpha1.CinderBackend) {
	f.Helper()
	name := "cinder-" + b.Name + "-service-remove"
	f.holdJob(name)
	f.lab.WaitReady(f, harness.ReadyTimeout, f.cinder)
	f.lab.Hub.Delete(f, b)
	f.wait(b, satelliteKind(v1alpha1.KindCinderBackend).isFalse(v1alpha1.ConditionReady, v1alpha1.ReasonDetaching)...)
	f.waitJobRuns(name)
	f.failJob(name)
	f.waitCinder(isFalse(v1alpha1.ConditionVolumeServicesReady, v1alpha1.ReasonServiceRemoveJobFailed))
}

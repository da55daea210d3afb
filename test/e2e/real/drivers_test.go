// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"fmt"
	"strings"
	"testing"

	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/volumes"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// arrayPassword has the characters that oslo.config reads as syntax.
const arrayPassword, arrayCluster = `"pa$$ \$host #1 '`, "an-unmarked-secret"

func (f *fixture) runsBackendsOfTypeDriver(t *testing.T) {
	a := newArray(t, arrayPassword)
	f.kubectl(t, "delete", "secret", "array", "ceph-driver", "--ignore-not-found") // an environment that is kept has them already
	f.target.Create(t, &corev1.Secret{ObjectMeta: named("array"), StringData: map[string]string{
		"san_login": "array-user", "san_password": arrayPassword, "san_clustername": arrayCluster, "ca.crt": a.ca,
	}})
	f.createCephUser(t, "driver", "volumes")
	harness.Change(t, f.target, &corev1.Secret{ObjectMeta: named("ceph-driver")}, func(s *corev1.Secret) {
		s.StringData = map[string]string{
			"keyring":   fmt.Sprintf("[client.driver]\nkey = %s\n", s.Data["userKey"]),
			"ceph.conf": "[global]\nmon_host = 198.18.0.102\nlog_file = /dev/null\n",
		}
	})
	f.deployFile(t, "drivers.yaml")
	f.createVolumeTypes(t, "nfs-driver", "rbd-driver", "array")

	f.run(t, "a volume on the mock of an array", func(t *testing.T) { f.usesTheArray(t, a) })
	f.run(t, "the log has no secret option", f.hidesSecretOptions)
	f.run(t, "backups of NFS and Ceph", func(t *testing.T) { f.backUpAndRestore(t, "nfs-driver", "rbd-driver") })
	f.run(t, "migration from NFS to Ceph", f.movesBetweenDrivers)
	f.run(t, "a wrong CA and a wrong password", func(t *testing.T) { f.namesWhyTheDriverDoesNotStart(t, a) })
	f.run(t, "an outage of the array", func(t *testing.T) {
		a.server.Close()
		f.waitForVolumeProblem(t, "address "+frontHost+":443: Connection refused")
		a.start(t)
		f.waitReady(t)
		f.usesTheArray(t, a)
	})
}

func (f *fixture) usesTheArray(t *testing.T, a *array) {
	t.Helper()
	v := f.createVolume(t, "array")
	if got := a.size(v); got != 1<<30 {
		t.Errorf("the new volume has %d bytes on the array", got)
	}
	if err := volumes.ExtendSize(t.Context(), f.api, v.id, volumes.ExtendSizeOpts{NewSize: 2}).ExtractErr(); err != nil {
		t.Fatal(err)
	}
	f.waitStatus(t, "available", v.resource)
	if got := a.size(v); got != 2<<30 {
		t.Errorf("the extended volume has %d bytes on the array", got)
	}
	f.delete(t, v.resource)
	if got := a.size(v); got != 0 {
		t.Errorf("the deleted volume has %d bytes on the array", got)
	}
}

func (f *fixture) hidesSecretOptions(t *testing.T) {
	log := f.kubectl(t, "logs", "deployment/"+render.VolumeName("cinder", "array"))
	if !strings.Contains(log, "array.san_clustername") || strings.Contains(log, arrayCluster) || strings.Contains(log, arrayPassword) {
		t.Error("the log of the volume service lacks its options, or has a value from a Secret")
	}
}

func (f *fixture) movesBetweenDrivers(t *testing.T) {
	v := f.createVolume(t, "nfs-driver")
	f.fill(t, v)
	want := f.checksum(t, v)
	f.retype(t, v, "rbd-driver")
	f.waitMoved(t, v, "rbd-driver")
	v.backend = "rbd-driver"
	f.expectChecksum(t, v, want)
	f.delete(t, v.resource)
}

func (f *fixture) waitForVolumeProblem(t *testing.T, text string) {
	t.Helper()
	f.lab.WaitFor(t, timeout, f.cinder, harness.Want{Type: v1alpha1.ConditionVolumeServicesReady, Status: metav1.ConditionFalse, Message: text})
	for _, c := range f.status(t).Conditions {
		if c.Type == v1alpha1.ConditionVolumeServicesReady {
			t.Log(c.Message)
		}
	}
}

// Each step is a rotation, so the test also shows that only this backend restarts.
func (f *fixture) namesWhyTheDriverDoesNotStart(t *testing.T, a *array) {
	before := f.pods(t)
	set := func(values map[string]string) {
		harness.Change(t, f.target, &corev1.Secret{ObjectMeta: named("array")}, func(s *corev1.Secret) { s.StringData = values })
	}
	_, otherCA := selfSigned(t, "other")
	set(map[string]string{"ca.crt": otherCA})
	f.waitForVolumeProblem(t, "CERTIFICATE_VERIFY_FAILED")

	set(map[string]string{"ca.crt": a.ca, "san_password": "not-the-password"})
	f.waitForVolumeProblem(t, "storage driver: it did not start: VolumeBackendAPIException")

	a.setPassword("the-next-password")
	set(map[string]string{"san_password": "the-next-password"})
	f.waitReady(t)
	f.usesTheArray(t, a)
	after := f.pods(t)
	for name, pod := range before {
		if replaced := after[name] == nil; replaced != (pod.Labels[render.LabelComponent] == render.VolumeComponent("array")) {
			t.Errorf("the pod %s is replaced: %t", name, replaced)
		}
	}
}

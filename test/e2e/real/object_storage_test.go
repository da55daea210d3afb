// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"context"
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/backups"
	"github.com/gophercloud/gophercloud/v2/openstack/identity/v3/projects"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

const (
	gatewayHost = "radosgw.openstack.svc"
	// objectsKey has characters that are syntax for oslo.config.
	objectsKey = `a$host#;"key`
)

// objectTarget is a backup target on Ceph's object gateway.
type objectTarget struct {
	*v1alpha1.CinderBackupBackend

	// backend has the volume.
	backend string
	// ca and bucket point into the spec.
	ca     func(*v1alpha1.CinderBackupBackendSpec) **v1alpha1.KeyRefSpec
	bucket func(*v1alpha1.CinderBackupBackendSpec) *string
	// key is the key of the credential in its Secret, and refusal the message for a wrong one.
	key, refusal string
}

func (f *fixture) usesObjectStorage(t *testing.T) {
	f.deploy(t, restartFaster)
	f.startObjectGateway(t)
	f.lab.Remove(t, &v1alpha1.CinderBackupBackend{ObjectMeta: named("nfs-backups")})
	cinder := v1alpha1.CinderRefSpec{Name: f.cinder.Name}
	for _, target := range []objectTarget{{
		CinderBackupBackend: &v1alpha1.CinderBackupBackend{ObjectMeta: named("s3"), Spec: v1alpha1.CinderBackupBackendSpec{
			CinderRef: cinder, Type: v1alpha1.CinderBackupBackendTypeS3, Compression: v1alpha1.BackupCompressionZstd,
			S3: &v1alpha1.S3BackupBackendSpec{
				Endpoint: "https://" + gatewayHost, Bucket: "bucket", CredentialsSecretRef: v1alpha1.SecretNameRefSpec{Name: "objects"},
			},
		}},
		backend: "rbd-a", key: "secretKey", refusal: "S3 bucket bucket: ListBuckets got 403 SignatureDoesNotMatch",
		ca:     func(s *v1alpha1.CinderBackupBackendSpec) **v1alpha1.KeyRefSpec { return &s.S3.CABundleSecretRef },
		bucket: func(s *v1alpha1.CinderBackupBackendSpec) *string { return &s.S3.Bucket },
	}, {
		CinderBackupBackend: &v1alpha1.CinderBackupBackend{ObjectMeta: named("swift"), Spec: v1alpha1.CinderBackupBackendSpec{
			CinderRef: cinder, Type: v1alpha1.CinderBackupBackendTypeSwift,
			Swift: &v1alpha1.SwiftBackupBackendSpec{
				AuthURL: "http://keystone.openstack.svc:5000/v3", Username: "backups", ProjectName: "backups",
				CredentialsSecretRef: v1alpha1.SecretNameRefSpec{Name: "objects"}, Container: "container",
			},
		}},
		backend: "nfs-a", key: "swiftPassword", refusal: "Swift container container: Keystone refuses the login",
		ca:     func(s *v1alpha1.CinderBackupBackendSpec) **v1alpha1.KeyRefSpec { return &s.Swift.CABundleSecretRef },
		bucket: func(s *v1alpha1.CinderBackupBackendSpec) *string { return &s.Swift.Container },
	}} {
		f.run(t, target.Name, func(t *testing.T) { f.backsUpToObjects(t, target) })
	}
}

// startObjectGateway starts the gateway with a user for S3 and one for Swift.
func (f *fixture) startObjectGateway(t *testing.T) {
	t.Helper()
	if f.has(t, "secret/objects") {
		return // an environment that is kept has all this already
	}
	if err := projects.Create(t.Context(), f.keystone, projects.CreateOpts{Name: "backups", DomainID: "default"}).Err; err != nil {
		t.Fatal(err)
	}
	f.createUser(t, "backups", objectsKey, "backups", "member")
	f.addToCatalog(t, "swift", "object-store", "https://"+gatewayHost+"/swift/v1/AUTH_$(project_id)s")
	f.startGatewayForS3(t)
}

// startGatewayForS3 starts the gateway with a certificate of a private CA. The Secret "objects" has the
// credentials and the CA. It returns the address of the Service, for a cluster without DNS.
func (f *fixture) startGatewayForS3(t *testing.T) string {
	t.Helper()
	f.kubectl(t, "apply", "--filename", "test/e2e/real/testdata/radosgw.yaml")
	address := f.kubectl(t, "get", "service", "radosgw", "--output", "jsonpath={.spec.clusterIP}")
	dir := t.TempDir()
	certify := func(name string, flags ...string) {
		command(t, "openssl", append([]string{
			"req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=" + name,
			"-keyout", filepath.Join(dir, name+".key"), "-out", filepath.Join(dir, name+".crt"),
		}, flags...)...)
	}
	certify("ca", "-addext", "keyUsage=keyCertSign")
	certify("tls", "-CA", filepath.Join(dir, "ca.crt"), "-CAkey", filepath.Join(dir, "ca.key"),
		"-addext", "basicConstraints=CA:FALSE", "-addext", "subjectAltName=DNS:"+gatewayHost+",IP:"+address)
	key := f.exec(t, "ceph-0", "ceph", "auth", "get-or-create-key", "client.radosgw", "mon", "allow *", "osd", "allow *", "mgr", "allow *")
	f.kubectl(t, "create", "secret", "generic", "radosgw", "--from-file", dir, "--from-literal", "userKey="+key)
	f.waitObjectGateway(t)
	f.exec(t, "ceph-0", "radosgw-admin", "user", "create", "--uid", "cinder", "--display-name", "Cinder", "--access-key", "CINDERBACKUPS", "--secret-key", objectsKey)
	f.kubectl(t, "create", "secret", "generic", "objects", "--from-file", filepath.Join(dir, "ca.crt"), "--from-literal", "accessKey=CINDERBACKUPS\n",
		"--from-literal", "secretKey="+objectsKey, "--from-literal", "swiftPassword="+objectsKey)
	return address
}

func (f *fixture) waitObjectGateway(t *testing.T) {
	t.Helper()
	if out, err := f.slowKubectl(t, "rollout", "status", "deployment/radosgw", "--timeout", timeout.String()).CombinedOutput(); err != nil {
		t.Fatalf("wait for the object gateway: %v\n%s", err, out)
	}
}

// backsUpToObjects makes two backups, and restores them after all faults.
func (f *fixture) backsUpToObjects(t *testing.T, target objectTarget) {
	step := func(name string, test func(*testing.T)) {
		if !t.Run(name, test) {
			t.FailNow()
		}
	}
	change := func(t *testing.T, edit func(*v1alpha1.CinderBackupBackendSpec)) {
		harness.Change(t, f.lab.Hub, target.CinderBackupBackend, func(b *v1alpha1.CinderBackupBackend) { edit(&b.Spec) })
	}
	step("a private CA", func(t *testing.T) {
		f.lab.Hub.Create(t, target.CinderBackupBackend)
		f.expectBackupProblem(t, "the certificate of the server is not trusted")
		change(t, func(s *v1alpha1.CinderBackupBackendSpec) { *target.ca(s) = &v1alpha1.KeyRefSpec{Name: "objects"} })
		f.waitReady(t)
		f.exec(t, "deployment/cinder-backup", render.ScriptsDir+"/start", "check")
	})
	var full, incremental backup
	step("full and incremental backup", func(t *testing.T) {
		full = f.startBackup(t, target.backend)
		f.waitStatus(t, "available", full.resource, full.source.resource)
		f.fill(t, full.source)
		b, err := backups.Create(t.Context(), f.api, backups.CreateOpts{VolumeID: full.source.id, Incremental: true}).Extract()
		if err != nil {
			t.Fatal(err)
		}
		incremental = backup{resource{"backups", b.ID}, full.source, f.checksum(t, full.source)}
		f.waitStatus(t, "available", incremental.resource, full.source.resource)
		if b, err = backups.Get(t.Context(), f.api, b.ID).Extract(); err != nil || !b.IsIncremental || incremental.checksum == full.checksum {
			t.Errorf("the second backup is not incremental, or has the same data: %+v, %v", b, err)
		}
	})
	step("an outage", func(t *testing.T) {
		before := f.pods(t)
		f.kubectl(t, "scale", "deployment/radosgw", "--replicas=0")
		f.expectBackupProblem(t, *target.bucket(&target.Spec))
		f.kubectl(t, "scale", "deployment/radosgw", "--replicas=1")
		f.waitObjectGateway(t)
		f.waitReady(t)
		f.expectSameProcesses(t, before)
	})
	first := *target.bucket(&target.Spec)
	step("a wrong key", func(t *testing.T) {
		set := func(value string) {
			harness.Change(t, f.target, &corev1.Secret{ObjectMeta: named("objects")}, func(s *corev1.Secret) { s.Data[target.key] = []byte(value) })
		}
		set("another key")
		f.expectBackupProblem(t, target.refusal)
		change(t, func(s *v1alpha1.CinderBackupBackendSpec) { *target.bucket(s) = first + "-2" })
		f.expectBackupProblem(t, first+"-2")
		set(objectsKey)
		f.waitReady(t)
	})
	step("restore from the earlier bucket", func(t *testing.T) {
		restored := f.createVolume(t, target.backend)
		for _, b := range []backup{incremental, full} {
			if err := backups.RestoreFromBackup(t.Context(), f.api, b.id, backups.RestoreOpts{VolumeID: restored.id}).Err; err != nil {
				t.Fatal(err)
			}
			f.waitStatus(t, "available", b.resource, restored.resource)
			f.expectChecksum(t, restored, b.checksum)
		}
		f.delete(t, restored.resource, full.source.resource)
	})
	step("deletion", func(t *testing.T) {
		objects := func(id string) int {
			return strings.Count(f.exec(t, "ceph-0", "radosgw-admin", "bucket", "list", "--bucket", first), id)
		}
		if inFull, inIncremental := objects(full.id), objects(incremental.id); inIncremental == 0 || inIncremental >= inFull {
			t.Errorf("the full backup has %d objects, and the incremental one %d", inFull, inIncremental)
		}
		f.delete(t, incremental.resource)
		f.delete(t, full.resource)
		if left := objects(full.source.id); left != 0 {
			t.Errorf("%d objects of the backups are left", left)
		}
	})
	f.lab.Remove(t, target.CinderBackupBackend)
	harness.Eventually(t, timeout, "the end of the backup service", harness.Seldom(func(context.Context) error {
		if name := f.kubectl(t, "get", "deployment", "cinder-backup", "--ignore-not-found", "--output", "name"); name != "" {
			return fmt.Errorf("%s exists", name)
		}
		return nil
	}))
}

// expectBackupProblem waits until the Cinder names a problem of its backup service.
func (f *fixture) expectBackupProblem(t *testing.T, message string) {
	t.Helper()
	began := time.Now()
	f.lab.WaitFor(t, timeout, f.cinder, isFalse(v1alpha1.ConditionBackupServiceReady, message), harness.Want{Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse})
	t.Logf("after %s: %s", time.Since(began).Round(time.Second), meta.FindStatusCondition(f.cinder.Status.Conditions, v1alpha1.ConditionBackupServiceReady).Message)
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package conf_test

import (
	"strings"
	"testing"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render/conf"
	"c5c3.io/cinder-operator/internal/render/rendertest"
	"c5c3.io/cinder-operator/internal/storage"
)

const cephKey = "AQBzm0VoQ2x9JBAAeT1n6hV4cRk8yL2oWq5dXg=="

func TestBackendFiles(t *testing.T) {
	cached := rendertest.NFSBackend("nfs-a")
	cached.Spec.ImageVolumeCache = &v1alpha1.ImageVolumeCacheSpec{Enabled: true, MaxSizeGB: new(int32(200)), MaxCount: new(int32(50))}
	cached.Spec.NFS.MountOptions = "nfsvers=4.2"
	cached.Spec.ExtraOptions = map[string]string{
		"max_over_subscription_ratio": "10.0", "nfs_mount_attempts": "$x", "volume_driver": "evil", "nfs_qcow2_volumes": "evil",
		// Refused because the operator owns these names, even where it does not render them.
		"backend_host": "evil", "image_volume_cache_max_count": "evil",
	}
	plain := rendertest.NFSBackend("nfs-a")
	plain.Spec.ExtraOptions = map[string]string{"image_volume_cache_enabled": "evil"}
	for name, b := range map[string]*v1alpha1.CinderBackend{
		"nfs": plain, "nfs-cached": cached, "rbd": rendertest.RBDBackend("rbd-a"),
	} {
		t.Run(name, func(t *testing.T) {
			key := ""
			if b.Spec.RBD != nil {
				key = cephKey
			}
			render := func() string {
				data, err := conf.Backend(rendertest.Cinder(), b, rendertest.Values(storage.ForBackend(b), key))
				if err != nil {
					t.Fatal(err)
				}
				return joined(data)
			}
			text := render()
			rendertest.Golden(t, "backend/"+name+".txt", text)
			rendertest.Stable(t, render)
			if strings.Contains(text, "evil") {
				t.Errorf("a denied option was written:\n%s", text)
			}
		})
	}
}

func TestBackupFiles(t *testing.T) {
	options := rendertest.RBDBackup("rbd-backups")
	options.Spec.RBD.ClusterName = "site"
	options.Spec.RBD.Monitors = []v1alpha1.CephHost{"mon-b:6789", "10.0.0.1"}
	options.Spec.ExtraOptions = map[string]string{
		"backup_ceph_chunk_size": "1048576", "backup_ceph_pool": "evil", "host": "evil", "backup_ceph_conf": "evil",
		// This option of the NFS driver is allowed on an RBD target.
		"backup_file_size": "1",
	}
	nfs := rendertest.NFSBackup("nfs-backups")
	nfs.Spec.ExtraOptions = map[string]string{"backup_mount_point_base": "evil", "backup_driver": "evil"}
	for name, b := range map[string]*v1alpha1.CinderBackupBackend{
		"nfs": nfs, "rbd": rendertest.RBDBackup("rbd-backups"), "rbd-options": options,
		"s3": rendertest.S3Backup("s3"), "swift": rendertest.SwiftBackup("swift"),
	} {
		t.Run(name, func(t *testing.T) {
			key := "made$up"
			if b.Spec.RBD != nil {
				key = cephKey
			}
			render := func() string {
				data, err := conf.Backup(rendertest.Cinder(), b, rendertest.Values(storage.ForBackup(b), key))
				if err != nil {
					t.Fatal(err)
				}
				return joined(data)
			}
			text := render()
			rendertest.Golden(t, "backup/"+name+".txt", text)
			rendertest.Stable(t, render)
			if strings.Contains(text, "evil") {
				t.Errorf("a denied option was written:\n%s", text)
			}
		})
	}
}

func TestBackend_RefusesInvalidValues(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*v1alpha1.CinderBackendSpec)
		says   string
	}{
		"no block":               {func(s *v1alpha1.CinderBackendSpec) { s.NFS = nil }, "spec.nfs is not set"},
		"the other block":        {func(s *v1alpha1.CinderBackendSpec) { s.Type = "RBD" }, "spec.rbd is not set"},
		"an unknown type":        {func(s *v1alpha1.CinderBackendSpec) { s.Type = "LVM" }, "LVM"},
		"a line in the path":     {func(s *v1alpha1.CinderBackendSpec) { s.NFS.Path = "/a\nother:/b" }, "control character"},
		"an option for mount":    {func(s *v1alpha1.CinderBackendSpec) { s.NFS.Server = "-Tx" }, "spec.nfs.server"},
		"a path that is no root": {func(s *v1alpha1.CinderBackendSpec) { s.NFS.Path = "a" }, "not absolute"},
		"a blank in the path":    {func(s *v1alpha1.CinderBackendSpec) { s.NFS.Path = "/a b" }, "white space"},
		"a comment":              {func(s *v1alpha1.CinderBackendSpec) { s.NFS.Server = "#x" }, "#"},
		"mount options":          {func(s *v1alpha1.CinderBackendSpec) { s.NFS.MountOptions = "a\n[DEFAULT]" }, "nfs_mount_options"},
		"an option's value":      {func(s *v1alpha1.CinderBackendSpec) { s.ExtraOptions = map[string]string{"x": "1\r[y]"} }, "[nfs-a] x"},
		"an option's key":        {func(s *v1alpha1.CinderBackendSpec) { s.ExtraOptions = map[string]string{"x\n[y]": "1"} }, "the key"},
	} {
		t.Run(name, func(t *testing.T) {
			b := rendertest.NFSBackend("nfs-a")
			c.change(&b.Spec)
			data, err := conf.Backend(rendertest.Cinder(), b, nil)
			if err == nil || data != nil {
				t.Fatalf("rendered:\n%s", joined(data))
			}
			if !strings.Contains(err.Error(), c.says) || strings.ContainsAny(err.Error(), "\n\r") {
				t.Errorf("the error %q does not say %q on one line", err, c.says)
			}
		})
	}
}

func TestBackup_RefusesInvalidValues(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*v1alpha1.CinderBackupBackendSpec)
		key    string
		says   string
	}{
		"no block":           {func(s *v1alpha1.CinderBackupBackendSpec) { s.RBD = nil }, cephKey, "spec.rbd is not set"},
		"no key":             {func(*v1alpha1.CinderBackupBackendSpec) {}, "", "userKey is empty"},
		"a line in the key":  {func(*v1alpha1.CinderBackupBackendSpec) {}, "AAAA\nBBBB", "userKey contains"},
		"a line in the pool": {func(s *v1alpha1.CinderBackupBackendSpec) { s.RBD.Pool = "a\nb" }, cephKey, "spec.rbd.pool"},
		"a line in the user": {func(s *v1alpha1.CinderBackupBackendSpec) { s.RBD.User = "a\nkey = x" }, cephKey, "spec.rbd.user"},
		"a path as user":     {func(s *v1alpha1.CinderBackupBackendSpec) { s.RBD.User = "../x" }, cephKey, "/"},
		"a network that is none": {func(s *v1alpha1.CinderBackupBackendSpec) {
			s.RBD.Networks = []v1alpha1.CIDR{"10.0.0.0/8", "999.0.0.0/8"}
		}, cephKey, "spec.rbd.networks[1]"},
		"an IPv4 network in the form of IPv6": {func(s *v1alpha1.CinderBackupBackendSpec) {
			s.RBD.Networks = []v1alpha1.CIDR{"::ffff:10.0.0.0/104"}
		}, cephKey, "spec.rbd.networks[0]"},
		"a monitor's port that is none": {func(s *v1alpha1.CinderBackupBackendSpec) {
			s.RBD.Monitors = []v1alpha1.CephHost{"a", "b:65535", "c:65536"}
		}, cephKey, "spec.rbd.monitors[2]"},
		"a line in a monitor": {func(s *v1alpha1.CinderBackupBackendSpec) {
			s.RBD.Monitors = []v1alpha1.CephHost{"a", "b\nkeyring = x"}
		}, cephKey, "spec.rbd.monitors"},
	} {
		t.Run(name, func(t *testing.T) {
			b := rendertest.RBDBackup("rbd-backups")
			c.change(&b.Spec)
			data, err := conf.Backup(rendertest.Cinder(), b, rendertest.Values(storage.ForBackup(b), c.key))
			if err == nil || data != nil {
				t.Fatalf("rendered:\n%s", joined(data))
			}
			if !strings.Contains(err.Error(), c.says) || strings.Contains(err.Error(), "AAAA") || strings.ContainsAny(err.Error(), "\n\r") {
				t.Errorf("the error %q does not say %q without the key", err, c.says)
			}
		})
	}
}

func TestBackend_ACAOfTheArrayTurnsVerificationOn(t *testing.T) {
	const verify, path = "driver_ssl_cert_verify", "driver_ssl_cert_path"
	secret := v1alpha1.KeyRefSpec{Name: "array"}
	ca := []v1alpha1.DriverFile{{Name: "ca.crt", SecretRef: secret, Option: path}}
	for name, tt := range map[string]struct {
		driver            v1alpha1.DriverBackendSpec
		options, defaults map[string]string
		want              string
	}{
		"no CA":                          {},
		"a file":                         {driver: v1alpha1.DriverBackendSpec{Files: ca}, want: "true"},
		"a path in the image":            {options: map[string]string{path: "/var/lib/openstack/ca.crt"}, want: "true"},
		"a path for all backends":        {defaults: map[string]string{path: "/var/lib/openstack/ca.crt"}, want: "true"},
		"an empty path":                  {options: map[string]string{path: ""}, defaults: map[string]string{path: "/var/lib/openstack/ca.crt"}},
		"switched off":                   {driver: v1alpha1.DriverBackendSpec{Files: ca}, options: map[string]string{verify: "false"}, want: "false"},
		"switched off for all backends":  {driver: v1alpha1.DriverBackendSpec{Files: ca}, defaults: map[string]string{verify: "false"}},
		"switched on or off in a Secret": {driver: v1alpha1.DriverBackendSpec{Files: ca, SecretOptions: []v1alpha1.DriverSecretOption{{Name: verify, SecretRef: secret}}}},
	} {
		t.Run(name, func(t *testing.T) {
			c, b := rendertest.Cinder(), rendertest.NFSBackend("array")
			c.Spec.ExtraConfig = map[string]map[string]string{"backend_defaults": tt.defaults}
			tt.driver.Class = "cinder.volume.drivers.pure.PureISCSIDriver"
			b.Spec.Type, b.Spec.NFS, b.Spec.Driver, b.Spec.ExtraOptions = v1alpha1.CinderBackendTypeDriver, nil, &tt.driver, tt.options
			data, err := conf.Backend(c, b, rendertest.Values(storage.ForBackend(b), "value"))
			if err != nil {
				t.Fatal(err)
			}
			_, rest, _ := strings.Cut(data["backend.conf"], verify+" = ")
			if got, _, _ := strings.Cut(rest, "\n"); got != tt.want {
				t.Errorf("%s is %q, want %q", verify, got, tt.want)
			}
		})
	}
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package conf_test

import (
	"strings"
	"testing"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/internal/render/conf"
	"c5c3.io/cinder-operator/internal/render/rendertest"
)

func TestBackend_KeepsTheNamesOfAnExistingCinder(t *testing.T) {
	b := rendertest.NFSBackend("ssd")
	b.Spec.Type, b.Spec.NFS, b.Spec.Driver = v1alpha1.CinderBackendTypeDriver, nil, &v1alpha1.DriverBackendSpec{Class: "vendor.Driver"}
	b.Spec.Names = &v1alpha1.BackendNames{Host: "rbd:volumes", Section: "Ceph_SSD", Cluster: "ceph", VolumeBackendName: "SSD"}
	b.Spec.AvailabilityZone = "az1"
	files, err := conf.Backend(rendertest.Cinder(), b, nil)
	const want = `[Ceph_SSD]
backend_availability_zone = az1
backend_host = rbd:volumes
volume_backend_name = SSD
volume_driver = vendor.Driver
[DEFAULT]
cluster = ceph
enabled_backends = Ceph_SSD
`
	if got := files[render.KeyBackendConf] + files[render.KeyVolumeConf]; err != nil || got != want {
		t.Errorf("the files are\n%s\nwant\n%s\nerror: %v", got, want, err)
	}
	// The pod would send the password of the service user to any auth_url in this section.
	b.Spec.Names.Section = "Nova"
	if _, err := conf.Backend(rendertest.Cinder(), b, nil); err == nil {
		t.Error("a backend can have a section of Cinder")
	}
}

func TestCinder_StaysTheSameWhenAFieldGetsTheValueInEffect(t *testing.T) {
	c := rendertest.Cinder()
	c.Spec.ExtraConfig = map[string]map[string]string{"DEFAULT": {"volume_name_template": "%s"}}
	before, _, _ := conf.Cinder(c, rendertest.Facts())
	c.Spec.ExtraConfig, c.Spec.AvailabilityZone = nil, "nova"
	c.Spec.NameTemplates = &v1alpha1.NameTemplates{Volume: "%s", Snapshot: "snapshot-%s"}
	if after, _, err := conf.Cinder(c, rendertest.Facts()); err != nil || after != before || !strings.Contains(after, "volume_name_template = %s\n") {
		t.Errorf("cinder.conf has changed from\n%s\nto\n%s\nerror: %v", before, after, err)
	}
}

func TestBackup_HasNoTemplateOfItsOwn(t *testing.T) {
	b := rendertest.NFSBackup("backups")
	b.Spec.ExtraOptions = map[string]string{"volume_name_template": "%s", "snapshot_name_template": "%s"}
	if files, err := conf.Backup(rendertest.Cinder(), b, nil); err != nil || strings.Contains(files[render.KeyBackupConf], "template") {
		t.Errorf("backup.conf is\n%s\nerror: %v", files[render.KeyBackupConf], err)
	}
}

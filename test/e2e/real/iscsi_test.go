// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"testing"

	"github.com/gophercloud/gophercloud/v2"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/volumes"
	"github.com/gophercloud/gophercloud/v2/openstack/image/v2/images"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

// lvmBackend is the name of the sample for LVM.
const lvmBackend = "lvm"

func lvmSample(t *testing.T, node string) *v1alpha1.CinderBackend {
	t.Helper()
	b := &v1alpha1.CinderBackend{}
	if err := yaml.UnmarshalStrict([]byte(command(t, "cat", "../../../config/samples/drivers/lvm.yaml")), b); err != nil {
		t.Fatal(err)
	}
	b.Spec.Deployment.NodeSelector[corev1.LabelHostname] = node
	return b
}

func (s storageNode) movesDataOverISCSI(t *testing.T) {
	// The comment of the sample asks for this.
	s.onNode(t, `vgcreate cinder-volumes /dev/ubda; echo 'include /var/lib/cinder-targets/*' >>/etc/tgt/targets.conf`)
	// Backups without host access leave such folders. With it, the service is nobody for the NFS server.
	s.onServer(t, `install -d -o 42424 -g 42424 -m 2755 $(printf 'backups/%02x ' {0..255})`)
	s.attach(t, lvmSample(t, storageNodeName))
	s.copiesOverISCSI(t)
}

func (s storageNode) copiesOverISCSI(t *testing.T) {
	glance := &gophercloud.ServiceClient{ProviderClient: &gophercloud.ProviderClient{}, Endpoint: s.cinder.Spec.GlanceEndpoint + "/v2/"}
	v := s.requestVolume(t, lvmBackend, volumes.CreateOpts{ImageID: createImage(t, glance, images.ImageVisibilityPublic)})
	s.waitStatus(t, "available", v.resource)
	s.expectData(t, v, command(t, "sh", "-c", `{ yes data | tr -d '\n' | head -c 1M; head -c 1023M /dev/zero; } 2>/dev/null | cksum`))

	s.onNode(t, "dd if=/dev/urandom bs=1M count=16 seek=512 conv=fsync of=/dev/cinder-volumes/"+s.storageName(v))
	b := s.completeBackup(t, v)
	s.expectNoSession(t)
	s.expectRestore(t, b, lvmBackend)
	s.expectRestore(t, b, smallBackend)
	s.delete(t, b.resource, v.resource)
	s.expectNoSession(t)
	if disks := s.onNode(t, "dmesg | grep -c 'Attached SCSI disk' || true"); disks == "0" {
		t.Error("the node has attached no SCSI disk")
	}
	if left := s.onNode(t, "tgtadm --mode target --op show; find /dev/mapper /var/lib/cinder-targets -name '*volume-*'"); left != "" {
		t.Errorf("the node still has targets or volumes:\n%s", left)
	}
}

func (s storageNode) expectNoSession(t *testing.T) {
	t.Helper()
	if left := s.onNode(t, "find /sys/class/iscsi_session /sys/class/scsi_device -mindepth 1; find /dev -name 'sd*'"); left != "" {
		t.Errorf("the node still has sessions or devices:\n%s", left)
	}
}

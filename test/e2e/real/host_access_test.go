// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// The kernel may have neither SCSI nor the device mapper. So the logical volumes are never
// activated, and hold no data.
func TestHostAccess(t *testing.T) {
	f, _ := newSmallCinder(t)
	onNode := func(t *testing.T, script string) string {
		t.Helper()
		return strings.TrimSpace(f.lab.Run(t, "exec", hubNode, "--", "sh", "-ec", script))
	}
	disk := filepath.Join(t.TempDir(), "disk")
	command(t, "truncate", "--size", "8G", disk)
	device := command(t, "losetup", "--find", "--show", disk)
	t.Cleanup(func() {
		if out, err := exec.Command("losetup", "--detach", device).CombinedOutput(); err != nil {
			t.Errorf("detach %s: %v\n%s", device, err, out)
		}
	})
	// The filter keeps LVM away from the other disks of the machine.
	onNode(t, `mkdir -p /etc/iscsi /run/lock/lvm; echo InitiatorName=iqn.2026-01.org.example:node >/etc/iscsi/initiatorname.iscsi
		printf 'global { activation = 0 }\ndevices { global_filter = ["a|^`+device+`$|", "r|.*|"]\nobtain_device_list_from_udev = 0 }\n' >/etc/lvm/lvm.conf
		vgcreate cinder-volumes `+device)

	b := lvmSample(t, hubNode)
	b.Spec.ExtraOptions["target_helper"], b.Spec.ExtraOptions["lvm_type"], b.Spec.ExtraOptions["volume_clear"] = "fake", "default", "none"
	// The target is a fake, so the node needs none of its files.
	b.Spec.Driver.HostAccess.HostPaths = nil
	f.attach(t, b)

	t.Run("a logical volume", func(t *testing.T) {
		expect := func(want string) {
			if got := onNode(t, "lvs --noheadings --options lv_size cinder-volumes 2>/dev/null"); got != want {
				t.Errorf("the logical volumes have the sizes %q, want %q", got, want)
			}
		}
		v := f.createVolume(t, b.Name)
		expect("1.00g")
		f.act(t, v, "os-extend", map[string]any{"new_size": 2})
		f.waitStatus(t, "available", v.resource)
		expect("2.00g")
		f.delete(t, v.resource)
		expect("")
	})
	// Without the network of the node, a pod gets the node's name in another way.
	harness.Change(t, f.lab.Hub, b, func(b *v1alpha1.CinderBackend) { b.Spec.Driver.HostAccess.HostNetwork = false })
	f.lab.WaitFor(t, timeout, b, harness.Want{Type: v1alpha1.ConditionReady, Status: metav1.ConditionTrue})
	f.kubectl(t, "rollout", "status", "deployment/"+render.BackupName(f.cinder.Name))
	f.waitReady(t)
	t.Run("the backup service has the name and the initiator of its node", func(t *testing.T) {
		got := f.exec(t, "deployment/"+render.BackupName(f.cinder.Name), "sh", "-c", "id -u; uname -n; cat /etc/iscsi/initiatorname.iscsi")
		if want := "0\n" + hubNode + "\nInitiatorName=iqn.2026-01.org.example:node"; got != want {
			t.Errorf("the pod says %q, want %q", got, want)
		}
	})
	t.Run("the privileged backup service still serves NFS", func(t *testing.T) { f.backUpAndRestore(t, smallBackend) })
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/gophercloud/gophercloud/v2"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/snapshots"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/volumes"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/volumetypes"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// The test imports the old cinder.conf, and spoils the host, the template and the secret UUID. It takes the right ones from the condition.
func TestOneNode_Takeover(t *testing.T) {
	const backend = "rbd-a"
	f, _ := newSmallLab(t, harness.Options{}, func(c *v1alpha1.Cinder) { c.Spec.VolumeTypes = nil })
	newAPI := f.api
	f.startSmallOldCinder(t)
	b, _, addVirtualHost := f.importOldCinder(t, release)
	f.kubectl(t, "exec", "--namespace", metav1.NamespaceDefault, "rabbitmq", "--", "env", "RABBITMQ_NODENAME=rabbit@localhost", "sh", "-ec", addVirtualHost)
	imported, templates := b.DeepCopy(), f.cinder.Spec.NameTemplates
	b.Spec.Names.Host, b.Spec.RBD.SecretUUID, f.cinder.Spec.NameTemplates = "controller", "", nil

	if err := volumetypes.Create(t.Context(), f.api, volumetypes.CreateOpts{Name: backend, ExtraSpecs: map[string]string{"volume_backend_name": "SSD"}}).Err; err != nil {
		t.Fatal(err)
	}
	kept := f.createVolume(t, backend)
	snapshot, err := snapshots.Create(t.Context(), f.api, snapshots.CreateOpts{VolumeID: kept.id}).Extract()
	if err != nil {
		t.Fatal(err)
	}
	f.waitStatus(t, "available", resource{"snapshots", snapshot.ID})
	oldSecret := f.secretOfNewAttachment(t, f.createVolume(t, backend))

	f.lab.Hub.Create(t, b)
	f.lab.Hub.Create(t, f.cinder)
	findings := takeoverFinding.FindAllStringSubmatch(f.awaitTakeover(t, v1alpha1.ReasonTakeoverMismatch), -1)
	if len(findings) != 3 {
		t.Fatalf("the findings are %q, want three", findings)
	}
	f.createVolume(t, backend)
	for _, finding := range findings {
		kind, name, field, patch := finding[1], finding[2], finding[3], finding[4]
		for _, key := range slices.Backward(strings.Split(field, ".")) {
			patch = fmt.Sprintf("{%q:%s}", key, patch)
		}
		f.kubectl(t, "patch", kind, name, "--type=merge", "--patch", patch)
	}
	if message := f.awaitTakeover(t, v1alpha1.ReasonTakeoverChecked); !strings.Contains(message, "3 of 3 volumes") {
		t.Error("the check has not found all volumes")
	}
	for _, object := range []client.Object{b, f.cinder} {
		if err := f.lab.Hub.Client.Get(t.Context(), client.ObjectKeyFromObject(object), object); err != nil {
			t.Fatal(err)
		}
	}
	if *b.Spec.Names != *imported.Spec.Names || b.Spec.RBD.SecretUUID != imported.Spec.RBD.SecretUUID || *f.cinder.Spec.NameTemplates != *templates {
		t.Errorf("the corrected specs are %+v and %+v, and differ from the import", f.cinder.Spec, b.Spec)
	}
	f.expectDatabaseInUse(t, f.cinder, "rbd:volumes@Ceph_SSD")
	f.createVolume(t, backend) // the old Cinder still works

	f.kubectl(t, "delete", "pod", "old-cinder")
	f.lab.WaitReady(t, 2*timeout, f.cinder)
	f.api = newAPI
	harness.Eventually(t, time.Minute, "the new Cinder works", harness.Seldom(f.schedulerHasAPool))
	f.waitStatus(t, "available", f.requestVolume(t, backend, volumes.CreateOpts{SnapshotID: snapshot.ID}).resource)
	if secret := f.secretOfNewAttachment(t, kept); secret != oldSecret {
		t.Errorf("an attachment has the secret %q, want %q", secret, oldSecret)
	}
	rename := client.RawPatch(types.MergePatchType, []byte(`{"spec":{"names":{"host":"late"}}}`))
	if err := f.lab.Hub.Client.Patch(t.Context(), b, rename); !apierrors.IsInvalid(err) {
		t.Errorf("a new host after the start gives the error %v", err)
	}
}

// takeoverFinding matches the kind, the name, the field and the quoted value.
var takeoverFinding = regexp.MustCompile(`(\w+) ([\w-]+): set (spec\.[\w.]+) to ("[^"]*")`)

// awaitTakeover returns the message of TakeoverReady.
func (f *fixture) awaitTakeover(t *testing.T, reason string) string {
	t.Helper()
	f.lab.WaitFor(t, 2*time.Minute, f.cinder, harness.Want{Type: v1alpha1.ConditionTakeoverReady, Reason: reason})
	message := meta.FindStatusCondition(f.status(t).Conditions, v1alpha1.ConditionTakeoverReady).Message
	t.Log(message)
	return message
}

// startSmallOldCinder starts Ceph and a Cinder without the operator, and lets f.api use it.
func (f *fixture) startSmallOldCinder(t *testing.T) {
	t.Helper()
	for pod, script := range map[string]string{
		"mariadb":  `mariadb --execute "GRANT ALL ON cinder.* TO old@'%' IDENTIFIED BY 'old'"`,
		"rabbitmq": `ctl="rabbitmqctl -n rabbit@localhost"; $ctl add_vhost old; $ctl add_user old old; $ctl set_permissions -p old old '.*' '.*' '.*'`,
	} {
		f.kubectl(t, "exec", "--namespace", metav1.NamespaceDefault, pod, "--", "sh", "-ec", script)
	}
	f.startCeph(t)
	f.smallPool(t, "volumes")
	f.kubectl(t, "create", "configmap", "old-cinder", "--from-file", "test/e2e/real/testdata/start/old-cinder.sh")
	f.kubectl(t, "apply", "--filename", "test/e2e/real/testdata/old-cinder-small.yaml")
	f.api = blockStorage(t, f.lab.Hub, &v1alpha1.Cinder{ObjectMeta: named("old-cinder")}, "0123456789abcdef0123456789abcdef")
	harness.Eventually(t, 2*time.Minute, "the old Cinder works", harness.Seldom(f.schedulerHasAPool))
}

// secretOfNewAttachment returns the UUID with which a hypervisor would look up its Ceph key.
func (f *fixture) secretOfNewAttachment(t *testing.T, v volume) string {
	t.Helper()
	var answer struct {
		Attachment struct {
			Info map[string]any `json:"connection_info"`
		}
	}
	api, opts := f.apiVersion("3.54"), &gophercloud.RequestOpts{OkCodes: []int{http.StatusOK}}
	request := map[string]any{"attachment": map[string]any{"volume_uuid": v.id, "connector": map[string]any{"host": "server"}}}
	if _, err := api.Post(t.Context(), api.ServiceURL("attachments"), request, &answer, opts); err != nil { //nolint:bodyclose // Post closes it
		t.Fatal(err)
	}
	return fmt.Sprint(answer.Attachment.Info["secret_uuid"])
}

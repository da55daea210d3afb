// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/gophercloud/gophercloud/v2/openstack/identity/v3/users"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// worksThrough makes a change that replaces all pods of the Cinder. Meanwhile the guest writes to a volume of
// each backend, and two more volumes are attached and detached in turn. The test repeats no request.
func (g *guest) worksThrough(t *testing.T, change func()) {
	t.Helper()
	c := g.cloud
	var steady, passing []volume
	data := map[volume]written{}
	for backend := range otherBackend {
		v, filled := g.newDisk(t, backend)
		g.run(t, "start_writing", v.id)
		data[v] = filled
		steady = append(steady, v)
		passing = append(passing, c.createVolume(t, backend))
	}
	old := c.pods(t)
	change()
	var rounds int
	var longest time.Duration
	harness.Eventually(t, 3*timeout, "all pods are new and ready", func(ctx context.Context) error {
		for _, v := range passing {
			began := time.Now()
			g.attach(t, v)
			g.expect(t, v, data[v])
			data[v] = g.fill(t, v)
			g.detach(t, v)
			longest = max(longest, time.Since(began))
			rounds++
		}
		return c.replaced(ctx, old)
	})
	t.Logf("%d attachments; the longest took %s with its detach", rounds, longest.Round(time.Second))
	for i, v := range steady {
		output := g.await(t, "stop_writing", v.id)
		if writes, err := strconv.Atoi(output); err != nil || writes < 2 {
			t.Errorf("the writer on %s ends with %q, want the number of its writes", v.backend, output)
		}
		t.Logf("%s writes on %s", output, v.backend)
		g.expect(t, v, data[v])
		g.discard(t, v)
		c.delete(t, passing[i].resource)
	}
}

// replaced returns an error until the old pods are gone, and the Cinder is Ready.
func (f *fixture) replaced(ctx context.Context, old map[string]*corev1.Pod) error {
	pods, err := f.listPods(ctx)
	if err != nil {
		return err
	}
	for _, pod := range pods {
		if old[pod.Name] != nil || pod.DeletionTimestamp != nil {
			return fmt.Errorf("%s still runs", pod.Name)
		}
	}
	return f.lab.AreReady(ctx, f.cinder)
}

// The test follows docs/change/rotate-credentials.md. It also gives the Cinder another user for Nova.
func (g *guest) worksThroughARotation(t *testing.T) {
	c := g.cloud
	logins := c.createLogins(t, "cinder2", "cinder")
	c.createUser(t, "cinder2", "second", "service", "service", "admin")
	c.target.Create(t, &corev1.Secret{ObjectMeta: named("cinder2-keystone"), StringData: map[string]string{"password": "second"}})
	c.createUser(t, "cinder-nova", "third", "service", "service", "admin")
	c.target.Create(t, &corev1.Secret{ObjectMeta: named("cinder-nova"), StringData: map[string]string{"password": "third"}})
	c.createCephUser(t, "volumes2", "volumes")
	c.createCephUser(t, "backups2", "backups")
	const uuid = "457eb676-33da-42ec-9a8c-000000000002"
	define := strings.ReplaceAll(c.fromThePage(t, "console", "virsh"), libvirtUUID, uuid)
	c.exec(t, "compute", "sh", "-ec", `printf %s "$0" >cinder.key`+define, c.exec(t, "ceph-0", "ceph", "auth", "get-key", "client.volumes2"))

	g.worksThrough(t, func() {
		harness.Change(t, c.target, &corev1.Secret{ObjectMeta: named("cinder-logins")}, func(s *corev1.Secret) { s.StringData = logins })
		harness.Change(t, c.lab.Hub, c.cinder, func(cinder *v1alpha1.Cinder) {
			cinder.Spec.ServiceUser.Username = "cinder2"
			cinder.Spec.ServiceUser.SecretRef.Name = "cinder2-keystone"
			c.addFromThePage(t, cinder, "secretConfig")
		})
		harness.Change(t, c.lab.Hub, &v1alpha1.CinderBackend{ObjectMeta: named("rbd-a")}, func(b *v1alpha1.CinderBackend) {
			b.Spec.RBD.User = "volumes2"
			b.Spec.RBD.KeySecretRef.Name = "ceph-volumes2"
			b.Spec.RBD.SecretUUID = uuid
		})
		harness.Change(t, c.lab.Hub, &v1alpha1.CinderBackupBackend{ObjectMeta: named("rbd-backups")}, func(b *v1alpha1.CinderBackupBackend) {
			b.Spec.RBD.User = "backups2"
			b.Spec.RBD.KeySecretRef.Name = "ceph-backups2"
		})
	})

	must(t, users.Delete(t.Context(), c.keystone, c.keystoneID(t, "users", "cinder")).Err)
	c.sql(t, "DROP USER cinder")
	c.rabbitmqctl(t, "delete_user", "cinder")
	c.exec(t, "ceph-0", "sh", "-c", "ceph auth rm client.volumes && ceph auth rm client.backups")
	v, data := g.newDisk(t, "rbd-a")
	g.grow(t, v)
	g.checkBackup(t, v, data)
	g.discard(t, v)
}

func (g *guest) worksThroughARestart(t *testing.T) {
	g.worksThrough(t, func() {
		g.cloud.kubectl(t, "rollout", "restart", "deployment", "--selector", labels.FormatLabels(render.CommonLabels("cinder")))
	})
}

func (g *guest) worksThroughAnUpgrade(t *testing.T) {
	g.worksThrough(t, func() { g.cloud.setRelease(t, nextRelease) })
	g.cloud.expectRelease(t, nextRelease)
}

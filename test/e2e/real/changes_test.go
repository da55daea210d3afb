// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/gophercloud/gophercloud/v2/openstack/identity/v3/users"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// duringABackup makes a change that stops the backup service while a backup runs. The backup must be
// complete, and the next pod must restore it. The backup target must be Ceph.
func (f *fixture) duringABackup(t *testing.T, backend string, change func()) {
	t.Helper()
	old := f.podsOf(t, render.ComponentBackup)[0]
	// With a limit on the pool, the backup is slow on every machine.
	limit := func(bytesPerSecond string) {
		f.exec(t, "ceph-0", "rbd", "config", "pool", "set", "backups", "rbd_qos_write_bps_limit", bytesPerSecond)
	}
	// Cinder copies the whole GiB of an NFS volume, and only the 32 MiB of data of a Ceph volume.
	limit(map[string]string{"nfs-a": "60000000", "rbd-a": "2500000"}[backend])
	b := f.startBackup(t, backend)
	harness.Eventually(t, time.Minute, "the backup writes to Ceph", func(context.Context) error {
		if images := f.exec(t, "ceph-0", "rbd", "list", "backups"); !strings.Contains(images, b.source.id) {
			return fmt.Errorf("the pool has the images %q", images)
		}
		return nil
	})
	change()
	var signalled time.Time
	harness.Eventually(t, time.Minute, "the old pod gets SIGTERM", harness.Seldom(func(context.Context) error {
		f.target.Get(t, client.ObjectKeyFromObject(old), old)
		if old.DeletionTimestamp == nil {
			return errors.New("nobody has deleted it")
		}
		early := *old.DeletionGracePeriodSeconds - old.Spec.Containers[0].Lifecycle.PreStop.Sleep.Seconds
		if signalled = old.DeletionTimestamp.Add(-time.Duration(early) * time.Second); time.Since(signalled) < 2*time.Second {
			return errors.New("its preStop hook runs")
		}
		return nil
	}))
	// A request to the API can be slow while its pods restart, so the status comes from the database.
	if status := f.sql(t, "SELECT status FROM cinder.backups WHERE id = '"+b.id+"'"); status != "creating" {
		t.Errorf("the backup is already %s when its pod stops, so this test shows nothing", status)
	}
	f.midway(t)
	f.waitStatus(t, "available", b.resource)
	limit("0")
	f.target.WaitGone(t, timeout, old)
	t.Logf("the old pod ended %s after SIGTERM", time.Since(signalled).Round(time.Second))
	f.waitReady(t)
	f.restoreAndDelete(t, b)
}

// rollOut changes cinder.conf, which restarts all services.
func (f *fixture) rollOut(t *testing.T) {
	t.Helper()
	harness.Change(t, f.lab.Hub, f.cinder, func(c *v1alpha1.Cinder) {
		c.Spec.ExtraConfig["DEFAULT"]["quota_snapshots"] = strconv.FormatInt(100+c.Generation, 10)
	})
}

func (f *fixture) finishesABackupDuringARollout(t *testing.T) {
	f.duringABackup(t, "nfs-a", func() { f.rollOut(t) })
}

// The test follows docs/change/rotate-credentials.md. All services roll out at the same time, so
// TestFleet needs no separate case for a rollout. TestFaults has a rollout without new keys.
func (f *fixture) finishesABackupDuringAKeyRotation(t *testing.T) {
	f.createCephUser(t, "volumes2", "volumes")
	f.createCephUser(t, "backups2", "backups")
	f.duringABackup(t, "rbd-a", func() {
		harness.Change(t, f.lab.Hub, &v1alpha1.CinderBackend{ObjectMeta: named("rbd-a")}, func(b *v1alpha1.CinderBackend) {
			b.Spec.RBD.User, b.Spec.RBD.KeySecretRef.Name = "volumes2", "ceph-volumes2"
		})
		harness.Change(t, f.lab.Hub, &v1alpha1.CinderBackupBackend{ObjectMeta: named("rbd-backups")}, func(b *v1alpha1.CinderBackupBackend) {
			b.Spec.RBD.User, b.Spec.RBD.KeySecretRef.Name = "backups2", "ceph-backups2"
		})
		f.rollOut(t)
	})
	f.exec(t, "ceph-0", "ceph", "auth", "rm", "client.volumes")
	f.exec(t, "ceph-0", "ceph", "auth", "rm", "client.backups") // the backups of later cases need the new key
	f.expectNewVolumes(t)
}

func (f *fixture) finishesABackupDuringADrain(t *testing.T) {
	var drain sync.WaitGroup
	defer drain.Wait()
	f.duringABackup(t, "nfs-a", func() {
		drain.Go(func() {
			// The disruption budget of the API can make the drain wait for a new API pod.
			cmd := f.slowKubectl(t, "drain", freeNode, "--ignore-daemonsets", "--delete-emptydir-data", "--timeout", timeout.String())
			if out, err := cmd.CombinedOutput(); err != nil {
				t.Errorf("drain %s: %v\n%s", freeNode, err, out)
			}
		})
	})
	if node := f.podsOf(t, render.ComponentBackup)[0].Spec.NodeName; node != serverNode {
		t.Errorf("the backup service runs on %s, want %s", node, serverNode)
	}
	f.kubectl(t, "uncordon", freeNode)
}

// The passwords of the database, the broker and the service user change at their sources.
func (f *fixture) usesNewPasswords(t *testing.T) {
	// The password starts with characters that are special in oslo.config and SQL.
	password := []byte(`$debug \n %s `)
	for c := byte('!'); c <= '~'; c++ {
		password = append(password, c)
	}
	before, oldAPI := f.pods(t), f.podsOf(t, render.ComponentAPI)

	if err := users.Update(t.Context(), f.keystone, f.keystoneID(t, "users", "cinder"), users.UpdateOpts{Password: string(password)}).Err; err != nil {
		t.Fatal(err)
	}
	broker := &corev1.Secret{ObjectMeta: named("rabbitmq-default-user")}
	f.target.Get(t, client.ObjectKeyFromObject(broker), broker)
	brokerPassword := strings.ReplaceAll(string(password), "/", "") // oslo.messaging cannot read a slash
	f.exec(t, "rabbitmq-server-0", "rabbitmqctl", "change_password", string(broker.Data["username"]), brokerPassword)
	harness.Change(t, f.target, broker, func(s *corev1.Secret) { s.Data["password"] = []byte(brokerPassword) })
	harness.Change(t, f.target, &corev1.Secret{ObjectMeta: named("passwords")}, func(s *corev1.Secret) {
		s.Data["database"], s.Data["keystone"] = password, password
	})
	f.kubectl(t, "annotate", "externalsecrets", "--all", "--overwrite", "force-sync="+time.Now().Format(time.RFC3339))

	harness.Eventually(t, timeout, "all pods have the new passwords", harness.Seldom(func(context.Context) error {
		now := f.pods(t)
		if len(now) != len(before) {
			return fmt.Errorf("there are %d pods, want %d", len(now), len(before))
		}
		for name, pod := range now {
			for _, key := range []string{render.AnnotationDBConnectionHash, render.AnnotationTransportURLHash, render.AnnotationAuthtokenHash} {
				// Not every service uses Keystone.
				if hash := pod.Annotations[key]; hash != "" && hash == oldAPI[0].Annotations[key] {
					return fmt.Errorf("%s has the old %s", name, key)
				}
			}
		}
		return nil
	}))
	f.waitReady(t)
	for _, pod := range oldAPI {
		f.target.WaitGone(t, timeout, pod)
	}
	f.exec(t, "mariadb-0", "mariadb", "--host=127.0.0.1", "--user=cinder", "--password="+string(password), "--execute", "SELECT 1")
	// Use a new token. To check it, the API must log in to Keystone with the new password.
	f.logIn(t)
	f.api.ProviderClient = f.keystone.ProviderClient
	f.expectNewVolumes(t)
}

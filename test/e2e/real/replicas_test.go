// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/backups"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/volumes"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

const serviceRows = "SELECT host, cluster_name FROM cinder.services WHERE NOT deleted AND `binary` <> 'cinder-scheduler' ORDER BY BINARY host"

func (n *nodeLoss) setBackendReplicas(t *testing.T, replicas *int32) {
	t.Helper()
	harness.Change(t, n.lab.Hub, &v1alpha1.CinderBackend{ObjectMeta: named("rbd-a")}, func(b *v1alpha1.CinderBackend) { b.Spec.Replicas = replicas })
}

// grows follows docs/recover/survive-a-lost-node.md.
func (n *nodeLoss) grows(t *testing.T) {
	if !n.has(t, "secret/locks-tls") {
		n.target.Create(t, &corev1.Secret{ObjectMeta: named("locks-tls"), Data: newCertificate(t, "locks.openstack.svc")})
	}
	n.startPod(t, "locks")
	two := &v1alpha1.DeploymentSpec{Replicas: new(int32(2))}
	harness.Change(t, n.lab.Hub, n.cinder, func(c *v1alpha1.Cinder) {
		c.Spec.Coordination = &v1alpha1.CoordinationSpec{
			SecretRef: v1alpha1.SecretRefSpec{Name: "locks"},
			TLS: &v1alpha1.CoordinationTLSSpec{
				CABundleSecretRef:   v1alpha1.SecretRefSpec{Name: "locks-tls"},
				ClientCertSecretRef: &v1alpha1.SecretNameRefSpec{Name: "locks-tls"},
			},
		}
		c.Spec.Scheduler.Deployment = two
		c.Spec.Backup.Deployment = two
		c.Spec.Volume = nil
	})
	n.setBackendReplicas(t, two.Replicas)
	n.waitSQL(t, serviceRows, "cinder-backup NULL cinder-backup_replica2 NULL cinder@rbd-a cinder@rbd-a cinder_replica2@rbd-a cinder@rbd-a")
	n.waitApplied(t)
	n.expectSince(t, time.Now(), namedWithin, healthy...)
	n.waitSQL(t, "SELECT DISTINCT cluster_name FROM cinder.volumes WHERE NOT deleted", "cinder@rbd-a#rbd-a")
	n.waitSQL(t, "SELECT DISTINCT value FROM cinder.driver_initiator_data WHERE namespace = 'cinder-operator.corrections' AND `key` <> 'cinder_version'", "active")
	n.testsItself(t, true)
	for _, components := range [][2]string{{"scheduler", "scheduler"}, {"volume-rbd-a", "volume2-rbd-a"}, {"backup", "backup2"}} {
		first, second := n.podsOf(t, components[0]), n.podsOf(t, components[1])
		if node := first[0].Spec.NodeName; node == second[len(second)-1].Spec.NodeName {
			t.Errorf("both pods of %s run on %s", components[0], node)
		}
	}
}

func (n *nodeLoss) waitsForItsLockServer(t *testing.T) {
	n.kubectl(t, "delete", "pod", "locks")
	began := time.Now()
	clone := n.requestVolume(t, "rbd-a", volumes.CreateOpts{SourceVolID: n.source.id})
	n.createVolume(t, "rbd-a")
	n.expectSince(t, began, 2*time.Minute, isFalseFor(v1alpha1.ConditionServicesUp, v1alpha1.ReasonLockServerUnavailable, "lock server"))
	if status := n.get(t, clone.resource).Status; status != "creating" {
		t.Errorf("without its lock, the clone is %s", status)
	}
	n.startPod(t, "locks")
	n.waitStatus(t, "available", clone.resource)
	n.expectChecksum(t, clone, n.checksum(t, n.source))
	n.expectNoLeftovers(t)
}

func (n *nodeLoss) changesToValkey(t *testing.T) {
	harness.Change(t, n.lab.Hub, n.cinder, func(c *v1alpha1.Cinder) { c.Spec.Coordination.SecretRef.Key = "valkey" })
	n.waitApplied(t)
	n.expectSince(t, time.Now(), namedWithin, healthy...)
	n.expectARound(t)
}

func (n *nodeLoss) expectARound(t *testing.T) {
	t.Helper()
	r := n.newTraffic(t).newRound()
	must(t, r.run())
	if r.failed {
		t.Errorf("an operation has failed: %v", r.operations[len(r.operations)-1].err)
	}
}

// shrinks takes all new fields back at once, as a revert in Git does.
func (n *nodeLoss) shrinks(t *testing.T) {
	var second volume
	harness.Eventually(t, timeout, "the second replica creates a volume", func(context.Context) error {
		second = n.createVolume(t, "rbd-a")
		if host := n.get(t, second.resource).Host; !strings.Contains(host, "_replica2") {
			return errors.New("it is on " + host)
		}
		return nil
	})
	saved := n.backUp(t, n.source, backups.CreateOpts{})
	n.waitStatus(t, "available", saved.resource)
	harness.Change(t, n.lab.Hub, n.cinder, func(c *v1alpha1.Cinder) { c.Spec.Coordination, c.Spec.Scheduler, c.Spec.Backup = nil, nil, nil })
	n.setBackendReplicas(t, nil)
	n.target.WaitGone(t, timeout, &appsv1.Deployment{ObjectMeta: named("cinder-volume2-rbd-a")})
	n.target.WaitGone(t, timeout, &appsv1.Deployment{ObjectMeta: named("cinder-backup2")})

	// These rows stand for two deletions that the end of the replicas has interrupted.
	n.sql(t, fmt.Sprintf(`USE cinder;
		UPDATE backups SET status = 'deleting', host = 'cinder-backup_replica2' WHERE id = '%s';
		UPDATE volumes SET status = 'deleting' WHERE id = '%[2]s';
		INSERT INTO workers (resource_type, resource_id, status, service_id, updated_at, deleted)
		SELECT 'Volume', '%[2]s', 'deleting', id, UTC_TIMESTAMP(), 0 FROM services WHERE host = 'cinder_replica2@rbd-a' AND NOT deleted`, saved.id, second.id))
	n.waitApplied(t)
	n.expectARound(t)
	n.waitSQL(t, serviceRows, "cinder-backup NULL cinder@rbd-a cinder@rbd-a")
	n.waitStatus(t, gone, saved.resource, second.resource)
	n.waitSQL(t, "SELECT DISTINCT host FROM cinder.volumes WHERE host <> ''", "cinder@rbd-a#rbd-a")
	n.expectARound(t)
	n.expectNoLeftovers(t)

	// The purge must repair a volume that names a removed service.
	n.sql(t, "UPDATE cinder.volumes SET service_uuid = (SELECT MAX(uuid) FROM cinder.services WHERE deleted) WHERE NOT deleted")
	n.purges(t)
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/volumes"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/test/testutil/harness"
)

// The database is a primary and a semi-synchronous replica behind one Service. Each case promotes a new replica.
func TestFaults_DatabaseFailover(t *testing.T) {
	f, _ := newSmallLab(t, harness.Options{}, withModelQuotas)
	primary := f.startDatabaseServer(t, 1)
	primary.query(t, "GRANT REPLICATION SLAVE ON *.* TO copier IDENTIFIED BY 'secret'")
	primary.takeAddress(t)
	f.deploySmall(t)
	last, before := f.startBackup(t, smallBackend), f.pods(t)

	for _, fault := range []struct {
		name   string
		strike func(databaseServer, *testing.T)
	}{
		{"the primary is killed", databaseServer.kill},
		{"the primary stays up read-only", databaseServer.demote},
		{"the primary is silent", databaseServer.cutOff},
	} {
		f.run(t, fault.name, func(t *testing.T) {
			replica := f.startDatabaseServer(t, primary.id+1)
			replica.follow(t, primary)
			held, release := f.holdBackup(t, last)
			accepted := f.requestVolumesMeanwhile(t)
			primary.blockLastUpdate(t, held, release)
			fault.strike(primary, t)
			replica.promote(t)
			primary, last = replica, held
			promoted := time.Now()

			primary.waitFor(t, time.Minute, "available", "SELECT status FROM backups WHERE id = '"+held.id+"'")
			t.Logf("the backup is available after %.0f s", time.Since(promoted).Seconds())
			since := promoted.UTC().Format(time.DateTime)
			primary.waitFor(t, 90*time.Second, "", "SELECT host FROM services WHERE NOT deleted AND updated_at <= '"+since+"'")
			primary.waitFor(t, time.Minute, "1", "SELECT COUNT(*) > 0 FROM volumes WHERE status = 'available' AND created_at > '"+since+"'")
			t.Logf("all services have a heartbeat, and a new volume is available after %.0f s", time.Since(promoted).Seconds())
			primary.expectFinalStates(t, accepted(), since)
		})
	}
	f.expectSameProcesses(t, before)
	restored := f.requestVolume(t, smallBackend, volumes.CreateOpts{BackupID: last.id})
	f.waitStatus(t, "available", restored.resource)
	f.expectChecksum(t, restored, last.checksum)
	f.waitReady(t)
	f.expectCleanAudit(t)
}

// requestVolumesMeanwhile asks for a volume each second. The function that it returns ends that, and returns the accepted ones.
func (f *fixture) requestVolumesMeanwhile(t *testing.T) func() []resource {
	running, stop := context.WithCancel(t.Context())
	var accepted []resource
	var client sync.WaitGroup
	client.Go(func() {
		for tick := time.Tick(time.Second); running.Err() == nil; <-tick {
			v, err := volumes.Create(t.Context(), f.api, volumes.CreateOpts{Name: "meanwhile", Size: 1, VolumeType: smallBackend}, nil).Extract()
			if err == nil {
				accepted = append(accepted, resource{"volumes", v.ID})
			}
		}
	})
	return func() []resource {
		stop()
		client.Wait()
		return accepted
	}
}

// databaseServer is a MariaDB with a binary log.
type databaseServer struct {
	f        *fixture
	id       int
	name, ip string
}

// startDatabaseServer starts a read-only server. It does not come back after its death.
func (f *fixture) startDatabaseServer(t *testing.T, id int) databaseServer {
	t.Helper()
	s := databaseServer{f, id, fmt.Sprint("mariadb-", id), fmt.Sprint("198.19.0.", 60+id)}
	runService(t, f.target, s.name, s.ip, 3306, fmt.Sprint("mkdir /data/started && ", startMariaDB,
		" --read-only --log-bin --log-slave-updates --binlog-format=ROW --rpl-semi-sync-slave-enabled --server-id=", id))
	f.kubectl(t, "--namespace", metav1.NamespaceDefault, "wait", "--for=condition=Ready", "--timeout=100s", "pod/"+s.name)
	return s
}

func (s databaseServer) query(t *testing.T, statements string) string {
	t.Helper()
	return s.f.kubectl(t, sqlCommand(s.name, statements)...)
}

func (s databaseServer) waitFor(t *testing.T, limit time.Duration, want, query string) {
	t.Helper()
	harness.Eventually(t, limit, s.name+": "+query, harness.Seldom(func(context.Context) error {
		if got := s.query(t, query); got != want {
			return fmt.Errorf("got %q, want %q", got, want)
		}
		return nil
	}))
}

// follow copies the primary. From then on, the primary confirms a commit only when s has received it.
func (s databaseServer) follow(t *testing.T, primary databaseServer) {
	t.Helper()
	primary.query(t, "SET GLOBAL rpl_semi_sync_master_wait_point = AFTER_SYNC, GLOBAL rpl_semi_sync_master_timeout = 3600000")
	s.query(t, "CHANGE MASTER TO MASTER_HOST = '"+primary.ip+"', MASTER_USER = 'copier', MASTER_PASSWORD = 'secret', MASTER_SSL = 0, MASTER_USE_GTID = no; START SLAVE")
	primary.query(t, "SET GLOBAL rpl_semi_sync_master_enabled = 1")
	s.waitFor(t, time.Minute, "0", "SELECT MASTER_GTID_WAIT('"+primary.query(t, "SELECT @@gtid_binlog_pos")+"', 1)")
}

// promote applies all that the replica has received, and makes it the primary.
func (s databaseServer) promote(t *testing.T) {
	t.Helper()
	s.query(t, "STOP SLAVE IO_THREAD")
	s.waitFor(t, time.Minute, "1", "SELECT COUNT(*) FROM information_schema.processlist WHERE state LIKE 'Slave has read all relay log%'")
	s.query(t, "STOP SLAVE")
	s.takeAddress(t)
}

// takeAddress sends Cinder's new connections to s. Open connections stay with their server.
func (s databaseServer) takeAddress(t *testing.T) {
	t.Helper()
	s.query(t, "SET GLOBAL read_only = 0")
	service := &corev1.Service{Name: "mariadb", Namespace: metav1.NamespaceDefault}
	harness.Change(t, s.f.target, service, func(service *corev1.Service) { service.Spec.Selector = map[string]string{"app": s.name} })
}

// blockLastUpdate releases a backup while its row is locked. So the fault meets a statement that waits for its answer.
func (s databaseServer) blockLastUpdate(t *testing.T, b backup, release func()) {
	t.Helper()
	const running = "SELECT COUNT(*) FROM information_schema.processlist WHERE info LIKE "
	lock := s.f.slowKubectl(t, sqlCommand(s.name, "BEGIN; SELECT id FROM backups WHERE id = '"+b.id+"' FOR UPDATE; DO SLEEP(300)")...)
	must(t, lock.Start())
	t.Cleanup(func() { _ = lock.Wait() }) // the fault or the end of the test ends it
	s.waitFor(t, time.Minute, "1", running+"'DO SLEEP%'")
	release()
	s.waitFor(t, time.Minute, "1", running+"'UPDATE backups%'")
}

func (s databaseServer) kill(t *testing.T) { s.f.sendSignal(t, s.f.serverPod(t, s.name), "SIGKILL") }

// demote also ends the lock of blockLastUpdate, because read_only waits for running statements.
func (s databaseServer) demote(t *testing.T) {
	lock := s.query(t, "SELECT id FROM information_schema.processlist WHERE info LIKE 'DO SLEEP%'")
	s.query(t, "KILL "+lock+"; SET GLOBAL read_only = 1")
}

// cutOff drops the packets of the server, like a node without power. Nothing closes its connections.
func (s databaseServer) cutOff(t *testing.T) {
	pod := s.f.serverPod(t, s.name)
	s.f.lab.Run(t, "exec", pod.Spec.NodeName, "--", "nft", fmt.Sprintf("add table ip silent; "+
		"add chain ip silent cut { type filter hook postrouting priority 0; }; "+
		"add rule ip silent cut ip daddr %[1]s drop; add rule ip silent cut ip saddr %[1]s drop", pod.Status.PodIP))
}

// expectFinalStates checks the volumes of requestVolumesMeanwhile, and deletes them. A request that has failed can leave one too.
func (s databaseServer) expectFinalStates(t *testing.T, accepted []resource, promoted string) {
	t.Helper()
	s.waitFor(t, 3*time.Minute, "", "SELECT id, status FROM volumes WHERE NOT deleted AND status NOT IN ('available', 'error') "+
		"UNION SELECT uuid, resource FROM reservations WHERE NOT deleted")
	states := map[string]int{}
	for _, v := range accepted {
		states[s.f.get(t, v).Status]++
	}
	t.Logf("the accepted volumes are %v", states)
	if states[gone] > 0 {
		t.Error("the new primary lacks accepted volumes")
	}
	if failed := s.query(t, "SELECT id FROM volumes WHERE status = 'error' AND created_at > '"+promoted+"'"); failed != "" {
		t.Errorf("these volumes were requested after the failover, and have failed:\n%s", failed)
	}
	var all []resource
	for id := range strings.FieldsSeq(s.query(t, "SELECT id FROM volumes WHERE NOT deleted AND display_name = 'meanwhile'")) {
		all = append(all, resource{"volumes", id})
	}
	s.f.delete(t, all...)
}

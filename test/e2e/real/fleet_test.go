// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/gophercloud/gophercloud/v2"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/volumes"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

func TestFleet(t *testing.T) {
	f := newFleet(t)
	f.measure(t)
	front := f.startKeystoneFront(t)
	f.deploy(t, restartFaster, behindTheFront, f.withASecretOption(t))
	f.grow(t, f.sql, "nfs-a", usualSize)
	f.run(t, "the image passes its check", f.checksTheImage)
	f.run(t, "a request without a token gets 401", f.asksForAToken)
	f.run(t, "an option from a Secret", f.readsTheSecretOption)
	f.run(t, "Keystone with a private CA", func(t *testing.T) { f.validatesTokensAtTheEndpoint(t, front) })
	f.run(t, "access rules", f.followsAccessRules)
	f.run(t, "bursts", f.survivesBursts)
	f.run(t, "a wrong password", f.keepsThePodsWithAWrongPassword)
	f.run(t, "a wrong CA bundle", f.keepsThePodsWithAWrongBundle)
	f.run(t, "a silent Keystone", func(t *testing.T) { f.keepsThePodsWhileKeystoneIsSilent(t, front) })
	f.run(t, "a Gateway with a path", f.servesBelowAPath)
	f.run(t, "backups on NFS", func(t *testing.T) { f.backUpAndRestore(t, backends...) })
	f.switchToCephBackups(t)
	f.run(t, "snapshot on Ceph", f.keepsDataInASnapshot) // while the backup service restarts
	f.run(t, "backups on Ceph", func(t *testing.T) {
		f.waitCephBackups(t)
		f.backUpAndRestore(t, "nfs-b") // the cases "backup during" do the same for the other backends
	})
	f.run(t, "migration", f.movesVolumes)
	f.run(t, "detach of an empty backend", func(t *testing.T) {
		f.lab.Hub.Delete(t, &v1alpha1.CinderBackend{ObjectMeta: named("rbd-b")})
		f.waitDetached(t, "rbd-b")
	})
	f.run(t, "backup during a rollout and a key rotation", f.finishesABackupDuringAKeyRotation)
	f.run(t, "backup during a drain", f.finishesABackupDuringADrain)
	f.run(t, "new passwords", f.usesNewPasswords)
	for _, phase := range phases {
		f.run(t, "abort in "+string(phase), func(t *testing.T) { f.abortsAnUpgrade(t, phase) })
	}
	f.run(t, "upgrade", f.upgrades)
	f.run(t, "detach of a backend with a volume", func(t *testing.T) { f.holdsABackendWithAVolume(t, "rbd-a") })
	f.run(t, "purge", f.purges)
	t.Run("deletion", f.keepsItsDatabase)
}

// restartFaster shortens the many restarts of TestFleet. TestFaults keeps the defaults.
func restartFaster(c *v1alpha1.Cinder) {
	c.Spec.ExtraConfig["DEFAULT"]["report_interval"] = "3"
	c.Spec.Scheduler = &v1alpha1.SchedulerSpec{Deployment: &v1alpha1.DeploymentSpec{PreStopSleepSeconds: new(int64(1))}}
	c.Spec.Backup.Deployment.PreStopSleepSeconds = new(int64(1))
	c.Spec.Volume = &v1alpha1.VolumeSpec{Deployment: &v1alpha1.DeploymentSpec{PreStopSleepSeconds: new(int64(1))}}
}

func (f *fixture) checksTheImage(t *testing.T) {
	f.exec(t, "deployment/cinder-scheduler", render.ScriptsDir+"/start", "check")
}

func (f *fixture) asksForAToken(t *testing.T) {
	anonymous := &gophercloud.ServiceClient{ProviderClient: &gophercloud.ProviderClient{}, Endpoint: f.api.Endpoint}
	if _, err := volumes.List(anonymous, nil).AllPages(t.Context()); !gophercloud.ResponseCodeIs(err, http.StatusUnauthorized) {
		t.Errorf("the error is %v, want status 401", err)
	}
}

func (f *fixture) keepsDataInASnapshot(t *testing.T) {
	source := f.createVolume(t, "rbd-a")
	f.fill(t, source)
	want := f.checksum(t, source)
	snapshot := f.createSnapshot(t, source)
	f.fill(t, source)
	if f.checksum(t, source) == want {
		t.Fatal("other data has the same checksum")
	}
	clone := f.requestVolume(t, "rbd-a", volumes.CreateOpts{SnapshotID: snapshot.id})
	f.waitStatus(t, "available", clone.resource)
	f.expectChecksum(t, clone, want)
	for _, r := range []resource{clone.resource, snapshot, source.resource} {
		f.delete(t, r)
	}
}

func (f *fixture) switchToCephBackups(t *testing.T) {
	f.lab.Remove(t, &v1alpha1.CinderBackupBackend{ObjectMeta: named("nfs-backups")})
	f.apply(t, "rbd-backups.yaml")
}

func (f *fixture) waitCephBackups(t *testing.T) {
	f.lab.WaitFor(t, timeout, f.cinder, harness.Want{Type: v1alpha1.ConditionBackupBackendReady, Status: metav1.ConditionTrue, Message: "rbd-backups"})
	f.waitReady(t)
}

func (f *fixture) holdsABackendWithAVolume(t *testing.T, name string) {
	backend := &v1alpha1.CinderBackend{ObjectMeta: named(name)}
	last := f.createVolume(t, backend.Name)
	f.lab.Hub.Delete(t, backend)
	f.lab.WaitFor(t, timeout, backend, harness.Want{Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse, Message: "Cinder still has 1 volume"})
	f.delete(t, last.resource)
}

func (f *fixture) detachesAfterTheLastVolume(t *testing.T, name string) {
	f.holdsABackendWithAVolume(t, name)
	// Delete the Job, so that the operator counts the volumes again now.
	f.kubectl(t, "delete", "job", "cinder-"+name+"-usage")
	f.kubectl(t, "wait", "--for=create", "job/cinder-"+name+"-usage")
	f.midway(t)
	f.waitDetached(t, name)
}

func (f *fixture) waitDetached(t *testing.T, backend string) {
	t.Helper()
	f.lab.Hub.WaitGone(t, timeout, &v1alpha1.CinderBackend{ObjectMeta: named(backend)})
	hosts := strings.Fields(f.sql(t, "SELECT host FROM cinder.services WHERE NOT deleted"))
	if slices.Contains(hosts, "cinder@"+backend) || !slices.Contains(hosts, "cinder@nfs-a") {
		t.Errorf("Cinder's registry has the services %v after the detach of %s", hosts, backend)
	}
	f.waitReady(t)
}

// The purge removes only old rows, so the test makes all deleted rows a year older.
func (f *fixture) purges(t *testing.T) {
	f.sql(t, f.sql(t, `SELECT CONCAT('UPDATE cinder.', table_name, ' SET deleted_at = deleted_at - INTERVAL 1 YEAR;')
		FROM information_schema.columns WHERE table_schema = 'cinder' AND column_name = 'deleted_at'`))
	const deleted = "SELECT host FROM cinder.services WHERE deleted; SELECT id FROM cinder.volumes WHERE deleted"
	if before := f.sql(t, deleted); !strings.Contains(before, "@") {
		t.Fatalf("no removed volume service is left for the purge:\n%s", before)
	}
	f.runPurge(t)
	if left := f.sql(t, deleted); left != "" {
		t.Errorf("the purge has left rows:\n%s", left)
	}
}

func (f *fixture) runPurge(t *testing.T) {
	t.Helper()
	f.kubectl(t, "create", "job", "--from=cronjob/cinder-db-purge", "purge")
	f.kubectl(t, "wait", "--for=condition=complete", "--timeout=100s", "job/purge")
}

func (f *fixture) keepsItsDatabase(t *testing.T) {
	f.lab.Hub.Delete(t, f.cinder)
	f.lab.Hub.WaitGone(t, timeout, f.cinder)
	f.target.WaitNoChildren(t, timeout, f.cinder)
	if left := f.sql(t, "SHOW DATABASES LIKE 'cinder'; SELECT user, host FROM mysql.user WHERE user = 'cinder'"); strings.TrimSpace(left) != "cinder" {
		t.Errorf("MariaDB has %q, want the database without its user", left)
	}
}

// giveUpOldBackups lets a backup target of another type start, although earlier cases have left backups.
func (f *fixture) giveUpOldBackups(t *testing.T) {
	t.Helper()
	harness.Change(t, f.lab.Hub, f.cinder, func(c *v1alpha1.Cinder) {
		metav1.SetMetaDataAnnotation(&c.ObjectMeta, v1alpha1.AnnotationAcceptDataLoss, "always")
	})
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/backups"
	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/services"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/e2e/harness"
)

func TestCinder(t *testing.T) {
	if testing.Short() {
		t.Run("restores a backup", deploy(t, 1).restoresABackup)
		return // `make e2e-real` runs the other cases
	}
	d := deploy(t, 2)
	t.Run("restores a backup", d.restoresABackup)
	t.Run("finishes a backup while its node is drained", d.finishesABackupDuringADrain)
	t.Run("finishes a backup during a rollout", d.finishesABackupDuringARollout)
	t.Run("takes over a new password of the database", d.takesOverANewPassword)
	for _, phase := range []v1alpha1.UpgradePhase{
		v1alpha1.UpgradePhaseExpanding, v1alpha1.UpgradePhaseMigrating, v1alpha1.UpgradePhaseRollingUpdate, v1alpha1.UpgradePhaseContracting,
	} {
		t.Run("aborts an upgrade in the phase "+string(phase), func(t *testing.T) { d.abortsAnUpgrade(t, phase) })
	}
	t.Run("creates volumes in each phase of an upgrade", d.upgrades)
	t.Run("detaches a backend after its last volume", d.detachesABackend)
}

// A volume gets data, the data goes into a backup, and from there into another volume.
func (d *deployment) restoresABackup(t *testing.T) {
	source, restored := d.createVolume(t, "source"), d.createVolume(t, "restored")
	want := fill(t, d.file(source), 50<<20)
	backup := d.createBackup(t, source)
	d.waitBackup(t, backup)
	if _, err := backups.RestoreFromBackup(t.Context(), d.api, backup, backups.RestoreOpts{VolumeID: restored}).Extract(); err != nil {
		t.Fatal(err)
	}
	d.waitBackup(t, backup)
	d.waitVolume(t, restored)
	if got := checksum(t, d.file(restored)); got != want {
		t.Errorf("the restored volume has the checksum %s, want %s", got, want)
	}
	d.deleteBackup(t, backup)
	d.deleteVolumes(t, source, restored)
}

// The backup service stops only after it has finished its work.
func (d *deployment) finishesABackupDuringARollout(t *testing.T) {
	volume := d.createVolume(t, "busy")
	fill(t, d.file(volume), 600<<20)
	before := d.pod(t, "backup").UID
	backup := d.createBackup(t, volume)
	harness.Change(t, d.lab.Hub, d.cinder, func(c *v1alpha1.Cinder) {
		c.Spec.ExtraConfig = map[string]map[string]string{"DEFAULT": {"debug": "true"}}
	})
	harness.Eventually(t, time.Minute, "the old pod of the backup service is being deleted", func(ctx context.Context) error {
		if pod := d.pod(t, "backup"); pod.UID == before && pod.DeletionTimestamp == nil {
			return errors.New("it runs")
		}
		return nil
	})
	if b, err := backups.Get(t.Context(), d.api, backup).Extract(); err != nil || b.Status != "creating" {
		t.Errorf("the backup ended before the rollout began (%+v, %v), so this test shows nothing", b, err)
	}
	d.waitBackup(t, backup)
	d.lab.WaitReady(t, 5*time.Minute, d.cinder)
	if d.pod(t, "backup").UID == before {
		t.Error("the backup service was not rolled out")
	}
	d.deleteBackup(t, backup)
	d.deleteVolumes(t, volume)
}

// The pod finishes its work before it leaves the node. The next backup runs on the other node.
func (d *deployment) finishesABackupDuringADrain(t *testing.T) {
	volume := d.createVolume(t, "busy")
	fill(t, d.file(volume), 600<<20)
	backup := d.createBackup(t, volume)
	node := d.pod(t, "backup").Spec.NodeName
	d.lab.Run(t, "kubectl", "hub", "--", "drain", node, "--pod-selector=app.kubernetes.io/component=backup", "--delete-emptydir-data")
	defer d.lab.Run(t, "kubectl", "hub", "--", "uncordon", node)
	d.waitBackup(t, backup)
	d.lab.WaitReady(t, 5*time.Minute, d.cinder)
	if now := d.pod(t, "backup").Spec.NodeName; now == node {
		t.Errorf("the backup service is still on %s", node)
	}
	next := d.createBackup(t, volume)
	d.waitBackup(t, next)
	d.deleteBackup(t, backup)
	d.deleteBackup(t, next)
	d.deleteVolumes(t, volume)
}

// The password changes in the database first, and then in the Secret.
func (d *deployment) takesOverANewPassword(t *testing.T) {
	const password = `n3w "\$x'p` + "`" + `%s;#`
	sql := "ALTER USER cinder@'%' IDENTIFIED BY '" + strings.NewReplacer(`\`, `\\`, `'`, `\'`).Replace(password) + "'"
	d.lab.Run(t, "kubectl", "hub", "--", "exec", "-n", d.cinder.Namespace, "mariadb", "--", "mariadb", "-e", sql)
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Name: d.cinder.Spec.Database.SecretRef.Name, Namespace: d.cinder.Namespace}}
	before := d.pod(t, "volume-"+d.backend.Name).UID
	harness.Change(t, d.lab.Hub, secret, func(s *corev1.Secret) { s.Data["password"] = []byte(password) })
	harness.Eventually(t, 2*time.Minute, "the volume service is rolled out", func(context.Context) error {
		if d.pod(t, "volume-"+d.backend.Name).UID == before {
			return errors.New("the old pod runs")
		}
		return nil
	})
	d.lab.WaitReady(t, 5*time.Minute, d.cinder)
	d.deleteVolumes(t, d.createVolume(t, "after"))
}

// After an abort, Cinder works with the schema that the upgrade has changed.
func (d *deployment) abortsAnUpgrade(t *testing.T, phase v1alpha1.UpgradePhase) {
	volume := d.createVolume(t, "before")
	d.setRelease(t, nextRelease)
	harness.Eventually(t, 5*time.Minute, "the upgrade is in the phase "+string(phase), func(context.Context) error {
		if now := d.status(t).UpgradePhase; now != phase {
			return fmt.Errorf("its phase is %q", now)
		}
		return nil
	})
	d.setRelease(t, release)
	harness.Eventually(t, 5*time.Minute, "the upgrade is aborted", func(context.Context) error {
		if now := d.status(t).UpgradePhase; now != "" {
			return fmt.Errorf("its phase is %q", now)
		}
		return nil
	})
	d.lab.WaitReady(t, 5*time.Minute, d.cinder)
	if installed := d.status(t).InstalledRelease; installed != release {
		t.Errorf("the installed release is %s, want %s", installed, release)
	}
	d.deleteVolumes(t, volume, d.createVolume(t, "after"))
}

func (d *deployment) upgrades(t *testing.T) {
	created := []string{d.createVolume(t, "before")}
	backup := d.createBackup(t, created[0])
	d.waitBackup(t, backup)
	d.setRelease(t, nextRelease)
	phases := map[v1alpha1.UpgradePhase]bool{}
	for end := time.Now().Add(10 * time.Minute); d.status(t).InstalledRelease != nextRelease; {
		if time.Now().After(end) {
			t.Fatalf("the upgrade does not end: %+v", d.status(t))
		}
		phase := d.status(t).UpgradePhase
		volume := d.createVolume(t, "during "+string(phase))
		if phases[phase] {
			d.deleteVolumes(t, volume) // Cinder allows a project 10 volumes by default
			continue
		}
		phases[phase] = true
		created = append(created, volume)
	}
	t.Logf("volumes were created in the phases %v", slices.Sorted(maps.Keys(phases)))
	d.lab.WaitReady(t, 5*time.Minute, d.cinder)
	if _, err := backups.RestoreFromBackup(t.Context(), d.api, backup, backups.RestoreOpts{VolumeID: created[0]}).Extract(); err != nil {
		t.Fatal(err)
	}
	d.waitBackup(t, backup)
	d.waitVolume(t, created[0])
	d.deleteBackup(t, backup)
	d.deleteVolumes(t, created...)
}

func (d *deployment) detachesABackend(t *testing.T) {
	volume := d.createVolume(t, "last")
	d.lab.Hub.Delete(t, d.backend)
	d.lab.WaitFor(t, 2*time.Minute, d.backend, harness.Want{Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse, Message: "Cinder still has 1 volume"})
	d.deleteVolumes(t, volume)
	// Without its Job, the operator counts again at once.
	d.lab.Run(t, "kubectl", "hub", "--", "delete", "job", "-n", d.cinder.Namespace, "cinder-"+d.backend.Name+"-usage")
	d.lab.Hub.WaitGone(t, 5*time.Minute, d.backend)
	pages, err := services.List(d.api, services.ListOpts{Binary: "cinder-volume"}).AllPages(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if left, err := services.ExtractServices(pages); err != nil || len(left) != 0 {
		t.Errorf("volume services in the registry of Cinder: %+v, %v", left, err)
	}
	// The purge works without the rows of the removed service.
	namespace := "--namespace=" + d.cinder.Namespace
	d.lab.Run(t, "kubectl", "hub", "--", "create", "job", namespace, "--from=cronjob/cinder-db-purge", "purge")
	d.lab.Run(t, "kubectl", "hub", "--", "wait", namespace, "--for=condition=complete", "--timeout=2m", "job/purge")
}

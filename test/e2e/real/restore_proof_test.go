// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// damagedByte is in the first MiB of the test's volume, which has random data. No algorithm compresses that.
const damagedByte = 500_000

// The operator's test of a backup target passes, and fails with a damaged backup. CINDER_MODEL_BACKUPS selects the targets.
func TestRestoreProof(t *testing.T) {
	targets := strings.Split(cmp.Or(os.Getenv("CINDER_MODEL_BACKUPS"), "Ceph,S3,NFS"), ",")
	l := newModelLab(t, cmp.Or(os.Getenv("CINDER_MODEL_RELEASE"), release), modelSetup{replicas: 1, backups: backupTarget(targets[0])})
	for _, name := range targets {
		target := backupTarget(name)
		backend := modelCeph
		if target == toNFS {
			backend = modelNFS
			l.disableBackend(t, modelCeph)
		}
		l.testBackups(t, nil)
		l.use(t, modelSetup{replicas: 1, backups: target})
		t.Run(name, func(t *testing.T) { l.provesRestores(t, target, backend) })
	}
}

func (l *modelLab) testBackups(t *testing.T, spec *v1alpha1.VolumeTestSpec) {
	t.Helper()
	harness.Change(t, l.lab.Hub, l.cinder, func(c *v1alpha1.Cinder) { c.Spec.VolumeTest = spec })
}

func (l *modelLab) disableBackend(t *testing.T, backend string) {
	t.Helper()
	l.changeService(t, "disable-log-reason", backend)
	harness.Eventually(t, timeout, backend+" is disabled", harness.Seldom(func(context.Context) error {
		if status := l.status(t); status.ServiceOf(v1alpha1.ServiceVolume, backend).State != v1alpha1.ServiceDisabled {
			return fmt.Errorf("%+v", status.Services)
		}
		return nil
	}))
}

func (l *modelLab) provesRestores(t *testing.T, target backupTarget, backend string) {
	job := "job/" + render.BackupTestName(l.cinder.Name, target.name())
	l.testBackups(t, &v1alpha1.VolumeTestSpec{})
	passed := l.awaitProof(t, target, v1alpha1.BackupTestStatus{})
	t.Logf("the Job has run %s", l.kubectl(t, "get", job, "--output", "jsonpath=from {.status.startTime} to {.status.completionTime}"))
	if passed.Result != v1alpha1.BackupTestPassed || !strings.Contains(passed.Message, backend+" was restored from a full and an incremental backup") {
		t.Fatalf("the test has not passed:\n%s", l.kubectl(t, "logs", job))
	}

	l.kubectl(t, "delete", job)
	// The full backup is complete when the second one exists.
	harness.Eventually(t, timeout, "the test has two backups", func(ctx context.Context) error {
		var list struct{ Backups []any }
		if _, err := l.api.Get(ctx, l.api.ServiceURL("backups?all_tenants=1"), &list, nil); err != nil || len(list.Backups) < 2 { //nolint:bodyclose // Get closes it
			return errors.Join(err, fmt.Errorf("it has %v", list.Backups))
		}
		return nil
	})
	t.Logf("damaged: %s", l.damageBackup(t, target))
	failed := l.awaitProof(t, target, passed)
	if failed.Result != v1alpha1.BackupTestFailed || !strings.Contains(failed.Message, "restored") || !failed.LastRestoreTime.Equal(passed.LastRestoreTime) {
		t.Errorf("the damaged backup gives %+v", failed)
	}
	conditions := l.status(t).Conditions
	for _, typ := range []string{v1alpha1.ConditionReady, v1alpha1.ConditionVolumeTestPassed, v1alpha1.ConditionVolumesHealthy} {
		if !meta.IsStatusConditionTrue(conditions, typ) {
			t.Errorf("the failed test leaves %+v", meta.FindStatusCondition(conditions, typ))
		}
	}
}

// awaitProof waits for the next result, and checks that the test has left nothing.
func (l *modelLab) awaitProof(t *testing.T, target backupTarget, last v1alpha1.BackupTestStatus) (next v1alpha1.BackupTestStatus) {
	t.Helper()
	harness.Eventually(t, timeout, "the test of "+target.name()+" ends", harness.Seldom(func(context.Context) error {
		all := l.status(t).BackupTests
		if len(all) != 1 || all[0].Name != target.name() || all[0].LastTestTime.Equal(last.LastTestTime) {
			return fmt.Errorf("%+v", all)
		}
		next = all[0]
		return nil
	}))
	t.Logf("%s at %s: %s", next.Result, time.Now().Format(time.TimeOnly), next.Message)
	for _, path := range []string{"volumes?all_tenants=1", "backups?all_tenants=1", "types?is_public=false"} {
		var list any
		_, err := l.api.Get(t.Context(), l.api.ServiceURL(path), &list, nil) //nolint:bodyclose // Get closes it
		if err != nil || strings.Contains(fmt.Sprint(list), "cinder-operator-test-backup") {
			t.Errorf("%s has %v; the error is %v", path, list, err)
		}
	}
	return next
}

// damageObject overwrites four bytes of the last object whose name matches, and prints the use of its pool.
const damageObject = `object=$(rados -p "$1" ls | grep -E "$2" | sort | tail -n 1) &&
printf 'oops' | rados -p "$1" put "$object" - --offset "$3" && echo "$object" && rados -p "$1" df`

// damageBackup changes one chunk of the full backup, in a place that the incremental one does not replace.
func (l *modelLab) damageBackup(t *testing.T, target backupTarget) string {
	t.Helper()
	switch target {
	case toCeph:
		// The last object of the image has data in its last MiB.
		return l.exec(t, "ceph-0", "sh", "-c", damageObject, "damage", "backups", `^rbd_data\..*ff$`, fmt.Sprint(3<<20+damagedByte))
	case toS3:
		return l.exec(t, "ceph-0", "sh", "-c", damageObject, "damage", "default.rgw.buckets.data", firstChunkOf(l.fullBackup(t)), fmt.Sprint(damagedByte))
	default:
		folder, full := l.lab.Path("exports", "nfs.example.org", smallBackups), l.fullBackup(t)
		damaged := ""
		must(t, filepath.WalkDir(folder, func(path string, _ fs.DirEntry, err error) error {
			if strings.Contains(path, full) && strings.HasSuffix(path, "-00001") {
				damaged = path
			}
			return err
		}))
		file, err := os.OpenFile(damaged, os.O_WRONLY, 0)
		must(t, err)
		_, err = file.WriteAt([]byte("oops"), damagedByte)
		must(t, errors.Join(err, file.Close()))
		return damaged + "\n" + command(t, "du", "-sk", folder)
	}
}

func firstChunkOf(backup string) string { return backup + ".*-00001$" }

func (l *modelLab) fullBackup(t *testing.T) string {
	t.Helper()
	var list struct{ Backups []struct{ ID string } }
	_, err := l.api.Get(t.Context(), l.api.ServiceURL("backups?all_tenants=1&sort=created_at:asc"), &list, nil) //nolint:bodyclose // Get closes it
	must(t, err)
	return list.Backups[0].ID
}

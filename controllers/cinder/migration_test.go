// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"c5c3.io/cinder-operator/api/v1alpha1"
)

func TestMigration_SourceFollowsOnlyWhatItNeedsOfTheDestination(t *testing.T) {
	t.Parallel()
	const source, own, keyring = "cinder-volume-nfs-a", "cinder-volume-rbd-a", "ceph.client.cinder.keyring"
	f := onHub(t)
	f.secrets()
	f.cinder()
	f.keySecret("key")
	nfs, rbd := f.backend("nfs-a"), f.rbdBackend("rbd-a", "cinder", "key")
	f.edit(rbd, func() { controllerutil.AddFinalizer(rbd, v1alpha1.FinalizerServiceRemove) })
	f.backupBackend("backups")
	f.endJob("cinder-db-sync", true)
	f.awaitReady()

	hasKey := func(seed string) func(*v1alpha1.Cinder) error {
		return func(*v1alpha1.Cinder) error {
			files, err := f.cephFiles(source)
			if err == nil && !strings.Contains(files[keyring], cephKey(seed)) {
				err = fmt.Errorf("the source has the files %v, or another key", slices.Collect(maps.Keys(files)))
			}
			return err
		}
	}
	days := int32(100)
	step := func(name string, change func(), done func(*v1alpha1.Cinder) error, want ...string) {
		t.Helper()
		before := f.generations()
		change()
		f.rollUntil(done)
		// After one more complete pass all restarts are visible.
		days++
		(&storage{fixture: f}).changeAndWait(func(c *v1alpha1.Cinder) { c.Spec.DBPurge = &v1alpha1.DBPurgeSpec{RetentionDays: new(days)} })
		var got []string
		for deployment, generation := range f.generations() {
			if generation != before[deployment] {
				got = append(got, deployment)
			}
		}
		if slices.Sort(got); !slices.Equal(got, want) {
			t.Errorf("%s restarts %v, want %v", name, got, want)
		}
		if _, err := f.cephFiles(source); err != nil {
			t.Errorf("after %s, a new pod of the source cannot start: %v", name, err)
		}
	}

	step("a destination", func() { f.edit(nfs, func() { nfs.Spec.MigrateTo = []string{"rbd-a", "typo"} }) }, hasKey("key"), source)
	if err := contains(f.awaitEvent(v1alpha1.EventMigrationTargetUnusable), "CinderBackend nfs-a", `spec.migrateTo names "typo"`); err != nil {
		t.Error(err)
	}
	step("the removal of an unusable entry", func() { f.edit(nfs, func() { nfs.Spec.MigrateTo = []string{"rbd-a"} }) }, func(c *v1alpha1.Cinder) error {
		if c.Status.VolumeServices[0].MigrationWarning != "" || c.Status.HasWarning(v1alpha1.EventMigrationTargetUnusable) {
			return errors.New("the warning stays")
		}
		return nil
	})
	generation := f.deployment(own).Generation
	step("an option of the destination", func() {
		f.edit(rbd, func() {
			rbd.Spec.RBD.Pool, rbd.Spec.ExtraOptions = "other", map[string]string{"rbd_max_clone_depth": "3"}
		})
	}, func(*v1alpha1.Cinder) error {
		if f.deployment(own).Generation == generation {
			return errors.New("the destination has its old options")
		}
		return nil
	}, own)
	step("an invalid key of the destination", func() {
		f.setSecret("key", "userKey", "not a key")
		f.awaitSays(v1alpha1.ConditionBackendsReady, metav1.ConditionFalse, v1alpha1.ReasonWaitingForBackends, "keeps its last configuration")
	}, hasKey("key"))
	step("a failed read of its key", func() {
		f.sayCredentials(rbd, &rbd.Status.Conditions, metav1.ConditionFalse, v1alpha1.ReasonTargetClusterUnavailable)
	}, hasKey("key"))
	step("a new key of the destination", func() {
		f.setSecret("key", "userKey", cephKey("new"))
		f.sayCredentials(rbd, &rbd.Status.Conditions, metav1.ConditionTrue, v1alpha1.ReasonCredentialsAvailable)
	}, hasKey("new"), "cinder-backup", source, own)

	// A frozen source is not rendered again, so it still mounts the Secret of the detached destination.
	f.sayCredentials(nfs, &nfs.Status.Conditions, metav1.ConditionFalse, v1alpha1.ReasonTargetClusterUnavailable)
	f.deleteBackend(rbd)
	f.collect(own)
	f.endJob("cinder-rbd-a-service-remove", true)
	f.awaitReleased(rbd)
	if err := hasKey("new")(nil); err != nil {
		t.Errorf("after the detach of the destination: %v", err)
	}
	f.sayCredentials(nfs, &nfs.Status.Conditions, metav1.ConditionTrue, v1alpha1.ReasonCredentialsAvailable)
	f.awaitReady()
	f.awaitNoRevision("cinder-backend-rbd-a-")
	f.expectNoKeyExposed("key", "new")
}

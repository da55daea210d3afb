// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package plugin_test

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/plugin/cli"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// No operator runs, so the test writes the status.
func TestBackups_ListsEachTargetOfTheFleet(t *testing.T) {
	const digest = "sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
	hoursAgo := func(n int) *metav1.Time { return new(metav1.NewTime(time.Now().Add(-time.Duration(n) * time.Hour))) }
	tested, untested := harness.Cinder(lab.Namespace(t, "backups-a"), "cinder", "edge-1"), harness.Cinder(lab.Namespace(t, "backups-b"), "cinder", "")
	bare := harness.Cinder(untested.Namespace, "bare", "")
	tested.Spec.VolumeTest = &v1alpha1.VolumeTestSpec{}
	for c, targets := range map[*v1alpha1.Cinder][]string{tested: {"good", "bad", "new"}, untested: {"good"}, bare: nil} {
		c.Labels = map[string]string{"test": "backups"}
		lab.Hub.Create(t, c)
		t.Cleanup(func() { lab.Remove(t, c) })
		for _, name := range targets {
			target := harness.BackupBackend(c, name)
			lab.Hub.Create(t, target)
			t.Cleanup(func() { lab.Remove(t, target) })
		}
	}
	tested.Status = v1alpha1.CinderStatus{LastDBBackupTime: hoursAgo(9), APIImage: &v1alpha1.RunningImage{Digest: digest}, BackupTests: []v1alpha1.BackupTestStatus{
		{Name: "good", Result: v1alpha1.BackupTestPassed, LastRestoreTime: hoursAgo(10)},
		{Name: "bad", Result: v1alpha1.BackupTestFailed, Message: "wrong bytes", LastRestoreTime: hoursAgo(34)},
	}}
	if err := lab.Hub.Client.Status().Update(t.Context(), tested); err != nil {
		t.Fatal(err)
	}

	const want = `NAMESPACE NAME CLUSTER TARGET TEST LAST RESTORE LAST DUMP DIGEST
		backups-a cinder edge-1 bad Failed 5m 5m sha256:0123456789ab
		backups-a cinder edge-1 good Passed 5m 5m sha256:0123456789ab
		backups-a cinder edge-1 new Pending - 5m sha256:0123456789ab
		backups-b bare <hub> <none> - - - -
		backups-b cinder <hub> good NotTested - - -
		CinderBackupBackend backups-a/bad: wrong bytes`
	if got := run(t, "backups", "-A", "-l", "test=backups"); got.Code != cli.ExitOK || !reflect.DeepEqual(strings.Fields(got.Out), strings.Fields(want)) {
		t.Errorf("got %d:\n%s", got.Code, got.both())
	}

	var fleet struct {
		Cinders []struct {
			Digest  string
			Targets []v1alpha1.BackupTestStatus
		}
	}
	got := run(t, "backups", "-n", tested.Namespace, "-o", "json")
	if err := json.Unmarshal([]byte(got.Out), &fleet); err != nil || len(fleet.Cinders) != 1 || len(fleet.Cinders[0].Targets) != 3 {
		t.Fatalf("%v:\n%s", err, got.both())
	}
	if c := fleet.Cinders[0]; c.Digest != digest || !reflect.DeepEqual(c.Targets[1], tested.Status.BackupTests[0]) {
		t.Errorf("got:\n%s", got.Out)
	}
}

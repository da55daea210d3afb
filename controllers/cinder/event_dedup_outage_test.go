// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"fmt"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

// expectEvents waits for one warning per text and fails if there are others with the reason.
func (f *fixture) expectEvents(reason string, texts ...string) {
	f.Helper()
	var notes []string
	testenv.Eventually(f, fmt.Sprintf("%d events %s", len(texts), reason), func(context.Context) error {
		notes = nil
		for _, e := range f.events(reason) {
			times := 1
			if e.Series != nil {
				times = int(e.Series.Count)
			}
			notes = append(notes, slices.Repeat([]string{e.Note}, times)...)
		}
		if len(notes) < len(texts) {
			return fmt.Errorf("there are %q", notes)
		}
		return nil
	})
	for _, text := range texts {
		if i := slices.IndexFunc(notes, func(note string) bool { return contains(note, text) == nil }); i >= 0 {
			notes = slices.Delete(notes, i, i+1)
		} else {
			f.Errorf("no event %s says %q", reason, text)
		}
	}
	if len(notes) > 0 {
		f.Errorf("event %s was given for %q as well", reason, notes)
	}
}

func TestEventDedup_SharedVirtualHostIsNotRepeatedAfterAnOutage(t *testing.T) {
	t.Parallel()
	one, other, third := onTarget(t), onTarget(t), onTarget(t)
	vhost := one.ns
	for _, f := range []*fixture{one, other, third} {
		f.secret("db", map[string]string{"username": "cinder", "password": "secret"})
		f.secret("bus", map[string]string{"transport_url": "rabbit://u:secret@rabbit.openstack.svc/" + vhost})
	}
	registration := one.register("edge")
	other.register("edge")
	third.register("edge")
	one.cinder(allowSharing)
	other.cinder(allowSharing)
	one.expectEvents("SharedBrokerVhost", "1 Cinder of another namespace")

	if err := suite.hub.Delete(t.Context(), registration); err != nil {
		t.Fatal(err)
	}
	one.awaitCondition(v1alpha1.ConditionSecretsReady, metav1.ConditionFalse, v1alpha1.ReasonTargetClusterUnavailable)
	one.register("edge")
	says := func(parts ...string) {
		t.Helper()
		one.awaitSays(v1alpha1.ConditionSecretsReady, metav1.ConditionTrue, v1alpha1.ReasonSecretsAvailable, parts...)
	}
	says("virtual host", "1 Cinder of another namespace")

	// The condition follows the number of other Cinders. The warning is not repeated.
	third.cinder(allowSharing)
	says("2 Cinders of other namespaces")
	third.setSecret("bus", "transport_url", "rabbit://u:secret@rabbit.openstack.svc/"+third.ns)
	says("1 Cinder of another namespace")
	one.expectEvents("SharedBrokerVhost", "1 Cinder of another namespace")

	// Sharing another virtual host causes a new warning.
	one.setSecret("bus", "transport_url", "rabbit://u:secret@rabbit.openstack.svc/"+third.ns)
	one.expectEvents("SharedBrokerVhost", "1 Cinder of another namespace", "1 Cinder of another namespace")
	third.expectEvents("SharedBrokerVhost", "2 Cinders of other namespaces", "1 Cinder of another namespace")
}

func TestEventDedup_SharedExportIsNotRepeatedAfterAFailedRead(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	typ, reason := v1alpha1.ConditionBackupServiceReady, "SharedExportMountOptionsIgnored"
	f.secrets()
	f.cinder()
	f.exporting("nfs-b", "nfsvers=4.1")
	f.exporting("nfs-c", "nfsvers=4.2")
	backups := f.backupBackend("backups")
	f.endJob("cinder-db-sync", true)
	f.awaitReady()
	f.expectEvents(reason, "CinderBackend nfs-b: the mount options of nfs-c")

	f.sayCredentials(backups, &backups.Status.Conditions, metav1.ConditionFalse, v1alpha1.ReasonTargetClusterUnavailable)
	testenv.Eventually(f, "a message without the export", func(context.Context) error {
		if message := f.awaitCondition(typ, metav1.ConditionTrue, v1alpha1.ReasonBackupServiceReady); contains(message, "export") == nil {
			return fmt.Errorf("it is %q", message)
		}
		return nil
	})
	f.sayCredentials(backups, &backups.Status.Conditions, metav1.ConditionTrue, v1alpha1.ReasonCredentialsNotRequired)
	f.awaitSays(typ, metav1.ConditionTrue, v1alpha1.ReasonBackupServiceReady, "the mount options of nfs-c")

	// Now nfs-a is the first backend, and nfs-c has the same options.
	f.exporting("nfs-a", "nfsvers=4.2")
	f.awaitReady()
	f.expectEvents(reason, "CinderBackend nfs-b: the mount options of nfs-c", "CinderBackend nfs-a: the mount options of nfs-b")
}

func TestEventDedup_SkippedSatelliteIsNotRepeatedAfterAFailedRead(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		// attach creates the satellite and returns its conditions.
		attach             func(*fixture) (client.Object, *[]metav1.Condition)
		typ, reason, event string
		// stops is the Deployment that stops without the key. A volume backend keeps its
		// Deployment.
		stops string
	}{
		"volume backend": {
			func(f *fixture) (client.Object, *[]metav1.Condition) {
				b := f.rbdBackend("rbd-a", "cinder", "key-a")
				return b, &b.Status.Conditions
			},
			v1alpha1.ConditionBackendsReady, v1alpha1.ReasonWaitingForBackends, "CinderBackendSkipped", "",
		},
		"backup target": {
			func(f *fixture) (client.Object, *[]metav1.Condition) {
				b := f.rbdBackup("rbd-a", "backup", "key-a")
				return b, &b.Status.Conditions
			},
			v1alpha1.ConditionBackupBackendReady, v1alpha1.ReasonWaitingForBackupBackend, "CinderBackupBackendSkipped", "cinder-backup",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := onHub(t)
			f.secrets()
			f.cinder()
			f.keySecret("key-a")
			f.backend("nfs-a")
			satellite, conds := c.attach(f)
			f.endJob("cinder-db-sync", true)
			f.awaitReady()

			f.setSecret("key-a", "userKey", "not a key")
			f.awaitSays(c.typ, metav1.ConditionFalse, c.reason, "rbd-a (skipped", "base64")
			f.expectEvents(c.event, "base64")
			if c.stops != "" {
				f.collect(c.stops)
			}

			f.sayCredentials(satellite, conds, metav1.ConditionFalse, v1alpha1.ReasonTargetClusterUnavailable)
			if c.stops != "" {
				f.awaitSays(c.typ, metav1.ConditionFalse, c.reason, "rbd-a (by the test)")
			} else {
				// The condition of a running service does not change. Another condition shows that
				// the pass ended.
				f.update(func(cr *v1alpha1.Cinder) { cr.Spec.GlanceEndpoint = "https://glance.example.org" })
				f.awaitCurrent(v1alpha1.ConditionDeploymentReady)
			}
			f.sayCredentials(satellite, conds, metav1.ConditionTrue, v1alpha1.ReasonCredentialsAvailable)
			f.awaitSays(c.typ, metav1.ConditionFalse, c.reason, "rbd-a (skipped", "base64")

			// Another fault causes exactly one new event.
			deleteKey := func() {
				key := &corev1.Secret{Name: "key-a", Namespace: f.ns}
				if err := f.children.Delete(t.Context(), key); err != nil {
					t.Fatal(err)
				}
			}
			deleteKey()
			f.awaitSays(c.typ, metav1.ConditionFalse, c.reason, "rbd-a (skipped", "does not exist")
			f.expectEvents(c.event, "base64", "does not exist")

			// The same fault causes a new event after a recovery.
			f.keySecret("key-a")
			f.awaitReady()
			deleteKey()
			f.expectEvents(c.event, "base64", "does not exist", "does not exist")
		})
	}
}

func TestEventDedup_EachSkippedBackendIsReported(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.secrets()
	f.cinder()
	f.keySecret("key-a")
	f.rbdBackend("rbd-a", "cinder", "key-a")
	f.rbdBackend("rbd-b", "cinder", "key-a")
	f.endJob("cinder-db-sync", true)
	f.awaitReady()

	f.setSecret("key-a", "userKey", "not a key")
	f.awaitSays(v1alpha1.ConditionBackendsReady, metav1.ConditionFalse, v1alpha1.ReasonWaitingForBackends, "rbd-a (skipped", "rbd-b (skipped")
	testenv.Eventually(f, "an event for each", func(context.Context) error {
		notes := map[string]string{}
		for _, e := range f.events("CinderBackendSkipped") {
			if e.Related != nil {
				notes[e.Related.Name] = e.Note
			}
		}
		for _, name := range []string{"rbd-a", "rbd-b"} {
			if err := contains(notes[name], name, "base64"); err != nil {
				return fmt.Errorf("of %s: %w", name, err)
			}
		}
		return nil
	})
}

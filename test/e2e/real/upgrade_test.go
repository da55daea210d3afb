// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package real

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/gophercloud/gophercloud/v2/openstack/blockstorage/v3/volumes"
	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

var phases = []v1alpha1.UpgradePhase{
	v1alpha1.UpgradePhaseExpanding, v1alpha1.UpgradePhaseMigrating, v1alpha1.UpgradePhaseRollingUpdate, v1alpha1.UpgradePhaseContracting,
}

// setRelease changes the release and the image.
func (f *fixture) setRelease(t *testing.T, release string) {
	t.Helper()
	harness.Change(t, f.lab.Hub, f.cinder, func(c *v1alpha1.Cinder) {
		c.Spec.OpenStackRelease, c.Spec.Image.Tag = release, release
	})
}

func (f *fixture) waitPhase(t *testing.T, phase v1alpha1.UpgradePhase) {
	t.Helper()
	harness.Eventually(t, timeout, fmt.Sprintf("the phase of the upgrade is %q", phase), harness.Seldom(func(context.Context) error {
		if now := f.status(t); now.UpgradePhase != phase {
			return fmt.Errorf("it is %q: %s", now.UpgradePhase, now.Reason)
		}
		return nil
	}))
}

// expectRelease waits for the end of an upgrade or an abort, and checks that Cinder works.
func (f *fixture) expectRelease(t *testing.T, release string) {
	t.Helper()
	f.waitPhase(t, "")
	f.waitReady(t)
	if installed := f.status(t).InstalledRelease; installed != release {
		t.Errorf("the installed release is %s, want %s", installed, release)
	}
	// Ready does not wait for the reporter. A stale service would hold the next upgrade.
	f.kubectl(t, "rollout", "status", "deployment/"+render.ReporterName(f.cinder.Name))
	f.expectSince(t, time.Now(), namedWithin, healthy...)
	for name, pod := range f.pods(t) {
		if image := pod.Spec.Containers[0].Image; !strings.HasSuffix(image, ":"+release) {
			t.Errorf("%s runs %s, want the release %s", name, image, release)
		}
	}
	f.expectNewVolumes(t)
}

// After an abort, Cinder works with the schema that the upgrade has changed.
func (f *fixture) abortsAnUpgrade(t *testing.T, phase v1alpha1.UpgradePhase) {
	before := f.createVolume(t, "nfs-a")
	f.setRelease(t, nextRelease)
	f.waitPhase(t, phase)
	// The abort comes when the phase has begun its work.
	component := map[v1alpha1.UpgradePhase]string{
		v1alpha1.UpgradePhaseExpanding: "db-expand", v1alpha1.UpgradePhaseMigrating: "db-migrate",
		v1alpha1.UpgradePhaseRollingUpdate: "scheduler", v1alpha1.UpgradePhaseContracting: "db-contract",
	}[phase]
	harness.Eventually(t, time.Minute, component+" runs with the new image", harness.Seldom(func(ctx context.Context) error {
		pods, err := f.listPods(ctx)
		for _, pod := range pods {
			if strings.HasPrefix(pod.Name, "cinder-"+component) && pod.Status.Phase == corev1.PodRunning && strings.HasSuffix(pod.Spec.Containers[0].Image, nextRelease) {
				return nil
			}
		}
		return cmp.Or(err, errors.New("there is no such pod"))
	}))
	f.setRelease(t, release)
	if f.cinder.Status.UpgradePhase != phase {
		t.Errorf("the abort came in the phase %q", f.cinder.Status.UpgradePhase)
	}
	f.expectRelease(t, release)
	f.delete(t, before.resource)
}

// A user asks for a volume at the start of each phase, and then every 10 seconds. The old release
// makes a backup when the upgrade begins, and the new release restores it.
func (f *fixture) upgrades(t *testing.T) {
	before := f.startBackup(t, "rbd-a")
	f.setRelease(t, nextRelease)
	var (
		created []resource
		seen    []v1alpha1.UpgradePhase
		last    time.Time
	)
	harness.Eventually(t, 2*timeout, "the upgrade ends", harness.Seldom(func(ctx context.Context) error {
		phase := f.status(t).UpgradePhase
		first := phase != "" && !slices.Contains(seen, phase)
		if first {
			seen = append(seen, phase)
		}
		if first || time.Since(last) > 10*time.Second {
			backend := []string{"nfs-a", "rbd-a"}[len(created)%2]
			created = append(created, f.requestVolume(t, backend, volumes.CreateOpts{Name: "in phase " + string(phase)}).resource)
			last = time.Now()
		}
		if phase == v1alpha1.UpgradePhaseRollingUpdate {
			if first {
				f.expectNoUpgradeWarning(t)
			}
			f.midway(t)
		}
		return f.lab.AreReady(ctx, f.cinder)
	}))
	if !slices.Equal(seen, phases) {
		t.Errorf("the test created volumes in the phases %v, want %v", seen, phases)
	}
	f.waitStatus(t, "available", created...)
	t.Logf("all %d volumes are available", len(created))
	f.expectRelease(t, nextRelease)
	f.checksTheImage(t)
	f.restoreAndDelete(t, before)
	f.delete(t, created...) // all at once, which needs many database connections
}

// The test reads the log and not the exit code, because the check "Service UUIDs" fails while a volume is being created.
func (f *fixture) expectNoUpgradeWarning(t *testing.T) {
	t.Helper()
	log := f.kubectl(t, "logs", "job/"+render.DBMigrateName(f.cinder.Name))
	if !strings.Contains(log, "Result: Success") || strings.Contains(log, "Result: Warning") {
		t.Errorf("want an upgrade check without a warning:\n%s", log)
	}
}

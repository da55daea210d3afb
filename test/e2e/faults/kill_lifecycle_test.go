// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package faults

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

const (
	// stablePeriod is how long nothing may change before a phase counts as complete.
	stablePeriod = 2 * time.Second
	// phaseTimeout is the limit for one phase with a restart in it.
	phaseTimeout = 3 * time.Minute
)

// lifecycle is one Cinder with its backends, from the creation to the deletion. The names of the
// objects are always the same, so that tests can compare the traces of two lifecycles.
type lifecycle struct {
	cinder        *v1alpha1.Cinder
	first, second *v1alpha1.CinderBackend
	backups       *v1alpha1.CinderBackupBackend
	// children is the cluster with the children of the Cinder.
	children *harness.Cluster
}

func newLifecycle(namespace string, children *harness.Cluster) *lifecycle {
	target := children.Name
	if children == lab.Hub {
		target = ""
	}
	l := &lifecycle{cinder: harness.Cinder(namespace, "cinder", target), children: children}
	l.first, l.second = harness.Backend(l.cinder, "first"), harness.Backend(l.cinder, "second")
	l.backups = harness.BackupBackend(l.cinder, "backups")
	return l
}

func (l *lifecycle) satellites() []client.Object {
	return []client.Object{l.first, l.second, l.backups}
}

// phase is one change by a user. done returns an error until the operator has completed the change.
type phase struct {
	name string
	do   func(*testing.T, *lifecycle)
	done func(context.Context, *lifecycle) error
}

var (
	installPhase = phase{"install", func(t *testing.T, l *lifecycle) {
		lab.SetDigestKey(t, l.children, l.cinder)
		for _, obj := range []client.Object{l.cinder, l.first, l.backups} {
			lab.Hub.Create(t, obj)
		}
	}, func(ctx context.Context, l *lifecycle) error {
		return l.isInstalled(ctx, 1, "2026.1", l.first, l.backups)
	}}

	attachPhase = phase{"attach", func(t *testing.T, l *lifecycle) { lab.Hub.Create(t, l.second) },
		func(ctx context.Context, l *lifecycle) error {
			return l.isInstalled(ctx, 2, "2026.1", l.satellites()...)
		}}

	changePhase = phase{"change", func(t *testing.T, l *lifecycle) {
		harness.Change(t, lab.Hub, l.cinder, func(c *v1alpha1.Cinder) { c.Spec.Image.Tag = "2026.1-fixed" })
	}, func(ctx context.Context, l *lifecycle) error {
		return l.isInstalled(ctx, 2, "2026.1", l.satellites()...)
	}}

	upgradePhase = phase{"upgrade", func(t *testing.T, l *lifecycle) {
		harness.Change(t, lab.Hub, l.cinder, func(c *v1alpha1.Cinder) { c.Spec.OpenStackRelease, c.Spec.Image.Tag = "2026.2", "2026.2" })
	}, func(ctx context.Context, l *lifecycle) error {
		return l.isInstalled(ctx, 2, "2026.2", l.satellites()...)
	}}

	detachPhase = phase{"detach", func(t *testing.T, l *lifecycle) { deleteCopy(t, l.second) },
		func(ctx context.Context, l *lifecycle) error {
			if err := lab.AreGone(ctx, l.second); err != nil {
				return err
			}
			return l.isInstalled(ctx, 1, "2026.2", l.first, l.backups)
		}}

	deletePhase = phase{"delete", func(t *testing.T, l *lifecycle) {
		for _, obj := range append([]client.Object{l.cinder}, l.satellites()...) {
			deleteCopy(t, obj)
		}
	}, func(ctx context.Context, l *lifecycle) error {
		return lab.AreGone(ctx, append(l.satellites(), l.cinder)...)
	}}
)

// deleteCopy deletes a resource and does not change obj, because its UID identifies the events.
func deleteCopy(t *testing.T, obj client.Object) {
	t.Helper()
	deleted, _ := obj.DeepCopyObject().(client.Object)
	lab.Hub.Delete(t, deleted)
}

// isInstalled returns an error unless the Cinder and the satellites are Ready, with the given
// number of volume services, the given release and a healthy report.
func (l *lifecycle) isInstalled(ctx context.Context, volumes int, release string, satellites ...client.Object) error {
	if err := lab.AreReady(ctx, append(satellites, l.cinder)...); err != nil {
		return err
	}
	s := l.cinder.Status
	if len(s.VolumeServices) != volumes || s.InstalledRelease != release || s.UpgradePhase != "" {
		return fmt.Errorf("volume services %v, release %q, phase %q; want %d at %s", s.VolumeServices, s.InstalledRelease, s.UpgradePhase, volumes, release)
	}
	return lab.IsReported(ctx, l.cinder)
}

// waitTrigger waits until the trigger fires. It also returns when the phase is complete and nothing
// more happens: the number of writes differs a little between lifecycles, so the write that the
// trigger waits for may never come.
func (l *lifecycle) waitTrigger(t *testing.T, ph phase, trigger *harness.Trigger) {
	t.Helper()
	var completed time.Time
	done := harness.Seldom(func(ctx context.Context) error { return ph.done(ctx, l) })
	harness.Eventually(t, phaseTimeout, "the kill in phase "+ph.name+", or the end of the phase", func(ctx context.Context) error {
		if trigger.Fired() != "" {
			return nil
		}
		if err := done(ctx); err != nil {
			completed = time.Time{}
			return err
		}
		if completed.IsZero() {
			completed = time.Now()
		}
		if time.Since(completed) < stablePeriod {
			return errors.New("the operator may still write")
		}
		return nil
	})
}

// waitState waits until the phase is complete and the state equals want. If want is nil, it waits
// until the state no longer changes, and returns this state.
func (l *lifecycle) waitState(t *testing.T, ph phase, want map[string]string) map[string]string {
	t.Helper()
	var last map[string]string
	since := time.Now()
	harness.Eventually(t, phaseTimeout, "the end of phase "+ph.name, harness.Seldom(func(ctx context.Context) error {
		if err := ph.done(ctx, l); err != nil {
			return err
		}
		now, err := lab.Picture(ctx, l.children, l.cinder, l.satellites()...)
		if err != nil {
			return err
		}
		if want != nil {
			return harness.Differ(now, want)
		}
		if ph.name == deletePhase.name && len(now) > 0 {
			return fmt.Errorf("still there after the deletion: %v", now)
		}
		if err := harness.Differ(now, last); last == nil || err != nil {
			last, since = now, time.Now()
		}
		if time.Since(since) < stablePeriod {
			return errors.New("the state still changes")
		}
		return nil
	}))
	return last
}

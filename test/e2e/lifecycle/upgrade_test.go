// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

const (
	oldImage = "registry.example.org/openstack/cinder:2026.1"
	newImage = "registry.example.org/openstack/cinder:2026.2"
)

// rolloutOrder is the order in which the workloads get the new release.
var rolloutOrder = []struct{ name, component, condition string }{
	{"cinder-scheduler", "scheduler", v1alpha1.ConditionSchedulerReady},
	{"cinder-volume-cinder-nfs", "volume-cinder-nfs", v1alpha1.ConditionVolumeServicesReady},
	{"cinder-backup", "backup", v1alpha1.ConditionBackupServiceReady},
	{"cinder", "api", v1alpha1.ConditionDeploymentReady},
}

func TestUpgrade_SurvivesARestartInEveryPhase(t *testing.T) {
	f := deploy(t, "upgrade")
	edge, hub := f.edge.Mark(t), lab.Hub.Mark(t)
	for _, job := range []string{"cinder-db-expand", "cinder-db-migrate", "cinder-db-contract"} {
		f.jobEndForTest(job, "--hold")
	}
	f.setRelease("2026.2", "2026.2")

	expand := f.waitForJob("cinder-db-expand", running).UID
	f.waitForDatabase(v1alpha1.ReasonExpandInProgress)
	f.restart()
	f.jobEnd("cinder-db-expand")

	migrate := f.waitForJob("cinder-db-migrate", running).UID
	f.expectSameJob("cinder-db-expand", expand)
	f.waitForDatabase(v1alpha1.ReasonMigrateInProgress)
	for _, w := range rolloutOrder {
		if got := f.imageOf(w.name); got != oldImage {
			t.Errorf("%s has image %s before the rollout", w.name, got)
		}
	}
	f.restart()
	f.holdPods("cinder-scheduler", true)
	f.endMigration(migrate)

	f.waitForDatabase(v1alpha1.ReasonUpgradeRollingUpdate)
	f.expectSameJob("cinder-db-migrate", migrate)
	f.expectEvents("UpgradeCheckWarnings", 1, "exited with 1")
	f.holdEachWorkload()

	contract := f.waitForJob("cinder-db-contract", running).UID
	f.waitForDatabase(v1alpha1.ReasonContractInProgress)
	for _, w := range rolloutOrder {
		pods, err := f.pods(t.Context(), w.component)
		if err != nil {
			t.Fatal(err)
		}
		for i := range pods {
			if pods[i].Spec.Containers[0].Image != newImage {
				t.Errorf("pod %s of the old release exists during the contract Job", pods[i].Name)
			}
		}
	}
	f.restart()
	f.expectSameJob("cinder-db-contract", contract)
	f.jobEnd("cinder-db-contract")

	lab.WaitReady(t, harness.ReadyTimeout, f.cinder)
	if s := f.cinder.Status; s.InstalledRelease != "2026.2" || s.UpgradePhase != "" || s.TargetRelease != "" {
		t.Errorf("the status is %+v", s)
	}
	for _, w := range rolloutOrder[:3] {
		if got := f.deployment(w.name).Spec.Template.Annotations["cinder.c5c3.io/installed-release"]; got != "2026.2" {
			t.Errorf("%s did not restart after the upgrade: its annotation is %q", w.name, got)
		}
	}
	if got := f.imageOf("cinder-reporter"); got != newImage {
		t.Errorf("the reporter has image %s after the upgrade", got)
	}
	for _, reason := range []string{"UpgradeInitiated", "ExpandComplete", "MigrateComplete", "UpgradeCheckWarnings", "DeploymentRolloutComplete", "UpgradeComplete"} {
		f.expectEvents(reason, 1)
	}
	// The operator lists the pods of the upgrade check, and no pods on the hub.
	if listed := edge.PodsListed(t, f.cinder.Namespace); !slices.Contains(listed, migrate) {
		t.Errorf("the operator listed the pods of the Jobs %v, want those of %s", listed, migrate)
	}
	if listed := hub.PodsListed(t, f.cinder.Namespace); len(listed) > 0 {
		t.Errorf("the operator listed pods on the hub for the Jobs %v", listed)
	}
}

func (f *fixture) setRelease(release, tag string) {
	f.Helper()
	harness.Change(f, lab.Hub, f.cinder, func(c *v1alpha1.Cinder) { c.Spec.OpenStackRelease, c.Spec.Image.Tag = release, tag })
}

func (f *fixture) expectSameJob(name string, uid types.UID) {
	f.Helper()
	job := &batchv1.Job{}
	if f.edge.Get(f, f.key(name), job); job.UID != uid {
		f.Errorf("the operator created Job %s again", name)
	}
}

func (f *fixture) waitForDatabase(reason string) {
	f.Helper()
	lab.WaitFor(f, harness.ReadyTimeout, f.cinder, harness.Want{Type: v1alpha1.ConditionDatabaseReady, Reason: reason})
}

func (f *fixture) deployment(name string) *appsv1.Deployment {
	f.Helper()
	d := &appsv1.Deployment{}
	f.edge.Get(f, f.key(name), d)
	return d
}

func (f *fixture) imageOf(name string) string {
	f.Helper()
	return f.deployment(name).Spec.Template.Spec.Containers[0].Image
}

// holdPods sets whether the new pods of a Deployment start. The operator keeps this annotation,
// because it does not manage it.
func (f *fixture) holdPods(name string, on bool) {
	f.Helper()
	harness.Change(f, f.edge, &appsv1.Deployment{ObjectMeta: f.named(name)}, func(d *appsv1.Deployment) {
		if !on {
			delete(d.Spec.Template.Annotations, holdAnnotation)
			return
		}
		if d.Spec.Template.Annotations == nil {
			d.Spec.Template.Annotations = map[string]string{}
		}
		d.Spec.Template.Annotations[holdAnnotation] = "true"
	})
}

// endMigration makes the first attempt of the upgrade check fail and the second one end with
// warnings.
func (f *fixture) endMigration(job types.UID) {
	f.Helper()
	const message = "cinder-status upgrade check exit "
	f.jobEnd("cinder-db-migrate", "--exit-code", "255", "--message", message+"255")
	f.waitForJob("cinder-db-migrate", func(j *batchv1.Job) error {
		if j.UID != job || j.Status.Failed == 0 {
			return fmt.Errorf("the first attempt of Job %s has not failed", j.UID)
		}
		return nil
	})
	f.jobEnd("cinder-db-migrate", "--exit-code", "0", "--message", message+"1")
}

// holdEachWorkload delays the new pods of each workload in turn and checks that the operator does
// not continue with the next one. It restarts the operator during the second rollout.
func (f *fixture) holdEachWorkload() {
	f.Helper()
	for i, w := range rolloutOrder {
		harness.Eventually(f, harness.ReadyTimeout, "the rollout of "+w.name+" starts", func(context.Context) error {
			if got := f.imageOf(w.name); got != newImage {
				return fmt.Errorf("it has image %s", got)
			}
			return nil
		})
		if i == 1 {
			f.restart()
		}
		lab.WaitFor(f, harness.ReadyTimeout, f.cinder,
			harness.Want{Type: w.condition, Status: "False", Message: w.name}, harness.Want{Type: v1alpha1.ConditionDatabaseReady, Reason: v1alpha1.ReasonUpgradeRollingUpdate})
		harness.Consistently(f, 2*time.Second, "the operator waits for "+w.name, func(ctx context.Context) error {
			for _, later := range rolloutOrder[i+1:] {
				if got := f.imageOf(later.name); got != oldImage {
					return fmt.Errorf("%s already has image %s", later.name, got)
				}
			}
			if err := f.edge.Client.Get(ctx, f.key("cinder-db-contract"), &batchv1.Job{}); !apierrors.IsNotFound(err) {
				return fmt.Errorf("get the contract Job: %w, want NotFound", err)
			}
			return nil
		})
		if i+1 < len(rolloutOrder) {
			f.holdPods(rolloutOrder[i+1].name, true)
		}
		f.holdPods(w.name, false)
	}
}

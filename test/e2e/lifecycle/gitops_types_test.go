// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"context"
	"errors"
	"strings"
	"testing"

	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// The pods are fake, so the test reads the limit from the Job that would apply it.
func TestGitOpsSamples_ChangeAQoSLimitInWaves(t *testing.T) {
	g := newGitOps(t, "gitops-types")
	canary, region := &v1alpha1.Cinder{ObjectMeta: g.named("edge-1", "cinder")}, &v1alpha1.Cinder{ObjectMeta: g.named("edge-2", "cinder")}
	rollout := &v1alpha1.CinderRollout{Namespace: harness.ClustersNamespace, Name: "production"}
	expectLimit := func(c *v1alpha1.Cinder, limit string) {
		t.Helper()
		harness.Eventually(t, harness.ReadyTimeout, c.Name+" has the limit "+limit, func(ctx context.Context) error {
			job := &batchv1.Job{Namespace: g.namespace, Name: c.Name + "-volume-types"}
			err := lab.Targets[c.Spec.TargetClusterRef.Name].Client.Get(ctx, client.ObjectKeyFromObject(job), job)
			if err == nil && (job.Status.Succeeded == 0 || !strings.Contains(job.Spec.String(), `"total_iops_sec":"`+limit+`"`)) {
				err = errors.New("no such Job has succeeded")
			}
			return err
		})
	}
	g.edit("base/cinder.yaml", "deletionProtection: true", "deletionProtection: false")
	g.edit("rollout/rollout.yaml", "settleTime: 5m", "settleTime: 3s")
	g.edit("rollout/rollout.yaml", "soak: 1h", "soak: 1s")
	g.push()
	lab.StartOperator(t)
	t.Cleanup(func() {
		for _, obj := range []client.Object{
			rollout, canary, region, &v1alpha1.CinderBackend{ObjectMeta: g.named("edge-1", "rbd-a")}, &v1alpha1.CinderBackend{ObjectMeta: g.named("edge-2", "rbd-a")},
			&v1alpha1.CinderBackupBackend{ObjectMeta: g.named("edge-1", "s3-backups")}, &v1alpha1.CinderBackupBackend{ObjectMeta: g.named("edge-2", "s3-backups")},
		} {
			lab.Remove(t, obj)
		}
	})
	for _, c := range []*v1alpha1.Cinder{canary, region} {
		lab.WaitReady(t, harness.ReadyTimeout, c)
		lab.WaitReported(t, c)
	}
	waits := harness.Want{Type: v1alpha1.ConditionUpToDate, Reason: v1alpha1.ReasonWaitingForWave}

	g.edit("base/cinder.yaml", `"500"`, `"800"`)
	g.push()
	expectLimit(canary, "800")
	lab.WaitFor(t, harness.ReadyTimeout, region, waits)
	expectLimit(region, "500")
	g.edit("rollout/rollout.yaml", "    approval: Required\n", "")
	g.push()
	expectLimit(region, "800")

	// The canary refuses the next change.
	refuse := []string{"job-end", "edge-1", "--namespace", g.namespace, "--job", canary.Name + "-volume-types"}
	lab.Run(t, append(refuse, "--exit-code", "10", "--message", `[{"refusal":"the type has volumes"}]`)...)
	t.Cleanup(func() { lab.Run(t, append(refuse, "--clear")...) })
	lab.WaitFor(t, harness.ReadyTimeout, region, harness.Want{Type: v1alpha1.ConditionUpToDate, Status: metav1.ConditionTrue})
	g.edit("base/cinder.yaml", `"800"}`, `"900"}`+"\n    encryption: {}")
	g.push()
	g.expect("Degraded", rollout)
	lab.WaitReady(t, harness.ReadyTimeout, canary)
	lab.WaitFor(t, harness.ReadyTimeout, region, waits)
	expectLimit(region, "800")
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"fmt"
	"testing"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

func TestAnEvictionUsesUpNoRetryOfAMigration(t *testing.T) {
	const name = "cinder-db-sync"
	f := deploy(t, "eviction")
	f.jobEndForTest(name, "--hold")
	harness.Change(t, lab.Hub, f.cinder, func(c *v1alpha1.Cinder) { c.Spec.Image.Tag += "-p1" })
	job := f.waitForJob(name, running)
	var pods corev1.PodList
	if err := f.edge.Client.List(t.Context(), &pods, client.MatchingLabels{batchv1.ControllerUidLabel: string(job.UID)}); err != nil || len(pods.Items) != 1 {
		t.Fatalf("the Job has %d pods: %v", len(pods.Items), err)
	}
	// This is what a kubelet reports. A fake node would remove the pod before its Job has seen it.
	evicted := `{"status": {"phase": "Failed", "conditions": [{"type": "Ready", "status": "False"}, {"type": "DisruptionTarget", "status": "True"}]}}`
	if err := f.edge.Client.Status().Patch(t.Context(), &pods.Items[0], client.RawPatch(types.StrategicMergePatchType, []byte(evicted))); err != nil {
		t.Fatal(err)
	}
	job = f.waitForJob(name, func(job *batchv1.Job) error {
		if job.Status.Active > 0 {
			return fmt.Errorf("it has not noticed the eviction: %+v", job.Status)
		}
		return nil
	})
	if uncounted := job.Status.UncountedTerminatedPods; job.Status.Failed > 0 || len(uncounted.Failed) > 0 {
		t.Errorf("the Job counts the eviction as a failure: %+v", job.Status)
	}
}

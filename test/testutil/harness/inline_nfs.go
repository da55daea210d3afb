// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package harness

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const nfsDriver = "nfs.csi.k8s.io"

func withInlineVolume(driver string) corev1.PodSpec {
	return corev1.PodSpec{
		RestartPolicy: corev1.RestartPolicyNever,
		Containers:    []corev1.Container{{Name: "c", Image: "registry.example.org/c"}},
		Volumes:       []corev1.Volume{{Name: "v", CSI: &corev1.CSIVolumeSource{Driver: driver}}},
	}
}

// InlineNFSUser returns a workload that has an inline NFS volume, but no pod.
func InlineNFSUser(namespace string) *batchv1.CronJob {
	job := &batchv1.CronJob{Namespace: namespace, Name: "inline-nfs", Spec: batchv1.CronJobSpec{Schedule: "@yearly", Suspend: new(true)}}
	job.Spec.JobTemplate.Spec.Template.Spec = withInlineVolume(nfsDriver)
	return job
}

// ExpectInlineNFS waits until the cluster admits inline NFS volumes in the allowed namespaces, and only
// those of other drivers in the refused one.
func (c *Cluster) ExpectInlineNFS(t testing.TB, allowed []string, refused string) {
	t.Helper()
	Eventually(t, time.Minute, "only some namespaces may mount exports", func(ctx context.Context) error {
		create := func(namespace, driver string) error {
			return c.Client.Create(ctx, &corev1.Pod{Namespace: namespace, Name: "inline", Spec: withInlineVolume(driver)}, client.DryRunAll)
		}
		if err := create(refused, nfsDriver); !apierrors.IsForbidden(err) || !strings.Contains(err.Error(), "reserved for Cinder") {
			return fmt.Errorf("the answer for namespace %s is %w", refused, err)
		}
		err := create(refused, "other.example.org")
		for _, namespace := range allowed {
			err = errors.Join(err, create(namespace, nfsDriver))
		}
		return err
	})
}

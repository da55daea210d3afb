// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workloads

import (
	"context"
	"regexp"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/livepods"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render/workload"
)

// digestInImageID leaves out an ID without a repository, which is not the digest that a registry knows.
var digestInImageID = regexp.MustCompile(`@(sha256:[0-9a-f]{64})$`)

// noteAPIImage sets status.apiImage. No cache has the pods, so it reads them only once for each generation of their Deployment.
func noteAPIImage(ctx context.Context, p *pass.Pass, api *appsv1.Deployment) {
	status := &p.Cinder.Status
	isKnown := status.APIImage != nil && status.APIImage.DeploymentGeneration == api.Generation
	if isKnown || !p.Facts.Updated[api.Name] {
		return
	}
	pods, err := livepods.OfDeployment(ctx, p, api.Name, api.Spec.Selector.MatchLabels)
	if err != nil {
		pass.LogUnread(ctx, err)
		status.APIImage = nil
		return
	}
	status.APIImage = &v1alpha1.RunningImage{Digest: commonDigest(pods), DeploymentGeneration: api.Generation}
}

// commonDigest returns the digest that all API pods report; empty if there is none.
func commonDigest(pods []corev1.Pod) string {
	var digests []string
	for i := range pods {
		for _, c := range pods[i].Status.ContainerStatuses {
			m := digestInImageID.FindStringSubmatch(c.ImageID)
			if len(m) > 1 && c.Name == workload.ContainerAPI && pods[i].DeletionTimestamp.IsZero() {
				digests = append(digests, m[1])
			}
		}
	}
	if digests = slices.Compact(digests); len(digests) != 1 {
		return ""
	}
	return digests[0]
}

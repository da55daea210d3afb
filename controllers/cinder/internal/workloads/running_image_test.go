// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package workloads

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/internal/render/workload"
)

func TestCommonDigest(t *testing.T) {
	t.Parallel()
	a, b := "sha256:"+strings.Repeat("a", 64), "sha256:"+strings.Repeat("b", 64)
	pod := func(imageID string) (p corev1.Pod) {
		p.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "proxy", ImageID: "proxy@" + b}, {Name: workload.ContainerAPI, ImageID: imageID}}
		return p
	}
	leaving := pod("cinder@" + b)
	leaving.DeletionTimestamp = new(metav1.Now())
	for name, c := range map[string]struct {
		pods []corev1.Pod
		want string
	}{
		"an old pod is leaving":   {[]corev1.Pod{pod("cinder@" + a), leaving, pod("cinder@" + a)}, a},
		"a tag has moved":         {[]corev1.Pod{pod("cinder@" + a), pod("cinder@" + b)}, ""},
		"an image of no registry": {[]corev1.Pod{pod(a)}, ""},
	} {
		if got := commonDigest(c.pods); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

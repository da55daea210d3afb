// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package deployments

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/controllers/cinder/internal/pass"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/projection"
)

func TestAsTerminating_WaitsForADeploymentThatIsBeingDeleted(t *testing.T) {
	t.Parallel()
	leaving := fmt.Errorf("apply Deployment d: %w", &projection.TerminatingError{Finalizers: []string{"example.org/held"}})
	if cause, terminating := AsTerminating(leaving); !terminating || !strings.Contains(cause.Message, "example.org/held") {
		t.Errorf("awaited is %q (%v)", cause, terminating)
	}
	if cause, terminating := AsTerminating(errors.New("refused")); terminating {
		t.Errorf("another error is awaited: %q", cause)
	}
}

func TestWaitsFor_AnUpgradeWaitsUntilOnlyNewPodsRun(t *testing.T) {
	t.Parallel()
	full := appsv1.DeploymentStatus{ObservedGeneration: 2, UpdatedReplicas: 1, AvailableReplicas: 1, Replicas: 1}
	surge, uncounted := full, full
	surge.Replicas, surge.AvailableReplicas = 2, 2
	now := time.Now()
	uncounted.Conditions = []appsv1.DeploymentCondition{{Type: appsv1.DeploymentProgressing, LastUpdateTime: metav1.NewTime(now.Add(-10 * time.Second))}}
	for name, c := range map[string]struct {
		phase  v1alpha1.UpgradePhase
		image  string
		status appsv1.DeploymentStatus
		says   string
	}{
		"steady, an old pod is left":     {"", "r:2026.2", surge, ""},
		"steady, none is available":      {"", "r:2026.2", appsv1.DeploymentStatus{ObservedGeneration: 2}, "available yet"},
		"rolling, all is rolled":         {v1alpha1.UpgradePhaseRollingUpdate, "r:2026.2", full, ""},
		"steady, pods are not counted":   {"", "r:2026.2", uncounted, ""},
		"rolling, pods are not counted":  {v1alpha1.UpgradePhaseRollingUpdate, "r:2026.2", uncounted, "does not report"},
		"rolling, an old pod is left":    {v1alpha1.UpgradePhaseRollingUpdate, "r:2026.2", surge, "earlier template"},
		"rolling, none is available":     {v1alpha1.UpgradePhaseRollingUpdate, "r:2026.2", appsv1.DeploymentStatus{ObservedGeneration: 2}, "available yet"},
		"rolling, the image is pinned":   {v1alpha1.UpgradePhaseRollingUpdate, "r:2026.2@sha256:01", full, ""},
		"rolling, held on the old image": {v1alpha1.UpgradePhaseRollingUpdate, "r:2026.1", full, "earlier image"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := &pass.Pass{Env: &pass.Env{Now: func() time.Time { return now }}, Cinder: &v1alpha1.Cinder{
				Spec:   v1alpha1.CinderSpec{Image: v1alpha1.ImageSpec{Repository: "r", Tag: "2026.2"}},
				Status: v1alpha1.CinderStatus{UpgradePhase: c.phase},
			}}
			d := &appsv1.Deployment{Name: "d", Generation: 2, Status: c.status}
			d.Spec.Template.Spec.Containers = []corev1.Container{{Name: "proxy", Image: "proxy:1"}, {Name: workload.ContainerAPI, Image: c.image}}
			got := WaitsFor(t.Context(), p, d).Message
			if (got == "") != (c.says == "") || !strings.Contains(got, c.says) {
				t.Errorf("awaited is %q, want %q", got, c.says)
			}
		})
	}
}

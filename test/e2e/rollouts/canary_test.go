// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package rollouts

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

const badTag = "2026.1-broken"

func withBadImage(c *v1alpha1.Cinder) { c.Spec.Image.Tag = badTag }

// canaryFleet returns the manifests of a canary on edge-1, and of the Cinders of two tenants on edge-2.
func canaryFleet() (canary, last []*v1alpha1.Cinder) {
	return cinders(1, "staging", "edge-1"), slices.Concat(cinders(1, "tenant-a", "edge-2"), cinders(1, "tenant-b", "edge-2"))
}

func TestRollout_StopsABadImageAtTheCanary(t *testing.T) {
	t.Parallel()
	stage := map[string]string{"stage": "canary"}
	f := newFleet(t, map[string]map[string]string{"edge-1": stage, "edge-2": nil})
	canary, last := canaryFleet()
	good := canary[0].Spec.Image
	f.install(slices.Concat(canary, last))
	f.createRollout(v1alpha1.CinderRolloutSpec{
		Namespaces: []string{"*"}, SettleTime: "1s",
		Waves: []v1alpha1.RolloutWave{{Name: "canary", ClusterSelector: &metav1.LabelSelector{MatchLabels: stage}}},
	})
	f.lab.Targets["edge-1"].HoldNewPods(t, fmt.Sprintf("object.spec.containers[0].image.endsWith(%q)", badTag))
	pods := harness.Record[*corev1.Pod](t, f.lab.Targets["edge-2"], &corev1.PodList{})

	// Git delivers the change to the last wave first, and to the canary after the settle time.
	f.change(last, withBadImage)
	f.waitRollout("asks for an approval, because the canary lacks the image", func(s *v1alpha1.CinderRolloutStatus) bool {
		return s.Phase == v1alpha1.RolloutWaitingForApproval && allAre(s, last, v1alpha1.RolloutCinderWaiting)
	})
	f.expectHeld(last)
	f.change(canary, withBadImage)
	f.waitFor(canary, harness.Want{Type: v1alpha1.ConditionDatabaseReady, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonImageCheckInProgress})
	f.changeRollout(func(r *v1alpha1.CinderRollout) { r.Spec.ProgressDeadline = "1s" })
	f.waitRollout("stops at the canary", func(s *v1alpha1.CinderRolloutStatus) bool {
		return s.Phase == v1alpha1.RolloutStopped && allAre(s, canary, v1alpha1.RolloutCinderFailed) && allAre(s, last, v1alpha1.RolloutCinderWaiting)
	})
	f.lab.WaitFor(t, harness.ReadyTimeout, f.rollout, harness.Want{Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse, Message: canary[0].Name})
	f.expectWaiting(last)

	f.actAsTenant(last[0], last[1], stage)

	// The rebuilt hub gets the Cinders from Git first, and the rollout later.
	identity, change, spec := f.lab.Hub.UID(t), last[1].Status.Change.ID, f.rollout.Spec
	f.operator.Kill()
	f.lab.Run(t, "wipe", harness.HubName)
	f.lab = f.lab.AsHub(t, f.lab.Hub)
	f.register()
	f.startOperator("--hub-id=" + string(identity))
	canary, last = canaryFleet()
	for _, c := range slices.Concat(canary, last) {
		withBadImage(c)
	}
	f.create(slices.Concat(last, canary))
	f.expectHeld(last)
	if got := last[1].Status.Change.ID; got != change {
		t.Errorf("the change has the ID %s on the rebuilt hub, want %s", got, change)
	}
	f.createRollout(spec)
	f.waitRollout("stops on the rebuilt hub", func(s *v1alpha1.CinderRolloutStatus) bool { return s.Phase == v1alpha1.RolloutStopped })
	f.expectHeld(last)

	// The revert reaches the canary although the rollout is stopped.
	f.change(slices.Concat(last, canary), func(c *v1alpha1.Cinder) { c.Spec.Image = good })
	f.waitFor(slices.Concat(last, canary), isReady, harness.UpToDate(v1alpha1.ReasonUpToDate))
	f.expectSamePods(last)
	pods.Replay(t, func(pod *corev1.Pod, _ map[client.ObjectKey]*corev1.Pod) error {
		isCheck := strings.Contains(pod.Name, "-image-check-") // it has no credentials
		if image := pod.Spec.Containers[0].Image; strings.HasSuffix(image, badTag) && !isCheck {
			return fmt.Errorf("the pod on edge-2 has the image %s", image)
		}
		return nil
	})
}

// expectHeld checks that the changes of the Cinders go on waiting.
func (f *fleet) expectHeld(all []*v1alpha1.Cinder) {
	f.Helper()
	f.expectWaiting(all)
	harness.Consistently(f, 2*time.Second, "the changes wait", func(context.Context) error {
		for _, c := range all {
			if f.lab.Hub.Get(f, client.ObjectKeyFromObject(c), c); !c.Status.Change.Waits() {
				return fmt.Errorf("the change of Cinder %s is %+v", client.ObjectKeyFromObject(c), c.Status.Change)
			}
		}
		return nil
	})
}

// actAsTenant lets the owner of a Cinder use all resources of the operator in that namespace. The
// owner then tries to read the rollout, to join the canary, and to release another Cinder.
func (f *fleet) actAsTenant(own, other *v1alpha1.Cinder, canaryLabels map[string]string) {
	f.Helper()
	named := metav1.ObjectMeta{Namespace: own.Namespace, Name: "tenant"}
	f.lab.Hub.Create(f, &rbacv1.Role{ObjectMeta: named, Rules: []rbacv1.PolicyRule{
		{APIGroups: []string{v1alpha1.GroupVersion.Group}, Resources: []string{"*"}, Verbs: []string{"*"}},
	}})
	f.lab.Hub.Create(f, &rbacv1.RoleBinding{
		ObjectMeta: named, RoleRef: rbacv1.RoleRef{Kind: "Role", Name: named.Name}, Subjects: []rbacv1.Subject{{Kind: rbacv1.UserKind, Name: named.Name}},
	})
	cfg := rest.CopyConfig(f.lab.Hub.Config)
	cfg.Impersonate.UserName = named.Name
	tenant, err := client.New(cfg, client.Options{Scheme: harness.Scheme})
	if err != nil {
		f.Fatal(err)
	}

	controls := map[string]string{v1alpha1.AnnotationResume: f.rollout.Status.StopID, v1alpha1.AnnotationApplyNow: other.Status.Change.ID}
	harness.Eventually(f, harness.ReadyTimeout, "the tenant changes the metadata of the Cinder", func(ctx context.Context) error {
		changed := own.DeepCopy()
		changed.Labels, changed.Annotations = canaryLabels, controls
		return tenant.Patch(ctx, changed, client.MergeFrom(own))
	})
	if err := tenant.Get(f.Context(), client.ObjectKeyFromObject(f.rollout), &v1alpha1.CinderRollout{}); !apierrors.IsForbidden(err) {
		f.Errorf("the tenant reads the rollout: %v, want Forbidden", err)
	}
	if err := tenant.Patch(f.Context(), f.rollout.DeepCopy(), client.RawPatch(types.MergePatchType, []byte(`{"spec":{"waves":null}}`))); !apierrors.IsForbidden(err) {
		f.Errorf("the tenant changes the rollout: %v, want Forbidden", err)
	}
	// Its name comes before that of the administrator's rollout.
	foreign := &v1alpha1.CinderRollout{
		Namespace: own.Namespace, Name: "a",
		Spec: v1alpha1.CinderRolloutSpec{Namespaces: []string{own.Namespace, other.Namespace}, SettleTime: "0s"},
	}
	if err := tenant.Create(f.Context(), foreign); err != nil {
		f.Fatal(err)
	}
	f.expectHeld([]*v1alpha1.Cinder{own, other})
	if f.lab.Hub.Get(f, client.ObjectKeyFromObject(foreign), foreign); len(foreign.Status.Cinders) > 0 {
		f.Errorf("the rollout of the tenant lists %+v", foreign.Status.Cinders)
	}
	if status := fmt.Sprintf("%+v", own.Status); strings.Contains(status, other.Namespace) || strings.Contains(status, "staging") {
		f.Errorf("the status of the tenant's Cinder names another Cinder: %s", status)
	}
}

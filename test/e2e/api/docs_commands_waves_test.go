// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package api

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/internal/render/workload"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

const (
	recipesPage      = "docs/change/when-a-rollout-goes-wrong.md"
	recipesNamespace = "cloud"
)

// Each step makes a mistake, checks that the region is safe, and runs the recipe of the page for it.
// A step starts with the fleet that the one before it has left.
func TestTheRecipesMendARollout(t *testing.T) {
	f := newRecipeFleet(t)
	left := blocks(t, lab.Root(), recipesPage)
	for _, step := range []struct {
		section string
		run     func(f *recipeFleet, t *testing.T, recipe func())
	}{
		{"Only the canary was reverted", (*recipeFleet).revertOnlyTheCanary},
		{"The canary wave is empty", (*recipeFleet).mistypeTheCanary},
		{"A second rollout has taken over", (*recipeFleet).createASecondRollout},
		{"One region needs a fix at once", (*recipeFleet).failAnUpgrade},
		{"The rollout was replaced or deleted", (*recipeFleet).replaceTheRollout},
		{"A later change arrives during an upgrade", (*recipeFleet).commitDuringAnUpgrade},
		{"The fleet needs no rollout", (*recipeFleet).deleteTheRollout},
	} {
		inSection := func(b block) bool { return b.section == step.section }
		commands := commandsOf(t, slices.DeleteFunc(slices.Clone(left), func(b block) bool { return !inSection(b) }))
		if len(commands) == 0 {
			t.Fatalf("%s has no commands under %q", recipesPage, step.section)
		}
		left = slices.DeleteFunc(left, inSection)
		passed := t.Run(step.section, func(t *testing.T) {
			f.pods = f.regionPods(t)
			step.run(f, t, func() { runPage(t, f.dir, commands) })
		})
		if !passed {
			return
		}
	}
	if len(left) > 0 {
		t.Errorf("no step runs the blocks %v", left)
	}
}

func (f *recipeFleet) revertOnlyTheCanary(t *testing.T, recipe func()) {
	f.changeBoth(t, func(c *v1alpha1.Cinder) {
		c.Spec.Volume = &v1alpha1.VolumeSpec{Deployment: &v1alpha1.DeploymentSpec{NodeSelector: map[string]string{"no": "where"}}}
	})
	lab.WaitFor(t, harness.RolloutTimeout, f.canary, harness.UpToDate(v1alpha1.ReasonChangeInProgress))
	f.changeRollout(t, func(r *v1alpha1.CinderRollout) { r.Spec.ProgressDeadline = "1s" })
	f.waitPhase(t, v1alpha1.RolloutStopped)
	f.changeRollout(t, func(r *v1alpha1.CinderRollout) { r.Spec.ProgressDeadline = "" })
	harness.Change(t, lab.Hub, f.canary, func(c *v1alpha1.Cinder) { c.Spec.Volume = nil })
	f.waitPhase(t, v1alpha1.RolloutWaitingForApproval)
	f.expectHeld(t)
	recipe()
	f.expectSamePods(t)
}

func (f *recipeFleet) mistypeTheCanary(t *testing.T, recipe func()) {
	f.changeRollout(t, func(r *v1alpha1.CinderRollout) { r.Spec.Waves[0].ClusterSelector.MatchLabels["stage"] = "canry" })
	f.waitPhase(t, v1alpha1.RolloutIdle)
	runPage(t, f.dir, []command{{at: "health", text: "! kubectl cinder health", prints: []string{"Warning: ... has no Cinder in wave canary: ..."}}})
	f.changeBoth(t, func(c *v1alpha1.Cinder) { c.Spec.Image.Tag = "2026.1-p1" })
	f.waitPhase(t, v1alpha1.RolloutWaitingForApproval)
	f.expectHeld(t)
	f.expectCanaryFirst(t, recipe)
}

func (f *recipeFleet) createASecondRollout(t *testing.T, recipe func()) {
	f.suspend(t)
	f.changeBoth(t, func(c *v1alpha1.Cinder) { c.Spec.PodAnnotations = map[string]string{"example.org/changed": "true"} })
	lab.WaitRollout(t, f.rollout, "holds both changes", func(s *v1alpha1.CinderRolloutStatus) bool { return s.Waiting == 2 })
	hotfix := newRecipeRollout("hotfix")
	lab.Hub.Create(t, hotfix)
	t.Cleanup(func() { lab.Remove(t, hotfix) })
	lab.WaitRollout(t, hotfix, "needs an approval", func(s *v1alpha1.CinderRolloutStatus) bool { return s.Phase == v1alpha1.RolloutWaitingForApproval })
	f.expectHeld(t)
	f.expectCanaryFirst(t, recipe)
}

func (f *recipeFleet) failAnUpgrade(t *testing.T, recipe func()) {
	lab.Run(t, "job-end", "edge-1", "--namespace", recipesNamespace, "--job", "canary-db-expand*", "--hold")
	f.changeBoth(t, upgrade)
	// A deadline fails the Job at once. Failing pods would take minutes, because of the back-off.
	edge, job := lab.Targets["edge-1"], &batchv1.Job{Namespace: recipesNamespace, Name: "canary-db-expand"}
	harness.Eventually(t, harness.RolloutTimeout, "the upgrade has its first Job", func(ctx context.Context) error {
		return edge.Client.Get(ctx, client.ObjectKeyFromObject(job), job)
	})
	harness.Change(t, edge, job, func(j *batchv1.Job) { j.Spec.ActiveDeadlineSeconds = new(int64(1)) })
	f.waitPhase(t, v1alpha1.RolloutStopped)
	recipe()
	harness.Eventually(t, harness.RolloutTimeout, "the fix has restarted pods of the region", func(context.Context) error {
		lab.Hub.Get(t, client.ObjectKeyFromObject(f.region), f.region)
		if previous := f.region.Status.PreviousChange; previous != nil && previous.State != v1alpha1.ChangeApplied || maps.Equal(f.regionPods(t), f.pods) {
			return fmt.Errorf("the previous change is %+v", previous)
		}
		return nil
	})
	f.expectNoImage(t, "2026.2")
	f.waitPhase(t, v1alpha1.RolloutStopped)
}

func (f *recipeFleet) replaceTheRollout(t *testing.T, recipe func()) {
	lab.Hub.Delete(t, f.rollout)
	f.rollout = newRecipeRollout(f.rollout.Name)
	lab.Hub.Create(t, f.rollout)
	lab.WaitRollout(t, f.rollout, "has seen the region", func(s *v1alpha1.CinderRolloutStatus) bool {
		return s.Waiting > 0 && s.Phase != v1alpha1.RolloutSettling
	})
	f.expectHeld(t)
	recipe()
	f.expectSamePods(t)
	f.expectNoImage(t, "2026.2")
	f.waitPhase(t, v1alpha1.RolloutIdle)
}

func (f *recipeFleet) commitDuringAnUpgrade(t *testing.T, recipe func()) {
	const later = "2026.2-p1"
	lab.Run(t, "job-end", "edge-1", "--namespace", recipesNamespace, "--job", "canary-db-expand*", "--clear")
	lab.Run(t, "job-end", "edge-2", "--namespace", recipesNamespace, "--job", "region-db-expand*", "--hold")
	f.changeBoth(t, upgrade)
	lab.WaitFor(t, harness.RolloutTimeout, f.region, harness.Want{Type: v1alpha1.ConditionDatabaseReady, Reason: v1alpha1.ReasonExpandInProgress})
	f.suspend(t)
	f.changeBoth(t, func(c *v1alpha1.Cinder) { c.Spec.Image.Tag = later })
	f.expectHeld(t)
	f.expectNoImage(t, later)
	f.expectCanaryFirst(t, recipe)
}

func (f *recipeFleet) deleteTheRollout(t *testing.T, recipe func()) {
	f.suspend(t)
	f.changeBoth(t, func(c *v1alpha1.Cinder) { c.Spec.Logging = &v1alpha1.LoggingSpec{Debug: new(true)} })
	lab.WaitRollout(t, f.rollout, "holds both changes", func(s *v1alpha1.CinderRolloutStatus) bool { return s.Waiting == 2 })
	lab.Hub.Delete(t, f.rollout)
	for _, c := range f.both() {
		lab.WaitFor(t, harness.ReadyTimeout, c, harness.Want{Type: v1alpha1.ConditionUpToDate, Message: "kubectl cinder rollout forget production"})
	}
	f.expectHeld(t)
	recipe()
	f.waitUpToDate(t)
}

func upgrade(c *v1alpha1.Cinder) { c.Spec.OpenStackRelease, c.Spec.Image.Tag = "2026.2", "2026.2" }

// recipeFleet is the fleet that the page describes.
type recipeFleet struct {
	dir            string
	canary, region *v1alpha1.Cinder
	rollout        *v1alpha1.CinderRollout
	// pods are those of the region at the start of a step.
	pods map[types.UID]bool
}

func newRecipeFleet(t *testing.T) *recipeFleet {
	t.Helper()
	lab.StartOperator(t, "--probe-timeout=30s")
	for name, target := range lab.Targets {
		restoreRegistration(t, name, target)
	}
	registration := &corev1.Secret{Namespace: harness.ClustersNamespace, Name: "edge-1"}
	harness.Change(t, lab.Hub, registration, func(s *corev1.Secret) { s.Labels["stage"] = "canary" })
	t.Cleanup(func() {
		lab.Run(t, "kubectl", harness.HubName, "--", "label", "secret", "edge-1", "-n", harness.ClustersNamespace, "stage-")
	})

	f := &recipeFleet{
		dir: clone(t), rollout: newRecipeRollout("production"),
		canary: harness.Cinder(recipesNamespace, "canary", "edge-1"), region: harness.Cinder(recipesNamespace, "region", "edge-2"),
	}
	lab.Namespace(t, recipesNamespace, lab.Targets["edge-1"], lab.Targets["edge-2"])
	for _, c := range f.both() {
		c.Spec.API = &v1alpha1.APISpec{Deployment: &v1alpha1.DeploymentSpec{Replicas: new(int32(1))}}
		for _, obj := range []client.Object{harness.Backend(c, c.Name+"-nfs"), c} {
			lab.Hub.Create(t, obj)
			t.Cleanup(func() { lab.Remove(t, obj) })
		}
	}
	f.waitUpToDate(t)
	// Another page may have left a rollout of this name.
	lab.Remove(t, f.rollout.DeepCopy())
	lab.Hub.Create(t, f.rollout)
	t.Cleanup(func() { lab.Remove(t, f.rollout) })
	f.waitPhase(t, v1alpha1.RolloutIdle)
	return f
}

func newRecipeRollout(name string) *v1alpha1.CinderRollout {
	return &v1alpha1.CinderRollout{
		Namespace: harness.ClustersNamespace, Name: name,
		Spec: v1alpha1.CinderRolloutSpec{Namespaces: []string{recipesNamespace}, SettleTime: "1s", Waves: []v1alpha1.RolloutWave{
			{Name: "canary", ClusterSelector: &metav1.LabelSelector{MatchLabels: map[string]string{"stage": "canary"}}, Soak: "1s"},
			{Name: "regions"},
		}},
	}
}

func (f *recipeFleet) both() []*v1alpha1.Cinder { return []*v1alpha1.Cinder{f.canary, f.region} }

func (f *recipeFleet) changeBoth(t *testing.T, edit func(*v1alpha1.Cinder)) {
	t.Helper()
	for _, c := range f.both() {
		harness.Change(t, lab.Hub, c, edit)
	}
}

func (f *recipeFleet) changeRollout(t *testing.T, edit func(*v1alpha1.CinderRollout)) {
	t.Helper()
	harness.Change(t, lab.Hub, f.rollout, edit)
}

func (f *recipeFleet) suspend(t *testing.T) {
	t.Helper()
	f.changeRollout(t, func(r *v1alpha1.CinderRollout) {
		metav1.SetMetaDataAnnotation(&r.ObjectMeta, v1alpha1.AnnotationSuspended, "true")
	})
	f.waitPhase(t, v1alpha1.RolloutSuspended)
}

func (f *recipeFleet) waitPhase(t *testing.T, phase v1alpha1.RolloutPhase) {
	t.Helper()
	lab.WaitRollout(t, f.rollout, "is "+string(phase), func(s *v1alpha1.CinderRolloutStatus) bool { return s.Phase == phase })
}

func (f *recipeFleet) waitUpToDate(t *testing.T) {
	t.Helper()
	for _, c := range f.both() {
		lab.WaitFor(t, harness.RolloutTimeout, c, harness.UpToDate(v1alpha1.ReasonUpToDate),
			harness.Want{Type: v1alpha1.ConditionReady, Status: metav1.ConditionTrue}, harness.Want{Type: v1alpha1.ConditionServicesUp, Status: metav1.ConditionTrue})
	}
}

func (f *recipeFleet) regionPods(t *testing.T) map[types.UID]bool {
	t.Helper()
	pods := map[types.UID]bool{}
	for uid := range lab.Targets["edge-2"].ServicePods(t, f.region) {
		pods[uid] = true
	}
	return pods
}

func (f *recipeFleet) expectSamePods(t *testing.T) {
	t.Helper()
	if now := f.regionPods(t); !maps.Equal(now, f.pods) {
		t.Fatalf("the pods of the region were %v, and are %v", f.pods, now)
	}
}

// expectHeld checks that the change of the region waits for longer than the settle time.
func (f *recipeFleet) expectHeld(t *testing.T) {
	t.Helper()
	held := func(context.Context) error {
		lab.Hub.Get(t, client.ObjectKeyFromObject(f.region), f.region)
		if change := f.region.Status.Change; change == nil || change.State != v1alpha1.ChangeWaitingForWave {
			return fmt.Errorf("the change is %+v", change)
		}
		return nil
	}
	harness.Eventually(t, harness.ReadyTimeout, "the change of the region waits", held)
	harness.Consistently(t, 2*time.Second, "the change of the region goes on waiting", held)
}

// expectNoImage checks that no Deployment or Job of the region has an image with the tag.
func (f *recipeFleet) expectNoImage(t *testing.T, tag string) {
	t.Helper()
	deployments, jobs := &appsv1.DeploymentList{}, &batchv1.JobList{}
	for _, list := range []client.ObjectList{deployments, jobs} {
		if err := lab.Targets["edge-2"].Client.List(t.Context(), list, client.InNamespace(recipesNamespace)); err != nil {
			t.Fatal(err)
		}
	}
	images := map[string]string{}
	for _, d := range deployments.Items {
		images["Deployment "+d.Name] = d.Spec.Template.Spec.Containers[0].Image
	}
	for _, job := range jobs.Items {
		if job.Labels[workload.LabelImageCheck] == "" { // the check of an image waits for no wave
			images["Job "+job.Name] = job.Spec.Template.Spec.Containers[0].Image
		}
	}
	for name, image := range images {
		if strings.HasSuffix(image, ":"+tag) {
			t.Errorf("%s has the image %s", name, image)
		}
	}
}

// expectCanaryFirst runs a recipe that lets the waiting changes go. The region must wait until the
// canary has applied its change.
func (f *recipeFleet) expectCanaryFirst(t *testing.T, recipe func()) {
	t.Helper()
	history := harness.Record[*v1alpha1.Cinder](t, lab.Hub, &v1alpha1.CinderList{})
	recipe()
	f.waitUpToDate(t)
	f.waitPhase(t, v1alpha1.RolloutIdle)
	history.Replay(t, func(_ *v1alpha1.Cinder, now map[client.ObjectKey]*v1alpha1.Cinder) error {
		canary, region := now[client.ObjectKeyFromObject(f.canary)], now[client.ObjectKeyFromObject(f.region)]
		if canary == nil || region == nil || region.Status.Change.Waits() {
			return nil
		}
		if change := canary.Status.Change; change == nil || change.State != v1alpha1.ChangeApplied {
			return fmt.Errorf("the change of the region has begun, but that of the canary is %+v", change)
		}
		return nil
	})
}

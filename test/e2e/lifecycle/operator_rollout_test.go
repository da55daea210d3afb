// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"context"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

// updatesAtOnce is the default limit of the rollout operator-update.
const updatesAtOnce = 3

// runningPod is the component of a pod, with the files that it mounts from ConfigMaps, by volume.
type runningPod struct {
	Component string
	Files     map[string]map[string]string
}

// updateRollout is the rollout operator-update, with the pods that ran before it.
type updateRollout struct {
	*operatorUpdate
	rollout *v1alpha1.CinderRollout
	before  map[*v1alpha1.Cinder]map[types.UID]runningPod
}

func operatorUpdateRollout() *v1alpha1.CinderRollout {
	return &v1alpha1.CinderRollout{Namespace: harness.ClustersNamespace, Name: v1alpha1.OperatorUpdateRollout}
}

// holdUpdate updates the operator. New pods of the services hang until the caller releases them.
func (u *operatorUpdate) holdUpdate() (r *updateRollout, release func()) {
	u.Helper()
	r = &updateRollout{operatorUpdate: u, before: map[*v1alpha1.Cinder]map[types.UID]runningPod{}, rollout: operatorUpdateRollout()}
	for _, c := range u.cinders {
		r.before[c] = u.runningPods(c)
	}
	release = u.holdNewPods()
	u.replaceOperator(u.current)
	return r, release
}

// waitForFirstCinder waits until the first Cinder restarts.
func (r *updateRollout) waitForFirstCinder() {
	r.Helper()
	r.waitFor("begins with one Cinder", v1alpha1.RolloutProgressing, v1alpha1.RolloutCounts{Updating: 1, Waiting: 5})
	for _, c := range r.cinders {
		if harness.RolloutState(&r.rollout.Status, c) == v1alpha1.RolloutCinderUpdating {
			r.lab.WaitFor(r, harness.ReadyTimeout, c, harness.UpToDate(v1alpha1.ReasonChangeInProgress))
		}
	}
	r.expectUntouched()
}

// follow takes a held update through a failure to its end. It shortens times, and changes no other
// default.
func (r *updateRollout) follow(release func()) {
	u := r.operatorUpdate
	r.waitForFirstCinder()
	deadline := r.rollout.Spec.ProgressDeadline
	harness.Change(u, u.lab.Hub, r.rollout, func(r *v1alpha1.CinderRollout) { r.Spec.ProgressDeadline = "1s" })
	r.waitFor("stops at the first failure", v1alpha1.RolloutStopped, v1alpha1.RolloutCounts{Failed: 1, Waiting: 5})
	harness.Change(u, u.lab.Hub, r.rollout, func(r *v1alpha1.CinderRollout) { r.Spec.ProgressDeadline, r.Spec.Waves[0].Soak = deadline, "1s" })
	release()

	changed := r.expectUntouched()[0]
	r.before[changed] = u.restartAPI(changed, r.before[changed])
	// The failed Cinder must be healthy again, so that it counts as the first success after the resume.
	for _, c := range u.cinders {
		if harness.RolloutState(&r.rollout.Status, c) == v1alpha1.RolloutCinderFailed {
			u.lab.WaitFor(u, harness.ReadyTimeout, c, harness.UpToDate(v1alpha1.ReasonUpToDate))
			u.lab.WaitReported(u, c)
		}
	}
	u.waitReady()
	r.waitFor("is still stopped", v1alpha1.RolloutStopped, v1alpha1.RolloutCounts{Failed: 1, Waiting: 5})
	r.expectUntouched()

	release = u.holdNewPods()
	u.plugin("rollout", "resume", r.rollout.Name)
	r.waitFor("goes on with a few Cinders", v1alpha1.RolloutProgressing, v1alpha1.RolloutCounts{Updated: 1, Updating: updatesAtOnce, Waiting: 2})
	r.expectUntouched()
	release()
	r.waitFor("ends without a failure", v1alpha1.RolloutIdle, v1alpha1.RolloutCounts{Updated: 6})
	for _, c := range u.cinders {
		u.lab.WaitFor(u, harness.ReadyTimeout, c, harness.UpToDate(v1alpha1.ReasonUpToDate))
		for uid, pod := range u.runningPods(c) {
			if _, old := r.before[c][uid]; old && (c != changed || pod.Component != "api") {
				u.Errorf("the pod %s of Cinder %s has not restarted", pod.Component, c.Name)
			}
		}
	}
	if meta.IsStatusConditionTrue(u.unready.Status.Conditions, v1alpha1.ConditionReady) {
		u.Errorf("Cinder %s is Ready, so the test has no unready Cinder", u.unready.Name)
	}
}

// followRollback waits until the release has restarted all Cinders in a rollout of its own. The
// Cinders must have the status from before the rollback.
func (r *updateRollout) followRollback() {
	r.Helper()
	for _, c := range r.cinders {
		undone := c.Status.OperatorUpdate.ID
		harness.Eventually(r, harness.RolloutTimeout, "the rollback of Cinder "+c.Name, harness.Seldom(func(context.Context) error {
			r.lab.Hub.Get(r, client.ObjectKeyFromObject(c), c)
			if update := c.Status.OperatorUpdate; update == nil || update.ID == undone || update.State != v1alpha1.ChangeApplied {
				return fmt.Errorf("the update is %+v", update)
			}
			return nil
		}))
	}
	r.waitFor("ends the rollback without a failure", v1alpha1.RolloutIdle, v1alpha1.RolloutCounts{Updated: 6})
}

// abandonRollout rolls the operator back while the first Cinder hangs. The others keep their pods.
func (u *operatorUpdate) abandonRollout() {
	r, release := u.holdUpdate()
	r.waitForFirstCinder()
	u.rollBack()
	release()
	u.waitForReconciliation()
	r.expectUntouched()
}

func (r *updateRollout) waitFor(what string, phase v1alpha1.RolloutPhase, counts v1alpha1.RolloutCounts) {
	r.Helper()
	r.Logf("the rollout %s", what)
	r.lab.WaitRollout(r, r.rollout, what, func(s *v1alpha1.CinderRolloutStatus) bool { return s.Phase == phase && s.RolloutCounts == counts })
}

// expectUntouched checks the Cinders that waited in the last status, and returns the Ready ones.
func (r *updateRollout) expectUntouched() (ready []*v1alpha1.Cinder) {
	r.Helper()
	for _, c := range r.cinders {
		if harness.RolloutState(&r.rollout.Status, c) != v1alpha1.RolloutCinderWaiting {
			continue
		}
		r.expectSamePods(c)
		if c != r.unready {
			r.lab.WaitReady(r, harness.ReadyTimeout, c)
			ready = append(ready, c)
		}
	}
	return ready
}

// expectSamePods checks that the Cinders have the pods from before the update, with the same files.
func (r *updateRollout) expectSamePods(cinders ...*v1alpha1.Cinder) {
	r.Helper()
	for _, c := range cinders {
		if diff := cmp.Diff(r.before[c], r.runningPods(c)); diff != "" {
			r.Fatalf("the pods of Cinder %s changed, although no update was released for it (-before +now):\n%s", c.Name, diff)
		}
	}
}

// oneAndThenAFew checks one moment of an update.
func oneAndThenAFew(_ *v1alpha1.Cinder, all map[client.ObjectKey]*v1alpha1.Cinder) error {
	limit, updating := 1, []string(nil)
	for _, c := range all {
		switch update := c.Status.OperatorUpdate; {
		case update == nil:
		case update.State == v1alpha1.ChangeApplied:
			limit = updatesAtOnce
		case update.State == v1alpha1.ChangeInProgress:
			updating = append(updating, c.Name)
		}
	}
	if len(updating) > limit {
		return fmt.Errorf("%v restart at once, want at most %d", updating, limit)
	}
	return nil
}

// holdNewPods keeps the new pods of all services from starting.
func (u *operatorUpdate) holdNewPods() (release func()) {
	u.Helper()
	services := servicePodsIn(updateNamespace)
	onHub, onEdge := u.lab.Hub.HoldNewPods(u, services), u.edge.HoldNewPods(u, services)
	return func() {
		onHub()
		onEdge()
	}
}

// servicePodsIn returns a CEL expression that is true for the pods of the services in a namespace.
func servicePodsIn(namespace string) string {
	return fmt.Sprintf(`request.namespace == %q && 'pod-template-hash' in object.metadata.labels &&
		object.metadata.labels['app.kubernetes.io/component'] != 'reporter'`, namespace)
}

func (u *operatorUpdate) runningPods(c *v1alpha1.Cinder) map[types.UID]runningPod {
	u.Helper()
	cluster, out := u.clusterOf(c), map[types.UID]runningPod{}
	for uid, pod := range cluster.ServicePods(u, c) {
		out[uid] = runningPod{pod.Labels["app.kubernetes.io/component"], map[string]map[string]string{}}
		for _, volume := range pod.Spec.Volumes {
			if volume.ConfigMap != nil {
				files := &corev1.ConfigMap{}
				cluster.Get(u, client.ObjectKey{Namespace: pod.Namespace, Name: volume.ConfigMap.Name}, files)
				if items := volume.ConfigMap.Items; len(items) > 0 {
					// The ConfigMap with the scripts also has those of other operators, which the pod does not see.
					maps.DeleteFunc(files.Data, func(key, _ string) bool {
						return !slices.ContainsFunc(items, func(item corev1.KeyToPath) bool { return item.Key == key })
					})
				}
				out[uid].Files[volume.Name] = files.Data
			}
		}
	}
	return out
}

// restartAPI changes a field that restarts only the API, and returns the pods after that.
func (u *operatorUpdate) restartAPI(c *v1alpha1.Cinder, before map[types.UID]runningPod) (now map[types.UID]runningPod) {
	u.Helper()
	harness.Change(u, u.lab.Hub, c, func(c *v1alpha1.Cinder) {
		c.Spec.API = &v1alpha1.APISpec{UWSGI: &v1alpha1.UWSGISpec{Threads: new(int32(7))}}
	})
	harness.Eventually(u, harness.ReadyTimeout, "the change of Cinder "+c.Name, harness.Seldom(func(context.Context) error {
		u.lab.Hub.Get(u, client.ObjectKeyFromObject(c), c)
		// The status may still show an earlier change.
		if c.Status.ObservedGeneration != c.Generation || c.Status.Change == nil || c.Status.Change.State != v1alpha1.ChangeApplied {
			return fmt.Errorf("the change is %+v", c.Status.Change)
		}
		return nil
	}))
	now = u.runningPods(c)
	for uid, pod := range before {
		if _, runs := now[uid]; runs == (pod.Component == "api") {
			u.Errorf("after a change of the API of Cinder %s, the pod %s runs: %t", c.Name, pod.Component, runs)
		}
	}
	return now
}

// plugin builds kubectl cinder, and runs it on the hub.
func (u *operatorUpdate) plugin(args ...string) {
	u.Helper()
	program := filepath.Join(u.TempDir(), "kubectl-cinder")
	for _, command := range [][]string{{"go", "build", "-ldflags=-w", "-o", program, "./cmd/kubectl-cinder"}, append([]string{program}, args...)} {
		cmd := exec.CommandContext(u.Context(), command[0], command[1:]...)
		cmd.Dir, cmd.Env = u.lab.Root(), append(os.Environ(), "CGO_ENABLED=0", "KUBECONFIG="+u.lab.Hub.Kubeconfig)
		if out, err := cmd.CombinedOutput(); err != nil {
			u.Fatalf("%v: %v\n%s", command, err, out)
		}
	}
}

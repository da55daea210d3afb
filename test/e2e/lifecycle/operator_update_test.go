// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/projection"
	"c5c3.io/cinder-operator/test/testutil/harness"
)

const (
	// operatorName is the name of the operator's program, chart and Deployment.
	operatorName = "cinder-operator"
	accessChart  = "target-cluster-access"

	updateNamespace = "openstack"
)

// operatorUpdate is a fleet on a lab of its own, because the charts install the CRDs.
type operatorUpdate struct {
	*testing.T
	lab  *harness.Lab
	edge *harness.Cluster
	// name and release are the name and the folder of the release. current is the program of this tree.
	name, release, current string
	running                *harness.Operator

	cinders []*v1alpha1.Cinder
	// unready is one of the Cinders of deploy. Its API fails from the start.
	unready *v1alpha1.Cinder
	// all contains the other Cinders, and all backends.
	all []client.Object
	// mayRestart is true if the changelog announces restarts since the release.
	mayRestart bool
}

// The update starts from the newest release. With CINDER_SOAK, it starts from each release.
// Only the newest release is a way back.
func TestOperator_UpdatesFromTheRelease(t *testing.T) {
	names := releases(t)
	newest := names[len(names)-1]
	if !harness.Soak() {
		names = []string{newest}
	}
	for _, name := range names {
		t.Run(name, func(t *testing.T) {
			t.Run("a fleet is updated", func(t *testing.T) { startRelease(t, name).updateFleet(name == newest) })
			if knowsRollouts(name) {
				t.Run("a waiting change and a stopped rollout are kept", func(t *testing.T) { startRelease(t, name).updateWithWaitingChanges() })
			}
		})
	}
}

// knowsRollouts reports whether a release has maintenance windows and CinderRollouts.
func knowsRollouts(release string) bool { return release != "v0.1.0" && release != "f76e17a" }

// startRelease starts a lab on which the operator of a release runs, with one target.
func startRelease(t *testing.T, name string) *operatorUpdate {
	u := &operatorUpdate{
		T: t, name: name, release: released(t, name), mayRestart: len(announcedRestarts(t, name)) > 0,
		lab: harness.Start(t, harness.Options{Targets: 1, Bare: true}),
	}
	u.edge = u.lab.Targets[target]
	u.installRelease(filepath.Join(u.release, "source", "charts"))
	u.lab.Namespace(t, updateNamespace, u.lab.Hub, u.edge)
	u.current = u.lab.UseOperator(filepath.Join(u.release, operatorName))
	u.running = u.startOperator()
	u.lab.Register(t, target, u.edge, func(s *corev1.Secret) {
		s.Data[v1alpha1.RegistrationKeyNamespaces] = []byte(updateNamespace)
		// In 0.5.0, a registration needs no list. Its Cinders must stay served.
		if name == "v0.5.0" {
			delete(s.Data, v1alpha1.RegistrationKeyAllowedNamespaces)
		}
	})
	return u
}

// updateFleet updates a fleet to this tree, and can roll it back. If the update restarts pods,
// it also rolls back a second update that has only begun.
func (u *operatorUpdate) updateFleet(rollBack bool) {
	u.deploy()
	before := u.state()

	u.updateCharts()
	history := harness.Record[*v1alpha1.Cinder](u, u.lab.Hub, &v1alpha1.CinderList{})
	r, release := u.holdUpdate()
	restarts := u.restartsServices()
	if restarts {
		r.follow(release)
		history.Replay(u, oneAndThenAFew)
	} else {
		release()
	}
	u.waitForReconciliation()
	for _, cinder := range u.cinders {
		u.lab.WaitReported(u, cinder)
		code := client.ObjectKey{Namespace: cinder.Namespace, Name: cinder.Name + "-reporter"}
		if err := u.clusterOf(cinder).Client.Get(u.Context(), code, &corev1.ConfigMap{}); !apierrors.IsNotFound(err) {
			u.Errorf("the old ConfigMap %s is not deleted: %v", code, err)
		}
	}
	u.expectState(before)
	if !restarts {
		r.expectSamePods(u.cinders...)
	}
	if !rollBack {
		return
	}

	u.rollBack()
	if restarts {
		r.followRollback()
	}
	u.waitForReconciliation()
	u.expectState(before)
	if !restarts {
		r.expectSamePods(u.cinders...)
		return
	}
	u.updateCharts()
	u.abandonRollout()
}

func (u *operatorUpdate) replaceOperator(binary string) {
	u.Helper()
	u.lab.UseOperator(binary)
	// As in a rollout, the new operator waits for the lease of the old one.
	next := u.startOperator()
	u.running.Stop(u)
	u.running = next
}

func (u *operatorUpdate) rollBack() {
	u.Helper()
	u.Log("roll back")
	u.helm(u.lab.Hub, "rollback", operatorName, "--wait", "--timeout", "2m")
	u.replaceOperator(filepath.Join(u.release, operatorName))
}

// restartsServices reports whether the new operator has other pod templates than the release. The
// changelog cannot tell: it may announce restarts that this fleet does not need.
func (u *operatorUpdate) restartsServices() bool {
	u.Helper()
	c := u.cinders[0]
	u.waitForPass(c)
	update := c.Status.OperatorUpdate
	if update != nil && !u.mayRestart {
		u.Fatalf("the update restarts %v; name these pods in CHANGELOG.md, under Unreleased, Restarts", update.Restarts)
	}
	u.Logf("the update restarts services: %t", update != nil)
	return update != nil
}

// waitForPass waits until the running operator has compared all pod templates of a Cinder with its own.
func (u *operatorUpdate) waitForPass(c *v1alpha1.Cinder) {
	u.Helper()
	// Without a record of the applied specs, a change of any field restarts the pods at once.
	harness.Eventually(u, harness.ReadyTimeout, "the record of Cinder "+c.Name, harness.Seldom(func(context.Context) error {
		if u.lab.Hub.Get(u, client.ObjectKeyFromObject(c), c); c.Status.AppliedRevision == "" {
			return errors.New("the status has no applied revision")
		}
		return nil
	}))
	u.changeRetention(c)
	harness.Eventually(u, harness.ReadyTimeout, "a pass over Cinder "+c.Name, harness.Seldom(func(context.Context) error {
		u.lab.Hub.Get(u, client.ObjectKeyFromObject(c), c)
		for _, typ := range []string{
			v1alpha1.ConditionSchedulerReady, v1alpha1.ConditionVolumeServicesReady, v1alpha1.ConditionBackupServiceReady, v1alpha1.ConditionDeploymentReady,
		} {
			if condition := meta.FindStatusCondition(c.Status.Conditions, typ); condition == nil || condition.ObservedGeneration != c.Generation {
				return fmt.Errorf("%s is %+v at generation %d", typ, condition, c.Generation)
			}
		}
		return nil
	}))
}

func (u *operatorUpdate) expectState(before map[string]string) {
	u.Helper()
	harness.Consistently(u, 3*time.Second, "the children stay", func(context.Context) error {
		now := u.state()
		for what, was := range before {
			if now[what] != was {
				return fmt.Errorf("%s was %s, and is %q", what, was, now[what])
			}
		}
		return nil
	})
}

// installRelease installs the charts of the release.
func (u *operatorUpdate) installRelease(charts string) {
	u.Helper()
	u.helm(u.lab.Hub, "install", operatorName, filepath.Join(charts, operatorName), "--create-namespace", "--wait", "--timeout", "2m")
	u.helm(u.edge, "install", accessChart, filepath.Join(charts, accessChart), "--create-namespace")
	for _, c := range []*harness.Cluster{u.lab.Hub, u.edge} {
		if err := c.MakeAccount(); err != nil {
			u.Fatal(err)
		}
	}
}

// updateCharts follows the steps of docs/change/update-the-operator.md.
func (u *operatorUpdate) updateCharts() {
	u.Helper()
	u.Log("update")
	crds := filepath.Join(u.TempDir(), "crds.yaml")
	if err := os.WriteFile(crds, []byte(u.lab.Hub.Helm(u, "show", "crds", u.lab.Chart(operatorName))), 0o600); err != nil {
		u.Fatal(err)
	}
	u.lab.Run(u, "kubectl", "--", "apply", "--server-side", "--force-conflicts", "-f", crds)
	u.helm(u.lab.Hub, "upgrade", operatorName, u.lab.Chart(operatorName), "--wait", "--timeout", "2m", "--reset-then-reuse-values")
	u.helm(u.edge, "upgrade", accessChart, u.lab.Chart(accessChart), "--reset-then-reuse-values")
	u.lab.PoliciesAnswer(u)
}

func (u *operatorUpdate) helm(c *harness.Cluster, args ...string) {
	u.Helper()
	c.Helm(u, append(args, "--namespace", harness.SystemNamespace)...)
}

// startOperator starts the operator with the flags of the installed Deployment. Only the addresses
// differ, because the process runs outside the cluster.
func (u *operatorUpdate) startOperator() *harness.Operator {
	u.Helper()
	deployment := &appsv1.Deployment{}
	u.lab.Hub.Get(u, client.ObjectKey{Namespace: harness.SystemNamespace, Name: operatorName}, deployment)
	args := slices.DeleteFunc(deployment.Spec.Template.Spec.Containers[0].Args, func(arg string) bool {
		return strings.Contains(arg, "-bind-address=")
	})
	return u.lab.StartBehindService(u, append(args, "--leader-election-namespace", harness.SystemNamespace)...)
}

// deploy creates three Cinders on the hub and three on the target, each with its backends, and waits
// until they are Ready.
func (u *operatorUpdate) deploy() {
	u.Helper()
	const cephKey = "ceph-client-cinder"
	u.lab.Run(u, "health", target, "--pods", "app.kubernetes.io/instance=broken,app.kubernetes.io/component=api", "503")
	u.unready = harness.Cinder(updateNamespace, "broken", target)
	u.cinders = []*v1alpha1.Cinder{
		harness.Cinder(updateNamespace, "hub-a", ""), harness.Cinder(updateNamespace, "edge-a", target),
		harness.Cinder(updateNamespace, "hub-b", ""), harness.Cinder(updateNamespace, "edge-b", target),
		harness.Cinder(updateNamespace, "hub-c", ""), u.unready,
	}
	for _, cinder := range u.cinders {
		nfs, backup := u.deployWithKeystone(cinder)
		if u.all = append(u.all, nfs, backup); cinder != u.unready {
			u.all = append(u.all, cinder)
		}
	}
	for _, cinder := range u.cinders[:2] {
		u.clusterOf(cinder).Ensure(u, &corev1.Secret{
			Namespace: updateNamespace, Name: cephKey, StringData: map[string]string{"userKey": "ZGVtb25zdHJhdGlvbg=="},
		})
		rbd := harness.Backend(cinder, cinder.Name+"-rbd")
		rbd.Spec.Type, rbd.Spec.NFS = v1alpha1.CinderBackendTypeRBD, nil
		rbd.Spec.RBD = &v1alpha1.RBDBackendSpec{
			Pool: "volumes", User: "cinder", Monitors: []v1alpha1.CephHost{"192.0.2.11"}, Networks: []v1alpha1.CIDR{"192.0.2.0/24"},
			KeySecretRef: v1alpha1.SecretNameRefSpec{Name: cephKey}}
		u.lab.Hub.Create(u, rbd)
		u.all = append(u.all, rbd)
	}
	u.waitReady()
}

// deployWithKeystone creates a Cinder with its backends. Without Keystone, its update would wait for a decision.
func (u *operatorUpdate) deployWithKeystone(c *v1alpha1.Cinder) (*v1alpha1.CinderBackend, *v1alpha1.CinderBackupBackend) {
	u.Helper()
	const secret = "cinder-keystone"
	u.clusterOf(c).Ensure(u, &corev1.Secret{Namespace: c.Namespace, Name: secret, StringData: map[string]string{"password": "demonstration"}})
	c.Spec.KeystoneEndpoint = "https://keystone.example.org/v3"
	c.Spec.ServiceUser = &v1alpha1.ServiceUserSpec{SecretRef: v1alpha1.SecretRefSpec{Name: secret}}
	return u.lab.Deploy(u, c)
}

func (u *operatorUpdate) clusterOf(c *v1alpha1.Cinder) *harness.Cluster {
	if c.Spec.TargetClusterRef == nil {
		return u.lab.Hub
	}
	return u.edge
}

// waitReady waits until all resources are as ready as they can be.
func (u *operatorUpdate) waitReady() {
	u.Helper()
	for _, obj := range u.all {
		u.lab.WaitReady(u, harness.ReadyTimeout, obj)
	}
	harness.Eventually(u, harness.ReadyTimeout, "all but the API of Cinder "+u.unready.Name+" is ready", harness.Seldom(func(context.Context) error {
		u.lab.Hub.Get(u, client.ObjectKeyFromObject(u.unready), u.unready)
		for _, typ := range v1alpha1.CinderSubConditions() {
			c := meta.FindStatusCondition(u.unready.Status.Conditions, typ)
			if c == nil || c.ObservedGeneration != u.unready.Generation || (c.Status == metav1.ConditionTrue) == (typ == v1alpha1.ConditionCinderAPIReady) {
				return fmt.Errorf("%s is %+v", typ, c)
			}
		}
		return nil
	}))
}

// waitForReconciliation changes each Cinder, and waits until the operator has applied the change.
func (u *operatorUpdate) waitForReconciliation() {
	u.Helper()
	for _, cinder := range u.cinders {
		u.changeRetention(cinder)
	}
	u.waitReady()
}

// changeRetention changes a field that restarts no pods, and that never waits.
func (u *operatorUpdate) changeRetention(cinder *v1alpha1.Cinder) {
	u.Helper()
	harness.Change(u, u.lab.Hub, cinder, func(c *v1alpha1.Cinder) {
		days := int32(30)
		if c.Spec.DBPurge != nil {
			days = ptr.Deref(c.Spec.DBPurge.RetentionDays, days)
		}
		c.Spec.DBPurge = &v1alpha1.DBPurgeSpec{RetentionDays: new(days + 1)}
	})
}

// state returns the values that an update must not change: the UIDs of all children and pods, the
// generation of each Deployment, and the status and transition time of each condition. If the
// changelog announces restarts, it returns only the UIDs of the children.
func (u *operatorUpdate) state() map[string]string {
	u.Helper()
	out := map[string]string{}
	for _, cluster := range []*harness.Cluster{u.lab.Hub, u.edge} {
		for _, list := range append(harness.ChildLists(), &corev1.PodList{}) {
			if err := cluster.Client.List(u.Context(), list, client.InNamespace(updateNamespace)); err != nil {
				u.Fatal(err)
			}
			err := meta.EachListItem(list, func(o runtime.Object) error {
				if key, value := stableState(o, u.mayRestart); value != "" {
					out[key+" on "+cluster.Name] = value
				}
				return nil
			})
			if err != nil {
				u.Fatal(err)
			}
		}
	}
	if u.mayRestart {
		return out
	}
	for _, obj := range u.all {
		u.lab.Hub.Get(u, client.ObjectKeyFromObject(obj), obj)
		for _, c := range harness.Conditions(obj) {
			out[fmt.Sprintf("condition %s of %T %s", c.Type, obj, obj.GetName())] = fmt.Sprintf("%s since %s", c.Status, c.LastTransitionTime)
		}
	}
	return out
}

// stableState returns the part of an object that an update must not change. It returns nothing for
// Jobs and their pods, because the operator can create and delete them at any time.
func stableState(o runtime.Object, restarts bool) (key, value string) {
	obj, ok := o.(client.Object)
	if !ok {
		return "", ""
	}
	key, value = fmt.Sprintf("%T %s", obj, obj.GetName()), "UID "+string(obj.GetUID())
	switch obj := obj.(type) {
	case *batchv1.Job:
		return "", ""
	case *corev1.ConfigMap:
		// New pods may mount other revisions, and the operator prunes the old ones. Up to f76e17a, the scripts are no revision.
		// Up to 0.2.0, the reporter has a ConfigMap of its own.
		old := strings.HasSuffix(obj.Name, "-scripts") || strings.HasSuffix(obj.Name, "-reporter")
		if restarts && (obj.Labels[projection.LabelRevisionBase] != "" || old) {
			return "", ""
		}
	case *corev1.Pod:
		if restarts || metav1.GetControllerOf(obj).Kind == "Job" {
			return "", ""
		}
	case *appsv1.Deployment:
		if !restarts {
			value += fmt.Sprintf(", generation %d", obj.Generation)
		}
	}
	return key, value
}

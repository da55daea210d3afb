// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

func TestDBSync_FailureStopsThePassUntilTheJobIsDeleted(t *testing.T) {
	t.Parallel()
	f := onTarget(t)
	f.register("edge")
	f.secrets()
	f.cinder()
	job := f.endJob("cinder-db-sync", false)
	if err := contains(f.awaitCondition(v1alpha1.ConditionDatabaseReady, metav1.ConditionFalse, v1alpha1.ReasonDBSyncFailed), "cinder-db-sync", "too many pods failed"); err != nil {
		t.Error(err)
	}
	f.awaitEvent("DBSyncFailed")
	if got := f.get().Annotations["cinder.c5c3.io/last-db-sync-job-uid"]; got != string(job.UID) {
		t.Errorf("the remembered Job is %q, want %q", got, job.UID)
	}
	err := f.children.Get(t.Context(), client.ObjectKey{Namespace: f.ns, Name: "cinder-scheduler"}, &appsv1.Deployment{})
	if !apierrors.IsNotFound(err) {
		t.Errorf("the pass went on after a failed migration: %v", err)
	}

	if err := f.children.Delete(t.Context(), job, client.PropagationPolicy(metav1.DeletePropagationBackground)); err != nil {
		t.Fatal(err)
	}
	f.awaitNewJob("cinder-db-sync", job.UID)
	f.endJob("cinder-db-sync", true)
	f.awaitCondition(v1alpha1.ConditionDatabaseReady, metav1.ConditionTrue, v1alpha1.ReasonDatabaseSynced)
	f.awaitEvent("DatabaseSynced")

	labels := map[string]float64{"succeeded": 1, "failed": 1}
	for result, want := range labels {
		if got := f.counter("cinder_operator_db_sync_total", "result", result); got != want {
			t.Errorf("db_sync_total{result=%q} is %v, want %v", result, got, want)
		}
	}
	f.removeCinder()
	testenv.Eventually(f, "no series of the Cinder", func(context.Context) error {
		if got := f.counter("cinder_operator_db_sync_total", "result", "succeeded"); got != 0 {
			return fmt.Errorf("db_sync_total is still %v", got)
		}
		return nil
	})
}

func (f *fixture) awaitNewJob(name string, former types.UID) {
	f.Helper()
	testenv.Eventually(f, "a new Job "+name, func(ctx context.Context) error {
		var job batchv1.Job
		if err := f.children.Get(ctx, client.ObjectKey{Namespace: f.ns, Name: name}, &job); err != nil {
			return err
		}
		if job.UID == former {
			return fmt.Errorf("the Job is still %s", former)
		}
		return nil
	})
}

// counter returns one metric of the test's Cinder, or zero if it does not exist.
func (f *fixture) counter(name, label, value string) float64 {
	f.Helper()
	families, err := suite.metrics.Gather()
	if err != nil {
		f.Fatal(err)
	}
	for _, family := range families {
		if family.GetName() != name {
			continue
		}
		for _, m := range family.GetMetric() {
			have := map[string]string{}
			for _, l := range m.GetLabel() {
				have[l.GetName()] = l.GetValue()
			}
			if have["namespace"] == f.ns && have[label] == value {
				return m.GetCounter().GetValue() + m.GetGauge().GetValue()
			}
		}
	}
	return 0
}

func TestDBSync_RunsForANewImageBeforeTheRollout(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.install()
	var job batchv1.Job
	f.awaitChild(&job, "cinder-db-sync")
	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.Image.Tag = "2026.1-p1" })
	f.awaitNewJob("cinder-db-sync", job.UID)
	f.awaitCondition(v1alpha1.ConditionDatabaseReady, metav1.ConditionFalse, v1alpha1.ReasonDBSyncInProgress)
	var scheduler appsv1.Deployment
	f.awaitChild(&scheduler, "cinder-scheduler")
	if got := scheduler.Spec.Template.Spec.Containers[0].Image; got != "registry.example.org/cinder:2026.1" {
		t.Errorf("the scheduler rolled to %s before the migration", got)
	}
	f.endJob("cinder-db-sync", true)
	f.awaitReady()
}

func TestHealthCondition_NamesTheFault(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.install()
	status := func(code int, message string) clusters.ServiceResponse {
		return clusters.ServiceResponse{StatusCode: code, FromProxy: true, Body: fmt.Appendf(nil, `{"kind":"Status","status":"Failure","message":%q,"code":%d}`, message, code)}
	}
	for _, c := range []struct {
		says   string
		answer clusters.ServiceResponse
		reason string
	}{
		{"another status", unhealthy(http.StatusServiceUnavailable), v1alpha1.ReasonAPIUnhealthy},
		{"no endpoints", status(503, `no endpoints available for service "cinder"`), v1alpha1.ReasonEndpointNotReady},
		{"a Service that is gone", status(404, `services "cinder" not found`), v1alpha1.ReasonHealthCheckFailed},
		{"endpoints not written yet", status(404, `endpoints "cinder" not found`), v1alpha1.ReasonEndpointNotReady},
		{"a refused connection", status(503, "error trying to reach service: dial tcp 10.0.0.1:8776: connect: connection refused"), v1alpha1.ReasonConnectionFailed},
		{"a silent pod", status(504, "error trying to reach service: context deadline exceeded"), v1alpha1.ReasonHealthCheckTimeout},
		{"a forbidden proxy", status(403, "services \"cinder\" is forbidden"), v1alpha1.ReasonHealthCheckFailed},
	} {
		suite.health.set(f.ns, c.answer)
		f.awaitCondition(v1alpha1.ConditionCinderAPIReady, metav1.ConditionFalse, c.reason)
	}
	f.awaitMessage(v1alpha1.ConditionCinderAPIReady,
		`the operator's account lacks the permission "get services/proxy" for the health probe; apply the roles of this operator version again on the hub`)
	suite.health.set(f.ns, clusters.ServiceResponse{StatusCode: http.StatusUnauthorized, FromProxy: true})
	f.awaitMessage(v1alpha1.ConditionCinderAPIReady, "the cluster's API server answers 401 to the health probe; renew the credential of the operator's account on the hub")
	suite.health.set(f.ns, clusters.ServiceResponse{StatusCode: http.StatusOK})
	f.awaitCondition(v1alpha1.ConditionReady, metav1.ConditionTrue, v1alpha1.ReasonAllReady)
}

func TestChildren_DriftIsRepairedAndForeignObjectsAreRefused(t *testing.T) {
	t.Parallel()
	f := onTarget(t)
	f.register("edge")
	f.create(f.children, &corev1.Service{
		Name: "cinder", Namespace: f.ns,
		Spec: corev1.ServiceSpec{Ports: []corev1.ServicePort{{Port: 1}}},
	})
	f.secrets()
	f.cinder()
	f.endJob("cinder-db-sync", true)
	if err := contains(f.awaitCondition(v1alpha1.ConditionDeploymentReady, metav1.ConditionUnknown, v1alpha1.ReasonReconcileError), "Service "+f.ns+"/cinder"); err != nil {
		t.Error(err)
	}

	var scheduler appsv1.Deployment
	f.awaitChild(&scheduler, "cinder-scheduler")
	if err := f.children.Delete(t.Context(), &scheduler); err != nil {
		t.Fatal(err)
	}
	testenv.Eventually(f, "another scheduler Deployment", func(context.Context) error {
		var d appsv1.Deployment
		f.awaitChild(&d, "cinder-scheduler")
		if d.UID == scheduler.UID || d.DeletionTimestamp != nil {
			return fmt.Errorf("the Deployment is still %s", d.UID)
		}
		return nil
	})
}

func TestDetachedBackend_LosesItsVolumeService(t *testing.T) {
	t.Parallel()
	f := onHub(t)
	f.install()
	second := f.backend("nfs-c")
	f.awaitChild(&appsv1.Deployment{}, "cinder-volume-nfs-c")
	f.awaitReady()

	// If credentials cannot be read, the children remain unchanged.
	f.sayCredentials(second, &second.Status.Conditions, metav1.ConditionFalse, v1alpha1.ReasonTargetClusterUnavailable)
	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.GlanceEndpoint = "https://glance.example.org" })
	f.awaitCurrent(v1alpha1.ConditionDeploymentReady)
	var held appsv1.Deployment
	f.awaitChild(&held, "cinder-volume-nfs-c")

	// The children also remain if credentials are missing, because the backend has volumes.
	f.sayCredentials(second, &second.Status.Conditions, metav1.ConditionFalse, v1alpha1.ReasonWaitingForCredentials)
	f.awaitSays(v1alpha1.ConditionBackendsReady, metav1.ConditionFalse, v1alpha1.ReasonWaitingForBackends, "nfs-c (by the test) and keeps its last configuration")
	f.update(func(cr *v1alpha1.Cinder) { cr.Spec.GlanceEndpoint = "https://images.example.org" })
	f.awaitCurrent(v1alpha1.ConditionVolumeServicesReady)
	if now := f.deployment("cinder-volume-nfs-c"); now.UID != held.UID || now.Generation == held.Generation {
		t.Errorf("the volume service has generation %d, want one after %d: it follows the spec", now.Generation, held.Generation)
	}

	if err := suite.hub.Delete(t.Context(), second); err != nil {
		t.Fatal(err)
	}
	f.collect("cinder-volume-nfs-c")
	f.awaitNoRevision("cinder-backend-nfs-c-")
	if s := f.get().Status.VolumeServices; len(s) != 1 {
		t.Errorf("volume services are %v", s)
	}
	f.awaitCondition(v1alpha1.ConditionBackendsReady, metav1.ConditionTrue, v1alpha1.ReasonAllBackendsProjected)
}

// awaitCurrent completes the rollouts until a condition is True for the current generation.
func (f *fixture) awaitCurrent(typ string) {
	f.Helper()
	f.rollUntil(func(cr *v1alpha1.Cinder) error {
		if c := meta.FindStatusCondition(cr.Status.Conditions, typ); c == nil || c.Status != metav1.ConditionTrue || c.ObservedGeneration != cr.Generation {
			return fmt.Errorf("%s is not True for generation %d: %s", typ, cr.Generation, conditionsText(cr.Status.Conditions))
		}
		return nil
	})
}

// endNextJob ends a Job that is still running.
func (f *fixture) endNextJob(name string) {
	f.Helper()
	f.endNextJobAt(name, time.Now())
}

func (f *fixture) endNextJobAt(name string, end time.Time) {
	f.Helper()
	testenv.Eventually(f, "a running Job "+name, func(context.Context) error {
		var job batchv1.Job
		f.awaitChild(&job, name)
		if len(job.Status.Conditions) > 0 {
			return fmt.Errorf("the Job %s has ended", job.UID)
		}
		return nil
	})
	f.endJobAt(name, true, metav1.NewTime(end))
}

// awaitGone waits until only the API server's own finalizers hold an object, because no garbage
// collector runs here.
func (f *fixture) awaitGone(obj client.Object, name string) {
	f.Helper()
	testenv.Eventually(f, fmt.Sprintf("%T %s to go", obj, name), func(ctx context.Context) error {
		err := f.children.Get(ctx, client.ObjectKey{Namespace: f.ns, Name: name}, obj)
		if err == nil && obj.GetDeletionTimestamp() == nil {
			return errors.New("it is still there")
		}
		return client.IgnoreNotFound(err)
	})
}

func (f *fixture) awaitNoRevision(prefix string) {
	f.Helper()
	testenv.Eventually(f, "no Secret "+prefix, func(ctx context.Context) error {
		var list corev1.SecretList
		if err := f.children.List(ctx, &list, client.InNamespace(f.ns)); err != nil {
			return err
		}
		for _, s := range list.Items {
			if contains(s.Name, prefix) == nil {
				return fmt.Errorf("Secret %s is left", s.Name)
			}
		}
		return nil
	})
}

// passes waits until three more passes have ended.
func (f *fixture) passes() {
	f.Helper()
	before := suite.health.begun(f.ns)
	testenv.Eventually(f, "three more passes", func(context.Context) error {
		if more := suite.health.begun(f.ns) - before; more < 4 {
			return fmt.Errorf("%d passes have begun", more)
		}
		return nil
	})
}

// A pass follows every second here. None of them may write anything.
func TestUnchangedCinder_CausesNoWrites(t *testing.T) {
	t.Parallel()
	f := onTarget(t)
	f.register("edge")
	f.report()
	f.install()
	f.awaitServices("Up Up (100Gi 40) Up")
	versions := func() map[string]string {
		children, err := f.ownedIn(t.Context(), f.children)
		if err != nil {
			t.Fatal(err)
		}
		out := map[string]string{"Cinder": f.get().ResourceVersion}
		for _, child := range children {
			out[fmt.Sprintf("%T %s", child, child.GetName())] = child.GetResourceVersion()
		}
		return out
	}
	before := versions()
	f.passes()
	after := versions()
	for name, was := range before {
		if after[name] != was {
			t.Errorf("%s went from version %s to %q", name, was, after[name])
		}
	}
}

// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	eventsv1 "k8s.io/api/events/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/clusters"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

const (
	cinderName = "cinder"
)

var namespaces atomic.Int64

// fixture is the namespace of one test, on the hub and on the cluster of the children.
type fixture struct {
	*testing.T
	ns string
	// target is the registered name; it is empty for children on the hub.
	target   string
	children client.Client
	// hub holds the Cinder.
	hub client.Client
}

func onHub(t *testing.T) *fixture {
	t.Helper()
	f := newFixture(t)
	f.children = suite.hub
	return f
}

func onTarget(t *testing.T) *fixture {
	t.Helper()
	f := newFixture(t)
	f.target, f.children = "edge-"+f.ns, suite.edge
	f.create(suite.edge, namespace(f.ns))
	return f
}

// onFull returns a fixture on a target that serves the APIs of all other operators.
func onFull(t *testing.T) *fixture {
	t.Helper()
	f := newFixture(t)
	f.target, f.children = "full-"+f.ns, suite.full
	f.create(suite.full, namespace(f.ns))
	f.register("full")
	return f
}

func newFixture(t *testing.T) *fixture {
	t.Helper()
	f := &fixture{T: t, ns: fmt.Sprintf("test-%d", namespaces.Add(1)), hub: suite.hub}
	f.create(suite.hub, namespace(f.ns))
	return f
}

func namespace(name string) *corev1.Namespace {
	return &corev1.Namespace{Name: name}
}

func (f *fixture) create(c client.Client, obj client.Object) {
	f.Helper()
	if err := c.Create(f.Context(), obj); err != nil {
		f.Fatalf("create %T %s: %v", obj, obj.GetName(), err)
	}
}

// register registers the cluster of the given kubeconfig under the test's name.
func (f *fixture) register(cluster string, change ...func(*corev1.Secret)) *corev1.Secret {
	f.Helper()
	s := &corev1.Secret{
		Name: f.target, Namespace: clustersNamespace, Labels: map[string]string{v1alpha1.LabelKubeconfig: "true"},
		Data: map[string][]byte{v1alpha1.RegistrationKeyKubeconfig: suite.kubeconfig[cluster], v1alpha1.RegistrationKeyAllowedNamespaces: []byte(clusters.AllNamespaces)},
	}
	for _, c := range change {
		c(s)
	}
	f.create(suite.hub, s)
	f.Cleanup(func() {
		if err := client.IgnoreNotFound(suite.hub.Delete(context.Background(), s)); err != nil {
			f.Error(err)
		}
	})
	return s
}

// secrets creates the credentials that the sample Cinder refers to.
func (f *fixture) secrets() {
	f.Helper()
	f.secret("db", map[string]string{"username": "cinder", "password": "p@ss$word"})
	f.secret("bus", map[string]string{"transport_url": "rabbit://cinder:secret@rabbit.openstack.svc:5671/" + f.ns})
}

func (f *fixture) secret(name string, data map[string]string) {
	f.Helper()
	f.create(f.children, &corev1.Secret{Name: name, Namespace: f.ns, StringData: data})
}

// cinder creates the sample Cinder. It uses existing services and no Keystone.
func (f *fixture) cinder(change ...func(*v1alpha1.Cinder)) *v1alpha1.Cinder {
	f.Helper()
	cr := sampleCinder(f.ns, f.target)
	for _, c := range change {
		c(cr)
	}
	f.create(f.hub, cr)
	f.Cleanup(func() { f.removeCinder() })
	return cr
}

func sampleCinder(ns, target string) *v1alpha1.Cinder {
	cr := &v1alpha1.Cinder{
		Name: cinderName, Namespace: ns,
		Spec: v1alpha1.CinderSpec{
			OpenStackRelease: "2026.1",
			Image:            v1alpha1.ImageSpec{Repository: "registry.example.org/cinder", Tag: "2026.1"},
			Database:         v1alpha1.DatabaseSpec{Host: "db." + ns + ".svc", Database: "cinder", SecretRef: v1alpha1.SecretRefSpec{Name: "db"}},
			Cache:            v1alpha1.CacheSpec{Servers: []string{"memcached:11211"}},
			Messaging:        v1alpha1.MessagingSpec{SecretRef: &v1alpha1.SecretRefSpec{Name: "bus"}},
		},
	}
	if target != "" {
		cr.Spec.TargetClusterRef = &v1alpha1.TargetClusterRefSpec{Name: target}
	}
	return cr
}

// removeCinder deletes the Cinder. If its cluster is unreachable, it abandons the children.
func (f *fixture) removeCinder() {
	f.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), testenv.Timeout)
	defer cancel()
	cr := &v1alpha1.Cinder{Name: cinderName, Namespace: f.ns}
	if err := f.hub.Delete(ctx, cr); err != nil {
		if !apierrors.IsNotFound(err) {
			f.Error(err)
		}
		return
	}
	patch := client.RawPatch("application/merge-patch+json", []byte(`{"metadata":{"annotations":{"`+v1alpha1.AnnotationAbandonChildren+`":"true"}}}`))
	if err := client.IgnoreNotFound(f.hub.Patch(ctx, cr, patch)); err != nil {
		f.Error(err)
	}
	err := wait.PollUntilContextCancel(ctx, 100*time.Millisecond, true, func(ctx context.Context) (bool, error) {
		return apierrors.IsNotFound(f.hub.Get(ctx, client.ObjectKeyFromObject(cr), cr)), nil
	})
	if err != nil {
		f.Errorf("the Cinder does not go: %v: finalizers %v, conditions %v", err, cr.Finalizers, cr.Status.Conditions)
	}
}

// backend creates a volume backend that needs no credentials and reports so.
func (f *fixture) backend(name string, change ...func(*v1alpha1.CinderBackend)) *v1alpha1.CinderBackend {
	f.Helper()
	b := &v1alpha1.CinderBackend{
		Name: name, Namespace: f.ns,
		Spec: v1alpha1.CinderBackendSpec{
			CinderRef: v1alpha1.CinderRefSpec{Name: cinderName}, Type: v1alpha1.CinderBackendTypeNFS,
			NFS: &v1alpha1.NFSBackendSpec{Server: f.nfsServer(), Path: "/" + name},
		},
	}
	for _, c := range change {
		c(b)
	}
	f.create(f.hub, b)
	f.sayCredentials(b, &b.Status.Conditions, metav1.ConditionTrue, v1alpha1.ReasonCredentialsNotRequired)
	return b
}

// nfsServer differs between tests, so that their Cinders share no export.
func (f *fixture) nfsServer() string { return f.ns + ".nfs.example.org" }

func (f *fixture) backupBackend(name string, change ...func(*v1alpha1.CinderBackupBackend)) *v1alpha1.CinderBackupBackend {
	f.Helper()
	b := &v1alpha1.CinderBackupBackend{
		Name: name, Namespace: f.ns,
		Spec: v1alpha1.CinderBackupBackendSpec{
			CinderRef: v1alpha1.CinderRefSpec{Name: cinderName}, Type: v1alpha1.CinderBackupBackendTypeNFS,
			NFS: &v1alpha1.NFSBackupBackendSpec{Server: "nfs.example.org", Path: "/" + name},
		},
	}
	for _, c := range change {
		c(b)
	}
	f.create(f.hub, b)
	f.sayCredentials(b, &b.Status.Conditions, metav1.ConditionTrue, v1alpha1.ReasonCredentialsNotRequired)
	return b
}

// sayCredentials sets CredentialsReady, because the satellite controller does not run in this
// suite.
func (f *fixture) sayCredentials(obj client.Object, conds *[]metav1.Condition, status metav1.ConditionStatus, reason string) {
	f.Helper()
	meta.SetStatusCondition(conds, metav1.Condition{
		Type: v1alpha1.ConditionCredentialsReady, Status: status, Reason: reason, Message: "by the test", ObservedGeneration: obj.GetGeneration(),
	})
	if err := f.hub.Status().Update(f.Context(), obj); err != nil {
		f.Fatal(err)
	}
}

func (f *fixture) get() *v1alpha1.Cinder {
	f.Helper()
	var cr v1alpha1.Cinder
	if err := f.hub.Get(f.Context(), client.ObjectKey{Namespace: f.ns, Name: cinderName}, &cr); err != nil {
		f.Fatal(err)
	}
	return &cr
}

// awaitCondition waits for a condition and returns its message.
func (f *fixture) awaitCondition(typ string, status metav1.ConditionStatus, reason string) string {
	f.Helper()
	message := ""
	testenv.Eventually(f, fmt.Sprintf("%s=%s/%s", typ, status, reason), func(context.Context) error {
		cr := f.get()
		c := meta.FindStatusCondition(cr.Status.Conditions, typ)
		if c == nil || c.Status != status || c.Reason != reason {
			return fmt.Errorf("conditions are %s", conditionsText(cr.Status.Conditions))
		}
		message = c.Message
		return nil
	})
	return message
}

func conditionsText(conds []metav1.Condition) string {
	var b strings.Builder
	for _, c := range conds {
		fmt.Fprintf(&b, "\n\t%s=%s/%s: %s", c.Type, c.Status, c.Reason, c.Message)
	}
	return b.String()
}

// awaitChild waits until a child of that name exists.
func (f *fixture) awaitChild(obj client.Object, name string) {
	f.Helper()
	testenv.Eventually(f, fmt.Sprintf("%T %s", obj, name), func(ctx context.Context) error {
		return f.children.Get(ctx, client.ObjectKey{Namespace: f.ns, Name: name}, obj)
	})
}

// awaitReady completes the rollouts until the Cinder is Ready.
func (f *fixture) awaitReady() {
	f.Helper()
	f.rollUntil(func(cr *v1alpha1.Cinder) error {
		ready := meta.FindStatusCondition(cr.Status.Conditions, v1alpha1.ConditionReady)
		if ready == nil || ready.Status != metav1.ConditionTrue || ready.ObservedGeneration != cr.Generation {
			return fmt.Errorf("conditions are %s", conditionsText(cr.Status.Conditions))
		}
		return nil
	})
}

// rollUntil plays the Deployment controller until done returns nil.
func (f *fixture) rollUntil(done func(*v1alpha1.Cinder) error) {
	f.Helper()
	testenv.Eventually(f, "the Deployments to roll", func(ctx context.Context) error {
		if err := f.roll(ctx); err != nil {
			return err
		}
		return done(f.get())
	})
}

// roll makes every pod available at once.
func (f *fixture) roll(ctx context.Context) error {
	var list appsv1.DeploymentList
	if err := f.children.List(ctx, &list, client.InNamespace(f.ns)); err != nil {
		return err
	}
	for i := range list.Items {
		d := &list.Items[i]
		if d.Status.ObservedGeneration == d.Generation || d.DeletionTimestamp != nil {
			continue
		}
		n := *d.Spec.Replicas
		d.Status = appsv1.DeploymentStatus{
			ObservedGeneration: d.Generation, Replicas: n, UpdatedReplicas: n, ReadyReplicas: n, AvailableReplicas: n,
		}
		if err := f.children.Status().Update(ctx, d); err != nil {
			return err
		}
	}
	return nil
}

// endJob plays the Job controller and ends the Job.
func (f *fixture) endJob(name string, ok bool) *batchv1.Job {
	f.Helper()
	return f.endJobAt(name, ok, metav1.Now())
}

func (f *fixture) endJobAt(name string, ok bool, now metav1.Time) *batchv1.Job {
	f.Helper()
	var job batchv1.Job
	f.awaitChild(&job, name)
	f.backdate(&job, now)
	if err := f.writeJobEnd(&job, ok, now); err != nil {
		f.Fatalf("end Job %s: %v", name, err)
	}
	return &job
}

func (f *fixture) writeJobEnd(job *batchv1.Job, ok bool, now metav1.Time) error {
	return f.children.Status().Update(f.Context(), withEnd(job, ok, now))
}

func withEnd(job *batchv1.Job, ok bool, now metav1.Time) *batchv1.Job {
	if job.Status.StartTime == nil {
		job.Status.StartTime = startOf(job, now)
	}
	job.Status.Active, job.Status.Ready = 0, nil
	if ok {
		job.Status.CompletionTime, job.Status.Succeeded = &now, 1
		job.Status.Conditions = []batchv1.JobCondition{
			{Type: batchv1.JobSuccessCriteriaMet, Status: corev1.ConditionTrue, LastTransitionTime: now},
			{Type: batchv1.JobComplete, Status: corev1.ConditionTrue, LastTransitionTime: now},
		}
	} else {
		job.Status.Failed = 5
		job.Status.Conditions = []batchv1.JobCondition{
			{Type: batchv1.JobFailureTarget, Status: corev1.ConditionTrue, LastTransitionTime: now, Reason: batchv1.JobReasonBackoffLimitExceeded},
			{Type: batchv1.JobFailed, Status: corev1.ConditionTrue, LastTransitionTime: now, Reason: batchv1.JobReasonBackoffLimitExceeded, Message: "too many pods failed"},
		}
	}
	job.ResourceVersion = "" // the operator may write the spec meanwhile
	return job
}

// install brings the sample Cinder with one backend and one backup target to
// Ready.
func (f *fixture) install() {
	f.Helper()
	f.secrets()
	f.cinder()
	f.backend("nfs-a")
	f.backupBackend("nfs-b")
	f.endJob("cinder-db-sync", true)
	f.awaitReady()
}

// awaitEvent waits for an event on the Cinder and returns its note.
func (f *fixture) awaitEvent(reason string) string {
	f.Helper()
	note := ""
	testenv.Eventually(f, "event "+reason, func(ctx context.Context) error {
		var list eventsv1.EventList
		if err := f.hub.List(ctx, &list, client.InNamespace(f.ns)); err != nil {
			return err
		}
		i := slices.IndexFunc(list.Items, func(e eventsv1.Event) bool { return e.Reason == reason })
		if i < 0 {
			return fmt.Errorf("%d events, none of that reason", len(list.Items))
		}
		note = list.Items[i].Note
		return nil
	})
	return note
}

func unhealthy(code int) clusters.ServiceResponse {
	return clusters.ServiceResponse{StatusCode: code, Body: []byte(http.StatusText(code))}
}

// contains returns an error if text lacks one of the parts.
func contains(text string, parts ...string) error {
	for _, part := range parts {
		if !strings.Contains(text, part) {
			return fmt.Errorf("%q lacks %q", text, part)
		}
	}
	return nil
}

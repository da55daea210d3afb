// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package cinder_test

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/api/v1alpha1"
	"c5c3.io/cinder-operator/projection"
	"c5c3.io/cinder-operator/test/testutil/testenv"
)

// move has a running Cinder that names its successor. next has only the namespace of that successor on the hub.
type move struct {
	*fixture
	next         *fixture
	registration *corev1.Secret
	// manifests are the Cinder and its backends. services are its Deployments before the move.
	manifests []client.Object
	services  []appsv1.Deployment
}

func prepareMove(t *testing.T, install func(*move)) *move {
	t.Helper()
	m := &move{fixture: onTarget(t), next: newFixture(t)}
	m.registration = m.register("edge", func(s *corev1.Secret) {
		s.Data[v1alpha1.RegistrationKeyAllowedTargetNamespaces] = []byte(m.ns)
		s.Data[v1alpha1.RegistrationKeyHostAccessNamespaces] = []byte(m.ns)
	})
	install(m)
	m.update(func(cr *v1alpha1.Cinder) { cr.Spec.Successor = &v1alpha1.SuccessorSpec{Namespace: m.next.ns} })
	m.awaitReady()
	m.awaitUpToDate()
	var backends v1alpha1.CinderBackendList
	var targets v1alpha1.CinderBackupBackendList
	var services appsv1.DeploymentList
	in := client.InNamespace(m.ns)
	if err := errors.Join(m.hub.List(t.Context(), &backends, in), m.hub.List(t.Context(), &targets, in), m.children.List(t.Context(), &services, in)); err != nil {
		t.Fatal(err)
	}
	m.manifests, m.services = []client.Object{m.get()}, services.Items
	for i := range backends.Items {
		b := &backends.Items[i]
		m.edit(b, func() { b.Finalizers = []string{v1alpha1.FinalizerServiceRemove} })
		m.manifests = append(m.manifests, b)
	}
	for i := range targets.Items {
		m.manifests = append(m.manifests, &targets.Items[i])
	}
	return m
}

func withManagedDatabase(m *move) {
	m.installManaged()
	m.backupBackend("nfs-b")
	m.awaitChild(&appsv1.Deployment{}, "cinder-backup")
}

// apply creates manifests in the namespace of a fixture, as they are in Git.
func (m *move) apply(to *fixture, manifests ...client.Object) {
	m.Helper()
	for _, manifest := range manifests {
		named := metav1.ObjectMeta{Namespace: to.ns, Name: manifest.GetName()}
		switch o := manifest.(type) {
		case *v1alpha1.Cinder:
			cr := &v1alpha1.Cinder{ObjectMeta: named, Spec: *o.Spec.DeepCopy()}
			cr.Spec.TargetNamespace = m.ns
			m.create(m.hub, cr)
			m.Cleanup(to.removeCinder)
		case *v1alpha1.CinderBackend:
			b := &v1alpha1.CinderBackend{ObjectMeta: named, Spec: o.Spec}
			m.create(m.hub, b)
			m.sayCredentials(b, &b.Status.Conditions, metav1.ConditionTrue, v1alpha1.ReasonCredentialsNotRequired)
		case *v1alpha1.CinderBackupBackend:
			b := &v1alpha1.CinderBackupBackend{ObjectMeta: named, Spec: o.Spec}
			m.create(m.hub, b)
			m.sayCredentials(b, &b.Status.Conditions, metav1.ConditionTrue, v1alpha1.ReasonCredentialsNotRequired)
		}
	}
}

// prune deletes the objects one after the other. It plays the controller of the backends, which frees them when their Cinder is gone.
func (m *move) prune(objects ...client.Object) {
	m.Helper()
	for _, obj := range objects {
		if err := m.hub.Delete(m.Context(), obj); err != nil {
			m.Fatal(err)
		}
		if m.hub.Get(m.Context(), client.ObjectKey{Namespace: obj.GetNamespace(), Name: cinderName}, &v1alpha1.Cinder{}) != nil {
			_ = m.hub.Patch(m.Context(), obj, client.RawPatch("application/merge-patch+json", []byte(`{"metadata":{"finalizers":null}}`)))
		}
		testenv.Eventually(m, obj.GetName()+" to go", func(ctx context.Context) error {
			if err := m.hub.Get(ctx, client.ObjectKeyFromObject(obj), obj.DeepCopyObject().(client.Object)); err != nil {
				return client.IgnoreNotFound(err)
			}
			return errors.New("it is still there")
		})
	}
}

// expectOwner checks that a Cinder is Ready with the same pods and database, and has all children.
func (m *move) expectOwner(owner *fixture) {
	m.Helper()
	testenv.Eventually(m, "the Cinder in "+owner.ns+" to be Ready", func(ctx context.Context) error {
		cr := owner.get()
		if cr.Status.Reason != "" || cr.Status.ObservedGeneration != cr.Generation {
			return errors.Join(m.roll(ctx), fmt.Errorf("conditions are %s", conditionsText(cr.Status.Conditions)))
		}
		return nil
	})
	for _, was := range m.services {
		if is := m.deployment(was.Name); is.UID != was.UID || !equality.Semantic.DeepEqual(is.Spec, was.Spec) {
			m.Errorf("Deployment %s has changed:\n%+v\n%+v", was.Name, was.Spec, is.Spec)
		}
	}
	if status := owner.get().Status; status.InstalledRelease != "2026.1" {
		m.Errorf("the installed release is %q", status.InstalledRelease)
	}
	for _, kind := range projection.Kinds() {
		gvk, _ := m.children.GroupVersionKindFor(kind.Object)
		list := &metav1.PartialObjectMetadataList{}
		list.SetGroupVersionKind(gvk)
		if err := m.children.List(m.Context(), list, client.InNamespace(m.ns), client.HasLabels{projection.LabelOwnerName}); err != nil && !kind.Optional {
			m.Fatal(err)
		}
		for _, child := range list.Items {
			if child.Labels[projection.LabelOwnerNamespace] != owner.ns || child.DeletionTimestamp != nil {
				m.Errorf("%s %s has the labels %v, and was deleted at %v", gvk.Kind, child.Name, child.Labels, child.DeletionTimestamp)
			}
		}
	}
}

func (m *move) jobs() map[string]string {
	m.Helper()
	var list batchv1.JobList
	if err := m.children.List(m.Context(), &list, client.InNamespace(m.ns)); err != nil {
		m.Fatal(err)
	}
	uids := map[string]string{}
	for _, job := range list.Items {
		uids[job.Name] = string(job.UID)
	}
	return uids
}

func TestMove_KeepsThePodsAndTheDatabaseInEachOrder(t *testing.T) {
	t.Parallel()
	for name, steps := range map[string]func(m *move, cinder client.Object, backends []client.Object){
		"the successor is Ready before the prune": func(m *move, cinder client.Object, backends []client.Object) {
			m.apply(m.next, cinder)
			m.next.awaitSays(v1alpha1.ConditionBackendsReady, metav1.ConditionFalse, v1alpha1.ReasonWaitingForBackends, "nfs-a does not exist")
			// The steps have not reached the CronJob yet.
			purge := &batchv1.CronJob{}
			if m.awaitChild(purge, "cinder-db-purge"); purge.Spec.JobTemplate.Labels[projection.LabelOwnerNamespace] != m.next.ns {
				m.Errorf("the next purge gets the labels %v", purge.Spec.JobTemplate.Labels)
			}
			m.apply(m.next, backends...)
			m.expectOwner(m.next)
			m.awaitSays(v1alpha1.ConditionSecretsReady, metav1.ConditionUnknown, v1alpha1.ReasonMoving, m.next.ns+"/cinder has the children", "delete this Cinder")
			m.prune(append(backends, cinder)...)
		},
		"the Cinder is pruned first": func(m *move, cinder client.Object, backends []client.Object) {
			m.prune(m.manifests...)
			m.awaitEvent(v1alpha1.EventChildrenHandedOver)
			m.apply(m.next, append(backends, cinder)...)
		},
		"the backends are pruned first": func(m *move, cinder client.Object, backends []client.Object) {
			m.prune(backends[1])
			m.awaitSays(v1alpha1.ConditionSecretsReady, metav1.ConditionUnknown, v1alpha1.ReasonMoving, "the CinderBackupBackend is deleted")
			m.prune(backends[0], cinder)
			m.apply(m.next, m.manifests...)
		},
		"the old Cinder forgets its successor before the prune": func(m *move, cinder client.Object, _ []client.Object) {
			m.apply(m.next, m.manifests...)
			m.expectOwner(m.next)
			m.update(func(cr *v1alpha1.Cinder) { cr.Spec.Successor = nil })
			m.awaitSays(v1alpha1.ConditionSecretsReady, metav1.ConditionUnknown, v1alpha1.ReasonReconcileError, "a Cinder of another namespace")
			m.prune(cinder)
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			m := prepareMove(t, withManagedDatabase)
			database, jobs := m.awaitObject(projection.MariaDBDatabase, cinderName).GetUID(), m.jobs()
			steps(m, m.manifests[0], m.manifests[1:len(m.manifests):len(m.manifests)])
			m.expectOwner(m.next)
			if is := m.awaitObject(projection.MariaDBDatabase, cinderName).GetUID(); is != database {
				t.Errorf("the Database was %s, is %s", database, is)
			}
			for name, uid := range m.jobs() {
				if jobs[name] != uid {
					t.Errorf("the move has run Job %s", name)
				}
			}
			// Keystone has a mark with these names.
			if cluster, namespace := m.next.get().Origin(); cluster != m.target || namespace != m.ns {
				t.Errorf("the origin is %s and %s", cluster, namespace)
			}
			m.deleteChild(&corev1.Service{}, cinderName)
			m.awaitChild(&corev1.Service{}, cinderName)
		})
	}
}

func TestMove_GivesTheChildrenToNoOtherCinder(t *testing.T) {
	t.Parallel()
	m := prepareMove(t, withManagedDatabase)
	m.prune(m.manifests...)
	other := newFixture(t)
	m.apply(other, m.manifests...)
	other.awaitSays(v1alpha1.ConditionSecretsReady, metav1.ConditionUnknown, v1alpha1.ReasonReconcileError, "a Cinder of another namespace", "spec.successor")
	m.prune(other.get())

	// The commit is reverted before the successor has come.
	m.apply(m.fixture, m.manifests...)
	m.expectOwner(m.fixture)
}

func TestMove_EndsWhenTheSpecNamesNoSuccessor(t *testing.T) {
	t.Parallel()
	m := prepareMove(t, withManagedDatabase)
	jobs := m.jobs()
	m.prune(m.manifests[1])
	m.awaitSays(v1alpha1.ConditionSecretsReady, metav1.ConditionUnknown, v1alpha1.ReasonMoving, "CinderBackend nfs-a is deleted")
	m.update(func(cr *v1alpha1.Cinder) { cr.Spec.Successor = nil })
	m.awaitSays(v1alpha1.ConditionBackendsReady, metav1.ConditionFalse, v1alpha1.ReasonWaitingForBackends, "nfs-a does not exist")
	m.apply(m.fixture, m.manifests[1])
	m.apply(m.next, m.manifests...)
	m.next.awaitSays(v1alpha1.ConditionSecretsReady, metav1.ConditionUnknown, v1alpha1.ReasonReconcileError, "a Cinder of another namespace")
	m.expectOwner(m.fixture)
	if now := m.jobs(); !maps.Equal(now, jobs) {
		t.Errorf("the Jobs were %v, are %v", jobs, now)
	}
}

func TestMove_GoesBackBetweenTwoCindersThatNameEachOther(t *testing.T) {
	t.Parallel()
	m := prepareMove(t, withManagedDatabase)
	m.apply(m.next, m.manifests...)
	m.expectOwner(m.next)
	m.next.update(func(cr *v1alpha1.Cinder) { cr.Spec.Successor.Namespace = m.ns })
	m.expectOwner(m.next)
	m.prune(m.next.get())
	m.expectOwner(m.fixture)
}

func TestMove_SaysHowToEndACycleOfSuccessors(t *testing.T) {
	t.Parallel()
	m := prepareMove(t, withManagedDatabase)
	cinder := m.get()
	cinder.Spec.Successor.Namespace = m.ns
	m.apply(m.next, append([]client.Object{cinder}, m.manifests[1:]...)...)
	m.next.awaitSays(v1alpha1.ConditionSecretsReady, metav1.ConditionUnknown, v1alpha1.ReasonMoving,
		m.ns+"/cinder has the children", "To move them here, remove spec.successor from this Cinder")
	m.expectOwner(m.fixture)
	m.next.update(func(cr *v1alpha1.Cinder) { cr.Spec.Successor = nil })
	m.expectOwner(m.next)
}

func TestMove_WaitsForHostAccess(t *testing.T) {
	t.Parallel()
	m := prepareMove(t, func(m *move) {
		m.install()
		b := m.driverBackend("array")
		m.edit(b, func() { b.Spec.Driver.HostAccess = &v1alpha1.HostAccessSpec{} })
		m.awaitPrivileged("cinder-volume-array", true)
	})
	m.apply(m.next, m.manifests...)
	m.next.awaitSays(v1alpha1.ConditionSecretsReady, metav1.ConditionUnknown, v1alpha1.ReasonMoving, "would have to stop pods", "hostAccessNamespaces")
	m.edit(m.registration, func() { m.registration.Data[v1alpha1.RegistrationKeyHostAccessNamespaces] = []byte(m.next.ns) })
	m.expectOwner(m.next)
}

func TestMove_DoesNotStartAStoppedCinder(t *testing.T) {
	t.Parallel()
	m := prepareMove(t, withManagedDatabase)
	m.stop()
	m.apply(m.next, m.manifests...)
	m.next.awaitSays(v1alpha1.ConditionSecretsReady, metav1.ConditionUnknown, v1alpha1.ReasonMoving, "would start the stopped services")
	m.next.setStopped(true)
	m.next.awaitEvent(v1alpha1.EventChildrenTakenOver)
	m.next.awaitCondition(v1alpha1.ConditionSecretsReady, metav1.ConditionUnknown, v1alpha1.ReasonStopped)
	m.next.setStopped(false)
	m.endJob("cinder-db-check", true)
	m.expectOwner(m.next)
}

func TestMove_SurvivesTheRevertOfItsCommit(t *testing.T) {
	t.Parallel()
	m := prepareMove(t, withManagedDatabase)
	m.prune(m.manifests...)
	m.apply(m.next, m.manifests[0])
	m.next.awaitEvent(v1alpha1.EventChildrenTakenOver)
	m.prune(m.next.get())
	m.apply(m.next, m.manifests...)
	m.expectOwner(m.next)

	// A new cluster gets the origin from the status.
	m.deleteChild(&corev1.Secret{}, "cinder-digest-key")
	testenv.Eventually(t, "the origin", func(ctx context.Context) error {
		key := &corev1.Secret{}
		err := m.children.Get(ctx, client.ObjectKey{Namespace: m.ns, Name: "cinder-digest-key"}, key)
		return errors.Join(err, contains(key.Annotations["openstack.c5c3.io/origin"], m.target+"/"+m.ns))
	})
}

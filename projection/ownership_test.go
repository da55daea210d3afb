// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package projection_test

import (
	"errors"
	"maps"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/projection"
)

// wantForeignObjectError checks that applying obj fails with a ForeignObjectError, that the message
// contains all words, and that the existing object is unchanged.
func (f *fixture) wantForeignObjectError(s *projection.Scope, obj client.Object, words ...string) {
	f.Helper()
	before := f.live(obj)
	_, err := projection.Apply(f.ctx, s, obj)
	if _, ok := errors.AsType[*projection.ForeignObjectError](err); !ok {
		f.Fatalf("apply %T: got %v, want a ForeignObjectError", obj, err)
	}
	for _, w := range append(words, obj.GetName()) {
		if !strings.Contains(err.Error(), w) {
			f.Errorf("apply %T: message %q does not name %q", obj, err, w)
		}
	}
	if after := f.live(obj); !equality.Semantic.DeepEqual(before, after) {
		f.Errorf("apply %T: the foreign object was changed:\n%v\n%v", obj, before, after)
	}
}

func TestOwnership_ForeignObjectIsRefusedAndUnchanged(t *testing.T) {
	for name, start := range map[string]func(*testing.T) *fixture{"on a target": onTarget, "on the hub": onHub} {
		t.Run(name, func(t *testing.T) {
			f := start(t)
			for _, s := range samples() {
				theirs := s.make("taken")
				theirs.SetNamespace(f.ns)
				f.create(theirs)
				f.wantForeignObjectError(f.scope, s.make("taken"), s.kind, f.ns+"/taken", otherManager, f.target.String())
			}
		})
	}
}

// scopeAfterRestart returns the scope of another owner in a new operator process, which remembers
// no applies.
func (f *fixture) scopeAfterRestart(name string) *projection.Scope {
	f.Helper()
	return f.scopeOf(projection.New(projection.Options{Scheme: scheme, HubUID: hubA}), f.target, f.newOwner(name))
}

// newProcess returns the scope of the same owner in a new operator process.
func (f *fixture) newProcess() *projection.Scope {
	f.Helper()
	return f.scopeOf(projection.New(projection.Options{Scheme: scheme, HubUID: hubA}), f.target, f.owner)
}

func TestOwnership_RefusalNamesTheOtherOwner(t *testing.T) {
	f := onTarget(t)
	f.apply(deployment("x-scheduler"))
	f.wantForeignObjectError(f.scopeAfterRestart("other"), deployment("x-scheduler"), "ConfigMap "+f.ns+"/"+f.owner.Name)
}

func TestOwnership_RefusesAnotherOwnersChildWithoutHubLabel(t *testing.T) {
	f := onTarget(t)
	f.apply(deployment("x-scheduler"))
	f.edit(deployment("x-scheduler"), func(o client.Object) { setLabel(o, projection.LabelOwnerHub, "") })
	f.wantForeignObjectError(f.scopeAfterRestart("other"), deployment("x-scheduler"), "ConfigMap "+f.ns+"/"+f.owner.Name)
}

func TestOwnership_RefusesAnotherOwnersChildWithoutLabels(t *testing.T) {
	f := onTarget(t)
	f.apply(deployment("x-scheduler"))
	f.edit(deployment("x-scheduler"), func(o client.Object) { o.SetLabels(nil) })
	other := f.scopeOf(f.p, f.target, f.newOwner("other"))
	f.wantForeignObjectError(other, deployment("x-scheduler"))
	f.apply(deployment("x-scheduler"))
}

func TestOwnership_RefusesACopyWithoutNamingItsOwner(t *testing.T) {
	f := onTarget(t)
	theirs := secret("taken")
	theirs.Namespace = f.ns
	theirs.Labels = f.ownershipLabels()
	theirs.Labels[projection.LabelOwnerNamespace], theirs.Labels[projection.LabelOwnerName] = "tenant-b", "volumes-b"
	f.create(theirs)
	f.wantForeignObjectError(f.scope, secret("taken"), "a ConfigMap of another namespace")
	_, err := projection.Apply(f.ctx, f.scope, secret("taken"))
	if err == nil || strings.Contains(err.Error(), "tenant-b") || strings.Contains(err.Error(), "volumes-b") {
		t.Errorf("the message is %q", err)
	}
}

func TestOwnership_SecondHubIsRefusedAndTheFirstIsNamed(t *testing.T) {
	f := onTarget(t)
	for _, s := range samples() {
		f.apply(s.make("child"))
	}
	second := f.scopeOf(projection.New(projection.Options{Scheme: scheme, HubUID: hubB}),
		newTarget(t, edge, f.ns, hubB), f.owner)
	for _, s := range samples() {
		f.wantForeignObjectError(second, s.make("child"), s.kind, f.owner.Name, "--hub-id="+hubA)
	}
}

func TestOwnership_SecondHubIsRefusedWithoutHubLabel(t *testing.T) {
	f := onTarget(t)
	f.apply(deployment("child"))
	f.edit(deployment("child"), func(o client.Object) { setLabel(o, projection.LabelOwnerHub, "") })
	second := f.scopeOf(projection.New(projection.Options{Scheme: scheme, HubUID: hubB}),
		newTarget(t, edge, f.ns, hubB), f.owner)
	f.wantForeignObjectError(second, deployment("child"), hubA)
}

// fromOlderOperator returns a child as an operator wrote it that did not set the hub label.
func (f *fixture) fromOlderOperator(obj client.Object) client.Object {
	obj.SetNamespace(f.ns)
	labels := f.ownershipLabels()
	delete(labels, projection.LabelOwnerHub)
	maps.Copy(labels, obj.GetLabels())
	obj.SetLabels(labels)
	return obj
}

func TestAdoption_TakesObjectsWithoutHubLabel(t *testing.T) {
	f := onTarget(t)
	for _, s := range samples() {
		theirs := f.fromOlderOperator(s.make("child"))
		theirs.SetAnnotations(map[string]string{"example.org/theirs": "1"})
		f.create(theirs)
		f.apply(s.make("child"))
		live := f.live(theirs)
		if live.GetUID() != theirs.GetUID() {
			t.Errorf("%s: it was replaced by a new object", s.kind)
		}
		if live.GetLabels()[projection.LabelOwnerHub] != hubA {
			t.Errorf("%s: labels %v", s.kind, live.GetLabels())
		}
		if _, there := live.GetAnnotations()["example.org/theirs"]; there {
			t.Errorf("%s: an annotation of the previous manager is left", s.kind)
		}
		for _, e := range live.GetManagedFields() {
			if e.Subresource == "" && e.Manager != projection.FieldManager(hubA) {
				t.Errorf("%s: %s still manages %s", s.kind, e.Manager, e.FieldsV1.GetRawString())
			}
		}
	}
}

func TestAdoption_RemovesAContainerOfThePreviousManager(t *testing.T) {
	f := onTarget(t)
	theirs := f.fromOlderOperator(deployment("child")).(*appsv1.Deployment)
	pod := &theirs.Spec.Template.Spec
	pod.Containers = append(pod.Containers, corev1.Container{Name: "second", Image: "registry.example.org/second:1"})
	pod.Containers[0].Args = []string{"--theirs"}
	theirs.Spec.Template.Annotations = map[string]string{"example.org/theirs": "1"}
	f.create(theirs)
	// A second manager also sets fields.
	f.edit(theirs, func(o client.Object) {
		o.(*appsv1.Deployment).Spec.Template.Spec.InitContainers = []corev1.Container{{Name: "init", Image: "registry.example.org/init:1"}}
	})

	f.apply(deployment("child"))
	got := f.live(theirs).(*appsv1.Deployment).Spec.Template
	if len(got.Spec.Containers) != 1 || got.Spec.Containers[0].Name != "api" {
		t.Errorf("containers %v", got.Spec.Containers)
	}
	if len(got.Spec.InitContainers) != 0 || len(got.Spec.Containers[0].Args) != 0 || len(got.Annotations) != 0 {
		t.Errorf("left of the previous managers: %v %v %v", got.Spec.InitContainers, got.Spec.Containers[0].Args, got.Annotations)
	}
}

func TestAdoption_ReplacesFieldsOfAnotherManager(t *testing.T) {
	f := onTarget(t)
	theirs := f.fromOlderOperator(configMap("child")).(*corev1.ConfigMap)
	theirs.TypeMeta = metav1.TypeMeta{APIVersion: "v1", Kind: "ConfigMap"}
	theirs.Data["theirs"] = "1"
	//nolint:staticcheck // The typed apply of another operator.
	if err := f.admin.Patch(f.ctx, theirs, client.Apply, client.FieldOwner("another-operator")); err != nil {
		t.Fatal(err)
	}
	f.apply(configMap("child"))
	if got := data(f.live(theirs)); len(got) != 1 || got["key"] != "value" {
		t.Errorf("data %v", got)
	}
}

func TestAdoption_KeepsFinalizersAndTheirManager(t *testing.T) {
	f := onTarget(t)
	theirs := f.fromOlderOperator(database("child"))
	theirs.SetFinalizers([]string{"example.org/cleanup"})
	f.create(theirs)
	f.apply(database("child"))
	live := f.live(theirs)
	if got := live.GetFinalizers(); len(got) != 1 {
		t.Errorf("finalizers %v", got)
	}
	f.edit(theirs, func(o client.Object) { o.SetFinalizers(nil) })
}

func TestOwnership_ControllerReferenceCountsOnTheHub(t *testing.T) {
	f := onHub(t)
	for _, s := range samples() {
		theirs := f.fromOlderOperator(s.make("child"))
		setLabel(theirs, projection.LabelOwnerHub, "the-hub-before-it-was-rebuilt")
		theirs.SetOwnerReferences([]metav1.OwnerReference{{APIVersion: "v1", Kind: "ConfigMap", Name: f.owner.Name,
			UID: f.owner.UID, Controller: new(true), BlockOwnerDeletion: new(true)}})
		f.create(theirs)
		f.apply(s.make("child"))
		if got := f.live(theirs).GetLabels()[projection.LabelOwnerHub]; got != hubA {
			t.Errorf("%s: hub label %q", s.kind, got)
		}
	}
}

func TestOwnership_ControllerReferenceDoesNotCountOnATarget(t *testing.T) {
	f := onTarget(t)
	theirs := secret("child")
	theirs.Namespace = f.ns
	theirs.OwnerReferences = []metav1.OwnerReference{{APIVersion: "v1", Kind: "ConfigMap", Name: f.owner.Name,
		UID: f.owner.UID, Controller: new(true)}}
	f.create(theirs)
	f.wantForeignObjectError(f.scope, secret("child"), "ConfigMap")
}

func TestAdoption_TakesChildrenOfADeletedOwnerOfTheSameName(t *testing.T) {
	f := onHub(t)
	f.apply(deployment("child"))
	first := f.owner
	if err := f.admin.Delete(f.ctx, first); err != nil {
		t.Fatal(err)
	}
	f.owner = f.newOwner("cinder")
	f.scope = f.scopeOf(f.p, f.target, f.owner)
	f.apply(deployment("child"))
	refs := f.live(deployment("child")).GetOwnerReferences()
	if len(refs) != 1 || refs[0].UID != f.owner.UID {
		t.Errorf("owner references %v, want the one of %s", refs, f.owner.UID)
	}
}

func TestOwnership_RefusalNamesAForeignController(t *testing.T) {
	f := onHub(t)
	f.apply(secret("child"))
	f.edit(secret("child"), func(o client.Object) {
		o.SetOwnerReferences([]metav1.OwnerReference{{APIVersion: "example.org/v1", Kind: "Other", Name: "boss",
			UID: "another-uid", Controller: new(true)}})
	})
	f.wantForeignObjectError(f.scope, secret("child"), "Other boss")
}

func TestAdoption_KeepsObjectsOfAForeignController(t *testing.T) {
	f := onHub(t)
	theirs := f.fromOlderOperator(secret("child"))
	theirs.SetOwnerReferences([]metav1.OwnerReference{{APIVersion: "example.org/v1", Kind: "Other", Name: "boss",
		UID: "another-uid", Controller: new(true)}})
	f.create(theirs)
	f.wantForeignObjectError(f.scope, secret("child"), "Other boss")
}

func TestOwnership_NeverReadsAForeignSecret(t *testing.T) {
	f := onTarget(t)
	theirs := secret("child")
	theirs.Namespace = f.ns
	f.create(theirs)
	f.target.calls.reset()
	f.wantForeignObjectError(f.scope, secret("child"))
	if _, err := f.scope.Delete(f.ctx, secret("child"), metav1.DeletePropagationBackground); err != nil {
		t.Fatal(err)
	}
	f.sweep()
	if n := f.target.calls.withContent("secrets"); n != 0 {
		t.Errorf("%d reads of whole Secrets: %v", n, f.target.calls.all())
	}
}

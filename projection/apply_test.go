// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package projection_test

import (
	"errors"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/projection"
)

func TestApply_LabelsChildrenOnATargetWithoutOwnerReferences(t *testing.T) {
	f := onTarget(t)
	for _, s := range samples() {
		f.apply(s.make("child"))
		live := f.live(s.make("child"))
		for k, v := range f.ownershipLabels() {
			if live.GetLabels()[k] != v {
				t.Errorf("%s: label %s is %q, want %q", s.kind, k, live.GetLabels()[k], v)
			}
		}
		if refs := live.GetOwnerReferences(); len(refs) != 0 {
			t.Errorf("%s: owner references %v on a target", s.kind, refs)
		}
		if live.GetLabels()["app.kubernetes.io/name"] != "cinder" || live.GetAnnotations()["example.org/note"] == "" {
			t.Errorf("%s: the intent's own metadata is lost: %v %v", s.kind, live.GetLabels(), live.GetAnnotations())
		}
	}
}

func TestApply_AddsAControllerReferenceOnTheHub(t *testing.T) {
	f := onHub(t)
	for _, s := range samples() {
		f.apply(s.make("child"))
		live := f.live(s.make("child"))
		ref := metav1.GetControllerOf(live)
		if ref == nil || ref.UID != f.owner.UID || ref.Kind != "ConfigMap" || ref.APIVersion != "v1" || ref.Name != f.owner.Name {
			t.Errorf("%s: controller reference is %v", s.kind, ref)
		}
		for k, v := range f.ownershipLabels() {
			if live.GetLabels()[k] != v {
				t.Errorf("%s: label %s is %q, want %q", s.kind, k, live.GetLabels()[k], v)
			}
		}
	}
}

func TestApply_StartsNoPodsOnAnotherClusterBehindTheAddress(t *testing.T) {
	f := onTarget(t)
	f.target.other = errors.New("another cluster")
	_, err := projection.Apply(f.ctx, f.scope, deployment("child"))
	read := f.target.live.Get(f.ctx, client.ObjectKey{Namespace: f.ns, Name: "child"}, &appsv1.Deployment{})
	if !errors.Is(err, f.target.other) || !apierrors.IsNotFound(read) {
		t.Errorf("the apply gives %v, and a read %v", err, read)
	}
}

func TestApply_RepeatedCallsSendNoRequests(t *testing.T) {
	f := onTarget(t)
	versions := map[string]string{}
	for _, s := range samples() {
		versions[s.kind] = f.apply(s.make("child")).GetResourceVersion()
	}
	f.target.calls.reset()
	for range 500 {
		for _, s := range samples() {
			live, err := projection.Apply(f.ctx, f.scope, s.make("child"))
			if err != nil {
				t.Fatal(err)
			}
			if live.GetResourceVersion() != versions[s.kind] {
				t.Fatalf("%s: resourceVersion %s, want %s", s.kind, live.GetResourceVersion(), versions[s.kind])
			}
		}
	}
	if calls := f.target.calls.all(); len(calls) != 0 {
		t.Errorf("%d requests, the first is %s", len(calls), calls[0])
	}
	for _, s := range samples() {
		if got := f.live(s.make("child")).GetResourceVersion(); got != versions[s.kind] {
			t.Errorf("%s: resourceVersion %s, want %s", s.kind, got, versions[s.kind])
		}
	}
}

func TestApply_ANewProcessWritesNothingOverItsOwnChildren(t *testing.T) {
	f := onTarget(t)
	for _, s := range samples() {
		f.apply(s.make("child"))
		f.target.calls.reset()
		if _, err := projection.Apply(f.ctx, f.newProcess(), s.make("child")); err != nil {
			t.Fatal(err)
		}
		if calls := f.target.calls.all(); len(calls) != 0 {
			t.Errorf("%s: requests %v, want none", s.kind, calls)
		}
	}
}

func TestApply_ANewProcessWritesAnIntentThatSetsFewerFields(t *testing.T) {
	f := onTarget(t)
	intent := configMap("child")
	intent.Data["gone"] = "soon"
	f.apply(intent)
	if _, err := projection.Apply(f.ctx, f.newProcess(), configMap("child")); err != nil {
		t.Fatal(err)
	}
	if live := f.live(configMap("child")); !equality.Semantic.DeepEqual(data(live), map[string]string{"key": "value"}) {
		t.Errorf("data %v", data(live))
	}
}

func TestApply_TheHashOfASecretDoesNotDependOnItsContent(t *testing.T) {
	f := onTarget(t)
	hash := func(content string) string {
		s := secret("child")
		s.Data["key"] = []byte(content)
		f.apply(s)
		return f.live(s).GetAnnotations()[projection.AnnotationIntentHash]
	}
	if a, b := hash("one password"), hash("another password"); a != b || a == "" {
		t.Errorf("the hashes are %q and %q: a reader could test guesses", a, b)
	}
}

// An admission policy may add a container to a Deployment. The lists then differ for ever.
func TestApply_SendsOnePatchForAListThatAnotherManagerExtended(t *testing.T) {
	f := onTarget(t)
	f.apply(deployment("child"))
	f.edit(deployment("child"), func(o client.Object) {
		pod := &o.(*appsv1.Deployment).Spec.Template.Spec
		pod.Containers = append(pod.Containers, corev1.Container{Name: "added", Image: "registry.example.org/added:1"})
	})
	patches := func() int {
		f.target.calls.reset()
		f.apply(deployment("child"))
		return f.target.calls.of("PATCH")
	}
	if first, second := patches(), patches(); first != 1 || second != 0 {
		t.Errorf("%d and %d patches, want 1 and 0", first, second)
	}
	f.p.Forget("another")
	if n := patches(); n != 0 {
		t.Errorf("%d patches after another owner was forgotten, want 0", n)
	}
	f.p.Forget(f.owner.UID)
	if n := patches(); n != 1 {
		t.Errorf("%d patches after the owner was forgotten, want 1", n)
	}
}

func TestApply_SkipsTheWriteAfterAStatusChange(t *testing.T) {
	f := onTarget(t)
	live := f.apply(deployment("child"))
	status := f.live(live)
	f.status(status)
	f.target.calls.reset()
	got, err := projection.Apply(f.ctx, f.scope, deployment("child"))
	if err != nil {
		t.Fatal(err)
	}
	if calls := f.target.calls.all(); len(calls) != 0 {
		t.Errorf("requests %v", calls)
	}
	if got.Status.ReadyReplicas != 1 {
		t.Errorf("the returned object has not the live status: %+v", got.Status)
	}
}

func TestApply_RemovesAFieldThatTheIntentNoLongerSets(t *testing.T) {
	f := onTarget(t)
	intent := configMap("child")
	intent.Data["gone"] = "soon"
	intent.Annotations["example.org/gone"] = "soon"
	f.apply(intent)
	f.apply(configMap("child"))
	live := f.live(configMap("child"))
	if !equality.Semantic.DeepEqual(data(live), map[string]string{"key": "value"}) {
		t.Errorf("data %v", data(live))
	}
	if _, there := live.GetAnnotations()["example.org/gone"]; there {
		t.Errorf("annotations %v", live.GetAnnotations())
	}
}

func TestApply_KeepsFieldsOfOtherManagers(t *testing.T) {
	f := onTarget(t)
	f.apply(deployment("child"))
	f.edit(deployment("child"), func(o client.Object) {
		annotations := o.GetAnnotations()
		annotations["deployment.kubernetes.io/revision"] = "7"
		o.SetAnnotations(annotations)
	})
	changed := deployment("child")
	changed.Spec.Template.Spec.Containers[0].Image = "registry.example.org/cinder:2"
	f.apply(changed)
	if got := f.live(changed).GetAnnotations()["deployment.kubernetes.io/revision"]; got != "7" {
		t.Errorf("the annotation of another manager is %q", got)
	}
}

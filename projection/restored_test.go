// SPDX-FileCopyrightText: The cinder-operator Authors
// SPDX-License-Identifier: Apache-2.0

package projection_test

import (
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/diff"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"c5c3.io/cinder-operator/projection"
)

// dump returns a child as a backup has it.
func (f *fixture) dump(obj client.Object) client.Object {
	f.Helper()
	out := f.live(obj)
	gvk, err := f.admin.GroupVersionKindFor(out)
	if err != nil {
		f.Fatal(err)
	}
	out.GetObjectKind().SetGroupVersionKind(gvk)
	out.SetManagedFields(nil)
	out.SetUID("")
	out.SetResourceVersion("")
	return out
}

func (f *fixture) recreate(dump client.Object) {
	f.Helper()
	f.remove(dump)
	if err := f.admin.Create(f.ctx, dump, client.FieldOwner("restorer")); err != nil {
		f.Fatal(err)
	}
	f.awaitCached(dump)
}

// withExport returns a Deployment that has more than deployment("child") in lists, maps and structs.
func withExport() *appsv1.Deployment {
	d := deployment("child")
	d.Spec.Template.Annotations = map[string]string{"cinder.c5c3.io/old": "1"}
	pod := &d.Spec.Template.Spec
	pod.PriorityClassName = "old"
	pod.Volumes = append(pod.Volumes, corev1.Volume{Name: "export", Secret: &corev1.SecretVolumeSource{SecretName: "old"}})
	own := &pod.Containers[0]
	own.VolumeMounts = append(own.VolumeMounts, corev1.VolumeMount{Name: "export", MountPath: "/export"})
	own.Env = append(own.Env, corev1.EnvVar{Name: "OLD", Value: "1"})
	own.Ports = append(own.Ports, corev1.ContainerPort{Name: "old", ContainerPort: 1})
	own.ReadinessProbe = &corev1.Probe{Exec: &corev1.ExecAction{Command: []string{"true"}}}
	return d
}

func addSidecar(o client.Object) {
	d := o.(*appsv1.Deployment)
	d.Labels["example.org/team"] = "storage"
	metav1.SetMetaDataAnnotation(&d.Spec.Template.ObjectMeta, "kubectl.kubernetes.io/restartedAt", "today")
	pod := &d.Spec.Template.Spec
	pod.Volumes = append(pod.Volumes, corev1.Volume{Name: "socket", EmptyDir: &corev1.EmptyDirVolumeSource{}})
	pod.Containers = append(pod.Containers, corev1.Container{
		Name: "proxy", Image: "registry.example.org/proxy:1", VolumeMounts: []corev1.VolumeMount{{Name: "socket", MountPath: "/socket"}},
	})
}

func TestRestoredChild_EndsLikeOneThatWasNeverRestored(t *testing.T) {
	for name, c := range map[string]struct {
		// older says that an operator without AnnotationIntentFields wrote the child.
		older   bool
		restore func(f *fixture, dump client.Object)
	}{
		"created":                      {false, (*fixture).recreate},
		"created, of an older version": {true, (*fixture).recreate},
		"applied on the server": {false, func(f *fixture, dump client.Object) {
			f.remove(dump)
			//nolint:staticcheck // The typed apply of a restore.
			if err := f.admin.Patch(f.ctx, dump, client.Apply, client.FieldOwner("kubectl")); err != nil {
				f.Fatal(err)
			}
		}},
		"without any manager": {false, func(f *fixture, dump client.Object) {
			f.edit(dump, func(o client.Object) { o.SetManagedFields([]metav1.ManagedFieldsEntry{{}}) })
		}},
		"written over a later version": {false, func(f *fixture, dump client.Object) {
			f.apply(deployment("child"))
			if err := f.admin.Update(f.ctx, dump, client.FieldOwner("restorer")); err != nil {
				f.Fatal(err)
			}
		}},
	} {
		t.Run(name, func(t *testing.T) {
			f := onTarget(t)
			install := func() {
				first := withExport()
				if !c.older {
					first.Spec.Template.Annotations["example.org/of-the-user"] = "1"
				}
				f.apply(first)
				f.edit(first, func(o client.Object) {
					addSidecar(o)
					if c.older {
						delete(o.GetAnnotations(), projection.AnnotationIntentFields)
						return
					}
					own := &o.(*appsv1.Deployment).Spec.Template.Spec.Containers[0]
					own.Env, own.WorkingDir = append(own.Env, corev1.EnvVar{Name: "INJECTED", Value: "1"}), "/injected"
				})
			}
			install()
			want := withoutGeneratedFields(t, f.apply(deployment("child")))
			f.remove(deployment("child"))

			install()
			c.restore(f, f.dump(deployment("child")))
			f.awaitCached(deployment("child"))
			f.scope = f.newProcess()
			if got := withoutGeneratedFields(t, f.apply(deployment("child"))); !equality.Semantic.DeepEqual(got, want) {
				t.Error(diff.Diff(want, got))
			}
		})
	}
}

func TestRestoredChild_OfEveryKindIsWrittenOnlyForAChange(t *testing.T) {
	f := onHub(t)
	const old = "cinder.c5c3.io/old"
	for _, s := range samples() {
		first := s.make("child")
		first.SetLabels(map[string]string{old: "1"})
		f.apply(first)
		dump := f.dump(first)
		if j, ok := dump.(*batchv1.Job); ok {
			// A restore leaves out what the API server has generated.
			j.Spec.Selector, j.Spec.Template.Labels = nil, selector()
		}
		f.recreate(dump)
		f.scope = f.newProcess()
		f.target.calls.reset()
		if f.apply(first); len(f.target.calls.all()) > 0 {
			t.Errorf("%s: requests without a change: %v", s.kind, f.target.calls.all())
		}
		if labels := f.apply(s.make("child")).GetLabels(); labels[old] != "" {
			t.Errorf("%s: the labels are %v", s.kind, labels)
		}
	}
}

func TestRestoredChild_KeepsItsPodsUntilTheIntentChanges(t *testing.T) {
	f := onTarget(t)
	f.apply(withExport())
	f.edit(withExport(), addSidecar)
	dump := f.dump(withExport())
	delete(dump.GetAnnotations(), projection.AnnotationIntentFields)
	f.recreate(dump)
	// The sidecar makes the lists differ from the intent, so this sends a patch.
	if got := f.apply(withExport()); got.GetGeneration() != dump.GetGeneration() {
		t.Errorf("the Deployment has changed: %s", diff.Diff(dump, got))
	}
	if volumes := f.apply(deployment("child")).(*appsv1.Deployment).Spec.Template.Spec.Volumes; len(volumes) != 2 {
		t.Errorf("the volumes are %v, want tmp and socket", volumes)
	}
}

func TestRestoredChild_GetsTheReferenceToARestoredOwner(t *testing.T) {
	f := onHub(t)
	first := secret("child")
	first.Data["old"] = []byte("1")
	f.apply(first)
	f.recreate(f.dump(first))
	f.owner = f.dump(f.owner).(*corev1.ConfigMap)
	f.recreate(f.owner)
	f.scope = f.newProcess()
	got := f.apply(secret("child"))
	if refs := got.GetOwnerReferences(); len(refs) != 1 || refs[0].UID != f.owner.UID || data(got)["old"] != "" {
		t.Errorf("the owners are %v, and the data %v", refs, data(got))
	}
}

func TestHandedOverChild_LosesTheFieldsOfTheFormerHub(t *testing.T) {
	f := onTarget(t)
	former := f.scopeOf(projection.New(projection.Options{Scheme: scheme, HubUID: hubB}), f.target, f.owner)
	if _, err := projection.Apply(f.ctx, former, withExport()); err != nil {
		t.Fatal(err)
	}
	f.edit(withExport(), func(o client.Object) { setLabel(o, projection.LabelOwnerHub, hubA) })
	if volumes := f.apply(deployment("child")).(*appsv1.Deployment).Spec.Template.Spec.Volumes; len(volumes) != 1 {
		t.Errorf("the volumes are %v, want tmp", volumes)
	}
}
